/**
 * Sends feed entries to SSE subscribers, with one poller per process. The poller reads the table by sequence number, so it sees entries
 * written by any process. A local commit only makes it poll sooner.
 */
import { type Channel, type Context, onCommit, type Pool, transact } from '#platform'
import {
  type Happening,
  listHappeningsBetween,
  listAllHappeningsAfter,
  latestHappeningNumber,
  type NumberedHappening,
} from './activityFeed.ts'

const idleMilliseconds = 150
/** How long to poll fast after a local commit. The projection usually follows within milliseconds. */
const eagerForMilliseconds = 1000
const eagerMilliseconds = 20
/** Maximum number of entries per query. */
const batchSize = 200
/** Streams close after this time. The client reconnects and is authorised again, so a revoked post stops receiving entries. */
const maxStreamMilliseconds = 5 * 60_000

interface Subscriber {
  channel: Channel
  /** The number of the last entry sent. */
  seen: number
  /** True once the subscriber has caught up with the poller. */
  level: boolean
}

const withoutNumber = ({ number: _number, ...happening }: NumberedHappening): Happening => happening

export class FeedSubscribers {
  readonly #pool: Pool
  /** Subscribers by organisation id. */
  readonly #following = new Map<string, Set<Subscriber>>()
  /** The number of the last entry dispatched. Undefined while there are no subscribers. */
  #position: number | undefined
  #running = false
  #eagerUntil = 0
  #wake = () => {}

  constructor(pool: Pool) {
    this.#pool = pool
    onCommit(() => {
      this.#eagerUntil = Date.now() + eagerForMilliseconds
      this.#wake()
    })
  }

  /** Subscribes a channel to an organisation's subtree, from the channel's `lastId` or from now, until the channel closes. */
  follow(organisationId: string, channel: Channel): void {
    const lastId = /^\d{1,15}$/.test(channel.lastId ?? '') ? Number(channel.lastId) : undefined
    const subscriber: Subscriber = { channel, seen: lastId ?? -1, level: false }
    const subscribers = this.#following.get(organisationId) ?? new Set()
    this.#following.set(organisationId, subscribers.add(subscriber))
    const expiryTimer = setTimeout(() => channel.close(), maxStreamMilliseconds)
    channel.closed.addEventListener('abort', () => {
      clearTimeout(expiryTimer)
      subscribers.delete(subscriber)
      if (subscribers.size === 0 && this.#following.get(organisationId) === subscribers) this.#following.delete(organisationId)
      if (this.#following.size === 0) this.#wake()
    })
    if (!this.#running) {
      this.#running = true
      void this.#run()
    }
    this.#catchUp(organisationId, subscriber).catch(() => channel.close())
  }

  #read<T>(work: (ctx: Context) => Promise<T>): Promise<T> {
    return transact(this.#pool, work, { reads: true })
  }

  /** Sends the missed entries up to the poller's position. After that the poller takes over. */
  async #catchUp(organisationId: string, subscriber: Subscriber): Promise<void> {
    const { channel } = subscriber
    const latest = await this.#read(latestHappeningNumber)
    subscriber.seen = subscriber.seen < 0 ? latest : Math.min(subscriber.seen, latest)
    while (!channel.closed.aborted) {
      const until = (this.#position ??= latest)
      const missed = await this.#read((ctx) => listHappeningsBetween(ctx, organisationId, subscriber.seen, until, batchSize))
      for (const happening of missed) this.#send(subscriber, happening)
      if (missed.length < batchSize && until === this.#position) {
        subscriber.seen = Math.max(subscriber.seen, until)
        subscriber.level = true
        return
      }
    }
  }

  #send(subscriber: Subscriber, happening: NumberedHappening): void {
    subscriber.seen = happening.number
    subscriber.channel.send(String(happening.number), 'happening', withoutNumber(happening))
  }

  async #run(): Promise<void> {
    while (this.#following.size > 0) {
      const woken = new Promise<void>((resolve) => {
        this.#wake = resolve
      })
      // If the database is briefly unavailable, the position is unchanged and the next poll retries.
      const moved = await this.#tell().catch(() => false)
      if (moved) continue
      // During fast polling, commits do not wake the poller. Under load that would cost one query per commit.
      const eager = Date.now() < this.#eagerUntil
      let timer: NodeJS.Timeout | undefined
      const passed = new Promise<void>((resolve) => (timer = setTimeout(resolve, eager ? eagerMilliseconds : idleMilliseconds)))
      await (eager ? passed : Promise.race([woken, passed]))
      clearTimeout(timer)
    }
    this.#position = undefined
    this.#running = false
  }

  /** Reads new entries and sends them to their subscribers. @returns true if there were any */
  async #tell(): Promise<boolean> {
    if (this.#position === undefined) {
      const latest = await this.#read(latestHappeningNumber)
      this.#position ??= latest
    }
    const position = this.#position
    const entries = await this.#read((ctx) => listAllHappeningsAfter(ctx, position, batchSize))
    for (const { happenedFor, ...happening } of entries) {
      this.#position = happening.number
      for (const organisationId of happenedFor) {
        for (const subscriber of this.#following.get(organisationId) ?? []) {
          if (subscriber.level && happening.number > subscriber.seen) this.#send(subscriber, happening)
        }
      }
    }
    return entries.length > 0
  }
}
