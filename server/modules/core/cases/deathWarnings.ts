/** Tells an office that a person in its case is on record as dead. */
import { numberInParts } from '#contract/core/cases'
import { selectDeathIds } from '#modules/directory/persons'
import { type Context, type LocalizedText, sql } from '#platform'
import { getPersonAnswers, getMemberAnswers } from '#procedures'
import type { CaseDetail } from './caseDetail.ts'

/** SQL: concerned person `c` is expected to be alive. The field `deceased` names a dead person on purpose. */
export const isLivingPerson = sql`c.field <> 'deceased'`

/** Words a recorded death. @param numbers those of the cases that state it; a death on the roster has none */
export const describeDeath = (numbers: readonly string[], who: LocalizedText = { zh: '申请人', en: 'The applicant' }): LocalizedText =>
  numbers.length === 0
    ? { zh: `${who.zh}已登记去世`, en: `${who.en} is on record as deceased` }
    : { zh: `${who.zh}已有身后事办理记录（${numbers.join('、')}）`, en: `${who.en} is on record as deceased (${numbers.join(', ')})` }

/** The fields that name the person for whom an application is made. */
const applicantFields = ['applicant', 'person']

/** Warns an office of the dead people in a case. An applicant can enter any identity number, and so must not see these. */
export async function listDeathWarnings(ctx: Context, { county, id, applicantId, life }: CaseDetail): Promise<LocalizedText[]> {
  const people = [...getPersonAnswers(life.answers), ...getMemberAnswers(life.answers)]
  if (applicantId === null && people.length === 0) return []
  const deaths = await ctx.query(sql<{ field: string | null; number: string | null }>`
    select who.field, k.number from (
      select c.field, c.identity_hash, c.member_id as id from cases.concerned c where c.county = ${county} and c.case_id = ${id} and ${isLivingPerson}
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
