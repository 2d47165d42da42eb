/** Between the tables and the video engine: what the tables say holds, and the engine is brought into line with it; what the engine saw is written down. */
import { createReadStream } from 'node:fs'
import {
  addJob,
  type Context,
  insert,
  isId,
  type Job,
  put,
  type Services,
  sql,
  transact,
  type VideoEvent,
  type RunInTransaction,
} from '#platform'
import { stopRinging } from './rings.ts'
import { findRoom, inRoom, keyOf, of, type Room } from './room.ts'

export type Engine = Pick<Services, 'video' | 'pool' | 'log'>

/** Pages read the room again when they hear this. */
const news = { changed: true }

/** The work on each room that is under way: the later reading must reach the engine later. */
const aligning = new Map<string, Promise<void>>()

/** Tells the engine whether the room is open, who is out and who is recorded. */
export function align({ video, pool }: Engine, id: string): Promise<void> {
  const work = async () => {
    const { room, seats } = await transact(pool, (outer) =>
      inRoom(outer, id, async (ctx, found) => ({
        room: found,
        seats: await ctx.query(
          sql<{ id: string; removed: boolean }>`select id, removed from rooms.seat where ${of(found)} and (removed or consents)`,
        ),
      })),
    )
    if (room.endedAt !== null) {
      await video.close(id)
      return
    }
    await video.open(id)
    await video.record(id, room.recordingSince === null ? [] : seats.filter(({ removed }) => !removed).map((seat) => seat.id))
    for (const seat of seats) if (seat.removed) await video.throwOut(id, seat.id)
  }
  const mine = (aligning.get(id) ?? Promise.resolve()).then(work, work).finally(() => aligning.get(id) === mine && aligning.delete(id))
  aligning.set(id, mine)
  return mine
}

const alignAndTell = (engine: Engine, id: string) => align(engine, id).then(() => engine.video.send(id, news))

/** After the commit, those in the room read it again. */
export function tellRoom(ctx: Context, { video, log }: Engine, { id }: Room): void {
  ctx.after(() => void video.send(id, news).catch((error: unknown) => log.warn({ error }, 'a room was not told')))
}

/** After the commit the engine follows: at once, and by a job too, since a withdrawn consent must hold though this process dies. */
export async function alignAfter(ctx: Context, engine: Engine, { id }: Room): Promise<void> {
  await addJob(ctx, 'rooms.align', { id }, { key: `rooms.align:${id}` })
  ctx.after(() => void alignAndTell(engine, id).catch((error: unknown) => engine.log.warn({ error }, 'a room is left to its job')))
}

export const alignJob = (engine: Engine): Job => ({ name: 'rooms.align', steps: (_within, { id }) => alignAndTell(engine, String(id)) })

interface Sitter {
  name: string
  accountId: string | null
  consentedAt: string | null
}

/** Writes down who came and went, and keeps what was recorded. Each may be heard twice. */
export async function hear(services: Services, event: VideoEvent): Promise<void> {
  if (!isId(event.room) || !isId(event.person)) return
  const within: RunInTransaction = (work) => transact(services.pool, work)
  const room = await within((ctx) => findRoom(ctx, event.room))
  if (room === undefined) return
  const inside = <T>(work: (ctx: Context) => Promise<T>) => within((ctx) => inRoom(ctx, room.id, work))
  const seat = await inside((ctx) =>
    ctx.find(sql<Sitter>`select name, account_id, consented_at from rooms.seat where ${of(room)} and id = ${event.person}`),
  )
  if (seat === undefined) return
  const key = { ...keyOf(room), id: event.id }
  if (event.type !== 'recorded') {
    const span = { ...key, seatId: event.person }
    await inside(async (ctx) => {
      await ctx.query(
        event.type === 'joined'
          ? sql`${insert('rooms.span', { ...span, cameAt: event.at })} on conflict do nothing`
          : put('rooms.span', ['county', 'roomId', 'id'], { ...span, cameAt: event.joinedAt, wentAt: event.at }),
      )
      // Whoever made a call has closed the page without hanging up.
      if (event.type === 'left' && event.why === 'left' && seat.accountId === room.subjectId) await stopRinging(ctx, room)
      tellRoom(ctx, services, room)
    })
    return
  }
  if (seat.consentedAt === null) return services.log.error({ room: room.id }, 'a recording without consent was thrown away')
  const file = await services.files.make(
    { id: event.id, name: `${event.id}.webm`, mediaType: event.mediaType },
    createReadStream(event.path),
  )
  await inside(async (ctx) => {
    await services.files.keepMade(ctx, file)
    const { startedAt, seconds } = event
    await ctx.query(
      put('rooms.recording', ['county', 'roomId', 'id'], { ...key, accountId: seat.accountId, name: seat.name, startedAt, seconds }),
    )
  })
}
