import * as contract from '#contract/portal/overview'
import { handle, type RouteHandler, handleStream, type Services } from '#platform'
import { FeedSubscribers } from './subscribers.ts'
import { getCaseCounts, getGovernanceBoard } from './governance.ts'
import { getTrend } from './trend.ts'
import { listHappenings } from './activityFeed.ts'
import { OverviewCache } from './cache.ts'

export function routes(services: Services): RouteHandler[] {
  const subscribers = new FeedSubscribers(services.pool)
  const overviews = new OverviewCache()
  return [
    handle(contract.getOverview, (ctx, { node, query }) => overviews.get(ctx, node, query.month)),
    handle(contract.countCases, (ctx, { node }) => getCaseCounts(ctx, node)),
    handle(contract.getGovernance, (ctx, { node }) => getGovernanceBoard(ctx, node)),
    handle(contract.getGovernanceTrend, (ctx, { node }) => getTrend(ctx, node)),
    handle(contract.listHappenings, async (ctx, { node, query }) => ({ items: await listHappenings(ctx, node.id, query.limit) })),
    handleStream(contract.followHappenings, ({ node }, channel) => subscribers.follow(node.id, channel)),
  ]
}
