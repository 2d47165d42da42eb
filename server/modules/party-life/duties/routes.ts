import * as contract from '#contract/party-life/duties'
import { handle, type RouteHandler } from '#platform'
import { listToHelp } from './warnings.ts'
import { list, summarise } from './read.ts'
import { listToRing } from './callList.ts'

export const routes = (): RouteHandler[] => [
  handle(contract.listDuties, (ctx, { node, query }) => list(ctx, node, query)),
  handle(contract.summariseDuties, (ctx, { node, query }) => summarise(ctx, node, query.on)),
  handle(contract.listToHelp, (ctx, { node, query }) => listToHelp(ctx, node, query)),
  handle(contract.listToRing, (ctx, { node }) => listToRing(ctx, node)),
]
