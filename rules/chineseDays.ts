/**
 * The only importer of the `chinese-days` library. That reads `2027-04-05` as midnight in UTC and then takes the device's date, which is
 * a day early west of Greenwich. These functions take and return ISO days, and give the same result in every time zone.
 */
// oxlint-disable-next-line no-restricted-imports -- this is the one importer
import library from 'chinese-days'

const localNoon = (day: string): Date => new Date(`${day}T12:00:00`)

/** Converts a Gregorian day from 1900 to 2100. */
export function lunarDateOf(
  day: string,
): Pick<ReturnType<typeof library.getLunarDate>, 'lunarMon' | 'lunarDay' | 'isLeap' | 'lunarMonCN' | 'lunarDayCN'> {
  // For these fields, the library counts the days in UTC.
  return library.getLunarDate(day)
}

/** @param lunarDate such as `2027-08-15`, outside a leap month. It must also be a valid Gregorian date. */
export const gregorianDayOf = (lunarDate: string): string => library.getSolarDateFromLunar(localNoon(lunarDate)).date

/** Returns the day of 清明 by the 寿星 formula. The library has the same, but no form of it that takes a `Date`. @param year 1901 to 2099 */
export function qingmingOf(year: number): string {
  const inCentury = year % 100
  return `${year}-04-0${Math.floor(inCentury * 0.2422 + (year < 2000 ? 5.59 : 4.81)) - Math.floor(inCentury / 4)}`
}

/** Returns the library's entry for a day. The name of a holiday or make-up day is `English,中文,days`. */
export const getDayDetail = (day: string): { work: boolean; name: string } => library.getDayDetail(localNoon(day))

/** Lists the days off in a year. Without weekends, the list is empty for a year whose notice the library lacks. */
export const listDaysOff = (year: string, { withWeekends }: { withWeekends: boolean }): string[] =>
  library.getHolidaysInRange(localNoon(`${year}-01-01`), localNoon(`${year}-12-31`), withWeekends)
