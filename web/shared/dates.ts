/** Days and times as people read them, always in Asia/Shanghai, whatever the device says. */
import type { Language } from './i18n.ts'

const zone = { timeZone: 'Asia/Shanghai' } as const
const locales: Record<Language, string> = { zh: 'zh-CN', en: 'en-GB' }
const made = new Map<string, Intl.DateTimeFormat>()

function format(language: Language, name: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${language} ${name}`
  const known = made.get(key) ?? new Intl.DateTimeFormat(locales[language], { ...zone, ...options })
  made.set(key, known)
  return known
}

/** 12月5日周六 19:30 — with the year when it is not this one. @param moment ISO 8601 */
export function showMoment(moment: string, language: Language): string {
  const date = new Date(moment)
  const year = dayOf(date).slice(0, 4) === dayOf(new Date()).slice(0, 4) ? {} : { year: 'numeric' as const }
  return format(language, `moment${Object.keys(year).length}`, {
    ...year,
    month: language === 'zh' ? 'long' : 'short',
    day: 'numeric',
    weekday: 'short',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  }).format(date)
}

/** The end that goes with another start: a gathering lasts as long as before. @param start may be half typed */
export const endWith = (start: string, was: { plannedStart: string; plannedEnd: string | null }): string | null =>
  was.plannedEnd === null || Number.isNaN(Date.parse(start))
    ? null
    : new Date(Date.parse(start) + Date.parse(was.plannedEnd) - Date.parse(was.plannedStart)).toISOString()

/** 19:30. */
export const showTime = (moment: string, language: Language): string =>
  format(language, 'time', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }).format(new Date(moment))

/** 2026年12月5日. @param day `YYYY-MM-DD` or a moment */
export const showDay = (day: string, language: Language): string =>
  format(language, 'day', { year: 'numeric', month: language === 'zh' ? 'long' : 'short', day: 'numeric' }).format(
    new Date(day.length === 10 ? `${day}T00:00:00+08:00` : day),
  )

/** 1985年3月 for a member's date of which only the month is known; otherwise undefined. */
export function showMonthOnly<Field extends string>(
  member: Record<Field, string | null> & { monthOnlyDates?: readonly string[] | undefined },
  field: Field,
  language: Language,
): string | undefined {
  if (member.monthOnlyDates?.includes(field) !== true) return undefined
  return format(language, 'monthOnly', { year: 'numeric', month: 'long' }).format(new Date(`${member[field]}T00:00:00+08:00`))
}

/** Until when something waits: the day, and the time of it where minutes were given. @param time `14:05` */
export const showUntil = (day: string, time: string | undefined, language: Language): string =>
  [showDay(day, language), time].filter(Boolean).join(' ')

/** 12月20日: of a month that is looked at anyway. @param day `YYYY-MM-DD` */
export const showDayOfMonth = (day: string, language: Language): string =>
  format(language, 'dayOfMonth', { month: language === 'zh' ? 'long' : 'short', day: 'numeric' }).format(new Date(`${day}T00:00:00+08:00`))

/** The legal date of a moment, `YYYY-MM-DD` in Asia/Shanghai. */
export const dayOf = (moment: Date): string => new Date(moment.getTime() + 8 * 3_600_000).toISOString().slice(0, 10)

/** A day and a clock time of Asia/Shanghai as a moment: `2026-12-05`, `19:30` → `2026-12-05T19:30:00+08:00`. */
export const momentAt = (day: string, time: string): string => `${day}T${time}:00+08:00`

/** When it ended, by its clock time alone: what ends earlier than it began ended after midnight. @param from `23:00` @param until `00:20` */
export const endAt = (day: string, from: string, until: string): string =>
  momentAt(day !== '' && until !== '' && until < from ? dayOf(new Date(Date.parse(momentAt(day, '12:00')) + 86_400_000)) : day, until)

/** The clock time of a moment in Asia/Shanghai for a field, `19:30`. */
export const timeOf = (moment: string): string => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString().slice(11, 16)

/** To the second, with the year, the same in every language. @param moment also as milliseconds since 1970 */
export const showExactly = (moment: string | number): string =>
  new Intl.DateTimeFormat('sv-SE', { timeZone: 'Asia/Shanghai', dateStyle: 'short', timeStyle: 'medium' }).format(new Date(moment))
