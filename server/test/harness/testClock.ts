/** The time at which each test file starts. The clock runs on from there (../../platform/runtime/clock.ts). */
import { clockAhead, setClock } from '#platform/clock'

/** A Tuesday in an ordinary week. It is after the last change of a rule, and in the past, so that the real date never crosses it. */
export const workingDay = '2026-12-22T10:00:00+08:00'

/** The further starts of the calendar tests, by project. 3 January 2027 is a Sunday and a holiday, in a year without records. */
export const calendarStarts = { midnight: '2026-12-23T00:00:00+08:00', january: '2027-01-03T10:00:00+08:00' }

/** The start of all other tests. `CLOCK` replaces it, and `CLOCK=+0` is the real time. */
export const defaultStart: string = process.env['CLOCK'] || workingDay

let fileOffset: number | undefined

/** Sets the clock for a test file. @param start as for `setClock` */
export function startClock(start: string | undefined): void {
  setClock(start)
  fileOffset = clockAhead()
}

/** Undoes a test's `setClock`. The time that has passed since the file's start stays passed, so earlier rows are not in the future. */
export function resetClock(): void {
  setClock(fileOffset ?? process.env['CLOCK'])
}

const hour = 3_600_000

/** Sets the clock of the process that seeds the templates, once: an hour before the tests start, but on the same day in China. */
export function startSeedClock(start: string): void {
  if (fileOffset !== undefined) return
  setClock(start)
  const sinceMidnight = (Date.now() + 8 * hour) % (24 * hour)
  startClock(new Date(Date.now() - Math.min(hour, sinceMidnight)).toISOString())
}
