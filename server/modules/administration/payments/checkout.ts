/** Places a member's order with WeChat Pay: inside WeChat (JSAPI), in another browser of a phone (H5), or by QR code (NATIVE). */
import type { startPayment } from '#contract/administration/payments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { inAppAuthorizationUrl, listLinks } from '#modules/administration/integrations'
import { findNode } from '#modules/directory/organisations'
import { type Context, domainError, insert, rateLimit, type RunInTransaction, type Services, sql } from '#platform'
import { tradeNumberOf } from './booking.ts'
import { clearFault, reportFailure } from './faults.ts'
import { findMerchantIdFor, findServiceAccountId, loadMerchants, type Merchant, notifyUrlOf } from './merchants.ts'
import { findPayment, getOwnOrder, getStatus, payableMs, type Payment } from './orders.ts'
import {
  adviseOnePhone,
  authorizationRefusedError,
  methodUnavailableError,
  notLinkedError,
  orderTakenError,
  type PhoneMethods,
  providerUnavailableError,
  withoutFault,
} from './refusals.ts'
import { WechatPay } from './wechatPay/client.ts'
import { asWechatPayError } from './wechatPay/errors.ts'
import { findOpenid } from './wechatPay/oauth.ts'

type Input = BodyOf<typeof startPayment>
type Result = ReturnsOf<typeof startPayment>

/** What WeChat Pay needs to know of the payer. With `oauthState`, the openid must still be fetched. */
interface Payer {
  openid?: string
  oauthState?: string
  address?: string
}

interface Checkout {
  payment: Payment
  merchant: Merchant
  methods: PhoneMethods
  payer: Payer
  /** The order was stored before this call, and was not refused. */
  isRepeated: boolean
}

const startsAnHour = 60
const successOf = { JSAPI: 'jsapiOrder', H5: 'h5Order', NATIVE: 'order' } as const

export const paymentPageOf = (orderId: string): string => `/dues/wechat-pay/${orderId}`

/** @throws DomainError IDENTITY_NOT_LINKED, METHOD_UNAVAILABLE */
async function getPayer(
  ctx: Context,
  { secrets }: Services,
  { payment, merchant, methods }: Omit<Checkout, 'payer' | 'isRepeated'>,
): Promise<Payer> {
  const { method, orderId } = payment
  if (method === 'NATIVE') return {}
  if (!(method === 'H5' ? methods.inBrowser : methods.inWechat)) throw methodUnavailableError(method, methods)
  if (method === 'H5') return { address: ctx.caller.address ?? '' }
  const link = (await listLinks(ctx, secrets, ctx.account.id)).find(({ provider }) => provider === 'WECHAT')
  if (link?.settings.clientId === merchant.appId) return { openid: link.subject }
  if (merchant.appSecret === '') throw notLinkedError()
  return { oauthState: secrets.passing('payment authorization', `${ctx.account.id} ${orderId}`).toString('hex') }
}

/** Stores the payment before WeChat Pay hears of it, so that no notification can arrive for an unknown order. */
async function prepareCheckout(ctx: Context, services: Services, orderId: string, { method }: Input): Promise<Checkout> {
  const { organisationId, fen } = await getOwnOrder(ctx, orderId)
  await rateLimit(ctx, 'payment', services.secrets.passing('account', ctx.account.id), startsAnHour, 3600)
  const [existing, branch] = await Promise.all([findPayment(ctx, orderId), findNode(ctx, organisationId)])
  const merchantId = existing?.merchantId ?? (branch && (await findMerchantIdFor(ctx, branch)))
  const [merchant] = merchantId === undefined ? [] : await loadMerchants(ctx, services.secrets, merchantId)
  if (merchant === undefined || (!merchant.enabled && existing?.state === 'PENDING'))
    throw domainError('NO_PROVIDER', '微信支付已停用，请向支部交纳。', 'WeChat Pay is turned off. Pay at your branch.')
  const expiresAt = new Date(ctx.now.getTime() + payableMs).toISOString()
  const stored: Payment = existing ?? {
    orderId,
    merchantId: merchant.merchantId,
    method,
    fen,
    state: 'PENDING',
    expiresAt,
    isRefused: false,
  }
  const payment = stored.isRefused ? { ...stored, method } : stored
  const inWechat = merchant.appSecret !== '' || merchant.appId === (await findServiceAccountId(ctx, services.secrets))
  const methods = { inWechat, inBrowser: merchant.h5Enabled }
  const payer = payment.state === 'PENDING' && !services.demo ? await getPayer(ctx, services, { payment, merchant, methods }) : {}
  if (existing === undefined)
    await ctx.query(insert('payments.payment', { ...payment, committeeId: merchant.committeeId, queriedAt: ctx.now }))
  else if (existing.isRefused)
    await ctx.query(sql`update payments.payment set method = ${method}, is_refused = false where order_id = ${orderId}`)
  return { payment, merchant, methods, payer, isRepeated: existing?.isRefused === false }
}

