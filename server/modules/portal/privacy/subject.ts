/** The data subject: an account, with its member and person records. */
import { isOffice, type Role } from '#contract/roles'
import { type Context, onBehalfOf, sql } from '#platform'
import { type DataRule, dataRules } from './dataRules.ts'

export interface DataSubject {
  accountId: string
  memberId: string | null
  personId: string | null
  isDeceased: boolean
  /** Has ever held an office. */
  isStaff: boolean
  /** Holds an office now, or has been granted one that starts later. */
  holdsOffice: boolean
}

/** @throws DomainError NOT_FOUND */
export async function getSubject(ctx: Context, accountId: string): Promise<DataSubject> {
  const ids = await ctx.get(sql<Pick<DataSubject, 'memberId' | 'personId' | 'isDeceased'>>`
    select subject_id as member_id, person_id, is_deceased from platform.account where id = ${accountId}`)
  const posts = await ctx.query(sql<{ role: Role; hasEnded: boolean }>`
    select role, coalesce(until_day < platform.today(), false) as has_ended from platform.post where account_id = ${accountId}`)
  const offices = posts.filter(({ role }) => isOffice(role))
  return { accountId, ...ids, isStaff: offices.length > 0, holdsOffice: offices.some(({ hasEnded }) => !hasEnded) }
}

/** Lists the rules that concern this person. */
export const listRulesFor = ({ memberId, isStaff, isDeceased }: DataSubject): DataRule[] =>
  dataRules.filter(({ only }) => only === undefined || { members: memberId !== null, staff: isStaff, deceased: isDeceased }[only])

/** Runs `work` with row-level access to the subject's own records. The audit still names the caller, if there is one. */
export function withSubjectAccess<T>(ctx: Context, { memberId, personId }: DataSubject, work: (ctx: Context) => Promise<T>): Promise<T> {
  const { account, post } = ctx.caller
  return account === null ? work(ctx) : ctx.as(onBehalfOf({ ...account, subjectId: memberId, personId }, post), work)
}
