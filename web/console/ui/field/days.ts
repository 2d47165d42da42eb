/** Parsing and arithmetic for typed dates and times. These are calendar dates without a time zone, so the arithmetic uses UTC. */
import { isDay } from '#rules'

const padTwo = (text: string) => text.padStart(2, '0')

/**
 * Adds days to a date.
 * @param day `YYYY-MM-DD`
 */

/**
 * Parses `2026-12-5`, `2026/12/05`, `20261205`, `12-5`, `1205` or `12月5日` to `2026-12-05`. Returns undefined for an invalid date.
 * @param today supplies the default year
 */
export function parseTypedDay(typed: string, today: string): string | undefined {
  const parts = typed.trim().split(/\D+/).filter(Boolean)
  const digits = parts.join('')
  const [year, month, day] =
    parts.length === 3
      ? parts
      : parts.length === 2
        ? [today.slice(0, 4), ...parts]
        : digits.length === 8
          ? [digits.slice(0, 4), digits.slice(4, 6), digits.slice(6)]
          : digits.length === 4
            ? [today.slice(0, 4), digits.slice(0, 2), digits.slice(2)]
            : []
  const found = `${year ?? ''}-${padTwo(month ?? '')}-${padTwo(day ?? '')}`
  return year?.length === 4 && isDay(found) ? found : undefined
}

/** Parses `19:30`, `1930`, `19点30`, `930` or `9` to `HH:MM`. Returns undefined for an invalid time. */
export function parseTypedTime(typed: string): string | undefined {
  const parts = typed.trim().split(/\D+/).filter(Boolean)
  const digits = parts.join('')
  const [hour, minute] =
    parts.length > 1 ? parts : digits.length > 2 ? [digits.slice(0, -2), digits.slice(-2)] : digits.length > 0 ? [digits, '00'] : []
  if (hour === undefined || minute === undefined || Number(hour) > 23 || Number(minute) > 59 || hour.length > 2) return undefined
  return `${padTwo(hour)}:${padTwo(minute)}`
}

/** Adds minutes to a time, limited to 00:00–23:59. */
export function timeAfter(time: string, minutes: number): string {
  const [hour = 0, minute = 0] = time.split(':').map(Number)
  const total = Math.min(Math.max(hour * 60 + minute + minutes, 0), 1439)
  return `${padTwo(String(Math.floor(total / 60)))}:${padTwo(String(total % 60))}`
}
