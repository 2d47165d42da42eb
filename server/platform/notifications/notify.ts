/** Notifications: a deduplicated inbox and at most one digest a day, never at night. Users can mute each kind. */
import { randomUUID } from 'node:crypto'
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { FairQueue } from '../load/fairQueue.ts'
import type { LocalizedText } from '../runtime/errors.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { insert, relation } from '../db/rows.ts'

export interface Notice {
  accountId: string
  /** The category, for muting: `module.kind`. */
  kind: string
  title: LocalizedText
  body: LocalizedText
  /** One sentence on why the recipient gets this notification. */
  because: LocalizedText
  href: string
  /** Deduplication key, per recipient. */
  once: string
  /** Replaces earlier notifications with this key or its sub-keys (`key:…`), so that repeated changes leave one inbox entry. */
  insteadOf?: string
  /** Delivered even if the recipient muted the kind. Set by `notifyUrgently`. */
  isUrgent?: true
}

/** Delivers the daily digest (Web Push, SMS). The inbox itself needs no gateway. */
export interface DigestGateway {
  /** @param items what is new since the last digest, at most 20 titles */
  send(
    accountId: string,
    items: { title: LocalizedText; href: string }[],
    within: RunInTransaction,
    options?: DeliveryOptions,
  ): Promise<DeliveryResult | void>
  /** Replaces `send`, for a gateway that combines recipients. @returns one result for each, in order */
  sendAll?(
    recipients: readonly Recipient[],
    within: RunInTransaction,
    options: DeliveryOptions,
  ): Promise<PromiseSettledResult<DeliveryResult>[]>
}

export interface Recipient {
  accountId: string
  items: readonly { href: string }[]
  /** A notification has waited more than a day for its digest. */
  isOverdue?: boolean
}

export interface DeliveryOptions {
  /** The notification has its own SMS, so the digest's is left out. */
  hasOwnSms?: boolean
  /** The daily digest, which can wait for a later run. Default: an urgent message. */
  isDigest?: boolean
}

/** The delivery result that is stored after a digest is sent. */
export interface DeliveryResult {
  /** The text message that was sent. */
  message?: string
  /** Devices whose subscription the push service no longer knows. */
  gone?: readonly string[]
}

/** Quiet hours, Asia/Shanghai: nothing is sent before 08:00 or from 20:00 on. */
const firstHour = 8
const lastHour = 20
const dayMilliseconds = 86_400_000
const shanghaiOffsetMilliseconds = 8 * 3_600_000

/** Is this moment inside 08:00–20:00 in Asia/Shanghai? */
export function isOutsideQuietHours(now: Date): boolean {
  const hour = (now.getUTCHours() + 8) % 24
  return hour >= firstHour && hour < lastHour
}

/**
 * SQL: did this account get a notification with this key, even one that has expired? Both tables are read in one snapshot, so a key that
 * is expiring at this moment is found in one of them.
 */
export const wasNotifiedSql = (accountId: RawBuilder<unknown>, once: RawBuilder<unknown>): RawBuilder<boolean> => sql<boolean>`(coalesce(
  (select true from platform.notification sent where sent.account_id = ${accountId} and sent.once = ${once}),
  (select true from platform.expired_notification sent where sent.account_id = ${accountId} and sent.once = ${once}), false))`

