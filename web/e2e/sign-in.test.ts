/** The sign-in page of all three apps: SMS code, demo users, guided tours and error messages. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { callApi } from './phone.ts'
import { a11yViolations, checkPage, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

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
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, `sign-in-${size}-${theme}`)
})

test.each([
  ['边境村的党员大会', '李阿普', 'phone'],
  ['在外务工的流动党员', '张绍明', 'phone'],
  ['远程年终考核', '赵建军', 'console'],
  ['居民随手拍', '自美芳', 'console'],
] as const)('the tour %s starts as %s and switches role with one tap', async (title, first, size) => {
  const page = await site.open('/', { size })
  const guide = page.getByRole('complementary', { name: '演示引导' })
  const fetchUserName = async () => (await callApi<{ name: string }>(page, 'GET', '/me')).name
  await page.getByRole('link', { name: '演示导览' }).click()
  await page.locator('.tour-cards').getByRole('button', { name: title }).click()
  await guide.getByText(`${title}（第 1/`).waitFor()
  await page.getByRole('heading', { level: 1 }).waitFor()
  expect(await fetchUserName()).toBe(first)
  const next = guide.getByRole('button', { name: /^2 / })
  const second = (await next.textContent())?.slice('2 '.length)
  expect(second).not.toBe(first)
  await next.click()
  await guide.getByText(`${title}（第 2/`).waitFor()
  await page.getByRole('heading', { level: 1 }).waitFor()
  expect(await fetchUserName()).toBe(second)
  await checkPage(page, `tour-${title}`)
})

test('an invalid phone number shows a validation error', async () => {
  const page = await site.open('/sign-in')
  await page.getByLabel('手机号').fill('123')
  await page.getByRole('button', { name: '获取验证码' }).click()
  expect(await page.getByRole('alert').textContent()).toContain('11 位手机号')
})

// Regression: the password error stayed visible after the user requested a code.
test('a user who forgot the password can switch to a code, which clears the error', async () => {
  const page = await site.open('/sign-in')
  await page.getByLabel('手机号').fill('19900000001')
  await page.getByRole('button', { name: '密码登录' }).click()
  await page.getByText('忘记密码').waitFor()
  await page.getByLabel('密码', { exact: true }).fill('does not fit')
  await page.getByRole('button', { name: '登录', exact: true }).click()
  await page.getByRole('alert').waitFor()
  await page.getByRole('button', { name: '验证码登录' }).click()
  await page.getByRole('button', { name: '获取验证码' }).click()
  await page.getByText('已自动填入').waitFor()
  expect(await page.getByRole('alert').count()).toBe(0)
})

test('requesting a code offline shows a connection error', async () => {
  const page = await site.open('/sign-in')
  await page.getByLabel('手机号').fill('19900000001')
  await page.context().setOffline(true)
  await page.getByRole('button', { name: '获取验证码' }).click()
  expect(await page.getByRole('alert').textContent()).toContain('无法连接平台')
})
