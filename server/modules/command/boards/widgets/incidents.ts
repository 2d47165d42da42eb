/** Incidents and warnings. Drills are not counted. */
import { incidentLevels } from '#contract/command/alarms'
import { type IncidentFigure, incidentFigurePath } from '#contract/command/incidents'
import { figureLabels } from '#contract/data/figures'
import { toListMonths } from '#contract/data/periods'
import type { MetricInfo } from '#contract/data/question'
import { getIncidentStatistics, type IncidentStatistics } from '#modules/command/incidents'
import { isWithinArea } from '#modules/command/jurisdictions'
import { listWarningAlarms } from '#modules/command/warnings'
import { placeLabel } from '#modules/directory/areas'
import type { LocalizedText } from '#platform'
import type { Unit } from '../place.ts'
import {
  type ChartWidget,
  defineMetric,
  type FigureWidget,
  listTrendMonths,
  may,
  once,
  periodOf,
  periods,
  type Source,
  toChart,
  trendMonthsOf,
} from './widget.ts'

const readStatistics = once((source) =>
  getIncidentStatistics(source.ctx, source.place.areaCode ?? '', 12, source.period && periodOf(source, 'THIS_MONTH').months),
)

const count = (key: string, label: LocalizedText, zh: string, en: string) =>
  defineMetric(
    key,
    label,
    { zh: '起', en: '' },
    { zh: `${zh}不含演练和已合并的重复事件。`, en: `${en} Drills and merged duplicates are left out.` },
  )
const minutes = (key: string, label: LocalizedText, zh: string, en: string) =>
  defineMetric(key, label, { zh: '分钟', en: 'min' }, { zh: `${zh}不含演练。`, en: `${en} Drills are left out.` }, 'decimal')

const open = count(
  'openIncidents',
  { zh: '在办事件', en: 'Open incidents' },
  '已接报、尚未办结的事件。',
  'Incidents received and not yet closed.',
)
const received = count('receivedIncidents', { zh: '接报事件', en: 'Received' }, '期内接报的事件。', 'Incidents received in the period.')
const closed = count('closedIncidents', { zh: '办结事件', en: 'Closed' }, '期内办结的事件。', 'Incidents closed in the period.')

const figure = (metric: MetricInfo, own: 'NOW' | 'THIS_MONTH', name: IncidentFigure, part?: 'open' | 'received'): FigureWidget => ({
  needs: 'area',
  async read(source) {
    const statistics = await readStatistics(source)
    const { label, months, hasEvents } = periodOf(source, own)
    const href = `/console${incidentFigurePath(name, source.place.areaCode ?? '')}${toListMonths(months, source.month)}`
    const childOf = (unit: Unit) => statistics.byChild.find(({ areaCode }) => areaCode === unit.areaCode)
    return {
      metric,
      period: label,
      isEmptyAt(unit) {
        const counts =
          unit === source.place ? { received: statistics.receivedThisMonth, closed: statistics.closedThisMonth } : childOf(unit)
        return hasEvents && !counts?.received && !counts?.closed
      },
      figureAt(unit) {
        if (unit === source.place) return { value: statistics[name] }
        if (part === undefined || unit.areaCode === null) return undefined
        return { value: childOf(unit)?.[part] ?? 0 }
      },
      href: may(source, 'use:command') ? href : undefined,
    }
  },
})

export const incidentsOpen = figure(open, 'NOW', 'open', 'open')
export const incidentsReceived = figure(received, 'THIS_MONTH', 'receivedThisMonth', 'received')
export const incidentsClosed = figure(closed, 'THIS_MONTH', 'closedThisMonth')
export const incidentsOverdue = figure(
  count(
    'overdueIncidents',
    { zh: '超时事件', en: 'Overdue' },
    '已超过当前环节时限的在办事件。',
    'Open incidents past their next deadline.',
  ),
  'NOW',
  'overdue',
)
export const timeToAcknowledge = figure(
  minutes(
    'minutesToAcknowledge',
    { zh: '签收用时', en: 'To acknowledge' },
    '期内接报的事件从接报到签收用时的中位数。',
    'Median time from receipt to acknowledgement, of the period’s incidents.',
  ),
  'THIS_MONTH',
  'minutesToAcknowledge',
)
export const timeToClose = figure(
  minutes(
    'minutesToClose',
    { zh: '办结用时', en: 'To close' },
    '期内接报的事件从接报到办结用时的中位数。',
    'Median time from receipt to closure, of the period’s incidents.',
  ),
  'THIS_MONTH',
  'minutesToClose',
)

