/** Case statistics. Each case is counted once, at the office that received it, as `cases.<procedure>.<measure>`. */
import { monthsOfPeriod } from '#contract/data/periods'
import type { z } from 'zod'
import { agencyId, selectAllPlaces, placesWithin } from '#modules/directory/agencies'
import { type CaseMeasure, caseMeasureNames, systems } from '#contract/portal/measures'
import type { SystemFigures } from '#contract/portal/overview'
import { type Context, type MeasureSource, type Node, type RawBuilder, sql } from '#platform'
import { isHandled, isOffice, list, getAwaitedSteps } from '#procedures'
import { findProcedure, procedures } from '#procedures/definitions'
import { addMonths, dayOf } from '#rules'
import { hasTurn } from './search.ts'

/**
 * Labels of the counted procedures, by code. Excludes record-only procedures (such as pledges), voluntary ones, and confidential (`sealed`)
 * ones, which have their own statistics or none.
 */
const countedProcedures = new Map(
  procedures
    .filter((defined) => isHandled(defined) && (defined.sealed ?? defined.voluntary) !== true)
    .map(({ code, words }) => [code, words]),
)

/** SQL equivalent of `kindOf` for case `k`. */
export const caseKindSql = sql<string>`split_part(k.procedure, '.', 1)`

/** SQL: true if case `k` has one of these procedure codes or kinds. Unlike a comparison with `caseKindSql`, it can use an index. */
export const isOfProcedure = (codes: readonly string[]): RawBuilder<boolean> =>
  sql<boolean>`(${sql.join(
    [
      sql`k.procedure = any(${codes}::text[])`,
      ...codes.filter((code) => !code.includes('.')).map((kind) => sql`starts_with(k.procedure, ${`${kind}.`})`),
    ],
    sql` or `,
  )})`

/** SQL: true if case `k` is included in statistics. */
export const isCounted = sql<boolean>`${caseKindSql} = any(${[...countedProcedures.keys()]}::text[])`

/** The rows of the statistics. Every counted procedure belongs to one. */
const statisticsRows = [
  ...systems,
  ...[...countedProcedures].flatMap(([code, words]) =>
    systems.some(({ kinds }) => kinds.includes(code)) ? [] : [{ code, words, kinds: [code] }],
  ),
]

export const kindsOfSystem = (system: string): readonly string[] => statisticsRows.find(({ code }) => code === system)?.kinds ?? []

/** Open states that need no user action, such as a publication that stays visible until its end date. */
const idleStates = procedures.flatMap((defined) =>
  Object.entries(defined.states).flatMap(([state, { end }]) => {
    const isWaiting = getAwaitedSteps(defined, state).some(([, { by }]) => list(by).some((side) => defined.sides[side] !== 'machine'))
    return end !== undefined || isWaiting ? [] : [`${defined.code} ${state}`]
  }),
)

const needsAction = sql<boolean>`${caseKindSql} || ' ' || k.state <> all(${idleStates}::text[])`

/** SQL: true if case `k` is open and needs a user action. */
export const isInProgress = sql<boolean>`(k.closed_on is null and ${needsAction})`

/** SQL: true if case `k` was open on or after this date. Indexes find these cases without reading earlier years. */
const isRecent = (day: string) => sql<boolean>`(k.closed_on is null or k.closed_on >= ${day}::date)`

/**
 * SQL: the condition on case `k` for each measure.
 * @param month such as `2026-03`
 * @param fromMonth extends it to a range of months
 */
export function measureConditions(month: string, fromMonth = month): Record<CaseMeasure, RawBuilder<unknown>> {
  const first = `${fromMonth}-01`
  const inMonth = (day: RawBuilder<unknown>) => sql`${day} >= ${first}::date and ${day} < ${addMonths(`${month}-01`, 1)}::date`
  return {
    open: isInProgress,
    late: sql`${isInProgress} and k.late`,
    opened: sql`${inMonth(sql`k.opened_on`)} and ${isRecent(first)}`,
    closed: inMonth(sql`k.closed_on`),
  }
}

export const isDepartment = ({ kind }: Pick<Node, 'kind'>): boolean => kind === 'DEPARTMENT'

/**
 * SQL: true if case `k` counts for this node. Other offices receive most of a department's cases, so a department counts the cases it took
 * part in.
 */
export function isCountedFor(node: Node): RawBuilder<unknown> {
  if (!isDepartment(node)) return sql`k.received_by in (${placesWithin(node)})`
  const isOwn = sql`t.node_id = ${node.id} and t.first`
  // A county has few counted cases compared with a department's years of turns, so start from the cases. Above county level the reverse is
  // true.
  if (!node.county.endsWith('00')) return sql`k.county = ${node.county} and ${hasTurn(isOwn)}`
  return sql`(k.county, k.id) in (select t.county, t.case_id from cases.turn t where ${isOwn})`
}

/** Checks whether the procedure names this department as a side, as `event` names the emergency office. */
export const isDepartmentOfProcedure = (node: Node, code: string): boolean =>
  Object.values(findProcedure(code)?.sides ?? {}).some(
    (side) => isOffice(side) && 'matter' in side && side.matter !== 'ANY' && node.id === agencyId(`${node.county}000000`, side.matter),
  )

const measureKeySql = (measure: RawBuilder<unknown>) => sql`'cases.' || ${caseKindSql} || '.' || ${measure}`

/**
 * Counts a department's cases that are open or were closed this month. Several departments share one case, so no rollup stores these
 * counts.
 */
