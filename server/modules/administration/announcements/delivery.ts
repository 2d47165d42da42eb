/**
 * Fans an announcement out to officers' inboxes, in batches of organisations. Each batch commits with its cursor, so a restart resumes.
 * Batches follow ids and not paths, which change when an organisation moves.
 */
import { signingRoles } from '#contract/administration/announcements'
import { findNode } from '#modules/directory/organisations'
import { addJob, type Context, type Notice, notifySelected, put, type RawBuilder, sql, isUsablePostSql } from '#platform'
import { resolveAudience } from './audience.ts'
import { selectRemindable } from './receipts.ts'
import { type Announcement, lockOriginal, receivedHref, selectAnnouncement } from './rows.ts'

export const deliveryJobName = 'announcements.deliver'
export const deliveryKinds = ['notice', 'correction', 'reminder', 'withdrawal'] as const
type DeliveryKind = (typeof deliveryKinds)[number]

interface Delivery {
  announcementId: string
  kind: DeliveryKind
  afterId: string
}

/** Organisations per batch. The first batch runs in the request, so a small audience has the notice at once. */
const batchSizes = { request: 500, job: 3000 }

/** An officer has one inbox entry for each announcement. These are the entries that each kind replaces. */
const replacedKinds: Record<DeliveryKind, readonly DeliveryKind[]> = {
  notice: ['withdrawal'],
  correction: deliveryKinds,
  reminder: deliveryKinds,
  withdrawal: ['notice', 'correction', 'reminder'],
}

/** Delivers the first batch and queues the rest. Call `lockOriginal` first. */
export async function startDelivery(ctx: Context, announcementId: string, kind: DeliveryKind): Promise<void> {
  const hasMore = await deliverBatch(ctx, { announcementId, kind, afterId: '00000000-0000-0000-0000-000000000000' }, batchSizes.request)
  if (hasMore) await addJob(ctx, deliveryJobName, {}, { key: deliveryJobName })
}

/** Delivers one batch of the delivery that has waited longest. @returns false if there was none */
export async function continueDelivery(ctx: Context): Promise<boolean> {
  const next = await ctx.find(sql<Delivery>`select * from announcements.delivery order by queued_at limit 1`)
  if (next === undefined) return false
  await lockOriginal(ctx, next.announcementId, 'key share')
  // Read it again: a second correction may have restarted it while this transaction waited for the lock.
  const delivery = await ctx.find(sql<Delivery>`
    select * from announcements.delivery where announcement_id = ${next.announcementId} and kind = ${next.kind} for update`)
  // A county and a province need different plans.
  await ctx.query(sql`set local plan_cache_mode = force_custom_plan`)
  if (delivery !== undefined) await deliverBatch(ctx, delivery, batchSizes.job)
  return true
}

/** @returns whether more batches remain */
async function deliverBatch(ctx: Context, { announcementId, kind, afterId }: Delivery, size: number): Promise<boolean> {
  const announcement = await ctx.get(selectAnnouncement(announcementId))
  const isObsolete = announcement.state === 'WITHDRAWN' && kind !== 'withdrawal'
  const batch = sql`where id > ${afterId} order by id limit ${size}`
  const ids = isObsolete ? [] : (await takeBatch(ctx, announcement, kind, batch)).map(({ id }) => id)
  if (ids.length > 0) await notifyOfficers(ctx, announcement, kind, kind === 'reminder' ? await markReminded(ctx, announcement, ids) : ids)
  const hasMore = ids.length === size
  await ctx.query(
    hasMore
      ? put('announcements.delivery', ['announcementId', 'kind'], { announcementId, kind, afterId: ids.at(-1), queuedAt: ctx.now })
      : sql`delete from announcements.delivery where announcement_id = ${announcementId} and kind = ${kind}`,
  )
  return hasMore
}

