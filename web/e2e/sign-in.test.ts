/** The sign-in page of all three apps: SMS code, demo users and error messages. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterAll(() => site.close())

test.each([
  ['phone', '/', 'light'],
  ['console', '/console', 'light'],
  ['screen', '/screen', 'dark'],
] as const)('the %s sign-in page has no accessibility violations', async (size, path, theme) => {
  const page = await site.open(path, { size, theme })
  await page.getByRole('heading', { name: '登录' }).waitFor()
  await page.locator('.sign-in-demo button').first().waitFor()
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, `sign-in-${size}-${theme}`)
})

test('an invalid phone number shows a validation error', async () => {
  const page = await site.open('/')
  await page.getByLabel('手机号').fill('123')
  await page.getByRole('button', { name: '获取验证码' }).click()
  expect(await page.getByRole('alert').textContent()).toContain('11 位手机号')
})

// Regression: the password error stayed visible after the user requested a code.
test('a user who forgot the password can switch to a code, which clears the error', async () => {
  const page = await site.open('/')
  await page.getByLabel('手机号').fill('19900000001')
  await page.getByRole('button', { name: '密码登录' }).click()
  await page.getByText('忘了密码').waitFor()
  await page.getByLabel('密码', { exact: true }).fill('does not fit')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await page.getByRole('alert').waitFor()
  await page.getByRole('button', { name: '验证码登录' }).click()
  await page.getByRole('button', { name: '获取验证码' }).click()
  await page.getByText('已替您填好').waitFor()
  expect(await page.getByRole('alert').count()).toBe(0)
})

test('requesting a code offline shows a connection error', async () => {
  const page = await site.open('/')
  await page.getByLabel('手机号').fill('19900000001')
  await page.context().setOffline(true)
  await page.getByRole('button', { name: '获取验证码' }).click()
  expect(await page.getByRole('alert').textContent()).toContain('连不上平台')
})
