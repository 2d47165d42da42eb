/**
 * Estimated savings: Σ max(0, trips before − trips now) × (fare + time) over completed cases. Counters store cases and trips by the rule
 * version in force in the county on the closing day. Money is calculated on read.
 */
import { placesWithin } from '#modules/directory/agencies'
import { isCountedFor, isDepartment } from '#modules/core/cases'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type { countSavings, listSavings } from '#contract/public-services/savings'
import {
  type Context,
  listPage,
  type ListPage,
  type ListQuery,
  type MeasureSource,
  type Node,
  type RawBuilder,
  sql,
  validationError,
} from '#platform'
import { findProcedure } from '#procedures/definitions'
import { addMonths, ruleVersionTable, versionOf, findRuleVersion } from '#rules'
import { casesClosedSince, loadCounters, type AgencyNode, resolveAgency, listChildAgencies } from './agencies.ts'

type SavingsTotals = ReturnsOf<typeof countSavings>
type Saving = ReturnsOf<typeof listSavings>['items'][number]

export const ruleId = 'SAVING-TRIP'

/** Defines the counters `savings.cases.<version>` and `savings.trips.<version>`. */
export const savingsCounters: MeasureSource = {
  span: 'month',
  rows: (among, since) => sql`
    select g.county, g.id as organisation_id, to_char(g.closed_on, 'YYYY-MM') as period, 'savings.' || m.name || '.' || s.version as measure, m.value from (
      select p.county, p.id, k.county as at, k.closed_on, count(*) as cases, sum(greatest(0, k.trips_before - k.trips_now)) as trips
      from ${casesClosedSince(among, since)} where k.trips_before is not null group by 1, 2, 3, 4) g
    cross join (select ${JSON.stringify(ruleVersionTable(ruleId))}::jsonb) r(spans)
    cross join lateral (
      select version from jsonb_to_recordset(coalesce(spans -> g.at, spans -> left(g.at, 4), spans -> left(g.at, 2), spans -> '')) as s("from" date, version text)
      where s."from" <= g.closed_on order by s."from" desc limit 1) s
    cross join lateral (values ('cases', g.cases), ('trips', g.trips)) m(name, value)`,
}

/**
 * Returns the trip cost of a rule version in 分. @throws Error for an unknown version, which is a bug because versions are never deleted
 */
export function costOf(version: string): Saving['cost'] {
  const wording = findRuleVersion(ruleId, version)
  if (wording === undefined) throw new Error(`${ruleId} has no version ${version}`)
  const fen = (name: string) => Math.round((wording.params[name] as { yuan: number }).yuan * 100)
  return { version, fare: fen('tripFare'), time: fen('tripTime'), source: wording.source === 'product' ? null : wording.source }
}

const costsIn = (counters: Readonly<Record<string, number>>): SavingsTotals['costs'] =>
  Object.entries(counters).flatMap(([measure, cases]) => {
    const [, version] = measure.split('savings.cases.')
    if (version === undefined || cases === 0) return []
    const [cost, trips] = [costOf(version), counters[`savings.trips.${version}`] ?? 0]
    return [{ cost, cases, trips, fen: trips * (cost.fare + cost.time) }]
  })

/** Checks whether an agency's cases can be listed. A month of a county is small enough; a month of a prefecture is not. */
const canListCases = ({ kind, county }: AgencyNode): boolean => kind !== 'GOVERNMENT' || !county.endsWith('00')

export async function getSavingsTotals(ctx: Context, node: Node, query: QueryOf<typeof countSavings>): Promise<SavingsTotals> {
  const { place, trail, month } = await resolveAgency(ctx, node, query)
  const below = await listChildAgencies(ctx, [place])
  const counters = await loadCounters(ctx, [place, ...below], month, query.fromMonth)
  const figures = (each: AgencyNode): SavingsTotals['all'] => {
    const costs = costsIn(counters(each))
    const sum = (name: 'cases' | 'trips' | 'fen') => costs.reduce((total, part) => total + part[name], 0)
    return { id: each.id, name: each.name, cases: sum('cases'), trips: sum('trips'), fen: sum('fen'), opens: canListCases(each) }
  }
  return { month, trail, all: figures(place), costs: costsIn(counters(place)), below: below.map(figures).filter(({ cases }) => cases > 0) }
}

/** Lists the savings of the cases `k` that match `which`, newest first. They are calculated from the case rows, not from the counters. */
export async function listCaseSavings(
  ctx: Context,
  which: RawBuilder<unknown>,
  query: Pick<ListQuery, 'cursor' | 'limit'>,
): Promise<ListPage<Saving>> {
  const page = await listPage(ctx, query, {
    columns: sql<Omit<Saving, 'words' | 'cost' | 'fen'> & { county: string; procedure: string; version: number }>`
      id, number, county, procedure, version, closed_on, trips_before as before, trips_now as now`,
    from: sql`cases.case k`,
    where: sql`${which} and trips_before is not null`,
    order: [
      ['day', sql`k.closed_on`, 'desc'],
      ['id', sql`k.id`, 'desc'],
    ],
  })
  const items = page.items.map(({ county, procedure, version, ...row }) => {
    const cost = costOf(versionOf(ruleId, { on: row.closedOn, at: county }))
    const words = findProcedure(procedure, version)?.words ?? { zh: procedure, en: procedure }
    return { ...row, words, cost, fen: Math.max(0, row.before - row.now) * (cost.fare + cost.time) }
  })
  return { ...page, items }
}

/**
 * Lists the savings per case of a month or a range of months. A department sees its government's totals, but only the cases that it handled.
 * @throws DomainError INVALID above county level, NOT_FOUND
 */
export async function listMonthlySavings(
  ctx: Context,
  node: Node,
  { cursor, limit, ...query }: QueryOf<typeof listSavings>,
): Promise<ReturnsOf<typeof listSavings>> {
  const { place, month } = await resolveAgency(ctx, node, query)
  if (!canListCases(place)) throw validationError('INVALID', 'query.at', '请先选择县（市、区）。', 'Choose a county first.')
  const which = sql`k.received_by in (${placesWithin(place)}) and k.closed_on >= ${`${query.fromMonth ?? month}-01`}::date and k.closed_on < ${addMonths(`${month}-01`, 1)}::date
    and ${isDepartment(node) ? isCountedFor(node) : sql`true`}`
  return listCaseSavings(ctx, which, { cursor, limit })
}