/** Returns the batch's organisations in id order. For a new notice, it also records them as recipients. */
async function takeBatch(
  ctx: Context,
  announcement: Announcement,
  kind: DeliveryKind,
  batch: RawBuilder<unknown>,
): Promise<{ id: string }[]> {
  const { id, originalId, organisationId, audience, state } = announcement
  if (kind === 'reminder') return ctx.query(sql<{ id: string }>`select id from (${selectRemindable(announcement)}) r ${batch}`)
  if (kind !== 'notice') {
    // Corrections and withdrawals also reach the recipients of forwards.
    return ctx.query(sql<{ id: string }>`
      select distinct id from (
        select r.id from announcements.announcement a, lateral (
          select id from (select organisation_id as id from announcements.recipient where announcement_id = a.id and must_sign) own ${batch}) r
        where a.original_id = ${originalId} and a.state = ${state} and a.roles && ${signingRoles}::text[]) reached ${batch}`)
  }
  const sender = await findNode(ctx, organisationId)
  if (sender === undefined) return []
  const { query } = await resolveAudience(ctx, sender, audience)
  return ctx.query(sql<{ id: string }>`
    with added as (
      insert into announcements.recipient (announcement_id, original_id, organisation_id, must_sign)
      select ${id}, ${originalId}, id, must_sign from (${query}) o ${batch} returning organisation_id as id),
    counted as (update announcements.announcement set reached = reached + (select count(*) from added) where id = ${id})
    select id from added order by id`)
}

/** @returns the organisations that no concurrent transaction has signed for or reminded */
async function markReminded(ctx: Context, { originalId }: Announcement, ids: readonly string[]): Promise<string[]> {
  const rows = await ctx.query(sql<{ organisationId: string }>`
    insert into announcements.receipt as s (original_id, organisation_id, reminded_on)
    select ${originalId}, unnest(${ids}::uuid[]), platform.today()
    on conflict (original_id, organisation_id) do update set reminded_on = excluded.reminded_on
    where s.signed_at is null and s.reminded_on < excluded.reminded_on returning organisation_id`)
  return rows.map(({ organisationId }) => organisationId)
}

/** Ordinary members get no inbox entry, because its read mark would record what they read. */
async function notifyOfficers(ctx: Context, announcement: Announcement, kind: DeliveryKind, ids: readonly string[]): Promise<void> {
  const original = await ctx.get(selectAnnouncement(announcement.originalId))
  // A withdrawal concerns only the officers who no longer have the notice from any level.
  const officers = sql`
    select officer.account_id, ${receivedHref(original.id, '')}::text || o.id as href, ${`announcement:${original.id}:`}::text || o.id as once
    from unnest(${ids}::uuid[]) o (id), lateral (
      select p.account_id from announcements.recipient r
      join announcements.announcement a on a.id = r.announcement_id
      join platform.post p on p.node_id = o.id and p.role = any(a.roles) and p.role = any(${signingRoles}::text[]) and ${isUsablePostSql}
      where r.organisation_id = o.id and r.original_id = ${original.id} and r.must_sign
      group by p.account_id having bool_or(a.state = 'SENT') = ${kind !== 'withdrawal'}
        and ${kind === 'notice' ? sql`bool_or(a.id = ${announcement.id})` : sql`true`}) officer`
  const because = { zh: '您的岗位是该通知的接收对象。', en: 'This announcement is addressed to your post.' }
  const notice = { kind: `announcements.${kind}`, because, ...describeDelivery(original, announcement, kind) }
  // A forward's note is new also to an officer who already has the notice.
  const hasNote = kind === 'notice' && announcement.note !== ''
  const replaces = (hasNote ? deliveryKinds : replacedKinds[kind]).map((each) => `announcements.${each}`)
  await notifySelected(ctx, officers, notice, replaces)
}

function describeDelivery({ title, corrections }: Announcement, sent: Announcement, kind: DeliveryKind): Pick<Notice, 'title' | 'body'> {
  const name = sent.senderName
  if (kind === 'notice' && sent.note !== '')
    return { title: { zh: title, en: title }, body: { zh: `${name}转发：${sent.note}`, en: `Forwarded by ${name}: ${sent.note}` } }
  if (kind === 'notice') return { title: { zh: title, en: title }, body: { zh: `来自${name}`, en: `From ${name}` } }
  if (kind === 'reminder')
    return { title: { zh: `签收提醒：${title}`, en: `Reminder to sign: ${title}` }, body: { zh: `来自${name}`, en: `From ${name}` } }
  const note = sent.withdrawalReason ?? corrections.at(-1)?.note ?? ''
  const [zh, en] = kind === 'correction' ? ['已更正', 'Corrected'] : ['已撤回', 'Withdrawn']
  return { title: { zh: `${zh}：${title}`, en: `${en}: ${title}` }, body: { zh: `${name}：${note}`, en: `${name}: ${note}` } }
}
