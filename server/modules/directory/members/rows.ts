/** Column lists and serializers for member responses. */
import type { z } from 'zod'
import type { Member, MemberRow } from '#contract/directory/members'
import { nameOf, selectSeatTitles } from '#modules/directory/organisations'
import { type Context, type RawBuilder, sql } from '#platform'
import { dayOf } from '#rules'
import { lastDayInOtherBranch } from './affiliation.ts'
import { isAssumedRegistrationSql } from './ledger.ts'
import { listMonthOnly, type MonthOnly } from './monthOnly.ts'
import { countsInVote } from './rights.ts'

export type MemberDbRow = Omit<z.output<typeof Member>, 'counts' | 'monthOnlyDates' | 'isBranchSinceAssumed'> & {
  monthOnly: MonthOnly
  isBranchSinceAssumed: boolean | null
}
export type MemberListDbRow = Omit<z.output<typeof MemberRow>, 'counts' | 'monthOnlyDates'> &
  Pick<MemberDbRow, 'rightsSuspendedUntil' | 'monthOnly'>

/** SQL: the day of a `timestamptz` column in Asia/Shanghai. */
export const dayOfMoment = (column: string): RawBuilder<string> => sql`(${sql.ref(column)} at time zone 'Asia/Shanghai')::date`

export const rowColumns = sql`m.id, m.county, m.organisation_id, m.group_id, m.name, m.gender, m.stage, m.membership,
  m.contact, m.mobility, m.joined_on, m.month_only, m.phone_masked, m.rights_suspended_until,
  ${nameOf(sql`m.organisation_id`)} as "organisationName", ${selectSeatTitles(sql`m.organisation_id`, sql`m.id`)} as seats`

/** `signIn` detects a number shared with another member only if row-level security lets the reader see that member. */
export const allColumns = sql`${rowColumns}, m.ethnicity, m.born_on, m.education, m.full_member_on, m.work, m.landline,
  m.address, m.lost_contact_since, m.flow_destination, m.identity_masked, m.version,
  (select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object('on', c.on_day, 'kind', c.kind, 'paper', c.paper, 'enteredOn', c.entered_on))
    order by c.on_day, c.place), '[]') from members.change c where c.county = m.county and c.member_id = m.id) as changes,
  (select bool_and(${isAssumedRegistrationSql} and c.on_day <> m.joined_on) from members.change c
    where c.county = m.county and c.member_id = m.id and (c.kind = 'REGISTERED' or starts_with(c.kind, 'MOVED'))) as "isBranchSinceAssumed",
  case when exists (select from platform.account a where a.subject_id = m.id and a.closed_at is null) then 'OPEN'
    when m.stage not in ('FULL', 'PROBATIONARY') or m.membership <> 'NORMAL' then null when m.phone_hash is null then 'NO_NUMBER'
    when exists (select from platform.account a where a.phone_hash = m.phone_hash and (exists (select from members.member o where o.id = a.subject_id)
      or exists (select from platform.post p where p.account_id = a.id and p.node_id = m.organisation_id))) then 'NUMBER_SHARED'
    else 'READY' end as "signIn",
  (select min(a.valid_from) from members.affiliation a where a.county = m.county and a.member_id = m.id and a.organisation_id = m.organisation_id
    and a.valid_from >= ${lastDayInOtherBranch(sql`m.county`, sql`m.id`, sql`m.organisation_id`)}
    and exists (select from members.affiliation o where o.county = m.county and o.member_id = m.id and o.valid_to is null)) as "branchSince"`

function withPrecision<Row extends MemberListDbRow>({ monthOnly, ...row }: Row) {
  const monthOnlyDates = listMonthOnly(row, monthOnly)
  return { ...row, ...(monthOnlyDates.length > 0 && { monthOnlyDates }) }
}

/** Adds whether the member counts in a vote today. */
export const serializeMember = (ctx: Context, { isBranchSinceAssumed, ...row }: MemberDbRow): z.output<typeof Member> => ({
  ...withPrecision(row),
  ...(isBranchSinceAssumed === true && row.branchSince !== null && { isBranchSinceAssumed }),
  counts: countsInVote(row, dayOf(ctx.now)),
})

/** Serializes a member for a list. */
export function serializeMemberRow(ctx: Context, row: MemberListDbRow): z.output<typeof MemberRow> {
  const { rightsSuspendedUntil, ...fields } = withPrecision(row)
  return { ...fields, counts: countsInVote({ ...fields, rightsSuspendedUntil }, dayOf(ctx.now)) }
}
