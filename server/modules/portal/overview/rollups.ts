/**
 * Maintains the rollups. Each organisation has its own counts (`overview.own`) and its ancestors per range of months (`overview.place`).
 * Invariant: an organisation's rollup is the sum of the own counts of its descendants in that period. Pages show own counts plus rollup
 * (`counts.ts`).
 *
 * An event only selects what to recount. The counts come from the records, and the difference from the stored value is added to the
 * ancestors. So processing an event twice changes nothing, and any recount corrects earlier errors.
 *
 * Sign-ins are the exception, because a recount for each of a morning's 100,000 would cost more than the sign-ins. They are added
 * incrementally. A recount leaves out sign-ins with unprocessed events (`records.ts`), so none is counted twice.
 *
 * There is one writer at a time: the projection locks its cursor for each step, and reconciliation takes the same lock.
 */
import { selectPastAndPresentSubtreeIds, superiorPaths } from '#modules/directory/organisations'
import { type Context, type RawBuilder, sql } from '#platform'
import { placesOf } from './places.ts'
import { type MeasureCounts, expectedCounts, type Span } from './records.ts'

/** An organisation and period to recount. */
export interface OrganisationPeriod {
  county: string
  organisationId: string
  /** `now`, `2026-03` or `2026-03-31`. */
  period: string
}

/** New sign-ins of one organisation on one day. */
export type SignInDelta = OrganisationPeriod & { signIns: number }

const spanOf = (period: string): Span => (period === 'now' ? 'now' : period.length === 7 ? 'month' : 'day')

/**
 * SQL: the `overview.place` row `p` covers the period. A day belongs to its month. `now` sorts after every month, so it matches the latest
 * row.
 */
const coversPeriod = (period: RawBuilder<unknown>) => sql`${period} >= p.since and (p.until is null or ${period} < p.until)`

/** SQL: joins the ancestors in row `p`. The last array element is the organisation itself and is left out. */
const joinAncestors = sql`cross join unnest(trim_array(p.adds_to, 1), trim_array(p.adds_to_counties, 1)) as a(id, county)`

/** SQL: `overview.own` with one row per measure, in the shape of `overview.rollup`. */
export const ownCountRows = sql`(
  select o.county, o.organisation_id, o.period, m.key as measure, m.value::int as value from overview.own o cross join lateral jsonb_each(o.numbers) m)`

/** SQL: adds rows `(county, organisation_id, period, measure, value)` to the rollups. */
const addToRollup = (rows: RawBuilder<unknown>) => sql`
  insert into overview.rollup as r (county, organisation_id, period, measure, value) ${rows}
  on conflict (county, organisation_id, period, measure) do update set value = r.value + excluded.value`

/**
 * Recounts these organisations and periods from the records, and applies the differences to their ancestors. Creates missing
 * `overview.place` rows first.
 * @param added sign-ins to add, unless their period is recounted anyway
 * @returns the organisations and periods whose counts changed
 */
