import { type DashboardPeriod, monthsOfPeriod } from '#contract/data/periods'
import type { MonthRange } from '#contract/data/question'
import * as contract from '#contract/portal/overview'
import { type Context, handle, type RouteHandler, handleStream, type Services } from '#platform'
import { dayOf } from '#rules'
import { FeedSubscribers } from './subscribers.ts'
import { getCaseCounts, getGovernanceBoard } from './governance.ts'
import { getTrend } from './trend.ts'
import { listHappenings } from './activityFeed.ts'
import { OverviewCache } from './cache.ts'

const monthsOf = (ctx: Context, { period, month }: { period?: DashboardPeriod | undefined; month?: string | undefined }): MonthRange =>
  period === undefined && month !== undefined ? { from: month, until: month } : monthsOfPeriod(period ?? 'THIS_MONTH', dayOf(ctx.now))

export function routes(services: Services): RouteHandler[] {
  const subscribers = new FeedSubscribers(services.pool)
  const overviews = new OverviewCache()
  return [
    handle(contract.getOverview, (ctx, { node, query }) => overviews.get(ctx, node, monthsOf(ctx, query))),
    handle(contract.countCases, (ctx, { node, query }) => getCaseCounts(ctx, node, monthsOf(ctx, query))),
    handle(contract.getGovernance, (ctx, { node, query }) => getGovernanceBoard(ctx, node, monthsOf(ctx, query))),
    handle(contract.getGovernanceTrend, (ctx, { node, query }) => getTrend(ctx, node, monthsOf(ctx, query).until)),
    handle(contract.listHappenings, async (ctx, { node, query }) => ({ items: await listHappenings(ctx, node.id, query.limit) })),
    handleStream(contract.followHappenings, ({ node }, channel) => subscribers.follow(node.id, channel)),
  ]
}
