/**
 * Caches overviews until the projection's position changes. Checking the position takes one query and works across processes, so a cached
 * overview is never older than a recomputed one.
 */
import type { z } from 'zod'
import type { MonthRange } from '#contract/data/question'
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

  /** @throws DomainError NOT_FOUND */
  async get(ctx: Context, node: Node, period: MonthRange): Promise<z.output<typeof Overview>> {
    const { lag, mark } = await projectionStatus(ctx, rollupsName)
    const asOf = freshness(ctx, lag)
    const today = dayOf(ctx.now)
    if (mark === null) return { ...(await buildOverview(ctx, node, period)), asOf }
    if (mark !== this.#mark) [this.#mark, this.#counted] = [mark, new Map()]
    const cache = this.#counted
    // The key includes the caller's node, because the visible ancestors and floating counts depend on it.
    const key = [ctx.post.node.path, node.id, period.from, period.until, today].join(' ')
    const cached = cache.get(key)
    if (cached !== undefined) return { ...cached, asOf }
    const fresh = await buildOverview(ctx, node, period)
    if (cache.size >= maxEntries) cache.clear()
    cache.set(key, fresh)
    return { ...fresh, asOf }
  }
}
