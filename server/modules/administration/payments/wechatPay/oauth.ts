/** WeChat's silent web authorization (`snsapi_base`) for a merchant's own AppID. A user has another openid under each AppID. */
import { z } from 'zod'
import { parseResponse, sendRequest, type Services, TransportError } from '#platform'
import { WechatPayError } from './errors.ts'

export interface OauthSettings {
  appId: string
  /** Empty if the merchant has none. */
  appSecret: string
  oauthApiUrl: string
}

const TokenResponse = z.object({ errcode: z.number().optional(), openid: z.string().optional(), is_snapshotuser: z.number().optional() })

/** The code is invalid, used or expired. */
const badCodeErrors = new Set([40_029, 40_163, 42_003])
/** WeChat is busy, or limits the rate. */
const busyErrors = new Set([-1, 45_009, 45_011])

export const oauthBreakerKey = (appId: string): string => `wechat pay oauth ${appId}`

/** Exchanges a code. @returns undefined if the code is not valid, or belongs to a preview's dummy user @throws WechatPayError */
export async function findOpenid(
  { appId, appSecret, oauthApiUrl }: OauthSettings,
  breaker: Services['circuitBreaker'],
  code: string,
): Promise<string | undefined> {
  const query = new URLSearchParams({ appid: appId, secret: appSecret, code, grant_type: 'authorization_code' })
  const url = new URL(`${(oauthApiUrl || 'https://api.weixin.qq.com').replace(/\/+$/, '')}/sns/oauth2/access_token?${query}`)
  const response = await breaker
    .run(oauthBreakerKey(appId), () => sendRequest({ method: 'GET', url, headers: {}, body: '' }, { timeoutMs: 5000 }))
    .catch((error: unknown) => Promise.reject(error instanceof TransportError ? new WechatPayError('oauthUnreachable') : (error as Error)))
  const { errcode = 0, openid, is_snapshotuser: isDummy } = parseResponse(TokenResponse, response) ?? {}
  if (badCodeErrors.has(errcode) || isDummy === 1) return undefined
  if (errcode === 0 && openid) return openid
  const reason = response.status >= 500 || busyErrors.has(errcode) ? 'busy' : 'appSecret'
  throw new WechatPayError(reason, String(errcode || `HTTP_${response.status}`))
}
