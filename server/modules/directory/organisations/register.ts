/** Bulk registration of organisations that predate the platform, and their removal while they are still unused. */
import { type Context, insert, relation, sql } from '#platform'
import { addOrganisations, type NewOrganisation, recountAll } from './add.ts'
import { emitOrganisationEvent } from './plan.ts'
import type { StoredOrganisation } from './rows.ts'

export interface OpeningTerm {
  organisationId: string
  seq: number
  startOn: string
  nominalEndOn: string
}

/** Adds organisations without a document. Emits `registered` events, not `created`. The caller must have called `lockTree`. */
export async function registerOrganisations(ctx: Context, rows: readonly NewOrganisation[]): Promise<void> {
  if (rows.length === 0) return
  await addOrganisations(ctx, rows)
  await recountAll(ctx)
  for (const row of rows) emitOrganisationEvent(ctx, 'registered', row, {})
}

/** The latest term of each of these organisations that has one, by organisation id. */
export async function listLatestTerms(ctx: Context, ids: readonly string[]): Promise<Map<string, OpeningTerm>> {
  const rows = await ctx.query(sql<OpeningTerm>`
    select distinct on (organisation_id) organisation_id, seq, start_on, nominal_end_on from organisations.term
    where organisation_id in (select unnest(${ids}::uuid[])) order by organisation_id, seq desc`)
  return new Map(rows.map((row) => [row.organisationId, row]))
}

/** Adds first terms, without seats. Emits nothing: call it together with `registerOrganisations` or `applyCorrections`. */
export async function addOpeningTerms(ctx: Context, terms: readonly OpeningTerm[]): Promise<void> {
  await ctx.query(
    insert(
      'organisations.term',
      terms.map((term) => ({ ...term })),
    ),
  )
}

/** Deletes those of these terms that are unchanged and have no seats. Emits nothing. */
export async function removeOpeningTerms(ctx: Context, terms: readonly OpeningTerm[]): Promise<void> {
  await ctx.query(sql`
    delete from organisations.term t using ${relation(
      'organisations.term',
      terms.map((term) => ({ ...term })),
    )} n
    where (t.organisation_id, t.seq, t.start_on, t.nominal_end_on) = (n.organisation_id, n.seq, n.start_on, n.nominal_end_on)
      and t.seats = '[]' and t.extended_to is null`)
}

/**
 * Deletes those of these organisations that no record refers to and that have no remaining subordinate. The caller holds `lockTree`.
 * @returns the ids of those that were deleted
 */
export async function removeUnused(ctx: Context, organisations: readonly StoredOrganisation[]): Promise<Set<string>> {
  const ids = organisations.map(({ id }) => id)
  const used = await ctx.query(sql<{ id: string }>`
    with asked as (select unnest(${ids}::uuid[]) as id)
    select organisations.in_use(${ids}::uuid[], false) as id
    union select a.parent_id from organisations.affiliation a join asked on asked.id = a.parent_id
      where not exists (select from asked below where below.id = a.organisation_id)`)
  const kept = new Set(used.map(({ id }) => id))
  // Children first: a retained child also retains its ancestors, and counters must subtract a child before its parent is removed.
  const deepestFirst = organisations.toSorted((a, b) => b.path.length - a.path.length)
  for (const { id, parentId } of deepestFirst) if (kept.has(id) && parentId !== null) kept.add(parentId)
  const removed = deepestFirst.filter(({ id }) => !kept.has(id))
  const gone = sql`(select unnest(${removed.map(({ id }) => id)}::uuid[]))`
  await ctx.query(sql`delete from organisations.term where organisation_id in ${gone}`)
  await ctx.query(sql`delete from organisations.affiliation where organisation_id in ${gone}`)
  await ctx.query(sql`delete from organisations.organisation where id in ${gone}`)
  await recountAll(ctx)
  for (const organisation of removed) emitOrganisationEvent(ctx, 'removed', organisation, {})
  return new Set(removed.map(({ id }) => id))
}
