/** `npm run screenshots [URL]`: retakes the pictures of the README and the user manual from a running demo whose history is complete. */
import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { Browser, Page, Request } from 'playwright-core'
import sharp from 'sharp'
import { launchBrowser } from './browser.ts'
import { signInDevice } from './signInDevice.ts'

/** A demo user, a path, and optionally an element to click. */
type Shot = [user: string, path: string, selector?: string]

/** Files below docs/. Several shots stand side by side. */
const pictures: Record<string, Shot[]> = {
  'images/phone.png': [
    ['李阿普', '/'],
    ['盘文亮', '/study'],
    ['张绍明', '/'],
  ],
  'images/portal.png': [['王海燕', '/portal']],
  'images/console.png': [['杨志强', '/console/party-overview']],
  'images/screen.png': [['王海燕', '/screen']],
  'manual/images/member.png': [
    ['盘文亮', '/'],
    ['盘文亮', '/party'],
    ['盘文亮', '/dues'],
  ],
  'manual/images/floating-member.png': [
    ['张绍明', '/'],
    ['张绍明', '/pass'],
  ],
  'manual/images/secretary.png': [
    ['李阿普', '/'],
    ['李阿普', '/meetings/plan'],
    ['李阿普', '/dues/book'],
  ],
  'manual/images/resident.png': [
    ['自美芳', '/'],
    ['自美芳', '/snap'],
    ['自美芳', '/services'],
  ],
  'manual/images/administrator.png': [['王海燕', '/console']],
  'manual/images/expert.png': [['起玉平', '/console']],
  'manual/images/clerk.png': [['罗小琴', '/console/counter']],
  'manual/images/dispatcher.png': [['起晓燕', '/console/reports', '#main tr[data-id]']],
  'manual/images/duty-officer.png': [['杨晓东', '/console/command']],
}

const url = process.argv[2] ?? 'http://localhost:8080'
const gapPixels = 12

function viewportOf(path: string): { width: number; height: number } {
  if (path.startsWith('/screen')) return { width: 1920, height: 1080 }
  return /^\/(console|portal)/.test(path) ? { width: 1440, height: 900 } : { width: 360, height: 780 }
}

/** Returns a function that waits until the page has been idle for a second. Playwright's `networkidle` never comes with an event stream. */
function watchRequests(page: Page): () => Promise<void> {
  const pending = new Set<Request>()
  page.on('request', (request) => request.resourceType() !== 'eventsource' && pending.add(request))
  page.on('response', (response) => pending.delete(response.request()))
  page.on('requestfailed', (request) => pending.delete(request))
  return async () => {
    for (let idlePolls = 0; idlePolls < 5; idlePolls = pending.size > 0 ? 0 : idlePolls + 1) {
      await page.locator('[data-state=loading], .not-open-yet, .door, [aria-busy=true]').first().waitFor({ state: 'detached' })
      await page.waitForTimeout(200)
    }
  }
}

async function takeShot(browser: Browser, [user, path, selector]: Shot): Promise<Buffer> {
  const context = await browser.newContext({
    viewport: viewportOf(path),
    locale: 'zh-CN',
    timezoneId: 'Asia/Shanghai',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  })
  await signInDevice(context, url, user)
  const page = await context.newPage()
  const waitForIdle = watchRequests(page)
  await page.goto(url + path)
  await waitForIdle()
  if (selector !== undefined) {
    await page.locator(selector).first().click()
    await waitForIdle()
  }
  const image = await page.screenshot()
  await context.close()
  return image
}

const browser = await launchBrowser([])
for (const [name, shots] of Object.entries(pictures)) {
  const { width, height } = viewportOf(shots[0]?.[1] ?? '/')
  const parts = []
  for (const [index, shot] of shots.entries())
    parts.push({ input: await takeShot(browser, shot), left: index * (width + gapPixels), top: 0 })
  const file = join(import.meta.dirname, '../../docs', name)
  await mkdir(dirname(file), { recursive: true })
  await sharp({ create: { width: shots.length * (width + gapPixels) - gapPixels, height, channels: 3, background: '#fff' } })
    .composite(parts)
    .png({ palette: true })
    .toFile(file)
  console.log(`docs/${name}`)
}
await browser.close()
