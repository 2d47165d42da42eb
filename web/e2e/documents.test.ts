/** Downloads and uploads: meeting documents on the phone, yearly exports in the console, a revocable calendar feed, and Excel imports. */
import { readFile } from 'node:fs/promises'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { addDays, dayOf } from '#rules'
import { agencyId } from '#modules/directory/agencies'
import { getSheet, loadWorkbook, saveWorkbook, setCell, type Workbook } from '../../server/test/readers/workbook.ts'
import { a11yViolations, type TestSite, saveScreenshot, checkPage, createTestSite, showAllTasks, goToConsolePage } from './testSite.ts'

let site: TestSite

beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

/**
 * Triggers a download.
 * @returns the file's name and first bytes
 */
async function captureDownload(page: Page, press: () => Promise<void>): Promise<{ name: string; begins: string }> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()])
  return { name: download.suggestedFilename(), begins: (await readFile(await download.path())).subarray(0, 5).toString('latin1') }
}

test('the secretary corrects the branch address and downloads the ledger and the yearbook', async () => {
  const page = await site.openAs('李阿普', '/console', { size: 'console' })
  await goToConsolePage(page, '党组织概况')
  const basics = page.getByRole('region', { name: '基本情况' })
  await basics.getByText('待补充：联系人').waitFor()
  await saveScreenshot(page, 'console-particulars')
  await basics.getByRole('button', { name: '修改' }).click()
  await basics.getByLabel('通信地址').fill('隔界村文化路3号')
  await saveScreenshot(page, 'console-particulars-form')
  await basics.getByRole('button', { name: '保存' }).click()
  await basics.getByText('隔界村文化路3号').waitFor()
  const exports = page.locator('.exports')
  const ledger = await captureDownload(page, () => exports.getByRole('button', { name: '会议活动台账（Excel）' }).click())
  expect(ledger.name).toMatch(/^隔界村党支部_\d{4}年度会议活动台账\.xlsx$/)
  expect(ledger.begins).toMatch(/^PK/)
  await exports.getByRole('button', { name: '生成年度档案（PDF）' }).click()
  const bound = exports.locator('.yearbooks').getByRole('button', { name: /^\d{4}年度档案（PDF）$/ })
  await bound.waitFor({ timeout: 60_000 })
  await saveScreenshot(page, 'console-papers')
  expect(await a11yViolations(page)).toEqual([])
  expect(await captureDownload(page, () => bound.click())).toMatchObject({ begins: '%PDF-' })
})

test('a member downloads a meeting notice on the phone, then creates and revokes a calendar feed', async () => {
  const page = await site.openAs('李阿普', '/meetings')
  await page.locator('a[href^="/meetings/"]:not([href$="/plan"])').first().click()
  const notice = await captureDownload(page, () => page.getByRole('button', { name: '会议通知' }).click())
  expect(notice).toMatchObject({ name: expect.stringMatching(/_会议通知\.pdf$/) as string, begins: '%PDF-' })
  await saveScreenshot(page, 'mobile-papers')

  await page.goto(`${site.url}/me/calendar`)
  await page.getByRole('button', { name: '生成订阅地址' }).click()
  const address = (await page.locator('.feed-address').innerText()).trim()
  const read = () => fetch(address)
  expect(await (await read()).text()).toMatch(/^BEGIN:VCALENDAR/)
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-calendar')
  await page.getByRole('button', { name: '停用 我的手机' }).click()
  await page.getByText('暂无订阅').waitFor()
  expect((await read()).status).toBe(404)
})

/** Clicks a download button and parses the workbook. */
async function downloadWorkbook(page: Page, button: string | RegExp): Promise<Workbook> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()])
  return loadWorkbook(await readFile(await download.path()))
}

async function uploadWorkbook(page: Page, workbook: Workbook, name: string): Promise<void> {
  const buffer = await saveWorkbook(workbook)
  await page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer })
}

test('an Excel amendment of an item is rejected if unlawful, and otherwise approved by a second head', async () => {
  const page = await site.openAs('杨立新', `/console/catalogue?q=${encodeURIComponent('高龄津贴')}`, { size: 'console' })
  const workbook = await downloadWorkbook(page, '导出 Excel')
  await page.getByRole('button', { name: '导入服务事项' }).click()
  setCell(getSheet(workbook), 2, '承诺时限', '99个工作日')
  await uploadWorkbook(page, workbook, '事项.xlsx')
  await page.getByRole('textbox', { name: '生效日期' }).fill(addDays(dayOf(new Date()), 2))
  await page.getByRole('textbox', { name: '依据文件' }).fill('云政务发〔2026〕12号')
  await page.getByRole('button', { name: '开始校验' }).click()
  await page
    .getByRole('row', { name: /不能长于法定时限/ })
    .getByRole('button', { name: /^修改/ })
    .click()
  const limit = page.getByRole('dialog').getByLabel('承诺时限', { exact: true })
  await limit.fill('5个工作日')
  await limit.press('Enter')
  await page.getByRole('row', { name: /改为“5个工作日”/ }).waitFor()
  await page.getByRole('dialog').waitFor({ state: 'hidden' })
  await checkPage(page, 'catalogue-trial')
  await page.getByRole('button', { name: /^确认导入/ }).click()
  await page.getByText(/已提交 1 项/).waitFor()
  const other = await site.openAs('和春梅', '/console', { size: 'console' })
  const task = (await showAllTasks(other)).getByRole('listitem').filter({ hasText: '调整事项目录' })
  await task.getByRole('link', { name: '去办理' }).first().click()
  await other.getByRole('button', { name: '同意并办理' }).click()
  await other.getByText('暂无待复核事项').waitFor()
  await page.reload()
  await page.getByRole('status').getByText('已导入', { exact: true }).waitFor()
  await other.goto(`${site.url}/console/catalogue?item=service.old-age-allowance`)
  await other.getByText(/云政务发〔2026〕12号/).waitFor()
  expect(await other.getByText(/承诺时限由/).innerText()).toContain('改为“5个工作日”')
})

