/** The sign-in page of all three apps. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test.each([
  ['phone', '/sign-in', 'light'],
  ['console', '/console', 'light'],
  ['screen', '/screen', 'dark'],
] as const)('the %s sign-in page has no accessibility violations', async (size, path, theme) => {
  const page = await site.open(path, { size, theme })
  await page.getByRole('heading', { name: '登录' }).waitFor()
  await page.locator('.sign-in-demo button').first().waitFor()
  await page.getByLabel('手机号').fill('123')
  await page.getByRole('button', { name: '获取验证码' }).click()
  await page.locator('input[aria-invalid=true]:focus').waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, `sign-in-${size}-${theme}`)
})
