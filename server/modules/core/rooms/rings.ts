/** Ringing somebody into a room: at once where the app is open, by push where it is not, and on 今天 while they are waited for. */
import type { z } from 'zod'
import type { Ring, RoomView } from '#contract/core/rooms'
import {
  addJob,
  type Channel,
  type Context,
  type Job,
  put,
  sendAtOnce,
  type Services,
  sql,
  type Task,
  notifyAll,
  transact,
} from '#platform'
import { findRoom, keyOf, mustBeOpen, of, type Room } from './room.ts'

const ringSeconds = 60
/** Whoever rang may well wait longer than it rings. */
const waitedMinutes = 30

const since = (ctx: Context, seconds: number) => new Date(ctx.now.getTime() - seconds * 1000)

/**
 * Rings these people in the caller's name. It lets nobody in: that is for the record the room is of. Those for whom it rings already are left alone.
 * @param whom who is meant, as the caller reads it: a person, or a branch. When one of these accounts answers, it stops for the others.
 * @throws DomainError ROOM_ENDED
 */
export async function ringInto(ctx: Context, room: Room, accountIds: readonly string[], whom: string): Promise<void> {
  mustBeOpen(room)
  const ringing = await ctx.query(sql<{ accountId: string }>`
    select account_id from rooms.ring where ${of(room)} and state = 'RINGING' and at > ${since(ctx, ringSeconds)}`)
  const people = [...new Set(accountIds)].filter((id) => !ringing.some(({ accountId }) => accountId === id))
  if (people.length === 0) return
  const { account, post } = ctx.caller
  const byName = [post?.node.name, account?.name].filter(Boolean).join(' ')
  const rings = people.map((accountId) => ({ ...keyOf(room), accountId, whom, byName, at: ctx.now, state: 'RINGING' }))
  await ctx.query(put('rooms.ring', ['county', 'roomId', 'accountId'], rings))
  await notifyAll(ctx, people, {
    kind: 'rooms.called',
    title: { zh: `${byName}视频呼叫您`, en: `${byName} called you by video` },
    body: { zh: room.title, en: room.title },
    because: { zh: `呼叫的是${whom}。`, en: `The call was for ${whom}.` },
    href: room.href,
    once: `rooms.called:${room.id}:${ctx.now.getTime()}`,
    insteadOf: `rooms.called:${room.id}`,
  })
  await addJob(ctx, 'rooms.wake', { id: room.id, people })
}

/** The caller has come: it stops for them, and for all who were rung as the same. */
export const answer = (ctx: Context, room: Room): Promise<unknown> =>
  ctx.query(sql`
    update rooms.ring set state = 'ANSWERED' where ${of(room)} and state <> 'ANSWERED'
      and whom in (select whom from rooms.ring where ${of(room)} and account_id = ${ctx.account.id})`)

/** @returns did it ring for the caller? */
export const decline = async (ctx: Context, room: Room): Promise<boolean> =>
  (await ctx.find(sql`
    update rooms.ring set state = 'DECLINED' where ${of(room)} and account_id = ${ctx.account.id} and state = 'RINGING' returning 1`)) !==
  undefined

/** Nobody waits for those who were rung any more. */
export const stopRinging = (ctx: Context, room: Room): Promise<unknown> =>
  ctx.query(sql`update rooms.ring set state = 'MISSED' where ${of(room)} and state = 'RINGING'`)

/** How it stands with each who was meant: it rings while it rings for any of them. */
export const rungIn = (ctx: Context, room: Room): Promise<z.output<typeof RoomView>['rung']> =>
  ctx.query(sql<z.output<typeof RoomView>['rung'][number]>`
    select whom, case when bool_or(state = 'RINGING' and at > ${since(ctx, ringSeconds)}) then 'RINGING' when bool_or(state = 'ANSWERED') then 'ANSWERED'
      when bool_or(state = 'DECLINED') then 'DECLINED' else 'MISSED' end as state
    from rooms.ring where ${of(room)} group by whom order by min(at), whom`)

type Ringing = z.output<typeof Ring> & { accountId: string }

const unanswered = (ctx: Context, seconds: number, accountId?: string) =>
  ctx.query(sql<Ringing>`
    select g.account_id, g.room_id, r.title, g.by_name, r.href from rooms.ring g join rooms.room r on r.county = g.county and r.id = g.room_id
    where g.at > ${since(ctx, seconds)} and g.state = 'RINGING' and r.ended_at is null
      ${accountId === undefined ? sql`` : sql`and g.account_id = ${accountId}`} order by g.at, g.room_id`)

export async function toAnswer(ctx: Context): Promise<Task[]> {
  if (ctx.caller.post !== null) return []
  return (await unanswered(ctx, waitedMinutes * 60, ctx.account.id)).map(({ roomId, title, byName, href }) => ({
    key: `rooms.answer:${roomId}`,
    kind: 'rooms.answer',
    title: { zh: `${byName}在视频里等您`, en: `${byName} is waiting for you by video` },
    note: { zh: title, en: title },
    act: { zh: '接听', en: 'Answer' },
    href,
    postId: null,
    since: null,
    due: null,
    grave: { zh: '来电', en: 'Call' },
  }))
}

/** A job that runs late wakes nobody for whom it no longer rings. */
export const wakeJob = ({ digests }: Services): Job => ({
  name: 'rooms.wake',
  async steps(within, { id, people }) {
    const [room, ringing] = await within((ctx) => Promise.all([findRoom(ctx, String(id)), unanswered(ctx, ringSeconds)]))
    const still = ringing.filter(({ roomId, accountId }) => roomId === id && (people as string[]).includes(accountId))
    if (room === undefined) return
    const accountIds = still.map(({ accountId }) => accountId)
    await sendAtOnce(within, digests, accountIds, { title: { zh: room.title, en: room.title }, href: room.href })
  },
})

const lookMilliseconds = 700

/** Tells open apps for whom it rings. However many listen, a process asks the database one question, and none while nobody does. */
export function bells({ pool, log }: Services): (accountId: string, channel: Channel) => void {
  const listeners = new Set<{ accountId: string; channel: Channel; told?: string }>()
  let isLooking = false
  async function look(): Promise<void> {
    isLooking = listeners.size > 0
    if (!isLooking) return
    try {
      const ringing = Map.groupBy(
        await transact(pool, (ctx) => unanswered(ctx, ringSeconds), { reads: true }),
        ({ accountId }) => accountId,
      )
      for (const listener of listeners) {
        const items = (ringing.get(listener.accountId) ?? []).map(({ accountId: _accountId, ...ring }) => ring)
        const now = items.map(({ roomId }) => roomId).join()
        if (now !== listener.told) listener.channel.send('0', 'rings', { items })
        listener.told = now
      }
    } catch (error) {
      log.warn({ error }, 'rings were not read')
    }
    setTimeout(() => void look(), lookMilliseconds).unref()
  }
  return (accountId, channel) => {
    const listener = { accountId, channel }
    listeners.add(listener)
    channel.closed.addEventListener('abort', () => listeners.delete(listener))
    if (!isLooking) void look()
  }
}
