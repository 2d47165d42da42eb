/**
 * What the module whose room it is may do with it. Nothing here asks who calls: that is settled before. A room that was never opened is empty, and
 * takes no notice. Await one before the next on the same `ctx`.
 */
import { type Context, DomainError, type LocalizedText, sql } from '#platform'
import { close } from './actions.ts'
import { alignAfter, type Engine, tellRoom } from './engine.ts'
import { revokeAll } from './invitations.ts'
import { picturesIn, recordingsIn } from './retention.ts'
import { ringInto, rungIn } from './rings.ts'
import { announce, findRoom, inRoom, of, type Room } from './room.ts'
import { type InRoom, peopleIn } from './view.ts'

const ifOpened = async <T>(
  ctx: Context,
  id: string,
  work: (part: Context, room: Room) => Promise<T>,
  changes = false,
): Promise<T | undefined> => ((await findRoom(ctx, id)) === undefined ? undefined : inRoom(ctx, id, work, changes))

/** Everybody who was let in, watchers too: whether they are `here` now, and their spans. For this room's own record; never add them up over rooms. */
export const peopleOf = async (ctx: Context, roomId: string): Promise<InRoom[]> => (await ifOpened(ctx, roomId, peopleIn)) ?? []

export interface RoomNow {
  ended: boolean
  recording: boolean
  /** Who is there now. */
  people: InRoom[]
  /** For whom it rang, and what became of it. */
  rung: Awaited<ReturnType<typeof rungIn>>
}

/** For a wall: each of these rooms that was ever opened, by its id. */
export async function roomsNow(ctx: Context, roomIds: readonly string[]): Promise<Map<string, RoomNow>> {
  const now = new Map<string, RoomNow>()
  for (const { id } of await ctx.query(sql<{ id: string }>`select id from rooms.room where id = any(${roomIds}::uuid[])`))
    await inRoom(ctx, id, async (part, room) => {
      const [people, rung] = await Promise.all([peopleIn(part, room), rungIn(part, room)])
      now.set(id, {
        ended: room.endedAt !== null,
        recording: room.recordingSince !== null,
        people: people.filter(({ here }) => here),
        rung,
      })
    })
  return now
}

/**
 * Rings these people into an open room, in the caller's name; not again while it still rings, which is a minute. It lets nobody in.
 * @param whom who is meant, a person or a branch: when one of these accounts answers, it stops for the others
 * @throws DomainError NOT_FOUND, ROOM_ENDED
 */
export async function ring(ctx: Context, engine: Engine, roomId: string, accountIds: readonly string[], whom: string): Promise<void> {
  const room = await findRoom(ctx, roomId)
  if (room === undefined) throw new DomainError('NOT_FOUND')
  await ringInto(ctx, room, accountIds, whom)
  tellRoom(ctx, engine, room)
}

/** Says something to everybody in the room, in nobody's name. */
export async function sayInRoom(ctx: Context, engine: Engine, roomId: string, text: LocalizedText): Promise<void> {
  await ifOpened(ctx, roomId, async (part, room) => {
    await announce(part, room, text)
    tellRoom(part, engine, room)
  })
}

/** One part for each person and stretch: the moment `m` is at `(m − startedAt) / 1000` seconds in it. Pages play it by `<RoomRecord>`. */
export const recordingsOf = async (ctx: Context, roomId: string) => (await ifOpened(ctx, roomId, recordingsIn)) ?? []

/** Pictures taken into the evidence; each id is that of its file. */
export const picturesOf = async (ctx: Context, roomId: string) => (await ifOpened(ctx, roomId, picturesIn)) ?? []

/** Somebody has lost the right to be there: they leave at once, and the key they hold opens nothing more. With a host go the links and their guests. */
export async function putOut(ctx: Context, engine: Engine, roomId: string, accountId: string): Promise<void> {
  const work = async (part: Context, room: Room) => {
    const seats = await part.query(sql<{ part: string }>`
      update rooms.seat set removed = true, consents = nullif(consents, true) where ${of(room)} and account_id = ${accountId} returning part`)
    await (seats.some((seat) => seat.part === 'HOST') ? revokeAll : alignAfter)(part, engine, room)
  }
  await ifOpened(ctx, roomId, work, true)
}

/** Ends it for everybody; `openRoom` opens it again. */
export const closeRoom = (ctx: Context, engine: Engine, roomId: string): Promise<void> =>
  ifOpened(ctx, roomId, (part, room) => close(part, engine, room), true)
