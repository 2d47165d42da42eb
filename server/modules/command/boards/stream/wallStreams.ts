/**
 * Serves the streams of all walls of this process with one poller. It reads their settings and the new events five times a second, so it
 * also sees what other processes commit. The board of a rotation follows from the clock, so a reconnection does not restart it.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BoardKey } from '#contract/command/boards'
import { wallHeartbeatSeconds, type WallSettings } from '#contract/command/walls'
import { defaultPeriod } from '#contract/data/periods'
import { findJurisdiction, isWithinArea } from '#modules/command/jurisdictions'
import { findPlaces } from '#modules/directory/agencies'
import { areaCodePrefix } from '#modules/directory/areas'
import { type Caller, type Channel, type Context, type Node, type RunInTransaction, type Services, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { listAlarms } from '../alarms.ts'
import type { AnswerCache } from '../answerCache.ts'
import { hasPendingParts, listBoardKeys, readBoard } from '../board.ts'
import { seenSeconds } from '../walls.ts'
import { type ChangeCursor, readChanges } from './changes.ts'
import { sendEvent, Topics } from './topics.ts'

const pollMilliseconds = 200
/** How long alarms and units are used without a commit that touches them. */
const maxAgeMilliseconds = 15_000
/** A board costs several queries, and a province may have hundreds of different ones. */
const boardAgeMilliseconds = 60_000
const pendingAgeMilliseconds = 3000

type WallRow = WallSettings & { id: string; unitId: string; steeredAt: string; seenAt: string }

/** A unit with walls. */
interface Owner {
  node: Node
  jurisdiction: string | undefined
  boards: BoardKey[]
  readAt: number
}

interface Subscriber {
  wallId: string
  hasDefaultPeriod: boolean
  /** The settings that the last status event was about, and when it was sent. */
  steeredAt?: string
  sentAt: number
}

/** Returns the board that a wall shows at a moment. Boards that its unit no longer has are skipped. */
function boardAt({ board, playlist, seconds, steeredAt }: WallRow, available: readonly BoardKey[], now: number): BoardKey {
  const chosen = available.filter((key) => (board === null ? playlist.includes(key) : key === board))
  const keys = chosen.length > 0 ? chosen : available
  return keys[Math.floor(Math.max(0, now - Date.parse(steeredAt)) / 1000 / seconds) % keys.length] ?? 'analyses'
}

/** A wall has no account. The post only gives row-level security the unit's scope; no permission is checked against it. */
const callerFor = (node: Node): Caller => ({
  account: null,
  post: { id: node.id, role: 'CASE_OFFICER', node, from: '2000-01-01', until: null },
  purpose: null,
  language: 'zh',
})

export class WallStreams {
  readonly #services: Services
  readonly #answers: AnswerCache
  readonly #subscribers = new Map<Channel, Subscriber>()
  readonly #owners = new Map<string, Owner>()
  /** Alarms have their own queue, so that they never wait for boards. */
  readonly #alarms = new Topics((error) => this.#log(error))
  readonly #boards = new Topics((error) => this.#log(error))
  #isPolling = false

  constructor(services: Services, answers: AnswerCache) {
    this.#services = services
    this.#answers = answers
  }

