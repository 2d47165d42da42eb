/**
 * The only importer of the `chinese-days` library. That reads `2027-04-05` as midnight in UTC and then takes the device's date, which is
 * a day early west of Greenwich. These functions take and return ISO days, and give the same result in every time zone.
 */
// oxlint-disable-next-line no-restricted-imports -- this is the one importer
import library from 'chinese-days'
import { addDays } from './dates.ts'
import type { LocalizedText } from './rule.ts'

/** Converts a Gregorian day from 1900 to 2100. */
export function lunarDateOf(
  day: string,
): Pick<ReturnType<typeof library.getLunarDate>, 'lunarMon' | 'lunarDay' | 'isLeap' | 'lunarMonCN' | 'lunarDayCN'> {
  // For these fields, the library counts the days in UTC.
  return library.getLunarDate(day)
}

/** @param lunarDate such as `2027-08-15`, outside a leap month. It must also be a valid Gregorian date. */
export const gregorianDayOf = (lunarDate: string): string => library.getSolarDateFromLunar(new Date(`${lunarDate}T12:00:00`)).date

/** Returns the day of 清明 by the 寿星 formula. The library has the same, but no form of it that takes a `Date`. @param year 1901 to 2099 */
export function qingmingOf(year: number): string {
  const inCentury = year % 100
  return `${year}-04-0${Math.floor(inCentury * 0.2422 + (year < 2000 ? 5.59 : 4.81)) - Math.floor(inCentury / 4)}`
}

/** Looks a day up in the State Council's notices from 2004 to 2026. @returns undefined for an ordinary workday or weekend */
export function findInNotices(day: string): { work: boolean; name: LocalizedText } | undefined {
  // Not a `Date`: the library builds its table from such strings, so both are early by the same day.
  const { work, name } = library.getDayDetail(day)
  const [en = '', zh] = name.split(',')
  return zh === undefined ? undefined : { work, name: { zh, en } }
}

/** Lists a year's holidays and free weekend days by those notices. */
export function listDaysOff(year: number): string[] {
  const days: string[] = []
  for (let day = `${year}-01-01`; day <= `${year}-12-31`; day = addDays(day, 1))
    if (!(findInNotices(day)?.work ?? new Date(day).getUTCDay() % 6 !== 0)) days.push(day)
  return days
}
