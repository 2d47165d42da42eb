/**
 * Pass verification at /verify by camera, image, text and hand scanner, without an account and offline. Every verdict is displayed, and no
 * personal data stays on the device. The test server provides only the pages and a trust bundle.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Fastify, { type FastifyInstance } from 'fastify'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import qrcode from 'qrcode'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, inject, test } from 'vitest'
import { apiHeader } from '#contract/operation'
import { openTrust, outcomes, qrLevel, verify } from '#pass'
import { content, later, now, scenes, trustBytes } from '#pass/example'
import { servePages } from '../../server/staticPages.ts'
import { launchBrowser } from './browser.ts'
import { a11yViolations, saveScreenshot } from './testSite.ts'

let app: FastifyInstance
let url: string
let browser: Browser
let folder: string
let trust: Uint8Array
let trustRequests = 0
const allScenes = await scenes()
const textOf = (outcome: string) => allScenes.find((scene) => scene.outcome === outcome)?.text ?? ''
const cspViolations = new Set<string>()

beforeAll(async () => {
  trust = await trustBytes()
  app = Fastify()
  app.get('/pass/trust', (_request, reply) => {
    trustRequests += 1
    return reply
      .headers({ 'cache-control': 'no-cache', [apiHeader]: 'same-origin' })
      .type('application/cbor')
      .send(Buffer.from(trust))
  })
  // Any unexpected request gets a 404, which the tests would notice.
  await servePages(app, inject('dist'))
  url = await app.listen({ port: 0, host: '127.0.0.1' })
  folder = await mkdtemp(join(tmpdir(), 'yigongli-film-'))
  const film = join(folder, 'film.mjpeg')
  await writeFile(film, await createCameraVideo(textOf('VALID')))
  browser = await launchBrowser([
    '--use-fake-ui-for-media-stream',
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${film}`,
  ])
})
afterAll(async () => {
  await browser.close()
  await app.close()
  await rm(folder, { recursive: true, force: true })
  expect([...cspViolations]).toEqual([])
})

const renderQrCode = (text: string, width: number) => qrcode.toBuffer(text, { width, margin: 4, errorCorrectionLevel: qrLevel(text) })

/** Builds the fake camera's video of a slightly tilted QR code. */
async function createCameraVideo(text: string): Promise<Buffer> {
  const seen = await sharp(await renderQrCode(text, 560))
    .rotate(4, { background: '#8a8f8c' })
    .png()
    .toBuffer()
  const scene = sharp({ create: { width: 1280, height: 720, channels: 3, background: '#8a8f8c' } }).composite([{ input: seen }])
  const frame = await scene.jpeg({ quality: 80 }).toBuffer()
  return Buffer.concat(Array.from({ length: 10 }, () => frame))
}

interface PageOptions {
  at?: Date
  theme?: 'light' | 'dark'
  size?: { width: number; height: number }
}

async function open(
  { at = now, theme = 'light', size = { width: 360, height: 780 } }: PageOptions = {},
  context?: BrowserContext,
): Promise<Page> {
  const device =
    context ??
    (await browser.newContext({
      viewport: size,
      colorScheme: theme,
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
      permissions: ['camera'],
    }))
  const page = await device.newPage()
  page.on('console', (message) => message.text().includes('Content Security Policy') && cspViolations.add(message.text()))
  await page.clock.setFixedTime(at)
  await page.goto(`${url}/verify`)
  await page.getByText('名单截至').waitFor()
  return page
}

async function check(page: Page, text: string): Promise<string> {
  await page.locator('#typed').fill(text)
  await page.getByRole('button', { name: '核验', exact: true }).click()
  const card = page.locator('.verdict-card')
  await card.waitFor()
  return (await card.getAttribute('data-outcome')) ?? ''
}

test('every outcome shows its title, explanation and next step, with no accessibility violations', async () => {
  const page = await open()
  await saveScreenshot(page, 'verify-idle')
  expect(await a11yViolations(page)).toEqual([])
  const opened = await openTrust(trust)
  for (const outcome of outcomes) {
    const scene = allScenes.find((each) => each.outcome === outcome)
    const { outcome: found, title, sentence, next, pass } = await verify(scene?.text ?? '', opened, now)
    expect(await check(page, scene?.text ?? '')).toBe(found)
    const cardText = await page.locator('.verdict-card').innerText()
    for (const { zh } of [title, sentence, next]) expect(cardText).toContain(zh)
    expect(cardText.includes('王*明')).toBe(pass !== null)
    expect(cardText).not.toContain('王小明')
    await saveScreenshot(page, `verify-${outcome.toLowerCase()}`)
    expect(await a11yViolations(page)).toEqual([])
    await page.getByRole('button', { name: '清除并继续' }).click()
    await page.locator('.verdict-card').waitFor({ state: 'detached' })
  }
})