/** Adds notifications to inboxes unless the recipient muted the kind or has died; idempotent. @returns how many were new */
export async function notify(ctx: Context, notices: readonly Notice[]): Promise<number> {
  if (notices.length === 0) return 0
  await deleteNotifications(
    ctx,
    notices.flatMap(({ accountId, insteadOf: once }) => (once === undefined ? [] : { accountId, once })),
    notices.map(({ once }) => once),
  )
  const withIds = notices.map((notice) => ({ ...notice, id: randomUUID() }))
  const urgentIds = withIds.flatMap(({ id, isUrgent }) => (isUrgent ? [id] : []))
  const newRows = withIds.map(({ insteadOf: _insteadOf, isUrgent: _isUrgent, ...row }) => row)
  const rows = await ctx.query(sql<{ id: string }>`
    insert into platform.notification (account_id, id, kind, title, body, because, href, once)
    select n.account_id, n.id, n.kind, n.title, n.body, n.because, n.href, n.once from ${relation('platform.notification', newRows)} n
    left join platform.notification_choice c on c.account_id = n.account_id
    where (n.kind <> all(coalesce(c.muted, '{}')) or n.id = any(${urgentIds}::uuid[]))
      and not ${wasNotifiedSql(sql`n.account_id`, sql`n.once`)}
      and (select a.is_deceased from platform.account a where a.id = n.account_id) is not true
    on conflict (account_id, once) do nothing returning id`)
  return rows.length
}

/**
 * Deletes these recipients' notifications with these keys or their sub-keys. The keys can then be used again, also those that had expired.
 * @param except sub-keys to keep
 */
export async function deleteNotifications(
  ctx: Context,
  old: readonly Pick<Notice, 'accountId' | 'once'>[],
  except: readonly string[] = [],
): Promise<void> {
  if (old.length === 0) return
  const matches = sql`
    n.account_id = old.account_id and (n.once = old.once or (starts_with(n.once, old.once || ':') and n.once <> all(${except}::text[])))`
  // The range lets the index skip the recipient's other expired keys: `;` follows `:`.
  await ctx.query(sql`
    with old as (select account_id, once from ${relation('platform.notification', old)} given),
    expired as (delete from platform.expired_notification n using old where ${matches} and n.once >= old.once and n.once < old.once || ';')
    delete from platform.notification n using old where ${matches}`)
}

/** Puts the same notification into the inbox of each of these people. */
export function notifyAll(
  ctx: Context,
  people: Iterable<string | { accountId: string }>,
  notice: Omit<Notice, 'accountId'>,
): Promise<number> {
  const notices = Array.from(people, (person) => ({ ...notice, accountId: typeof person === 'string' ? person : person.accountId }))
  return notify(ctx, notices)
}

/**
 * Removes the action requests with these keys from all inboxes, once any user has done the task. Applies only to kinds named `module.to…`.
 * @param except accounts that still have to act
 */
export async function retractNotifications(ctx: Context, once: readonly string[], except: readonly string[] = []): Promise<void> {
  if (once.length === 0) return
  await ctx.query(sql`
    delete from platform.notification where once = any(${once}::text[]) and kind like '%.to%' and account_id <> all(${except}::uuid[])`)
}

/** Recipients per batch, and concurrent sends. */
const digestBatchSize = 500
const digestConcurrency = 16

/** Limits how many recipients of a digest are served at once. Urgent messages do not wait. */
export function createSendQueue({ isDigest }: DeliveryOptions): FairQueue {
  const concurrency = isDigest === true ? digestConcurrency : Infinity
  return new FairQueue(concurrency, Infinity, concurrency)
}

interface Digest extends Recipient {
  ids: string[]
  items: { title: LocalizedText; href: string }[]
}

/** Sends the digests and stores the results. @returns the accounts for which the gateway failed */
async function deliver(
  within: RunInTransaction,
  gateway: DigestGateway,
  digests: readonly Digest[],
  options: DeliveryOptions,
): Promise<string[]> {
  if (digests.length === 0) return []
  const queue = createSendQueue(options)
  const results = await (gateway.sendAll?.(digests, within, options) ??
    Promise.allSettled(digests.map(({ accountId, items }) => queue.run('', () => gateway.send(accountId, items, within, options)))))
  const delivered = digests.flatMap((digest, n) => {
    const result = results[n]
    return result?.status === 'fulfilled' ? { ...digest, ...result.value } : []
  })
  await within((ctx) => recordDeliveries(ctx, delivered))
  return digests.filter((_digest, n) => results[n]?.status !== 'fulfilled').map(({ accountId }) => accountId)
}

