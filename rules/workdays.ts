/**
 * The State Council's annual holiday notices and later changes. To count working days, use calendar.ts, which also covers unpublished
 * years.
 */
import changes from './calendarChanges.json' with { type: 'json' }
import data from './calendarDays.json' with { type: 'json' }
import bundled from './calendarSchedules.json' with { type: 'json' }
import { findInNotices } from './chineseDays.ts'
import { enteredSchedules, type HolidaySchedule } from './enteredSchedules.ts'

/** The schedules that take precedence over the `chinese-days` library, which ends with 2026. An entered year replaces the bundled one. */
export const holidaySchedules = (): readonly HolidaySchedule[] => [
  ...enteredSchedules(),
  ...bundled.filter(({ year }) => !enteredSchedules().some((each) => each.year === year)),
]

const scheduleOf = (day: string) => holidaySchedules().find(({ year }) => year === Number(day.slice(0, 4)))

/** Days declared working days or days off after their year was published. `area` is a prefix of county codes. */
export const calendarChanges = changes
type CalendarChange = (typeof changes)[number]

/**
 * Returns the latest change for a day.
 * @param county six digits
 */
export const changeOn = (day: string, county: string): CalendarChange | undefined =>
  changes.findLast(({ area, days }) => days.includes(day) && county.startsWith(area))

/** Lists the changes after `since` and up to `until` inclusive, in date order. */
export const changesBetween = (since: string, until: string, county: string): (CalendarChange & { day: string })[] =>
  [...new Set(changes.flatMap(({ days }) => days))].toSorted().flatMap((day) => {
    const change = since < day && day <= until ? changeOn(day, county) : undefined
    return change === undefined ? [] : [{ ...change, day }]
  })

/**
 * Returns the notice's entry for a day, if any. West of Greenwich the library stores every date one day early. It shifts a date string in
 * the same way, so pass it strings and never use its weekday.
 */
export function noticeOn(day: string): { work: boolean; name: { zh: string; en: string } } | undefined {
  // All years are searched, the latest first: a New Year holiday can begin in December.
  for (const { holidays, workdays } of holidaySchedules().toSorted((a, b) => b.year - a.year)) {
    if (workdays.includes(day)) return { work: true, name: { zh: '调休上班', en: 'Make-up working day' } }
    const name = holidays.find(({ from, until }) => from <= day && day <= until)?.name
    if (name !== undefined) return { work: false, name: { zh: name, en: data.national.days.find(({ zh }) => zh === name)?.en ?? name } }
  }
  return scheduleOf(day) === undefined ? findInNotices(day) : undefined
}

/** Returns whether the holiday notice for the day's year is known. If not, deadlines are marked provisional. */
export function isPublished(day: string): boolean {
  // 1 January is a holiday in every notice.
  return scheduleOf(day) !== undefined || findInNotices(`${day.slice(0, 4)}-01-01`) !== undefined
}
