/** The types of a board's figures and charts, and what they share. */
import type { BoardChart } from '#contract/command/boards'
import { firstMonth, formatMonth } from '#contract/data/figures'
import { type DashboardPeriod, listMonths, markEmptyPeriods, monthsOfPeriod, relativePeriods, trendPeriodOf } from '#contract/data/periods'
import { type Answer, type DimensionValue, type Figure, type MetricInfo, type MonthRange, type Question } from '#contract/data/question'
import { holds, type Permission, type Role } from '#contract/roles'
import { describeMetric, getSubject } from '#modules/data/analytics'
import type { Context, LocalizedText, Node } from '#platform'
import type { AnswerCache } from '../answerCache.ts'
import type { Place, Unit } from '../place.ts'

/** What a widget reads from. It lives for one reading of one board. */
export interface Source {
  ctx: Context
  viewer: Node
  /** Undefined for a wall, which gets no links. */
  role: Role | undefined
  place: Place
  /** The current month, such as `2026-03`. */
  month: string
  /** The requested period, which all counts of events follow. */
  period: DashboardPeriod | undefined
  /** How current the overview's rollups are. */
  rollupsAsOf: string
  answers: AnswerCache
}

/** A widget that needs `party` is left out for government offices, and one that needs `area` for a viewer without a jurisdiction. */
export interface Widget<Result> {
  needs: 'party' | 'area'
  read(source: Source): Promise<Result>
}

export interface Reading {
  metric: MetricInfo
  period: LocalizedText
  /** Checks whether the period has no record of this subject in the place, or in one of its regions. */
  isEmptyAt?: (unit: Unit) => boolean
  /** By default the time of reading. Null while the figure is being prepared. */
  asOf?: string | null
  /** Undefined where the figure does not apply. */
  figureAt(unit: Unit): Figure | undefined
  href?: string | undefined
  recordsNote?: LocalizedText | undefined
}

/** Returns the page with the records of these months, if the viewer may open it. */
export type RecordsLink = (source: Source, months: MonthRange) => string | undefined

export type FigureWidget = Widget<Reading>
export type ChartWidget = Widget<BoardChart>

export const periods = { ...relativePeriods.words, NOW: { zh: '当前', en: 'Now' }, ALL: { zh: '累计', en: 'All time' } } as const

/** What a widget counts. The requested period replaces this month and this year. */
export type WidgetPeriod = 'NOW' | 'ALL' | 'THIS_MONTH' | 'THIS_YEAR'

/** Returns the period that a widget counts on this board. `hasEvents` is false for current totals and for all time. */
export function periodOf({ period, month }: Source, own: WidgetPeriod): { label: LocalizedText; months: MonthRange; hasEvents: boolean } {
  if (own === 'NOW' || own === 'ALL')
    return { label: periods[own], months: { from: own === 'ALL' ? firstMonth : month, until: month }, hasEvents: false }
  return { label: periods[period ?? own], months: monthsOfPeriod(period ?? own, month), hasEvents: true }
}

/** The twelve months of the board's trends. */
export const trendMonthsOf = ({ period, month }: Source): MonthRange => monthsOfPeriod(trendPeriodOf(period), month)

/** English has no measure words: the label of a count names what it counts. */
export const units = {
  cases: { zh: '件', en: '' },
  places: { zh: '个', en: '' },
  percent: { zh: '%', en: '%' },
} as const

export function defineMetric(
  key: string,
  label: LocalizedText,
  unit: LocalizedText,
  definition: LocalizedText,
  format: MetricInfo['format'] = 'count',
): MetricInfo {
  return { key, label, unit, definition, format, isAdditive: format === 'count' || format === 'money' }
}

/** Returns a metric of the big-data centre's library, so that both define it in the same words. */
export const libraryMetric = (subject: string, key: string, label?: LocalizedText): MetricInfo => ({
  ...describeMetric(getSubject(subject), key),
  ...(label && { label }),
})

export const may = ({ role }: Source, permission: Permission): boolean => role !== undefined && holds(role, permission, true)

/** Returns the console page of the place's party organisation, if the viewer has the permission. */
export const partyPage = (source: Source, permission: Permission, page: string): string | undefined =>
  source.place.party && may(source, permission) ? `/console/o/${source.place.party.id}${page}` : undefined

/** Returns a subject's dashboard in the big-data centre, for a figure that no list shows exactly. */
export function subjectPage(source: Source, subject: string): string | undefined {
  const node = getSubject(subject).ofAgencies ? source.place.office : source.place.party
  const period = source.period === undefined || getSubject(subject).isStock ? '' : `&period=${source.period}`
  return node && may(source, 'read:governance') ? `/console/subjects?subject=${subject}&unit=${node.id}${period}` : undefined
}

/** Makes a function that runs once per reading, for the figures and charts that share a query. */
export function once<Result>(read: (source: Source) => Promise<Result>): (source: Source) => Promise<Result> {
  const results = new WeakMap<Source, Promise<Result>>()
  return (source) => {
    const result = results.get(source) ?? read(source)
    results.set(source, result)
    return result
  }
}

export const listTrendMonths = (source: Source): DimensionValue[] =>
  listMonths(trendMonthsOf(source)).map((key) => ({ key, label: { zh: formatMonth(key, 'zh'), en: key } }))

interface ChartContent {
  title: LocalizedText
  display: Question['display']
  /** `month`, `unit`, or the name of any other dimension. */
  by: string
  categories: readonly DimensionValue[]
  series: readonly { metric: MetricInfo; figureOf(category: string): Figure }[]
  /** By default the months of the categories, or else the present moment. */
  period?: MonthRange
  asOf?: string
}

const countsNothing = (figures: readonly Figure[]) => figures.every(({ value, isHidden }) => !value && !isHidden)

/** A share of 0 has records behind it; without any it would be null. */
const isKnownShare = ({ format }: MetricInfo, figure: Figure | undefined) => format === 'percent' && typeof figure?.value === 'number'

/** Gives counts the shape of an analytics answer, so that one component draws all charts. */
export function toChart({ ctx, viewer, place, month }: Source, content: ChartContent): BoardChart {
  const { title, display, by, categories, series, asOf = ctx.now.toISOString() } = content
  const period = by === 'month' ? { from: categories[0]?.key ?? month, until: categories.at(-1)?.key ?? month } : content.period
  const figures = categories.map(({ key }) => series.map((each) => each.figureOf(key)))
  const hasRecords = figures.map((row) => !countsNothing(row) || series.some(({ metric }, n) => isKnownShare(metric, row[n])))
  const isEmpty =
    by === 'month'
      ? markEmptyPeriods(hasRecords, period?.until === month)
      : hasRecords.map((has) => by === 'unit' && period !== undefined && !has)
  const rows = categories.map(({ key }, n) => ({ keys: [key], figures: figures[n] ?? [], ...(isEmpty[n] && { isEmpty: true as const }) }))
  const answer: Answer = {
    title,
    trail: [{ id: (place.office ?? viewer).id, name: place.name }],
    isScopeReplaced: false,
    period: period ?? { from: month, until: month },
    isStock: period === undefined,
    isPartial: period === undefined || period.until === month,
    conditions: [],
    compare: [],
    dimensions: [{ key: by, label: title, values: [...categories] }],
    metrics: series.map(({ metric }) => metric),
    rows,
    isEmpty: figures.every(countsNothing),
    asOf,
  }
  return { title, display, answer, isPending: false }
}
