/** Keeps an installation able to grant posts: its top needs a security administrator and a second person who approves grants. */
import { holds, type Role, roleNames } from '#contract/roles'
import type { Post } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'

const approverRoles = roleNames.filter((role) => holds(role, 'agree:post'))

/**
 * Checks whether no post could be granted any more if this post ended. Other posts count only if they last at least as long as this one
 * would have. Locks the approvers' posts, so that two of them cannot end at the same time.
 * @param lastDay the post's new last day; default: it ends now
 */
export async function isLastApprover(ctx: Context, { id, role, node, until }: Post, lastDay: string | null = null): Promise<boolean> {
  if (node.parentId !== null || !approverRoles.includes(role)) return false
  const posts = await ctx.query(sql<{ id: string; accountId: string; role: Role }>`
    select id, account_id, role from platform.post where node_id = ${node.id} and role = any(${approverRoles}::text[])
      and from_day <= greatest(${lastDay}::date + 1, platform.today()) and (until_day is null or until_day >= ${until}::date) order by id for update`)
  const others = posts.filter((post) => post.id !== id)
  if (holds(role, 'grant:post') && !others.some((post) => holds(post.role, 'grant:post'))) return true
  return new Set(others.map(({ accountId }) => accountId)).size < 2
}

/** The key of the notification that asks for a successor to a post. */
export const successorNoticeKey = (postId: string): string => `identity.toHandOver:${postId}`
