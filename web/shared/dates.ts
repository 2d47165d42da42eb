/** Date and time formatting, always in Asia/Shanghai regardless of the device's time zone. */
import type { Language } from './i18n.ts'

const zone = { timeZone: 'Asia/Shanghai' } as const
const locales: Record<Language, string> = { zh: 'zh-CN', en: 'en-GB' }
const formatters = new Map<string, Intl.DateTimeFormat>()

function getFormatter(language: Language, name: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${language} ${name}`
  const formatter = formatters.get(key) ?? new Intl.DateTimeFormat(locales[language], { ...zone, ...options })
  formatters.set(key, formatter)
  return formatter
}

/** Puts the weekday of a formatted Chinese date in brackets: 12月5日周六 → 12月5日（周六）. */
export const bracketWeekday = (text: string): string => text.replace(/\s*(\u5468.)\s*/, '（$1）')

let isExporting = false

/** While the synchronous `read` runs, dates are formatted as ISO dates, which a spreadsheet can sort. */
export function withIsoDates<Result>(read: () => Result): Result {
  isExporting = true
  try {
    return read()
  } finally {
    isExporting = false
  }
}

/**
 * Formats as 12月5日（周六）19:30, adding the year if it is not the current one.
 * @param moment ISO 8601
 */
export function formatDateTime(moment: string, language: Language): string {
  if (isExporting) return formatTimestamp(moment)
  const date = new Date(moment)
  const year = dayOf(date).slice(0, 4) === dayOf(new Date()).slice(0, 4) ? {} : { year: 'numeric' as const }
  const formatter = getFormatter(language, `moment${Object.keys(year).length}`, {
    ...year,
    month: language === 'zh' ? 'long' : 'short',
    day: 'numeric',
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  return bracketWeekday(formatter.format(date))
}

/**
 * Returns the end time that keeps a gathering's duration after its start moves.
 * @param start may be incomplete input, which gives null
 */
export const shiftedEnd = (start: string, previous: { plannedStart: string; plannedEnd: string | null }): string | null =>
  previous.plannedEnd === null || Number.isNaN(Date.parse(start))
    ? null
    : new Date(Date.parse(start) + Date.parse(previous.plannedEnd) - Date.parse(previous.plannedStart)).toISOString()

/** Formats as 19:30. */
export const formatTime = (moment: string, language: Language): string =>
  getFormatter(language, 'time', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }).format(new Date(moment))

/**
 * Formats as 2026年12月5日.
 * @param day `YYYY-MM-DD` or a timestamp
 */
export function formatDate(day: string, language: Language): string {
  const date = new Date(day.length === 10 ? `${day}T00:00:00+08:00` : day)
  if (isExporting) return dayOf(date)
  return getFormatter(language, 'day', { year: 'numeric', month: language === 'zh' ? 'long' : 'short', day: 'numeric' }).format(date)
}

/** Formats a member's date as 1985年3月 if only its month is known. Otherwise returns undefined. */
export function formatMonthOnly<Field extends string>(
  member: Record<Field, string | null> & { monthOnlyDates?: readonly string[] | undefined },
  field: Field,
  language: Language,
): string | undefined {
  if (member.monthOnlyDates?.includes(field) !== true) return undefined
  return getFormatter(language, 'monthOnly', { year: 'numeric', month: 'long' }).format(new Date(`${member[field]}T00:00:00+08:00`))
}

/**
 * Formats a deadline: the date, and the time if there is one.
 * @param time for example `14:05`
 */
export const formatDeadline = (day: string, time: string | undefined, language: Language): string =>
  [formatDate(day, language), time].filter(Boolean).join(' ')

/**
 * Formats as 12月20日, for use where the year is obvious.
 * @param day `YYYY-MM-DD`
 */
export const formatMonthDay = (day: string, language: Language): string =>
  isExporting
    ? day
    : getFormatter(language, 'dayOfMonth', { month: language === 'zh' ? 'long' : 'short', day: 'numeric' }).format(
        new Date(`${day}T00:00:00+08:00`),
      )

/** Returns the legal date of a timestamp: `YYYY-MM-DD` in Asia/Shanghai. */
export const dayOf = (moment: Date): string => new Date(moment.getTime() + 8 * 3_600_000).toISOString().slice(0, 10)

/** Returns the current date in Asia/Shanghai. */
export const today = (): string => dayOf(new Date())

/** Combines a date and a time in Asia/Shanghai: `2026-12-05`, `19:30` → `2026-12-05T19:30:00+08:00`. */
export const momentAt = (day: string, time: string): string => `${day}T${time}:00+08:00`

/**
 * Returns the end timestamp. An end time earlier than the start time falls on the next day.
 * @param from for example `23:00`
 * @param until for example `00:20`
 */
export const endAt = (day: string, from: string, until: string): string =>
  momentAt(day !== '' && until !== '' && until < from ? dayOf(new Date(Date.parse(momentAt(day, '12:00')) + 86_400_000)) : day, until)

/** Returns a timestamp's time in Asia/Shanghai as an input value, such as `19:30`. */
export const timeOf = (moment: string): string => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString().slice(11, 16)

/**
 * Formats as `2026-12-05 19:30:00` in every language, for exports and for evidence that needs the seconds.
 * @param moment ISO 8601 or epoch milliseconds
 */
export const formatTimestamp = (moment: string | number): string =>
  new Intl.DateTimeFormat('sv-SE', { timeZone: 'Asia/Shanghai', dateStyle: 'short', timeStyle: 'medium' }).format(new Date(moment))
