import * as contract from '#contract/public-services/ratings'
import { countSavings, listMySavings, listSavings } from '#contract/public-services/savings'
import { type Context, handle, type RouteHandler, handleWithSecret, type Services, sql } from '#platform'
import { count } from './statistics.ts'
import { hashOfSecret, rate, show } from './rate.ts'
import { countSaved, listSaved, savingsOf } from './savings.ts'
import { seeing } from './served.ts'

/**
 * Finds the case of a rating link. The link has its own secret, because the clerk who printed the receipt has seen the receipt's secret.
 */
const findByLink = (ctx: Context, { params: { caseId } }: { params: { caseId: string } }, secret: string) =>
  seeing(ctx, caseId, async (part) => {
    const found = await part.find(sql<{ id: string }>`
      select r.id from cases.case k join ratings.rating r on r.county = k.county and r.id = k.id
      where k.id = ${caseId} and r.secret_hash = ${hashOfSecret(secret)}`)
    return found?.id
  })

/** Runs `work` anonymously on the caller's case. @throws DomainError NOT_FOUND unless the caller is its applicant */
async function inOwnCase<T>(ctx: Context, caseId: string, work: (part: Context) => Promise<T>): Promise<T> {
  await ctx.get(sql`select from cases.case where id = ${caseId} and applicant_id = ${ctx.account.personId}`)
  return seeing(ctx, caseId, work)
}

const mostParts = 50

export const routes = (services: Services): RouteHandler[] => [
  handleWithSecret(contract.getRating, services, findByLink, (ctx, { params, device }) => show(ctx, services, params.caseId, device.id)),
  handleWithSecret(contract.putRating, services, findByLink, async (ctx, { params, device, body }) => {
    await rate(ctx, services, params.caseId, device.id, body)
    return show(ctx, services, params.caseId, device.id)
  }),
  handle(contract.getMyRating, (ctx, { params: { caseId }, device }) =>
    inOwnCase(ctx, caseId, (part) => show(part, services, caseId, device.id)),
  ),
  handle(contract.putMyRating, (ctx, { params: { caseId }, device, body }) =>
    inOwnCase(ctx, caseId, async (part) => {
      await rate(part, services, caseId, device.id, body)
      return show(part, services, caseId, device.id)
    }),
  ),
  handle(contract.countRatings, (ctx, { node, query }) => count(ctx, node, query)),
  handle(countSavings, (ctx, { node, query }) => countSaved(ctx, node, query)),
  handle(listSavings, (ctx, { node, query }) => listSaved(ctx, node, query)),
  handle(listMySavings, (ctx, { params: { caseId } }) =>
    inOwnCase(ctx, caseId, async (part) => ({
      items: await savingsOf(part, sql`(k.id = ${caseId} or k.about_id = ${caseId})`, mostParts),
    })),
  ),
]
