/** The steps that a case takes when a person whom it depends on has left or died. */
import { say } from './procedure.ts'

/** Spread this into a step, and add `from` and `to`. The label gives no reason, because other organisations read the timeline. */
export const departureOf = (field: string) =>
  ({ words: say('党员已不在册', 'The member is no longer on the roster'), by: 'machine', anytime: true, onDeparture: field }) as const

/** Spread this into a step, and add `from` and `to`. */
export const deathOfApplicant = {
  words: say('申请人已去世', 'The applicant has died'),
  by: 'machine',
  anytime: true,
  onDeath: true,
} as const
