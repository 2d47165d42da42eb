/**
 * Report counters (`reports.<measure>`) for the big screen and the Today page (今天). Each report is counted once, at its village's station
 * or its township's service centre.
 */
import { type ReportMeasure, reportMeasureNames } from '#contract/portal/measures'
import { areaCodePrefix } from '#modules/directory/areas'
import { type Context, type MeasureSource, type Event, type Node, type RawBuilder, sql } from '#platform'
import { countConditions, isOfMonth } from './statistics.ts'
import { isVisibleTo } from './places.ts'
import { isInArea } from './row.ts'

/** These two conditions do not depend on the current time. */
const { received, repeated } = countConditions(new Date(0))

/** SQL condition: an office must act on `r` before this moment. With the current time, `r` is overdue. */
export const isDueBy = (moment: Date | string): RawBuilder<unknown> =>
  sql`r.is_open and r.holder_id is not null and r.due_at < ${moment}::timestamptz`

/** The SQL condition on report `r` for each stored measure. Counters change only on events, so overdue reports are counted when read. */
const currentMeasures = { open: sql`r.is_open` }
const monthlyMeasures = { received, repeated }

type Conditions = Partial<Record<ReportMeasure, RawBuilder<unknown>>>

/** Builds an SQL join with one row `m` for each of these measures that counts `r`. */
const joinMeasures = (conditions: Conditions) => sql`
  join lateral (values ${sql.join(Object.entries(conditions).map(([name, holds]) => sql`(${sql.lit(`reports.${name}`)}, ${holds})`))}) m(measure, holds) on m.holds`

const isStation = sql`g.kind in ('STATION', 'SERVICE_CENTRE')`

/** SQL: reports `r` with the station or centre `g` at which they count. */
export const reportsByStation = (among: RawBuilder<unknown> | undefined): RawBuilder<unknown> => sql`
  agencies.agency g join reports.report r on r.area_code = g.area_code and ${isStation}
    and ${among === undefined ? sql`true` : sql`(g.county, g.id) in (${among})`}`

export const measures: readonly MeasureSource[] = [
  {
    span: 'now',
    rows: (among) => sql`
      select g.county, g.id as organisation_id, 'now' as period, m.measure, count(*) as value
      from ${reportsByStation(among)} ${joinMeasures(currentMeasures)} where r.is_open group by 1, 2, 4`,
  },
  {
    span: 'month',
    rows: (among, since) => sql`
      select g.county, g.id as organisation_id, to_char(r.made_at at time zone 'Asia/Shanghai', 'YYYY-MM') as period, m.measure, count(*) as value
      from ${reportsByStation(among)} ${joinMeasures(monthlyMeasures)} where r.made_at >= ${`${since}T00:00+08`}::timestamptz group by 1, 2, 3, 4`,
  },
]

/**
 * Lists the stations and start dates whose counters these events affect. A relocated report affects every station of its county, because
 * its old location is unknown.
 */
export function countedAt(ctx: Context, events: readonly Pick<Event, 'subjectId' | 'data'>[]) {
  const ids = (some: typeof events) => sql`r.id = any(${some.map(({ subjectId }) => subjectId)}::uuid[])`
  return ctx.query(sql<{ county: string; organisationId: string; since: string }>`
    select distinct g.county, g.id as "organisationId", (r.made_at at time zone 'Asia/Shanghai')::date as since from (
      select r.made_at, r.area_code collate "default" as first, r.area_code collate "default" as last from reports.report r where ${ids(events)}
      union all select r.made_at, r.county || '000000', r.county || '999999' from reports.report r
      where ${ids(events.filter(({ data }) => data['step'] === 'relocate'))}) r
    join agencies.agency g on g.area_code between r.first and r.last and ${isStation}`)
}

/**
 * Counts the reports in the list of a unit, township or community, which differs from any area total. Reads only open reports and this
 * month's.
 */
export async function countVisibleReports(
  ctx: Context,
  node: Node,
  period?: { from: string; until: string },
): Promise<Record<string, number>> {
  const visible = sql`r.county = ${node.county} and ${await isVisibleTo(ctx, node)}`
  const part = (conditions: Conditions, among: RawBuilder<unknown>) =>
    sql`select m.measure, count(*)::int as value from reports.report r ${joinMeasures(conditions)} where ${visible} and ${among} group by 1`
  const rows = await ctx.query(
    sql<{
      measure: string
      value: number
    }>`${part({ ...currentMeasures, late: isDueBy(ctx.now) }, sql`r.is_open and ${isInArea(sql`r.area_code`, `${node.county}000000`)}`)} union all ${part(monthlyMeasures, isOfMonth(ctx, period?.until, period?.from))}`,
  )
  return Object.fromEntries(rows.map(({ measure, value }) => [measure, value]))
}

/**
 * Counts the reports that are overdue now, with the condition of their list.
 * @param around the code of an area; below county level, its whole county is read
 * @returns a function that gives the count of any area within it
 */
export async function countOverdueReports(ctx: Context, around: string): Promise<(areaCode: string) => number> {
  const stem = areaCodePrefix(around).slice(0, 6)
  const rows = await ctx.query(sql<{ areaCode: string; count: number }>`
    select r.area_code, count(*)::int from reports.report r
    where r.county between ${stem.padEnd(6, '0')} and ${stem.padEnd(6, '9')} and ${isDueBy(ctx.now)} group by 1`)
  return (areaCode) => {
    const prefix = areaCodePrefix(areaCode)
    return rows.reduce((sum, row) => sum + (row.areaCode.startsWith(prefix) ? row.count : 0), 0)
  }
}

export const figuresOf = (numbers: Readonly<Record<string, number>>) =>
  Object.fromEntries(reportMeasureNames.map((name) => [name, numbers[`reports.${name}`] ?? 0])) as Record<ReportMeasure, number>