/** The openid is used for this order and not stored. @throws DomainError AUTHORIZATION_REFUSED, WechatPayError */
async function exchangeCode(
  services: Services,
  { merchant, payer }: Checkout,
  { code, state }: NonNullable<Input['authorization']>,
): Promise<string> {
  const openid = state === payer.oauthState ? await findOpenid(merchant, services.circuitBreaker, code) : undefined
  if (openid === undefined) throw authorizationRefusedError()
  return openid
}

/** @returns what the page needs for its next step @throws DomainError AUTHORIZATION_REFUSED, WechatPayError */
async function submitOrder(
  services: Services,
  within: RunInTransaction,
  checkout: Checkout,
  { authorization }: Input,
): Promise<Omit<Result, 'state' | 'fen' | 'payee'>> {
  const { payment, merchant, methods, payer } = checkout
  const { orderId, merchantId, fen } = payment
  const pageUrl = `${services.origin()}${paymentPageOf(orderId)}`
  let { openid } = payer
  if (payer.oauthState !== undefined) {
    if (authorization === undefined)
      return { authorizeUrl: inAppAuthorizationUrl({ clientId: merchant.appId }, pageUrl, { state: payer.oauthState }) }
    openid = await exchangeCode(services, checkout, authorization)
  }
  const order = {
    tradeNumber: tradeNumberOf(orderId),
    fen,
    expiresAt: new Date(payment.expiresAt),
    notifyUrl: notifyUrlOf(services, merchantId),
  }
  const placed = await new WechatPay(merchant, services.circuitBreaker).placeOrder({ ...order, openid, address: payer.address })
  const successes = [successOf[payment.method], payer.oauthState === undefined ? 'order' : 'authorization'] as const
  if (merchant.fault !== null) await within((ctx) => clearFault(ctx, merchantId, 'order', ...successes))
  if ('h5Url' in placed) return { h5Url: `${placed.h5Url}&redirect_url=${encodeURIComponent(`${pageUrl}?returned`)}` }
  return 'codeUrl' in placed ? { ...placed, onePhoneAdvice: adviseOnePhone(withoutFault(methods, merchant.fault)) } : placed
}

/**
 * Places the caller's order with WeChat Pay. Idempotent, except that an authorization code works once.
 * @throws DomainError NOT_FOUND, NO_PROVIDER, IDENTITY_NOT_LINKED, METHOD_UNAVAILABLE, AUTHORIZATION_REFUSED, PROVIDER_UNAVAILABLE,
 * TOO_MANY_ATTEMPTS
 */
export async function placeOrder(services: Services, within: RunInTransaction, orderId: string, input: Input): Promise<Result> {
  const checkout = await within((ctx) => prepareCheckout(ctx, services, orderId, input))
  const { state, fen, merchantId, expiresAt } = checkout.payment
  const status = { state, fen, payee: checkout.merchant.committeeName }
  if (state === 'PAID') return { ...status, ...(await within((ctx) => getStatus(ctx, orderId))) }
  if (state !== 'PENDING' || Date.parse(expiresAt) < Date.now()) return status
  if (services.demo)
    return input.method === 'H5' && checkout.methods.inBrowser
      ? { ...status, h5Url: `${services.origin()}${paymentPageOf(orderId)}?returned` }
      : { ...status, codeUrl: '演示二维码，不会扣款' }
  try {
    return { ...status, ...(await submitOrder(services, within, checkout, input)) }
  } catch (error) {
    const failure = asWechatPayError(error)
    // The page's next check gets the result.
    if (failure.hasCode('ORDER_PAID', 'ORDER_CLOSED')) return status
    // WeChat Pay has the order for another payer or method. That is no fault of the merchant.
    if (failure.hasCode('OUT_TRADE_NO_USED')) throw orderTakenError()
    await within(async (ctx) => {
      await reportFailure(ctx, services, merchantId, failure)
      if (failure.isRefusal || failure.reason === 'appSecret')
        await ctx.query(sql`update payments.payment set is_refused = true where order_id = ${orderId}`)
    })
    if (failure.reason === 'h5') throw methodUnavailableError('H5', withoutFault(checkout.methods, 'h5'))
    if (failure.reason === 'jsapi') throw methodUnavailableError('JSAPI', withoutFault(checkout.methods, 'jsapi'))
    throw providerUnavailableError(failure, checkout.isRepeated)
  }
}
