/**
 * `npm run bench -- visit`: measures the phone app's load time on a slow phone: the first visit on a slow network, the second offline.
 * Builds the pages and a demo in a temporary folder, then opens each visit in a new browser context.
 *   --data <folder>  keeps the demo there for the next run
 */
import { type ChildProcess, fork } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { launchBrowser } from '../web/e2e/browser.ts'
import { median } from './comparison.ts'
import { describeMachine, formatMs, formatTable } from './table.ts'

/** 3 Mbit/s with the latency of a mobile network. */
const networkConditions = { offline: false, downloadThroughput: (3 * 2 ** 20) / 8, uploadThroughput: 2 ** 20 / 8, latency: 70 }
const cpuThrottling = 4
const visits = 5
const port = 8399

interface VisitTimings {
  /** Milliseconds until the page is usable: `first` for a visitor, `home` after signing in, `again` when reopened offline. */
  first: number
  home: number
  again: number
  /** Like `again`, without CPU throttling. */
  fast: number
}

/** Opens a page whose CPU is `rate` times slower, online or offline. */
async function openPage(context: BrowserContext, rate: number, offline: boolean): Promise<Page> {
  const page = await context.newPage()
  const session = await context.newCDPSession(page)
  await session.send('Network.emulateNetworkConditions', { ...networkConditions, offline })
  await session.send('Emulation.setCPUThrottlingRate', { rate })
  return page
}

async function timeUntilVisible(page: Page, action: () => Promise<unknown>, selector: string): Promise<number> {
  const began = performance.now()
  await action()
  // A locator waits up to half a second between its checks.
  await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, { polling: 10 })
  return performance.now() - began
}

/** Runs in the page. The offline store gets the key `asOf` at the end of a sync. */
async function hasSynced(): Promise<boolean> {
  const resultOf = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)))
  const name = (await indexedDB.databases()).find((each) => each.name?.startsWith('yigongli.'))?.name
  if (name === undefined) return false
  const database = await resultOf(indexedDB.open(name))
  const count = await resultOf(database.transaction('words').objectStore('words').count('asOf'))
  database.close()
  return count > 0
}

async function measureVisit(browser: Browser, url: string): Promise<VisitTimings> {
  const context = await browser.newContext({ viewport: { width: 360, height: 780 }, locale: 'zh-CN', timezoneId: 'Asia/Shanghai' })
  const page = await openPage(context, cpuThrottling, false)
  const open = (on: Page) => on.goto(url, { waitUntil: 'commit' })
  const first = await timeUntilVisible(page, () => open(page), '.home-channels')
  await page.locator('a[href="/sign-in"]').first().click()
  await page.locator('.sign-in-demo summary').click()
  const signIn = () => page.locator('.sign-in-demo button', { hasText: '白云芬' }).first().click()
  const home = await timeUntilVisible(page, signIn, '.home-channels')
  // Wait until the app has cached itself and the user's data for offline use.
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  while (!(await page.evaluate(hasSynced))) await pause(500)
  await page.close()
  await context.setOffline(true)
  const reopenOffline = async (rate: number) => {
    const second = await openPage(context, rate, true)
    return timeUntilVisible(second, () => open(second), '.home-channels').finally(() => second.close())
  }
  const [again, fast] = [await reopenOffline(cpuThrottling), await reopenOffline(1)]
  await context.close()
  return { first, home, again, fast }
}

/** Waits for the whole demo, because generating it would slow the browser down. */
async function waitUntilReady(server: ChildProcess): Promise<void> {
  for (;;) {
    if (server.exitCode !== null) throw new Error('the server ended while it started')
    const response = await fetch(`http://127.0.0.1:${port}/api/branding`).catch(() => undefined)
    if (response?.ok === true && ((await response.json()) as { demoPercent?: number }).demoPercent === undefined) return
    await pause(1000)
  }
}

const { values: options } = parseArgs({ options: { data: { type: 'string' } } })
const dataDir = options.data ?? (await mkdtemp(join(tmpdir(), 'yigongli-visit-')))
const server = fork(fileURLToPath(new URL('../server/main.ts', import.meta.url)), {
  env: { ...process.env, DATA_DIR: dataDir, PORT: String(port), LOG_LEVEL: 'fatal' },
  stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
})
try {
  await waitUntilReady(server)
  const browser = await launchBrowser()
  const all: VisitTimings[] = []
  for (let i = 0; i < visits; i += 1) all.push(await measureVisit(browser, `http://127.0.0.1:${port}/`))
  await browser.close()
  const row = (name: string, of: keyof VisitTimings) => [
    name,
    formatMs(median(all.map((one) => one[of]))),
    formatMs(Math.max(...all.map((one) => one[of]))),
  ]
  console.log(`3 Mbit/s, 70 ms, processor ${cpuThrottling} × slower, ${visits} visits. ${describeMachine()}\n`)
  console.log(
    formatTable(
      ['phone app', 'median', 'longest'],
      [
        row('first visit, until home can be used', 'first'),
        row('from signing in until home can be used', 'home'),
        row('second visit without a network, until home can be used', 'again'),
        row('the same with a processor that is not slowed down', 'fast'),
      ],
    ),
  )
} finally {
  const ended = new Promise((resolve) => server.once('exit', resolve))
  server.kill('SIGTERM')
  await ended
  if (options.data === undefined) await rm(dataDir, { recursive: true, force: true })
}
