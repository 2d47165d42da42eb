/** What this phone already knows the platform will refuse, by the rules that both ask. Said before anything is written down, while it can be put right. */
import { putHomeVisit } from '#contract/party-life/exemptions'
import { registerMyself } from '#contract/party-life/floating'
import { putGathering } from '#contract/party-life/meetings'
import type { BodyIn, Operation } from '#contract/operation'
import { putRecord } from '#contract/party-life/record'
import { dayOf, departureAmiss, nationalDefault, heldAmiss, type Violation, planAmiss, rollAmiss, visitAmiss } from '#rules'
import { planIn, recordIn } from './defaults.ts'
import type { Whole } from './predict.ts'

interface Known {
  /** By the platform's clock. */
  now: Date
  /** The gathering it is about, where this phone knows it as well as anybody can now: out of range. */
  whole: Whole | undefined
}

const checks: Readonly<Record<string, (body: unknown, known: Known) => Violation | undefined>> = {
  [putGathering.id]: (body) => planAmiss(planIn(body as BodyIn<typeof putGathering>)),
  [putRecord.id]: (body, { now, whole }) => {
    const record = recordIn(body as BodyIn<typeof putRecord>)
    // Held on another day than this phone knows, it has the roll of that day.
    const sameDay = whole !== undefined && dayOf(new Date(record.actualStart)) === dayOf(new Date(whole.actualStart ?? whole.plannedStart))
    return heldAmiss(record, now, whole?.county ?? nationalDefault.at) ?? (sameDay ? rollAmiss(record, whole.roster) : undefined)
  },
  [registerMyself.id]: (body) => departureAmiss(body as BodyIn<typeof registerMyself>),
  [putHomeVisit.id]: (body, { now }) => visitAmiss(body as BodyIn<typeof putHomeVisit>, dayOf(now)),
}

/** What does not fit in the body of an act; undefined when the platform may take it. */
export const amissIn = (operation: Pick<Operation, 'id'>, body: unknown, known: Known): Violation | undefined =>
  checks[operation.id]?.(body, known)
