/** The step that a case takes when a member whom it depends on is no longer on any roster. */
import { say } from './procedure.ts'

/** Spread this into a step, and add `from` and `to`. The label gives no reason, because other organisations read the timeline. */
export const departureOf = (field: string) =>
  ({ words: say('党员已不在册', 'The member is no longer on the roster'), by: 'machine', anytime: true, onDeparture: field }) as const
