/** Formatting and arithmetic for legal dates (`YYYY-MM-DD`, Asia/Shanghai) and months (`YYYY-MM`). */
import { endOfMonth } from '#rules'
import { bracketWeekday, dayOf, today } from '../../shared/dates.ts'
import type { Language } from '../../shared/i18n.ts'

const noon = (day: string) => new Date(`${day}T12:00:00+08:00`)
const locale = (language: Language) => (language === 'zh' ? 'zh-CN' : 'en-GB')

export { today }

/** Returns the current year, such as `2026`. */
export const thisYear = (): string => today().slice(0, 4)

export const addDays = (day: string, days: number): string => dayOf(new Date(noon(day).getTime() + days * 86_400_000))

export const firstDayOfMonth = (month: string): string => `${month}-01`
export const lastDayOfMonth = (month: string): string => endOfMonth(firstDayOfMonth(month))

/** Formats a date as 12月5日（周六）, adding the year if it is not the current one. */
export function formatShortDay(day: string, language: Language): string {
  const year = day.slice(0, 4) === thisYear() ? {} : { year: 'numeric' as const }
  const formatter = new Intl.DateTimeFormat(locale(language), {
    timeZone: 'Asia/Shanghai',
    ...year,
    month: language === 'zh' ? 'long' : 'short',
    day: 'numeric',
    weekday: 'short',
  })
  return bracketWeekday(formatter.format(noon(day)))
}

/** Formats the weekday, such as 周六. */
export const formatWeekday = (day: string, language: Language): string =>
  new Intl.DateTimeFormat(locale(language), { timeZone: 'Asia/Shanghai', weekday: 'short' }).format(noon(day))

/** Formats a month, such as 2026年12月. */
export const formatMonth = (month: string, language: Language): string =>
  new Intl.DateTimeFormat(locale(language), { timeZone: 'Asia/Shanghai', year: 'numeric', month: 'long' }).format(
    noon(firstDayOfMonth(month)),
  )

/** Hour of the day in Asia/Shanghai, 0–23. */
export const hourNow = (): number => new Date(Date.now() + 8 * 3_600_000).getUTCHours()

/** Finds the first date among a case's form values, such as a booking date. */
export const findDateValue = (values: Readonly<Record<string, unknown>>): string | undefined =>
  Object.values(values).find((answer): answer is string => typeof answer === 'string' && /^\d{4}-\d\d-\d\d$/.test(answer))
