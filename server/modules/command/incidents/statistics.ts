/** Alarms and figures for the duty desk and the walls. They read no typed text, and work without a post. */
import { type Alarm, type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import type { BoardForces } from '#contract/command/boards'
import {
  type getCommandDesk,
  incidentCategories,
  type IncidentFigure,
  type IncidentSource,
  incidentSources,
  incidentStates,
} from '#contract/command/incidents'
import type { NamedArea } from '#contract/command/jurisdictions'
import { listMonths, monthsOfPeriod } from '#contract/data/periods'
import type { MonthRange } from '#contract/data/question'
import type { ReturnsOf } from '#contract/operation'
import { dutyOfficeOf, getJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { placeName } from '#modules/directory/agencies'
import { type Context, type LocalizedText, type RawBuilder, sql } from '#platform'
import { addMonths, dayOf } from '#rules'
import { areaName as areaNameSql, incidentAreaName, severityRank, type StoredIncident } from './incident.ts'
import { undergradedLabel } from './situation.ts'
import { describeUnits } from './units.ts'

type CommandDesk = ReturnsOf<typeof getCommandDesk>

const maxAlarms = 500
const maxDispatched = 60

/** Lists the open incidents in an area, drills included: most severe first, at most 500. */
export async function listIncidentAlarms(ctx: Context, areaCode: string): Promise<Alarm[]> {
  const rows = await ctx.query(sql<StoredIncident>`
    select i.*, ${incidentAreaName} as area_name from incidents.incident i where closed_at is null and ${withinArea(sql`area_code`, areaCode)}
    order by ${severityRank}, is_undergraded desc, received_at desc, id limit ${maxAlarms}`)
  return rows.map(({ id, level, category, state, areaCode: code, areaName, receivedAt, dueAt, isUndergraded, isDrill, spot }) => ({
    kind: 'INCIDENT',
    id,
    level,
    title: incidentCategories.words[category],
    status: isUndergraded ? undergradedLabel : incidentStates.words[state],
    areaCode: code,
    areaName,
    since: receivedAt,
    dueAt,
    isOverdue: dueAt !== null && new Date(dueAt) < ctx.now,
    isUndergraded,
    isDrill,
    spot,
  }))
}

/** Lists the units at work in an area, without drills: those of the most severe incidents first, at most 60. */
export const listDispatchedUnits = (ctx: Context, areaCode: string): Promise<BoardForces['dispatched']> =>
  ctx.query(sql<BoardForces['dispatched'][number]>`
    select i.id as incident_id, ${areaNameSql(sql`i.area_code`)} as area_name, i.category, coalesce(${placeName(sql`s.unit_id`)}, '') as unit_name, s.state
    from incidents.incident i, incidents.units_at_work(i.id) s where ${figureConditions(ctx).open} and ${withinArea(sql`i.area_code`, areaCode)}
    order by ${severityRank}, i.received_at desc, i.id, s.is_lead desc, s.unit_id limit ${maxDispatched}`)

const startOfMonth = (month: string): string => `${month.slice(0, 7)}-01T00:00:00+08:00`

const isCounted = sql`not i.is_drill and i.state <> 'MERGED'`
const isSolved = sql`i.state in ('CLOSED', 'REVIEWED')`

/** SQL: the condition on incident `i` for each figure and its list. @param period replaces “this month” */
export function figureConditions(
  { now }: Context,
  period = monthsOfPeriod('THIS_MONTH', dayOf(now)),
): Record<IncidentFigure, RawBuilder<unknown>> {
  const [start, end] = [startOfMonth(period.from), startOfMonth(addMonths(`${period.until}-01`, 1))]
  const isReceived = sql`i.received_at >= ${start} and i.received_at < ${end}`
  return {
    open: sql`${isCounted} and i.closed_at is null`,
    overdue: sql`${isCounted} and i.closed_at is null and i.due_at < ${now}`,
    receivedThisMonth: sql`${isCounted} and ${isReceived}`,
    closedThisMonth: sql`${isCounted} and ${isSolved} and i.closed_at >= ${start} and i.closed_at < ${end}`,
    minutesToAcknowledge: sql`${isCounted} and ${isReceived} and i.acknowledged_at is not null`,
    minutesToClose: sql`${isCounted} and ${isReceived} and ${isSolved}`,
  }
}

export type IncidentStatistics = CommandDesk['figures'] & {
  /** Open incidents. */
  byLevel: Record<IncidentLevel, number>
  /** Received in the period; without one, in the months of `byMonth`. */
  bySource: { label: LocalizedText; count: number }[]
  /** The twelve months up to the period's end, oldest first. */
  byMonth: { month: string; received: number; closed: number }[]
  /** By area directly below. `received` and `closed` count the period. */
  byChild: { areaCode: string; open: number; overdue: number; received: number; closed: number }[]
}

/**
 * Counts the incidents in an area, without drills and merged duplicates.
 * @param monthCount shortens `byMonth` and `bySource`
 * @param period at most twelve months, which replace “this month” in all figures
 */
export async function getIncidentStatistics(
  ctx: Context,
  areaCode: string,
  monthCount = 12,
  period?: MonthRange,
): Promise<IncidentStatistics> {
  const { from, until: lastMonth } = period ?? monthsOfPeriod('THIS_MONTH', dayOf(ctx.now))
  const months = listMonths({ from: addMonths(`${lastMonth}-01`, 1 - monthCount).slice(0, 7), until: lastMonth })
  const [periodStart, yearStart] = [startOfMonth(from), startOfMonth(months[0] ?? from)]
  const counted = sql`from incidents.incident i where ${withinArea(sql`area_code`, areaCode)} and ${isCounted}`
  const conditions = figureConditions(ctx, period)
  const monthOf = (column: string) => sql`to_char(${sql.ref(column)} at time zone 'Asia/Shanghai', 'YYYY-MM')`
  const medianMinutes = (until: string) =>
    sql`round(percentile_cont(0.5) within group (order by extract(epoch from ${sql.ref(until)} - received_at) / 60)::numeric, 1)::float`
  const [current, history, medians] = await Promise.all([
    ctx.query(sql<{ childCode: string | null; level: IncidentLevel; open: number; overdue: number; received: number; closed: number }>`
      select (select c.code from areas.area a join areas.area c on c.code = any(a.above || a.code)
          where a.code = t.area_code collate "default" and c.parent_code = ${areaCode}) as child_code, level, open, overdue, received, closed
      from (select area_code, level, count(*) filter (where ${conditions.open})::int as open,
          count(*) filter (where ${conditions.overdue})::int as overdue, count(*) filter (where ${conditions.receivedThisMonth})::int as received,
          count(*) filter (where ${conditions.closedThisMonth})::int as closed
        ${counted} and (closed_at is null or received_at >= ${periodStart} or closed_at >= ${periodStart}) group by 1, 2) t`),
    ctx.query(sql<{ source: IncidentSource; receivedIn: string; closedIn: string | null; count: number }>`
      select source, ${monthOf('received_at')} as received_in, case when ${isSolved} then ${monthOf('closed_at')} end as closed_in, count(*)::int
      ${counted} and (received_at >= ${yearStart} or closed_at >= ${yearStart}) group by 1, 2, 3`),
    ctx.get(sql<Pick<IncidentStatistics, 'minutesToAcknowledge' | 'minutesToClose'>>`
      select (select ${medianMinutes('acknowledged_at')} ${counted} and ${conditions.minutesToAcknowledge}) as minutes_to_acknowledge,
        (select ${medianMinutes('closed_at')} ${counted} and ${conditions.minutesToClose}) as minutes_to_close`),
  ])
  const sumOf = (key: 'open' | 'overdue' | 'received' | 'closed', rows = current) => rows.reduce((sum, row) => sum + row[key], 0)
  const countOf = (isMatch: (row: (typeof history)[number]) => boolean) =>
    history.reduce((sum, row) => sum + (isMatch(row) ? row.count : 0), 0)
  const byMonth = months.map((month) => ({
    month,
    received: countOf(({ receivedIn }) => receivedIn === month),
    closed: countOf(({ closedIn }) => closedIn === month),
  }))
  const openAt = (level: IncidentLevel) =>
    sumOf(
      'open',
      current.filter((row) => row.level === level),
    )
  return {
    ...medians,
    open: sumOf('open'),
    overdue: sumOf('overdue'),
    receivedThisMonth: sumOf('received'),
    closedThisMonth: sumOf('closed'),
    byLevel: Object.fromEntries(incidentLevels.map((level) => [level, openAt(level)])) as Record<IncidentLevel, number>,
    bySource: incidentSources.map((source) => ({
      label: incidentSources.words[source],
      count: countOf((row) => row.source === source && (period ? listMonths(period) : months).includes(row.receivedIn)),
    })),
    byMonth,
    byChild: [...Map.groupBy(current, ({ childCode }) => childCode)].flatMap(([code, rows]) =>
      code === null
        ? []
        : {
            areaCode: code,
            open: sumOf('open', rows),
            overdue: sumOf('overdue', rows),
            received: sumOf('received', rows),
            closed: sumOf('closed', rows),
          },
    ),
  }
}

/** @throws DomainError KIND_NOT_APPLICABLE without a jurisdiction */
export async function getDesk(ctx: Context): Promise<CommandDesk> {
  const area = await getJurisdiction(ctx)
  const [alarms, statistics, areas] = await Promise.all([
    listIncidentAlarms(ctx, area.code),
    getIncidentStatistics(ctx, area.code),
    ctx.query(sql<NamedArea & { officeId: string | null }>`
      select code, short_name as name, level, ${dutyOfficeOf(sql`a.code`)} as office_id from areas.area a where ${area.code} in (code, parent_code) order by code`),
  ])
  const { byLevel: _levels, bySource: _sources, byMonth: _months, byChild, ...figures } = statistics
  const offices = await describeUnits(
    ctx,
    areas.flatMap(({ officeId }) => officeId ?? []),
  )
  return {
    area,
    alarms,
    figures,
    areas: areas.map(({ officeId, ...each }) => ({
      ...each,
      open: each.code === area.code ? figures.open : (byChild.find(({ areaCode }) => areaCode === each.code)?.open ?? 0),
      office: offices.find(({ id }) => id === officeId) ?? null,
    })),
  }
}
