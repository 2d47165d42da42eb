import * as contract from '#contract/public-services/partners'
import { DomainError, done, handle, type RouteHandler, type Services } from '#platform'
import { toCgcs2000 } from '#procedures'
import { listDeliveries, requeueDeliveries } from './deliveries.ts'
import { serializeAssignedReport, listAssignedReports, takeAssignedReportStep, withAssignedReport } from './assignedReports.ts'
import { serializeAssignedCase, hasFile, listAssignedCases, takeAssignedCaseStep, withAssignedCase } from './assignedCases.ts'
import { answerOrder, getOrder, putOrder } from './orders.ts'
import { listPartners, authenticatePartner, authenticateSubmitter, putPartner, revokePartnerKey } from './partners.ts'

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listPartners, async (ctx, { node }) => ({ items: await listPartners(ctx, node) })),
  handle(contract.putPartner, (ctx, { node, params, body }) => putPartner(ctx, services, node, params.partnerId, body)),
  handle(contract.revokePartner, (ctx, { node, params }) => done(revokePartnerKey(ctx, node, params.partnerId))),
  handle(contract.listDeliveries, (ctx, { node, params, query }) => listDeliveries(ctx, node, params.partnerId, query)),
  handle(contract.replayDeliveries, (ctx, { node, params, body }) => requeueDeliveries(ctx, node, params.partnerId, body.deliveryId)),
  handle(contract.putOrder, async (ctx, { params, body: { spot, coordinateSystem, ...body }, origin }) => {
    const order = { ...params, ...body, spot: spot && toCgcs2000(spot, coordinateSystem) }
    const { number } = await putOrder(ctx, services, await authenticateSubmitter(ctx), origin, order)
    return { number }
  }),
  handle(contract.getOrder, async (ctx, { params }) => getOrder(ctx, services, await authenticatePartner(ctx), params.orderNumber)),
  handle(contract.answerOrder, async (ctx, { params, body }) =>
    done(answerOrder(ctx, services, await authenticatePartner(ctx), params, body)),
  ),
  handle(contract.listGiven, (ctx, { query }) => listAssignedReports(ctx, query)),
  handle(contract.getGiven, (ctx, { params }) =>
    withAssignedReport(ctx, services, params.caseId, 'read', (caseCtx, detail, _partner, reader) =>
      serializeAssignedReport(caseCtx, services, detail, reader),
    ),
  ),
  handle(contract.getGivenFile, (ctx, { params: { caseId, fileId }, answer }) =>
    withAssignedReport(ctx, services, caseId, 'read', async (caseCtx, detail) => {
      if (!hasFile(detail, fileId)) throw new DomainError('NOT_FOUND')
      answer.kept(await services.files.openHeld(caseCtx, fileId))
    }),
  ),
  handle(contract.moveGiven, (ctx, { params: { caseId, entryId }, body }) =>
    done(
      withAssignedReport(ctx, services, caseId, 'move', (caseCtx, detail, partner) =>
        takeAssignedReportStep(caseCtx, services, detail, partner, entryId, body),
      ),
    ),
  ),
  handle(contract.listGivenCases, (ctx, { query }) => listAssignedCases(ctx, services, query)),
  handle(contract.getGivenCase, (ctx, { params }) => withAssignedCase(ctx, services, params.caseId, 'read', serializeAssignedCase)),
  handle(contract.getGivenCaseFile, (ctx, { params: { caseId, fileId }, answer }) =>
    withAssignedCase(ctx, services, caseId, 'read', async (caseCtx, detail) => {
      if (!hasFile(detail, fileId)) throw new DomainError('NOT_FOUND')
      answer.kept(await services.files.openHeld(caseCtx, fileId))
    }),
  ),
  handle(contract.moveGivenCase, (ctx, { params: { caseId, entryId }, body }) =>
    done(
      withAssignedCase(ctx, services, caseId, 'move', (caseCtx, detail, partner) =>
        takeAssignedCaseStep(caseCtx, services, detail, partner, entryId, body),
      ),
    ),
  ),
]