export async function recountRollups(
  ctx: Context,
  touched: readonly OrganisationPeriod[],
  added: readonly SignInDelta[] = [],
): Promise<OrganisationPeriod[]> {
  if (touched.length === 0 && added.length === 0) return []
  const counted = new Set(touched.map(({ organisationId, period }) => `${organisationId} ${period}`))
  await addSignIns(
    ctx,
    added.filter(({ organisationId, period }) => !counted.has(`${organisationId} ${period}`)),
  )
  if (touched.length === 0) return []
  await addMissingAncestors(ctx, touched)
  const periods = [...new Set(touched.map(({ period }) => period))].toSorted()
  const spans = [...new Set(periods.map(spanOf))]
  const firstMonth = periods.find((period) => spanOf(period) === 'month')
  const pairs = sql`select distinct * from unnest(${touched.map((t) => t.county)}::text[], ${touched.map((t) => t.organisationId)}::uuid[],
    ${touched.map((t) => t.period)}::text[]) as t(county, organisation_id, period)`
  const among = sql`select distinct * from unnest(${touched.map((t) => t.county)}::text[], ${touched.map((t) => t.organisationId)}::uuid[]) as a(county, organisation_id)`
  const changed = await ctx.query(sql<OrganisationPeriod & { fresh: MeasureCounts; kept: MeasureCounts }>`
    select t.county, t.organisation_id, t.period, coalesce(n.numbers, '{}') as fresh, coalesce(o.numbers, '{}') as kept
    from (${pairs}) t
    left join (${expectedCounts(ctx, spans, among, firstMonth, periods)}) n using (county, organisation_id, period)
    left join overview.own o using (county, organisation_id, period)
    where coalesce(n.numbers, '{}') <> coalesce(o.numbers, '{}')`)
  if (changed.length === 0) return []
  await ctx.query(sql`
    insert into overview.own (county, organisation_id, period, numbers)
    select * from unnest(${changed.map((c) => c.county)}::text[], ${changed.map((c) => c.organisationId)}::uuid[], ${changed.map((c) => c.period)}::text[],
      ${changed.map((c) => JSON.stringify(c.fresh))}::jsonb[])
    on conflict (county, organisation_id, period) do update set numbers = excluded.numbers`)
  const deltas = changed.flatMap(({ fresh, kept, ...of }) =>
    Object.keys({ ...kept, ...fresh }).map((measure) => ({ ...of, measure, value: (fresh[measure] ?? 0) - (kept[measure] ?? 0) })),
  )
  await ctx.query(
    addToRollup(sql`
      select a.county, a.id, x.period, x.measure, sum(x.value)::int
      from unnest(${deltas.map((m) => m.county)}::text[], ${deltas.map((m) => m.organisationId)}::uuid[], ${deltas.map((m) => m.period)}::text[],
        ${deltas.map((m) => m.measure)}::text[], ${deltas.map((m) => m.value)}::int[]) as x(county, organisation_id, period, measure, value)
      join overview.place p on p.county = x.county and p.organisation_id = x.organisation_id and ${coversPeriod(sql`x.period collate "C"`)}
      ${joinAncestors}
      where x.value <> 0 group by 1, 2, 3, 4`),
  )
  return changed.map(({ county, organisationId, period }) => ({ county, organisationId, period }))
}

/**
 * Adds sign-ins to an organisation and its ancestors. If it has no `overview.place` row, creating that row passes them on to the ancestors.
 */
async function addSignIns(ctx: Context, added: readonly SignInDelta[]): Promise<void> {
  if (added.length === 0) return
  const unplaced = await ctx.query(sql<{ id: string }>`
    with x as materialized (
      select t.*, p.adds_to, p.adds_to_counties
      from unnest(${added.map((a) => a.county)}::text[], ${added.map((a) => a.organisationId)}::uuid[], ${added.map((a) => a.period)}::text[],
        ${added.map((a) => a.signIns)}::int[]) as t(county, organisation_id, period, sign_ins)
      left join overview.place p on p.county = t.county and p.organisation_id = t.organisation_id and ${coversPeriod(sql`t.period collate "C"`)}),
    own as (
      insert into overview.own as o (county, organisation_id, period, numbers)
      select county, organisation_id, period, jsonb_build_object('signIns', sign_ins) from x
      on conflict (county, organisation_id, period) do update
        set numbers = o.numbers || jsonb_build_object('signIns', coalesce((o.numbers -> 'signIns')::int, 0) + (excluded.numbers -> 'signIns')::int)),
    sums as (${addToRollup(sql`select a.county, a.id, p.period, 'signIns', sum(p.sign_ins)::int from x p ${joinAncestors} group by 1, 2, 3`)})
    select organisation_id as id from x where adds_to is null`)
  await syncAncestorsOf(
    ctx,
    unplaced.map((row) => row.id),
  )
}

async function addMissingAncestors(ctx: Context, touched: readonly OrganisationPeriod[]): Promise<void> {
  const newcomers = await ctx.query(sql<{ id: string }>`
    select distinct t.organisation_id as id from unnest(${touched.map((t) => t.county)}::text[], ${touched.map((t) => t.organisationId)}::uuid[]) as t(county, organisation_id)
    where not exists (select from overview.place p where p.county = t.county and p.organisation_id = t.organisation_id)`)
  await syncAncestorsOf(
    ctx,
    newcomers.map((row) => row.id),
  )
}

