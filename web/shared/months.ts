/** Arithmetic on days (`YYYY-MM-DD`) and months, for calendars. */

export { monthAfter } from '#rules'

export const dayAfter = (day: string, days: number): string => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10)

/**
 * Returns the weeks of a month, Monday first, padded with days of the neighbouring months.
 * @param month `YYYY-MM`
 */
export function weeksOf(month: string): string[][] {
  const first = `${month}-01`
  const weekday = (new Date(first).getUTCDay() + 6) % 7
  const weeks: string[][] = []
  for (let day = dayAfter(first, -weekday); weeks.length === 0 || day.slice(0, 7) === month; day = dayAfter(day, 7)) {
    weeks.push([0, 1, 2, 3, 4, 5, 6].map((step) => dayAfter(day, step)))
  }
  return weeks
}

/** Reads a month of 2000 to 2099 from an address. @returns the month of `today` for any other text */
export const parseMonth = (text: string | undefined, today: string): string =>
  /^20\d\d-(0[1-9]|1[0-2])$/.exec(text ?? '')?.[0] ?? today.slice(0, 7)