test('the page works in the dark theme, in large text, in English and at desktop size', async () => {
  for (const [name, look] of [
    ['dark', { theme: 'dark' }],
    ['counter', { size: { width: 1440, height: 900 } }],
  ] as const) {
    const page = await open(look)
    expect(await check(page, textOf('VALID'))).toBe('VALID')
    await saveScreenshot(page, `verify-${name}`)
    expect(await a11yViolations(page)).toEqual([])
    await page.context().close()
  }
  const page = await open()
  await page.getByRole('button', { name: '大字' }).click()
  expect(await check(page, textOf('COPY'))).toBe('COPY')
  await saveScreenshot(page, 'verify-elder')
  expect(await a11yViolations(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
  await page.getByRole('button', { name: '标准字' }).click()
  await page.getByRole('button', { name: 'English' }).click()
  await page.getByRole('heading', { name: 'Show it on the phone' }).waitFor()
  await saveScreenshot(page, 'verify-english')
  await page.setViewportSize({ width: 320, height: 640 })
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
})

test('the camera scans a code automatically and can be turned off', async () => {
  const page = await open()
  await page.getByRole('button', { name: '扫码核验' }).click()
  await page.locator('.verdict-card[data-outcome=VALID]').waitFor({ timeout: 30_000 })
  await saveScreenshot(page, 'verify-camera')
  expect(await a11yViolations(page)).toEqual([])
  await page.getByRole('button', { name: '关闭摄像头' }).click()
  await page.locator('video').waitFor({ state: 'detached' })
})

test('an uploaded image is scanned, and an image without a code shows an error', async () => {
  const page = await open()
  const input = page.locator('input[type=file]')
  const paper = await sharp(await renderQrCode(textOf('VALID_PAPER'), 700))
    .extend({ top: 300, bottom: 900, left: 200, right: 200, background: '#cfcac0' })
    .jpeg({ quality: 70 })
    .toBuffer()
  await input.setInputFiles({ name: 'paper.jpg', mimeType: 'image/jpeg', buffer: paper })
  await page.locator('.verdict-card[data-outcome=VALID_PAPER]').waitFor()
  const blank = await sharp({ create: { width: 300, height: 300, channels: 3, background: '#fff' } })
    .png()
    .toBuffer()
  await input.setInputFiles({ name: 'blank.png', mimeType: 'image/png', buffer: blank })
  await page.getByText('未识别到二维码').waitFor()
  await input.setInputFiles({ name: 'x.png', mimeType: 'image/png', buffer: Buffer.from('no picture') })
  await page.getByText('图片无法打开').waitFor()
  expect(await page.locator('.verdict-card').count()).toBe(0)
})

test('hand scanner input is read regardless of focus', async () => {
  const page = await open({ size: { width: 1440, height: 900 } })
  await page.getByRole('button', { name: '深色' }).focus()
  await page.keyboard.type(textOf('VALID'))
  await page.keyboard.press('Enter')
  await page.locator('.verdict-card[data-outcome=VALID]').waitFor()
  // The scanner's Enter did not activate the focused button.
  await expect.poll(() => page.getByRole('button', { name: '深色' }).count()).toBe(1)
  await page.keyboard.type(textOf('REVOKED'))
  await page.keyboard.press('Enter')
  await page.locator('.verdict-card[data-outcome=REVOKED]').waitFor()
})

test('after one visit the page works offline, shows the age of its lists and refreshes them online', async () => {
  const page = await open()
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  const context = page.context()
  await context.setOffline(true)
  const offlinePage = await open({ at: later(60) }, context)
  await offlinePage.getByText('当前离线，使用本机名单核验').waitFor()
  expect(await check(offlinePage, textOf('VALID_PAPER'))).toBe('VALID_PAPER')
  expect(await check(offlinePage, textOf('PROOF_OLD'))).toBe('PROOF_OLD')
  await saveScreenshot(offlinePage, 'verify-offline')
  expect(await a11yViolations(offlinePage)).toEqual([])

  // After five days offline, the verdict warns that the revocation list is old.
  const later5 = await open({ at: later(5 * 86_400) }, context)
  expect(await check(later5, textOf('VALID_PAPER'))).toBe('LIST_OLD')
  await later5.getByText('按 5 天前的吊销名单核验').waitFor()

  // Once online, the page refetches the bundle automatically and ignores an invalid one.
  const before = trustRequests
  const good = trust
  trust = Uint8Array.from([1, 2, 3])
  await context.setOffline(false)
  await expect.poll(() => trustRequests).toBeGreaterThan(before)
  await offlinePage.getByText('名单截至').waitFor()
  trust = good
  await offlinePage.getByRole('button', { name: '更新' }).click()
  await offlinePage.getByText('已是最新').waitFor()
})

test('no personal data stays on the device', async () => {
  const page = await open()
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  for (const outcome of ['VALID', 'VALID_PAPER', 'REVOKED', 'COPY']) expect(await check(page, textOf(outcome))).toBe(outcome)
  const stored = await page.evaluate(async () => {
    const parts = [localStorage, sessionStorage].map((store) => JSON.stringify(Object.entries(store)))
    parts.push(document.cookie, location.href)
    for (const name of await caches.keys()) {
      const store = await caches.open(name)
      for (const request of await store.keys()) {
        const answer = await store.match(request)
        parts.push(name, request.url, new TextDecoder('latin1').decode(await answer?.arrayBuffer()))
      }
    }
    return parts.join('\n')
  })
  // Confirm that the dump is not empty: it contains the page and the bundle.
  expect(stored).toContain('/pass/trust')
  expect(stored).toContain('/verify')
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([])
  const written = (text: string) => new TextDecoder('latin1').decode(new TextEncoder().encode(text))
  const copy = new TextDecoder('latin1').decode(Buffer.from(content.copyId.replaceAll('-', ''), 'hex'))
  for (const secret of ['王*明', '隔界村党支部', content.copyId, copy, textOf('VALID').slice(5, 60)])
    for (const form of [secret, written(secret)]) expect(stored).not.toContain(form)
})
