/**
 * Test steps for the scheme. The office drafts it from last year's, edits it and simulates it. A secretary comments on the phone. The
 * office replies and publishes.
 */
import { expect } from 'vitest'
import { getScheme } from '#contract/appraisal/schemes'
import type { Person } from '../../../server/test/harness/person.ts'
import { commentOn, type SchemeParams } from '../../../server/test/drivers/scheme.ts'
import { checkBothThemes, goToConsolePage } from '../testSite.ts'
import type { Scenario } from '../life/scenario.ts'
import { openPhoneTask } from './phoneTasks.ts'

interface Participants {
  /** The administrator of the assessing organisation, which must have an assessment for last year and none for this year. */
  office: Person
  /** Returns the secretary responsible for a unit. */
  secretaryOf: (unitId: string) => Person | Promise<Person>
}

/** @returns the IDs of the published assessment */
export async function draftAndPublishScheme(
  stage: Scenario,
  { office, secretaryOf }: Participants,
  organisationId: string,
): Promise<SchemeParams> {
  const desk = await stage.open(office, '/console/scheme', { size: 'console' })
  const press = (name: string) => desk.getByRole('button', { name, exact: true }).click()
  await press('沿用上年方案')
  await desk.getByText('当前版本尚未试算').waitFor()
  const params = { organisationId, assessmentId: new URL(desk.url()).searchParams.get('assessment') ?? '' }

  await desk.getByLabel('支部党员大会的分值').fill('9.9')
  await desk.getByLabel('主题党日的分值').fill('18')
  await desk.getByText('尚差0.1分').waitFor()
  const formula = desk.getByLabel('公式', { exact: true })
  expect(await formula.inputValue()).toBe('已开展主题党日 ÷ 应开展主题党日')
  await formula.fill('min(1， （已开展主题党日 + 1） ÷ 应开展党日)')
  await desk.getByText('第24个字符').waitFor()
  expect(await desk.locator('.formula mark').textContent()).toBe('应开展党日')
  await checkBothThemes(desk, 'assessment-scheme-editor')
  await formula.fill('min(1, (themeMet + 1) /')
  await press('应开展主题党日')
  await desk.keyboard.type(')')
  await desk.getByText('min(1, (已开展主题党日 + 1) ÷ 应开展主题党日)').waitFor()
  await press('保存为第2版')
  await desk.getByText('分值合计99.9分，应为100分，尚差0.1分。').waitFor()
  await desk.getByLabel('支部党员大会的分值').fill('10')
  await desk.keyboard.press('Control+s')

  await press('试算')
  await expect.poll(() => desk.getByRole('table', { name: '各单位试算得分' }).locator('tbody tr').count()).toBe(16)
  await desk.getByRole('button', { name: /^昭通/ }).click()
  await desk.locator('summary', { hasText: '支部党员大会' }).click()
  await desk.getByRole('button', { name: /^应召开党员大会/ }).click()
  await desk.locator('.fact-rows li').first().waitFor()
  await checkBothThemes(desk, 'assessment-scheme-simulation')
  await press('征求意见')
  await desk.getByText('尚有16个单位未回复').waitFor()

  const [first = '', ...others] = (await office.call(getScheme, { params })).units.map(({ id }) => id)
  const phone = await stage.open(await secretaryOf(first), '/')
  await openPhoneTask(phone, '查看方案')
  await phone.getByText('重复填报：0项').waitFor()
  await checkBothThemes(phone, 'assessment-unit')
  await phone.locator('summary', { hasText: '支部党员大会' }).click()
  await phone.getByRole('button', { name: /^应召开党员大会/ }).click()
  await phone.locator('.fact-rows li').nth(2).scrollIntoViewIfNeeded()
  await checkBothThemes(phone, 'assessment-unit-rows')
  await phone.getByRole('button', { name: '填写意见' }).click()
  await phone.keyboard.type('汛期抢通的月份，主题党日能不能合到下个月？')
  await phone.getByRole('button', { name: '提交意见' }).click()
  await phone.getByText('待答复').waitFor()
  for (const unitId of others) await commentOn(await secretaryOf(unitId), unitId, params)

  await goToConsolePage(desk, '工作台')
  await desk
    .getByRole('link', { name: /答复意见/ })
    .first()
    .click()
  await desk.getByLabel('采纳情况及理由').fill('今年的公式已经允许少一次；确有困难的可以申请例外。')
  await checkBothThemes(desk, 'assessment-scheme-comments')
  await press('答复')
  await press('发布方案')
  await desk.getByText('方案已发布').waitFor()
  await Promise.all([desk, phone].map((page) => page.context().close()))
  return params
}
