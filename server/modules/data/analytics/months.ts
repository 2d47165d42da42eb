/** Months as integers (year × 12 + month − 1), as the facts store them, and the periods of questions. */
import { monthsOfPeriod } from '#contract/data/periods'
import { type MonthRange, type Period, questionLimits } from '#contract/data/question'
import { type RawBuilder, sql, validationError } from '#platform'
import { endOfMonth } from '#rules'

/** The end of a fact that still holds. */
export const openEnd = 999_999

/** Both months are included. */
export interface Months {
  from: number
  until: number
}

/** @param day such as `2026-03` or `2026-03-31` */
export const toMonthNumber = (day: string): number => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1

export const toMonthText = (month: number): string =>
  `${String(Math.floor(month / 12)).padStart(4, '0')}-${String((month % 12) + 1).padStart(2, '0')}`

export const toMonthRange = ({ from, until }: Months): MonthRange => ({ from: toMonthText(from), until: toMonthText(until) })

export const lastDayOf = (month: number): string => endOfMonth(`${toMonthText(month)}-01`)

/** PostgreSQL: the month number of a date. */
export const monthNumberSql = (day: RawBuilder<unknown>): RawBuilder<number> =>
  sql`(date_part('year', ${day})::int * 12 + date_part('month', ${day})::int - 1)`

/**
 * Returns the months of a period, without those in the future.
 * @param today in Asia/Shanghai
 * @param path names the field in an error
 * @throws DomainError INVALID if it is reversed, in the future or too long
 */
export function resolvePeriod(period: Period, today: string, path = 'body.question.period'): Months {
  const now = toMonthNumber(today)
  const range = typeof period === 'string' ? monthsOfPeriod(period, today) : period
  const [from, until] = [toMonthNumber(range.from), toMonthNumber(range.until)]
  const refuse = (zh: string, en: string) => validationError('INVALID', path, zh, en)
  if (from > until) throw refuse('起始月份不能晚于截止月份。', 'The first month cannot be after the last.')
  if (from > now)
    throw refuse('所选时间尚未到来，请选择本月或更早的月份。', 'This period has not begun. Choose this month or an earlier one.')
  const years = questionLimits.months / 12
  if (Math.min(until, now) - from >= questionLimits.months)
    throw refuse(`统计时间最长 ${years} 年，请缩短后重试。`, `A period can be ${years} years at most. Shorten it.`)
  return { from, until: Math.min(until, now) }
}
