/** Residents' reports (随手拍) and community partnership. Small report counts below county level are hidden, as in the overview. */
import { toListMonths } from '#contract/data/periods'
import type { Answer, Figure } from '#contract/data/question'
import { caseMeasures, type ReportMeasure, reportMeasures } from '#contract/portal/measures'
import { readReportCounts, sumMeasures, visibleReportCounts } from '#modules/portal/overview'
import { isCentre, reportFiguresOf } from '#modules/public-services/reports'
import type { LocalizedText } from '#platform'
import type { Unit } from '../place.ts'
import { questionChart, questionFigures } from './questions.ts'
import { type Counter, rollupFigure, rollupTrend } from './rollups.ts'
import { caseMeasuresOf } from './services.ts'
import {
  type ChartWidget,
  defineMetric,
  type FigureWidget,
  listTrendMonths,
  may,
  once,
  periodOf,
  type Source,
  toChart,
  trendMonthsOf,
  units,
} from './widget.ts'

const reportsOf = (own: 'THIS_MONTH' | 'THIS_YEAR') =>
  once(async (source) => {
    const { neighbourhood } = source.place
    return neighbourhood && readReportCounts(source.ctx, neighbourhood, periodOf(source, own).months)
  })
const readReports = reportsOf('THIS_MONTH')
const readReportsOfYear = reportsOf('THIS_YEAR')

/**
 * Returns a check for areas whose number of reports is hidden, in the period of the figures that come from the big-data centre. The centre
 * hides one to four reports but shows that there are none, so in these areas a board shows its missing values as hidden.
 */
async function findHiddenAreas(source: Source): Promise<(unit: Unit) => boolean> {
  const countsIn = await (source.period === undefined ? readReportsOfYear : readReports)(source)
  return ({ areaCode }) => areaCode !== null && countsIn?.(areaCode).received === null
}

const toFigure = (count: number | null = null): Figure => (count === null ? { value: null, isHidden: true } : { value: count })

/** Only a county's centre lists all reports of its area. */
const listsReports = once(
  async (source) => may(source, 'handle:case') && !source.viewer.county.endsWith('00') && isCentre(source.ctx, source.viewer),
)

const reportMetric = (measure: ReportMeasure, label: LocalizedText) =>
  defineMetric(`${measure}Reports`, label, units.cases, reportMeasures[measure].means)

const reportFigure = (measure: ReportMeasure, own: 'NOW' | 'THIS_MONTH', label: LocalizedText): FigureWidget => ({
  needs: 'area',
  async read(source) {
    const [countsIn, period, area] = [await readReports(source), periodOf(source, own), source.place.areaCode ?? '']
    const href = `/console/reports?view=${measure}&area=${area}${toListMonths(period.months, source.month)}`
    return {
      metric: reportMetric(measure, label),
      period: period.label,
      isEmptyAt: ({ areaCode }) => period.hasEvents && countsIn?.(areaCode ?? '').received === 0,
      asOf: source.rollupsAsOf,
      figureAt: ({ areaCode }) => (areaCode === null ? undefined : toFigure(countsIn?.(areaCode)[measure])),
      href: (await listsReports(source)) ? href : undefined,
    }
  },
})

const receivedLabel = { zh: '随手拍接收', en: 'Reports received' }
export const reportsReceived = reportFigure('received', 'THIS_MONTH', receivedLabel)
export const reportsOpen = reportFigure('open', 'NOW', { zh: '随手拍在办', en: 'Reports open' })
export const reportsLate = reportFigure('late', 'NOW', { zh: '随手拍超时', en: 'Reports overdue' })
export const reportsRepeated = reportFigure('repeated', 'THIS_MONTH', { zh: '重复反映', en: 'Recurring' })

export const reportsTrend: ChartWidget = {
  needs: 'area',
  read: once(async (source) => {
    const { neighbourhood } = source.place
    const offices = neighbourhood?.around.map(({ office }) => office) ?? []
    const counts = await sumMeasures(source.ctx, offices, ['reports.received'], { ...trendMonthsOf(source), byMonth: true })
    function figureOf(month: string): Figure {
      const countsIn = neighbourhood && visibleReportCounts(neighbourhood, ({ id }) => reportFiguresOf(counts.get(`${id} ${month}`) ?? {}))
      return toFigure(countsIn?.(source.place.areaCode ?? '').received)
    }
    return toChart(source, {
      title: { zh: '随手拍趋势', en: 'Reports by month' },
      display: 'LINE',
      by: 'month',
      categories: listTrendMonths(source),
      series: [{ metric: reportMetric('received', receivedLabel), figureOf }],
      asOf: source.rollupsAsOf,
    })
  }),
}

