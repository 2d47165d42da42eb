/** The State Council's yearly notice, and days that were changed after it. Whoever counts working days asks calendar.ts, which knows other years too. */
import calendar from 'chinese-days'
import changes from './calendarChanges.json' with { type: 'json' }
import data from './calendarDays.json' with { type: 'json' }
import bundled from './calendarSchedules.json' with { type: 'json' }
import { enteredSchedules, type HolidaySchedule } from './enteredSchedules.ts'

/** The schedules that take precedence over the `chinese-days` library, which ends with 2026. An entered year replaces the bundled one. */
export const holidaySchedules = (): readonly HolidaySchedule[] => [
  ...enteredSchedules(),
  ...bundled.filter(({ year }) => !enteredSchedules().some((each) => each.year === year)),
]

const scheduleOf = (day: string) => holidaySchedules().find(({ year }) => year === Number(day.slice(0, 4)))

/** Days that were made days of rest, or of work, after their year was published. `area`: how the codes of its counties begin. */
export const calendarChanges = changes
type CalendarChange = (typeof changes)[number]

/** The latest that concerns this day. @param county six digits */
export const changeOn = (day: string, county: string): CalendarChange | undefined =>
  changes.findLast(({ area, days }) => days.includes(day) && county.startsWith(area))

/** Those from the day after one to another, in their order. */
export const changesBetween = (since: string, until: string, county: string): (CalendarChange & { day: string })[] =>
  [...new Set(changes.flatMap(({ days }) => days))].toSorted().flatMap((day) => {
    const change = since < day && day <= until ? changeOn(day, county) : undefined
    return change === undefined ? [] : [{ ...change, day }]
  })

/**
 * What the notice says of a day, if it names it. West of Greenwich the library keeps all its days one too early, so it is asked by the text of the day, which
 * it shifts alike, and never about the day of the week.
 */
export function noticeOn(day: string): { work: boolean; name: { zh: string; en: string } } | undefined {
  // All years are searched, the latest first: a New Year holiday can begin in December.
  for (const { holidays, workdays } of holidaySchedules().toSorted((a, b) => b.year - a.year)) {
    if (workdays.includes(day)) return { work: true, name: { zh: '调休上班', en: 'Make-up working day' } }
    const name = holidays.find(({ from, until }) => from <= day && day <= until)?.name
    if (name !== undefined) return { work: false, name: { zh: name, en: data.national.days.find(({ zh }) => zh === name)?.en ?? name } }
  }
  if (scheduleOf(day) !== undefined) return undefined
  const { work, name } = calendar.getDayDetail(day)
  const [en = '', zh] = name.split(',')
  return zh === undefined ? undefined : { work, name: { zh, en } }
}

/** The calendar reads the day of a moment in the zone of the device, so it is given noon there: the same day in every zone. */
export const noonOf = (day: string) => new Date(`${day}T12:00:00`)

/** Is the holiday notice of this day's year known? Without it a deadline is provisional and says so. */
export function isPublished(day: string): boolean {
  if (scheduleOf(day) !== undefined) return true
  const year = day.slice(0, 4)
  return calendar.getHolidaysInRange(noonOf(`${year}-01-01`), noonOf(`${year}-12-31`), false).length > 0
}
