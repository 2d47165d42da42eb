/** The phones, desks and screens of a browser test. The test files of one process share a browser. */
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { getArticleFile } from '#contract/media/news'
import { placeOf } from '#contract/operation'
import { getShelf } from '#contract/portal/sync'
import type { App } from '#platform'
import { reportProgress } from '../../server/test/harness/watchdog.ts'
import { serveAxe } from './axe.ts'
import { type BrowserAge, launchBrowser } from './browser.ts'
import { deferServiceWorker } from './deferServiceWorker.ts'
import { DevicePool } from './devicePool.ts'
import { syncClock } from './browserClock.ts'

const viewports = {
  phone: { width: 360, height: 780 },
  console: { width: 1440, height: 900 },
  screen: { width: 1920, height: 1080 },
} as const

export interface DisplayOptions {
  size?: keyof typeof viewports
  theme?: 'light' | 'dark'
  /** The device will work without a network, so it has the service worker and downloads the user's data. */
  offline?: boolean
  /** Nobody has used the device before, and it also downloads the pictures of the news for offline use. */
  isNew?: boolean
}

export interface Devices {
  url: string
  browser: Browser
  /** Opens a page on a separate, empty device. `page.context().close()` frees the device. */
  open: (path: string, display?: DisplayOptions, before?: (device: BrowserContext) => Promise<unknown>) => Promise<Page>
  /** Closes every open page. Call it in `afterEach` where tests share none: an open page keeps polling, and its device cannot be reused. */
  closePages: () => Promise<void>
  /** @throws Error if a page violated its content security policy */
  close: () => Promise<void>
}

const fakeCameraFlags = ['--use-fake-device-for-media-stream=fps=5', '--use-fake-ui-for-media-stream']

let sharedPool: DevicePool | undefined
/** The browser caches scripts by their address, so each test file listens where the last one did. */
let lastPort = 0

/** Starts this process's browser on first use. */
export async function getSharedPool(): Promise<DevicePool> {
  if (sharedPool?.browser.isConnected() !== true) sharedPool = new DevicePool(await launchBrowser(fakeCameraFlags))
  return sharedPool
}

/** Runs in the browser. The app treats the refusal as a busy server. @param pattern a regular expression for the start of the paths */
function refuseRequests(pattern: string): void {
  const send = fetch
  globalThis.fetch = async (input, init) =>
    navigator.onLine && typeof input === 'string' && new RegExp(`^${pattern}`).test(input)
      ? Response.json({ code: 'BUSY', title: '' }, { status: 503, headers: { 'cross-origin-resource-policy': 'same-origin' } })
      : send(input, init)
}

/** Preparing for offline use costs more than most stories' pages, so a device prepares only as far as its story needs. */
async function limitDownloads(context: BrowserContext, { offline, isNew }: DisplayOptions): Promise<void> {
  if (offline === true) {
    await deferServiceWorker(context)
    if (isNew !== true) await context.addInitScript(refuseRequests, placeOf(getArticleFile).replaceAll(/:\w+/g, '[^/]+'))
  } else {
    await context.addInitScript(
      () => void ('serviceWorker' in navigator && (navigator.serviceWorker.register = () => new Promise(() => {}))),
    )
    await context.addInitScript(refuseRequests, placeOf(getShelf))
  }
}

/**
 * Makes the server listen, and provides devices that open its pages. Close them before the app.
 * @param defaults `offline` applies to each device that does not set it
 */
export async function connectDevices(http: App['http'], defaults: { age?: BrowserAge; offline?: boolean } = {}): Promise<Devices> {
  const isOld = defaults.age === 'old'
  serveAxe(http)
  const listen = (port: number): Promise<string> => http.listen({ port, host: '127.0.0.1' })
  const url = await listen(lastPort).catch(() => listen(0))
  lastPort = Number(new URL(url).port)
  const pool = isOld ? new DevicePool(await launchBrowser([], 'old')) : await getSharedPool()
  const cspViolations = new Set<string>()
  return {
    url,
    browser: pool.browser,
    async open(path, { size = 'phone', theme = 'light', offline = defaults.offline ?? false, isNew = false } = {}, before) {
      // Of the larger devices, each has another service worker.
      const keeps = isNew || isOld || (offline && size !== 'phone') ? 'nothing' : offline ? 'serviceWorker' : 'httpCache'
      const page = await pool.acquire({ viewport: viewports[size], colorScheme: theme, keeps })
      const context = page.context()
      // Use a long timeout, because pages load slowly on a shared machine. `WAIT=5000` makes a failing test end sooner.
      context.setDefaultTimeout(Number(process.env['WAIT'] ?? 90_000))
      await reportCspViolations(context, (what) => cspViolations.add(what))
      await limitDownloads(context, { offline, isNew })
      await syncClock(context)
      await waitForBusyButtons(context)
      await before?.(context)
      page.off('framenavigated', reportProgress).on('framenavigated', reportProgress)
      await page.goto(path.startsWith('http') ? path : `${url}${path}`)
      return page
    },
    closePages: () => pool.releaseAll(),
    async close() {
      await (isOld ? pool.browser.close() : pool.releaseAll())
      if (cspViolations.size > 0)
        throw new Error(`pages tried what their content security policy forbids: ${[...cspViolations].join('; ')}`)
    },
  }
}

/** Reports Content Security Policy violations, such as `eval`, which the browser otherwise blocks silently. */
async function reportCspViolations(context: BrowserContext, onViolation: (what: string) => void): Promise<void> {
  await context.exposeFunction('tellRefused', onViolation)
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) => {
      const { tellRefused: say } = globalThis as unknown as { tellRefused: (what: string) => void }
      say([violatedDirective, blockedURI, sourceFile].join(' '))
    })
  })
}

/** Makes Playwright wait for loading buttons, which ignore clicks, by disabling their pointer events. */
export const waitForBusyButtons = (context: BrowserContext) =>
  context.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('.ant-btn-loading { pointer-events: none }')
    document.adoptedStyleSheets = [sheet]
  })
