/**
 * The API for the module that owns a room. These functions do not check access; the calling module must. A room that was never opened reads
 * as empty and ignores changes. Do not run two of them concurrently on one `ctx`.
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

/**
 * Lists everyone admitted, including watchers, with their presence (`here`) and connection times. Use this only for the room's own record;
 * never sum the times across rooms.
 */
export const peopleOf = async (ctx: Context, roomId: string): Promise<InRoom[]> => (await ifOpened(ctx, roomId, peopleIn)) ?? []

export interface RoomNow {
  ended: boolean
  recording: boolean
  /** The participants who are connected now. */
  people: InRoom[]
  /** The callees and the state of each ring. */
  rung: Awaited<ReturnType<typeof rungIn>>
}

/** Returns the status of each room by id, for a monitoring screen. Omits rooms that were never opened. */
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
 * Rings these accounts for a minute, in the caller's name, skipping those that are already ringing. Does not grant access.
 * @param whom the callee's name, a person or a branch; when one account answers, the others stop ringing
 * @throws DomainError NOT_FOUND, ROOM_ENDED
 */
export async function ring(ctx: Context, engine: Engine, roomId: string, accountIds: readonly string[], whom: string): Promise<void> {
  const room = await findRoom(ctx, roomId)
  if (room === undefined) throw new DomainError('NOT_FOUND')
  await ringInto(ctx, room, accountIds, whom)
  tellRoom(ctx, engine, room)
}

/** Posts a system message in the room. */
export async function sayInRoom(ctx: Context, engine: Engine, roomId: string, text: LocalizedText): Promise<void> {
  await ifOpened(ctx, roomId, async (part, room) => {
    await announce(part, room, text)
    tellRoom(part, engine, room)
  })
}

/**
 * Lists the recordings, one per person and continuous segment. The time `m` is at `(m − startedAt) / 1000` seconds in a recording.
 * `<RoomRecord>` plays them.
 */
export const recordingsOf = async (ctx: Context, roomId: string) => (await ifOpened(ctx, roomId, recordingsIn)) ?? []

/** Lists the snapshots taken as evidence. Each id is also the file id. */
export const picturesOf = async (ctx: Context, roomId: string) => (await ifOpened(ctx, roomId, picturesIn)) ?? []

/**
 * Disconnects an account that has lost access and invalidates its seat keys. For a host, also revokes all invitations and removes the
 * guests.
 */
export async function putOut(ctx: Context, engine: Engine, roomId: string, accountId: string): Promise<void> {
  const work = async (part: Context, room: Room) => {
    const seats = await part.query(sql<{ part: string }>`
      update rooms.seat set removed = true, consents = nullif(consents, true) where ${of(room)} and account_id = ${accountId} returning part`)
    await (seats.some((seat) => seat.part === 'HOST') ? revokeAll : alignAfter)(part, engine, room)
  }
  await ifOpened(ctx, roomId, work, true)
}

/** Ends the room for everyone. `openRoom` reopens it. */
export const closeRoom = (ctx: Context, engine: Engine, roomId: string): Promise<void> =>
  ifOpened(ctx, roomId, (part, room) => close(part, engine, room), true)
