/** Counts a pack's audience: the branches and members currently below the publisher. Reads of a pack are not tracked. */
import { talliesOf } from '#modules/directory/members'
import { branchesOf, livingWithin } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'

export async function reachOf(ctx: Context, node: Node): Promise<{ branches: number; members: number }> {
  const below = livingWithin(node.path)
  return ctx.get(sql<{ branches: number; members: number }>`
    select (select count(*) from (${branchesOf(below)}) b)::int as branches,
      (select coalesce(sum(t.members), 0) from (${talliesOf()}) t where t.organisation_id in (${below}))::int as members`)
}
