/** Reaches a branch outside the caller's scope. */
import { type Context, defineSingleHook, type Node } from '#platform'

export type Branch = Pick<Node, 'id' | 'path' | 'county' | 'name'>

/**
 * Runs `work` with the row-level security scope of a branch that may be outside the caller's scope. A transfer involves two branches, and
 * the caller belongs to only one side. The caller must already be authorised, for example by a case step.
 */
export function withBranchScope<T>(ctx: Context, branch: Branch, work: (branchCtx: Context) => Promise<T>): Promise<T> {
  const { post } = ctx.caller
  if (post === null || ctx.scope.contains(branch.path)) return work(ctx)
  return ctx.as({ ...ctx.caller, post: { ...post, node: { ...post.node, ...branch } } }, work)
}

/** Checks for pending decisions about a member. Injected by a higher-level module. */
export const transferGuardHook =
  defineSingleHook<(ctx: Context, county: string, memberId: string) => Promise<void>>('members.transferGuard')

/**
 * Checks that no pending decision blocks one member's transfer. Mergers and splits skip this check.
 * @throws DomainError WRONG_STATE
 */
export const assertNoPendingDecision = (ctx: Context, from: Branch, memberId: string): Promise<void> =>
  withBranchScope(ctx, from, async (branchCtx) => branchCtx.hooks.find(transferGuardHook)?.(branchCtx, from.county, memberId))

/** Like `withBranchScope`, for a record whose branch is not known in advance. Nothing that `work` reads may reach the caller unchecked. */
export const withTreeScope = <T>(ctx: Context, work: (treeCtx: Context) => Promise<T>): Promise<T> =>
  withBranchScope(ctx, { ...ctx.post.node, path: ctx.post.node.path.replace(/\/.*/, '/') }, work)
