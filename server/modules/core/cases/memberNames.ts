/** Corrected names and merged records of members. Entries never change, so the current ones are kept in `cases.concerned` and applied when a case is read. */
import { createMemberNamesProjection, mergedIdsSql } from '#modules/directory/members'
import { type Context, type MergeRule, sql } from '#platform'
import { getMemberAnswers, type Member } from '#procedures'
import type { EntryRow } from './storage/packed.ts'

export const memberNamesProjection = createMemberNamesProjection('cases', (ctx, members) =>
  ctx.query(sql`
    update cases.concerned c set name = m.name from ${members} m, cases.case k
    where c.county = m.county and c.member_id = m.id and c.name <> m.name and k.county = c.county and k.id = c.case_id and k.closed_on is null`),
)

/** The cases follow in the request, before the duplicate's departure can end them. */
export const namedMemberMergeRules: MergeRule[] = [
  {
    policy: 'block',
    isLive: ({ keptId }) => sql`exists (
      select from cases.case k, cases.concerned o join cases.case other on (other.county, other.id) = (o.county, o.case_id)
      where (k.county, k.id) = (t.county, t.case_id) and o.member_id = ${keptId} and k.closed_on is null and other.closed_on is null
        and (other.id = k.id or (other.procedure, other.about_id) = (k.procedure, k.about_id)))`,
    obstacle: {
      zh: '与保留的一条办理了同一事项，如报名同一培训班、同任培养联系人，请先取消或更换其中之一。',
      en: 'It shares an open matter with the other record, such as a class or a candidate. Cancel or replace one of them first.',
    },
  },
  {
    policy: 'follow',
    phase: 'request',
    describe: (count) => ({ zh: `并入${count}件党务事项。`, en: `Party cases (${count}) are added.` }),
  },
]

/** Returns the entries with corrected member names, and the names that were replaced. */
export async function correctMemberNames(
  ctx: Context,
  { county, id }: { county: string; id: string },
  rows: EntryRow[],
): Promise<{ entries: EntryRow[]; formerNames: string[] }> {
  const entered = rows.flatMap(({ answers }) => getMemberAnswers(answers).map(([, member]) => member))
  if (entered.length === 0) return { entries: rows, formerNames: [] }
  const current = await ctx.query(sql<Member & { mergedIds: string[] }>`
    select member_id, name, ${mergedIdsSql(sql`c.member_id`)} as merged_ids from cases.concerned c where county = ${county} and case_id = ${id}`)
  function correct(member: Member): Member {
    const found = current.find(({ memberId, mergedIds }) => memberId === member.memberId || mergedIds.includes(member.memberId))
    return found === undefined ? member : { memberId: found.memberId, name: found.name }
  }
  return {
    entries: rows.map((row) => {
      const corrected = getMemberAnswers(row.answers).map(([field, member]) => [field, correct(member)] as const)
      return { ...row, answers: { ...row.answers, ...Object.fromEntries(corrected) } }
    }),
    formerNames: entered.filter((member) => correct(member).name !== member.name).map(({ name }) => name),
  }
}
