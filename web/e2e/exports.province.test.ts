/** A large export in the console: approval, progress, leaving the page, and download. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runStatement } from '#test-app'
import { checkPage, createTestSite, type TestSite, goToConsolePage, saveScreenshot } from './testSite.ts'

let site: TestSite

beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

test("the province's roster is generated in the background and downloaded from 我的导出", async () => {
  const page = await site.openAs('王海燕', '/console', { size: 'console' })
  await goToConsolePage(page, '党员')
  await page.getByRole('button', { name: '加载更多' }).waitFor({ state: 'attached' })
  const start = page.getByRole('button', { name: '导出', exact: true })
  await start.click()
  await page.getByText('待复核人').waitFor()
  // The approval page has its own test.
  await runStatement(site.databaseUrl, `update platform.agreement set state = 'AGREED' where operation = 'statistics.getRosterBook'`)
  await start.click()
  const status = page.locator('.export-status')
  await status.getByText(/待生成|生成中/).waitFor()
  await saveScreenshot(page, 'console-export-progress')
  await status.getByRole('link', { name: '我的导出' }).click()
  const row = page.getByRole('row', { name: /^党员名册/ })
  const [download] = await Promise.all([page.waitForEvent('download'), row.getByRole('button', { name: '下载' }).click()])
  expect(download.suggestedFilename()).toMatch(/^云南省委_党员名册_[\d-]+\.xlsx$/)
  await checkPage(page, 'console-my-exports')
  await row.getByRole('button', { name: '删除' }).click()
  await page.getByText('暂无导出记录').waitFor()
})
