/** Reduces an answer to the points that a chart draws: on pages, in pictures and in briefings. */
import type { Words } from '../vocabulary.ts'
import {
  blankEmptyRows,
  createFigureLookup,
  figureLabels,
  formatFigure,
  formatMonth,
  formatValue,
  headingOf,
  markRunning,
  nameOf,
  yearEarlier,
} from './figures.ts'
import { isRunningMonth, markEmptyPeriods } from './periods.ts'
import {
  type Answer,
  type DimensionValue,
  type Figure,
  isTimeDimension,
  isUnitDimension,
  type MetricInfo,
  type Question,
} from './question.ts'

type Language = keyof Words

export interface Series {
  name: string
  format: MetricInfo['format']
  values: (number | null)[]
  /** Each value as text, or why there is none. */
  texts: string[]
}

export interface ChartData {
  kind: Exclude<Question['display'], 'TABLE'>
  /** `unitId` is set for a unit that can be opened. */
  categories: { name: string; unitId?: string; areaCode?: string }[]
  series: Series[]
  /** The number of values that the chart leaves out. */
  omitted: number
  /** The names of the dimensions that the chart does not tell apart. */
  summed: string[]
  /** The last category is a period that is not over. It is drawn apart from the whole ones. */
  isLastRunning?: boolean
}

const maxSeries = 8
/** Of other categories, only the largest are drawn, and a pie adds the rest as 其他. Units and times are never dropped or reordered. */
const maxCategories = { BAR: 12, LINE: 12, PIE: 7, MAP: Infinity }

/** Returns the kind of chart that can show an answer. A map needs units, and a pie parts that add up. */
export function chartKindOf({ dimensions: [first], metrics }: Answer, display: Question['display']): ChartData['kind'] {
  if (display === 'MAP') return isUnitDimension(first?.key) ? 'MAP' : 'BAR'
  if (display === 'PIE') return first !== undefined && !isTimeDimension(first.key) && metrics[0]?.isAdditive ? 'PIE' : 'BAR'
  return display === 'TABLE' ? (isTimeDimension(first?.key) ? 'LINE' : 'BAR') : display
}

function toSeries(name: string, metric: MetricInfo, figures: readonly (Figure | undefined)[], language: Language): Series {
  const known = figures.map((figure) => figure ?? { value: null })
  return {
    name,
    format: metric.format,
    values: known.map(({ value }) => value),
    texts: known.map((each) => formatFigure(each, metric, language)),
  }
}

/** Marks the last category of a chart over time as a period that is not over. */
function withRunningPeriod({ categories, ...chart }: ChartData, isLastRunning: boolean, language: Language): ChartData {
  const isRunning = (n: number) => isLastRunning && n === categories.length - 1
  return {
    ...chart,
    isLastRunning,
    categories: categories.map((each, n) => (isRunning(n) ? { ...each, name: markRunning(each.name, language) } : each)),
  }
}

const toCategory = (value: DimensionValue, language: Language): ChartData['categories'][number] => ({
  name: nameOf(value, language),
  ...(value.canOpen && { unitId: value.key }),
  ...(value.areaCode !== undefined && { areaCode: value.areaCode }),
})

/** Gives a pie the slice 其他 for all that `shown` leaves out or hides, so that its slices add up to the total. */
function toPie(answer: Answer, metric: MetricInfo, shown: readonly DimensionValue[], language: Language): ChartData {
  const [[first, ...summed], lookUp] = [answer.dimensions, createFigureLookup(answer)]
  const figureOf = ({ key }: DimensionValue): Figure => lookUp(key)[0] ?? { value: null }
  const sumOf = (values: readonly DimensionValue[]) => values.reduce((sum, each) => sum + (figureOf(each).value ?? 0), 0)
  const total = lookUp()[0] ?? { value: sumOf(first?.values ?? []) }
  const named = shown.filter((each) => each.label.zh !== figureLabels.other.zh && !figureOf(each).isHidden)
  // Rounded parts never add up exactly, so their difference alone is no slice.
  const hasRest = total.value !== null && !(total.isRounded && named.length === first?.values.length)
  // If every named part is hidden, 其他 would fill the ring and read as a category.
  const isAllHidden = sumOf(named) === 0 && first?.values.some((each) => figureOf(each).isHidden)
  const rest = hasRest && !isAllHidden ? Math.round(((total.value ?? 0) - sumOf(named)) * 100) / 100 : 0
  const slices = isAllHidden ? shown.filter((each) => figureOf(each).isHidden) : rest > 0 ? named : shown
  const other = rest > 0 ? [{ value: rest, ...(total.isRounded && { isRounded: total.isRounded }) }] : []
  return {
    kind: 'PIE',
    categories: [...slices.map((each) => toCategory(each, language)), ...other.map(() => ({ name: figureLabels.other[language] }))],
    series: [toSeries(headingOf(metric, language), metric, [...slices.map(figureOf), ...other], language)],
    omitted: 0,
    summed: summed.map(({ label }) => label[language]),
  }
}

