import * as contract from '#contract/party-life/duties'
import * as supervision from '#contract/party-life/supervision'
import { handle, type RouteHandler, type Services } from '#platform'
import { listBranchesNeedingHelp } from './warnings.ts'
import { list, countDutiesByState, countListed } from './read.ts'
import { sendReminders, withdrawReminders } from './supervision.ts'
import { listMembersToCall } from './callList.ts'

export const routes = ({ outgoing }: Services): RouteHandler[] => [
  handle(contract.listDuties, (ctx, { node, query }) => list(ctx, node, query)),
  handle(contract.summariseDuties, (ctx, { node, query }) => countDutiesByState(ctx, node, query.on)),
  handle(contract.listToHelp, (ctx, { node, query }) => listBranchesNeedingHelp(ctx, node, query)),
  handle(contract.listToRing, (ctx, { node }) => listMembersToCall(ctx, node)),
  handle(supervision.countDuties, (ctx, { node, query }) => countListed(ctx, node, query)),
  handle(supervision.putReminders, async (ctx, { node, params, body }) => {
    const sender = { accountId: ctx.account.id, name: ctx.account.name, organisationId: ctx.post.node.id }
    return sendReminders(ctx, node, { id: params.batchId, duties: body.duties, sender }, await outgoing.canSend(ctx))
  }),
  handle(supervision.withdrawReminders, async (ctx, { node, params }) => ({
    withdrawn: await withdrawReminders(ctx, node, params.batchId),
  })),
]
