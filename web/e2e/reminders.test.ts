/**
 * Reminders for older users. In large-text mode at 320 px, every tap target on their pages is at least 56 px. Text can be read aloud, and a
 * push notification reveals no details.
 *
 * The test was confirmed to fail with a 44 px link, an unreadable number on a button, and a push that is not shown.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { a11yViolations, type TestSite, saveScreenshot, createTestSite, navigateInApp } from './testSite.ts'

let site: TestSite
beforeAll(async () => {
  site = await createTestSite({ offline: true })
})
afterAll(() => site.close())

/** Lists tap targets smaller than 56 px. A switch is measured together with its label. */
const findSmallTargets = (page: Page) =>
  page.evaluate(() => {
    const targets = [...document.querySelectorAll('.page :is(a:not(.cover), button, input, select, textarea, summary)')]
    const missed = targets.filter((target) => {
      const { width, height } = (target.closest('label') ?? target).getBoundingClientRect()
      return width > 0 && height > 0 && (height < 55.5 || width < 55.5)
    })
    return missed.map((target) => `${target.tagName}.${target.className} ${target.textContent}`)
  })

test('an older secretary gets large targets, read-aloud, a call list and push notifications', async () => {
  const page = await site.openAs('李阿普', '/')
  await page.locator('.tabs').waitFor()
  await page.evaluate(() => localStorage.setItem('yigongli.elder', 'yes'))
  await page.setViewportSize({ width: 320, height: 720 })
  // Record speech instead of playing it.
  await page.addInitScript(() => {
    const spoken: string[] = []
    Object.assign(window, { spoken })
    window.speechSynthesis.speak = (utterance) => void spoken.push(utterance.text)
  })
  await page.reload()
  await page.locator('.tabs').waitFor()
  for (const path of ['/', '/tasks', '/party', '/notices', '/notices/ring', '/me', '/me/reminders', '/meetings']) {
    await navigateInApp(page, path)
    expect(await findSmallTargets(page), path).toEqual([])
    expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth), path).toBeLessThanOrEqual(0)
  }
  await navigateInApp(page, '/')
  const todos = page.getByRole('region', { name: '待办事项' })
  // The title is the heading's first node. An overdue badge follows it on some dates.
  const urgent = await todos
    .locator('h3')
    .first()
    .evaluate((heading) => heading.firstChild?.textContent)
  await expect.poll(() => todos.locator('article').count()).toBe(1)
  await todos.getByRole('button', { name: '语音播报' }).click()
  const spoken = await page.evaluate(() => (window as unknown as { spoken: string[] }).spoken.join(' '))
  expect(spoken).toContain('待办事项')
  expect(spoken).toContain(urgent)
  await saveScreenshot(page, 'reminders-home-elder-320')
  await navigateInApp(page, '/notices/ring')
  await page.getByRole('button', { name: '查看电话' }).first().click()
  expect(await page.locator('a[href^="tel:"]').first().textContent()).toMatch(/^\d{11}$/)
  expect(await a11yViolations(page)).toEqual([])
  await saveScreenshot(page, 'reminders-ring-elder-320')

  // Deliver a push message as the push service would. The service worker shows only a generic text. A headless browser displays no
  // notifications, so record the calls instead.
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  const session = await page.context().newCDPSession(page)
  const found = new Promise<string>((resolve) => {
    session.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) => {
      const [first] = registrations
      if (first !== undefined) resolve(first.registrationId)
    })
  })
  await session.send('ServiceWorker.enable')
  const [worker] = page.context().serviceWorkers()
  await worker?.evaluate(() => {
    const shown: unknown[] = []
    Object.assign(globalThis, { shown })
    ServiceWorkerRegistration.prototype.showNotification = (title, options) => {
      shown.push({ title, body: options?.body, href: options?.data as unknown })
      return Promise.resolve()
    }
  })
  const pushed = {
    title: { zh: '消息提醒', en: 'Notification' },
    body: { zh: '您有新消息，请点击查看。', en: 'You have a new notification. Tap to view.' },
    href: '/notices',
  }
  const data = JSON.stringify(pushed)
  await session.send('ServiceWorker.deliverPushMessage', { origin: site.url, registrationId: await found, data })
  await expect
    .poll(() => worker?.evaluate(() => (globalThis as unknown as { shown: unknown[] }).shown))
    .toEqual([{ title: '消息提醒', body: '您有新消息，请点击查看。', href: '/notices' }])
}, 180_000)
