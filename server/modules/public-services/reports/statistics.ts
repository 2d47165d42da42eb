/** Response, resolution and satisfaction rates. Each count is one SQL condition, which is also used to list the counted reports. */
import { actsAsCounty, placeLabel } from '#modules/directory/areas'
import { reportCounts } from '#contract/public-services/dispatch'
import { type Context, type Node, type RawBuilder, sql } from '#platform'
import { categoryOf } from '#procedures/reports'
import { addMonths, dayOf } from '#rules'
import { isCentre, canReadReportsAt, isVisibleTo } from './places.ts'
import { areaName, excludedStates } from './row.ts'
import type { ReportStatistics, StatisticsCache } from './statisticsCache.ts'

/** SQL condition: `r` counts in the rates. An office cannot remove a report from them once it is marked “not solved”. */
const isInRates = sql`(r.solved is false or (r.state <> all(${excludedStates}::text[]) and not r.withdrawn))`

/** Returns the SQL condition on report `r` for each count. */
export const countConditions = (now: Date): Record<(typeof reportCounts)[number], RawBuilder<unknown>> => ({
  received: sql`true`,
  excluded: sql`not ${isInRates}`,
  running: sql`${isInRates} and r.is_open`,
  // `owed` counts reports whose response was due. A missed deadline still counts if the report is later rejected or referred.
  owed: sql`((${isInRates} and (r.answered_at is not null or r.answer_by < ${now})) or r.answer_by < coalesce(r.answered_at, r.moved_at))`,
  responded: sql`${isInRates} and r.answered_at <= r.answer_by`,
  judged: sql`${isInRates} and r.solved is not null`,
  solved: sql`${isInRates} and r.solved`,
  silent: sql`r.state = 'UNCONFIRMED' and r.solved is null`,
  rated: sql`${isInRates} and (r.verdict is not null or not r.solved)`,
  satisfied: sql`${isInRates} and r.solved and r.verdict in ('GOOD', 'FAIR')`,
  reopened: sql`r.reopened`,
  handedOver: sql`r.handovers > 0`,
  repeated: sql`r.repeats > 0`,
})

/** SQL condition: `r` was submitted in this month (Asia/Shanghai), or from `fromMonth` to it. The default is the current month. */
export const isOfMonth = ({ now }: Context, month = dayOf(now).slice(0, 7), fromMonth = month): RawBuilder<unknown> =>
  sql`r.made_at >= ${`${fromMonth}-01T00:00+08`}::timestamptz and r.made_at < ${`${addMonths(`${month}-01`, 1)}T00:00+08`}::timestamptz`

/**
 * Calculates a month's statistics. A centre or local party committee gets its county, prefecture or province, grouped by the next lower
 * areas. Other offices get the reports that they can see. The figures of a whole prefecture or province can come from `cache`.
 */
export async function getReportStatistics(
  ctx: Context,
  node: Node,
  month: string | undefined,
  cache: StatisticsCache,
): Promise<ReportStatistics> {
  if (node.kind !== 'LOCAL_COMMITTEE' && !(await isCentre(ctx, node)))
    return calculateStatistics(ctx, node, month, sql`r.county = ${node.county} and ${await isVisibleTo(ctx, node)}`)
  const stem = stemOf(node)
  const inArea = sql`r.county = any(array(select left(code, 6) from areas.area where ${actsAsCounty('area')} and starts_with(code, ${stem})))`
  const count = () => calculateStatistics(ctx, node, month, inArea)
  // A county's figures must equal the lists that they link to. Above it, the figures depend only on the area and the month.
  return stem.length === 6 ? count() : cache.get(`${stem} ${month ?? dayOf(ctx.now).slice(0, 7)}`, ctx.now, count)
}

/** Returns the node's area code without trailing zeros: two digits for a province, four for a prefecture and six for a county. */
const stemOf = (node: Node) => node.county.replace(/(00)+$/, '')

/** @param among SQL condition: the node's figures include report `r` */
async function calculateStatistics(
  ctx: Context,
  node: Node,
  month: string | undefined,
  among: RawBuilder<unknown>,
): Promise<ReportStatistics> {
  const stem = stemOf(node)
  const counted = countConditions(ctx.now)
  const counts = reportCounts.map((name) => sql`count(*) filter (where ${counted[name]}) as ${sql.id(name)}`)
  const sums = reportCounts.map((name) => sql`${sql.lit(name)}, coalesce(sum(${sql.id(name)}), 0)`)
  // Each report is counted once, by area and category. Only the response times are sorted for the medians, not whole rows.
  const rows = await ctx.query(sql<Omit<ReportStatistics['all'], 'name'> & { by: number; name: string | null }>`
    with cell as materialized (
      select left(r.area_code, ${stem.length === 6 ? 9 : stem.length + 2}) as below, r.category, ${sql.join(counts)},
        array_agg(date_part('epoch', r.answered_at - r.made_at) / 60) filter (where r.answered_at is not null) as minutes
      from reports.report r where ${among} and ${isOfMonth(ctx, month)} group by 1, 2)
    select g.by, g.key, g.counts, ${areaName(sql`g.key`)} as name, (
      select percentile_cont(0.5) within group (order by m) from (
        select unnest(c.minutes) as m from cell c where c.below = coalesce(g.below, c.below) and c.category = coalesce(g.category, c.category)) times) as minutes
    from (
      select grouping(below, category) as by, below, category, coalesce(rpad(below, 12, '0'), category, '') as key, json_build_object(${sql.join(sums)}) as counts
      from cell group by grouping sets ((below), (category), ())) g order by g.key`)
  const [areas = [], categories = [], [all] = []] = [1, 2, 3].map((set) =>
    rows.flatMap(({ by, name, ...row }) =>
      by === set ? [{ ...row, name: by === 2 ? categoryOf(row.key).words : placeLabel(name ?? '') }] : [],
    ),
  )
  const opens = stem.length === 6 && node.kind !== 'LOCAL_COMMITTEE' && canReadReportsAt(ctx, node)
  const repeatsQuery = sql<ReportStatistics['repeats'][number]>`
    select r.area_code, ${areaName(sql`r.area_code`)} as area_name, r.category, count(*)::int, max(r.repeats) + 1 as most
    from reports.report r where ${among} and ${isOfMonth(ctx, month)} and ${counted.repeated} group by 1, 3 order by 1, 3`
  return { all: all as ReportStatistics['all'], areas, categories, repeats: opens ? await ctx.query(repeatsQuery) : [], opens }
}
