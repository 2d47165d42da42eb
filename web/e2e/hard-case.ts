/**
 * Test steps in which a community calls three co-building units to a hard case (吹哨报到). Each user finds the task on 工作台 without
 * reloading the page.
 */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, waitForLoaded, goToConsolePage } from './testSite.ts'
import { type FormAnswers, fillForm } from './fillForm.ts'

const caseDescription = '楼顶的彩钢房租给了商户，巷子路烂，吊车进不去'
const reportTitle = '楼顶加盖彩钢房'

const workByUser = { 鲁永康: '业主同意了，楼顶已经拆干净', 何志坚: '补好了四十米路面', 段晓梅: '商户已经搬进正规门面' }

async function takeStep(page: Page, status: string, step: string, answers?: FormAnswers): Promise<void> {
  await goToConsolePage(page, '工作台')
  const task = page
    .getByRole('listitem')
    .filter({ hasText: `吹哨报到：${status}` })
    .filter({ hasText: caseDescription })
  await task.getByRole('link').first().click()
  const record = page.locator('.beside-record')
  await record.getByRole('button', { name: step, exact: true }).click()
  if (answers !== undefined) {
    await fillForm(record.locator('form'), answers)
    await record.locator('button[type=submit]').click()
  }
  await page.getByText(`操作成功：${step}`).waitFor()
}

/** Checks that users can find the community features in the console search and on the phone, and that English navigation labels fit. */
export async function checkCommunityNavigation(site: TestSite): Promise<void> {
  const becomesVisible = (locator: Locator) =>
    locator
      .first()
      .waitFor({ timeout: 20_000 })
      .then(
        () => true,
        () => false,
      )
  const desk = await site.openAs('普秀兰', '/console', { size: 'console' })
  await desk.locator('.rail').waitFor()
  await desk.keyboard.press('Control+k')
  await desk.getByRole('dialog').getByRole('combobox').fill('共建')
  for (const name of [/^共建共驻/, /^共建项目/])
    expect.soft(await becomesVisible(desk.getByRole('option', { name })), name.source).toBe(true)
  await desk.keyboard.press('Escape')
  await desk.getByRole('button', { name: 'English' }).click()
  await desk.locator('.rail').getByText('Governance', { exact: true }).waitFor()
  const tooLong = await desk
    .locator('.rail :is(a, .ant-menu-title-content)')
    .evaluateAll((all) => all.filter((label) => label.scrollWidth > label.clientWidth).map((label) => label.textContent))
  expect.soft(tooLong).toEqual([])
  const phone = await site.openAs('鲁永康', '/services')
  expect.soft(await becomesVisible(phone.getByRole('link', { name: /^志愿服务记录/ })), 'volunteering').toBe(true)
  await phone.goto(`${site.url}/near?area=532301102006`)
  expect.soft(await becomesVisible(phone.getByRole('link', { name: /电动车.*社区议事/ })), 'a topic').toBe(true)
  await Promise.all([desk, phone].map((page) => page.context().close()))
}

export async function resolveHardCase(site: TestSite): Promise<void> {
  const caller = await site.openAs('普秀兰', '/console/reports?view=all', {
    size: 'console',
  })
  const record = caller.locator('.beside-record')
  await caller.getByText(reportTitle).click()
  await record.getByRole('link', { name: /吹哨/ }).click()
  await fillForm(record.locator('form'), {
    事由及地点: caseDescription,
    吹哨类型: ['攻坚哨'],
    牵头单位: '物业',
    配合单位一: '公路分局',
    配合单位二: '市场监督',
  })
  await saveScreenshot(caller, 'hard-case-call')
  await record.locator('button[type=submit]').click()
  await record.locator('.time-line').waitFor()

  expect.soft(await a11yViolations(caller)).toEqual([])

  const units = await Promise.all(
    Object.entries(workByUser).map(async ([name, done], n) => {
      const page = await site.openAs(name, '/console', { size: 'console' })
      await page.getByText(caseDescription).waitFor()
      await saveScreenshot(page, `hard-case-today-${n + 1}`)
      await takeStep(page, '待应哨', '确认应哨')
      return { page, done }
    }),
  )
  await Promise.all(units.map(({ page }) => takeStep(page, '待到场', '确认到场')))
  await Promise.all(units.map(({ page, done }) => takeStep(page, '办理中', '提交结果', { 办理结果: done })))

  for (const { page } of units.slice(0, 1)) {
    await page.getByRole('link', { name: '查看关联随手拍' }).click()
    await page.getByText(reportTitle).click()
    await page
      .locator('.time-line')
      .getByText(/已吹哨/)
      .waitFor()
    await saveScreenshot(page, 'hard-case-report')
  }

  await takeStep(caller, '待评价', '评价', { 解决情况: ['已解决'], 评价意见: '三家一起来，一个星期就拆了' })
  await waitForLoaded(caller)
  for (const done of Object.values(workByUser)) expect(await record.innerText()).toContain(done)
  await saveScreenshot(caller, 'hard-case-rated')
  await Promise.all([caller, ...units.map(({ page }) => page)].map((page) => page.context().close()))
}
