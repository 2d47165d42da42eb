/** A member's order at WeChat Pay: receiving its notification, and asking for the result if that is lost. */
import type { checkPayment, paymentMethods, paymentStates } from '#contract/administration/payments'
import type { ReturnsOf } from '#contract/operation'
import { type Context, DomainError, forEachItem, type Job, type JsonText, type RunInTransaction, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { bookPayment, bookTransaction, tradeNumberOf, wechatPay } from './booking.ts'
import { clearFault, reportFailure } from './faults.ts'
import { loadMerchants } from './merchants.ts'
import { type Transaction, WechatPay } from './wechatPay/client.ts'
import { asWechatPayError } from './wechatPay/errors.ts'

export interface Payment {
  orderId: string
  merchantId: string
  method: (typeof paymentMethods)[number]
  fen: number
  state: (typeof paymentStates)[number]
  expiresAt: string
  isRefused: boolean
}

export const payableMs = 30 * 60_000
/** Seconds between two queries for one order: while its page is open, and by the job. */
const querySeconds = { page: 5, job: 50 }
/** In the demo, an order counts as paid after this time. */
const demoPaidAfterMs = 8000
const queryBatchSize = 100

const columns = sql`order_id, merchant_id, method, fen, state, expires_at, is_refused`

export const findPayment = (ctx: Context, orderId: string): Promise<Payment | undefined> =>
  ctx.find(sql<Payment>`select ${columns} from payments.payment where order_id = ${orderId}`)

/** @throws DomainError NOT_FOUND unless it is the caller's order for WeChat Pay */
export const getOwnOrder = (ctx: Context, orderId: string): Promise<{ organisationId: string; fen: number }> =>
  ctx.get(sql<{ organisationId: string; fen: number }>`
    select organisation_id, fen::float8 from dues.order where id = ${orderId} and account_id = ${ctx.account.id} and provider = ${wechatPay.code}`)

/** The state that the member's page shows. @throws DomainError NOT_FOUND if the order was not placed */
export async function getStatus(ctx: Context, orderId: string): Promise<ReturnsOf<typeof checkPayment>> {
  const { isRefunded, ...status } = await ctx.get(sql<Pick<Payment, 'state' | 'fen'> & { isRefunded: boolean }>`
    select state, fen, exists (
      select from payments.refund r where r.merchant_id = p.merchant_id and r.transaction_id = p.transaction_id and r.state = 'SUCCESS'
    ) as is_refunded
    from payments.payment p where order_id = ${orderId}`)
  return isRefunded ? { ...status, isRefunded } : status
}

/** Asks for a pending order's result and books it. Closes the order after its time. If WeChat Pay fails, the order stays pending. */
async function queryOrder(services: Services, within: RunInTransaction, { orderId, merchantId, fen, expiresAt }: Payment): Promise<void> {
  const [tradeNumber, remainingMs] = [tradeNumberOf(orderId), Date.parse(expiresAt) - Date.now()]
  if (services.demo) {
    const paid = { tradeNumber, reference: `DEMO${tradeNumber.slice(-12)}`, fen, day: dayOf(new Date()) }
    return payableMs - remainingMs < demoPaidAfterMs ? undefined : within((ctx) => bookPayment(ctx, merchantId, paid))
  }
  const [merchant] = await within((ctx) => loadMerchants(ctx, services.secrets, merchantId))
  if (merchant === undefined) return
  const client = new WechatPay(merchant, services.circuitBreaker)
  let result: Transaction | undefined
  try {
    result = await client.findOrder(tradeNumber)
    if (remainingMs < 0 && result?.trade_state === 'NOTPAY') await client.closeOrder(tradeNumber)
  } catch (error) {
    const failure = asWechatPayError(error)
    // ORDER_PAID: it was paid just before the closing, and the next query books it.
    return failure.hasCode('ORDER_PAID') ? undefined : within((ctx) => reportFailure(ctx, services, merchantId, failure))
  }
  await within(async (ctx) => {
    if (result !== undefined) await bookTransaction(ctx, merchantId, result)
    if (result?.trade_state === 'CLOSED' || (remainingMs < 0 && result?.trade_state !== 'USERPAYING'))
      await ctx.query(sql`update payments.payment set state = 'CLOSED' where order_id = ${orderId} and state = 'PENDING'`)
  })
}

/** Marks pending orders as queried and returns them, so that no two processes ask for the same one. */
const claimDue = (ctx: Context, seconds: number, orderId?: string): Promise<Payment[]> =>
  ctx.query(sql<Payment>`
    update payments.payment set queried_at = ${ctx.now} where order_id in (
      select order_id from payments.payment
      where state = 'PENDING' and queried_at <= ${new Date(ctx.now.getTime() - seconds * 1000)} and ${orderId === undefined ? sql`true` : sql`order_id = ${orderId}`}
      order by queried_at limit ${queryBatchSize} for update skip locked)
    returning ${columns}`)

/** Returns the state of the caller's order, after asking WeChat Pay if that is due. @throws DomainError NOT_FOUND */
export async function checkOrder(services: Services, within: RunInTransaction, orderId: string): Promise<ReturnsOf<typeof checkPayment>> {
  const [due] = await within(async (ctx) => {
    await getOwnOrder(ctx, orderId)
    return claimDue(ctx, querySeconds.page, orderId)
  })
  if (due !== undefined) await queryOrder(services, within, due)
  return within((ctx) => getStatus(ctx, orderId))
}

/** Finds the payments whose notification was lost. */
export const queryPendingJob = (services: Services): Job => ({
  name: 'payments.queryPending',
  cron: '* * * * *',
  slow: true,
  async steps(within) {
    const due = await within((ctx) => claimDue(ctx, querySeconds.job))
    const items = due.map((payment) => ({ ...payment, id: payment.orderId }))
    // Merchants run side by side, so that one that hangs does not delay the others.
    const groups = [...Map.groupBy(items, ({ merchantId }) => merchantId).values()]
    await Promise.all(groups.map((group) => forEachItem(within, group, (payment) => queryOrder(services, within, payment))))
    return due.length === queryBatchSize ? 'again' : undefined
  },
})

/** Verifies a notification and books its payment. Idempotent. @throws DomainError NOT_SIGNED */
export async function receiveNotification(
  ctx: Context,
  services: Services,
  merchantId: string,
  { bytes, headers }: JsonText,
): Promise<void> {
  const [merchant] = services.demo ? [] : await loadMerchants(ctx, services.secrets, merchantId)
  const refusal = new DomainError('NOT_SIGNED', {
    status: 400,
    keepsWrites: true,
    sentence: { zh: '签名无效。', en: 'Invalid signature.' },
  })
  if (merchant === undefined) throw refusal
  let transaction: Transaction | undefined
  try {
    transaction = new WechatPay(merchant, services.circuitBreaker).readNotification(headers, bytes.toString())
  } catch (error) {
    // Anybody can send a wrong signature, and WeChat Pay does so as a probe. Only a signed notification can show a fault.
    const failure = asWechatPayError(error)
    if (failure.reason === 'apiKey') await reportFailure(ctx, services, merchantId, failure)
    throw refusal
  }
  if (transaction === undefined) return
  await bookTransaction(ctx, merchantId, transaction)
  if (merchant.fault !== null) await clearFault(ctx, merchantId, 'notification')
}
