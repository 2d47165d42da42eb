/**
 * Caches overviews until the projection's position changes. Checking the position takes one query and works across processes, so a cached
 * overview is never older than a recomputed one.
 */
import type { z } from 'zod'
import type { Overview } from '#contract/portal/overview'
import { type Context, type Node, projectionStatus } from '#platform'
import { dayOf } from '#rules'
import { buildOverview, type OverviewData } from './read.ts'
import { rollupsName } from './records.ts'

/** Each entry has at most a few hundred rows. */
const maxEntries = 500

/** Describes how current the rollups are. @param lag the projection's lag in seconds */
export const freshness = (ctx: Context, lag: number): z.output<typeof Overview>['asOf'] => ({
  at: ctx.now.toISOString(),
  lagMilliseconds: Math.round(lag * 1000),
  source: rollupsName,
})

export class OverviewCache {
  #mark: string | null = null
  #counted = new Map<string, OverviewData>()

  /**
   * @param month such as `2026-03`; defaults to the current month
   * @throws DomainError NOT_FOUND
   */
  async get(ctx: Context, node: Node, month: string | undefined): Promise<z.output<typeof Overview>> {
    const { lag, mark } = await projectionStatus(ctx, rollupsName)
    const asOf = freshness(ctx, lag)
    const today = dayOf(ctx.now)
    const selectedMonth = month ?? today.slice(0, 7)
    if (mark === null) return { ...(await buildOverview(ctx, node, selectedMonth)), asOf }
    if (mark !== this.#mark) [this.#mark, this.#counted] = [mark, new Map()]
    const cache = this.#counted
    // The key includes the caller's node, because the visible ancestors and floating counts depend on it.
    const key = [ctx.post.node.path, node.id, selectedMonth, today].join(' ')
    const cached = cache.get(key)
    if (cached !== undefined) return { ...cached, asOf }
    const fresh = await buildOverview(ctx, node, selectedMonth)
    if (cache.size >= maxEntries) cache.clear()
    cache.set(key, fresh)
    return { ...fresh, asOf }
  }
}
