/** Finds the cases of a person: as the applicant, or as a named member. */
import type { listMyCases } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { type Context, type RawBuilder, type Services, sql } from '#platform'
import type { Answers } from '#procedures'
import { type Keys, type CaseListRow, columns, type ActsForSide, serializeCaseRows, loadListedAnswers } from './list.ts'

/** Returns the ids by which cases refer to the caller: the person id and the member id. */
const callerIds = ({ account: { personId, subjectId } }: Context): string[] => [personId, subjectId].filter((id) => id !== null)

/** SQL: true if the caller is the applicant of case `k` or is named in it. */
export const isOwnCase = (ctx: Context): RawBuilder<boolean> =>
  sql<boolean>`exists (select from cases.turn t where t.county = k.county and t.case_id = k.id and t.person_id = any(${callerIds(ctx)}::uuid[]))`

/** Lists the cases in which the caller is the applicant or is named, newest first. */
export async function listOwnCases(ctx: Context, services: Keys): Promise<ReturnsOf<typeof listMyCases>> {
  const rows = await ctx.query(sql<CaseListRow>`
    select ${columns}, k.due_on as due, '' as key from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
    where t.person_id = any(${callerIds(ctx)}::uuid[]) and t.first order by k.opened_on desc, k.id desc limit 200`)
  const { subjectId } = ctx.account
  const actsFor: ActsForSide = (side, member) => side === 'applicant' || (member !== undefined && member === subjectId)
  return { items: await serializeCaseRows(ctx, services, rows, actsFor) }
}

/**
 * Loads the listed answers of the cases that have this procedure, are in one of these states and name these members. Omits cases that the
 * caller may not read.
 */
export async function listMemberCaseAnswers(
  ctx: Context,
  services: Keys,
  { procedure, states, extraFields }: { procedure: string; states: readonly string[]; extraFields?: readonly string[] },
  memberIds: readonly string[],
): Promise<{ id: string; memberId: string; said: Answers }[]> {
  const rows = await ctx.query(sql<{ id: string; memberId: string; county: string; procedure: string; version: number }>`
    select k.id, t.person_id as "memberId", k.county, k.procedure, k.version from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
    where t.person_id = any(${memberIds}::uuid[]) and t.first and k.procedure = ${procedure} and k.state = any(${states}::text[])`)
  const answers = await loadListedAnswers(ctx, services, rows, extraFields)
  return rows.flatMap(({ id, memberId }) => (answers.has(id) ? [{ id, memberId, said: answers.get(id) ?? {} }] : []))
}

/** Returns the ids of the caller's 20 newest open cases. */
export async function listOwnOpenCaseIds(ctx: Context): Promise<string[]> {
  const rows = await ctx.query(sql<{ id: string }>`
    select k.id from cases.turn t join cases.case k on k.county = t.county and k.id = t.case_id
    where t.person_id = any(${callerIds(ctx)}::uuid[]) and t.first and k.closed_on is null order by k.opened_on desc, k.id desc limit 20`)
  return rows.map(({ id }) => id)
}

/**
 * Returns the last four characters of the identity numbers in a person's applications. An attacker who has only the person's phone does not
 * know them.
 */
export async function listIdentitySuffixes(ctx: Context, { secrets }: Pick<Services, 'secrets'>, personId: string): Promise<string[]> {
  const rows = await ctx.query(sql<{ sealed: Buffer }>`
    select c.identity_sealed as sealed from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id and c.identity_sealed is not null
    where k.applicant_id = ${personId} order by k.opened_on desc limit 50`)
  return rows.map(({ sealed }) => secrets.open(sealed).slice(-4))
}
