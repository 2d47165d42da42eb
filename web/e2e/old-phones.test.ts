/**
 * The pages work, or at least show a message, in a 2021 browser, over plain HTTP, when scripts cannot be parsed, and after an unexpected
 * error. border-village.test.ts runs a full scenario in the old browser.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { minBrowserNames } from '../browsers.ts'
import { oldChromiumSkipReason } from './browser.ts'
import { a11yViolations, type TestSite, saveScreenshot, chooseDemoUser, createTestSite } from './testSite.ts'

const sizes = [
  ['phone', '/'],
  ['console', '/console'],
  ['screen', '/screen'],
] as const

/** Collects the page's uncaught errors. */
function collectPageErrors(page: Page): string[] {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  return errors
}

describe.skipIf(oldChromiumSkipReason !== undefined)('in Chromium 92', () => {
  let site: TestSite
  beforeAll(async () => {
    site = await createTestSite({ age: 'old', offline: true })
  })
  afterAll(() => site.close())

  test.each(sizes)('the %s app opens and a user signs in', async (size, path) => {
    const page = await site.open(path, { size })
    const errors = collectPageErrors(page)
    await page.reload()
    if (size === 'phone') await page.getByRole('link', { name: '登录', exact: true }).click()
    await chooseDemoUser(page, '李阿普')
    await page.locator('main').first().waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, size)
    expect(errors).toEqual([])
  })

  test('the pass verification page loads without errors', async () => {
    const page = await site.open('/verify')
    const errors = collectPageErrors(page)
    await page.reload()
    await page.getByRole('heading', { level: 1 }).waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, 'verify')
    expect(errors).toEqual([])
  })
})

describe('in current Chromium', () => {
  let site: TestSite
  beforeAll(async () => {
    site = await createTestSite()
  })
  afterAll(() => site.close())

  test('over plain HTTP, pages work online and explain which features need HTTPS', async () => {
    const page = await site.open('/verify')
    const errors = collectPageErrors(page)
    // A non-local HTTP origin is not a secure context: it has no Web Crypto keys, service worker or `randomUUID`.
    await page.context().route('http://village.test/**', async (route) => {
      // The event stream for incoming calls never ends, so it cannot be buffered and forwarded.
      if (route.request().resourceType() === 'eventsource') return route.abort()
      const { pathname, search } = new URL(route.request().url())
      const headers = { ...(await route.request().allHeaders()), host: new URL(site.url).host, origin: site.url }
      await route.fulfill({ response: await route.fetch({ url: `${site.url}${pathname}${search}`, headers }) })
    })
    await page.goto('http://village.test/')
    expect(await page.evaluate(() => [isSecureContext, 'randomUUID' in crypto])).toEqual([false, false])
    await page.getByRole('link', { name: '登录', exact: true }).click()
    await chooseDemoUser(page, '李阿普')
    await page.locator('.tabs').waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, 'plain-http')
    await page.goto('http://village.test/carry')
    await page.getByText('当前连接不支持签名和加密').waitFor()
    await page.goto('http://village.test/console')
    await page.getByRole('heading', { name: '工作台' }).waitFor()
    expect(errors).toEqual([])
  })

  test('a browser that cannot parse the scripts shows the list of supported browsers', async () => {
    const context = (await site.open('/icon.svg')).context()
    await context.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'newer than this browser' }))
    // Each page waits for its scripts before showing the message, so open them in parallel.
    const pages = await Promise.all(
      ['/', '/console', '/screen', '/verify'].map(async (path) => {
        const page = await context.newPage()
        await page.goto(`${site.url}${path}`)
        await page.getByText(minBrowserNames.join('、')).first().waitFor()
        await page.getByRole('link', { name: '重试' }).waitFor()
        return page
      }),
    )
    const [page] = pages
    if (page === undefined) throw new Error('no page')
    await saveScreenshot(page, 'too-old')
    expect(await a11yViolations(page)).toEqual([])
  })

  /** Causes an unexpected error: a malformed list of demo users, or on /verify a `setInterval` that throws. */
  const breakPage = (page: Page, path: string) =>
    path === '/verify'
      ? page.addInitScript('globalThis.setInterval = () => { throw new Error("nobody expected this") }')
      : page.route('**/api/demo-people', async (route) => route.fulfill({ response: await route.fetch(), json: { items: [null] } }), {
          times: 1,
        })

  test.each([
    ['phone', '/sign-in'],
    ['console', '/console'],
    ['screen', '/screen'],
    ['phone', '/verify'],
  ] as const)('an unexpected error shows a message and a retry button: %s, %s', async (size, path) => {
    const page = await site.open('/icon.svg', { size })
    await breakPage(page, path)
    await page.goto(`${site.url}${path}`)
    await page.getByRole('heading', { name: '页面异常' }).waitFor()
    expect(await a11yViolations(page)).toEqual([])
    await saveScreenshot(page, `unexpected-${path.slice(1)}`)
    await page.getByRole('button', { name: '重试' }).click()
    // After the retry, the demo users are valid again, but `setInterval` still throws.
    await page.getByRole('heading', { name: path === '/verify' ? '页面异常' : '登录' }).waitFor()
  })
})
