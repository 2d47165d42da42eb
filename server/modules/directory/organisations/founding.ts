/** Founding dates, which offices often know only to the month or year, or not at all. */
import type { datePrecisions } from '#contract/directory/organisations'

export interface Founding {
  establishedOn: string
  establishedPrecision: (typeof datePrecisions)[number]
}

/** Stored for an unknown founding date. No party organisation is older, so the organisation exists on any day that is queried. */
const earliest = '1921-07-01'

/** @param date YYYY-MM-DD, YYYY-MM or YYYY; null when unknown */
export function toFounding(date: string | null): Founding {
  if (date === null) return { establishedOn: earliest, establishedPrecision: 'UNKNOWN' }
  const establishedPrecision = date.length === 4 ? 'YEAR' : date.length === 7 ? 'MONTH' : 'DAY'
  return { establishedOn: `${date}-01-01`.slice(0, 10), establishedPrecision }
}