export const reportRates = questionFigures('reports', ['closedRate', 'solvedRate', 'satisfiedRate']).map((rate): FigureWidget => ({
  needs: 'area',
  async read(source) {
    const [reading, open, isHidden] = [await rate.read(source), await reportsOpen.read(source), await findHiddenAreas(source)]
    function figureAt(unit: Unit): Figure | undefined {
      const share = reading.figureAt(unit)
      // The share closed and the reports received give the number of open reports.
      const revealsOpen = reading.metric.key === 'closedRate' && open.figureAt(unit)?.isHidden
      return revealsOpen || (share?.value === null && isHidden(unit)) ? toFigure(null) : share
    }
    return { ...reading, figureAt, isEmptyAt: (unit) => !isHidden(unit) && reading.isEmptyAt?.(unit) === true }
  },
}))

/** An answer with hidden figures must not say whether it has records. */
const withHiddenRows = ({ isPeriodEmpty: _isPeriodEmpty, ...answer }: Answer, rows: Answer['rows']): Answer => ({
  ...answer,
  rows,
  isEmpty: false,
})

const receivedByCategory = questionChart({ zh: '随手拍问题类别', en: 'Reports by category' }, 'PIE', 'reports', 'received', 'category')

export const reportCategories: ChartWidget = {
  needs: 'area',
  async read(source) {
    const [chart, isHidden] = [await receivedByCategory.read(source), await findHiddenAreas(source)]
    if (chart.answer === null || chart.answer.rows.at(-1)?.figures[0]?.value || !isHidden(source.place)) return chart
    const dimensions = chart.answer.dimensions.map((dimension) => ({ ...dimension, values: [] }))
    return { ...chart, answer: withHiddenRows({ ...chart.answer, dimensions }, [{ keys: [null], figures: [toFigure(null)] }]) }
  },
}

const closedByMonth = questionChart({ zh: '随手拍结案率', en: 'Share of reports closed' }, 'LINE', 'reports', 'closedRate', 'month')

/** A month's share is hidden if it would reveal a hidden number: that the month had no reports, or how many are open. */
export const closingTrend: ChartWidget = {
  needs: 'area',
  async read(source) {
    const [chart, received, open] = [await closedByMonth.read(source), await reportsTrend.read(source), await reportsOpen.read(source)]
    if (chart.answer === null) return chart
    const hiddenMonths = received.answer?.rows.flatMap(({ keys, figures }) => (figures[0]?.isHidden ? keys : [])) ?? []
    const isOpenHidden = open.figureAt(source.place)?.isHidden
    const rows = chart.answer.rows.map(({ keys, figures }) => {
      const [month = null] = keys
      const isReceivedHidden = month === null ? hiddenMonths.length > 0 : hiddenMonths.includes(month)
      const reveals = ({ value }: Figure) => (value === null ? isReceivedHidden : isOpenHidden && value < 1)
      return { keys, figures: figures.map((share) => (reveals(share) ? toFigure(null) : share)) }
    })
    return { ...chart, answer: hiddenMonths.length > 0 ? withHiddenRows(chart.answer, rows) : { ...chart.answer, rows } }
  },
}

const community = (measure: 'open' | 'opened' | 'closed', label: LocalizedText): Counter => ({
  metric: defineMetric(`${measure}Community`, label, units.cases, {
    zh: `吹哨报到、共建项目和议事事项中，${caseMeasures[measure].means.zh}`,
    en: `Joint calls, partnership projects and consultations: ${caseMeasures[measure].means.en}`,
  }),
  tree: 'both',
  measures: caseMeasuresOf('community', measure),
})

export const communityOpen = rollupFigure(community('open', { zh: '共建议事在办', en: 'Community cases' }), 'NOW', (source) => {
  const own = [source.place.party, source.place.office].find((node) => node?.path.startsWith(source.viewer.path))
  return own && may(source, 'read:governance') ? `/screen/governance/o/${own.id}` : undefined
})
export const communityTrend = rollupTrend(
  { zh: '共建议事', en: 'Community partnership' },
  'BAR',
  community('opened', { zh: '共建议事受理', en: 'Opened' }),
  community('closed', { zh: '共建议事办结', en: 'Closed' }),
)
