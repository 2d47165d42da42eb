/** Tells the members about a broadcast, and its organisers on the day. */
import { holds, roleNames } from '#contract/roles'
import { addJob, type Context, notifyAll, Scope, sql, type TableRow, type TaskSource, isUsablePostSql } from '#platform'
import { dayOf } from '#rules'
import { broadcastsWithOrganisation } from './audience.ts'

const organisationsPerBatch = 100
const partyRoles = roleNames.filter((role) => holds(role, 'read:gathering'))

type Announced = Pick<TableRow<'live.broadcast'>, 'id' | 'title' | 'speaker' | 'state' | 'startsAt'>

const formatMoment = (moment: string, locale: string, options: Intl.DateTimeFormatOptions): string =>
  new Date(moment).toLocaleString(locale, { timeZone: 'Asia/Shanghai', hour: '2-digit', minute: '2-digit', ...options })

/** Queues the notification of the broadcast's current time or its cancellation. @param after the path of the last notified organisation */
export const queueNotifications = (ctx: Context, id: string, after = ''): Promise<void> => addJob(ctx, 'live.notifyMembers', { id, after })

/** Notifies one batch of organisations and queues the next, because a province has 150,000. */
export async function notifyMembers(ctx: Context, id: string, after: string): Promise<void> {
  const { title, speaker, state, startsAt, path, name } = await ctx.get(sql<Announced & { path: string; name: string }>`
    select b.title, b.speaker, b.state, b.starts_at, o.path, o.short_name as name from ${broadcastsWithOrganisation} where b.id = ${id}`)
  if (state === 'ENDED' || state === 'CUT_OFF') return
  const organisations = await ctx.query(sql<{ id: string; path: string }>`
    select id, path from organisations.organisation
    where ${new Scope(path).covers(sql`path`)} and path > ${after} order by path limit ${organisationsPerBatch}`)
  const recipients = await ctx.query(sql<{ accountId: string }>`
    select distinct p.account_id from platform.post p
    where p.node_id = any(${organisations.map((each) => each.id)}::uuid[]) and p.role = any(${partyRoles}::text[]) and ${isUsablePostSql}`)
  const when = (locale: string) => formatMoment(startsAt, locale, { month: 'long', day: 'numeric' })
  const isCancelled = state === 'CANCELLED'
  await notifyAll(ctx, recipients, {
    kind: 'live.announced',
    title: isCancelled
      ? { zh: `直播已取消：${title}`, en: `Cancelled: ${title}` }
      : { zh: `直播预告：${title}`, en: `Live soon: ${title}` },
    body: { zh: `时间：${when('zh-CN')}，主讲人：${speaker}。`, en: `Time: ${when('en-GB')}. Speaker: ${speaker}.` },
    because: { zh: `您所在的党组织在${name}的直播范围内。`, en: `Your organisation is in the audience of ${name}.` },
    href: `/live/${id}`,
    once: `live ${id}:${isCancelled ? 'cancelled' : startsAt}`,
    insteadOf: `live ${id}`,
  })
  const last = organisations[organisationsPerBatch - 1]
  if (last !== undefined) await queueNotifications(ctx, id, last.path)
}

/** The organisation's publishers have a task from the planned day until the broadcast ends. */
export const broadcastTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'publish:study')) return []
  const broadcasts = await ctx.query(sql<Announced>`
    select id, title, speaker, state, starts_at from live.broadcast
    where organisation_id = ${post.node.id} and state in ('SCHEDULED', 'LIVE')
      and (state = 'LIVE' or (starts_at at time zone 'Asia/Shanghai')::date <= platform.today())`)
  return broadcasts.map(({ id, title, speaker, state, startsAt }) => ({
    key: `live ${id}`,
    kind: 'live.broadcast',
    title:
      state === 'LIVE' ? { zh: `直播中：${title}`, en: `On air: ${title}` } : { zh: `今日直播：${title}`, en: `Broadcast today: ${title}` },
    note: { zh: `主讲人：${speaker}`, en: `Speaker: ${speaker}` },
    act: { zh: '进入直播间', en: 'Open the studio' },
    href: `/console/live?broadcast=${id}`,
    postId: post.id,
    since: dayOf(new Date(startsAt)),
    due: dayOf(new Date(startsAt)),
    time: formatMoment(startsAt, 'en-GB', {}),
  }))
}
