/** Cases as they are counted, whatever their procedure: each once, at the place that received it, as `cases.<procedure>.<measure>`. */
import type { z } from 'zod'
import { agencyId, placesAll, placesWithin } from '#modules/directory/agencies'
import { type CaseMeasure, caseMeasureNames, systems } from '#contract/portal/measures'
import type { SystemFigures } from '#contract/portal/overview'
import { type Context, type Counted, type Node, type RawBuilder, sql } from '#platform'
import { isHandled, isOffice, list, stepsAt } from '#procedures'
import { findProcedure, procedures } from '#procedures/definitions'
import { addMonths, dayOf } from '#rules'
import { hadHand } from './search.ts'

/** Words by code. What is only kept, such as a promise, is not counted, nor what is voluntary; what is sealed has numbers of its own or none. */
const counted = new Map(
  procedures
    .filter((defined) => isHandled(defined) && (defined.sealed ?? defined.voluntary) !== true)
    .map(({ code, words }) => [code, words]),
)

/** SQL: `kindOf` the case `k`. */
export const itsKind = sql<string>`split_part(k.procedure, '.', 1)`

/** SQL: does the case `k` count? */
export const isCounted = sql<boolean>`${itsKind} = any(${[...counted.keys()]}::text[])`

/** Every procedure that is counted stands in one of these lines. */
const lines = [
  ...systems,
  ...[...counted].flatMap(([code, words]) => (systems.some(({ kinds }) => kinds.includes(code)) ? [] : [{ code, words, kinds: [code] }])),
]

export const kindsOf = (system: string): readonly string[] => lines.find(({ code }) => code === system)?.kinds ?? []

/** States in which nobody is waited for: what was published stands there until its day. */
const atRest = procedures.flatMap((defined) =>
  Object.entries(defined.states).flatMap(([state, { end }]) => {
    const isWaiting = stepsAt(defined, state).some(([, { by }]) => list(by).some((side) => defined.sides[side] !== 'machine'))
    return end !== undefined || isWaiting ? [] : [`${defined.code} ${state}`]
  }),
)

const isAwaited = sql<boolean>`${itsKind} || ' ' || k.state <> all(${atRest}::text[])`

/** SQL: is somebody still to do something in the case `k`? */
const isInHand = sql<boolean>`(k.closed_on is null and ${isAwaited})`

/** SQL: was the case `k` open on this day or later? Indexes find these without reading the years before. */
const isRecent = (day: string) => sql<boolean>`(k.closed_on is null or k.closed_on >= ${day}::date)`

/** SQL: which cases `k` each measure counts. @param month `2026-03` */
export function countedAs(month: string): Record<CaseMeasure, RawBuilder<unknown>> {
  const first = `${month}-01`
  const inMonth = (day: RawBuilder<unknown>) => sql`${day} >= ${first}::date and ${day} < ${addMonths(first, 1)}::date`
  return {
    open: isInHand,
    late: sql`${isInHand} and k.late`,
    opened: sql`${inMonth(sql`k.opened_on`)} and ${isRecent(first)}`,
    closed: inMonth(sql`k.closed_on`),
  }
}

export const isDepartment = ({ kind }: Pick<Node, 'kind'>): boolean => kind === 'DEPARTMENT'

/** SQL: is `k` among the cases of this place? Most of a department's are received by others: it has those of its county that it had a hand in. */
export function isCountedFor(node: Node): RawBuilder<unknown> {
  if (!isDepartment(node)) return sql`k.received_by in (${placesWithin(node)})`
  const isOwn = sql`t.node_id = ${node.id} and t.first`
  // What is counted in a county is little beside the years of a department; above the counties it is the other way round.
  if (!node.county.endsWith('00')) return sql`k.county = ${node.county} and ${hadHand(isOwn)}`
  return sql`(k.county, k.id) in (select t.county, t.case_id from cases.turn t where ${isOwn})`
}

/** Is it the department that this procedure names, as an emergency names the emergency office? */
export const isNamedBy = (node: Node, code: string): boolean =>
  Object.values(findProcedure(code)?.sides ?? {}).some(
    (side) => isOffice(side) && 'matter' in side && side.matter !== 'ANY' && node.id === agencyId(`${node.county}000000`, side.matter),
  )