export async function countDepartmentCases(
  ctx: Context,
  department: Node,
  { from, until } = monthsOfPeriod('THIS_MONTH', dayOf(ctx.now)),
): Promise<Record<string, number>> {
  const each = Object.entries(measureConditions(until, from)).map(([name, condition]) => sql`(${sql.lit(name)}, ${condition})`)
  const rows = await ctx.query(sql<{ measure: string; value: number }>`
    select ${measureKeySql(sql`m.name`)} as measure, count(*)::int as value from cases.case k cross join lateral (values ${sql.join(each)}) m(name, holds)
    where ${isCountedFor(department)} and ${isCounted} and ${isRecent(`${from}-01`)} and m.holds group by 1`)
  return Object.fromEntries(rows.map(({ measure, value }) => [measure, value]))
}

/** Counts the cases that a department took part in, by month of opening and of closing. Months before `firstMonth` are incomplete. */
export async function countDepartmentCasesByMonth(
  ctx: Context,
  department: Node,
  firstMonth: string,
): Promise<Map<string, Record<string, number>>> {
  // A large county has 100,000 cases a year. A hash join reads two indexes; a nested loop would look up the turns of each case.
  const isInCounty = !department.county.endsWith('00')
  const isOwn = isInCounty
    ? sql`k.county = ${department.county} and k.id in (select case_id from cases.turn where node_id = ${department.id} and first)`
    : isCountedFor(department)
  if (isInCounty) await ctx.query(sql`set local enable_nestloop = off`)
  const rows = await ctx.query(sql<{ month: string; numbers: Record<string, number> }>`
    select to_char(month, 'YYYY-MM') as month, json_object_agg(measure, value) as numbers from (
      select ${monthStartSql(sql`m.day`)} as month, ${measureKeySql(sql`m.name`)} as measure, count(*) as value
      from cases.case k cross join lateral (values ('opened', k.opened_on), ('closed', k.closed_on)) m(name, day)
      where ${isOwn} and ${isCounted} and ${isRecent(`${firstMonth}-01`)} and m.day is not null group by 1, 2) counted
    group by 1`)
  await ctx.query(sql`set local enable_nestloop = on`)
  return new Map(rows.map(({ month, numbers }) => [month, numbers]))
}

const zeroFigures = (): Record<CaseMeasure, number> => ({ open: 0, late: 0, opened: 0, closed: 0 })

/** The measure keys of each procedure. */
const measureKeys = new Map(
  [...countedProcedures.keys()].map((code) => [code, caseMeasureNames.map((name) => [name, `cases.${code}.${name}`] as const)]),
)

/** Sums the measures of one or more nodes into statistics rows. */
export function sumCaseFigures(places: readonly Readonly<Record<string, number>>[]): z.output<typeof SystemFigures>[] {
  const sumOf = (kinds: readonly string[]) => {
    const figures = zeroFigures()
    for (const numbers of places)
      for (const kind of kinds) for (const [name, key] of measureKeys.get(kind) ?? []) figures[name] += numbers[key] ?? 0
    return figures
  }
  return statisticsRows.map(({ code, words, kinds }) => ({
    code,
    words,
    figures: sumOf(kinds),
    kinds: kinds.map((kind) => ({ code: kind, words: countedProcedures.get(kind) ?? words, figures: sumOf([kind]) })),
  }))
}

/**
 * SQL: the counted cases `k` that match the condition, joined to their receiving nodes `p`. Nodes given in `among` are queried one by one,
 * because the planner would otherwise read every open case in the province.
 */
const receivedCases = (among: RawBuilder<unknown> | undefined, condition: RawBuilder<unknown>) =>
  among === undefined
    ? sql`cases.case k join (${selectAllPlaces}) p on p.id = k.received_by and ${isCounted} and ${condition}`
    : sql`(${among}) p(county, id) cross join lateral (select * from cases.case k where k.received_by = p.id and ${isCounted} and ${condition} offset 0) k`

/** SQL: the start of a date's month. Group by this and format afterwards, because formatting a month costs more than reading a case. */
export const monthStartSql = (day: RawBuilder<unknown>) => sql`date_trunc('month', ${day}::timestamp)`

export const measures: readonly MeasureSource[] = [
  {
    span: 'now',
    rows: (among) => sql`
      select k.county, k.id as organisation_id, 'now' as period, ${measureKeySql(sql`m.name`)} as measure, k.value from (
        select p.county, p.id, k.procedure, k.state, k.late, count(*) as value from ${receivedCases(among, sql`k.closed_on is null`)} group by 1, 2, 3, 4, 5) k
      join (values ('open', false), ('late', true)) m(name, late) on k.late or not m.late where ${needsAction}`,
  },
  {
    span: 'month',
    rows: (among, since) => sql`
      select k.county, k.id as organisation_id, to_char(m.month, 'YYYY-MM') as period, ${measureKeySql(sql`m.name`)} as measure, k.value from (
        select p.county, p.id, ${caseKindSql} as procedure, ${monthStartSql(sql`k.opened_on`)} as opened, ${monthStartSql(sql`k.closed_on`)} as closed, count(*) as value
        from ${receivedCases(among, isRecent(since))} group by 1, 2, 3, 4, 5) k
      cross join lateral (values ('opened', k.opened), ('closed', k.closed)) m(name, month) where m.month is not null`,
  },
]

/** Returns the nodes at which these cases are counted, with the opening dates. */
export const listCountingNodes = (ctx: Context, caseIds: readonly string[]) =>
  ctx.query(sql<{ county: string; organisationId: string; since: string }>`
    select distinct p.county, p.id as "organisationId", k.opened_on as since from ${receivedCases(undefined, sql`k.id = any(${caseIds}::uuid[])`)}`)
