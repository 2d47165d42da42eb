/** Coming in: a seat, and its key. The key is kept nowhere; it follows from room and seat by the keys of the platform. */
import { timingSafeEqual } from 'node:crypto'
import type { z } from 'zod'
import type { RoomPart, Seat as Given } from '#contract/core/rooms'
import { domainError, type Context, DomainError, hashOf, idOf, insert, isId, type Secrets, sql } from '#platform'
import { answer } from './rings.ts'
import { inRoom, keyOf, mustBeOpen, of, type Room, roomKindsHook } from './room.ts'

export interface Seat {
  id: string
  accountId: string | null
  name: string
  part: RoomPart
  since: string
  consents: boolean | null
  removed: boolean
}

type Opens = 'seat' | 'invitation'

export const secretOf = (secrets: Secrets, opens: Opens, roomId: string, id: string): string =>
  `${roomId}.${secrets.passing(`room-${opens}`, `${roomId} ${id.toLowerCase()}`).toString('base64url')}`

/** The room of this seat or invitation, if the caller holds its secret. Too long to be guessed, so tries are not counted. @throws DomainError NOT_FOUND */
export function roomBySecret({ caller }: Context, secrets: Secrets, opens: Opens, id: string): string {
  const [roomId = ''] = (caller.secret ?? '').split('.')
  if (isId(roomId) && timingSafeEqual(hashOf(caller.secret), hashOf(secretOf(secrets, opens, roomId, id)))) return roomId
  throw new DomainError('NOT_FOUND', {
    sentence: {
      zh: '这个链接不对或不完整，请向邀请您的人再要一次。',
      en: 'This link is wrong or incomplete; ask whoever invited you for it again.',
    },
  })
}

export const seatColumns = sql`id, account_id, name, part, since, consents, removed`

export const getSeat = (ctx: Context, room: Room, id: string): Promise<Seat> =>
  ctx.get(sql<Seat>`select ${seatColumns} from rooms.seat where ${of(room)} and id = ${id}`)

/** SQL: is this row of `rooms.seat` in its room now? */
export const isHere = sql<boolean>`exists (
  select from rooms.span s where s.county = seat.county and s.room_id = seat.room_id and s.seat_id = seat.id and s.went_at is null)`

export const isThere = async (ctx: Context, room: Room, { id }: Seat): Promise<boolean> =>
  (await ctx.find(sql`select from rooms.seat where ${of(room)} and id = ${id} and ${isHere}`)) !== undefined

/** What the signed-in person is in this room now. @throws DomainError NOT_FOUND, as if there were no such room */
export async function partOf(ctx: Context, room: Room) {
  const may = await ctx.hooks.find(roomKindsHook, room.kind)?.partOf(ctx, room)
  if (may === undefined) throw new DomainError('NOT_FOUND')
  return may
}

/**
 * Work of whoever holds the key of this seat. That of somebody with an account serves only while they are signed in, and as the record of the room says
 * now; a guest acts as nobody, whoever is signed in on that device.
 */
export function atSeat<T>(
  outer: Context,
  secrets: Secrets,
  seatId: string,
  work: (ctx: Context, room: Room, seat: Seat) => Promise<T>,
  changes: boolean,
): Promise<T> {
  const seated = async (ctx: Context, room: Room) => {
    const seat = await getSeat(ctx, room, seatId)
    if (seat.accountId === null) return ctx.as({ ...ctx.caller, account: null, post: null }, (part) => work(part, room, seat))
    if (seat.accountId !== ctx.account.id) throw new DomainError('NOT_FOUND')
    if (seat.removed || room.endedAt !== null) return work(ctx, room, seat)
    const may = await partOf(ctx, room)
    const part = seat.part === 'WATCHER' ? seat.part : may
    if (part !== seat.part) await ctx.query(sql`update rooms.seat set part = ${part} where ${of(room)} and id = ${seat.id}`)
    return work(ctx, room, { ...seat, part })
  }
  return inRoom(outer, roomBySecret(outer, secrets, 'seat', seatId), seated, changes)
}

export const removed = (): DomainError =>
  domainError('REMOVED', '主持人已请您离开。要再进来，请联系主持人。', 'The host has removed you. To come in again, ask the host.')

export function mustHost({ part }: Seat): void {
  if (part !== 'HOST') throw domainError('NOT_HOST', '这件事只有主持人能做。', 'Only a host can do that.')
}

/** Seats the signed-in person as the record of the room says. The room is held, or a second seat could slip past a removal. */
export function enter(outer: Context, secrets: Secrets, roomId: string, watches: boolean): Promise<z.output<typeof Given>> {
  const work = async (ctx: Context, room: Room) => {
    const may = await partOf(ctx, room)
    mustBeOpen(room)
    const { id: accountId, name } = ctx.account
    if (await ctx.find(sql`select from rooms.seat where ${of(room)} and account_id = ${accountId} and removed`)) throw removed()
    const part = watches ? 'WATCHER' : may
    const id = seatIdOf(room, accountId, part === 'WATCHER')
    await ctx.query(sql`
      ${insert('rooms.seat', { ...keyOf(room), id, accountId, name, part, since: ctx.now })}
      on conflict (county, room_id, id) do update set name = excluded.name, part = excluded.part`)
    if (part !== 'WATCHER') await answer(ctx, room)
    return { seatId: id, key: secretOf(secrets, 'seat', room.id, id) }
  }
  return inRoom(outer, roomId, work, true)
}

export const seatIdOf = (room: Room, accountId: string, watches = false): string => idOf(hashOf([room.id, accountId, watches]))