test('an agency head imports past cases, corrects a failed row, finds the case and undoes the import', async () => {
  const page = await site.openAs('马国栋', '/console/past', { size: 'console' })
  const importFile = async (filled: Workbook, name: string) => {
    await uploadWorkbook(page, filled, name)
    await page.getByRole('button', { name: '开始校验' }).waitFor()
    const acknowledgement = page.getByRole('checkbox', { name: '我已核对' })
    if (await acknowledgement.isVisible()) await acknowledgement.check()
    await page.getByRole('button', { name: '开始校验' }).click()
    await page.getByRole('button', { name: '确认导入（1 行）' }).click()
    await page.getByRole('status').getByText('已导入', { exact: true }).waitFor()
  }
  await page.getByRole('button', { name: '导入历史办件' }).click()
  const workbook = await downloadWorkbook(page, '下载模板')
  getSheet(workbook).rows.push(
    ['JP-1', '高龄津贴', '盘老大', '', new Date('2019-03-01'), '2019/3/8', '办结', '金水河镇金水河村'],
    ['JP-2', '高龄津贴', '盘<老二>', '', '2019-03-01', '2018-03-08', '不予批准', '金水河镇金水河村'],
  )
  await importFile(workbook, '历年办件.xlsx')
  await checkPage(page, 'past-cases')
  const failedRows = await downloadWorkbook(page, '下载失败行')
  expect(getSheet(failedRows).rows[1]).toEqual(expect.arrayContaining(['盘<老二>', '不予批准', expect.stringContaining('早于收件日期')]))
  setCell(getSheet(failedRows), 2, '办结日期*', '2019-03-08')
  await page.getByRole('button', { name: '上传新文件' }).click()
  await importFile(failedRows, '改好的.xlsx')
  await page.goto(`${site.url}/console/cases?q=jp-2`)
  await page.getByRole('row', { name: /盘<老二>/ }).click()
  await page.getByText('导入（非本平台办理）').first().waitFor()
  await checkPage(page, 'past-case')
  await page.goto(`${site.url}/console/past`)
  await page.getByRole('button', { name: '撤销导入' }).first().click()
  await page.getByRole('button', { name: '删除 1 件' }).click()
  await page.getByText('改好的.xlsx').first().waitFor({ state: 'detached' })
})

test('an agency head enters a benefit, a resident reads it in the guide, and its task leads to the next one', async () => {
  const today = dayOf(new Date())
  const page = await site.openAs('马国栋', '/console/standards', { size: 'console' })
  await page.getByRole('row', { name: /最低生活保障.*待录入/ }).click()
  await page.getByRole('textbox', { name: '标准', exact: true }).fill('农村每人每年6600元')
  await page.getByRole('textbox', { name: '依据文件' }).fill('金民发〔2026〕8号')
  await page.getByRole('textbox', { name: /^有效期至/ }).fill(addDays(today, 5))
  await page.keyboard.press('Tab')
  await checkPage(page, 'standard-form')
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('row', { name: /最低生活保障.*6600元.*执行中/ }).waitFor()
  await saveScreenshot(page, 'standards')

  const phone = await site.open('/services/service.minimum-living?area=532530102201')
  await phone.getByText(/农村每人每年6600元（金平县标准，依据金民发〔2026〕8号/).waitFor()
  expect(await phone.getByText('尚未经本地核对').count()).toBe(1)
  await checkPage(phone, 'guide-benefit')
  await phone.goto(`${site.url}/services/disability-subsidy?area=532530102201`)
  await phone.getByRole('link', { name: /金水河镇.*服务中心/ }).waitFor()
  await checkPage(phone, 'guide-procedure')

  const kiosk = await site.open(`/kiosk/${agencyId('532530102000')}`, { size: 'console' })
  await kiosk.locator('a[href="/items"]').click()
  await kiosk.getByRole('searchbox').fill('最低生活保障')
  await kiosk.locator('a[href="/services/service.minimum-living"]').click()
  await kiosk.getByText(/农村每人每年6600元/).waitFor()
  expect(await kiosk.getByText('各地标准不同').count(), 'the kiosk knows its township').toBe(0)
  await phone.goto(`${site.url}/services/service.minimum-living?in=532530`)
  await phone.getByText('各地标准不同').waitFor()

  await page.goto(`${site.url}/console/catalogue`)
  await page.getByText('尚未经本地核对', { exact: true }).first().waitFor()
  await saveScreenshot(page, 'catalogue-unchecked')

  await page.goto(`${site.url}/console`)
  const task = (await showAllTasks(page)).getByRole('listitem').filter({ hasText: '待遇标准即将到期' })
  await task.getByRole('link', { name: '录入新标准' }).click()
  await expect.poll(() => page.getByRole('textbox', { name: '生效日期' }).inputValue()).toBe(addDays(today, 6))
})