async function syncAncestorsOf(ctx: Context, ids: readonly string[]): Promise<void> {
  if (ids.length > 0) await syncAncestors(ctx, sql`select unnest(${ids}::uuid[])`)
}

/**
 * Updates the stored ancestors of these organisations and of all their current and former descendants.
 * @returns the ids whose ancestors changed
 */
export const syncSubtreeAncestors = (ctx: Context, organisationIds: readonly string[]): Promise<string[]> =>
  syncAncestors(ctx, selectPastAndPresentSubtreeIds(organisationIds))

/**
 * Updates `overview.place` from the records, and moves each period's counts from the old ancestors to the new ones. Unchanged periods are
 * not written.
 * @param among a relation of ids
 */
export async function syncAncestors(ctx: Context, among: RawBuilder<unknown>): Promise<string[]> {
  // Read the expected rows once, so that a concurrent move cannot make the following statements disagree.
  const { places, ids } = await ctx.get(sql<{ places: string | null; ids: string[] }>`
    with right_is as materialized (${placesOf(among)}),
    changed as (
      select organisation_id from right_is r
      full join (select * from overview.place where organisation_id in (${among})) p using (county, organisation_id, since)
      where (r.until, r.adds_to, r.adds_to_counties) is distinct from (p.until, p.adds_to, p.adds_to_counties))
    select jsonb_agg(to_jsonb(r))::text as places, array_agg(distinct organisation_id) as ids from right_is r
    where organisation_id in (select organisation_id from changed)`)
  if (places === null) return []
  const fresh = sql`jsonb_populate_recordset(null::overview.place, ${places}::jsonb)`
  const stored = sql`overview.place where organisation_id = any(${ids}::uuid[])`
  await ctx.query(
    addToRollup(sql`
      select a.county, a.id, o.period, o.measure, sum(p.sign * o.value)::int
      from (
        select county, organisation_id, since, until, adds_to, adds_to_counties, 1 as sign from ${fresh}
        union all select county, organisation_id, since, until, adds_to, adds_to_counties, -1 from ${stored}) p
      join ${ownCountRows} o on o.county = p.county and o.organisation_id = p.organisation_id and ${coversPeriod(sql`o.period`)}
      ${joinAncestors}
      group by 1, 2, 3, 4 having sum(p.sign * o.value) <> 0`),
  )
  await ctx.query(sql`delete from ${stored}`)
  await ctx.query(sql`
    insert into overview.place (county, organisation_id, since, until, adds_to, adds_to_counties)
    select county, organisation_id, since, until, adds_to, adds_to_counties from ${fresh}`)
  return ids
}

/** Subtracts deleted organisations from their ancestors' sums, and deletes their rows. */
export async function deleteRollupsOf(ctx: Context, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return
  const removed = sql`(select unnest(${ids}::uuid[]))`
  await ctx.query(
    addToRollup(sql`
      select a.county, a.id, o.period, o.measure, -sum(o.value)::int
      from overview.place p join ${ownCountRows} o on o.county = p.county and o.organisation_id = p.organisation_id and ${coversPeriod(sql`o.period`)}
      ${joinAncestors}
      where p.organisation_id in ${removed} group by 1, 2, 3, 4`),
  )
  for (const table of ['overview.own', 'overview.rollup', 'overview.place'])
    await ctx.query(sql`delete from ${sql.table(table)} where organisation_id in ${removed}`)
}

