import type { Lesson } from '#contract/education/timetable'
import { dayOf, formatDate, formatDateTime, formatMonthDay, timeOf, today } from '../../dates.ts'
import type { Language } from '../../i18n.ts'

export function formatPeriod({ startsAt, endsAt }: Pick<Lesson, 'startsAt' | 'endsAt'>, language: Language): string {
  const isOneDay = dayOf(new Date(startsAt)) === dayOf(new Date(endsAt))
  return `${formatDateTime(startsAt, language)}–${isOneDay ? timeOf(endsAt) : formatDateTime(endsAt, language)}`
}

/** Formats as 12月17日–12月19日. The first day has its year unless that is the current one. */
export function formatClassDays({ firstDay, lastDay }: Record<'firstDay' | 'lastDay', string>, language: Language): string {
  const first = (firstDay.slice(0, 4) === today().slice(0, 4) ? formatMonthDay : formatDate)(firstDay, language)
  return firstDay === lastDay ? first : `${first}–${formatMonthDay(lastDay, language)}`
}

/** Returns the lesson that is on or comes next, or else the last one. */
export const findCurrentLesson = <Row extends Lesson>(lessons: readonly Row[]): Row | undefined =>
  lessons.find(({ mode, endsAt }) => mode !== 'COURSE' && new Date(endsAt) > new Date()) ?? lessons.at(-1)

/** The address in a check-in code. */
export const checkInUrl = (classId: string, lessonId: string, code: string): string =>
  `${location.origin}/training/${classId}?lesson=${lessonId}&code=${code}`
