/** Payments 党费支付: WeChat Pay, its daily reconciliation, and refunds. Amounts are integer 分. */
import { z } from 'zod'
import { clerkErrors, ledgerAccess, ledgerPath } from '../membership/ledgerAccess.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, optionalVersion, Sentence, text, Version } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { topAdministrators } from './installation.ts'
import { TestResult } from './integrations.ts'
import { AsciiToken } from './sms.ts'

export * from './bankStatements.ts'

export const paymentMethods = vocabulary({
  JSAPI: { zh: '立即支付', en: 'Pay now' },
  NATIVE: { zh: '扫码支付', en: 'Pay by QR code' },
  H5: { zh: '打开微信支付', en: 'Open WeChat to pay' },
})

export const paymentStates = vocabulary({
  PENDING: { zh: '待支付', en: 'Waiting for payment' },
  PAID: { zh: '支付成功，党费已入账', en: 'Paid and booked' },
  CLOSED: { zh: '订单已超时关闭', en: 'The order has expired' },
})

export const billDifferenceKinds = vocabulary({
  AMOUNT: { zh: '金额与订单不符，未入账', en: 'Amount differs from the order; not booked' },
  UNKNOWN_ORDER: { zh: '非本平台订单，未入账', en: 'Not an order of this platform; not booked' },
  PAID_TWICE: { zh: '同一订单重复支付，未入账', en: 'Order paid twice; not booked' },
  NOT_IN_BILL: { zh: '已入账，但微信账单中没有', en: 'Booked, but missing from WeChat’s bill' },
  REFUNDED: { zh: '已入账的款项被退款', en: 'A booked payment was refunded' },
  REFUND_FAILED: { zh: '退款未成功', en: 'A refund did not succeed' },
})

/** The differences whose payment is an order of this platform that was not booked. Its refund resolves them. */
export const refundableDifferenceKinds: readonly (typeof billDifferenceKinds)[number][] = ['AMOUNT', 'PAID_TWICE']

export const refundStates = vocabulary({
  REQUESTED: { zh: '待微信支付受理，系统将自动重试', en: 'Not accepted by WeChat Pay yet; it is retried' },
  PROCESSING: { zh: '退款中', en: 'Being refunded' },
  SUCCESS: { zh: '已退款', en: 'Refunded' },
  REFUSED: { zh: '未受理，可重新申请', en: 'Refused; it can be requested again' },
  CLOSED: { zh: '已关闭，未退款，可重新申请', en: 'Closed without a refund; it can be requested again' },
  ABNORMAL: { zh: '退款异常，请在商户平台“交易中心”处理', en: 'The money could not be returned; handle it in the merchant console' },
})

const MerchantId = z.string().regex(/^\d{8,12}$/, '商户号为 8 至 12 位数字 / the merchant ID has 8 to 12 digits')

const merchantFields = {
  /** The committee whose dues account receives the money. Members pay to the nearest such committee above their branch. */
  committeeId: z.uuid('请选择收款党委 / select the receiving committee'),
  /** The service account or app that is associated with the merchant. */
  appId: AsciiToken,
  /** Serial number of the merchant's API certificate. */
  serialNumber: AsciiToken,
  /** `PUB_KEY_ID_…`, or the serial number of a platform certificate. */
  publicKeyId: AsciiToken,
  /** WeChat Pay's public key or platform certificate, PEM. */
  publicKey: text(4000).trim(),
  /** Replaces https://api.mch.weixin.qq.com. */
  apiUrl: text(300).trim().default(''),
  /** False takes no new orders. Earlier ones are still booked and reconciled. */
  enabled: z.boolean().default(true),
}

/** For members who have only one phone. Left out: the stored value is kept. */
const phoneFields = {
  /** WeChat Pay has approved H5 payment for this merchant and this site's domain. */
  h5Enabled: z.boolean().optional(),
  /** Replaces https://api.weixin.qq.com, to which the AppSecret is sent. */
  oauthApiUrl: text(300).trim().optional(),
}

export const MerchantInput = z.strictObject({
  ...merchantFields,
  ...phoneFields,
  /** The merchant's private key (PEM) and its APIv3 key. Left out: the stored one is kept, provided that `apiUrl` stays the same. */
  privateKey: text(4000).trim().optional(),
  apiKey: text(100).trim().optional(),
  /**
   * The secret of `appId`. With it, members pay inside WeChat without a linked account. Empty removes it. Left out: the stored one is
   * kept, provided that `appId` and `oauthApiUrl` stay the same.
   */
  appSecret: text(100).trim().optional(),
  /** Stands for the keys in a request that awaits approval. The server sets it; clients leave it out. */
  pendingKeysId: Id.optional(),
})

