/**
 * The rollup projection. An event selects the organisations and periods to recount. Only sign-ins, which arrive by the thousand, are added
 * incrementally.
 */
import { getGatheringSummaries, checkInEventType } from '#modules/party-life/meetings'
import { type Context, type Event, type Projection } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { recordHappenings, reindexHappenings } from './activityFeed.ts'
import { isCaseEvent, placesOfCases } from './places.ts'
import { firstRetainedDay, rollupsName } from './records.ts'
import {
  type SignInDelta,
  rebuildRollups,
  moveRekeyedRollups,
  deleteRollupsOf,
  syncSubtreeAncestors,
  recountRollups,
  type OrganisationPeriod,
} from './rollups.ts'

const asIdList = (value: unknown): string[] => (typeof value === 'string' ? [value] : [])

/** Returns the other organisations that an event affects. They are in the same county, except possibly the branch that a member left. */
const relatedOrganisationIds = ({ data }: Event) => [...asIdList(data.from), ...asIdList(data.into), ...asIdList(data.newId)]

/** Events that change an organisation's ancestors. */
const treeEvents = new Set(['created', 'moved', 'changeVoided'].map((name) => `organisations.organisation.${name}`))

/** Events of gatherings that have not started and so affect no count. */
const uncountedEvents = new Set(['planned', 'postponed', 'cancelled', 'notified'].map((step) => `meetings.gathering.${step}`))

/** Events that keep a gathering's date, or give the former one in `formerDay`. Any other event may have changed it. */
const sameDayEvents = new Set(
  ['rollCalled', 'signed', 'confirmed', 'amended', 'voided', 'archived', 'imported', 'importUndone'].map(
    (step) => `meetings.gathering.${step}`,
  ),
)

function monthsSince(ctx: Context, day: string): string[] {
  const months: string[] = []
  for (let month = `${day.slice(0, 7)}-01`; month <= dayOf(ctx.now); month = addMonths(month, 1)) months.push(month.slice(0, 7))
  return months
}

async function findAffectedPeriods(ctx: Context, events: readonly Event[]): Promise<OrganisationPeriod[]> {
  const meetings = events.filter(({ type }) => type.startsWith('meetings.gathering.') && !uncountedEvents.has(type))
  const gatherings = await getGatheringSummaries(
    ctx,
    meetings.map(({ county, subjectId }) => ({ county, gatheringId: subjectId })),
  )
  const first = firstRetainedDay(ctx)
  const days: string[] = []
  for (let day = first; day <= dayOf(ctx.now); day = addDays(day, 1)) days.push(day)
  const found = new Map<string, OrganisationPeriod>()
  const touch = (county: string, organisationId: string, ...periods: string[]) => {
    for (const period of periods) found.set(`${organisationId} ${period}`, { county, organisationId, period })
  }
  // A reopened case may close in another month. Always include its first month, in case the clock was set back.
  for (const { county, organisationId, since } of await placesOfCases(ctx, events))
    touch(county, organisationId, 'now', since.slice(0, 7), ...monthsSince(ctx, since))
  for (const event of events) {
    const { type, county, nodeId, subjectId } = event
    if (type === checkInEventType || uncountedEvents.has(type) || isCaseEvent(event)) continue
    if (type.startsWith('meetings.')) {
      // An undone import has deleted its gathering.
      const heldOn = [gatherings.get(subjectId)?.heldOn ?? event.data.heldOn, event.data.formerDay].filter((day) => typeof day === 'string')
      const periods = sameDayEvents.has(type) ? days.filter((day) => heldOn.includes(day)) : [...days, ...monthsSince(ctx, first)]
      touch(county, nodeId, ...periods, ...heldOn.map((day) => day.slice(0, 7)))
    } else if (type.startsWith('duties.'))
      touch(
        county,
        nodeId,
        ...(event.data.months as string[]),
        ...((event.data.days as string[] | undefined) ?? []).filter((day) => day >= first),
      )
    else {
      // A member may have come from another county.
      const [previousCounty = county] = asIdList(event.data.fromCounty)
      for (const about of [nodeId, ...relatedOrganisationIds(event)])
        touch(about === event.data.from ? previousCounty : county, about, 'now')
    }
  }
  return [...found.values()]
}

/** Counts sign-in events per organisation and day, skipping days older than the daily rows' retention. */
function countSignIns(ctx: Context, events: readonly Event[]): SignInDelta[] {
  const first = firstRetainedDay(ctx)
  const found = new Map<string, SignInDelta>()
  for (const { type, county, nodeId, data } of events) {
    if (type !== checkInEventType || typeof data.heldOn !== 'string' || data.heldOn < first) continue
    const key = `${nodeId} ${data.heldOn}`
    const { signIns } = found.get(key) ?? { signIns: 0 }
    found.set(key, { county, organisationId: nodeId, period: data.heldOn, signIns: signIns + 1 })
  }
  return [...found.values()]
}

export const rollupsProjection: Projection = {
  name: rollupsName,
  listens: [
    'meetings.gathering.',
    checkInEventType,
    'members.member.',
    'organisations.organisation.',
    'duties.organisation.recomputed',
    'cases.',
    'ratings.',
  ],
  async apply(ctx, events) {
    await moveRekeyedRollups(
      ctx,
      events.flatMap(({ nodeId, path, data }) => asIdList(data.oldCounty).map((oldCounty) => ({ id: nodeId, path, oldCounty }))),
    )
    await deleteRollupsOf(
      ctx,
      events.flatMap(({ type, nodeId }) => (type === 'organisations.organisation.removed' ? [nodeId] : [])),
    )
    const placed = events.flatMap(({ type, nodeId }) => (treeEvents.has(type) ? [nodeId] : []))
    if (placed.length > 0) await reindexHappenings(ctx, await syncSubtreeAncestors(ctx, placed))
    await recountRollups(ctx, await findAffectedPeriods(ctx, events), countSignIns(ctx, events))
    await recordHappenings(ctx, events)
  },
  reset: rebuildRollups,
  refills: true,
}
