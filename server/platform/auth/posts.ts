/** Lists, ends and moves the posts (role assignments) of many accounts at once. */
import type { Role } from '#contract/roles'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { isCurrentPostSql, isUsablePostSql } from './accountUse.ts'

/** SQL: ends a post immediately. The last day is inclusive, so it is set to yesterday. */
export const endPostSql = sql`until_day = platform.today() - 1, from_day = least(from_day, platform.today() - 1)`

/**
 * Accounts that can act in one of these roles at this node today.
 * @param options.includeSuspended also the suspended holders, for conflicts of interest and the two-person rule
 */
export async function listPostHolders(
  ctx: Context,
  nodeId: string,
  roles: readonly Role[],
  { includeSuspended = false }: { includeSuspended?: boolean } = {},
): Promise<string[]> {
  const rows = await ctx.query(sql<{ accountId: string }>`
    select distinct account_id from platform.post p where node_id = ${nodeId} and role = any(${roles}::text[])
      and ${includeSuspended ? isCurrentPostSql : isUsablePostSql}`)
  return rows.map((row) => row.accountId)
}

/** Subject ids of the accounts that hold this role at this node, today or in the future. */
export async function listPostSubjects(ctx: Context, nodeId: string, role: Role): Promise<string[]> {
  const rows = await ctx.query(sql<{ subjectId: string }>`
    select a.subject_id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${nodeId} and p.role = ${role} and a.subject_id is not null and (p.until_day is null or p.until_day >= platform.today())`)
  return rows.map((row) => row.subjectId)
}

/**
 * Ends posts of these subjects as of today. Invalidate cached sessions afterwards: `ctx.after(services.forget)`.
 * @param which filter by roles and node; default: all posts
 */
export async function endPosts(
  ctx: Context,
  subjectIds: readonly string[],
  { roles, nodeId }: { roles?: readonly Role[]; nodeId?: string } = {},
): Promise<void> {
  await ctx.query(sql`
    update platform.post p set ${endPostSql} from platform.account a
    where a.id = p.account_id and a.subject_id = any(${subjectIds}::uuid[]) and (p.until_day is null or p.until_day >= platform.today())
      and ${roles === undefined ? sql`true` : sql`p.role = any(${roles}::text[])`}
      and ${nodeId === undefined ? sql`true` : sql`p.node_id = ${nodeId}`}`)
}

/** Ends all posts at a dissolved node. @returns their accounts and roles */
export async function endPostsAt(ctx: Context, nodeId: string): Promise<{ id: string; accountId: string; role: Role }[]> {
  return ctx.query(sql<{ id: string; accountId: string; role: Role }>`
    update platform.post p set ${endPostSql} where p.node_id = ${nodeId} and (p.until_day is null or p.until_day >= platform.today())
    returning id, account_id, role`)
}

/** Moves all posts of this role from one node to another. */
export async function movePostsAt(ctx: Context, role: Role, from: string, to: string): Promise<void> {
  await ctx.query(sql`update platform.post set node_id = ${to} where node_id = ${from} and role = ${role}`)
}

/** Moves these subjects' posts of this role to another node, starting on `day`. Posts that ended earlier are not moved. */
export async function movePosts(
  ctx: Context,
  subjectIds: readonly string[],
  role: Role,
  from: string,
  to: string,
  day: string,
): Promise<void> {
  await ctx.query(sql`
    update platform.post p set node_id = ${to}, from_day = greatest(p.from_day, ${day}::date) from platform.account a
    where a.id = p.account_id and a.subject_id = any(${subjectIds}::uuid[]) and p.node_id = ${from} and p.role = ${role}
      and (p.until_day is null or p.until_day >= ${day}::date)`)
}
