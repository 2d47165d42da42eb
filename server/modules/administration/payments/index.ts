/** Payments 党费支付: dues by WeChat Pay, its daily reconciliation, and the import of bank statements. */
import { billDifferenceKinds, paymentMethods, paymentStates, refundStates } from '#contract/administration/payments'
import { paymentProviderHook } from '#modules/membership/dues'
import { lazySeed, type Module, nodeHistory } from '#platform'
import { wechatPay } from './booking.ts'
import { paymentPageOf } from './checkout.ts'
import { listFaultTasks } from './faults.ts'
import { deletePendingKeysJob } from './merchantApproval.ts'
import { findMerchantIdFor } from './merchants.ts'
import { queryPendingJob } from './orders.ts'
import { listReconciliationTasks, reconcileJob } from './reconciliation.ts'
import { queryRefundsJob } from './refunds.ts'
import { routes } from './routes.ts'

export { readStatement } from './statement/read.ts'

export const payments: Module = {
  name: 'payments',
  tables: [
    {
      table: 'payments.merchant',
      placement: 'local',
      open: 'encrypted; read to verify notifications',
      sealed: [{ column: 'sealed' }],
      references: { committee_id: nodeHistory },
    },
    {
      table: 'payments.payment',
      placement: 'local',
      open: 'no persons; the payer is in dues.order',
      values: { method: paymentMethods, state: paymentStates },
      references: { committee_id: nodeHistory },
    },
    { table: 'payments.pending_keys', placement: 'local', open: 'encrypted; no persons', sealed: [{ column: 'sealed' }] },
    { table: 'payments.bill', placement: 'local', open: 'daily totals only' },
    {
      table: 'payments.difference',
      placement: 'local',
      open: 'no payers; written by notifications',
      values: { kind: billDifferenceKinds },
    },
    { table: 'payments.refund', placement: 'local', open: 'no payers; read by the committee’s clerks', values: { state: refundStates } },
    { table: 'payments.statement_line', placement: 'local', open: 'ids, hashes and times only' },
  ],
  handlers: routes,
  hooks: [
    paymentProviderHook.implement(wechatPay.code, async (ctx, branch) =>
      (await findMerchantIdFor(ctx, branch)) === undefined ? undefined : { ...wechatPay, payAt: ({ id }) => paymentPageOf(id) },
    ),
  ],
  tasks: async (ctx) => [...(await listFaultTasks(ctx)), ...(await listReconciliationTasks(ctx))],
  jobs: (services) => [queryPendingJob(services), queryRefundsJob(services), reconcileJob(services), deletePendingKeysJob],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
}