const merchantParams = z.strictObject({ organisationId: Id, merchantId: MerchantId })
const merchantsPath = '/organisations/:organisationId/payment-merchants'

export const listMerchants = operation({
  id: 'payments.listMerchants',
  method: 'GET',
  path: merchantsPath,
  summary: { zh: '查询微信支付商户', en: 'List the WeChat Pay merchants' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    items: z.array(
      z.object({
        merchantId: z.string(),
        committeeName: z.string(),
        fault: Sentence.nullable(),
        ...merchantFields,
        ...phoneFields,
        /** It does not cover the keys and the AppSecret. */
        version: Version,
      }),
    ),
    /** The merchants that have an AppSecret. */
    idsWithAppSecret: z.array(z.string()),
    /** AppID of the service account. Paying inside WeChat needs a merchant with this AppID, or with an AppSecret. */
    serviceAccountId: z.string().nullable(),
    /** Changes that await a second person, oldest first. `items` does not contain them yet. */
    pendingChanges: z.array(
      z.object({
        agreementId: Id,
        about: Sentence,
        byName: z.string(),
        goodUntil: Moment,
        approverNames: z.array(z.string()),
        /** The caller made the request or may decide it, so `listAgreements` shows it to them. */
        involvesMe: z.boolean(),
      }),
    ),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

/** While the staff sign-in policy is on, a change needs a second person's approval. */
export const putMerchant = operation({
  id: 'payments.putMerchant',
  method: 'PUT',
  path: `${merchantsPath}/:merchantId`,
  summary: { zh: '登记或修改微信支付商户', en: 'Add or change a WeChat Pay merchant' },
  access: { ...topAdministrators, fresh: true },
  params: merchantParams,
  body: MerchantInput.extend(optionalVersion),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED', 'AGREEMENT_NEEDED', 'TOO_MANY_ATTEMPTS', 'STALE_VERSION'],
})

export const testMerchant = operation({
  id: 'payments.testMerchant',
  method: 'POST',
  path: `${merchantsPath}/:merchantId/test`,
  summary: { zh: '测试微信支付商户设置（不扣款）', en: 'Test a merchant’s settings without a charge' },
  access: topAdministrators,
  params: merchantParams,
  returns: TestResult,
  fails: ['KIND_NOT_APPLICABLE', 'PROVIDER_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

const PaymentStatus = z.object({
  state: z.enum(paymentStates),
  fen: z.int(),
  /** True once a PAID order has been refunded. */
  isRefunded: z.boolean().optional(),
})
const paymentPath = '/me/dues/orders/:orderId/wechat-pay'

export const startPayment = operation({
  id: 'payments.start',
  method: 'PUT',
  path: paymentPath,
  summary: { zh: '向微信支付下单', en: 'Place my dues order with WeChat Pay' },
  access: { self: true },
  params: idParams('orderId'),
  body: z.strictObject({
    /**
     * JSAPI pays inside WeChat, H5 in another browser of a phone, NATIVE by QR code. An order keeps the first method that was not
     * refused, and can be paid for 30 minutes.
     */
    method: z.enum(paymentMethods),
    /** The query with which WeChat returned from `authorizeUrl`. A code works once. */
    authorization: z.strictObject({ code: line(512), state: line(128) }).optional(),
  }),
  returns: PaymentStatus.extend({
    payee: z.string(),
    /** The text of the QR code. */
    codeUrl: z.string().optional(),
    /** The arguments of `getBrandWCPayRequest`. */
    jsapi: z.record(z.string(), z.string()).optional(),
    /** With `codeUrl`: what a member can do who has no second device to scan it. */
    onePhoneAdvice: Sentence.optional(),
    /** Opens WeChat, and then returns to the order's page with `?returned`. It is valid for five minutes and needs a `Referer`. */
    h5Url: z.string().optional(),
    /** Open it inside WeChat, and call again with `authorization`. The order is not placed yet. */
    authorizeUrl: z.string().optional(),
  }),
  fails: [
    'NOT_FOUND',
    'NO_PROVIDER',
    'IDENTITY_NOT_LINKED',
    'METHOD_UNAVAILABLE',
    'AUTHORIZATION_REFUSED',
    'PROVIDER_UNAVAILABLE',
    'TOO_MANY_ATTEMPTS',
  ],
})

export const checkPayment = operation({
  id: 'payments.check',
  method: 'POST',
  path: `${paymentPath}/check`,
  summary: { zh: '查询本人订单的支付结果', en: 'Check whether my order is paid' },
  access: { self: true },
  params: idParams('orderId'),
  returns: PaymentStatus,
  fails: ['NOT_FOUND'],
})

export const receiveNotice = operation({
  id: 'payments.receiveNotice',
  method: 'POST',
  path: '/wechat-pay/:merchantId/notices',
  summary: { zh: '接收微信支付的支付结果通知（带签名，可重发）', en: 'Receive a WeChat Pay notification (signed, idempotent)' },
  access: { public: true },
  params: z.strictObject({ merchantId: z.string().max(32) }),
  bodyType: 'signed',
  body: z.looseObject({}),
  returns: Done,
  refuses: z.object({ code: z.literal('FAIL'), message: z.string() }),
  fails: ['NOT_SIGNED'],
})

export const Refund = z.object({
  /** Without its hyphens, this is 商户退款单号 in the merchant console. */
  id: Id,
  /** WeChat Pay's number of the payment. */
  transactionId: z.string(),
  fen: z.int(),
  state: z.enum(refundStates),
  reason: z.string(),
  requestedBy: z.string(),
  requestedAt: Moment,
  /** Why the latest call to WeChat Pay failed. */
  failure: Sentence.nullable(),
})

export const getReconciliation = operation({
  id: 'payments.getReconciliation',
  method: 'GET',
  path: `${ledgerPath}/reconciliation`,
  summary: { zh: '查询微信支付对账结果', en: 'Get a committee’s WeChat Pay reconciliation' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  returns: z.object({
    merchantIds: z.array(z.string()),
    /** The latest 90 days, newest first. `failure` says why a day's bill could not be read yet. */
    days: z.array(z.object({ merchantId: z.string(), day: Day, count: z.int(), fen: z.int(), failure: Sentence.nullable() })),
    /** At most 200, the open ones first. */
    differences: z.array(
      z.object({
        id: Id,
        day: Day,
        kind: z.enum(billDifferenceKinds),
        reference: z.string(),
        fen: z.int(),
        note: z.string(),
        resolvedBy: z.string(),
        resolvedAt: Moment.nullable(),
      }),
    ),
    /** At most 200: those under way, then the newest. */
    refunds: z.array(Refund),
  }),
  fails: clerkErrors,
})

export const resolveDifferences = operation({
  id: 'payments.resolveDifferences',
  method: 'POST',
  path: `${ledgerPath}/reconciliation/resolutions`,
  summary: { zh: '登记对账差异的处理情况', en: 'Record how reconciliation differences were handled' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  body: z.strictObject({ ids: z.array(Id).min(1).max(200), note: line(200) }),
  returns: Done,
  fails: clerkErrors,
})

const RefundedPayment = z.strictObject({
  /** On the member's receipt, or the `reference` of a difference. */
  transactionId: line(64),
  /** The amount of the payment, which guards against a mistyped number. */
  fen: z.int().min(1, '金额应大于 0 / the amount must be above 0').max(1_000_000_000),
})

export const previewRefund = operation({
  id: 'payments.previewRefund',
  method: 'POST',
  onlyReads: true,
  path: `${ledgerPath}/refund-previews`,
  summary: { zh: '退款前核对交易', en: 'Check a payment before refunding it' },
  access: ledgerAccess,
  params: idParams('organisationId'),
  body: RefundedPayment,
  returns: z.object({
    paidOn: Day,
    /** Null if the payment was not booked, or the payer's branch is outside the caller's scope. */
    payer: z.object({ name: z.string(), organisationName: z.string(), months: z.array(z.string()) }).nullable(),
  }),
  fails: [...clerkErrors, 'NOT_REFUNDABLE', 'NOT_THE_AMOUNT'],
})

/**
 * Returns a whole payment to its payer, within 365 days. Idempotent: a payment has one refund under way or done. A booked payment is
 * reversed in the ledgers once WeChat Pay confirms the refund.
 */
export const requestRefund = operation({
  id: 'payments.requestRefund',
  method: 'POST',
  path: `${ledgerPath}/refunds`,
  summary: { zh: '申请微信支付退款（全额原路退回）', en: 'Refund a WeChat Pay payment in full' },
  access: { ...ledgerAccess, fresh: true },
  params: idParams('organisationId'),
  body: RefundedPayment.extend({
    /** The member sees it. */
    reason: line(200),
  }),
  returns: Refund,
  fails: [...clerkErrors, 'PROOF_NEEDED', 'NOT_REFUNDABLE', 'NOT_THE_AMOUNT', 'REFUND_REFUSED'],
})

export const apiTag = { name: 'payments', description: '党费支付 / Dues payments' }

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
