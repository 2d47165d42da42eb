import * as contract from '#contract/portal/postBatches'
import { handle, type RouteHandler, type Services } from '#platform'
import { decideBatch } from './decide.ts'
import { getBatch, listBatches, listProposals } from './read.ts'

export const batchRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listPostBatches, (ctx, { query }) => listBatches(ctx, query)),
  handle(contract.listPostProposals, (ctx, { query }) => listProposals(ctx, services, query)),
  handle(contract.decidePostBatch, async (ctx, { params, body }) => {
    await decideBatch(ctx, services, params.postBatchId, body)
    return getBatch(ctx, params.postBatchId)
  }),
]
