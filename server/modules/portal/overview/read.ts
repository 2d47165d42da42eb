/** Builds an organisation's overview: its counts, its children's counts, a twelve-month series and today's activity. */
import type { z } from 'zod'
import { isRunningMonth, listMonths, monthsOfPeriod } from '#contract/data/periods'
import type { MonthRange } from '#contract/data/question'
import type { Measures, Overview } from '#contract/portal/overview'
import { type MeasureName, measureNames } from '#contract/portal/measures'
import { calculateRates, type Rates } from '#contract/portal/rates'
import { findGoLiveDay, getOrganisation, superiorsOf, ancestorsOf } from '#modules/directory/organisations'
import type { Context, Node } from '#platform'
import { addDays, addMonths, dayOf, firstDutyDay } from '#rules'
import { isBranch } from '#rules/branches'
import { listChildrenInMonths } from './children.ts'
import { countsOf, sumPeriods, twelveMonthsTo } from './counts.ts'
import { findHiddenFloatingIds } from './floating.ts'
import type { MeasureCounts } from './records.ts'

/** Returns every measure, with 0 for missing ones. */
const measuresOf = (numbers: MeasureCounts, hidesFloating: boolean): z.output<typeof Measures> => ({
  ...(Object.fromEntries(measureNames.map((name) => [name, numbers[name] ?? 0])) as Record<MeasureName, number>),
  ...(hidesFloating && { floating: null }),
})

/** The days of last month up to the same day as today, or to its end: 1 to 28 February on 30 March. */
function lastMonthToDate(today: string): string[] {
  const month = addMonths(`${today.slice(0, 7)}-01`, -1).slice(0, 7)
  const last = addDays(`${today.slice(0, 7)}-01`, -1)
  return Array.from({ length: Number(today.slice(8)) }, (_, n) => `${month}-${String(n + 1).padStart(2, '0')}`).filter((day) => day <= last)
}

/** Returns last month's totals up to the same day. Null if it has no such day, or if the records only began in it. */
function lastMonthTotals(
  counts: ReadonlyMap<string, MeasureCounts>,
  id: string,
  today: string,
  completed: MonthRange,
): z.output<typeof Overview>['sameDay'] {
  const days = lastMonthToDate(today)
  const earlierMonths = twelveMonthsTo(today.slice(0, 7)).slice(0, -2)
  if (days.length < Number(today.slice(8)) || !earlierMonths.some((each) => counts.get(`${id} ${each}`)?.['gatherings'])) return null
  const sum = (name: MeasureName) => days.reduce((all, day) => all + (counts.get(`${id} ${day}`)?.[`day.${name}`] ?? 0), 0)
  const month = counts.get(`${id} ${days[0]?.slice(0, 7)}`) ?? {}
  const duties = (month['dutiesMet'] ?? 0) + (month['dutiesDue'] ?? 0) + (month['dutiesMissed'] ?? 0)
  const totals = { gatherings: sum('gatherings'), expected: sum('expected'), present: sum('present'), dutiesMet: sum('dutiesMet') }
  const rates = calculateRates({ running: { ...totals, dutiesDue: duties - totals.dutiesMet } })
  // Last month was before go-live.
  if (completed.from > completed.until) rates.progress = null
  return { day: days.at(-1) ?? today, ...totals, duties, rates }
}

/** @param completed the months that have a completion rate */
function ratesIn(counts: ReadonlyMap<string, MeasureCounts>, id: string, months: readonly string[], completed: MonthRange): Rates {
  const sumOf = (matches: (month: string) => boolean) => sumPeriods(counts, id, months.filter(matches))
  return {
    ...calculateRates({ ended: sumOf((month) => month <= completed.until), running: sumOf((month) => month > completed.until) }),
    completion: calculateRates({ ended: sumOf((month) => month >= completed.from && month <= completed.until) }).completion,
  }
}

