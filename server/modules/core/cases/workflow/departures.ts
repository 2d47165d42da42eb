/** Takes the `onDeparture` steps of open cases whose member has died, left the party or the province, or been suspended. */
import { isOnRoster } from '#modules/directory/members'
import { addJob, type Context, type Job, type RawBuilder, type Services, sql, type PersonReference, personReference } from '#platform'
import { list } from '#procedures'
import { procedures } from '#procedures/definitions'
import { getProcedureDefinition, readCaseDetail } from '../caseDetail.ts'
import { applyStepForDeparture } from './corrections.ts'

const listDependentProcedures = (formerOnly: boolean) =>
  procedures.flatMap(({ code, steps }) =>
    Object.values(steps).some(({ onDeparture, onlyIfFormer = false }) => onDeparture !== undefined && onlyIfFormer === formerOnly)
      ? [code]
      : [],
  )

/** Separate from `hasDeparted`, which also stops notifications: a removed member must still hear about an appeal. */
const hasMembershipEnded = sql`k.procedure = any(${listDependentProcedures(true)}::text[]) and exists (
  select from members.member m where m.county = c.county and m.id = c.member_id and m.stage = 'FORMER')`

/** SQL: true if case `k` reacts to departures, and its concerned member `c` is on no roster. */
export const hasDeparted = sql`k.procedure = any(${listDependentProcedures(false)}::text[]) and c.member_id is not null and not exists (
  select from members.member m where m.id = c.member_id and ${isOnRoster})`

interface DependentCase {
  county: string
  id: string
  procedure: string
  version: number
  state: string
  field: string
  memberId: string
  isFormer: boolean
}

/** Lists the departure steps that are due. @param filter a condition on case `k` and concerned member `c` */
async function listDueSteps(ctx: Context, filter: RawBuilder<unknown>): Promise<Record<'county' | 'id' | 'step' | 'memberId', string>[]> {
  const rows = await ctx.query(sql<DependentCase>`
    select k.county, k.id, k.procedure, k.version, k.state, c.field, c.member_id, ${hasMembershipEnded} as is_former
    from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id
    where ${filter} and k.closed_on is null and (${hasDeparted} or ${hasMembershipEnded})`)
  return rows.flatMap(({ county, id, procedure, version, state, field, memberId, isFormer }) =>
    Object.entries(getProcedureDefinition(procedure, version).steps)
      .filter(
        ([, { onDeparture, onlyIfFormer = false, from }]) =>
          onDeparture === field && (isFormer || !onlyIfFormer) && list(from).includes(state),
      )
      .map(([step]) => ({ county, id, step, memberId })),
  )
}

async function queueDepartures(ctx: Context, filter: RawBuilder<unknown>): Promise<void> {
  for (const { county, id } of await listDueSteps(ctx, filter)) await addJob(ctx, 'cases.applyDeparture', { county, id })
}

export const namedMemberReference: PersonReference = personReference({
  on: 'left',
  policy: 'end',
  run: (ctx, { subjectIds }) => queueDepartures(ctx, sql`c.member_id = any(${subjectIds}::uuid[])`),
})

/** Nightly job for the cases that no event reports, such as work that is sent back to a member who has left since. */
export const findDeparturesJob: Job = {
  name: 'cases.findDepartures',
  cron: '20 16 * * *',
  work: (ctx) => queueDepartures(ctx, sql`true`),
}

/** Job for one case. It checks again under the lock, because the member may have been replaced or restored. */
export const applyDepartureJob = (services: Services): Job => ({
  name: 'cases.applyDeparture',
  async work(ctx, payload) {
    const { county, id } = payload as { county: string; id: string }
    const isThisCase = sql`k.county = ${county} and k.id = ${id}`
    const detail = await readCaseDetail(ctx, services, isThisCase, true)
    const [due] = await listDueSteps(ctx, isThisCase)
    if (due !== undefined) await applyStepForDeparture(ctx, services, detail, { step: due.step, causeId: due.memberId })
  },
})
