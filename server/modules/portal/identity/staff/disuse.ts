/** Suspends the staff posts of accounts that have not been used for the policy's number of days. */
import {
  type Context,
  forEachItem,
  findSignInPolicy,
  isCurrentPostSql,
  isStaffPostSql,
  type Job,
  lastUsedOnSql,
  type Services,
  sql,
  suspendAccount,
  isUsablePostSql,
} from '#platform'

/** A new staff post or a resumption restarts the period. Longest unused first, so that the most recent administrators are the ones spared. */
export const listUnusedAccounts = (ctx: Context, days: number): Promise<{ id: string }[]> =>
  ctx.query(sql<{ id: string }>`
    with staff as (
      select p.account_id, max(greatest(p.from_day, (p.granted_at at time zone 'Asia/Shanghai')::date)) as appointed_on
      from platform.post p where ${isStaffPostSql} and ${isCurrentPostSql} group by p.account_id)
    select a.id from staff join platform.account a on a.id = staff.account_id
    where a.suspended_at is null and a.closed_at is null
      and greatest(${lastUsedOnSql}, a.resumed_on, staff.appointed_on) < platform.today() - ${days}::int
    order by ${lastUsedOnSql} nulls first, a.id`)

/** Only a security administrator resumes an account, and the top organisation's last auditor must not depend on the person they audit. */
async function isLastAuditor(ctx: Context, { identity }: Services, accountId: string): Promise<boolean> {
  const post = (await identity.posts(ctx, accountId)).find(({ role, node }) => role === 'AUDITOR' && node.parentId === null)
  if (post === undefined) return false
  const others = await ctx.query(sql`
    select from platform.post p
    where p.node_id = ${post.node.id} and p.role = 'AUDITOR' and ${isUsablePostSql} and p.account_id <> ${accountId}`)
  return others.length === 0
}

export const disuseJob = (services: Services): Job => ({
  name: 'identity.suspendUnused',
  // 03:20 in Asia/Shanghai.
  cron: '20 19 * * *',
  async steps(within) {
    const policy = await within(findSignInPolicy)
    if (policy?.enabled !== true || policy.disuseDays === null) return
    const { disuseDays } = policy
    const accounts = await within((ctx) => listUnusedAccounts(ctx, disuseDays))
    await forEachItem(within, accounts, ({ id }) =>
      within(async (ctx) => {
        if (await isLastAuditor(ctx, services, id)) return
        await suspendAccount(ctx, services, id, { cause: 'DISUSE', reason: `超过${disuseDays}天未使用` })
      }),
    )
  },
})
