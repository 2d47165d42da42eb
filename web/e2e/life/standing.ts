/** Test steps for a member's death. The recorder enters it on the member's record, and the township approves it on the phone. */
import { getCasePaper } from '#contract/core/caseDocuments'
import { getCase, listCases } from '#contract/core/cases'
import { fillForm } from '../fillForm.ts'
import { checkBothThemes, checkPage } from '../testSite.ts'
import type { Scenario } from './scenario.ts'
import { openAllTasks } from './tasks.ts'

/** @returns the text of the approval */
export async function recordDeath(stage: Scenario, name: string): Promise<string> {
  const recorder = await stage.named('白云芬', 'RECORDER')
  const organisationId = stage.village.id
  const desk = await stage.open(recorder, `/console/o/${organisationId}/members`, { size: 'console' })
  await desk.getByText(name).first().waitFor()
  await stage.task('登记党员去世', desk, async () => {
    await desk.getByText(name).first().click()
    await desk.getByRole('button', { name: '登记变动' }).click()
    const form = desk.locator('form.member-form')
    await form.getByLabel('变更类型').selectOption('DIED')
    await fillForm(form, { 发生日期: stage.today(), 事实及核实情况: '家属告知，已见死亡证明' })
    await form.locator('button[type=submit]').click()
    await desk.getByText('待党委审批').filter({ visible: true }).first().waitFor()
  })
  await checkPage(desk, 'life-standing-asked')

  const phone = await stage.open(await stage.named('周丽萍', 'COMMITTEE_ADMIN'), '/')
  await openAllTasks(phone)
  await phone.locator('li, article').filter({ hasText: '党员信息变更：待党委审批' }).last().getByRole('link').last().click()
  await phone.getByRole('link', { name: '批准', exact: true }).waitFor()
  await checkPage(phone, 'life-standing-phone')
  await phone.getByRole('link', { name: '批准', exact: true }).click()
  await phone.getByRole('button', { name: '提交', exact: true }).click()
  await phone.getByText('已批准').first().waitFor()

  await desk.reload()
  await desk.getByRole('table', { name: '变动记录' }).getByText('党籍变动批复').waitFor()
  await checkBothThemes(desk, 'life-standing-record')
  const { items } = await recorder.call(listCases, { params: { organisationId }, query: { view: 'all', procedure: 'standing' } })
  const params = { organisationId, caseId: items[0]?.id ?? '' }
  const entryId = (await recorder.call(getCase, { params })).entries.at(-1)?.id ?? ''
  const paper = await recorder.ask(getCasePaper, { params: { ...params, entryId } })
  return stage.keepPaper('党籍变动批复', paper.body)
}