/** Moves the counts of organisations whose county key changed. The next `recountRollups` recounts their own counts. */
export async function moveRekeyedRollups(ctx: Context, rekeyed: readonly { id: string; path: string; oldCounty: string }[]): Promise<void> {
  if (rekeyed.length === 0) return
  const paths = new Set(rekeyed.map(({ path }) => path))
  for (const { id, path } of rekeyed) if (!superiorPaths(path).some((above) => paths.has(above))) await syncSubtreeAncestors(ctx, [id])
  // If the old key has an `overview.place` row again, the change was reverted meanwhile.
  await ctx.query(sql`
    delete from overview.own o using unnest(${rekeyed.map(({ oldCounty }) => oldCounty)}::text[], ${rekeyed.map(({ id }) => id)}::uuid[]) as k(county, id)
    where (o.county, o.organisation_id) = (k.county, k.id)
      and not exists (select from overview.place p where (p.county, p.organisation_id) = (k.county, k.id))`)
}

/**
 * SQL: the expected rows of `overview.rollup`, according to the invariant.
 * @param periods required, because all periods together would be millions of rows
 * @param of limits the result to these organisations
 */
export const expectedSums = (periods: readonly string[], of?: readonly string[]): RawBuilder<unknown> => sql`
  select a.county, a.id as organisation_id, o.period, o.measure, sum(o.value)::int as value
  from ${ownCountRows} o join overview.place p on p.county = o.county and p.organisation_id = o.organisation_id and ${coversPeriod(sql`o.period`)}
  ${joinAncestors}
  where o.period = any(${periods}::text[]) and ${of === undefined ? sql`true` : sql`a.id = any(${of}::uuid[])`}
  group by 1, 2, 3, 4`

/** Raises `work_mem` for this transaction, so that millions of rows are sorted in memory instead of on disk. */
export const raiseWorkMem = (ctx: Context) => ctx.query(sql`set local work_mem = '128MB'`)

/** Clears the rollups and refills them from the records. Used for the first start, seeding and rebuilds. */
export async function rebuildRollups(ctx: Context): Promise<void> {
  await raiseWorkMem(ctx)
  await ctx.query(sql`delete from overview.rollup`)
  await ctx.query(sql`delete from overview.own`)
  await ctx.query(sql`delete from overview.place`)
  await ctx.query(sql`
    insert into overview.place (county, organisation_id, since, until, adds_to, adds_to_counties)
    select county, organisation_id, since, until, adds_to, adds_to_counties from (${placesOf(undefined)}) p`)
  await ctx.query(sql`
    insert into overview.own (county, organisation_id, period, numbers)
    select county, organisation_id, period, numbers from (${expectedCounts(ctx, ['now', 'month', 'day'])}) n`)
  const { deepest } = await ctx.get(sql<{ deepest: number | null }>`select max(cardinality(adds_to)) as deepest from overview.place`)
  // Work upwards level by level. Each node adds its own counts and its rollup to its parent, so each row is added once.
  for (let depth = deepest ?? 0; depth > 1; depth -= 1) await addToSuperiors(ctx, depth)
}

/** `offset 0` looks up each node's rows by key. The tables have no statistics yet, and a join would read all rows for every level. */
const addToSuperiors = (ctx: Context, depth: number) =>
  ctx.query(
    addToRollup(sql`
      select p.adds_to_counties[${depth - 1}], p.adds_to[${depth - 1}], s.period, s.measure, sum(s.value)::int
      from overview.place p cross join lateral (
        select * from (select * from ${ownCountRows} o union all select * from overview.rollup) s
        where s.county = p.county and s.organisation_id = p.organisation_id and ${coversPeriod(sql`s.period`)} offset 0) s
      where cardinality(p.adds_to) = ${depth} group by 1, 2, 3, 4`),
  )

/** Recomputes these rollup rows from `overview.own`. */
export async function recomputeSums(ctx: Context, sums: readonly OrganisationPeriod[]): Promise<void> {
  if (sums.length === 0) return
  const [ids, periods] = [sums.map((t) => t.organisationId), sums.map((t) => t.period)]
  const these = sql`(organisation_id, period) in (select * from unnest(${ids}::uuid[], ${periods}::text[]))`
  await ctx.query(sql`delete from overview.rollup where county = any(${sums.map((t) => t.county)}::text[]) and ${these}`)
  await ctx.query(addToRollup(sql`select * from (${expectedSums([...new Set(periods)], [...new Set(ids)])}) s where ${these}`))
}
