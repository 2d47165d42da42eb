/** WeChat Pay API v3 for a direct merchant: signed requests, verified responses and notifications. Amounts are 分. */
import { createDecipheriv, hash, randomBytes, sign, verify } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import { z } from 'zod'
import { type OutboundResponse, parseResponse, sendRequest, type Services, TransportError } from '#platform'
import { type Failure, isSameCode, WechatPayError } from './errors.ts'

export interface Credentials {
  merchantId: string
  appId: string
  serialNumber: string
  privateKey: string
  apiKey: string
  publicKeyId: string
  publicKey: string
  apiUrl: string
}

/** An order's result, from a notification or a query. */
const Transaction = z.object({
  mchid: z.string(),
  out_trade_no: z.string().max(64),
  trade_state: z.string(),
  transaction_id: z.string().max(64).optional(),
  success_time: z.iso.datetime({ offset: true }).optional(),
  /** `total` is what the order asked for. `payer_total` may be less, if WeChat Pay granted a coupon. */
  amount: z.object({ total: z.int().optional(), currency: z.string().optional() }).nullish(),
})
export type Transaction = z.output<typeof Transaction>

const RefundResult = z.object({ refund_id: z.string().max(64), status: z.enum(['PROCESSING', 'SUCCESS', 'CLOSED', 'ABNORMAL']) })
export type RefundResult = z.output<typeof RefundResult>

const Notification = z.object({
  event_type: z.string(),
  resource: z.object({ ciphertext: z.string(), nonce: z.string(), associated_data: z.string().default('') }),
})

const [h5Path, jsapiPath] = ['/v3/pay/transactions/h5', '/v3/pay/transactions/jsapi']
const refundsPath = '/v3/refund/domestic/refunds'
const timeoutMs = 5000
const billLimits = { timeoutMs: 60_000, maxBytes: 200 * 1024 * 1024 }
/** The API's rules say to refuse a signature whose time is off by more than this. */
const maxClockSkewSeconds = 300

const nowInSeconds = (): string => String(Math.floor(Date.now() / 1000))
const randomNonce = (): string => randomBytes(16).toString('hex')

export class WechatPay {
  readonly #credentials: Credentials
  readonly #breaker: Services['circuitBreaker']

  constructor(credentials: Credentials, breaker: Services['circuitBreaker']) {
    this.#credentials = credentials
    this.#breaker = breaker
  }

