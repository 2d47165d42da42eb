/** Member counts per branch, updated in the same transaction as each change. */
import { type Context, put, sql } from '#platform'

/** SQL condition: this row of members.member counts in the denominator of a vote today. Must match `rightsOf`. */
export const isVoterSql = sql`stage = 'FULL' and membership = 'NORMAL' and (rights_suspended_until is null or rights_suspended_until < platform.today())`

/**
 * SQL: the aggregates for all, full and floating members, over rows of members.member. Row-level security hides members who have left,
 * but not from the owner, who writes the demo.
 */
export const tallyAggregates = sql`
  count(*) filter (where left_on is null and stage in ('FULL', 'PROBATIONARY') and membership = 'NORMAL'),
  count(*) filter (where left_on is null and stage = 'FULL' and membership = 'NORMAL'),
  count(*) filter (where left_on is null and mobility = 'FLOW_OUT' and membership = 'NORMAL')`

/**
 * Recounts one branch. This is cheap: a branch has tens of members, rarely hundreds. A separate statement locks the tally row first, so a
 * transaction that waited for the lock then counts the other's changes too.
 */
export async function recountBranch(ctx: Context, county: string, organisationId: string, path: string): Promise<void> {
  const matchesBranch = sql`county = ${county} and organisation_id = ${organisationId}`
  await Promise.all([
    ctx.query(sql`
      insert into members.tally (county, organisation_id, path) values (${county}, ${organisationId}, ${path})
      on conflict (county, organisation_id) do update set path = excluded.path`),
    ctx.query(sql`
      update members.tally set (all_members, full_members, floating) = (select ${tallyAggregates} from members.member where ${matchesBranch}) where ${matchesBranch}`),
  ])
}

/** `recountBranch` for the branches of many members, in two statements. */
export async function recountBranches(
  ctx: Context,
  members: readonly { county: string; organisationId: string; path: string }[],
): Promise<void> {
  if (members.length === 0) return
  const unique = new Map(members.map(({ county, organisationId, path }) => [organisationId, { county, organisationId, path }]))
  const ids = [...unique.keys()].toSorted()
  const branches = ids.flatMap((id) => unique.get(id) ?? [])
  await ctx.query(put('members.tally', ['county', 'organisationId'], branches))
  await ctx.query(sql`
    update members.tally t set (all_members, full_members, floating) = (
      select ${tallyAggregates} from members.member m where m.county = t.county and m.organisation_id = t.organisation_id)
    where t.county = any(${[...new Set(branches.map(({ county }) => county))]}::text[]) and t.organisation_id = any(${ids}::uuid[])`)
}
