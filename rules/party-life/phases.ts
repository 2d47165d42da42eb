/**
 * Maps gathering states to lifecycle phases. Use these predicates instead of listing states, so that a new state is classified only here.
 */
const phases = {
  PLANNED: 'AHEAD',
  NOTIFIED: 'AHEAD',
  POSTPONED: 'AHEAD',
  IN_PROGRESS: 'GOING',
  DRAFT_MINUTES: 'GOING',
  CONFIRMED: 'SETTLED',
  ARCHIVED: 'SETTLED',
  CANCELLED: 'CALLED_OFF',
} as const

export type GatheringState = keyof typeof phases

const isInPhase = (state: string, ...among: string[]) => among.includes((phases as Record<string, string>)[state] ?? '')

/** Not started: the plan may still change. */
export const isGatheringUpcoming = (state: string): boolean => isInPhase(state, 'AHEAD')
/** Started but not confirmed: attendance and the record may still be edited. */
export const isGatheringUnderway = (state: string): boolean => isInPhase(state, 'GOING')
/** Confirmed or archived: the gathering counts, and can be changed only by a visible amendment. */
export const isGatheringConfirmed = (state: string): boolean => isInPhase(state, 'SETTLED')
/** Confirmed, archived or cancelled: no work remains. */
export const isGatheringFinished = (state: string): boolean => isInPhase(state, 'SETTLED', 'CALLED_OFF')
