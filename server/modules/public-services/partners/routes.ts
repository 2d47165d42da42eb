import * as contract from '#contract/public-services/partners'
import { DomainError, done, handle, type RouteHandler, type Services } from '#platform'
import { listDeliveries, replay } from './deliveries.ts'
import { getGiven, listGiven, moveGiven, withGiven } from './assignedReports.ts'
import { getGivenCase, hasFile, listGivenCases, moveGivenCase, withGivenCase } from './assignedCases.ts'
import { answerOrder, getOrder, putOrder } from './orders.ts'
import { listPartners, partnerOf, putPartner, revoke } from './partners.ts'

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listPartners, async (ctx, { node }) => ({ items: await listPartners(ctx, node) })),
  handle(contract.putPartner, (ctx, { node, params, body }) => putPartner(ctx, services, node, params.partnerId, body)),
  handle(contract.revokePartner, (ctx, { node, params }) => done(revoke(ctx, node, params.partnerId))),
  handle(contract.listDeliveries, (ctx, { node, params, query }) => listDeliveries(ctx, node, params.partnerId, query)),
  handle(contract.replayDeliveries, (ctx, { node, params, body }) => replay(ctx, node, params.partnerId, body.deliveryId)),
  handle(contract.putOrder, async (ctx, { params, body, origin }) => {
    const { number } = await putOrder(ctx, services, await partnerOf(ctx), origin, { ...params, ...body })
    return { number }
  }),
  handle(contract.getOrder, async (ctx, { params }) => getOrder(ctx, services, await partnerOf(ctx), params.orderNumber)),
  handle(contract.answerOrder, async (ctx, { params, body }) => done(answerOrder(ctx, services, await partnerOf(ctx), params, body))),
  handle(contract.listGiven, (ctx, { query }) => listGiven(ctx, query)),
  handle(contract.getGiven, (ctx, { params }) => withGiven(ctx, services, params.caseId, 'read', getGiven)),
  handle(contract.getGivenFile, (ctx, { params: { caseId, fileId }, answer }) =>
    withGiven(ctx, services, caseId, 'read', async (part, whole) => {
      if (!hasFile(whole, fileId)) throw new DomainError('NOT_FOUND')
      answer.kept(await services.files.openHeld(part, fileId))
    }),
  ),
  handle(contract.moveGiven, (ctx, { params: { caseId, entryId }, body }) =>
    done(withGiven(ctx, services, caseId, 'move', (part, whole, partner) => moveGiven(part, services, whole, partner, entryId, body))),
  ),
  handle(contract.listGivenCases, (ctx, { query }) => listGivenCases(ctx, services, query)),
  handle(contract.getGivenCase, (ctx, { params }) => withGivenCase(ctx, services, params.caseId, 'read', getGivenCase)),
  handle(contract.getGivenCaseFile, (ctx, { params: { caseId, fileId }, answer }) =>
    withGivenCase(ctx, services, caseId, 'read', async (part, whole) => {
      if (!hasFile(whole, fileId)) throw new DomainError('NOT_FOUND')
      answer.kept(await services.files.openHeld(part, fileId))
    }),
  ),
  handle(contract.moveGivenCase, (ctx, { params: { caseId, entryId }, body }) =>
    done(
      withGivenCase(ctx, services, caseId, 'move', (part, whole, partner) => moveGivenCase(part, services, whole, partner, entryId, body)),
    ),
  ),
]
