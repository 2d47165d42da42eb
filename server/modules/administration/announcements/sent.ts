/** What the sending organisation reads. Superiors do not see a subordinate's announcements. */
import type { listSentAnnouncements } from '#contract/administration/announcements'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { findNodes } from '#modules/directory/organisations'
import { type Context, listPage, newestFirst, sql } from '#platform'
import { countReceipts } from './receipts.ts'
import type { Announcement, Sent } from './rows.ts'

type Page = ReturnsOf<typeof listSentAnnouncements>
type Row = Omit<Page['items'][number], 'totals'> & Pick<Announcement, 'originalId' | 'audience'>

/** Counting a province's signatures for every row would make the list slow. */
const maxCountedInList = 5000

const columns = sql<Row>`
  a.id, a.original_id, a.audience, a.state, a.send_at, a.reached, a.withdrawal_reason, a.id <> a.original_id as is_forward,
  original.title, original.sender_name as issuer_name, original.due_on, original.corrections, original.allows_forwarding,
  exists (select from announcements.delivery d where d.announcement_id = a.id) as is_delivering`
const withOriginal = sql`announcements.announcement a join announcements.announcement original on original.id = a.original_id`

/** SQL: may the sender of `a` read the content? A withdrawn forward gives no access to it. */
export const senderMayReadSql = sql`(a.id = a.original_id or a.state = 'SENT')`

/** Gets an announcement or forward of the caller's organisation. @throws DomainError NOT_FOUND */
export async function getSent(ctx: Context, id: string, canSendSms: boolean): Promise<Sent> {
  const { originalId, ...row } = await ctx.get(sql<Omit<Sent, 'totals' | 'organisations'> & { originalId: string }>`
    select ${columns}, a.note, a.version, original.send_at as issued_at,
      case when ${senderMayReadSql} then original.text else '' end as text,
      case when ${senderMayReadSql} then original.files else '[]' end as files
    from ${withOriginal} where a.id = ${id} and a.organisation_id = ${ctx.post.node.id}`)
  const organisations = (await findNodes(ctx, row.audience.organisationIds)).map((node) => ({ id: node.id, name: node.name }))
  return { ...row, organisations, totals: await countReceipts(ctx, { ...row, originalId }, canSendSms) }
}

/** Lists the announcements and forwards of the caller's organisation, newest first. */
export async function listSent(ctx: Context, query: QueryOf<typeof listSentAnnouncements>, canSendSms: boolean): Promise<Page> {
  const page = await listPage(ctx, query, {
    columns,
    from: withOriginal,
    where: sql`a.organisation_id = ${ctx.post.node.id}`,
    filters: { state: sql`a.state` },
    search: { texts: [sql`original.title`] },
    order: newestFirst(sql`a.created_at`, sql`a.id`),
    sorts: { title: ['text', sql`original.title`], sendAt: ['moment', sql`a.send_at`], dueOn: ['day', sql`original.due_on`] },
  })
  const counted = page.items.map(async ({ originalId, audience, ...row }) => ({
    ...row,
    totals: row.reached > maxCountedInList ? null : await countReceipts(ctx, { id: row.id, originalId, audience }, canSendSms),
  }))
  return { ...page, items: await Promise.all(counted) }
}
