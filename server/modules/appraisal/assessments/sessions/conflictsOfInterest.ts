/**
 * Office staff have a conflict of interest in a session if they belong to its unit, or are or were on its panel. They must not manage that
 * panel.
 */
import { holds, type Permission, roleNames } from '#contract/roles'
import { domainError, type Context, isContributorSql, type RawBuilder, sql } from '#platform'
import { accountBelongsToUnit } from '../findings.ts'
import type { Assessment, Session } from '../read.ts'

/** Returns a path and its ancestors: `a/b/` gives `a/` and `a/b/`. */
const pathsAbove = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))

/**
 * Lists the accounts that run assessments, or hold another permission, at the office or above it.
 * @param which SQL condition on the account `a`
 */
export async function listOrganiserAccounts(
  ctx: Context,
  { path }: Assessment,
  which: RawBuilder<boolean>,
  permission: Permission = 'run:assessment',
): Promise<string[]> {
  const organiserRoles = roleNames.filter((role) => holds(role, permission, true))
  const rows = await ctx.query(sql<{ id: string }>`
    select distinct a.id from organisations.organisation o join platform.post p on p.node_id = o.id join platform.account a on a.id = p.account_id
    where o.path = any(${pathsAbove(path)}::text[]) and p.role = any(${organiserRoles}::text[]) and ${which}`)
  return rows.map(({ id }) => id)
}

/** SQL condition: account `a` has a conflict of interest in the session. */
export function hasInterestInSession(session: Session): RawBuilder<boolean> {
  const seated = sql`array(select account_id from assessments.seat where county = ${session.county} and session_id = ${session.id})`
  return sql<boolean>`(${isContributorSql({ accounts: seated })} or ${accountBelongsToUnit(session)})`
}

export const callerHasInterest = async (ctx: Context, session: Session): Promise<boolean> =>
  (await ctx.find(sql`select from platform.account a where a.id = ${ctx.account.id} and ${hasInterestInSession(session)}`)) !== undefined

/**
 * Checks that the caller may remove an expert from a panel. Experts may always remove themselves.
 * @throws DomainError SAME_PERSON
 */
export async function assertCanRemoveExpert(ctx: Context, session: Session, expertId: string): Promise<void> {
  if (expertId === ctx.account.id || !(await callerHasInterest(ctx, session))) return
  throw domainError(
    'SAME_PERSON',
    `您属于${session.unitName}或其专家组，无权办理专家退出，请由专家本人或其他人员办理。`,
    `You belong to ${session.unitName} or its panel and cannot remove its experts. Ask the expert or a colleague.`,
  )
}
