/**
 * Offline transfer. The recorder's phone shows QR codes. A second phone scans them, uploads the package once it is online, and shows the
 * receipt to the first phone. The same package is also uploaded as a file. Each command must be recorded once.
 */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import jsqr from 'jsqr'
import type { Browser, Locator, Page } from 'playwright-core'
import qrcode from 'qrcode'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sql, transact } from '#platform'
import { launchBrowser } from './browser.ts'
import { expectPrintout } from './printout.ts'
import { a11yViolations, type TestSite, saveScreenshot, chooseDemoUser, createTestSite } from './testSite.ts'

const recorder = '白云芬'
const carrier = '盘文亮'
const secretary = '李阿普'

let site: TestSite
let folder: string
let browser: Browser
/** Path of the video file that every phone's fake camera plays. */
let cameraFile: string

beforeAll(async () => {
  site = await createTestSite({ offline: true })
  folder = await mkdtemp(join(tmpdir(), 'yigongli-film-'))
  cameraFile = join(folder, 'film.mjpeg')
  await showToCamera([await renderQrCode('https://example.org/not-ours')])
  browser = await launchBrowser([
    '--use-fake-ui-for-media-stream',
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${cameraFile}`,
  ])
})
afterAll(async () => {
  await browser.close()
  await site.close()
  await rm(folder, { recursive: true, force: true })
})

/** Opens a phone with a camera and signs in as a demo user. */
async function openPhone(name: string): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 360, height: 780 },
    deviceScaleFactor: 2,
    locale: 'zh-CN',
    timezoneId: 'Asia/Shanghai',
    reducedMotion: 'reduce',
    permissions: ['camera'],
  })
  const page = await context.newPage()
  await page.goto(`${site.url}/sign-in`)
  await chooseDemoUser(page, name)
  await page.locator('.tabs').waitFor()
  // While online, the phone caches the app, the user's data and the keys.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  await go(page, '/sync')
  await page.getByText(/^今天 \d/).waitFor()
  return page
}

async function go(page: Page, path: string): Promise<void> {
  await page.goto(`${site.url}${path}`)
  await page.locator('.page main').waitFor()
}

async function renderQrCode(text: string): Promise<Buffer> {
  return qrcode.toBuffer(text, { width: 420, margin: 6 })
}

/** Makes the fake camera show these pictures in turn, slightly tilted. The camera reads the file when it is opened. */
async function showToCamera(pictures: readonly Buffer[]): Promise<void> {
  const frames = await Promise.all(
    pictures.map(async (picture) => {
      const seen = await sharp(picture).resize(560, 560).rotate(4, { background: '#8a8f8c' }).png().toBuffer()
      const scene = sharp({ create: { width: 1280, height: 720, channels: 3, background: '#8a8f8c' } })
      return scene
        .composite([{ input: seen }])
        .jpeg({ quality: 80 })
        .toBuffer()
    }),
  )
  await writeFile(cameraFile, Buffer.concat(frames.flatMap((frame) => Array.from({ length: 12 }, () => frame))))
}

/** Steps through the page's series of QR codes and takes a screenshot of each. */
async function captureQrCodes(page: Page, series: Locator): Promise<Buffer[]> {
  const total = Number(/共 (\d+) 张/.exec((await series.locator('.codes-place').textContent()) ?? '')?.[1])
  const pictures: Buffer[] = []
  for (let i = 0; i < total; i += 1) {
    pictures.push(await series.locator('.qr').screenshot())
    if (total > 1) await page.getByRole('button', { name: '下一张' }).click()
  }
  return pictures
}

async function decodeQrCode(picture: Buffer): Promise<string | undefined> {
  const { data, info } = await sharp(picture).ensureAlpha().raw().toBuffer({ resolveWithObject: true })
  return jsqr(Uint8ClampedArray.from(data), info.width, info.height)?.data
}

/** Counts the stored commands, packages and recent roll-call events. */
const countRecords = () =>
  transact(site.app.jobsPool, (ctx) =>
    ctx.get(sql<{ acts: number; packages: number; present: number }>`
      select (select count(*)::int from sync.act) as acts, (select count(*)::int from sync.package) as packages,
        (select count(*)::int from platform.event where type = 'meetings.gathering.rollCalled' and at > platform.now() - interval '1 hour') as present`),
  )

test('a package reaches the server through a second phone by QR codes, and its receipt comes back', async () => {
  const recorderPhone = await openPhone(recorder)
  const draft = await recorderPhone.evaluate(async () => {
    const headers = { 'x-device-id': localStorage.getItem('yigongli.device') ?? '' }
    const response = await fetch('/api/me/gatherings?limit=100', { headers })
    const { items } = (await response.json()) as { items: { id: string; organisationId: string; state: string }[] }
    const found = items.find((item) => item.state === 'DRAFT_MINUTES')
    return `/meetings/${found?.organisationId}/${found?.id}/roll`
  })
  await go(recorderPhone, draft)
  const names = recorderPhone.locator('.names button')
  await names.first().waitFor()
  await go(recorderPhone, '/carry')
  await recorderPhone.getByText('暂无待同步数据').waitFor()
  await recorderPhone.getByRole('button', { name: '生成离线数据包' }).waitFor()
  const before = await countRecords()

  // Offline, the commands stay on the phone and are packed.
  await recorderPhone.context().setOffline(true)
  await go(recorderPhone, draft)
  await names.nth(1).click()
  await names.nth(2).click()
  await recorderPhone
    .getByText(/2 人考勤已保存到本机|2 项已保存到本机，待同步/)
    .first()
    .waitFor()
  await go(recorderPhone, '/carry')
  await recorderPhone.getByText(/本机有 [12] 项数据待同步/).waitFor()
  expect(await a11yViolations(recorderPhone)).toEqual([])
  await recorderPhone.getByRole('button', { name: '生成离线数据包' }).click()
  const series = recorderPhone.locator('.codes')
  await series.waitFor()
  await saveScreenshot(recorderPhone, 'carry-codes')
  expect(await a11yViolations(recorderPhone)).toEqual([])
  const qrImages = await captureQrCodes(recorderPhone, series)
  for (const picture of qrImages) expect(await decodeQrCode(picture)).toMatch(/^YGL:/)
  const [download] = await Promise.all([
    recorderPhone.waitForEvent('download'),
    recorderPhone.getByRole('button', { name: '保存文件' }).click(),
  ])
  const file = await readFile(await download.path(), 'utf8')
  await recorderPhone.getByRole('button', { name: '完成' }).click()
  const name = (await recorderPhone.locator('article h3').first().textContent()) ?? ''
  expect(name).toMatch(/^离线数据包 [0-9A-F]{4}-[0-9A-F]{4}$/)

  // A second offline phone scans the codes and rejects an unrelated code among them.
  const carrierPhone = await openPhone(carrier)
  await go(carrierPhone, '/carry/others')
  await carrierPhone.getByText('暂无代传记录').waitFor()
  await carrierPhone.context().setOffline(true)
  await carrierPhone.getByRole('button', { name: '扫码读取' }).click()
  await carrierPhone.getByText('二维码无效').waitFor()
  await saveScreenshot(carrierPhone, 'carry-foreign')
  expect(await a11yViolations(carrierPhone)).toEqual([])
  await carrierPhone.getByRole('button', { name: '停止扫描' }).click()
  await showToCamera([
    qrImages[0] ?? Buffer.alloc(0),
    await renderQrCode('https://example.org/not-ours'),
    ...qrImages.slice(1).toReversed(),
  ])
  await carrierPhone.getByRole('button', { name: '扫码读取' }).click()
  await carrierPhone.getByRole('heading', { name }).waitFor({ timeout: 60_000 })
  await carrierPhone.getByText('待上传').waitFor()
  await saveScreenshot(carrierPhone, 'carry-carried')
  expect(await countRecords()).toEqual(before)

  // Once online, the carrier's phone uploads the package automatically.
  await carrierPhone.context().setOffline(false)
  await carrierPhone.getByText(/上传成功，共 [12] 项/).waitFor({ timeout: 30_000 })
  const after = await countRecords()
  expect(after.packages).toBe(before.packages + 1)
  await carrierPhone.getByRole('button', { name: '出示回执' }).click()
  await saveScreenshot(carrierPhone, 'carry-receipt')
  expect(await a11yViolations(carrierPhone)).toEqual([])
  await showToCamera(await captureQrCodes(carrierPhone, carrierPhone.locator('.codes')))

  // The recorder, still offline, scans the receipt.
  await recorderPhone.getByRole('button', { name: '扫描回执' }).click()
  await recorderPhone.getByText('已收到回执，数据已上传至平台').waitFor({ timeout: 60_000 })
  await recorderPhone.getByText(/其中 [12] 项已收到回执/).waitFor()
  await saveScreenshot(recorderPhone, 'carry-received')

  // Once online, the recorder's phone resends the commands. They are not recorded twice.
  await recorderPhone.context().setOffline(false)
  await recorderPhone.getByText('暂无待同步数据').waitFor({ timeout: 30_000 })
  expect(await countRecords()).toEqual(after)

  // The package is also uploaded as a file, first intact and then altered.
  const office = await site.openAs(secretary, '/console/me/carry', { size: 'console' })
  const input = office.locator('input[type=file]')
  const upload = (fileName: string, text: string) =>
    input.setInputFiles({ name: fileName, mimeType: 'text/plain', buffer: Buffer.from(text) })
  await upload('a.txt', file)
  await office.getByText(/此前已于 .* 上传，共 [12] 项，未重复记录/).waitFor()
  await expectPrintout('console/portal/sync/OfflinePackagesPage.tsx', office.getByRole('button', { name: '打印回执' }), {
    has: [await office.locator('.carry-codes figcaption').first().innerText()],
    lacks: ['打印回执'],
  })
  await upload('b.txt', file.trim().replace(/.{8}$/, 'AAAAAAAA'))
  await office.getByText('离线数据包已被修改').waitFor()
  await upload('c.txt', '会议记录')
  await office.getByText('非本平台的离线数据包').waitFor()
  await saveScreenshot(office, 'carry-console')
  expect(await a11yViolations(office)).toEqual([])
  expect(await countRecords()).toEqual(after)
}, 300_000)
