import * as contract from '#contract/party-life/duties'
import { handle, type RouteHandler } from '#platform'
import { listBranchesNeedingHelp } from './warnings.ts'
import { list, countDutiesByState } from './read.ts'
import { listMembersToCall } from './callList.ts'

export const routes = (): RouteHandler[] => [
  handle(contract.listDuties, (ctx, { node, query }) => list(ctx, node, query)),
  handle(contract.summariseDuties, (ctx, { node, query }) => countDutiesByState(ctx, node, query.on)),
  handle(contract.listToHelp, (ctx, { node, query }) => listBranchesNeedingHelp(ctx, node, query)),
  handle(contract.listToRing, (ctx, { node }) => listMembersToCall(ctx, node)),
]
