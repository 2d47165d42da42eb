/** The earlier gathering that a new plan copies its place and times from. */
import { nationalDefault, ruleInteger } from '#rules'
import { momentAt, timeOf } from '../../../../shared/dates.ts'
import type { GatheringRow } from '../meeting/gathering.ts'

/**
 * Finds the latest gathering that was held, or else a planned one. Imported records are skipped, because they have no time of day.
 * @param history newest first
 * @param kinds it must include one of these; any kind if omitted
 */
export function findPrecedent(history: readonly GatheringRow[], kinds?: readonly string[]): GatheringRow | undefined {
  const rows = history.filter(
    ({ state, imported, segments }) =>
      state !== 'CANCELLED' && imported !== true && segments.some(({ kind }) => kinds?.includes(kind) ?? true),
  )
  return rows.find(({ heldOn }) => heldOn !== null) ?? rows[0]
}

/** Adds the precedent's planned length, or the usual one, to a start. Times are `HH:MM`, or empty. */
export function suggestEnd(from: string, precedent: GatheringRow | undefined): string {
  if (from === '') return ''
  const milliseconds = precedent?.plannedEnd
    ? Date.parse(precedent.plannedEnd) - Date.parse(precedent.plannedStart)
    : ruleInteger('RECORD-CHECK', 'usualMinutes', nationalDefault) * 60_000
  return timeOf(new Date(Date.parse(momentAt('2000-01-01', from)) + milliseconds).toISOString())
}
