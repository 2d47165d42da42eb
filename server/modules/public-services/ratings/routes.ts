import { findCaseByReceipt } from '#modules/core/cases'
import * as contract from '#contract/public-services/ratings'
import { countSavings, listMySavings, listSavings } from '#contract/public-services/savings'
import { type Context, handle, preferStandby, type RouteHandler, handleWithSecret, type Services, sql } from '#platform'
import { getRatingStatistics } from './statistics.ts'
import { hashOfSecret, saveRating, getRatingView } from './rate.ts'
import { getSavingsTotals, listMonthlySavings, listCaseSavings } from './savings.ts'
import { withRecordAccess } from './ratable.ts'

/**
 * Finds the case of a rating link. The link has its own secret, because the clerk who printed the receipt has seen the receipt's secret.
 */
const findByLink = (ctx: Context, { params: { caseId } }: { params: { caseId: string } }, secret: string) =>
  withRecordAccess(ctx, caseId, async (caseCtx) => {
    const found = await caseCtx.find(sql<{ id: string }>`
      select r.id from cases.case k join ratings.rating r on r.county = k.county and r.id = k.id
      where k.id = ${caseId} and r.secret_hash = ${hashOfSecret(secret)}`)
    return found?.id
  })

/** Runs `work` anonymously on the caller's case. @throws DomainError NOT_FOUND unless the caller is its applicant */
async function withOwnCase<T>(ctx: Context, caseId: string, work: (caseCtx: Context) => Promise<T>): Promise<T> {
  await ctx.get(sql`select from cases.case where id = ${caseId} and applicant_id = ${ctx.account.personId}`)
  return withRecordAccess(ctx, caseId, work)
}

const maxParts = 50

export const routes = (services: Services): RouteHandler[] => [
  handleWithSecret(contract.getRating, services, findByLink, (ctx, { params, device }) =>
    getRatingView(ctx, services, params.caseId, device.id),
  ),
  handleWithSecret(contract.putRating, services, findByLink, async (ctx, { params, device, body }) => {
    await saveRating(ctx, services, params.caseId, device.id, body)
    return getRatingView(ctx, services, params.caseId, device.id)
  }),
  handleWithSecret(contract.getReceiptRating, services, findCaseByReceipt(services), (ctx, { device }) =>
    getRatingView(ctx, services, ctx.caller.record ?? '', device.id, true),
  ),
  handleWithSecret(contract.putReceiptRating, services, findCaseByReceipt(services), async (ctx, { device, body }) => {
    const caseId = ctx.caller.record ?? ''
    await saveRating(ctx, services, caseId, device.id, body, true)
    return getRatingView(ctx, services, caseId, device.id, true)
  }),
  handle(contract.getMyRating, (ctx, { params: { caseId }, device }) =>
    withOwnCase(ctx, caseId, (caseCtx) => getRatingView(caseCtx, services, caseId, device.id)),
  ),
  handle(contract.putMyRating, (ctx, { params: { caseId }, device, body }) =>
    withOwnCase(ctx, caseId, async (caseCtx) => {
      await saveRating(caseCtx, services, caseId, device.id, body)
      return getRatingView(caseCtx, services, caseId, device.id)
    }),
  ),
  preferStandby(handle(contract.countRatings, (ctx, { node, query }) => getRatingStatistics(ctx, node, query))),
  preferStandby(handle(countSavings, (ctx, { node, query }) => getSavingsTotals(ctx, node, query))),
  handle(listSavings, (ctx, { node, query }) => listMonthlySavings(ctx, node, query)),
  handle(listMySavings, (ctx, { params: { caseId } }) =>
    withOwnCase(ctx, caseId, async (caseCtx) => ({
      items: (await listCaseSavings(caseCtx, sql`(k.id = ${caseId} or k.about_id = ${caseId})`, { limit: maxParts })).items,
    })),
  ),
]
