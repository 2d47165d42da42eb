/**
 * A seat is one participant's admission to a room. Its key is not stored: it is derived from the room and seat ids with the platform's
 * keys.
 */
import { timingSafeEqual } from 'node:crypto'
import type { z } from 'zod'
import type { RoomPart, Seat as Given } from '#contract/core/rooms'
import { domainError, type Context, DomainError, hashOf, uuidFromHash, insert, isId, type Secrets, sql } from '#platform'
import { answerRing } from './rings.ts'
import { inRoom, roomKey, assertRoomOpen, belongsToRoom, type Room, roomKindsHook } from './room.ts'

export interface Seat {
  id: string
  accountId: string | null
  name: string
  part: RoomPart
  since: string
  consents: boolean | null
  removed: boolean
}

type SecretKind = 'seat' | 'invitation'

export const deriveRoomSecret = (secrets: Secrets, kind: SecretKind, roomId: string, id: string): string =>
  `${roomId}.${secrets.passing(`room-${kind}`, `${roomId} ${id.toLowerCase()}`).toString('base64url')}`

/**
 * Returns the room id of a seat or invitation, if the caller has its secret. The secret is too long to guess, so attempts are not
 * rate-limited.
 * @throws DomainError NOT_FOUND
 */
export function getRoomIdBySecret({ caller }: Context, secrets: Secrets, kind: SecretKind, id: string): string {
  const [roomId = ''] = (caller.secret ?? '').split('.')
  if (isId(roomId) && timingSafeEqual(hashOf(caller.secret), hashOf(deriveRoomSecret(secrets, kind, roomId, id)))) return roomId
  throw new DomainError('NOT_FOUND', {
    sentence: {
      zh: '链接无效或不完整，请联系邀请人重新获取。',
      en: 'The link is invalid or incomplete. Ask the sender for a new one.',
    },
  })
}

export const seatColumns = sql`id, account_id, name, part, since, consents, removed`

export const getSeat = (ctx: Context, room: Room, id: string): Promise<Seat> =>
  ctx.get(sql<Seat>`select ${seatColumns} from rooms.seat where ${belongsToRoom(room)} and id = ${id}`)

/** SQL: true if this row of `rooms.seat` is connected now. */
export const isConnectedSql = sql<boolean>`exists (
  select from rooms.span s where s.county = seat.county and s.room_id = seat.room_id and s.seat_id = seat.id and s.went_at is null)`

export const isSeatConnected = async (ctx: Context, room: Room, { id }: Seat): Promise<boolean> =>
  (await ctx.find(sql`select from rooms.seat where ${belongsToRoom(room)} and id = ${id} and ${isConnectedSql}`)) !== undefined

/**
 * Returns the signed-in user's current role in the room.
 * @throws DomainError NOT_FOUND if they have none, to hide that the room exists
 */
export async function getRoomRole(ctx: Context, room: Room) {
  const role = await ctx.hooks.find(roomKindsHook, room.kind)?.partOf(ctx, room)
  if (role === undefined) throw new DomainError('NOT_FOUND')
  return role
}

/**
 * Runs `work` for the holder of a seat key. An account's key works only while that account is signed in, and with its current role. A guest
 * acts anonymously, even if a user is signed in on the device.
 */
export function atSeat<T>(
  outer: Context,
  secrets: Secrets,
  seatId: string,
  work: (ctx: Context, room: Room, seat: Seat) => Promise<T>,
  lock: boolean,
): Promise<T> {
  const seated = async (ctx: Context, room: Room) => {
    const seat = await getSeat(ctx, room, seatId)
    if (seat.accountId === null) return ctx.as({ ...ctx.caller, account: null, post: null }, (part) => work(part, room, seat))
    if (seat.accountId !== ctx.account.id) throw new DomainError('NOT_FOUND')
    if (seat.removed || room.endedAt !== null) return work(ctx, room, seat)
    const role = await getRoomRole(ctx, room)
    const part = seat.part === 'WATCHER' ? seat.part : role
    if (part !== seat.part) await ctx.query(sql`update rooms.seat set part = ${part} where ${belongsToRoom(room)} and id = ${seat.id}`)
    return work(ctx, room, { ...seat, part })
  }
  return inRoom(outer, getRoomIdBySecret(outer, secrets, 'seat', seatId), seated, lock)
}

export const removedError = (): DomainError =>
  domainError('REMOVED', '您已被移出会议，如需重新加入请联系主持人。', 'You were removed from the meeting. Contact the host to rejoin.')

export function assertHost({ part }: Seat): void {
  if (part !== 'HOST') throw domainError('NOT_HOST', '仅主持人可操作。', 'Only a host can do that.')
}

/** Gives the signed-in user a seat with their role. Locks the room, so that a second seat cannot escape a concurrent removal. */
export function enterRoom(outer: Context, secrets: Secrets, roomId: string, watches: boolean): Promise<z.output<typeof Given>> {
  const work = async (ctx: Context, room: Room) => {
    const role = await getRoomRole(ctx, room)
    assertRoomOpen(room)
    const { id: accountId, name } = ctx.account
    if (await ctx.find(sql`select from rooms.seat where ${belongsToRoom(room)} and account_id = ${accountId} and removed`))
      throw removedError()
    const part = watches ? 'WATCHER' : role
    const id = seatIdOf(room, accountId, part === 'WATCHER')
    await ctx.query(sql`
      ${insert('rooms.seat', { ...roomKey(room), id, accountId, name, part, since: ctx.now })}
      on conflict (county, room_id, id) do update set name = excluded.name, part = excluded.part`)
    if (part !== 'WATCHER') await answerRing(ctx, room)
    return { seatId: id, key: deriveRoomSecret(secrets, 'seat', room.id, id) }
  }
  return inRoom(outer, roomId, work, true)
}

export const seatIdOf = (room: Room, accountId: string, watches = false): string => uuidFromHash(hashOf([room.id, accountId, watches]))
