import * as contract from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { requireClerk } from '#modules/membership/dues'
import {
  type Context,
  domainError,
  done,
  type ErrorFormatter,
  handle,
  handleInSteps,
  type JsonText,
  type Node,
  type RouteHandler,
  type RunInTransaction,
  type Services,
} from '#platform'
import { placeOrder } from './checkout.ts'
import { describeMerchants, runMerchantTest, saveMerchant } from './merchants.ts'
import { checkOrder, receiveNotification } from './orders.ts'
import { loadReconciliation, markResolved } from './reconciliation.ts'
import { describePayment, startRefund } from './refunds.ts'
import { bookTransfers, previewStatement } from './statement/match.ts'
import { openStatement, readStatement } from './statement/read.ts'
import type { Correction } from './statement/transactions.ts'

const asWechatPayFailure: ErrorFormatter = ({ status, sentence }) => ({
  status,
  mediaType: 'application/json',
  text: JSON.stringify({ code: 'FAIL', message: sentence.zh }),
})

/** @throws DomainError NOT_THE_CLERK, KIND_NOT_APPLICABLE */
async function requireBranchClerk(ctx: Context, node: Node): Promise<void> {
  if ((await requireClerk(ctx, node)).collects) return
  throw domainError('KIND_NOT_APPLICABLE', '银行流水由支部党费管理员导入。', 'A branch’s dues clerk imports bank statements.')
}

async function previewFile(
  within: RunInTransaction,
  branch: Node,
  file: unknown,
  corrections: readonly Correction[] = [],
): Promise<ReturnsOf<typeof contract.matchStatement>> {
  await within((ctx) => requireBranchClerk(ctx, branch))
  const statement = readStatement(await openStatement(file), corrections)
  return within((ctx) => previewStatement(ctx, branch, statement))
}

const previewLimits = { atOnce: 2, mostWaiting: 20 }

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listMerchants, (ctx, { node }) => {
    assertTopOrganisation(node)
    return describeMerchants(ctx, services.secrets, node)
  }),
  handle(contract.putMerchant, (ctx, { node, params, body }) => {
    assertTopOrganisation(node)
    return done(saveMerchant(ctx, services.secrets, node, params.merchantId, body))
  }),
  handleInSteps(contract.testMerchant, ({ node, params, caller }, within) => {
    assertTopOrganisation(node)
    return runMerchantTest(services, within, params.merchantId, caller.address ?? '')
  }),
  handleInSteps(contract.startPayment, ({ params, body }, within) => placeOrder(services, within, params.orderId, body)),
  handleInSteps(contract.checkPayment, ({ params }, within) => checkOrder(services, within, params.orderId)),
  {
    ...handle(contract.receiveNotice, (ctx, { params, body }) =>
      done(receiveNotification(ctx, services, params.merchantId, body as unknown as JsonText)),
    ),
    refusal: asWechatPayFailure,
  },
  handle(contract.getReconciliation, async (ctx, { node }) => {
    await requireClerk(ctx, node)
    return loadReconciliation(ctx, node)
  }),
  handle(contract.resolveDifferences, async (ctx, { node, body }) => {
    await requireClerk(ctx, node)
    return done(markResolved(ctx, node, body))
  }),
  handle(contract.previewRefund, async (ctx, { node, body }) => {
    await requireClerk(ctx, node)
    return describePayment(ctx, node, body)
  }),
  handleInSteps(contract.requestRefund, async ({ node, body }, within) => {
    await within((ctx) => requireClerk(ctx, node))
    return startRefund(services, within, node, body)
  }),
  handleInSteps(contract.matchStatement, ({ node, body }, within) => previewFile(within, node, body), previewLimits),
  handleInSteps(
    contract.correctStatement,
    ({ node, body }, within) => previewFile(within, node, Buffer.from(body.file, 'base64'), body.corrections),
    previewLimits,
  ),
  handle(contract.bookStatement, async (ctx, { node, body }) => {
    await requireBranchClerk(ctx, node)
    return bookTransfers(ctx, node, body)
  }),
]
