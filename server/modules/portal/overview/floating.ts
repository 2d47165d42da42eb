/** Suppresses small counts of floating members. */
import { type Context, chooseHiddenCells, mayShowCount } from '#platform'
import { type Child, listCurrentChildren } from './children.ts'
import { countsOf } from './counts.ts'

/** From the top of the tree down to the organisation itself. */
export type AncestorChain = readonly { id: string; county: string }[]

const floatingOf = (counts: Awaited<ReturnType<typeof countsOf>>, id: string) => counts.get(`${id} now`)?.floating ?? 0

/**
 * Returns the ids whose count must be hidden, among the organisation, its ancestors and their children. Works from the top down, so that a
 * count hidden in a parent's list is also hidden on the child's own page.
 */
export async function findHiddenFloatingIds(ctx: Context, chain: AncestorChain): Promise<Set<string>> {
  const children = await listCurrentChildren(
    ctx,
    chain.map((step) => step.id),
  )
  const counts = await countsOf(ctx, [...chain, ...children], ['now'])
  const hidden = new Set<string>()
  const top = chain[0]
  if (top !== undefined && !mayShowCount(floatingOf(counts, top.id))) hidden.add(top.id)
  const below = Map.groupBy(children, (child: Child) => child.parentId)
  for (const { id } of chain) {
    const parts = (below.get(id) ?? []).map((child) => ({ id: child.id, count: floatingOf(counts, child.id) }))
    for (const part of chooseHiddenCells(!hidden.has(id), floatingOf(counts, id), parts)) hidden.add(part)
  }
  return hidden
}
