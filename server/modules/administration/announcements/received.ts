/** What recipients read and sign. Access follows the posts held today. Reading writes nothing, not even an audit row. */
import type { getReceivedAnnouncement, listReceivedAnnouncements } from '#contract/administration/announcements'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { holds, isOffice, ofMembership } from '#contract/roles'
import { type Context, domainError, listPage, type Post, type RawBuilder, sql } from '#platform'
import { selectAnnouncement } from './rows.ts'

type Page = ReturnsOf<typeof listReceivedAnnouncements>
export type ReceivedRow = Page['items'][number]

/** SQL: a condition on the rows of `selectReceived`. */
export const awaitsSignatureSql = sql`(post_id is not null and signed_at is null and withdrawal_reason is null)`

/**
 * SQL: one row for each original and organisation that these posts received. Officers also read what superiors send to their members.
 * @param originalId only this announcement
 */
export function selectReceived(posts: readonly Post[], originalId?: string): RawBuilder<ReceivedRow> {
  const held = posts
    .filter(({ role }) => !isOffice(role) || holds(role, 'send:announcement'))
    .map(({ id, role, node }) => ({ id, role, node: node.id, name: node.name, office: isOffice(role) }))
  const signs = sql`(p.office and r.must_sign and p.role = any(a.roles))`
  return sql<ReceivedRow>`
    select g.*, original.title, original.sender_name as issuer_name, original.due_on, original.allows_forwarding, original.send_at,
      case when g.withdrawal_reason is null then original.corrections else '[]' end as corrections, s.signed_at, s.signed_by_name as signed_by,
      (select f.id from announcements.announcement f
        where f.original_id = g.id and f.organisation_id = g.organisation_id and f.state = 'SENT' and g.post_id is not null
        order by f.created_at desc limit 1) as own_forward_id
    from (
      select r.original_id as id, r.organisation_id, p.name as organisation_name, min(a.send_at) as received_at,
        min(p.id) filter (where ${signs} and a.state = 'SENT') as post_id,
        case when bool_and(a.state = 'WITHDRAWN') then (array_agg(a.withdrawal_reason order by a.send_at))[1] end as withdrawal_reason,
        coalesce(jsonb_agg(distinct jsonb_build_object('name', a.sender_name, 'note', a.note))
          filter (where a.id <> a.original_id and a.state = 'SENT'), '[]') as forwards
      from jsonb_to_recordset(${JSON.stringify(held)}::jsonb) p (id text, role text, node uuid, name text, office boolean)
      join announcements.recipient r on r.organisation_id = p.node join announcements.announcement a on a.id = r.announcement_id
      where r.organisation_id = any(${held.map(({ node }) => node)}::uuid[])
        and ${originalId === undefined ? sql`true` : sql`r.original_id = ${originalId}`}
        and case when p.office then ${signs} or (a.roles && ${ofMembership}::text[] and a.organisation_id <> p.node) else p.role = any(a.roles) end
      group by r.original_id, r.organisation_id, p.name) g
    join announcements.announcement original on original.id = g.id
    left join announcements.receipt s on s.original_id = g.id and s.organisation_id = g.organisation_id and g.post_id is not null`
}

/** Returns the caller's posts at one organisation. */
export const postsAt = (ctx: Context, organisationId: string): Post[] =>
  ctx.account.posts.filter(({ node }) => node.id === organisationId.toLowerCase())

/** Lists what the caller received in any post: unsigned first, then newest first. */
export const listReceived = (ctx: Context, query: QueryOf<typeof listReceivedAnnouncements>): Promise<Page> =>
  listPage(ctx, query, {
    columns: sql<ReceivedRow>`*`,
    from: sql`(${selectReceived(ctx.account.posts)}) r`,
    where: query.unsigned === undefined ? sql`true` : awaitsSignatureSql,
    search: { names: [sql`issuer_name`], texts: [sql`title`] },
    order: sql`${awaitsSignatureSql} desc, received_at desc, id, organisation_id`,
    sorts: {
      title: ['text', sql`title`],
      issuerName: ['text', sql`issuer_name`],
      sendAt: ['moment', sql`send_at`],
      dueOn: ['day', sql`due_on`],
    },
  })

/** Gets a received announcement. A withdrawn one has no text or files. @throws DomainError NOT_FOUND */
export async function getReceived(ctx: Context, id: string, organisationId: string): Promise<ReturnsOf<typeof getReceivedAnnouncement>> {
  const row = await ctx.get(selectReceived(postsAt(ctx, organisationId), id))
  if (row.withdrawalReason !== null) return { ...row, text: '', files: [] }
  const { text, files } = await ctx.get(selectAnnouncement(id))
  return { ...row, text, files }
}

/**
 * Signs for an organisation. The first signature stays, and later ones change nothing.
 * @param posts the caller's posts at that organisation
 * @throws DomainError NOT_FOUND, NOT_ALLOWED if none of the posts was asked to sign, WRONG_STATE if it is withdrawn
 */
export async function signAnnouncement(ctx: Context, id: string, posts: readonly Post[]): Promise<void> {
  const { postId, withdrawalReason } = await ctx.get(selectReceived(posts, id))
  if (withdrawalReason !== null)
    throw domainError('WRONG_STATE', '该通知已撤回，无需办理。', 'This announcement was withdrawn. No action is needed.')
  const post = posts.find((each) => each.id === postId)
  if (post === undefined)
    throw domainError('NOT_ALLOWED', '该通知仅供您阅知，无需签收或转发。', 'This announcement is only for you to read.')
  const signed = await ctx.query(sql`
    insert into announcements.receipt as s (original_id, organisation_id, signed_at, signed_by_name)
    values (${id}, ${post.node.id}, ${ctx.now}, ${ctx.account.name})
    on conflict (original_id, organisation_id) do update set signed_at = excluded.signed_at, signed_by_name = excluded.signed_by_name
    where s.signed_at is null returning 1`)
  if (signed.length > 0) ctx.happened('announcements.announcement.signed', post.node, id, { by: { ...ctx.caller, post } })
}