export const warningsActive: FigureWidget = {
  needs: 'area',
  async read(source) {
    const alarms = (await listWarningAlarms(source.ctx, source.place.areaCode ?? '')).filter(({ isDrill }) => !isDrill)
    return {
      metric: defineMetric(
        'warnings',
        { zh: '生效预警', en: 'Active warnings' },
        { zh: '条', en: '' },
        {
          zh: '已触发、尚未解除的预警，最多计 200 条。',
          en: 'Warnings that are raised and not yet ended, counted up to 200.',
        },
      ),
      period: periods.NOW,
      figureAt: ({ areaCode }) =>
        areaCode === null ? undefined : { value: alarms.filter((alarm) => isWithinArea(alarm.areaCode, areaCode)).length },
      href: may(source, 'use:command') ? `/console/warnings?areaCode=${source.place.areaCode}` : undefined,
    }
  },
}

const chart = (describe: (statistics: IncidentStatistics, source: Source) => Parameters<typeof toChart>[1]): ChartWidget => ({
  needs: 'area',
  read: async (source) => toChart(source, describe(await readStatistics(source), source)),
})

export const incidentsTrend = chart(({ byMonth }, source) => ({
  title: { zh: '事件趋势', en: 'Incidents by month' },
  display: 'LINE',
  by: 'month',
  categories: listTrendMonths(source),
  series: (['received', 'closed'] as const).map((part) => ({
    metric: { received, closed }[part],
    figureOf: (key) => ({ value: byMonth.find(({ month }) => month === key)?.[part] ?? 0 }),
  })),
}))

export const incidentsByLevel = chart(({ byLevel }) => ({
  title: { zh: '在办事件等级', en: 'Open incidents by level' },
  display: 'BAR',
  by: 'level',
  categories: incidentLevels.map((key) => ({ key, label: incidentLevels.words[key] })),
  series: [{ metric: open, figureOf: (key) => ({ value: Object.entries(byLevel).find(([level]) => level === key)?.[1] ?? 0 }) }],
}))

export const incidentsBySource = chart(({ bySource }, source) => ({
  title: { zh: '事件来源', en: 'Incidents by source' },
  display: 'PIE',
  by: 'source',
  categories: bySource.map(({ label }, n) => ({ key: String(n), label })),
  series: [{ metric: received, figureOf: (n) => ({ value: bySource[Number(n)]?.count ?? 0 }) }],
  period: source.period ? periodOf(source, 'THIS_MONTH').months : trendMonthsOf(source),
}))

/** Incidents that name no lower area get a bar of their own, so that the bars add up to the figure. */
export const incidentsByRegion = chart(({ byChild, receivedThisMonth }, source) => {
  const own = byChild.reduce((left, child) => left - child.received, receivedThisMonth)
  const regions = source.place.regions.flatMap(({ areaCode, name }) =>
    areaCode === null ? [] : [{ key: areaCode, label: placeLabel(name, 'short') }],
  )
  const countOf = (key: string) => (key === 'own' ? own : (byChild.find(({ areaCode }) => areaCode === key)?.received ?? 0))
  return {
    title: { zh: '各地接报情况', en: 'Incidents by area' },
    display: 'BAR',
    by: 'unit',
    categories: own > 0 ? [...regions, { key: 'own', label: figureLabels.remainder }] : regions,
    series: [{ metric: received, figureOf: (key) => ({ value: countOf(key) }) }],
    period: periodOf(source, 'THIS_MONTH').months,
  }
})
