/** A gateway that answers with its own page and status 200, as a hotel's or a carrier's does, must not damage the stored app. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { type FaultProxy, startFaultProxy } from './faultProxy.ts'
import { readObjectStore } from './phone.ts'
import { a11yViolations, chooseDemoUser, createTestSite, saveScreenshot, type TestSite } from './testSite.ts'

let site: TestSite
let proxy: FaultProxy
beforeAll(async () => {
  site = await createTestSite({ offline: true })
  proxy = await startFaultProxy(Number(new URL(site.url).port))
})
afterEach(async () => {
  proxy.mend()
  await site.closePages()
})
afterAll(async () => {
  proxy.close()
  await site.close()
})

/** Counts the cached files, and those of them that are the gateway's page. */
const countCached = (page: Page) =>
  page.evaluate(async () => {
    const stores = await Promise.all((await caches.keys()).map((name) => caches.open(name)))
    const responses = (await Promise.all(stores.map((store) => store.matchAll()))).flat()
    return { all: responses.length, foreign: responses.filter(({ headers }) => headers.get('content-type') === 'text/html').length }
  })

const waitForWorker = (page: Page) => page.evaluate(async () => void (await navigator.serviceWorker.ready))

test('the phone app stores no page of the gateway, and a damaged cache repairs itself and keeps the outbox', async () => {
  const phone = await site.open(`${proxy.url}/sign-in`, { offline: true, isNew: true })
  await chooseDemoUser(phone, '盘文亮')
  await phone.locator('.tabs').waitFor()

  // The first download meets the gateway, and so does a page that is not stored yet.
  proxy.intercept(/^GET \/assets\//)
  await phone.evaluate(() => void navigator.serviceWorker.controller)
  await expect.poll(() => proxy.interceptedCount).toBeGreaterThan(1)
  await expect.poll(() => phone.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.installing?.state)).toBeUndefined()
  expect((await countCached(phone)).foreign).toBe(0)
  await phone.locator('.tabs').getByRole('link', { name: '我的' }).click()
  await phone.getByText('页面未下载完成').waitFor()
  await saveScreenshot(phone, 'gateway-not-downloaded')

  proxy.mend()
  await waitForWorker(phone)
  const { all } = await countCached(phone)
  await phone.goto(`${proxy.url}/floating`)
  await phone.getByRole('radio', { name: '省外' }).check()
  await phone.getByLabel('省份').selectOption({ label: '广东省' })
  proxy.intercept(/^PUT /)
  await phone.getByRole('button', { name: '登记外出' }).click()
  await phone.locator('.truth-line').getByText('同步未完成，正在重试；请尽快同步').click()
  await phone.getByRole('link', { name: '添加到桌面' }).waitFor()
  expect(await a11yViolations(phone)).toEqual([])
  await saveScreenshot(phone, 'gateway-outbox')

  // The page, its script and every tenth other file are damaged or lost.
  await phone.evaluate(async () => {
    const store = await caches.open((await caches.keys()).find((name) => name.startsWith('shell ')) ?? '')
    for (const [n, request] of (await store.keys()).entries()) {
      if (n % 20 === 0 || /\/$|\/mobile-/.test(request.url))
        await store.put(request, new Response('gateway', { headers: { 'content-type': 'text/html' } }))
      else if (n % 20 === 10) await store.delete(request)
    }
  })
  await phone.reload()
  await phone.getByText('待同步 1 项').waitFor()
  await expect.poll(() => countCached(phone)).toEqual({ all, foreign: 0 })
  proxy.mend()
  await expect.poll(() => readObjectStore(phone, 'outbox')).toEqual([])
  expect(await phone.getByText('同步失败').count()).toBe(0)
})

test('a page that prefers the network opens from its cache behind the gateway', async () => {
  const page = await site.open(`${proxy.url}/verify`, { offline: true })
  await waitForWorker(page)
  const title = await page.getByRole('heading', { level: 1 }).textContent()
  proxy.intercept(/^GET /)
  await page.reload()
  expect(await page.getByRole('heading', { level: 1 }).textContent()).toBe(title)
})
