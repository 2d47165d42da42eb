/**
 * Yearly planning: the secretary accepts proposed gatherings for the quarter's open duties, and the committee publishes a theme-day kit.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, goToConsolePage } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

test('the secretary accepts the proposed plan for the quarter, and it appears in the branch calendar', async () => {
  const page = await site.openAs('李阿普', '/')
  await page.goto(`${site.url}/year`)
  await page.locator('.year-line').first().waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-year')
  const arrange = page.getByRole('link', { name: '一键安排' })
  // Late in a quarter everything may already be planned. In that case, plan next year.
  if ((await arrange.count()) === 0) await page.getByRole('button', { name: '下一年' }).click()
  await page.locator('a[href^="/year/arrange"]').first().click()
  await page.locator('.proposal').first().waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'mobile-arrange')
  const titles = await page.locator('.proposal h2').allTextContents()
  expect(titles.length).toBeGreaterThan(0)
  expect(await page.locator('.proposal p').allTextContents()).toContainEqual(expect.stringContaining('依据：《'))
  await page.getByRole('button', { name: /确认安排/ }).click()
  await page.waitForURL('**/year')
  await page.goto(`${site.url}/year`)
  await page.getByText('本季度组织生活已全部安排').waitFor()
  const lines = (await page.locator('.year-line').allTextContents()).join('\n')
  expect(lines).toContain(titles[0])

  const console = await site.openAs('周丽萍', '/console', { size: 'console' })
  await goToConsolePage(console, '年度计划')
  await console.getByRole('button', { name: '发布主题党日方案' }).click()
  await console.getByLabel('主题', { exact: true }).fill('清洁家园')
  await console.getByLabel('议题', { exact: true }).fill('打扫水源地\n商量分段包干')
  await console.locator('.beside-record button[type="submit"]').click()
  await console.locator('.rows').getByText('清洁家园').waitFor()
  expect(await a11yViolations(console)).toEqual([])
  await saveScreenshot(console, 'console-kits')
})
