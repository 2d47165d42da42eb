/**
 * Browser contexts that act as devices. A new one starts a process and compiles every script, which doubles the cost of a page. So a
 * closed device is wiped and used again. Only the app's own files remain: in the HTTP cache, or with the service worker.
 */
import type { Browser, BrowserContext, CDPSession, Page, ViewportSize } from 'playwright-core'
import { pollMoreOften, reportRequestsOnDemand } from './playwrightTuning.ts'

export interface DeviceOptions {
  viewport: ViewportSize
  colorScheme: 'light' | 'dark'
  /**
   * What may remain from an earlier test. With `serviceWorker` the HTTP cache is empty, because it could hide a file that the worker lacks.
   * With `nothing` the device is new, and is not used again.
   */
  keeps: 'httpCache' | 'serviceWorker' | 'nothing'
}

interface Device {
  page: Page
  /** Devices of one width run the same app, so they have the same scripts cached. */
  width: number
  keeps: DeviceOptions['keeps']
  origins: Set<string>
  /** Init scripts, routes and exposed functions. */
  additions: { dispose(): Promise<void> }[]
  isReusable: boolean
  stopReportingRequests(): Promise<unknown>
  destroy(): Promise<void>
}

/** Each takes up to 500 MB. */
const maxIdlePerKind = 4

/** Calls the listener with the result of each call of the named methods. */
function observe<T extends object>(target: T, names: (keyof T)[], listener: (result: unknown) => void): void {
  for (const name of names) {
    const method = (target[name] as (...args: unknown[]) => Promise<unknown>).bind(target)
    Object.assign(target, { [name]: (...args: unknown[]) => method(...args).then((result) => (listener(result), result)) })
  }
}

const userStorage = 'cookies,file_systems,indexeddb,local_storage,storage_buckets'

async function emptyHttpCache(session: CDPSession): Promise<void> {
  await session.send('Network.enable')
  await session.send('Network.clearBrowserCache')
  // This also empties the cache in the page's process.
  await session.send('Network.setCacheDisabled', { cacheDisabled: true })
  await session.send('Network.setCacheDisabled', { cacheDisabled: false })
}

/** Removes everything that a test or the app has left on a device. The app's server must still be running. */
async function wipe({ page, keeps, origins, additions }: Device): Promise<void> {
  const context = page.context()
  for (const event of ['console', 'dialog', 'download', 'page', 'pageerror', 'request', 'requestfailed', 'requestfinished', 'response'])
    for (const emitter of [page, context]) emitter.removeAllListeners(event)
  for (const other of context.pages()) if (other !== page) await other.close()
  for (const addition of additions.splice(0)) await addition.dispose()
  await context.setOffline(false)
  // `about:blank` would end the process.
  await page.goto(new URL('/icon.svg', page.url()).href, { timeout: 10_000 })
  const session = await context.newCDPSession(page)
  const storageTypes = keeps === 'serviceWorker' ? userStorage : 'all'
  await Promise.all([
    keeps === 'serviceWorker' && emptyHttpCache(session),
    page.evaluate(() => sessionStorage.clear()),
    page.mouse.move(0, 0),
    context.clearCookies(),
    context.clearPermissions(),
    session.send('Page.resetNavigationHistory'),
    ...[...origins].map((origin) => session.send('Storage.clearDataForOrigin', { origin, storageTypes })),
  ])
  await session.detach()
}

export class DevicePool {
  readonly browser: Browser
  readonly #idle = new Set<Device>()
  readonly #inUse = new Set<Device>()

  constructor(browser: Browser) {
    this.browser = browser
  }

  /** @returns the page of an empty device. `page.context().close()` gives the device back; do not use the page after that. */
  async acquire(options: DeviceOptions): Promise<Page> {
    const { viewport, colorScheme, keeps } = options
    const device = this.#listIdle({ width: viewport.width, keeps }).at(-1) ?? (await this.#create(options))
    this.#idle.delete(device)
    this.#inUse.add(device)
    device.isReusable = keeps !== 'nothing'
    if (device.isReusable) await device.stopReportingRequests()
    await device.page.setViewportSize(viewport)
    await device.page.emulateMedia({ media: null, colorScheme, reducedMotion: 'reduce' })
    return device.page
  }

  /** Gives back all devices, and closes the contexts that a test opened by itself. */
  async releaseAll(): Promise<void> {
    await Promise.all(this.browser.contexts().map((context) => context.close()))
  }

  #listIdle({ width, keeps }: Pick<Device, 'width' | 'keeps'>): Device[] {
    return [...this.#idle].filter((device) => device.width === width && device.keeps === keeps)
  }

  async #create({ viewport, colorScheme, keeps }: DeviceOptions): Promise<Device> {
    const context = await this.browser.newContext({
      viewport,
      colorScheme,
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
    })
    const page = await context.newPage()
    pollMoreOften(page)
    const device: Device = {
      page,
      width: viewport.width,
      keeps,
      origins: new Set(),
      additions: [],
      isReusable: true,
      stopReportingRequests: reportRequestsOnDemand(page),
      destroy: context.close.bind(context),
    }
    context.close = () => this.#release(device)
    page.on('framenavigated', (frame) => frame.url().startsWith('http') && device.origins.add(new URL(frame.url()).origin))
    for (const target of [page, context] as Pick<BrowserContext, 'addInitScript' | 'route' | 'exposeFunction'>[])
      observe(target, ['addInitScript', 'route', 'exposeFunction'], (added) => device.additions.push(added as Device['additions'][number]))
    // These cannot be undone.
    const retire = (): void => void (device.isReusable = false)
    observe(context.clock, ['install', 'fastForward', 'pauseAt', 'runFor', 'setFixedTime', 'setSystemTime'], retire)
    observe(context, ['newCDPSession', 'routeWebSocket', 'setExtraHTTPHeaders', 'setGeolocation'], retire)
    return device
  }

  async #release(device: Device): Promise<void> {
    if (!this.#inUse.delete(device)) return
    const hasRoom = (): boolean => this.#listIdle(device).length < maxIdlePerKind
    // Wiping fails if the page has crashed or its server has stopped.
    const isWiped =
      device.isReusable &&
      !device.page.isClosed() &&
      hasRoom() &&
      (await wipe(device).then(
        () => true,
        () => false,
      ))
    if (isWiped && hasRoom()) this.#idle.add(device)
    else await device.destroy()
  }
}
