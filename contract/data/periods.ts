/** The one meaning of a period, for boards, overviews, the data centre and briefings. Months are `YYYY-MM` in Asia/Shanghai. */
import { monthAfter } from '#rules'
import { vocabulary } from '../vocabulary.ts'

/** Periods that move with the calendar. They end with the current month at the latest. */
export const relativePeriods = vocabulary({
  THIS_MONTH: { zh: '本月', en: 'This month' },
  LAST_MONTH: { zh: '上月', en: 'Last month' },
  THIS_QUARTER: { zh: '本季度', en: 'This quarter' },
  LAST_QUARTER: { zh: '上季度', en: 'Last quarter' },
  THIS_YEAR: { zh: '本年', en: 'This year' },
  LAST_YEAR: { zh: '上年', en: 'Last year' },
  LAST_12_MONTHS: { zh: '近12个月', en: 'Last 12 months' },
})
export type RelativePeriod = (typeof relativePeriods)[number]

/** The periods that boards and overviews offer. */
export const dashboardPeriods = ['THIS_MONTH', 'THIS_YEAR', 'LAST_YEAR', 'LAST_12_MONTHS'] as const
export type DashboardPeriod = (typeof dashboardPeriods)[number]

/** Both months are included. */
interface Months {
  from: string
  until: string
}

/** @param today a day or a month */
export function monthsOfPeriod(period: RelativePeriod, today: string): Months {
  const inYear = Number(today.slice(5, 7)) - 1
  const inQuarter = inYear % 3
  const offsets: Record<RelativePeriod, [from: number, until: number]> = {
    THIS_MONTH: [0, 0],
    LAST_MONTH: [-1, -1],
    THIS_QUARTER: [-inQuarter, 0],
    LAST_QUARTER: [-inQuarter - 3, -inQuarter - 1],
    THIS_YEAR: [-inYear, 0],
    LAST_YEAR: [-inYear - 12, -inYear - 1],
    LAST_12_MONTHS: [-11, 0],
  }
  const [from, until] = offsets[period]
  return { from: monthAfter(today.slice(0, 7), from), until: monthAfter(today.slice(0, 7), until) }
}

/** The period on which a dashboard opens. A year has enough data once its first quarter is over, since some meetings are only quarterly. */
export const defaultPeriod = (today: string): DashboardPeriod => (Number(today.slice(5, 7)) > 3 ? 'THIS_YEAR' : 'LAST_12_MONTHS')

/** The period of the trend chart beside a period's figures. It always has twelve months. */
export const trendPeriodOf = (period: RelativePeriod | Months | undefined): DashboardPeriod =>
  period === 'LAST_YEAR' ? 'LAST_YEAR' : 'LAST_12_MONTHS'

/** Lists the months of a range, oldest first. */
export function listMonths({ from, until }: Months): string[] {
  const months: string[] = []
  for (let month = from; month <= until; month = monthAfter(month, 1)) months.push(month)
  return months
}

/** Checks that a month has begun and is not over, so that its counts cannot be compared with those of whole months. */
export const isRunningMonth = (month: string, today: string): boolean => today.startsWith(month)

/** Returns what to append to the address of a list of cases, reports or incidents, which by default counts this month. */
export const toListMonths = ({ from, until }: Months, today: string): string =>
  (isRunningMonth(until, today) ? '' : `&month=${until}`) + (from === until ? '' : `&fromMonth=${from}`)

/**
 * Marks the periods of a time series that read as "no data" instead of 0: those before the first record, and a running period without one.
 * @param hasRecords one entry for each period, oldest first
 * @param isLastRunning the last period is not over
 */
export function markEmptyPeriods(hasRecords: readonly boolean[], isLastRunning: boolean): boolean[] {
  const first = hasRecords.indexOf(true)
  return hasRecords.map((has, n) => !has && (first < 0 || n < first || (isLastRunning && n === hasRecords.length - 1)))
}
