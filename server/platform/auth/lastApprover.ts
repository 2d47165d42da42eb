/** Keeps an installation able to grant posts: its top needs a security administrator and a second person who approves grants. */
import { holds, type Role } from '#contract/roles'
import type { Post } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import type { Services } from '../module.ts'
import { approverRoles, isAccountInUseSql } from './accountUse.ts'

type ApproverPost = { accountId: string; role: Role }

const countPeople = (posts: readonly ApproverPost[]): number => new Set(posts.map(({ accountId }) => accountId)).size

const isTopApprover = ({ node, role }: Post): boolean => node.parentId === null && approverRoles.includes(role)

/**
 * Lists the other approvers' posts that last at least as long as this one would have. Without SMS, their holders must also have activated
 * their accounts: a code needs two people, and can expire. Locks the posts, so that two of them cannot end at the same time.
 */
async function listOtherApprovers(
  ctx: Context,
  { outgoing, zone }: Services,
  { id, node, until }: Post,
  lastDay: string | null,
): Promise<ApproverPost[]> {
  const needsActivation = zone !== 'intranet' && !(await outgoing.canSend(ctx))
  const posts = await ctx.query(sql<{ id: string; accountId: string; role: Role; canSignIn: boolean }>`
    select id, account_id, role, exists (select from platform.account a where a.id = p.account_id and (a.password_hash is not null
      or exists (select from platform.external_identity e where e.account_id = a.id)
      or exists (select from platform.session s where s.account_id = a.id and s.revoked_at is null))) as can_sign_in
    from platform.post p where node_id = ${node.id} and role = any(${approverRoles}::text[])
      and from_day <= greatest(${lastDay}::date + 1, platform.today()) and (until_day is null or until_day >= ${until}::date) order by id for update`)
  // A separate statement, so that it sees a suspension that committed while this one waited for the lock.
  const suspended = await ctx.query(sql<{ id: string }>`
    select p.id from platform.post p join platform.account a on a.id = p.account_id
    where p.id = any(${posts.map((post) => post.id)}::uuid[]) and not ${isAccountInUseSql(sql`p.role`)}`)
  const usable = posts.filter((post) => !suspended.some((each) => each.id === post.id))
  return usable.filter((post) => post.id !== id && (post.canSignIn || !needsActivation))
}

/** Checks whether fewer than two people at the top could sign in and approve posts if this post ended now. */
export const leavesSoleApprover = async (ctx: Context, services: Services, post: Post): Promise<boolean> =>
  isTopApprover(post) && countPeople(await listOtherApprovers(ctx, services, post, null)) < 2

/**
 * Checks whether no post could be granted any more if this post ended. An APPROVER is also the last if no second person would remain for
 * changes that need `agree:change`.
 * @param lastDay the post's new last day; default: it ends now
 */
export async function isLastApprover(ctx: Context, services: Services, post: Post, lastDay: string | null = null): Promise<boolean> {
  return isTopApprover(post) && isIndispensable(post, await listOtherApprovers(ctx, services, post, lastDay))
}

/** Like `isLastApprover`, for losing all posts of an account at once. */
export async function isLastApproverAccount(ctx: Context, services: Services, accountId: string): Promise<boolean> {
  for (const post of (await services.identity.posts(ctx, accountId)).filter(isTopApprover)) {
    const others = (await listOtherApprovers(ctx, services, post, null)).filter((other) => other.accountId !== accountId)
    if (isIndispensable(post, others)) return true
  }
  return false
}

function isIndispensable(post: Post, others: readonly ApproverPost[]): boolean {
  if (holds(post.role, 'grant:post') && !others.some(({ role }) => holds(role, 'grant:post'))) return true
  return countPeople(post.role === 'APPROVER' ? others.filter(({ role }) => holds(role, 'agree:change')) : others) < 2
}

/** The key of the notification that asks for a successor to a post. */
export const successorNoticeKey = (postId: string): string => `identity.toHandOver:${postId}`
