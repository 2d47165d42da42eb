/** 届: when a committee sat. */
import { addDays } from '../dates.ts'
import { forever } from '../party-life/duties.ts'
import { committeeRoles } from './findings.ts'
import type { Span } from '../periods.ts'
/**
 * When a committee sat, from the seats of one term after another. An expired committee stays in office until the next; before the first term on record
 * sat the one before it, unless it was the first of all.
 */
export function committeesOf(
  terms: readonly { seq?: number; startOn: string; seats: readonly { role: string; from: string; until: string | null }[] }[],
): Span[] {
  const inOrder = [...terms].sort((a, b) => (a.startOn < b.startOn ? -1 : 1))
  return inOrder.flatMap(({ seq = 1, seats }, i) => {
    const members = seats.filter(({ role }) => committeeRoles.includes(role))
    if (members.length === 0) return []
    const next = inOrder[i + 1]
    const last = next === undefined ? null : addDays(next.startOn, -1)
    const from = i === 0 && seq > 1 ? '0001-01-01' : members.reduce((first, seat) => (seat.from < first ? seat.from : first), forever)
    const until = members.reduce<string | null>((latest, seat) => later(latest, seat.until), '')
    const ends = until === null || (last !== null && last < until) ? last : until
    return [{ from, until: ends }]
  })
}

/** The later of two last days; none is the latest. */
const later = (a: string | null, b: string | null) => (a === null || b === null ? null : a > b ? a : b)