  /**
   * Places an order. The same order again gives a valid result again.
   * @param order with `openid` it is a JSAPI order, with the payer's `address` (IP) an H5 order, and otherwise a QR order
   * @throws WechatPayError
   */
  async placeOrder(order: {
    tradeNumber: string
    fen: number
    expiresAt: Date
    notifyUrl: string
    openid?: string | undefined
    address?: string | undefined
  }): Promise<{ codeUrl: string } | { h5Url: string } | { jsapi: Record<string, string> }> {
    const { appId, merchantId } = this.#credentials
    const body = {
      appid: appId,
      mchid: merchantId,
      description: '党费',
      out_trade_no: order.tradeNumber,
      // The API takes no fractions of a second.
      time_expire: `${new Date(order.expiresAt.getTime() + 8 * 3_600_000).toISOString().slice(0, 19)}+08:00`,
      notify_url: order.notifyUrl,
      amount: { total: order.fen, currency: 'CNY' },
    }
    if (order.address !== undefined) {
      const scene = { payer_client_ip: order.address.replace(/^::ffff:(?=\d+\.)/i, ''), h5_info: { type: 'Wap' } }
      return {
        h5Url: (await this.#call(h5Path, z.object({ h5_url: z.url({ protocol: /^https$/ }) }), { ...body, scene_info: scene })).h5_url,
      }
    }
    if (order.openid === undefined)
      return { codeUrl: (await this.#call('/v3/pay/transactions/native', z.object({ code_url: z.string() }), body)).code_url }
    const placed = await this.#call(jsapiPath, z.object({ prepay_id: z.string() }), {
      ...body,
      payer: { openid: order.openid },
    })
    const signed = { appId, timeStamp: nowInSeconds(), nonceStr: randomNonce(), package: `prepay_id=${placed.prepay_id}` }
    return { jsapi: { ...signed, signType: 'RSA', paySign: this.#sign(Object.values(signed)) } }
  }

  /** @returns undefined if WeChat Pay does not know the order @throws WechatPayError */
  findOrder(tradeNumber: string): Promise<Transaction | undefined> {
    const path = `/v3/pay/transactions/out-trade-no/${tradeNumber}?mchid=${this.#credentials.merchantId}`
    return unless('ORDER_NOT_EXIST', this.#call(path, Transaction))
  }

  /** @throws WechatPayError */
  async closeOrder(tradeNumber: string): Promise<void> {
    await unless(
      'ORDER_CLOSED',
      this.#call(`/v3/pay/transactions/out-trade-no/${tradeNumber}/close`, z.unknown(), { mchid: this.#credentials.merchantId }),
    )
  }

  /** Requests the refund of a whole payment. The same number again refunds nothing more. @throws WechatPayError */
  createRefund(refundNumber: string, transactionId: string, fen: number): Promise<RefundResult> {
    const amount = { refund: fen, total: fen, currency: 'CNY' }
    return this.#call(refundsPath, RefundResult, { transaction_id: transactionId, out_refund_no: refundNumber, reason: '党费退款', amount })
  }

  /** @returns undefined if WeChat Pay does not know the refund @throws WechatPayError */
  findRefund(refundNumber: string): Promise<RefundResult | undefined> {
    return unless('RESOURCE_NOT_EXISTS', this.#call(`${refundsPath}/${refundNumber}`, RefundResult))
  }

  /** Downloads a day's trade bill, which is ready at 10:00 on the next day. @returns undefined for a day without trades @throws WechatPayError */
  async downloadBill(day: string): Promise<string | undefined> {
    const Bill = z.object({ hash_value: z.string(), download_url: z.url() })
    const bill = await unless('NO_STATEMENT_EXIST', this.#call(`/v3/bill/tradebill?bill_date=${day}&bill_type=ALL`, Bill))
    if (bill === undefined) return undefined
    const { pathname, search } = new URL(bill.download_url)
    // The file has no signature. The signed response above has its hash.
    const { body } = await this.#send(`${pathname}${search}`, '', billLimits)
    if (hash('sha1', body) !== bill.hash_value.toLowerCase()) throw new WechatPayError('badBill')
    return body
  }

  /** Verifies and decrypts a notification. @returns undefined for an event other than a payment @throws WechatPayError */
  readNotification(headers: IncomingHttpHeaders, body: string): Transaction | undefined {
    this.#verify(headers, body)
    const notification = parseResponse(Notification, { body })
    if (notification?.event_type !== 'TRANSACTION.SUCCESS') return undefined
    const { ciphertext, nonce, associated_data: associatedData } = notification.resource
    const bytes = Buffer.from(ciphertext, 'base64')
    try {
      const decipher = createDecipheriv('aes-256-gcm', this.#credentials.apiKey, nonce, { authTagLength: 16 })
      decipher.setAAD(Buffer.from(associatedData)).setAuthTag(bytes.subarray(-16))
      return Transaction.parse(JSON.parse(Buffer.concat([decipher.update(bytes.subarray(0, -16)), decipher.final()]).toString()))
    } catch {
      throw new WechatPayError('apiKey')
    }
  }

  #sign(lines: readonly string[]): string {
    return sign('sha256', Buffer.from(`${lines.join('\n')}\n`), this.#credentials.privateKey).toString('base64')
  }

  #verify(headers: IncomingHttpHeaders, body: string): void {
    const [timestamp, nonce, signature] = ['timestamp', 'nonce', 'signature'].map((name) => String(headers[`wechatpay-${name}`] ?? ''))
    const message = Buffer.from(`${timestamp}\n${nonce}\n${body}\n`)
    if (!verify('sha256', message, this.#credentials.publicKey, Buffer.from(signature ?? '', 'base64')))
      throw explainBadSignature(this.#credentials.publicKeyId, String(headers['wechatpay-serial'] ?? ''))
    if (!(Math.abs(Number(timestamp) - Date.now() / 1000) <= maxClockSkewSeconds)) throw new WechatPayError('clock')
  }

  async #call<Shape extends z.ZodType>(path: string, returns: Shape, body?: object): Promise<z.output<Shape>> {
    const response = await this.#send(path, body === undefined ? '' : JSON.stringify(body), { timeoutMs })
    this.#verify(response.headers, response.body)
    const result = parseResponse(returns, { body: response.body || '{}' })
    if (result === undefined) throw new WechatPayError('refused')
    return result
  }

  /** Sends a POST if there is a body, and otherwise a GET. */
  async #send(path: string, body: string, limits: { timeoutMs: number; maxBytes?: number }): Promise<OutboundResponse> {
    const { merchantId, serialNumber, publicKeyId, apiUrl } = this.#credentials
    const [method, timestamp, nonce] = [body === '' ? 'GET' : 'POST', nowInSeconds(), randomNonce()]
    const signature = this.#sign([method, path, timestamp, nonce, body])
    const headers = {
      authorization: `WECHATPAY2-SHA256-RSA2048 mchid="${merchantId}",nonce_str="${nonce}",timestamp="${timestamp}",serial_no="${serialNumber}",signature="${signature}"`,
      accept: 'application/json',
      'content-type': 'application/json',
      'user-agent': 'yigongli',
      // Asks for a response that is signed with this key.
      'wechatpay-serial': publicKeyId,
    }
    const url = new URL(`${(apiUrl || 'https://api.mch.weixin.qq.com').replace(/\/+$/, '')}${path}`)
    const response = await this.#breaker
      .run(breakerKey(merchantId), () => sendRequest({ method, url, headers, body }, limits))
      .catch((error: unknown) => Promise.reject(error instanceof TransportError ? new WechatPayError('unreachable') : (error as Error)))
    if (response.status === 200 || response.status === 204) return response
    const code = parseResponse(z.object({ code: z.string().regex(/^\w{1,60}$/) }), response)?.code ?? `HTTP_${response.status}`
    throw new WechatPayError(classify(path, response.status, code), code)
  }
}

export const breakerKey = (merchantId: string): string => `wechat pay ${merchantId}`

function classify(path: string, status: number, code: string): Failure {
  if (status === 401) return 'credentials'
  if (status >= 500 || status === 429) return 'busy'
  if (path === refundsPath) return isSameCode(code, 'NOT_ENOUGH') ? 'notEnough' : 'refundRefused'
  if (isSameCode(code, 'APPID_MCHID_NOT_MATCH')) return 'appId'
  if (!isSameCode(code, 'NO_AUTH')) return 'refused'
  return path === h5Path ? 'h5' : path === jsapiPath ? 'jsapi' : 'refused'
}

const isPublicKeyId = (id: string): boolean => id.toUpperCase().startsWith('PUB_KEY_ID_')

/** @param serial the header `Wechatpay-Serial`, which names the key that made the signature */
function explainBadSignature(configuredId: string, serial: string): WechatPayError {
  if (!/^\w{1,64}$/.test(serial) || serial.toUpperCase() === configuredId.toUpperCase()) return new WechatPayError('publicKey')
  return new WechatPayError(isPublicKeyId(configuredId) && !isPublicKeyId(serial) ? 'keySwitch' : 'otherKey', serial)
}

/** Turns one of WeChat Pay's error codes into undefined. */
async function unless<T>(code: string, call: Promise<T>): Promise<T | undefined> {
  try {
    return await call
  } catch (error) {
    if (error instanceof WechatPayError && error.hasCode(code)) return undefined
    throw error
  }
}
