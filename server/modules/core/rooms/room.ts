/** A room, and the record it is of, which says who may enter. */
import { randomUUID } from 'node:crypto'
import type { RoomPart } from '#contract/core/rooms'
import { findPlaces } from '#modules/directory/agencies'
import { defineHook, domainError, type Context, DomainError, insert, type Node, type LocalizedText, sql } from '#platform'
import { count, nationalDefault } from '#rules'

export interface Room {
  county: string
  id: string
  organisationId: string
  kind: string
  subjectId: string
  title: string
  href: string
  endedAt: string | null
  recordingSince: string | null
  recordingSeatId: string | null
  shownId: string | null
}

/**
 * What the module that keeps a kind of record says of its rooms. It is asked about the signed-in person, in whatever post they happen to act: look at
 * `ctx.account.posts`, and do not count on a scope over the room's place.
 */
export interface RoomKind {
  /** Undefined: they may not enter. Whoever may, may also only watch. */
  partOf(ctx: Context, room: Room): Promise<Exclude<RoomPart, 'GUEST'> | undefined>
  /** May they look at its recordings and pictures? Everybody may look at those of themselves. */
  mayReview(ctx: Context, room: Room): Promise<boolean>
}

/** The access rules of each kind of room, keyed by `Room.kind`. */
export const roomKindsHook = defineHook<RoomKind>('rooms.kinds')

export const keptMonths = (): number => count('ROOM-KEEP', 'months', nationalDefault)

const columns = sql`county, id, organisation_id, kind, subject_id, title, href, ended_at, recording_since, recording_seat_id, shown_id`

export const findRoom = (ctx: Context, id: string): Promise<Room | undefined> =>
  ctx.find(sql<Room>`select ${columns} from rooms.room where id = ${id}`)

/** SQL: the rows of this room, in any of its tables. */
export const of = ({ county, id }: Room) => sql<boolean>`county = ${county} and room_id = ${id}`
export const keyOf = ({ county, id }: Room) => ({ county, roomId: id })
/** SQL: the room itself. */
export const itself = ({ county, id }: Room) => sql<boolean>`county = ${county} and id = ${id}`

/**
 * Work that sees the rows of this room; whether the caller may is settled before. One after the other on one `ctx`, never side by side.
 * @param changes others who change something in it wait
 * @throws DomainError NOT_FOUND
 */
export async function inRoom<T>(ctx: Context, id: string, work: (part: Context, room: Room) => Promise<T>, changes = false): Promise<T> {
  const room = await ctx.get(sql<Room>`select ${columns} from rooms.room where id = ${id} ${changes ? sql`for no key update` : sql``}`)
  return ctx.as({ ...ctx.caller, record: room.id }, (part) => work(part, room))
}

export interface Opening {
  /** That of its record, or made from it; no other room of any kind has it. */
  id: string
  at: Pick<Node, 'id' | 'county'>
  kind: string
  subjectId: string
  title: string
  /** The page on which it is entered, where a ring leads. Default: the room by itself. */
  href?: string
}

/** Opens a room; it costs nothing until somebody enters. One that is open takes the new title; one that has ended opens again, with all it had. */
export async function openRoom(ctx: Context, { id, at, kind, subjectId, title, href = `/rooms/${id}` }: Opening): Promise<void> {
  const before = await findRoom(ctx, id)
  if (before !== undefined && (before.kind !== kind || before.county !== at.county)) throw new DomainError('ID_TAKEN')
  await ctx.query(sql`
    ${insert('rooms.room', { county: at.county, id, organisationId: at.id, kind, subjectId, title, href, openedAt: ctx.now })}
    on conflict (county, id) do update set title = excluded.title, href = excluded.href, ended_at = null,
      opened_at = case when room.ended_at is null then room.opened_at else excluded.opened_at end`)
}

export function mustBeOpen({ endedAt }: Room): void {
  if (endedAt !== null) throw domainError('ROOM_ENDED', '这次视频已经结束。', 'This video room has ended.')
}

/** Says something to everybody in the room, and to who comes later. */
export const announce = (ctx: Context, room: Room, text: LocalizedText): Promise<unknown> =>
  ctx.query(insert('rooms.message', { ...keyOf(room), id: randomUUID(), at: ctx.now, text }))

/** Event and audit, at the place whose room it is. */
export async function happened(ctx: Context, type: string, room: Room): Promise<void> {
  const [place] = await findPlaces(ctx, [room.organisationId])
  if (place === undefined) throw new DomainError('NOT_FOUND')
  ctx.happened(type, place, room.id)
}
