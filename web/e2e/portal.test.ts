/** The front page for wide screens. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { setClock } from '#platform'
import texts from '../portal/i18n/portal.zh.json' with { type: 'json' }
import { callApi } from './phone.ts'
import { checkPage, createTestSite, type TestSite, waitForLoaded } from './testSite.ts'

let site: TestSite
beforeAll(async () => void (site = await createTestSite()))
afterEach(() => site.closePages())
afterAll(() => site.close())

test('a wide window gets the front page, whose cards open each system as a fitting user', async () => {
  const page = await site.open('/', { size: 'console' })
  await page.getByRole('heading', { name: '五个中心' }).waitFor()
  await page.getByRole('button', { name: '居民随手拍' }).waitFor()
  await checkPage(page, 'portal')
  for (const [key, user, heading] of [
    ['party', '杨志强', '党建概览'],
    ['talent', '杨志强', '人才'],
    ['data', '王海燕', '数据总览'],
    ['command', '杨晓东', '值班台'],
    ['media', '王海燕', '媒体库'],
    ['training', '杨志强', '培训'],
    ['phone', '李阿普', '李阿普'],
  ] as const) {
    await page.getByRole('button', { name: new RegExp(`^${texts.entries[key].name}`) }).click()
    await page.getByRole('heading', { level: 1, name: heading }).waitFor()
    await waitForLoaded(page)
    expect([key, (await callApi<{ name: string }>(page, 'GET', '/me')).name]).toEqual([key, user])
    expect(await page.locator('[data-state=error]').count()).toBe(0)
    await page.getByRole('link', { name: '平台首页' }).click()
  }
})

test('a card that is clicked as soon as it appears signs in, also on a slow line', async () => {
  const device = await site.browser.newContext({ locale: 'zh-CN', serviceWorkers: 'block' })
  await device.route(/branding|DemoLink/, (route) => void setTimeout(() => void route.continue().catch(() => {}), 500))
  const page = await device.newPage()
  await page.goto(`${site.url}/portal`, { waitUntil: 'commit' })
  await page.locator('[data-section=modules] li > :first-child').first().click()
  await page.getByRole('heading', { level: 1, name: /党建概览|登录/ }).waitFor()
  expect(await page.locator('.sign-in').count()).toBe(0)
  await device.close()
})

test('a phone, and a link to a page of the app in a wide window, open the app', async () => {
  for (const [path, size] of [
    ['/', 'phone'],
    ['/?activate', 'console'],
  ] as const) {
    const page = await site.open(path, { size })
    await page.locator('html.mobile main').waitFor()
    expect(page.url()).toBe(site.url + path)
  }
})

test('a laptop at 150 % gets the front page, and a tablet of that width the app', async () => {
  for (const [hasTouch, app] of [
    [false, 'portal'],
    [true, 'mobile'],
  ] as const) {
    const device = await site.browser.newContext({ viewport: { width: 911, height: 512 }, hasTouch, serviceWorkers: 'block' })
    const page = await device.newPage()
    await page.goto(site.url)
    await page.locator(`html.${app} main h2`).first().waitFor()
    expect(new URL(page.url()).pathname).toBe(hasTouch ? '/' : '/portal')
    await device.close()
  }
})

test('a link from the other demo signs in its user, in the visitor’s language', async () => {
  const page = await site.open('/console?demoUser=19900000032&language=en', { size: 'console' })
  await page.getByRole('heading', { level: 1, name: 'Workbench' }).waitFor()
  expect(new URL(page.url()).search).toBe('')
})

test('the demo follows an English browser until the visitor chooses Chinese', async () => {
  const device = await site.browser.newContext({ locale: 'en-GB', serviceWorkers: 'block' })
  const page = await device.newPage()
  await page.goto(`${site.url}/portal`)
  await page.getByRole('heading', { name: 'Five centres' }).waitFor()
  await page.getByRole('button', { name: '中文' }).click()
  await page.reload()
  await page.getByRole('heading', { name: '演示导览' }).waitFor()
  expect(await page.locator('html').getAttribute('lang')).toBe('zh-CN')
  await device.close()
})

test('a demo says that it is old after a month, and how to renew it', async () => {
  const page = await site.open('/portal', { size: 'console' })
  await page.getByRole('button', { name: '居民随手拍' }).waitFor()
  const notice = page.getByText(/演示数据生成于.*npm run reset/)
  expect(await notice.count()).toBe(0)
  setClock(new Date(Date.now() + 33 * 86_400_000))
  await page.reload()
  await notice.waitFor()
  await checkPage(page, 'portal-old')
})
