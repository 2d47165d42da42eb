import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { readObjectStore } from './phone.ts'
import { createTestSite, type TestSite } from './testSite.ts'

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

test('a device with a fake clock is not used again', async () => {
  const page = await site.open('/icon.svg', {}, (device) => device.clock.install())
  await page.context().close()
  expect(page.isClosed()).toBe(true)
})

test('a device that will go offline is new, and downloads its data', async () => {
  const online = await site.open('/')
  await online.context().close()
  const phone = await site.openAs('盘文亮', '/', { offline: true })
  expect(phone === online).toBe(false)
  await phone.waitForFunction(() => localStorage.getItem('yigongli.account') !== null)
  await expect.poll(() => readObjectStore(phone, 'shelf')).not.toEqual([])
})
