/** Updates admissions after events in other modules: a meeting is confirmed, the candidate transfers or dies, or the branch is merged. */
import { randomUUID } from 'node:crypto'
import { moveByItself, openWithPast, readCaseDetail, type CaseDetail } from '#modules/core/cases'
import { findNode } from '#modules/directory/organisations'
import { addJob, type Context, type Job, type Projection, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { candidateOf, findOnFile, type OnFile, rowsWhere, wayOf } from './rows.ts'
import { outcomeOf, statesOfMeetings } from './votes.ts'
import { nextOf } from './progress.ts'

/**
 * Queues one job per affected admission, because a job can open a case and a projection cannot. Case steps also trigger it, because the
 * steps before a meeting may be entered after the meeting.
 */
export const followOthers: Projection = {
  name: 'admission.follow',
  listens: [
    'meetings.gathering.confirmed',
    'meetings.gathering.amended',
    'members.member.changed',
    'members.member.transferred',
    'cases.case.moved',
  ],
  async apply(ctx, events) {
    const of = (module: string) => events.filter(({ type }) => type.startsWith(module))
    const places = of('meetings.').map(({ nodeId }) => nodeId)
    const people = of('members.').map(({ subjectId }) => subjectId)
    const moved = of('cases.').flatMap(({ subjectId, data }) => (data['procedure'] === 'admission' ? [subjectId] : []))
    if (places.length + people.length + moved.length === 0) return
    const counties = [...new Set(events.map(({ county }) => county))]
    const rows = await rowsWhere(
      ctx,
      sql`closed_on is null and (member_id = any(${people}::uuid[])
        or (state = any(${statesOfMeetings}::text[]) and (organisation_id = any(${places}::uuid[]) or (county = any(${counties}::text[]) and id = any(${moved}::uuid[])))))`,
    )
    for (const { county, id } of rows) await addJob(ctx, 'admission.follow', { county, id }, { key: `admission.follow ${id}` })
  },
  // A rebuild does not undo steps that were already taken.
  async reset() {},
  refills: true,
}

/** Checks whether the member record no longer matches the case: the person has left, or has a membership that this case did not grant. */
function hasParted(whole: CaseDetail, { stage, membership }: OnFile, today: string): boolean {
  const number = nextOf(wayOf(whole), today)?.number ?? 0
  // A full member's file is archived even if their status changes later.
  if (number === 25) return false
  if (stage === 'FORMER' || stage === 'FULL' || membership === 'TERMINATED') return true
  return (stage === 'PROBATIONARY') !== number > 17
}

/** Closes the case at the old branch and opens a copy with all its steps at the new branch. */
async function moveAlong(ctx: Context, services: Services, whole: CaseDetail, branchId: string): Promise<void> {
  const organisation = await findNode(ctx, branchId)
  await moveByItself(ctx, services, whole, 'moveOn')
  if (organisation === undefined) return
  const answers = { formerBranch: whole.offices.get('branch')?.name ?? '' }
  const arrival = { step: 'arrive', side: 'machine', nodeId: null, accountId: null, byName: null, on: dayOf(ctx.now), answers }
  const rows = [...whole.rows, arrival].map((row) => ({ ...row, id: randomUUID() }))
  await openWithPast(ctx, services, { id: randomUUID(), organisation, procedure: 'admission', rows })
}

/** Reconciles an admission with the current member record and resolutions. Idempotent, because it reads state rather than the event. */
export const follow = (services: Services): Job => ({
  name: 'admission.follow',
  async work(ctx, { county, id }) {
    const whole = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    if (whole.closedOn !== null) return
    const file = await findOnFile(ctx, candidateOf(whole).memberId)
    if (file === undefined) return moveByItself(ctx, services, whole, 'moveOn')
    if (hasParted(whole, file, dayOf(ctx.now))) return moveByItself(ctx, services, whole, 'end')
    if (file.organisationId !== whole.organisationId) return moveAlong(ctx, services, whole, file.organisationId)
    const { decided } = await outcomeOf(ctx, whole)
    if (decided !== undefined) await moveByItself(ctx, services, whole, decided.step)
  },
})
