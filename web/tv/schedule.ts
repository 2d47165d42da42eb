/** Turns the weekly schedule into showings at real times. */
import { dayOf } from '../shared/dates.ts'
import type { Film, Lineup } from './storage.ts'

export interface Showing {
  film: Film
  /** Milliseconds since 1970. */
  start: number
}

const dayMilliseconds = 86_400_000
const weekMilliseconds = 7 * dayMilliseconds
/** A Monday, 00:00 in Asia/Shanghai. */
const firstMonday = Date.parse('1970-01-05T00:00:00+08:00')

/** Whether the film's licence covers this moment. */
export const isLicensed = ({ endsOn }: Film, moment: number): boolean => endsOn >= dayOf(new Date(moment))

/** Returns the running or next showing of each slot, the earliest first. */
export function listShowings({ slots, films }: Lineup, now: number): Showing[] {
  const showings = slots.flatMap(({ weekday, time, filmId }) => {
    const film = films.find(({ id }) => id === filmId)
    if (film === undefined) return []
    const first = firstMonday + (weekday - 1) * dayMilliseconds + Date.parse(`1970-01-01T${time}:00Z`)
    const weeksOver = Math.floor((now - film.durationSeconds * 1000 - first) / weekMilliseconds) + 1
    const start = first + weeksOver * weekMilliseconds
    return isLicensed(film, Math.max(start, now)) ? [{ film, start }] : []
  })
  return showings.toSorted((a, b) => a.start - b.start)
}
