/** Validates commands with the rules shared with the server. It runs before queueing, while the user can still correct the input. */
import { putHomeVisit } from '#contract/party-life/exemptions'
import { registerMyself } from '#contract/party-life/floating'
import { putGathering } from '#contract/party-life/meetings'
import type { BodyIn, Operation } from '#contract/operation'
import { putRecord } from '#contract/party-life/record'
import {
  dayOf,
  validateDepartureDates,
  nationalDefault,
  validateRecordBasics,
  type Violation,
  validateGatheringPlan,
  validateAgainstRoster,
  validateVisitDate,
} from '#rules'
import { withPlanDefaults, withRecordDefaults } from './defaults.ts'
import type { GatheringDetail } from './predict.ts'

interface ValidationContext {
  /** The current time by the server's clock. */
  now: Date
  /** The command's gathering. Set only when offline, when the phone's copy is the best available. */
  whole: GatheringDetail | undefined
}

const checks: Readonly<Record<string, (body: unknown, context: ValidationContext) => Violation | undefined>> = {
  [putGathering.id]: (body) => validateGatheringPlan(withPlanDefaults(body as BodyIn<typeof putGathering>)),
  [putRecord.id]: (body, { now, whole }) => {
    const record = withRecordDefaults(body as BodyIn<typeof putRecord>)
    // If the date has changed, the server uses that day's roster, which the phone does not have.
    const sameDay = whole !== undefined && dayOf(new Date(record.actualStart)) === dayOf(new Date(whole.actualStart ?? whole.plannedStart))
    return (
      validateRecordBasics(record, now, whole?.county ?? nationalDefault.at) ??
      (sameDay ? validateAgainstRoster(record, whole.roster) : undefined)
    )
  },
  [registerMyself.id]: (body) => validateDepartureDates(body as BodyIn<typeof registerMyself>),
  [putHomeVisit.id]: (body, { now }) => validateVisitDate(body as BodyIn<typeof putHomeVisit>, dayOf(now)),
}

/** Returns the first violation in a command's body, or undefined if none is found. */
export const validateCommand = (operation: Pick<Operation, 'id'>, body: unknown, context: ValidationContext): Violation | undefined =>
  checks[operation.id]?.(body, context)
