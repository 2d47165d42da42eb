/**
 * Whatever opens the pages gets at least a sentence: phones of 2021, a plain http address, browsers that cannot read the scripts, and errors that
 * nobody expected. The whole life of a branch in an old browser is told by the border village.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { oldestNames } from '../browsers.ts'
import { noOldChromium } from './browser.ts'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite } from './testSite.ts'

const sizes = [
  ['phone', '/'],
  ['console', '/console'],
  ['screen', '/screen'],
] as const

/** What goes wrong on this page without anybody being told. */
function errorsOf(page: Page): string[] {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  return errors
}

describe.skipIf(noOldChromium !== undefined)('in Chromium 92', () => {
  let site: TestSite
  beforeAll(async () => {
    site = await createTestSite({ age: 'old', offline: true })
  })
  afterAll(() => site.close())

  test.each(sizes)('the %s opens, and somebody signs in', async (size, path) => {
    const page = await site.open(path, { size })
    const errors = errorsOf(page)
    await page.reload()
    await page.locator('.sign-in-demo button').first().click()
    await page.locator('.sign-in').waitFor({ state: 'detached' })
    await page.locator('main').first().waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, size)
    expect(errors).toEqual([])
  })

  test('a pass can be checked', async () => {
    const page = await site.open('/verify')
    const errors = errorsOf(page)
    await page.reload()
    await page.getByRole('heading', { level: 1 }).waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, 'verify')
    expect(errors).toEqual([])
  })
})

describe('in the Chromium of today', () => {
  let site: TestSite
  beforeAll(async () => {
    site = await createTestSite()
  })
  afterAll(() => site.close())

  test('over plain http pages work as long as there is a network, and say what needs https', async () => {
    const page = await site.open('/verify')
    const errors = errorsOf(page)
    // An address that is not this machine's: browsers give such a page no keys, no service worker and no random ids.
    await page.context().route('http://village.test/**', async (route) => {
      // The line on which calls ring never ends, so it cannot be handed on whole.
      if (route.request().resourceType() === 'eventsource') return route.abort()
      const { pathname, search } = new URL(route.request().url())
      const headers = { ...(await route.request().allHeaders()), host: new URL(site.url).host, origin: site.url }
      await route.fulfill({ response: await route.fetch({ url: `${site.url}${pathname}${search}`, headers }) })
    })
    await page.goto('http://village.test/')
    expect(await page.evaluate(() => [isSecureContext, 'randomUUID' in crypto])).toEqual([false, false])
    await page.locator('.sign-in-demo button').first().click()
    await page.locator('.sign-in').waitFor({ state: 'detached' })
    await page.locator('.tabs').waitFor()
    await page.waitForLoadState('networkidle')
    await saveScreenshot(page, 'plain-http')
    await page.goto('http://village.test/carry')
    await page.getByText('这个网址不是 https').waitFor()
    await page.goto('http://village.test/console')
    await page.getByRole('heading', { name: '今天' }).waitFor()
    expect(errors).toEqual([])
  })

  test('a browser that cannot read the scripts is told which ones can', async () => {
    const context = (await site.open('/api/docs')).context()
    await context.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'newer than this browser' }))
    // Each waits a while for its scripts before it says so: all at once.
    const pages = await Promise.all(
      ['/', '/console', '/screen', '/verify'].map(async (path) => {
        const page = await context.newPage()
        await page.goto(`${site.url}${path}`)
        await page.getByText(oldestNames.join('、')).first().waitFor()
        await page.getByRole('link', { name: '再试一次' }).waitFor()
        return page
      }),
    )
    const [page] = pages
    if (page === undefined) throw new Error('no page')
    await saveScreenshot(page, 'too-old')
    expect(await a11yViolations(page)).toEqual([])
  })

  /** Something of another shape than the page was promised: its people to sign in as; a browser that does not count the minutes. */
  const breakPage = (page: Page, path: string) =>
    path === '/verify'
      ? page.addInitScript('globalThis.setInterval = () => { throw new Error("nobody expected this") }')
      : page.route('**/api/demo-people', (route) => route.fulfill({ json: { items: [null] } }), { times: 1 })

  test.each([...sizes, ['phone', '/verify'] as const])(
    'an error nobody expected shows a sentence and a way on: %s, %s',
    async (size, path) => {
      const page = await site.open('/api/docs', { size })
      await breakPage(page, path)
      await page.goto(`${site.url}${path}`)
      await page.getByRole('heading', { name: '这一页出了错' }).waitFor()
      expect(await a11yViolations(page)).toEqual([])
      await saveScreenshot(page, `unexpected-${path.slice(1) || size}`)
      await page.getByRole('button', { name: '再试一次' }).click()
      // The people are themselves again; the browser is not.
      await page.getByRole('heading', { name: path === '/verify' ? '这一页出了错' : '登录' }).waitFor()
    },
  )
})
