import * as contract from '#contract/portal/overview'
import { handle, type RouteHandler, handleStream, type Services } from '#platform'
import { Followers } from './subscribers.ts'
import { casesOf, governanceOf } from './governance.ts'
import { listHappenings } from './activityFeed.ts'
import { RememberedOverviews } from './cache.ts'

export function routes(services: Services): RouteHandler[] {
  const followers = new Followers(services.pool)
  const overviews = new RememberedOverviews()
  return [
    handle(contract.getOverview, (ctx, { node, query }) => overviews.get(ctx, node, query.month)),
    handle(contract.countCases, (ctx, { node }) => casesOf(ctx, node)),
    handle(contract.getGovernance, (ctx, { node }) => governanceOf(ctx, node)),
    handle(contract.listHappenings, async (ctx, { node, query }) => ({ items: await listHappenings(ctx, node.id, query.limit) })),
    handleStream(contract.followHappenings, ({ node }, channel) => followers.follow(node.id, channel)),
  ]
}
