/** What happens to the open cases of a person who has died: a step marked `onDeath` ends them, and otherwise their office decides. */
import { numberInParts } from '#contract/core/cases'
import { selectDeathIds } from '#modules/directory/persons'
import {
  type Context,
  type Death,
  type LocalizedText,
  notify,
  type PersonReference,
  personReference,
  type RawBuilder,
  type Services,
  sql,
} from '#platform'
import { getPersonAnswers, list, getCaseState } from '#procedures'
import { procedures } from '#procedures/definitions'
import { type CaseDetail, readCaseDetail } from '../caseDetail.ts'
import { applyAutomaticStep } from './applyStep.ts'
import { confidentialCodes } from './mergers.ts'
import { isActiveHandler } from './recipients.ts'

const endingCodes = procedures.flatMap(({ code, steps }) => (Object.values(steps).some(({ onDeath }) => onDeath === true) ? [code] : []))

/** The field `deceased` names the dead person on purpose. */
const isLivingPerson = sql`c.field <> 'deceased'`

const selectCasesNaming = ({ identityHash }: Death) => sql`
  select c.county, c.case_id from cases.concerned c where c.identity_hash = ${identityHash} and ${isLivingPerson}`

/** SQL: is case `t` for this person? It is for the people whom it names, and for its applicant only if it names none. */
export const isForDeceasedSql = (death: Death): RawBuilder<boolean> => sql`(t.county, t.id) in (${selectCasesNaming(death)}
  union select k.county, k.id from cases.case k where k.applicant_id = any(${death.ids}::uuid[])
    and not exists (select from cases.concerned c where c.county = k.county and c.case_id = k.id))`

/** SQL: does case `t` name this person, have them as its applicant, or wait for them? */
const involvesDeceasedSql = (death: Death): RawBuilder<boolean> => sql`(t.county, t.id) in (${selectCasesNaming(death)}
  union select county, id from cases.case where applicant_id = any(${death.ids}::uuid[])
  union select county, case_id from cases.turn where person_id = any(${death.ids}::uuid[]) and done_on is null)`

/** Takes a case's `onDeath` step, if its state has one, and tells the offices that were working on it. */
async function endCase(ctx: Context, services: Services, detail: CaseDetail): Promise<void> {
  const { county, id, number, life, defined } = detail
  const [step] =
    Object.entries(defined.steps).find(([, { onDeath, from }]) => onDeath === true && list(from).includes(getCaseState(life))) ?? []
  if (step === undefined) return
  const handlers = await ctx.query(sql<{ accountId: string; nodeId: string }>`
    select distinct on (p.account_id) p.account_id, p.node_id from cases.turn t join platform.post p on p.node_id = t.node_id
    where t.county = ${county} and t.case_id = ${id} and t.done_on is null and ${isActiveHandler}`)
  await applyAutomaticStep(ctx, services, detail, step)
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

/** A case that was opened after the death was recorded is not ended: its office has seen the warning. */
export const applicantReference: PersonReference = personReference(
  {
    on: 'died',
    policy: 'end',
    pointsAt: isForDeceasedSql,
    isLive: sql`t.closed_on is null and t.procedure = any(${endingCodes}::text[])`,
    async run(ctx, services, isAffected, { recordedOn }) {
      const cases = await ctx.query(sql<{ county: string; id: string }>`
        select county, id from cases.case t where ${isAffected} and opened_on <= ${recordedOn} order by 1, 2`)
      for (const { county, id } of cases)
        await endCase(ctx, services, await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true))
    },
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

/** Words a recorded death. @param numbers those of the cases that state it; a death on the roster has none */
export const describeDeath = (numbers: readonly string[], who: LocalizedText = { zh: '申请人', en: 'The applicant' }): LocalizedText =>
  numbers.length === 0
    ? { zh: `${who.zh}已登记去世`, en: `${who.en} is on record as deceased` }
    : { zh: `${who.zh}已有身后事办理记录（${numbers.join('、')}）`, en: `${who.en} is on record as deceased (${numbers.join(', ')})` }

/** The fields that name the person for whom an application is made. */
const applicantFields = ['applicant', 'person']

/** Warns an office of the dead people in a case. An applicant can enter any identity number, and so must not see these. */
export async function listDeathWarnings(ctx: Context, { county, id, applicantId, life }: CaseDetail): Promise<LocalizedText[]> {
  const people = getPersonAnswers(life.answers)
  if (applicantId === null && people.length === 0) return []
  const deaths = await ctx.query(sql<{ field: string | null; number: string | null }>`
    select who.field, k.number from (
      select c.field, c.identity_hash, null::uuid as id from cases.concerned c where c.county = ${county} and c.case_id = ${id} and ${isLivingPerson}
      union all select null, null, ${applicantId}::uuid) who
    cross join lateral (${selectDeathIds({ hashes: sql`array[who.identity_hash]`, ids: sql`array[who.id]` })}) d
    left join cases.case k on k.id = d.id order by k.opened_on, k.number`)
  const nameOf = (field: string | null) => people.find(([key]) => key === field && !applicantFields.includes(key))?.[1].name
  return [...Map.groupBy(deaths, ({ field }) => nameOf(field))].map(([name, rows]) =>
    describeDeath(
      [...new Set(rows.flatMap(({ number }) => (number === null ? [] : [numberInParts(number)])))],
      name === undefined ? undefined : { zh: name, en: name },
    ),
  )
}
