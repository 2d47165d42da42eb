/** Simulated phones for multi-day tests. Each has its own clock, which may be wrong, and can go offline. */
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { expect } from 'vitest'

export const dayMilliseconds = 86_400_000

/** Calls the API as the user who is signed in on this page. */
export const callApi = <Answer = Record<string, unknown>>(page: Page, method: string, path: string, body?: object): Promise<Answer> =>
  page.evaluate(
    async ([how, where, what]) => {
      const headers = {
        'x-device-id': localStorage.getItem('yigongli.device') ?? '',
        'x-post': localStorage.getItem('yigongli.post') ?? '',
        ...(what === undefined ? {} : { 'content-type': 'application/json' }),
      }
      const response = await fetch(`/api${where}`, { method: how, headers, ...(what === undefined ? {} : { body: JSON.stringify(what) }) })
      if (!response.ok) throw new Error(`${how} ${where}: ${await response.text()}`)
      return (await response.json()) as never
    },
    [method, path, body] as const,
  )

/** A row of the phone's IndexedDB: its key, its ID if it has one, and its value as text. */
interface StoredRow {
  key: string
  id: string | undefined
  text: string
}

/** Reads all rows of an IndexedDB object store without decrypting them. @param owner default: the signed-in account */
export const readObjectStore = (page: Page, store: 'shelf' | 'outbox' | 'words' | 'note', owner?: string): Promise<StoredRow[]> =>
  page.evaluate(
    async ([name, suffix]) => {
      const done = <Result>(request: IDBRequest<Result>) =>
        new Promise<Result>((resolve, reject) => {
          request.addEventListener('success', () => resolve(request.result))
          request.addEventListener('error', () => reject(new Error(`${name} cannot be read`)))
        })
      const database = await done(indexedDB.open(`yigongli.${suffix ?? localStorage.getItem('yigongli.account') ?? ''}`))
      const objectStore = database.transaction(name).objectStore(name)
      const [keys, values] = await Promise.all([done(objectStore.getAllKeys()), done(objectStore.getAll())])
      database.close()
      const textIn = (value: unknown): string => {
        if (value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return new TextDecoder().decode(value)
        if (typeof value === 'object' && value !== null) return Object.values(value).map(textIn).join(' ')
        return String(value)
      }
      return (values as { id?: string }[]).map((value, n) => ({ key: JSON.stringify(keys[n]), id: value.id, text: textIn(value) }))
    },
    [store, owner] as const,
  )

export interface PhoneOptions {
  /** The phone number used to sign in. */
  number: string
  /** Milliseconds by which its clock is ahead. */
  ahead: number
  /** The scenario's start time, in epoch milliseconds. */
  at: number
}

export class Phone {
  readonly #url: string
  readonly #context: BrowserContext
  readonly #ahead: number
  #page: Page
  /** Scenario time minus server time, in milliseconds. */
  #shift: number

  private constructor(url: string, page: Page, { ahead, at }: PhoneOptions) {
    this.#url = url
    this.#page = page
    this.#context = page.context()
    this.#ahead = ahead
    this.#shift = at - Date.now()
  }

  /** Creates an online phone and signs in with an SMS code. */
  static async open({ browser, url }: { browser: Browser; url: string }, options: PhoneOptions): Promise<Phone> {
    const context = await browser.newContext({
      viewport: { width: 360, height: 780 },
      locale: 'zh-CN',
      timezoneId: 'Asia/Shanghai',
      reducedMotion: 'reduce',
    })
    await context.clock.install({ time: options.at + options.ahead })
    const phone = new Phone(url, await context.newPage(), options)
    await phone.#hear()
    await phone.go('/sign-in')
    const { page } = phone
    await page.getByLabel('手机号').fill(options.number)
    await page.getByRole('button', { name: '获取验证码' }).click()
    await page.getByRole('status').getByText(/\d{6}/).waitFor()
    await page.getByRole('button', { name: '登录', exact: true }).click()
    await page.locator('.tabs').waitFor()
    return phone
  }

  get page(): Page {
    return this.#page
  }

  async go(path: string): Promise<void> {
    await this.#page.goto(`${this.#url}${path}`)
  }

  /** Waits until the phone has cached the app, this gathering and the key for offline packages. */
  async isReady(gatheringId: string): Promise<void> {
    await this.#page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
    await this.go('/carry')
    await this.#page.getByRole('button', { name: '生成离线数据包' }).waitFor()
    let polls = 0
    const has = async () => {
      if ((await readObjectStore(this.#page, 'shelf')).some(({ key }) => key.includes(gatheringId))) return true
      // A reload starts a sync, but also aborts one that is running.
      if (polls++ % 15 === 0) await this.go('/sync')
      return false
    }
    await expect.poll(has, { timeout: 120_000, interval: 1000 }).toBe(true)
  }

  /** Returns the IDs of commands that the server has not acknowledged. */
  async outbox(): Promise<string[]> {
    return (await readObjectStore(this.#page, 'outbox')).flatMap(({ id }) => id ?? [])
  }

  /**
   * Fast-forwards the phone's clock.
   * @param moment the new scenario time, in epoch milliseconds
   */
  async wait(moment: number): Promise<void> {
    const phoneTime = await this.#page.evaluate(() => Date.now())
    this.#shift = moment - Date.now()
    await this.#context.clock.fastForward(Math.max(0, moment + this.#ahead - phoneTime))
  }

  async leave(): Promise<void> {
    await this.#context.unrouteAll({ behavior: 'wait' })
    await this.#context.setOffline(true)
  }

  /**
   * Reconnects the phone.
   * @param lost whether to drop the response to the first command
   */
  async comeBack({ lost = false }: { lost?: boolean } = {}): Promise<void> {
    await this.#hear(lost)
    await this.#context.setOffline(false)
    // This browser fires no `online` event on a page that was opened offline.
    await this.#page.evaluate(() => void window.dispatchEvent(new Event('online')))
  }

  /** Rewrites the `Date` header of API responses to the scenario time. */
  async #hear(lost = false): Promise<void> {
    let losing = lost
    await this.#context.route(/\/(api\/|health$)/, async (route) => {
      // The event stream for incoming calls never ends and is not used for clock sync.
      if (route.request().resourceType() === 'eventsource') return route.continue()
      try {
        const response = await route.fetch()
        if (losing && route.request().url().includes('/api/me/acts/')) {
          losing = false
          return await route.abort()
        }
        const date = new Date(Date.now() + this.#shift).toUTCString()
        await route.fulfill({ response, headers: { ...response.headers(), date } })
      } catch {
        // The page has navigated away and no longer needs the response.
      }
    })
  }

  /** Crashes the page, as when the OS reclaims memory, and reopens the app. */
  async kill(path: string): Promise<void> {
    const died = this.#page.waitForEvent('crash')
    const session = await this.#context.newCDPSession(this.#page)
    session.send('Page.crash').catch(() => {})
    await died
    const dead = this.#page
    this.#page = await this.#context.newPage()
    await dead.close()
    await this.go(path)
  }
}
