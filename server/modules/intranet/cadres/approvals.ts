/** Two-person approval for file changes. A head approves on 今天, and the change is then made in the officer's name. */
import { holds } from '#contract/roles'
import { type Context, requireApproval, type Node, type Services, sql } from '#platform'
import { listConflictedAccounts } from './file.ts'

type HeadApprovalRequest = Pick<Parameters<typeof requireApproval>[2], 'operation' | 'about' | 'asked' | 'matter' | 'fetched'>

/**
 * Requires approval from a head of the office who is not the subject of these files or a relative. Asks a head above only if the office has
 * no such head.
 * @throws DomainError PROOF_NEEDED, AGREEMENT_NEEDED
 */
export async function requireHeadApproval(
  ctx: Context,
  services: Services,
  office: Node,
  cadreIds: readonly string[],
  request: HeadApprovalRequest,
): Promise<void> {
  const conflicted = await listConflictedAccounts(ctx, office, cadreIds)
  const eligibleHead = await ctx.find(sql`
    select from platform.post where node_id = ${office.id} and role = 'PERSONNEL_HEAD' and account_id <> all(${[ctx.account.id, ...conflicted]}::uuid[])
      and from_day <= platform.today() and coalesce(until_day >= platform.today(), true) limit 1`)
  await requireApproval(ctx, services, {
    ...request,
    needs: eligibleHead === undefined ? 'agree:opening' : 'decide:personnel',
    node: office,
    concerns: conflicted,
  })
}

/** Like `requireHeadApproval`, but a head needs no approval. */
export const requireApprovalUnlessHead: typeof requireHeadApproval = (ctx, ...rest) =>
  holds(ctx.post.role, 'decide:personnel', true) ? Promise.resolve() : requireHeadApproval(ctx, ...rest)

/**
 * Returns a function that checks, by name or member id, whether a person is a head of this office. A head is excluded from their own and
 * their relatives' files.
 */
export async function loadHeadMatcher(ctx: Context, office: Node): Promise<(who: { name: unknown; memberId?: string | null }) => boolean> {
  const heads = await ctx.query(sql<{ name: string; subjectId: string | null }>`
    select a.name, a.subject_id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${office.id} and p.role = 'PERSONNEL_HEAD' and coalesce(p.until_day >= platform.today(), true)`)
  return ({ name, memberId }) => heads.some((head) => head.name === name || (head.subjectId !== null && head.subjectId === memberId))
}
