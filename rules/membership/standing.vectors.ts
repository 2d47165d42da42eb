/**
 * Test vectors for suspension and removal, derived from 党员教育管理工作条例 Art.24 and 党章 Art.9. Dates clamp to the end of a shorter
 * month.
 */
import { earliestRemovalDay, earliestSuspensionDay } from '../deadlines.ts'
import { abroadSuspensionFrom, droppedOutFrom } from './standing.ts'

const firstDays = {
  SUSPENDED_LOST: earliestSuspensionDay,
  REMOVED_LOST: earliestRemovalDay,
  SUSPENDED_STUDY: abroadSuspensionFrom,
  REMOVED_IDLE: droppedOutFrom,
}

/** The decision, the start of its waiting period, and the first day on which it is allowed. */
export const standingVectors: readonly (readonly [what: keyof typeof firstDays, since: string, first: string])[] = [
  // Six months.
  ['SUSPENDED_LOST', '2026-01-15', '2026-07-15'],
  ['SUSPENDED_LOST', '2026-08-31', '2027-02-28'],
  ['SUSPENDED_LOST', '2027-08-31', '2028-02-29'],
  ['SUSPENDED_LOST', '2026-12-31', '2027-06-30'],
  ['SUSPENDED_LOST', '2028-02-29', '2028-08-29'],
  // Two years from the decision.
  ['REMOVED_LOST', '2026-08-01', '2028-08-01'],
  ['REMOVED_LOST', '2028-02-29', '2030-02-28'],
  ['REMOVED_LOST', '2026-02-28', '2028-02-28'],
  // Five years.
  ['SUSPENDED_STUDY', '2021-09-01', '2026-09-01'],
  ['SUSPENDED_STUDY', '2024-02-29', '2029-02-28'],
  // Six months.
  ['REMOVED_IDLE', '2026-03-31', '2026-09-30'],
  ['REMOVED_IDLE', '2026-07-01', '2027-01-01'],
]

export const earliestDecisionDay = (what: keyof typeof firstDays, since: string, at: string): string => firstDays[what](since, at).day
