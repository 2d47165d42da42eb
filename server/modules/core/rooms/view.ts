/** Builds a participant's view of a room, and the participant list for the module that owns it. */
import type { z } from 'zod'
import type { RoomPerson, RoomView } from '#contract/core/rooms'
import { type Context, type Services, sql } from '#platform'
import { linkOf } from './invitations.ts'
import { rungIn } from './rings.ts'
import { keptMonths, of, type Room } from './room.ts'
import { type Seat, seatColumns } from './seats.ts'

type View = z.output<typeof RoomView>
export type InRoom = z.output<typeof RoomPerson> & { accountId: string | null }

/** Lists everyone admitted, in order of admission, with their connection times in this room. */
export async function peopleIn(ctx: Context, room: Room): Promise<InRoom[]> {
  const [seats, spans] = await Promise.all([
    ctx.query(sql<Seat>`select ${seatColumns} from rooms.seat where ${of(room)} order by since, id`),
    ctx.query(sql<{ seatId: string; from: string; until: string | null }>`
      select seat_id, came_at as "from", coalesce(went_at, ${room.endedAt}) as until from rooms.span where ${of(room)} order by came_at`),
  ])
  return seats.map(({ id, since: _since, ...seat }) => {
    const own = spans.filter(({ seatId }) => seatId === id).map(({ from, until }) => ({ from, until }))
    return { seatId: id, ...seat, here: own.some(({ until }) => until === null), spans: own }
  })
}

const mostMessages = 300

export async function view(ctx: Context, services: Services, room: Room, me: Seat): Promise<View> {
  const head = { id: room.id, title: room.title, isCall: room.kind === 'call', keptMonths: keptMonths() }
  if (me.removed || room.endedAt !== null)
    return {
      ...head,
      state: room.endedAt === null ? 'REMOVED' : 'ENDED',
      people: [],
      rung: [],
      messages: [],
      recording: null,
      shown: null,
      invitations: [],
    }
  const people = await peopleIn(ctx, room)
  const mine = people.find(({ seatId }) => seatId === me.id)
  // Guests must not read along invisibly. A disconnected guest sees only the messages up to when they left, and their own.
  const isAway = me.part === 'GUEST' && mine?.here !== true
  const [rung, messages, shown, invitations] = await Promise.all([
    rungIn(ctx, room),
    ctx.query(sql<Omit<View['messages'][number], 'name'>>`
      select id, at, seat_id, text from rooms.message where ${of(room)} ${me.part === 'GUEST' ? sql`and at >= ${me.since}` : sql``}
        ${isAway ? sql`and (seat_id = ${me.id} or at <= ${mine?.spans.at(-1)?.until ?? null})` : sql``}
      order by at desc, id limit ${mostMessages}`),
    ctx.find(
      sql<
        NonNullable<View['shown']>
      >`select id as "pictureId", seat_id, by_name from rooms.picture where ${of(room)} and id = ${room.shownId}`,
    ),
    me.part === 'HOST'
      ? ctx.query(
          sql<{
            id: string
            until: string
          }>`select id, until from rooms.invitation where ${of(room)} and until > ${ctx.now} order by until`,
        )
      : [],
  ])
  const nameOf = (seatId: string | null) => people.find((person) => person.seatId === seatId)?.name ?? ''
  // A guest sees only the participants who are connected now.
  const seen = me.part === 'GUEST' ? people.filter(({ here, seatId }) => here || seatId === me.id) : people
  return {
    ...head,
    state: 'OPEN',
    people: seen.map(({ accountId: _accountId, ...person }) => (me.part === 'GUEST' ? { ...person, spans: [] } : person)),
    rung: rung.filter(({ state }) => state !== 'ANSWERED'),
    messages: messages.toReversed().map((message) => ({ ...message, name: nameOf(message.seatId) })),
    recording: room.recordingSince === null ? null : { since: room.recordingSince, byName: nameOf(room.recordingSeatId) },
    shown: isAway ? null : (shown ?? null),
    invitations: invitations.map((invitation) => ({ ...invitation, url: linkOf(services, room, invitation.id) })),
  }
}
