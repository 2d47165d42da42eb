/** Public services: stations, items, residents' cases and the money that they saved. */
import { mapLayers } from '#contract/command/layers'
import { firstMonth } from '#contract/data/figures'
import { toListMonths } from '#contract/data/periods'
import { type CaseMeasure, caseMeasures, residentSystem, systems } from '#contract/portal/measures'
import { isDepartment } from '#modules/core/cases'
import { withinArea } from '#modules/command/jurisdictions'
import { isOpenStation, stationDefinition } from '#modules/directory/agencies'
import { areaCodePrefix } from '#modules/directory/areas'
import { costOf } from '#modules/public-services/ratings'
import { type LocalizedText, sql } from '#platform'
import { itemsOn } from '#procedures/definitions'
import { dayOf } from '#rules'
import { type Counter, rollupFigure, rollupTrend } from './rollups.ts'
import { defineMetric, type FigureWidget, may, periods, type RecordsLink, units } from './widget.ts'

/** Names the rollups of one measure for all procedures of a system. */
export const caseMeasuresOf = (system: string, measure: CaseMeasure): string[] =>
  systems.flatMap(({ code, kinds }) => (code === system ? kinds.map((kind) => `cases.${kind}.${measure}`) : []))

const cases = (measure: CaseMeasure, label: LocalizedText, definition = caseMeasures[measure].means, key: string = measure): Counter => ({
  metric: defineMetric(`${key}Cases`, label, units.cases, definition),
  tree: 'office',
  measures: caseMeasuresOf(residentSystem, measure),
})

/** Party organisations and departments see these counts, but cannot list the cases. */
const casesPage =
  (view: CaseMeasure): RecordsLink =>
  (source, months) =>
    may(source, 'handle:case') && !isDepartment(source.viewer) && source.place.office
      ? `/console/cases?system=${residentSystem}&view=${view}&at=${source.place.office.id}${toListMonths(months, source.month)}`
      : undefined

const related = [...caseMeasuresOf(residentSystem, 'opened'), ...caseMeasuresOf(residentSystem, 'closed')]
const opened: Counter = { ...cases('opened', { zh: '受理件数', en: 'Cases opened' }), related }
const closed: Counter = { ...cases('closed', { zh: '办结件数', en: 'Cases closed' }), related }
const completed = cases(
  'closed',
  { zh: '累计办结', en: 'Cases completed' },
  {
    zh: '平台办结的全部群众办件，含不予办理和已撤回的，不含导入的历史办件。',
    en: 'All residents’ cases closed on the platform, including rejected and withdrawn ones, without imported ones.',
  },
  'completed',
)

const tripsPrefix = 'savings.trips.'
const saved: Counter = {
  metric: defineMetric(
    'saved',
    { zh: '节约办事成本', en: 'Money saved' },
    { zh: '元', en: 'yuan' },
    {
      zh: '估算值：群众少跑次数乘以办结当日规定的单次往返成本。',
      en: 'An estimate: trips saved times the cost of a trip under the rule of the closing day.',
    },
    'money',
  ),
  tree: 'office',
  measures: [`${tripsPrefix}%`],
  calculate: (counts) =>
    Object.entries(counts).reduce((fen, [measure, trips]) => {
      const { fare, time } = costOf(measure.slice(tripsPrefix.length))
      return fen + trips * (fare + time)
    }, 0) / 100,
}

export const casesOpened = rollupFigure(opened, 'THIS_MONTH', casesPage('opened'))
export const casesClosed = rollupFigure(closed, 'THIS_MONTH', casesPage('closed'))
export const casesOpen = rollupFigure(cases('open', { zh: '在办办件', en: 'In progress' }), 'NOW', casesPage('open'))
export const casesLate = rollupFigure(cases('late', { zh: '超期办件', en: 'Overdue' }), 'NOW', casesPage('late'))
export const casesCompleted = rollupFigure(completed, 'ALL', casesPage('closed'))
export const moneySaved = rollupFigure(saved, 'ALL', (source) =>
  may(source, 'handle:case') && source.place.office
    ? `/console/ratings?view=savings&at=${source.place.office.id}&fromMonth=${firstMonth}`
    : undefined,
)
export const casesTrend = rollupTrend({ zh: '便民服务办件趋势', en: 'Service cases by month' }, 'LINE', opened, closed)
export const savingsTrend = rollupTrend({ zh: '便民成效（估算）', en: 'Money saved (estimate)' }, 'BAR', saved)

const otherLayers = ['INCIDENT', ...mapLayers.filter((layer) => layer !== 'STATION')]

export const stations: FigureWidget = {
  needs: 'area',
  async read(source) {
    const { ctx, place } = source
    const digits = Math.max(2, ...place.regions.map(({ areaCode }) => (areaCode ? areaCodePrefix(areaCode).length : 0)))
    const rows = await ctx.query(sql<{ prefix: string; count: number }>`
      select left(area_code, ${digits}) as prefix, count(*)::int from agencies.agency
      where ${isOpenStation} and ${withinArea(sql`area_code`, place.areaCode ?? '')} group by 1`)
    const countIn = (prefix: string) => rows.reduce((sum, row) => sum + (row.prefix.startsWith(prefix) ? row.count : 0), 0)
    return {
      metric: defineMetric('stations', { zh: '服务站点', en: 'Service stations' }, units.places, stationDefinition),
      period: periods.NOW,
      figureAt: (unit) => (unit.areaCode === null ? undefined : { value: countIn(unit === place ? '' : areaCodePrefix(unit.areaCode)) }),
      href: may(source, 'use:command') ? `/console/command-map?area=${place.areaCode}&hide=${otherLayers.join()}` : undefined,
    }
  },
}

export const serviceItems: FigureWidget = {
  needs: 'area',
  async read(source) {
    const value = itemsOn(dayOf(source.ctx.now)).filter(({ status, example }) => status === 'IN_USE' && example !== true).length
    return {
      metric: defineMetric(
        'items',
        { zh: '服务事项', en: 'Service items' },
        { zh: '项', en: '' },
        {
          zh: '事项目录中今日在用的便民服务事项。各地使用同一目录。',
          en: 'Items of the service catalogue in use today. All areas share one catalogue.',
        },
      ),
      period: periods.NOW,
      figureAt: (unit) => (unit === source.place ? { value } : undefined),
      href: may(source, 'handle:case') ? '/console/catalogue' : undefined,
    }
  },
}