const nameOf = (measure: RawBuilder<unknown>) => sql`'cases.' || ${itsKind} || '.' || ${measure}`

/** The numbers of a department. Several have a hand in one case, so no sum keeps them: they are counted among what is open or ended this month. */
export async function countHandled(ctx: Context, department: Node): Promise<Record<string, number>> {
  const month = dayOf(ctx.now).slice(0, 7)
  const each = Object.entries(countedAs(month)).map(([name, holds]) => sql`(${sql.lit(name)}, ${holds})`)
  const rows = await ctx.query(sql<{ measure: string; value: number }>`
    select ${nameOf(sql`m.name`)} as measure, count(*)::int as value from cases.case k cross join lateral (values ${sql.join(each)}) m(name, holds)
    where ${isCountedFor(department)} and ${isCounted} and ${isRecent(`${month}-01`)} and m.holds group by 1`)
  return Object.fromEntries(rows.map(({ measure, value }) => [measure, value]))
}

const nothing = (): Record<CaseMeasure, number> => ({ open: 0, late: 0, opened: 0, closed: 0 })

/** Under which names the numbers of each procedure are kept. */
const keptAs = new Map([...counted.keys()].map((code) => [code, caseMeasureNames.map((name) => [name, `cases.${code}.${name}`] as const)]))

/** Every line of figures, from the numbers of one or more places. */
export function figuresOf(places: readonly Readonly<Record<string, number>>[]): z.output<typeof SystemFigures>[] {
  const sumOf = (kinds: readonly string[]) => {
    const figures = nothing()
    for (const numbers of places)
      for (const kind of kinds) for (const [name, key] of keptAs.get(kind) ?? []) figures[name] += numbers[key] ?? 0
    return figures
  }
  return lines.map(({ code, words, kinds }) => ({
    code,
    words,
    figures: sumOf(kinds),
    kinds: kinds.map((kind) => ({ code: kind, words: counted.get(kind) ?? words, figures: sumOf([kind]) })),
  }))
}

/** SQL: the counted cases `k` of which this holds, with their places `p`. Some places are gone through one by one: the planner would read all that is open in the province. */
const received = (among: RawBuilder<unknown> | undefined, which: RawBuilder<unknown>) =>
  among === undefined
    ? sql`cases.case k join (${placesAll}) p on p.id = k.received_by and ${isCounted} and ${which}`
    : sql`(${among}) p(county, id) cross join lateral (select * from cases.case k where k.received_by = p.id and ${isCounted} and ${which} offset 0) k`

/** SQL: the beginning of a day's month. Cases are counted first and named afterwards: to write a month out costs more than to read a case. */
export const monthOf = (day: RawBuilder<unknown>) => sql`date_trunc('month', ${day}::timestamp)`

export const measures: readonly Counted[] = [
  {
    span: 'now',
    rows: (among) => sql`
      select k.county, k.id as organisation_id, 'now' as period, ${nameOf(sql`m.name`)} as measure, k.value from (
        select p.county, p.id, k.procedure, k.state, k.late, count(*) as value from ${received(among, sql`k.closed_on is null`)} group by 1, 2, 3, 4, 5) k
      join (values ('open', false), ('late', true)) m(name, late) on k.late or not m.late where ${isAwaited}`,
  },
  {
    span: 'month',
    rows: (among, since) => sql`
      select k.county, k.id as organisation_id, to_char(m.month, 'YYYY-MM') as period, ${nameOf(sql`m.name`)} as measure, k.value from (
        select p.county, p.id, ${itsKind} as procedure, ${monthOf(sql`k.opened_on`)} as opened, ${monthOf(sql`k.closed_on`)} as closed, count(*) as value
        from ${received(among, isRecent(since))} group by 1, 2, 3, 4, 5) k
      cross join lateral (values ('opened', k.opened), ('closed', k.closed)) m(name, month) where m.month is not null`,
  },
]

/** Where these cases are counted, and the day from which on. */
export const countedAt = (ctx: Context, caseIds: readonly string[]) =>
  ctx.query(sql<{ county: string; organisationId: string; since: string }>`
    select distinct p.county, p.id as "organisationId", k.opened_on as since from ${received(undefined, sql`k.id = any(${caseIds}::uuid[])`)}`)
