/** What happens to the open cases of a person who has died: a step marked `onDeath` ends them, and otherwise their office decides. */
import {
  type Context,
  type Death,
  notify,
  type PersonReference,
  personReference,
  type RawBuilder,
  type Services,
  sql,
  addJob,
  type Job,
} from '#platform'
import { list, getCaseState } from '#procedures'
import { procedures } from '#procedures/definitions'
import { type CaseDetail, readCaseDetail } from '../caseDetail.ts'
import { applyStepForDeparture } from './corrections.ts'
import { confidentialCodes } from './mergers.ts'
import { isActiveHandler } from './recipients.ts'
import { isLivingPerson } from '../deathWarnings.ts'

/** The procedures that cannot go on without their applicant. */
const endingCodes: string[] = procedures.flatMap(({ code, steps }) =>
  Object.values(steps).some(({ onDeath }) => onDeath === true) ? [code] : [],
)

/** The fields that name the member whom a case is about. A case goes on without other named members, such as a contact. */
const subjectFields = ['member', ...procedures.flatMap(({ steps }) => Object.values(steps).flatMap(({ onDeparture }) => onDeparture ?? []))]

const selectCasesNaming = ({ identityHash }: Death) => sql`
  select c.county, c.case_id from cases.concerned c where c.identity_hash = ${identityHash} and ${isLivingPerson}`

/** SQL: is case `t` for this person? It is for the people whom it names, and for its applicant only if it names none. */
export const isForDeceasedSql = (death: Death): RawBuilder<boolean> => sql`(t.county, t.id) in (${selectCasesNaming(death)}
  union select k.county, k.id from cases.case k where k.applicant_id = any(${death.ids}::uuid[])
    and not exists (select from cases.concerned c where c.county = k.county and c.case_id = k.id))`

/** SQL: does case `t` name this person, have them as its applicant, or wait for them? */
const involvesDeceasedSql = (death: Death): RawBuilder<boolean> => sql`(t.county, t.id) in (${selectCasesNaming(death)}
  union select county, case_id from cases.concerned where member_id = any(${death.ids}::uuid[]) and field = any(${subjectFields}::text[])
  union select county, id from cases.case where applicant_id = any(${death.ids}::uuid[])
  union select county, case_id from cases.turn where person_id = any(${death.ids}::uuid[]) and done_on is null)`

/** Takes a case's `onDeath` step, if its state has one, and tells the offices that were working on it. */
async function endCase(ctx: Context, services: Services, detail: CaseDetail, deathId: string): Promise<void> {
  const { county, id, number, life, defined } = detail
  const [step] =
    Object.entries(defined.steps).find(([, { onDeath, from }]) => onDeath === true && list(from).includes(getCaseState(life))) ?? []
  if (step === undefined) return
  const handlers = await ctx.query(sql<{ accountId: string; nodeId: string }>`
    select distinct on (p.account_id) p.account_id, p.node_id from cases.turn t join platform.post p on p.node_id = t.node_id
    where t.county = ${county} and t.case_id = ${id} and t.done_on is null and ${isActiveHandler}`)
  await applyStepForDeparture(ctx, services, detail, { step, causeId: deathId })
  const [{ zh, en }, suffix] = [defined.words, number.slice(-4)]
  await notify(
    ctx,
    handlers.map(({ accountId, nodeId }) => ({
      accountId,
      kind: 'cases.moved',
      title: { zh: `${zh}（尾号${suffix}）：申请人已去世`, en: `${en} (…${suffix}): the applicant has died` },
      body: { zh: '该事项已终止，请勿继续办理。', en: 'It has been stopped. Do not continue with it.' },
      because: { zh: '本单位正在办理该事项。', en: 'Your office was handling this case.' },
      href: `/cases/${id}?of=${nodeId}`,
      once: `cases.died:${id}`,
    })),
  )
}

/** Checks whether the death for which `addJobsAfterDeath` queued this job has been withdrawn since. An earlier release's job names none. */
export const isDeathWithdrawn = async (ctx: Context, { deathId }: Record<string, unknown>): Promise<boolean> =>
  deathId !== undefined && (await ctx.find(sql`select from persons.death where id = ${deathId}`)) === undefined

export const applyDeathJob = (services: Services): Job => ({
  name: 'cases.applyDeath',
  async work(ctx, payload) {
    const { county, id, deathId = id } = payload as { county: string; id: string; deathId?: string }
    if (await isDeathWithdrawn(ctx, payload)) return
    await endCase(ctx, services, await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true), deathId)
  },
})

/**
 * Adds a job for each of a dead person's cases. One that was opened after the death was recorded gets none: its office has seen the warning.
 * @param isAffected SQL condition on case `t`
 */
export async function addJobsAfterDeath(
  ctx: Context,
  job: string,
  isAffected: RawBuilder<boolean>,
  { id, recordedOn }: Death,
): Promise<void> {
  const cases = await ctx.query(
    sql<{ county: string; id: string }>`select county, id from cases.case t where ${isAffected} and opened_on <= ${recordedOn}`,
  )
  for (const key of cases) await addJob(ctx, job, { ...key, deathId: id })
}

export const applicantReference: PersonReference = personReference(
  {
    on: 'died',
    policy: 'end',
    pointsAt: isForDeceasedSql,
    isLive: sql`t.closed_on is null and t.procedure = any(${endingCodes}::text[])`,
    run: (ctx, isAffected, death) => addJobsAfterDeath(ctx, 'cases.applyDeath', isAffected, death),
  },
  {
    on: 'died',
    policy: 'ask',
    pointsAt: involvesDeceasedSql,
    isLive: sql`t.closed_on is null and t.procedure <> all(${confidentialCodes}::text[])`,
    handlerIds: sql`coalesce(
      (select array_agg(node_id) from cases.turn where county = t.county and case_id = t.id and done_on is null and node_id is not null),
      array[t.received_by])`,
    may: 'take:case',
    name: sql`t.number`,
    task: ({ id, name, nodeId }) => ({
      title: { zh: `办件（尾号${name.slice(-4)}）的当事人已登记去世`, en: `A person in case …${name.slice(-4)} is on record as deceased` },
      note: { zh: '请核实，并决定终止还是继续办理。', en: 'Check this, and decide whether the case stops or goes on.' },
      act: { zh: '去处理', en: 'Handle' },
      href: `/cases/${id}?of=${nodeId}`,
    }),
  },
)
