import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, inject, test, onTestFinished } from 'vitest'
import { setClock } from '#platform'
import { resetClock } from '#test-app'
import { readObjectStore } from './phone.ts'
import { createTestSite, type TestSite, syncClock } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite()
})
afterEach(() => site.closePages())
afterAll(() => site.close())

test('a reused device keeps nothing of its last user or test', async () => {
  const first = await site.openAs('李阿普', '/', { theme: 'dark' })
  await first.locator('.tabs').waitFor()
  await expect.poll(() => first.evaluate(() => indexedDB.databases())).not.toEqual([])
  await first.evaluate(() => sessionStorage.setItem('left', 'over'))
  await first.addInitScript('globalThis.leftOver = true')
  await first.route('**/api/me', (route) => route.abort())
  await first.setViewportSize({ width: 320, height: 640 })
  await first.context().setOffline(true)
  await first.context().close()

  const second = await site.open('/icon.svg')
  expect(second === first).toBe(true)
  expect(await second.context().cookies()).toEqual([])
  expect(
    await second.evaluate(async () => ({
      stored: localStorage.length + sessionStorage.length + (await indexedDB.databases()).length,
      hasScript: 'leftOver' in globalThis,
      status: (await fetch('/api/me')).status,
      width: innerWidth,
      isDark: matchMedia('(prefers-color-scheme: dark)').matches,
    })),
  ).toEqual({ stored: 0, hasScript: false, status: 401, width: 360, isDark: false })
})

test('a page reports its requests once a test listens to them, and goes offline on request', async () => {
  const page = await site.open('/icon.svg')
  expect(await page.reload()).toBeNull()
  const paths: string[] = []
  page.on('request', (request) => paths.push(new URL(request.url()).pathname))
  await page.evaluate(() => fetch('/api/me'))
  await expect.poll(() => paths).toEqual(['/api/me'])
  await page.context().close()

  const next = await site.open('/icon.svg')
  await next.context().setOffline(true)
  await expect(next.evaluate(() => fetch('/api/me'))).rejects.toThrow('Failed to fetch')
})

test('a page has the server’s time, in any context and however often the clock is moved', async () => {
  onTestFinished(resetClock)
  const minutesOff = async (page: Page) => Math.round(Math.abs((await page.evaluate(() => new Date().getTime())) - Date.now()) / 60_000)
  const [device, plain] = [await site.open('/icon.svg'), await site.browser.newPage()]
  await plain.goto(`${site.url}/icon.svg`)
  expect([await minutesOff(device), await minutesOff(plain)]).toEqual([0, 0])
  setClock(new Date(Date.now() + 3_600_000))
  await syncClock(device.context())
  await device.reload()
  expect([await minutesOff(device), await minutesOff(plain)]).toEqual([0, 60])
  await site.closePages()
})

test('a device with a fake clock is not used again', async () => {
  const page = await site.open('/icon.svg', {}, (device) => device.clock.install())
  await page.context().close()
  expect(page.isClosed()).toBe(true)
})

test('a phone that will go offline downloads its data, and passes on only its service worker', async () => {
  const online = await site.open('/')
  await online.context().close()
  const first = await site.openAs('盘文亮', '/', { offline: true })
  expect(first === online).toBe(false)
  await first.waitForFunction(() => localStorage.getItem('yigongli.account') !== null)
  await expect.poll(() => readObjectStore(first, 'shelf')).not.toEqual([])
  await first.evaluate(async () => void (await navigator.serviceWorker.ready))
  // The service worker does not store this script.
  const script = `/assets/${readdirSync(join(inject('dist'), 'assets')).find((name) => /^hls-\w+\.js$/.test(name))}`
  const canImport = (page: Page) => page.evaluate(`import('${script}').then(() => true, () => false)`)
  await first.reload()
  expect(await canImport(first)).toBe(true)
  await first.context().close()

  const second = await site.open('/icon.svg', { offline: true })
  expect(second === first).toBe(true)
  expect(await second.context().cookies()).toEqual([])
  expect(await second.evaluate(async () => localStorage.length + (await indexedDB.databases()).length)).toBe(0)
  await second.context().setOffline(true)
  await second.goto(site.url)
  await second.getByRole('link', { name: '登录', exact: true }).waitFor()
  expect(await canImport(second)).toBe(false)
})
