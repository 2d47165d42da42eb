/** Compares the rollups with the records, and repairs and logs any drift. A healthy system has none. */
import { selectPastAndPresentSubtreeIds } from '#modules/directory/organisations'
import {
  type Context,
  type Event,
  lockProjection,
  type Job,
  type RawBuilder,
  type Services,
  sql,
  unreadEvents,
  forEachItem,
} from '#platform'
import { type DriftExtent, type DriftRange, getDriftRange } from './driftRange.ts'
import { nodesInCounty, placesExpected, placesOfCases } from './places.ts'
import { firstRetainedDay, expectedCounts, rollupsName, groupMeasures } from './records.ts'
import { recomputeSums, raiseWorkMem, syncAncestors, recountRollups, expectedSums, type OrganisationPeriod } from './rollups.ts'

/** A row whose stored value (`kept`) differs from the expected value (`rightIs`). */
export interface Drift extends OrganisationPeriod {
  /** What differs. `place`: the ancestors. `own`: the node's own counts. `sum`: the total of its descendants. */
  what: 'place' | 'own' | 'sum'
  kept: unknown
  rightIs: unknown
}

/** With more unprocessed events than this, the drift check is skipped until the projection catches up. */
const maxUnreadEvents = 10_000

/** SQL: the rows in which stored and expected counts differ. Both relations have the shape of `overview.own`. */
const selectDifferences = (what: 'own' | 'sum', stored: RawBuilder<unknown>, expected: RawBuilder<unknown>, firstDay: string) => sql<Drift>`
  select county, organisation_id, period, ${what}::text as what, k.numbers as kept, r.numbers as "rightIs"
  from (${stored}) k full join (${expected}) r using (county, organisation_id, period)
  where coalesce(k.numbers, '{}') <> coalesce(r.numbers, '{}') and (length(period) <> 10 or period >= ${firstDay})`

// Work on one county or period at a time, so that each statement stays within the time and memory limits at full size.

async function countiesOf(ctx: Context): Promise<string[]> {
  const rows = await ctx.query(sql<{ county: string }>`select distinct county from overview.place order by 1`)
  return rows.map(({ county }) => county)
}

/** Compares the own counts of a county's nodes. */
async function driftIn(ctx: Context, county: string, range: DriftRange): Promise<Drift[]> {
  const { firstRecentMonth, recentPeriods, includesNode } = range
  const compare = (stored: RawBuilder<unknown>, expected: RawBuilder<unknown>) =>
    ctx.query(
      selectDifferences('own', sql`select * from overview.own where county = ${county} and ${stored}`, expected, firstRetainedDay(ctx)),
    )
  const recent = await compare(
    sql`period = any(${recentPeriods}::text[])`,
    sql`select * from (${expectedCounts(ctx, ['now', 'month', 'day'], nodesInCounty(county), firstRecentMonth)}) e where period >= ${firstRecentMonth}`,
  )
  if (includesNode === undefined) return recent
  const { ids } = await ctx.get(sql<{ ids: string[] }>`
    select array(select id from (${nodesInCounty(county)}) n (county, id) where ${includesNode(sql`id`)}) as ids`)
  if (ids.length === 0) return recent
  const nodes = sql`select ${county}::text as county, organisation_id from unnest(${ids}::uuid[]) as n (organisation_id)`
  const older = await compare(
    sql`organisation_id = any(${ids}::uuid[]) and period < ${firstRecentMonth}`,
    sql`select * from (${expectedCounts(ctx, ['month'], nodes)}) e where period < ${firstRecentMonth}`,
  )
  return [...recent, ...older]
}

async function ownDrift(ctx: Context, range: DriftRange): Promise<Drift[]> {
  const found: Drift[][] = []
  for (const county of await countiesOf(ctx)) found.push(await driftIn(ctx, county, range))
  return found.flat()
}

async function sumDrift(ctx: Context, periods: readonly string[]): Promise<Drift[]> {
  const found: Drift[] = []
  for (const period of periods) {
    const stored = groupMeasures(sql`select * from overview.rollup where period = ${period}`)
    found.push(...(await ctx.query(selectDifferences('sum', stored, groupMeasures(expectedSums([period])), firstRetainedDay(ctx)))))
  }
  return found
}

/** SQL: each node's full ancestor history as one value, so that a comparison finds both extra and missing rows. */
const ancestorHistory = (places: RawBuilder<unknown>) => sql`
  select county, organisation_id, jsonb_agg(jsonb_build_array(since, until, adds_to, adds_to_counties) order by since) as steps from ${places} group by 1, 2`

const placeDrift = (ctx: Context) =>
  ctx.query(sql<Drift>`
    select county, organisation_id, 'now' as period, 'place' as what, p.steps as kept, r.steps as "rightIs"
    from (${ancestorHistory(sql`(${placesExpected}) right_is`)}) r full join (${ancestorHistory(sql`overview.place`)}) p using (county, organisation_id)
    where r.steps is distinct from p.steps`)

/** Finds the organisations affected by unprocessed events. Their differences are lag, not drift. */
async function findLaggingIds(
  ctx: Context,
  unread: readonly Pick<Event, 'type' | 'nodeId' | 'subjectId' | 'data'>[],
): Promise<Set<string>> {
  const ids = new Set((await placesOfCases(ctx, unread)).map(({ organisationId }) => organisationId))
  for (const { type, nodeId, data } of unread) {
    for (const id of [nodeId, data.from, data.into, data.newId]) if (typeof id === 'string') ids.add(id)
    if (!type.startsWith('organisations.')) continue
    for (const row of await ctx.query(sql<{ id: string }>`${selectPastAndPresentSubtreeIds(nodeId)}`)) ids.add(row.id)
  }
  return ids
}

