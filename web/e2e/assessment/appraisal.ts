/**
 * Test steps for the appraisal of secretaries (述职评议). The office plans the meeting, a secretary writes a report on the phone, the
 * audience votes in secret, and each secretary receives their own result.
 */
import { expect } from 'vitest'
import { getAppraisal, putAppraisal, putComment } from '#contract/appraisal/appraisals'
import { voteOnSecretaries } from '../../../server/test/drivers/appraisal.ts'
import { Person } from '../../../server/test/harness/person.ts'
import { checkBothThemes } from '../testSite.ts'
import type { Scenario } from '../life/scenario.ts'
import { openPhoneTask } from './phoneTasks.ts'

interface Participants {
  office: Person
  secretary: Person
  /** At least five voters, none of them a secretary. */
  voters: Person[]
}

export async function runAppraisal(
  stage: Scenario,
  { office, secretary, voters }: Participants,
  params: { organisationId: string; assessmentId: string },
  year: number,
) {
  const plan = { focus: '党建怎样促进公路养护和防汛抢通', meetsOn: stage.today(), voterIds: voters.map(({ memberId }) => memberId) }
  const { reports } = await office.call(putAppraisal, { params, body: plan })
  const ownReport = reports.find(({ memberId }) => memberId === secretary.memberId) ?? expect.unreachable('the secretary does not report')

  const phone = await stage.open(secretary, '/')
  await openPhoneTask(phone, '填写述职报告')
  await phone.getByLabel('述职报告', { exact: true }).fill('偏远道班的党课开得少。明年书记每季度到道班讲一次。')
  await phone.getByRole('button', { name: '提交述职报告' }).click()
  await phone.getByText('已提交，述职会开始前可修改。').waitFor()
  await checkBothThemes(phone, 'appraisal-report')

  const desk = await stage.open(office, '/console', { size: 'console' })
  await desk.getByRole('link', { name: '开始测评' }).click()
  const step = async (name: string) => {
    await desk.getByRole('button', { name }).click()
    await desk.getByRole('group', { name }).getByRole('button', { name }).click()
  }
  await step('开始测评')
  await desk.getByText('已领票 0 人').waitFor()

  const [first = office, ...others] = voters
  const voting = await stage.open(first, '/')
  await openPhoneTask(voting, '去投票')
  await voting.getByRole('group', { name: ownReport.name, exact: true }).getByLabel('较好').check()
  await checkBothThemes(voting, 'appraisal-ballot')
  await voting.getByRole('button', { name: '提交投票' }).click()
  await voting.getByRole('dialog').getByRole('button', { name: '提交投票' }).click()
  await voting.getByText('您已完成投票').waitFor()
  const rows = reports.map(({ memberId }) => ({ memberId, grade: 'GOOD' as const }))
  for (const voter of others)
    await voteOnSecretaries(voter, new Person(stage.app.http), { organisationId: params.organisationId, year: String(year) }, rows)

  await step('截止并计票')
  await desk.getByRole('button', { name: '反馈结果' }).waitFor()
  await desk.getByRole('row', { name: ownReport.unitName }).click()
  await desk.getByLabel('点评').fill('问题找得实，道班党课要落到日子上。')
  await desk.getByLabel('综合评价').selectOption({ label: '好' })
  await desk.getByRole('button', { name: '保存' }).click()
  await desk.getByRole('row', { name: ownReport.unitName }).getByText('已提交').waitFor()
  await checkBothThemes(desk, 'appraisal-console')
  for (const { memberId, band, version } of (await office.call(getAppraisal, { params })).appraisal?.reports ?? []) {
    const body = { remark: '', comment: '工作扎实，继续保持。', band: 'FAIRLY_GOOD' as const, version }
    if (band === null) await office.call(putComment, { params: { ...params, secretaryId: memberId }, body })
  }
  await step('反馈结果')
  await desk.locator('[aria-current=step]').getByText('已反馈').waitFor()

  await phone.reload()
  await phone.getByText('综合评价：好').waitFor()
  expect(await phone.locator('.appraisal-votes dd').allTextContents()).toEqual([`${others.length} 票`, '1 票', '0 票', '0 票'])
  await checkBothThemes(phone, 'appraisal-result')
  await Promise.all([phone, desk, voting].map((page) => page.context().close()))
}
