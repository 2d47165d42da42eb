/**
 * Test steps for an appointment (选拔任用): 普永祥 becomes head of 农业农村局. The caller exchanges discs and advances the clock between
 * steps.
 */
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { addYears } from '#rules'
import { runJobToEnd } from '../../../server/test/harness/passTime.ts'
import { checkBothThemes, goToConsolePage } from '../testSite.ts'
import { type FormAnswers, fillForm } from '../fillForm.ts'
import type { TestZones } from './testZones.ts'

const people = { officer: ['陈思远', 'PERSONNEL_OFFICER'], head: ['罗文英', 'PERSONNEL_HEAD'] } as const

async function openConsole({ inner }: TestZones, who: keyof typeof people, path = '/console'): Promise<Page> {
  const [name, role] = people[who]
  return inner.open(await inner.named(name, role), path, { size: 'console' })
}

/** Opens the user's task from 工作台. */
async function openTask(zones: TestZones, who: keyof typeof people, status: string): Promise<Page> {
  const desk = await openConsole(zones, who)
  await desk
    .getByRole('listitem')
    .filter({ hasText: `选拔任用：${status}` })
    .getByRole('link')
    .last()
    .click()
  return desk
}

async function takeStep(desk: Page, step: string, answers: FormAnswers, nextStatus: string): Promise<void> {
  await desk.getByRole('button', { name: step, exact: true }).click()
  const form = desk.getByRole('form', { name: step })
  await fillForm(form, answers)
  await form.getByRole('button', { name: step }).click()
  await desk.getByText(`选拔任用 · ${nextStatus}`).waitFor()
  await desk.locator('.watermark [data-text^=陈思远], .watermark [data-text^=罗文英]').first().waitFor()
}

/**
 * Runs the simulation, motion, recommendation, inspection and decision, and releases the notice. Afterwards, exchange a disc in each
 * direction.
 */
export async function decideAndPublishAppointment(zones: TestZones): Promise<void> {
  const today = zones.inner.today()
  const desk = await openConsole(zones, 'officer', '/console/establishment')
  await desk.getByRole('row', { name: /农业农村局局长.*空缺 1/ }).waitFor()
  await desk.getByRole('button', { name: '模拟调整' }).click()
  await fillForm(desk.getByRole('group', { name: '第1人' }), { 调整人员: '普永祥', 拟任职位: '金平县农业农村局局长' })
  await desk.getByRole('button', { name: '添加人员' }).click()
  await fillForm(desk.getByRole('group', { name: '第2人' }), { 调整人员: '刘红梅', 拟任职位: '金平县财政局副局长' })
  await desk.getByRole('button', { name: '核对', exact: true }).click()
  await desk
    .getByRole('group', { name: '第2人' })
    .getByText(/邓志强.*应当回避/)
    .waitFor()
  await checkBothThemes(desk, 'appointment-simulation')
  await desk.getByRole('button', { name: '发起动议' }).click()
  const motion = desk.locator('form.member-form')
  await fillForm(motion, { 任免理由: '局长空缺，该同志熟悉农业农村工作。' })
  await motion.locator('[type=submit]').click()
  await takeStep(desk, '登记推荐结果', { 推荐日期: today, 推荐方式: ['谈话调研推荐'], 参加人数: '24', 推荐人数: '21' }, '待考察')
  const checks = ['审核干部人事档案', '查核个人有关事项报告', '听取纪检监察机关意见', '核查线索具体的信访举报']
  const report = '政治素质好，熟悉农村，带动香蕉产业有实绩，作风务实。不足是有时急躁。'
  await takeStep(
    desk,
    '提交考察材料',
    { 考察结束日期: today, 考察组成员: '陈思远、和春梅', 凡提四必: checks, 考察材料: report },
    '待讨论决定',
  )

  const head = await openTask(zones, 'head', '待讨论决定')
  await takeStep(
    head,
    '登记会议决定',
    { 会议日期: today, 应到人数: '11', 回避人数: '0', 同意票数: '9', 不同意票数: '0', 缓议票数: '1' },
    '待公示',
  )
  await checkBothThemes(head, 'appointment-decided')
  const [form] = await Promise.all([head.waitForEvent('download'), head.getByRole('button', { name: 'Excel' }).click()])
  expect(form.suggestedFilename()).toBe('干部任免审批表-普永祥.xlsx')

  await desk.reload()
  await takeStep(desk, '发布公示', { 受理电话和地址: '县委组织部干部监督科，0873-5221234' }, '待交换至外网公示')
  await Promise.all([desk, head].map((page) => page.context().close()))
}

/**
 * Completes the appointment. The extranet's reply must be imported, and the notice must have been there for five working days.
 * @returns the day after probation ends
 */
export async function takeOffice(zones: TestZones): Promise<string> {
  await runJobToEnd(zones.inner.app, 'cases.keepTime')
  const desk = await openTask(zones, 'officer', '公示期满')
  await takeStep(desk, '办理任职', { 文号: '金干任〔12〕号', 任职谈话: '罗文英', 选举产生: ['否'] }, '试用期')
  await desk.getByRole('link', { name: '任职通知' }).waitFor()
  await checkBothThemes(desk, 'appointment-in-office')
  await goToConsolePage(desk, '编制职数')
  await desk.getByRole('row', { name: /农业农村局局长.*普永祥.*已配齐/ }).waitFor()
  await desk.context().close()
  return addYears(zones.inner.today(), 1)
}

/** Confirms the appointment after probation. Call it on or after the day returned by `takeOffice`. */
export async function confirmAppointment(zones: TestZones): Promise<void> {
  await runJobToEnd(zones.inner.app, 'cases.keepTime')
  const head = await openTask(zones, 'head', '试用期满')
  await takeStep(head, '批准正式任职', { 考核结论: '一年来履职情况好，胜任现职。' }, '正式任职')
  await head.getByRole('link', { name: '正式任职通知' }).waitFor()
  await head.context().close()
}
