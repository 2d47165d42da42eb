/**
 * Overviews are read far more often than anything in them changes. What was counted is kept for as long as the projection says that nothing has
 * happened since: one look-up, true in every process, and nobody sees anything older than if it were counted anew.
 */
import type { z } from 'zod'
import type { Overview } from '#contract/portal/overview'
import { type Context, type Node, projectionStatus } from '#platform'
import { dayOf } from '#rules'
import { count, type Counted } from './read.ts'
import { rollupsName } from './records.ts'

/** A few hundred lines each at most. */
const most = 500

/** How fresh the counters are. @param lag seconds that the projection is behind */
export const freshness = (ctx: Context, lag: number): z.output<typeof Overview>['asOf'] => ({
  at: ctx.now.toISOString(),
  lagMilliseconds: Math.round(lag * 1000),
  source: rollupsName,
})

export class RememberedOverviews {
  #mark: string | null = null
  #counted = new Map<string, Counted>()

  /** @param month `2026-03`; the running month unless told @throws DomainError NOT_FOUND */
  async get(ctx: Context, node: Node, month: string | undefined): Promise<z.output<typeof Overview>> {
    const { lag, mark } = await projectionStatus(ctx, rollupsName)
    const asOf = freshness(ctx, lag)
    const today = dayOf(ctx.now)
    const chosen = month ?? today.slice(0, 7)
    if (mark === null) return { ...(await count(ctx, node, chosen)), asOf }
    if (mark !== this.#mark) [this.#mark, this.#counted] = [mark, new Map()]
    const counted = this.#counted
    // What is shown depends on where the reader stands: the superiors above them, and who works away from their own branch.
    const key = [ctx.post.node.path, node.id, chosen, today].join(' ')
    const known = counted.get(key)
    if (known !== undefined) return { ...known, asOf }
    const fresh = await count(ctx, node, chosen)
    if (counted.size >= most) counted.clear()
    counted.set(key, fresh)
    return { ...fresh, asOf }
  }
}
