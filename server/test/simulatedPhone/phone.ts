/** A phone that runs the app's real client and sync code. Its clock, timers, network and storage are simulated. */
import { join } from 'node:path'
import { build, type Rolldown } from 'vite'
import { dateAhead } from '#platform/clock'
import type { EncryptedStore } from '../../../web/shared/offline/encryptedStore.ts'
import {
  type CacheChanges,
  type CacheEntry,
  type CacheUpdate,
  type CommandNotice,
  isRetained,
  type PendingCommand,
} from '../../../web/shared/offline/syncProtocol.ts'
import type { Person } from '../harness/person.ts'
import type * as entry from './entry.ts'
import type { Line } from './line.ts'
import type { VirtualTime } from './virtualTime.ts'

/** Bundles the client into a script that defines `client`. */
export async function bundleClient(): Promise<string> {
  const lib = { entry: join(import.meta.dirname, 'entry.ts'), formats: ['iife' as const], name: 'client' }
  const results = await build({ configFile: false, logLevel: 'error', publicDir: false, build: { write: false, minify: false, lib } })
  return (results as [Rolldown.RolldownOutput])[0].output[0].code
}

/** What `EncryptedStore` keeps in IndexedDB. */
class MemoryStore {
  outbox: PendingCommand[] = []
  readonly notices = new Map<string, CommandNotice>()
  readonly files = new Map<string, Blob>()
  readonly #words = new Map<string, string>()
  readonly #entries = new Map<string, CacheEntry>()
  readonly #postId: string
  #seq = 0

  constructor(postId: string) {
    this.#postId = postId
  }

  waiting = () => [...this.outbox]
  told = () => [...this.notices.values()]
  read = (id: string) => this.notices.delete(id)
  shelf = () => new Map([[this.#postId, new Map(this.#entries)]])
  drafts = () => new Map()
  word = (name: string) => this.#words.get(name)
  keepWord = (name: string, value: string) => this.#words.set(name, value)
  cursor = () => this.word('cursor')
  file = (id: string) => this.files.get(id)
  forgetFile = (id: string) => this.files.delete(id)
  keepPosts = () => {}

  write = (command: Omit<PendingCommand, 'seq'>) => {
    this.#seq += 1
    this.outbox.push({ ...command, seq: this.#seq })
    return this.outbox.at(-1)
  }

  arrived = (id: string, notice: CommandNotice | undefined, update: CacheUpdate | undefined) => {
    this.outbox = this.outbox.filter((command) => command.id !== id)
    if (notice !== undefined) this.notices.set(id, notice)
    if (update !== undefined) this.#entries.set(update.key, update.entry)
  }

  keep = (_postId: string, { put, held, cursor }: CacheChanges) => {
    for (const { key, entry } of put) this.#entries.set(key, entry)
    for (const key of this.#entries.keys()) if (!isRetained(held, key)) this.#entries.delete(key)
    this.keepWord('cursor', cursor)
  }
}

const never = new Promise<never>(() => {})

export class SimulatedPhone {
  /** The running app. */
  app!: typeof entry
  /** Milliseconds by which the phone's clock is ahead. */
  clockError = 0
  readonly store: MemoryStore
  readonly #script: string
  readonly #person: Person
  readonly #line: Line
  readonly #time: VirtualTime
  readonly #localStorage: Map<string, string>
  #process = { isAlive: false }

  constructor(script: string, person: Person, line: Line, time: VirtualTime) {
    this.#script = script
    this.#person = person
    this.#line = line
    this.#time = time
    this.store = new MemoryStore(person.postId)
    this.#localStorage = new Map([
      ['yigongli.device', person.headers['x-device-id'] ?? ''],
      ['yigongli.post', person.postId],
    ])
  }

  /** The time by the phone's clock (ISO 8601). */
  get now(): string {
    return new Date(this.#time.now + this.clockError).toISOString()
  }

  /** Ends the app at once, whatever it is doing. Requests that are under way may still arrive. */
  kill(): void {
    this.#process.isAlive = false
  }

  /** Starts the app, after killing the running one. The browser claims to be online, as it does on a bad line. */
  start(): void {
    this.kill()
    const process = (this.#process = { isAlive: true })
    const storage = this.#localStorage
    const globals = {
      Date: dateAhead(Date, () => this.#time.now + this.clockError - Date.now()),
      performance: { now: () => this.#time.now },
      setTimeout: (run: () => void, milliseconds?: number) => this.#time.setTimeout(() => process.isAlive && run(), milliseconds),
      clearTimeout: this.#time.clearTimeout,
      fetch: (url: string, init: RequestInit) => (process.isAlive ? this.#line.fetch(url, init) : never),
      localStorage: {
        getItem: (key: string) => storage.get(key) ?? null,
        setItem: (key: string, value: string) => storage.set(key, value),
      },
      navigator: { onLine: true },
      window: new EventTarget(),
      document: new EventTarget(),
      BroadcastChannel: undefined,
    }
    // oxlint-disable-next-line typescript/no-implied-eval -- the parameters replace the browser's globals for this start of the app
    this.app = new Function(...Object.keys(globals), `${this.#script}; return client`)(...Object.values(globals)) as typeof entry
    const methods = Object.entries(this.store).filter(([, value]) => typeof value === 'function') as [
      string,
      (...args: unknown[]) => unknown,
    ][]
    const store = Object.fromEntries(
      methods.map(([name, run]) => [name, async (...args: unknown[]) => (process.isAlive ? run(...args) : never)]),
    )
    // As in WebKit, the store opens after the app's first response has arrived.
    this.app.EncryptedStore.open = () => this.#time.sleep(500).then(() => store as unknown as EncryptedStore)
    void this.app.isReachable()
    this.app.startOffline(
      () => true,
      () => true,
    )
    void this.app.startAccountSync(this.#person.accountId, [this.#person.postId], () => {})
  }
}
