/** Counts a pack's audience: the branches and members currently below the publisher. Reads of a pack are not tracked. */
import { talliesOf } from '#modules/directory/members'
import { branchesOf, selectActiveSubtreeIds } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'

export async function countAudience(ctx: Context, node: Node): Promise<{ branches: number; members: number }> {
  const below = selectActiveSubtreeIds(node.path)
  return ctx.get(sql<{ branches: number; members: number }>`
    select (select count(*) from (${branchesOf(below)}) b)::int as branches,
      (select coalesce(sum(t.members), 0) from (${talliesOf()}) t where t.organisation_id in (${below}))::int as members`)
}
