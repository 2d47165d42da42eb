/** Lists a branch's or a member's changes together with the voided ones. */
import type { z } from 'zod'
import { correctMemberChange, type listMemberChanges, type MemberChange } from '#contract/directory/memberChanges'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { nameOf } from '#modules/directory/organisations'
import { type Context, hashOfMatter, listPage, listPendingMatters, type Node, Scope, sql } from '#platform'
import { dayOfMoment } from '../rows.ts'
import { matterOf } from './changes.ts'
import { hasOwnDay } from './plan.ts'

type Row = Omit<z.output<typeof MemberChange>, 'canAmend' | 'awaitsApproval'> & { otherId: string | null; recordedAt: string }

const sharedColumns = sql`county, id, member_id, organisation_id, kind, on_day, paper, other_id, recorded_at, place`

/** A branch's list also has the entries of former members whose records a merger has brought. */
export async function listChanges(
  ctx: Context,
  { id, county, path }: Node,
  query: QueryOf<typeof listMemberChanges>,
): Promise<ReturnsOf<typeof listMemberChanges>> {
  const { memberId, changeId } = query
  const wantedId =
    changeId === undefined
      ? memberId
      : sql`(select member_id from members.change where county = ${county} and id = ${changeId}
      union select member_id from members.voided_change where county = ${county} and id = ${changeId})`
  const isListed =
    wantedId === undefined
      ? sql`(organisation_id = ${id} or member_id = any(array(
          select id from members.member where county = ${county} and organisation_id = ${id} and membership in ('SUSPENDED', 'TERMINATED'))))`
      : sql`member_id = (select id from members.member where county = ${county} and id = ${wantedId} and ${new Scope(path).covers(sql`path`)})`
  const isWanted = sql`county = ${county} and ${isListed}`
  const { items: rows, next } = await listPage(ctx, query, {
    columns: sql<Row>`c.id, c.member_id, m.name, c.kind, c.on_day as "on", c.entered_on, c.paper, c.other_id, ${nameOf(sql`c.other_id`)} as other_name,
      ${dayOfMoment('c.recorded_at')} as recorded_on, c.recorded_at::text, c.voided`,
    from: sql`(
      select ${sharedColumns}, entered_on, null::jsonb as voided, null::timestamptz as voided_at from members.change where ${isWanted}
      union all
      select ${sharedColumns}, null,
        jsonb_build_object('on', ${dayOfMoment('voided_at')}, 'byName', by_name, 'reason', reason, 'amendedTo', amended_to), voided_at
      from members.voided_change where ${isWanted}) c,
      members.name_in_ledger(c.county, c.member_id, c.organisation_id) m(name)`,
    where: sql`true`,
    search: { names: [sql`m.name`] },
    order: sql`c.place desc, c.voided_at desc, c.id`,
  })
  const hashOf = (row: Row) => hashOfMatter(correctMemberChange, matterOf(row))
  const pending = await listPendingMatters(ctx, rows.map(hashOf))
  const items = rows.map((row) => {
    const { otherId: _otherId, recordedAt: _recordedAt, ...change } = row
    const counts = row.voided === null
    return { ...change, canAmend: counts && hasOwnDay(row), awaitsApproval: counts && pending.has(hashOf(row).toString('hex')) }
  })
  return { items, next }
}
