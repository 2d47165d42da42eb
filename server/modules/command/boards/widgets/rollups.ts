/** Figures and charts from the overview's rollups. They follow a commit within a second. */
import type { MetricInfo, Question } from '#contract/data/question'
import { sumMeasures } from '#modules/portal/overview'
import type { LocalizedText, Node } from '#platform'
import type { Place, Unit } from '../place.ts'
import {
  type ChartWidget,
  type FigureWidget,
  listTrendMonths,
  periodOf,
  type RecordsLink,
  toChart,
  trendMonthsOf,
  type WidgetPeriod,
} from './widget.ts'

type Counts = Readonly<Record<string, number>>

/** How to get a metric from the rollups. */
export interface Counter {
  metric: MetricInfo
  /** The nodes whose counts are read. `both` adds those of an area's office and of its party organisation. */
  tree: 'party' | 'office' | 'both'
  /** Measure names, or SQL `like` patterns. */
  measures: readonly string[]
  /** The measures that share a trend with these. If the period has any of them, a count of zero is shown as 0, as the trend draws it. */
  related?: readonly string[]
  /** By default their sum. */
  calculate?: (counts: Counts) => number | null
}

const needsOf = ({ tree }: Counter) => (tree === 'party' ? 'party' : 'area')

function nodesOf({ tree }: Counter, { neighbourhood }: Place, unit: Unit): Pick<Node, 'id' | 'county'>[] {
  // `unit.party` depends on the viewer, and a sum of both trees must not.
  const area = neighbourhood?.around.find(({ code }) => code === unit.areaCode)
  const nodes = tree === 'both' ? [area?.office, area?.party] : [unit[tree]]
  return nodes.filter((node) => node !== undefined)
}

/** Only plain sums are counted in both trees, so the values of the nodes can be added. */
function total(
  { calculate = (counts) => Object.values(counts).reduce((sum, n) => sum + n, 0) }: Counter,
  parts: readonly (Counts | undefined)[],
) {
  const values = parts.map((counts) => calculate(counts ?? {})).filter((value) => value !== null)
  return { value: values.length === 0 ? null : values.reduce((sum, n) => sum + n) }
}

const isAllZero = (counts: Counts = {}) => Object.values(counts).every((count) => count === 0)

export const rollupFigure = (counter: Counter, own: WidgetPeriod, href?: RecordsLink): FigureWidget => ({
  needs: needsOf(counter),
  async read(source) {
    const { ctx, place, rollupsAsOf } = source
    const { label, months, hasEvents } = periodOf(source, own)
    const nodes = [place, ...place.regions].flatMap((unit) => nodesOf(counter, place, unit))
    const counts = await sumMeasures(ctx, nodes, counter.measures, own === 'NOW' ? { from: 'now', until: 'now' } : months)
    function figureAt(unit: Unit) {
      const parts = nodesOf(counter, place, unit).map(({ id }) => counts.get(id))
      return parts.length === 0 ? undefined : total(counter, parts)
    }
    const zeroNodes = hasEvents ? nodes.filter(({ id }) => isAllZero(counts.get(id))) : []
    const related = counter.related && zeroNodes.length > 0 ? await sumMeasures(ctx, zeroNodes, counter.related, months) : undefined
    const isEmptyAt = (unit: Unit) =>
      hasEvents &&
      (unit === place ? nodes : nodesOf(counter, place, unit)).every(({ id }) => isAllZero(counts.get(id)) && isAllZero(related?.get(id)))
    return { metric: counter.metric, period: label, isEmptyAt, asOf: rollupsAsOf, figureAt, href: href?.(source, months) }
  },
})

/** Twelve months, with one series for each counter. */
export const rollupTrend = (title: LocalizedText, display: Question['display'], ...counters: [Counter, ...Counter[]]): ChartWidget => ({
  needs: needsOf(counters[0]),
  async read(source) {
    const categories = listTrendMonths(source)
    const months = { ...trendMonthsOf(source), byMonth: true }
    const series = await Promise.all(
      counters.map(async (counter) => {
        const nodes = nodesOf(counter, source.place, source.place)
        const counts = await sumMeasures(source.ctx, nodes, counter.measures, months)
        return {
          metric: counter.metric,
          figureOf: (month: string) =>
            total(
              counter,
              nodes.map(({ id }) => counts.get(`${id} ${month}`)),
            ),
        }
      }),
    )
    return toChart(source, { title, display, by: 'month', categories, series, asOf: source.rollupsAsOf })
  },
})
