/** Why a call to WeChat Pay failed, with the remedy for an administrator. */
import type { LocalizedText } from '#platform'

export const failures = {
  unreachable: {
    zh: '无法连接微信支付。请核对接口地址，并确认服务器的防火墙允许访问。',
    en: 'WeChat Pay cannot be reached. Check the address and the server’s firewall.',
  },
  busy: { zh: '微信支付系统繁忙，请稍后再试。', en: 'WeChat Pay is busy. Try again later.' },
  credentials: {
    zh: '微信支付未接受签名。请核对商户号、证书序列号、商户私钥和服务器时间。',
    en: 'WeChat Pay rejected the signature. Check the merchant ID, serial number, private key and the server’s clock.',
  },
  publicKey: {
    zh: '签名校验未通过。请核对微信支付公钥及其 ID。',
    en: 'The signature is not valid. Check WeChat Pay’s public key and its ID.',
  },
  keySwitch: {
    zh: '微信支付仍用平台证书签名。2024 年 10 月以前开通的商户，仅下载公钥还不够，须在商户平台“API 安全”中发起更换，改用微信支付公钥。已发起的，请核对公钥 ID。',
    en: 'WeChat Pay still signs with its platform certificate. A merchant from before October 2024 must start the switch to the public key under API Security in the merchant console; downloading the key is not enough. If it has started, check the key’s ID.',
  },
  otherKey: {
    zh: '微信支付使用了另一份公钥或平台证书签名。请从商户平台下载现行的公钥或证书，连同其 ID 或序列号一并更新。',
    en: 'WeChat Pay signs with another public key or platform certificate. Download the current one from the merchant console, and enter it with its ID or serial number.',
  },
  apiKey: { zh: '通知无法解密。请核对 APIv3 密钥。', en: 'The notification cannot be decrypted. Check the APIv3 key.' },
  clock: {
    zh: '签名时间相差超过 5 分钟。请校准服务器时间。',
    en: 'The signature’s time is off by more than five minutes. Set the server’s clock.',
  },
  badBill: { zh: '账单不完整或格式有变，系统将自动重试。', en: 'The bill is incomplete or has another format. It will be tried again.' },
  appId: {
    zh: 'AppID 未关联该商户号。请在商户平台“产品中心 › AppID 账号管理”中申请关联，并由该账号的管理员确认。',
    en: 'The AppID is not associated with this merchant. Request that in the merchant console, and have the account’s administrator confirm it.',
  },
  jsapi: {
    zh: '该商户未开通 JSAPI 支付，党员无法在微信内支付。请在商户平台“产品中心”开通。',
    en: 'JSAPI payment is not activated for this merchant, so members cannot pay inside WeChat. Activate it in the merchant console.',
  },
  h5: {
    zh: '该商户未开通 H5 支付。请在商户平台“产品中心”申请，或在本页取消勾选 H5 支付。',
    en: 'H5 payment is not activated for this merchant. Apply for it in the merchant console, or turn it off on this page.',
  },
  appSecret: {
    zh: '微信未接受网页授权请求。请核对 AppID、AppSecret 和授权服务地址，并确认该账号是已认证的服务号。',
    en: 'WeChat refused the web authorization. Check the AppID, the AppSecret and the authorization API address. The account must be a verified service account.',
  },
  oauthUnreachable: {
    zh: '无法连接微信的网页授权接口。请核对授权服务地址，并确认服务器的防火墙允许访问 api.weixin.qq.com。',
    en: 'WeChat’s web authorization cannot be reached. Check the authorization API address, and that the firewall allows api.weixin.qq.com.',
  },
  notEnough: {
    zh: '商户账户余额不足。请在商户平台充值，或待有新的收款后重新申请。',
    en: 'The merchant’s balance is too low. Top it up in the merchant console, or wait for new payments, and request the refund again.',
  },
  refundRefused: {
    zh: '微信支付未受理退款。请在商户平台核实该笔交易是否已退款，以及商户或付款人的账户是否异常。',
    en: 'WeChat Pay refused the refund. Check in the merchant console whether it was refunded already, or an account is blocked.',
  },
  refused: {
    zh: '微信支付拒绝了请求。请确认 AppID 已关联商户号、支付产品已开通，或凭返回码联系微信支付。',
    en: 'WeChat Pay refused the request. Check that the AppID is associated with the merchant and the product is activated.',
  },
} as const satisfies Record<string, LocalizedText>

export type Failure = keyof typeof failures

/** Whether a later call may succeed without a change of the settings. */
export const isTransient = (reason: Failure): boolean => ['busy', 'unreachable', 'oauthUnreachable'].includes(reason)

/** WeChat Pay spells its error codes with and without underscores: `ORDERPAID` and `ORDER_PAID`. */
export const isSameCode = (one: string, other: string): boolean => one.replaceAll('_', '') === other.replaceAll('_', '')

/** Its message holds only the reason, because requests and responses contain keys and personal data. */
export class WechatPayError extends Error {
  readonly reason: Failure
  /** WeChat Pay's own error code, or the id of an unknown signing key. Empty if there is neither. Compare it with `hasCode`. */
  readonly code: string

  constructor(reason: Failure, code = '') {
    super(reason)
    this.reason = reason
    this.code = code
  }

  hasCode(...codes: string[]): boolean {
    return codes.some((code) => isSameCode(code, this.code))
  }

  /** WeChat Pay read the request and declined it, so it had no effect. After any other failure that is unknown. */
  get isRefusal(): boolean {
    return (
      ['refused', 'appId', 'jsapi', 'h5', 'notEnough', 'refundRefused'].includes(this.reason) &&
      this.code !== '' &&
      !this.code.startsWith('HTTP_')
    )
  }
}

/** For a `catch` that handles only WeChat Pay's failures. @throws any other error */
export function asWechatPayError(error: unknown): WechatPayError {
  if (error instanceof WechatPayError) return error
  throw error
}