/**
 * Returns the ended months whose duties are still kept, from go-live on; `from` can be after `until`. Before go-live only the duties with
 * an imported meeting apply, so that the rate would always be 100%.
 */
function findCompletedMonths(today: string, goLiveOn: string | null): MonthRange {
  const firstKept = firstDutyDay(today)
  return {
    from: (goLiveOn !== null && goLiveOn > firstKept ? goLiveOn : firstKept).slice(0, 7),
    until: monthsOfPeriod('LAST_MONTH', today).until,
  }
}

function intersect(a: MonthRange, b: MonthRange): MonthRange | null {
  const [from, until] = [a.from > b.from ? a.from : b.from, a.until < b.until ? a.until : b.until]
  return from > until ? null : { from, until }
}

/** The cacheable part of an overview. `cache.ts` adds `asOf` for each request. */
export type OverviewData = Omit<z.output<typeof Overview>, 'asOf'>

/**
 * Builds the overview for a period of at most twelve months.
 * @throws DomainError NOT_FOUND
 */
export async function buildOverview(ctx: Context, node: Node, period: MonthRange): Promise<OverviewData> {
  const today = dayOf(ctx.now)
  const [months, trendMonths] = [listMonths(period), twelveMonthsTo(period.until)]
  const isThisMonth = isRunningMonth(period.from, today)
  const [organisation, superiors, children, own, goLiveOn] = await Promise.all([
    getOrganisation(ctx, node.id),
    superiorsOf(ctx, [node.path]),
    listChildrenInMonths(ctx, node.id, months),
    countsOf(ctx, [node], ['now', today, ...trendMonths, ...(isThisMonth ? lastMonthToDate(today) : [])]),
    findGoLiveDay(ctx, node),
  ])
  const completed = findCompletedMonths(today, goLiveOn)
  const ancestors = ancestorsOf(node.path, superiors)
  const [below, hidden] = await Promise.all([
    countsOf(ctx, children, [today, 'now', ...months]),
    findHiddenFloatingIds(ctx, [...ancestors, node]),
  ])
  // A branch already knows its own floating members, so their count is not hidden from it.
  const isOwn = ctx.post.node.id === node.id && isBranch(organisation)
  return {
    organisationId: node.id,
    name: organisation.name,
    shortName: organisation.shortName,
    kind: organisation.kind,
    areaCode: organisation.areaCode,
    month: period.until,
    period,
    completionPeriod: intersect(period, completed),
    trail: ancestors.filter((superior) => ctx.scope.contains(superior.path)).map(({ id, name }) => ({ id, name })),
    measures: measuresOf(sumPeriods(own, node.id, [today, 'now', ...months]), hidden.has(node.id) && !isOwn),
    rates: ratesIn(own, node.id, months, completed),
    // Omit dissolved children that have no counts in this period.
    children: children
      .filter((child) => !child.ended || child.months.some((month) => below.has(`${child.id} ${month}`)))
      .map((child) => ({
        organisationId: child.id,
        name: child.name,
        shortName: child.shortName,
        kind: child.kind,
        areaCode: child.areaCode,
        children: child.children,
        ended: child.ended,
        // A child that has moved away shows only the counts of its months here. Its current counts belong to its new parent.
        measures: measuresOf(
          sumPeriods(below, child.id, child.stays ? [today, 'now', ...child.months] : child.months),
          !child.stays || hidden.has(child.id),
        ),
        rates: ratesIn(below, child.id, child.months, completed),
      })),
    series: trendMonths.map((each) => {
      const { gatherings, expected, present, dutiesMet, dutiesMissed } = measuresOf(own.get(`${node.id} ${each}`) ?? {}, false)
      return { month: each, gatherings, expected, present, dutiesMet, dutiesMissed, rates: ratesIn(own, node.id, [each], completed) }
    }),
    sameDay: isThisMonth ? lastMonthTotals(own, node.id, today, completed) : null,
  }
}