/** The first dimension gives the categories. The series are the second dimension's values, or else the metrics and last year's figures. */
export function toChartData(answer: Answer, display: Question['display'], language: Language): ChartData {
  const { dimensions, metrics } = answer
  const [[first, second], [metric], kind] = [dimensions, metrics, chartKindOf(answer, display)]
  const lookUp = createFigureLookup(blankEmptyRows(answer))
  if (metric === undefined) return { kind, categories: [], series: [], omitted: 0, summed: [] }
  if (first === undefined) {
    const alike = metrics.flatMap((each, n) => (each.format === metric.format ? [{ name: each.label[language], figure: lookUp()[n] }] : []))
    const series = toSeries(
      answer.title[language],
      metric,
      alike.map(({ figure }) => figure),
      language,
    )
    return { kind, categories: alike.map(({ name }) => ({ name })), series: [series], omitted: metrics.length - alike.length, summed: [] }
  }
  const largest = <T extends { key: string }>(all: readonly T[], count: number, figuresOf: (key: string) => Figure[]) =>
    all.length <= count
      ? all
      : all.toSorted((a, b) => (figuresOf(b.key)[0]?.value ?? 0) - (figuresOf(a.key)[0]?.value ?? 0)).slice(0, count)
  const isOrdered = isUnitDimension(first.key) || isTimeDimension(first.key) || ['age', 'standing', 'era', 'joined'].includes(first.key)
  // `NONE` holds the records to which a dimension does not apply, such as payments in a chart of spending by use.
  const values = first.values.filter(({ key }) => key !== 'NONE' || lookUp(key).some(({ value }) => value !== 0))
  const shown = isOrdered ? values : largest(values, maxCategories[kind], lookUp)
  if (kind === 'PIE') return toPie(answer, metric, shown, language)
  const isSingle = kind === 'MAP'
  const groups =
    second === undefined || isSingle
      ? []
      : isUnitDimension(second.key)
        ? second.values.slice(0, maxSeries)
        : largest(second.values, maxSeries + 4, (key) => lookUp(null, key))
  const byMetric = (isSingle ? [metric] : metrics).map((each, n) =>
    toSeries(
      headingOf(each, language),
      each,
      shown.map(({ key }) => lookUp(key)[n]),
      language,
    ),
  )
  const lastYear = shown.map(({ key }) => ({ value: lookUp(key)[0]?.lastYear ?? null }))
  const earlier =
    lastYear.some(({ value }) => value !== null) && metrics.length === 1 && !isSingle
      ? [toSeries(yearEarlier[language], metric, lastYear, language)]
      : []
  const chart: ChartData = {
    kind,
    categories: shown.map((value) => toCategory(value, language)),
    series:
      groups.length === 0
        ? [...byMetric, ...earlier]
        : groups.map((group) =>
            toSeries(
              nameOf(group, language),
              metric,
              shown.map(({ key }) => lookUp(key, group.key)[0]),
              language,
            ),
          ),
    omitted: values.length - shown.length + (groups.length === 0 ? 0 : (second?.values.length ?? 0) - groups.length),
    summed: dimensions.slice(groups.length === 0 ? 1 : 2).map(({ label }) => label[language]),
  }
  // A selection may have dropped or reordered the periods.
  const endsWithPeriod = (shown.at(-1)?.period?.until ?? answer.period.until) === answer.period.until
  return isTimeDimension(first.key) ? withRunningPeriod(chart, answer.isPartial && !answer.isStock && endsWithPeriod, language) : chart
}

/** Monthly figures that do not come as an answer, such as those of the overviews. */
export interface Trend {
  /** Counts are drawn as bars, and rates (0–1) as lines. */
  kind: 'count' | 'rate'
  /** Such as `2026-03`, oldest first. */
  months: string[]
  /** Null leaves a gap. */
  series: { name: string; values: (number | null)[] }[]
}

export function toTrendChart({ kind, months, series }: Trend, today: string, language: Language): ChartData {
  const format = kind === 'rate' ? 'percent' : 'count'
  const isLastRunning = isRunningMonth(months.at(-1) ?? '-', today)
  const hasRecords = months.map((_, n) => series.some(({ values }) => (kind === 'rate' ? values[n] !== null : Boolean(values[n]))))
  const isEmpty = markEmptyPeriods(hasRecords, isLastRunning)
  const textOf = (value: number | null, n: number) =>
    value === null ? '—' : isEmpty[n] ? figureLabels.noData[language] : formatValue(value, format)
  const chart: ChartData = {
    kind: kind === 'rate' ? 'LINE' : 'BAR',
    categories: months.map((month) => ({ name: formatMonth(month, language) })),
    series: series.map(({ name, values }) => ({
      name,
      format,
      values: values.map((value, n) => (isEmpty[n] ? null : value)),
      texts: values.map(textOf),
    })),
    omitted: 0,
    summed: [],
  }
  return withRunningPeriod(chart, isLastRunning, language)
}
