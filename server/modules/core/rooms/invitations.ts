/** A link that lets guests in without an account. The secret stands behind its `#`, which no server and no proxy is sent. */
import { domainError, type Context, DomainError, hashOf, idOf, insert, type Services, sql } from '#platform'
import { alignAfter, type Engine } from './engine.ts'
import { announce, happened, inRoom, keyOf, mustBeOpen, of, type Room } from './room.ts'
import { getSeat, removed, roomBySecret, type Seat, secretOf } from './seats.ts'

/** Of one room: links, and guests by one link. */
const most = { links: 20, guests: 30 }

export const linkOf = ({ secrets, origin }: Services, room: Room, id: string): string =>
  `${origin()}/invited/${id}#${secretOf(secrets, 'invitation', room.id, id)}`

export async function invite(ctx: Context, services: Services, room: Room, host: Seat, id: string, hours: number) {
  const made = await ctx.query(sql<{ id: string; until: string }>`select id, until from rooms.invitation where ${of(room)}`)
  const before = made.find((each) => each.id === id.toLowerCase())
  const until = before?.until ?? new Date(ctx.now.getTime() + hours * 3_600_000).toISOString()
  if (before === undefined) {
    if (made.length >= most.links) throw new DomainError('TOO_MANY_ATTEMPTS')
    await ctx.query(insert('rooms.invitation', { ...keyOf(room), id, byName: host.name, until }))
    await announce(ctx, room, { zh: `${host.name}生成了邀请链接。`, en: `${host.name} has made an invitation link.` })
    await happened(ctx, 'rooms.invitation.made', room)
  }
  return { url: linkOf(services, room, id), until }
}

/** Nobody comes by it any more, and those who came by it leave. */
export async function revoke(ctx: Context, services: Services, room: Room, id: string): Promise<void> {
  const ended = await ctx.query(
    sql`update rooms.invitation set until = ${ctx.now} where ${of(room)} and id = ${id} and until > ${ctx.now} returning 1`,
  )
  await ctx.query(sql`update rooms.seat set removed = true where ${of(room)} and invitation_id = ${id}`)
  if (ended.length > 0) await happened(ctx, 'rooms.invitation.revoked', room)
  await alignAfter(ctx, services, room)
}

/** A host has seen every link, so when one loses the right to be there, all end and their guests leave. */
export async function revokeAll(ctx: Context, engine: Engine, room: Room): Promise<void> {
  await ctx.query(sql`update rooms.invitation set until = least(until, ${ctx.now}) where ${of(room)}`)
  await ctx.query(sql`update rooms.seat set removed = true where ${of(room)} and part = 'GUEST'`)
  await alignAfter(ctx, engine, room)
}

const over = () =>
  domainError(
    'INVITATION_OVER',
    '这个邀请已过期或已作废，请向邀请您的人要一个新的。',
    'This invitation has expired or was revoked; ask for a new one.',
  )

/** Work of whoever holds a link that is good now, which is after any wait for the room: it may have been revoked meanwhile. */
export const invited = <T>(
  outer: Context,
  services: Services,
  id: string,
  work: (ctx: Context, room: Room, byName: string) => Promise<T>,
  changes = false,
) =>
  inRoom(
    outer,
    roomBySecret(outer, services.secrets, 'invitation', id),
    async (ctx, room) => {
      mustBeOpen(room)
      const good = await ctx.find(
        sql<{ byName: string }>`select by_name from rooms.invitation where ${of(room)} and id = ${id} and until > ${new Date()}`,
      )
      if (good === undefined) throw over()
      return work(ctx, room, good.byName)
    },
    changes,
  )

/** @param guestId made by the guest's device, and known to nobody else: the same guest has the same seat */
export const enterAsGuest = (outer: Context, services: Services, invitationId: string, guestId: string, name: string) => {
  const work = async (ctx: Context, room: Room) => {
    const id = idOf(hashOf([room.id, 'guest', invitationId.toLowerCase(), guestId]))
    const others = await ctx.query(sql`select from rooms.seat where ${of(room)} and invitation_id = ${invitationId} and id <> ${id}`)
    if (others.length >= most.guests) throw over()
    await ctx.query(
      sql`${insert('rooms.seat', { ...keyOf(room), id, invitationId, name, part: 'GUEST', since: ctx.now })} on conflict do nothing`,
    )
    if ((await getSeat(ctx, room, id)).removed) throw removed()
    return { seatId: id, key: secretOf(services.secrets, 'seat', room.id, id) }
  }
  return invited(outer, services, invitationId, work, true)
}