/**
 * Finds the rows that differ from the records, except those explained by unprocessed events. Takes minutes at full size.
 * @returns undefined if the projection lags too much
 */
export async function findDrift(ctx: Context, extent: DriftExtent = 'all'): Promise<Drift[] | undefined> {
  await raiseWorkMem(ctx)
  const range = await getDriftRange(ctx, extent)
  // Read the unprocessed events last, so that they include any write made during the comparison.
  const found = [...(await placeDrift(ctx)), ...(await ownDrift(ctx, range))]
  const sums = await sumDrift(ctx, [...range.olderMonths, ...range.recentPeriods])
  const unread = await unreadEvents(ctx, rollupsName, maxUnreadEvents + 1)
  if (unread.length > maxUnreadEvents) return undefined
  const lagging = await findLaggingIds(ctx, unread)
  return [...found.filter((row) => !lagging.has(row.organisationId)), ...sums]
}

/**
 * Finds drift and repairs it while holding the projection's lock.
 * @returns the repaired rows, or undefined if the projection lags too much
 */
export async function reconcile(ctx: Context, extent: DriftExtent = 'all'): Promise<Drift[] | undefined> {
  const candidates = await findDrift(ctx, extent)
  if (candidates === undefined || candidates.length === 0) return candidates
  await lockProjection(ctx, rollupsName)
  const lagging = await findLaggingIds(ctx, await unreadEvents(ctx, rollupsName, maxUnreadEvents))
  const remaining = candidates.filter((row) => !lagging.has(row.organisationId))
  const misplaced = remaining.filter((row) => row.what === 'place').map((row) => row.organisationId)
  const replaced = new Set(misplaced.length === 0 ? [] : await syncAncestors(ctx, sql`select unnest(${misplaced}::uuid[])`))
  const wrong = remaining.filter((row) => row.what === 'own')
  const settled = new Set((await recountRollups(ctx, wrong)).map((row) => `${row.organisationId} ${row.period}`))
  // The repairs above apply deltas to the sums, so a wrong sum is still wrong, in the same period and by the same amount.
  const sums = await sumDrift(ctx, [...new Set(remaining.filter((row) => row.what === 'sum').map((row) => row.period))])
  await recomputeSums(ctx, sums)
  const repaired = [
    ...remaining.filter((row) => row.what === 'place' && replaced.has(row.organisationId)),
    ...wrong.filter((row) => settled.has(`${row.organisationId} ${row.period}`)),
    ...sums,
  ]
  await ctx.query(sql`
    insert into overview.drift (county, organisation_id, period, what, kept, right_is)
    select county, organisation_id, period, what, coalesce(kept, 'null'), coalesce(right_is, 'null')
    from jsonb_to_recordset(${JSON.stringify(repaired.map((d) => ({ county: d.county, organisation_id: d.organisationId, period: d.period, what: d.what, kept: d.kept, right_is: d.rightIs })))}::jsonb)
      as x(county text, organisation_id uuid, period text, what text, kept jsonb, right_is jsonb)`)
  return repaired
}

/** Deletes daily rows from before last month, and feed entries older than 31 days. */
async function purgeOldRows(ctx: Context): Promise<void> {
  await lockProjection(ctx, rollupsName)
  await ctx.query(sql`delete from overview.own where length(period) = 10 and period < ${firstRetainedDay(ctx)}`)
  await ctx.query(sql`delete from overview.rollup where length(period) = 10 and period < ${firstRetainedDay(ctx)}`)
  await ctx.query(sql`delete from overview.happening where at < ${ctx.now}::timestamptz - interval '31 days'`)
}

const nodesPerBatch = 20

/**
 * Backfills newly added measures; a migration queues this job. It locks the projection for a few nodes at a time, so that dashboards keep
 * updating, and logs no drift.
 */
const backfillJob: Job = {
  name: 'overview.countAgain',
  slow: true,
  async steps(within) {
    const counties = (await within(countiesOf)).map((id) => ({ id }))
    await forEachItem(within, counties, async ({ id: county }) => {
      const missing = await within(async (ctx) => driftIn(ctx, county, await getDriftRange(ctx, 'all')))
      const places = [...Map.groupBy(missing, ({ organisationId }) => organisationId).values()]
      for (let from = 0; from < places.length; from += nodesPerBatch) {
        await within(async (ctx) => {
          await lockProjection(ctx, rollupsName)
          await recountRollups(ctx, places.slice(from, from + nodesPerBatch).flat())
        })
      }
    })
  },
}

export const jobs = ({ metrics, log }: Services): Job[] => [
  {
    name: 'overview.reconcile',
    // 03:20 in Asia/Shanghai.
    cron: '20 19 * * *',
    async work(ctx) {
      const repaired = await reconcile(ctx, 'nightly')
      if (repaired === undefined) log.warn('rollups are too far behind to be reconciled')
      else if (repaired.length > 0) {
        metrics.drift(repaired.length)
        log.warn(
          {
            rows: repaired.length,
            first: repaired.slice(0, 5).map(({ what, organisationId, period }) => ({ what, organisationId, period })),
          },
          'rollups differed from the records and were repaired; see overview.drift',
        )
      }
    },
  },
  { name: 'overview.forgetOld', cron: '40 19 * * *', work: purgeOldRows },
  backfillJob,
]
