/** Types and display functions shared by the floating member pages. */
import type { z } from 'zod'
import type { MyFloating as MyFloatingShape, Registration as RegistrationShape } from '#contract/party-life/floating'
import type {
  Credit as CreditShape,
  MonthItem as MonthItemShape,
  Participation as ParticipationShape,
} from '#contract/party-life/participations'

export type MyFloating = z.output<typeof MyFloatingShape>
export type Registration = z.output<typeof RegistrationShape>
export type FloatingDeadline = Registration['clocks'][number]
export type Credit = z.output<typeof CreditShape>
export type MonthItem = z.output<typeof MonthItemShape>
export type Participation = z.output<typeof ParticipationShape>

/** Sorts deadlines: overdue first, then by due date. */
export const sortByUrgency = (clocks: readonly FloatingDeadline[]): FloatingDeadline[] =>
  clocks.toSorted((one, other) => Number(other.late) - Number(one.late) || one.dueOn.localeCompare(other.dueOn))

/** Returns the destination's area name without the free-text place. */
export const areaNameOf = ({ destination: { place }, destinationName }: Registration): string =>
  (place !== '' && destinationName.endsWith(place) ? destinationName.slice(0, -place.length) : destinationName).trim()

/** Returns the translation key suffix for the next step. A short absence gets a letter instead of a pass. */
export const getNextStepKey = ({ state, advice, hasLetter }: Registration) =>
  state !== 'REGISTERED_OUT' || advice.every(({ ruleId }) => ruleId !== 'FLOW-CERTIFICATE') ? state : hasLetter ? 'LETTER' : 'CERTIFICATE'

/** Returns the interpolation values for the next-step message. */
export const getNextStepValues = ({ hostName, branchName, contactName, homeName }: Registration) => ({
  host: hostName,
  branch: branchName === '' ? hostName : branchName,
  contact: contactName === '' ? homeName : contactName,
})
