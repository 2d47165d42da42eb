/**
 * Sends feed entries to SSE subscribers, with one poller per process. The poller reads the table by sequence number, so it sees entries
 * written by any process. A local commit only makes it poll sooner.
 */
import { type Channel, type Context, onCommit, type Pool, transact } from '#platform'
import { type Happening, listAfter, listNews, newest, type Numbered } from './activityFeed.ts'

const idleMilliseconds = 150
/** How long to poll fast after a local commit. The projection usually follows within milliseconds. */
const eagerForMilliseconds = 1000
const eagerMilliseconds = 20
/** Maximum number of entries per query. */
const most = 200
/** Streams close after this time. The client reconnects and is authorised again, so a revoked post stops receiving entries. */
const longestMilliseconds = 5 * 60_000

interface Follower {
  channel: Channel
  /** The number of the last entry sent. */
  seen: number
  /** True once the subscriber has caught up with the poller. */
  level: boolean
}

const withoutNumber = ({ number: _number, ...happening }: Numbered): Happening => happening

export class Followers {
  readonly #pool: Pool
  /** Subscribers by organisation id. */
  readonly #following = new Map<string, Set<Follower>>()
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
    const follower: Follower = { channel, seen: lastId ?? -1, level: false }
    const here = this.#following.get(organisationId) ?? new Set()
    this.#following.set(organisationId, here.add(follower))
    const enough = setTimeout(() => channel.close(), longestMilliseconds)
    channel.closed.addEventListener('abort', () => {
      clearTimeout(enough)
      here.delete(follower)
      if (here.size === 0 && this.#following.get(organisationId) === here) this.#following.delete(organisationId)
      if (this.#following.size === 0) this.#wake()
    })
    if (!this.#running) {
      this.#running = true
      void this.#run()
    }
    this.#catchUp(organisationId, follower).catch(() => channel.close())
  }

  #read<T>(work: (ctx: Context) => Promise<T>): Promise<T> {
    return transact(this.#pool, work, { reads: true })
  }

  /** Sends the missed entries up to the poller's position. After that the poller takes over. */
  async #catchUp(organisationId: string, follower: Follower): Promise<void> {
    const { channel } = follower
    const now = await this.#read(newest)
    follower.seen = follower.seen < 0 ? now : Math.min(follower.seen, now)
    while (!channel.closed.aborted) {
      const until = (this.#position ??= now)
      const missed = await this.#read((ctx) => listAfter(ctx, organisationId, follower.seen, until, most))
      for (const happening of missed) this.#send(follower, happening)
      if (missed.length < most && until === this.#position) {
        follower.seen = Math.max(follower.seen, until)
        follower.level = true
        return
      }
    }
  }

  #send(follower: Follower, happening: Numbered): void {
    follower.seen = happening.number
    follower.channel.send(String(happening.number), 'happening', withoutNumber(happening))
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
      const now = await this.#read(newest)
      this.#position ??= now
    }
    const position = this.#position
    const news = await this.#read((ctx) => listNews(ctx, position, most))
    for (const { happenedFor, ...happening } of news) {
      this.#position = happening.number
      for (const organisationId of happenedFor) {
        for (const follower of this.#following.get(organisationId) ?? []) {
          if (follower.level && happening.number > follower.seen) this.#send(follower, happening)
        }
      }
    }
    return news.length > 0
  }
}