  /** Sends a wall's events until the channel closes or the wall is unpaired. */
  follow(wallId: string, channel: Channel, hasDefaultPeriod = false): void {
    this.#subscribers.set(channel, { wallId, hasDefaultPeriod, sentAt: 0 })
    channel.closed.addEventListener('abort', () => this.#remove(channel))
    if (!this.#isPolling) void this.#run()
  }

  #remove(channel: Channel): void {
    this.#subscribers.delete(channel)
    for (const topics of [this.#alarms, this.#boards]) topics.leave(channel)
  }

  #log(error: unknown): void {
    if (this.#subscribers.size > 0) this.#services.log.warn({ error }, 'cannot update the walls')
  }

  async #run(): Promise<void> {
    this.#isPolling = true
    let cursor: ChangeCursor | undefined
    while (this.#subscribers.size > 0) {
      try {
        cursor = await this.#poll(cursor)
        await sleep(pollMilliseconds)
      } catch (error) {
        // The walls get no heartbeat meanwhile, and so say how old their figures are.
        this.#log(error)
        await sleep(10 * pollMilliseconds)
      }
    }
    this.#owners.clear()
    this.#isPolling = false
  }

  async #poll(before: ChangeCursor | undefined): Promise<ChangeCursor> {
    const subscribers = [...this.#subscribers]
    const [changes, walls] = await transact(
      this.#services.pool,
      (ctx) =>
        Promise.all([
          readChanges(ctx, before),
          this.#readWalls(
            ctx,
            subscribers.map(([, { wallId }]) => wallId),
          ),
        ]),
      { planned: 'each' },
    )
    this.#alarms.invalidate(changes.alarms)
    this.#boards.invalidate([...changes.alarms, ...changes.rollups])
    for (const [channel, subscriber] of subscribers)
      if (this.#subscribers.has(channel)) this.#update(channel, subscriber, walls.get(subscriber.wallId))
    void this.#alarms.refresh()
    void this.#boards.refresh()
    return changes.cursor
  }

  /** Reads the walls and, now and then, their units. The walls of a dissolved unit are deleted. */
  async #readWalls(ctx: Context, ids: readonly string[]): Promise<Map<string, WallRow>> {
    const walls = await ctx.query(sql<WallRow>`select * from boards.wall where id = any(${ids}::uuid[])`)
    const unitIds = [...new Set(walls.map(({ unitId }) => unitId))]
    const unknown = unitIds.filter((id) => !this.#owners.has(id))
    // Known units are renewed a few at a time, so that no poll takes long.
    const old = unitIds.filter((id) => (this.#owners.get(id)?.readAt ?? Infinity) < performance.now() - maxAgeMilliseconds).slice(0, 4)
    const due = [...unknown, ...old]
    const nodes = due.length === 0 ? [] : await findPlaces(ctx, due)
    const ended = due.filter((id) => nodes.find((node) => node.id === id)?.ended !== false)
    await Promise.all(
      nodes.map(async (node) => {
        const jurisdiction = (await findJurisdiction(ctx, node))?.code
        this.#owners.set(node.id, {
          node,
          jurisdiction,
          boards: await listBoardKeys(ctx, node, jurisdiction !== undefined),
          readAt: performance.now(),
        })
      }),
    )
    if (ended.length > 0) await ctx.query(sql`delete from boards.wall where unit_id = any(${ended}::uuid[])`)
    const unseen = walls.filter(({ seenAt }) => Date.parse(seenAt) < ctx.now.getTime() - seenSeconds * 1000).map(({ id }) => id)
    if (unseen.length > 0) await ctx.query(sql`update boards.wall set seen_at = ${ctx.now} where id = any(${unseen}::uuid[])`)
    return new Map(walls.filter(({ unitId }) => !ended.includes(unitId)).map((wall) => [wall.id, wall]))
  }

  #update(channel: Channel, subscriber: Subscriber, wall: WallRow | undefined): void {
    const owner = wall && this.#owners.get(wall.unitId)
    if (wall === undefined || owner === undefined) {
      this.#remove(channel)
      sendEvent(channel, { type: 'unpaired' })
      return channel.close()
    }
    if (subscriber.steeredAt !== wall.steeredAt || subscriber.sentAt < performance.now() - wallHeartbeatSeconds * 1000) {
      Object.assign(subscriber, { steeredAt: wall.steeredAt, sentAt: performance.now() })
      sendEvent(channel, { type: 'status', name: wall.name, focusId: wall.focusId })
    }
    const { node: viewer, jurisdiction } = owner
    const area =
      jurisdiction !== undefined && wall.areaCode !== null && isWithinArea(wall.areaCode, jurisdiction) ? wall.areaCode : jurisdiction
    const board = boardAt(wall, owner.boards, Date.now())
    const period = subscriber.hasDefaultPeriod ? defaultPeriod(dayOf(new Date())) : undefined
    const countyPrefix = area === undefined ? '' : areaCodePrefix(area).slice(0, 6)
    const within: RunInTransaction = (work) => transact(this.#services.pool, work, { caller: callerFor(viewer), reads: true })
    this.#alarms.follow(channel, {
      // Warnings about party data depend on the viewer.
      key: `${viewer.path} ${area}`,
      countyPrefix,
      read: async () => ({ event: { type: 'alarms', alarms: await within((ctx) => listAlarms(ctx, area)) }, maxAge: maxAgeMilliseconds }),
    })
    this.#boards.follow(channel, {
      key: `${viewer.path} ${area} ${board} ${period}`,
      countyPrefix,
      read: async () => {
        const result = await readBoard(within, this.#answers, { viewer, board, area, period }, false)
        return { event: { type: 'board', board: result }, maxAge: hasPendingParts(result) ? pendingAgeMilliseconds : boardAgeMilliseconds }
      },
    })
  }
}
