import type { GatheringRecord } from './record.ts'

/** Symbols beside the state labels: ○ planned, ◐ in progress or unconfirmed, ● done, × not held. */
export const stateSymbols: Record<GatheringRecord['state'], string> = {
  PLANNED: '○',
  NOTIFIED: '○',
  IN_PROGRESS: '◐',
  DRAFT_MINUTES: '◐',
  CONFIRMED: '●',
  ARCHIVED: '●',
  CANCELLED: '×',
  POSTPONED: '×',
}
