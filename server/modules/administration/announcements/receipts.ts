/** Which organisations have signed. One query feeds the totals, the list and the reminders. */
import type { listAnnouncementReceipts } from '#contract/administration/announcements'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { canSignInSql } from '#modules/core/staffing'
import { findNode } from '#modules/directory/organisations'
import { type Context, listPage, type RawBuilder, Scope, sql, validationError } from '#platform'
import { hasSignerSql } from './audience.ts'
import { type Announcement, selectOwn, type Sent } from './rows.ts'

type Page = ReturnsOf<typeof listAnnouncementReceipts>
type Source = Pick<Announcement, 'id' | 'originalId' | 'audience'>

/** An organisation that was dissolved or merged before signing owes no signature. */
const selectReceipts = ({ id, originalId, audience }: Source, canSignIn: RawBuilder<boolean>): RawBuilder<unknown> => sql`
  select r.organisation_id, o.short_name as name, o.parent_id, o.path, s.signed_at, s.signed_by_name as signed_by, s.reminded_on,
    case when s.signed_at is not null then 'SIGNED' when ${hasSignerSql(audience, canSignIn)} then 'PENDING' else 'UNSTAFFED' end as state
  from announcements.recipient r join organisations.organisation o on o.id = r.organisation_id
  -- The limit keeps this a lookup by key: the planner's statistics know nothing of a notice that was just sent.
  left join lateral (select * from announcements.receipt where original_id = ${originalId} and organisation_id = o.id limit 1) s on true
  where r.announcement_id = ${id} and r.must_sign and (o.dissolved_on is null or s.signed_at is not null)`

/** SQL: the `id` of each organisation that has a signer (activated or not), has not signed, and was not reminded today by any level. */
export const selectRemindable = (announcement: Source): RawBuilder<unknown> => sql`
  select organisation_id as id from (${selectReceipts(announcement, sql`true`)}) r
  where state = 'PENDING' and reminded_on is distinct from platform.today()`

/** Counts the rows of `listReceipts` by state. */
export async function countReceipts(ctx: Context, announcement: Source, canSendSms: boolean): Promise<Sent['totals']> {
  const rows = await ctx.query(sql<{ state: string; count: number }>`
    select state, count(*)::int as count from (${selectReceipts(announcement, canSignInSql(ctx, canSendSms))}) r group by state`)
  const countOf = (state: string): number => rows.find((row) => row.state === state)?.count ?? 0
  const [signed, pending, unstaffed] = [countOf('SIGNED'), countOf('PENDING'), countOf('UNSTAFFED')]
  return { total: signed + pending + unstaffed, signed, pending, unstaffed }
}

/** Lists the organisations that must sign, in tree order. @throws DomainError NOT_FOUND, INVALID */
export async function listReceipts(
  ctx: Context,
  id: string,
  query: QueryOf<typeof listAnnouncementReceipts>,
  canSendSms: boolean,
): Promise<Page> {
  const { under } = query
  const announcement = await ctx.get(selectOwn(ctx, id))
  const top = under === undefined ? undefined : await findNode(ctx, under)
  if (under !== undefined && (top === undefined || !ctx.scope.contains(top.path)))
    throw validationError('INVALID', 'query.under', '请选择管理范围内的组织。', 'Choose an organisation in your scope.')
  return listPage(ctx, query, {
    columns: sql<Page['items'][number]>`organisation_id, name, state, signed_at, signed_by, reminded_on,
      coalesce((select short_name from organisations.organisation where id = r.parent_id), '') as parent_name`,
    from: sql`(${selectReceipts(announcement, canSignInSql(ctx, canSendSms))}) r`,
    where: top === undefined ? sql`true` : new Scope(top.path).covers(sql`path`),
    filters: { state: (state) => (state === 'UNSIGNED' ? sql`signed_at is null` : sql`state = ${state}`) },
    order: [['path', sql`path`]],
  })
}
