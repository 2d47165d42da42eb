/** The webhook outbox. Deliveries are stored here and sent by webhooks.ts. Neither file depends on the content of the events. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partners'
import { holds } from '#contract/roles'
import { addJob, type Context, insert, type Job, listPage, newestFirst, type Node, sql, type TaskSource } from '#platform'

export interface Delivery {
  /** The partner's county. */
  county: string
  id: string
  partnerId: string
  type: (typeof contract.deliveryTypes)[number]
  subject: string
  /** Ids and codes only, because it is stored unencrypted and remains after the case is erased. */
  data: Record<string, unknown>
  madeAt: string
}

/** SQL condition: partner `p` is not revoked and its agency is not closed. */
export const isActivePartner = sql`(p.key_hash is not null and exists (select from agencies.agency g where g.id = p.agency_id and g.closed_on is null))`
/** SQL condition: partner `p` is active and has a webhook URL. */
export const hasWebhook = sql`(${isActivePartner} and p.webhook <> '')`

const queueDeliveryJob = (ctx: Context) => addJob(ctx, 'partners.deliver', {}, { key: 'partners.deliver' })

/** Queues deliveries. Idempotent by id. */
export async function putDeliveries(ctx: Context, deliveries: readonly Delivery[]): Promise<void> {
  if (deliveries.length === 0) return
  const rows = deliveries.map((one) => ({ ...one, nextAt: ctx.now }))
  await ctx.query(sql`${insert('partners.delivery', rows)} on conflict do nothing`)
  await queueDeliveryJob(ctx)
}

const belongsToPartner = (node: Node, partnerId: string) =>
  sql`county = ${node.county} and partner_id = (select p.id from partners.partner p where p.id = ${partnerId} and p.agency_id = ${node.id})`

export const listDeliveries = (
  ctx: Context,
  node: Node,
  partnerId: string,
  query: QueryOf<typeof contract.listDeliveries>,
): Promise<ReturnsOf<typeof contract.listDeliveries>> =>
  listPage(ctx, query, {
    columns: sql`id, type, subject, made_at, state, attempts, failure, status`,
    from: sql`partners.delivery`,
    where: belongsToPartner(node, partnerId),
    filters: { state: sql`state` },
    order: newestFirst(sql`made_at`, sql`id`),
  })

/** Requeues one delivery, or all undelivered ones, for immediate sending. They keep their ids and the attempt count restarts. */
export async function requeueDeliveries(ctx: Context, node: Node, partnerId: string, id?: string): Promise<{ count: number }> {
  const { length: count } = await ctx.query(sql`
    update partners.delivery set state = 'WAITING', attempts = 0, failure = null, status = null, next_at = ${ctx.now}
    where ${belongsToPartner(node, partnerId)} and ${id === undefined ? sql`state <> 'DELIVERED'` : sql`id = ${id}`} returning id`)
  await queueDeliveryJob(ctx)
  ctx.happened('partners.delivery.replayed', node, partnerId, { rows: count })
  return { count }
}

/** Gives the agency's head a task for each partner that has dead letters to replay. */
export const listDeadLetterTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'change:agency', true)) return []
  const dead = await ctx.query(sql<{ id: string; name: string; count: number }>`
    select p.id, p.name, count(*)::int from partners.partner p join partners.delivery d on d.county = ${post.node.county} and d.partner_id = p.id and d.state = 'DEAD'
    where p.agency_id = ${post.node.id} and ${hasWebhook} group by 1, 2`)
  return dead.map(({ id, name, count }) => ({
    key: id,
    kind: 'partners.dead',
    title: { zh: `${count}条消息未送达${name}`, en: `${count} messages have not reached ${name}` },
    note: {
      zh: '已停止自动重试，请在对方系统恢复后重新推送。',
      en: 'Automatic retries have stopped. Resend when the system is available.',
    },
    act: { zh: '重新推送', en: 'Resend' },
    href: '/console/partners',
    postId: post.id,
    since: null,
    due: null,
  }))
}

const retentionDays = 30
const purgeBatchSize = 5000

/** Purges old delivered rows nightly at 03:25 Asia/Shanghai. Undelivered rows are kept. */
export const purgeDeliveriesJob: Job = {
  name: 'partners.forgetOld',
  cron: '25 19 * * *',
  async work(ctx) {
    const deleted = await ctx.query(sql`
      delete from partners.delivery where (county, id) in (
        select county, id from partners.delivery where state = 'DELIVERED' and next_at < platform.today() - ${retentionDays}::int limit ${purgeBatchSize}) returning id`)
    return deleted.length === purgeBatchSize ? 'again' : undefined
  },
}
