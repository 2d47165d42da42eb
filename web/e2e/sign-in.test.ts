/** The sign-in page of all three apps, and the guided tours. */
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
  // A wide window gets the front page, which has the tours.
  if (size === 'phone') await page.getByRole('link', { name: '演示导览' }).click()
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
