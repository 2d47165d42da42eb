/** Calendar months, quarters and years: the periods of duties (Asia/Shanghai). */
import { toChineseNumeral } from './cite.ts'
import { addMonths, countDaysInclusive, endOfMonth } from './dates.ts'
import type { LocalizedText } from './rule.ts'

export const periodUnits = ['MONTH', 'QUARTER', 'YEAR'] as const
export type PeriodUnit = (typeof periodUnits)[number]

export const isPeriodUnit = (per: unknown): per is PeriodUnit => periodUnits.some((each) => each === per)

/** Returns the unit's label: 月, 季度 or 年. */
export const periodUnitLabel = (per: PeriodUnit): LocalizedText =>
  ({ MONTH: { zh: '月', en: 'month' }, QUARTER: { zh: '季度', en: 'quarter' }, YEAR: { zh: '年', en: 'year' } })[per]

export interface Period {
  per: PeriodUnit
  /** `2026-03`, `2026-Q1` or `2026`. */
  id: string
  start: string
  end: string
}

/** An inclusive date range. A null `until` means open-ended. */
export interface Span {
  from: string
  until: string | null
}

const monthsPerUnit: Record<PeriodUnit, number> = { MONTH: 1, QUARTER: 3, YEAR: 12 }

/** Returns the month, quarter or year that contains `day`. */
export function periodOf(per: PeriodUnit, day: string): Period {
  const [year, month] = [day.slice(0, 4), Number(day.slice(5, 7))]
  const first = month - ((month - 1) % monthsPerUnit[per])
  const start = `${year}-${String(first).padStart(2, '0')}-01`
  const end = endOfMonth(addMonths(start, monthsPerUnit[per] - 1))
  const id = per === 'MONTH' ? day.slice(0, 7) : per === 'YEAR' ? year : `${year}-Q${(first - 1) / monthsPerUnit.QUARTER + 1}`
  return { per, id, start, end }
}

/** Lists the consecutive periods that cover `from` to `until`. */
export function periodsBetween(per: PeriodUnit, from: string, until: string): Period[] {
  const found: Period[] = []
  for (let period = periodOf(per, from); period.start <= until; period = periodOf(per, addMonths(period.start, monthsPerUnit[per])))
    found.push(period)
  return found
}

/** Returns a period's label: 2026年3月, 2026年第一季度 or 2026年. */
export function nameOfPeriod({ per, id }: Period): LocalizedText {
  const [year = '', part = ''] = id.split('-')
  if (per === 'YEAR') return { zh: `${year}年`, en: year }
  if (per === 'MONTH') return { zh: `${year}年${Number(part)}月`, en: id }
  return { zh: `${year}年第${toChineseNumeral(Number(part.slice(1)))}季度`, en: `${part} of ${year}` }
}

/** Counts the days of the period that the spans cover. The spans must not overlap. */
export function daysCovered({ start, end }: Period, spans: readonly Span[]): number {
  return spans.reduce((sum, { from, until }) => {
    const first = from > start ? from : start
    const last = until !== null && until < end ? until : end
    return first > last ? sum : sum + countDaysInclusive(first, last)
  }, 0)
}