/** Progress of a digest run, in account id order. */
export interface DigestCursor {
  after?: string | undefined
}

/**
 * Sends one batch of digests, in daytime only and once a day per recipient. If the gateway fails for a recipient, the next run retries. A
 * crash between sending and commit sends those digests twice.
 * @param cursor the same object for all batches of a run; it is reset when the run ends
 * @returns the number of recipients in this batch, 0 when the run has ended
 */
export async function sendDigests(within: RunInTransaction, gateway: DigestGateway, cursor: DigestCursor = {}): Promise<number> {
  const digests = await within((ctx) => listDueDigests(ctx, cursor.after))
  const missed = await deliver(within, gateway, digests, { isDigest: true })
  const hasMore = digests.length === digestBatchSize || missed.length === 0
  cursor.after = hasMore ? digests.at(-1)?.accountId : undefined
  return hasMore ? digests.length : 0
}

/**
 * Sends an urgent notification now, ignoring quiet hours and the daily digest. Call it from a job with `urgent: 'message'`.
 * @returns the accounts for which every channel failed
 */
export function trySendUrgently(
  within: RunInTransaction,
  gateway: DigestGateway,
  accountIds: readonly string[],
  item: Digest['items'][number],
  options: DeliveryOptions = {},
): Promise<string[]> {
  const digests = accountIds.map((accountId) => ({ accountId, ids: [], items: [item] }))
  return deliver(within, gateway, digests, options)
}

/** Sends once and ignores failures, for a message that is soon outdated, such as a ring. `notifyUrgently` retries. */
export async function sendUrgently(...args: Parameters<typeof trySendUrgently>): Promise<void> {
  await trySendUrgently(...args)
}

/** Recipients with new notifications and no digest yet today; none during quiet hours. */
async function listDueDigests(ctx: Context, after: string | undefined): Promise<Digest[]> {
  if (!isOutsideQuietHours(ctx.now)) return []
  const today = new Date(
    Math.floor((ctx.now.getTime() + shanghaiOffsetMilliseconds) / dayMilliseconds) * dayMilliseconds - shanghaiOffsetMilliseconds,
  )
  // No joins: with statistics from before a mass notification, the planner would nest three scans of the table.
  return ctx.query(sql<Digest>`
    select n.account_id, array_agg(n.id) as ids, (array_agg(jsonb_build_object('title', n.title, 'href', n.href) order by n.at desc))[1:20] as items,
      min(n.at) < ${new Date(ctx.now.getTime() - dayMilliseconds)} as is_overdue
    from platform.notification n
    where n.digested_at is null and n.read_at is null and ${after === undefined ? sql`true` : sql`n.account_id > ${after}`}
    group by n.account_id
    having (select c.digest from platform.notification_choice c where c.account_id = n.account_id) is not false
      and (select bool_or(d.digested_at >= ${today}) from platform.notification d where d.account_id = n.account_id) is not true
    order by n.account_id limit ${digestBatchSize}`)
}

async function recordDeliveries(ctx: Context, delivered: readonly (DeliveryResult & Digest)[]): Promise<void> {
  const notices = delivered.flatMap(({ accountId, ids }) => ids.map((id) => ({ accountId, id })))
  await ctx.query(sql`
    update platform.notification n set digested_at = ${ctx.now} from ${relation('platform.notification', notices)} told
    where n.account_id = told.account_id and n.id = told.id`)
  const messages = delivered.flatMap(({ accountId, message: body }) =>
    body === undefined ? [] : { accountId, id: randomUUID(), at: ctx.now, body },
  )
  await ctx.query(insert('platform.text_message', messages))
  const gone = delivered.flatMap(({ accountId, gone: devices = [] }) => devices.map((deviceId) => ({ accountId, deviceId })))
  if (gone.length > 0) {
    await ctx.query(sql`
      delete from platform.push_subscription s using ${relation('platform.push_subscription', gone)} gone
      where s.account_id = gone.account_id and s.device_id = gone.device_id`)
  }
}
