/** Closure erases the identity number that protected an account on new devices. The roster's number protects the member's next account. */
import { type Context, onBehalfOf, type Services, sql } from '#platform'

/** @param county the member's county. A closure without an audit row of its own is found through the first sign-in that was audited there. */
export async function hasClosedAccount(ctx: Context, memberId: string, county: string): Promise<boolean> {
  const closure = await ctx.find(sql`
    select from platform.audit a where a.county in ('000000', ${county}) and a.subject_id = ${memberId}
      and (a.operation = 'privacy.account.closed' or (a.operation = 'identity.signIn'
        and exists (select from platform.account c where c.id = a.account_id and c.closed_at is not null and c.subject_id is null))) limit 1`)
  return closure !== undefined
}

/** Returns the last four characters of the roster's identity number, if the account's member has closed an earlier account. */
export async function findReturningMemberSuffix(
  ctx: Context,
  { identity, secrets }: Services,
  accountId: string,
): Promise<string | undefined> {
  const { subjectId } = await ctx.get(sql<{ subjectId: string | null }>`select subject_id from platform.account where id = ${accountId}`)
  if (subjectId === null) return undefined
  const county = (await identity.posts(ctx, accountId)).find(({ role }) => role === 'MEMBER')?.node.county ?? '000000'
  if (!(await hasClosedAccount(ctx, subjectId, county))) return undefined
  const member = await ctx.as(onBehalfOf({ id: accountId, subjectId }), (memberCtx) =>
    memberCtx.find(sql<{ sealed: Buffer }>`
      select identity_sealed as sealed from members.member
      where id = ${subjectId} and identity_sealed <> '' and county = any(array(select distinct county from organisations.organisation))`),
  )
  return member && secrets.open(member.sealed).slice(-4)
}
