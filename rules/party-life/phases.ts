/** In which part of its life a gathering is. Everything that asks this asks here, so that a new state is given its place once. */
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

const isIn = (state: string, ...among: string[]) => among.includes((phases as Record<string, string>)[state] ?? '')

/** Not begun: the plan may still change. */
export const isAhead = (state: string): boolean => isIn(state, 'AHEAD')
/** Begun and not confirmed: roll and record may still be written. */
export const isGoing = (state: string): boolean => isIn(state, 'GOING')
/** Confirmed: it counts, and is only corrected in sight. */
export const isSettled = (state: string): boolean => isIn(state, 'SETTLED')
/** Nothing more is to be done with it. */
export const isOver = (state: string): boolean => isIn(state, 'SETTLED', 'CALLED_OFF')
