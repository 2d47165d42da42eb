/** An area's counts of residents' reports in a period, with small counts hidden. Overviews and boards both read them here. */
import { listMonths } from '#contract/data/periods'
import type { MonthRange } from '#contract/data/question'
import { type ReportMeasure, reportMeasureNames } from '#contract/portal/measures'
import { countOverdueReports, reportFiguresOf } from '#modules/public-services/reports'
import { type Context, findNoiseSeed } from '#platform'
import { type AreaWithNeighbours, visibleReportCounts } from './areas.ts'
import { countsOf, sumPeriods } from './counts.ts'

/** Null marks a hidden count. */
type ReportCounts = Record<ReportMeasure, number | null>

/**
 * Reads the counts of an area and those around it. Under the sign-in policy, which also guards the data centre against subtraction, a sum
 * of several months is hidden if one of its months is.
 * @returns a lookup by area code
 */
export async function readReportCounts(
  ctx: Context,
  place: AreaWithNeighbours,
  period: MonthRange,
): Promise<(areaCode: string) => ReportCounts> {
  const months = listMonths(period)
  const offices = place.around.map(({ office }) => office)
  const [counts, overdueIn, noiseSeed] = await Promise.all([
    countsOf(ctx, offices, ['now', ...months]),
    countOverdueReports(ctx, place.area.code),
    months.length > 1 ? findNoiseSeed(ctx) : undefined,
  ])
  const visibleIn = (some: readonly string[]) =>
    visibleReportCounts(place, ({ id }, code) => ({ ...reportFiguresOf(sumPeriods(counts, id, ['now', ...some])), late: overdueIn(code) }))
  const sums = visibleIn(months)
  const monthly = noiseSeed === undefined ? [] : months.map((month) => visibleIn([month]))
  return (code) => {
    const visible = sums(code)
    for (const name of reportMeasureNames) if (monthly.some((ofMonth) => ofMonth(code)[name] === null)) visible[name] = null
    return visible
  }
}
