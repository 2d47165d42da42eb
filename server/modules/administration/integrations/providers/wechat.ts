/** A verified WeChat service account (服务号): silent web authorization and template messages. */
import { z } from 'zod'
import { buildUrl, callJson, type ErrorCodes, requireCode } from './jsonApi.ts'
import { type ChatProvider, type Connection, ProviderError } from './provider.ts'

const errorCodes: ErrorCodes = {
  expiredToken: [40_001, 40_014, 42_001],
  authorization: [40_029, 40_163, 42_003],
  credentials: [40_013, 40_125, 40_243, 48_001, 50_004, 50_007],
  serverAddress: [40_164, 89_503, 89_506, 89_507],
  recipient: [40_003, 43_004, 43_019, 43_101],
  template: [40_037, 47_003],
  templateBanned: [43_116],
  rateLimit: [45_011],
  dailyQuota: [40_251, 45_009],
}

const api = ({ settings }: Connection, path: string, query?: Record<string, string>): URL =>
  buildUrl(settings.apiUrl || 'https://api.weixin.qq.com', path, query)

/** The authorization page inside WeChat and 企业微信. It returns the browser to `redirectUri` with `code` and `state`. */
export const inAppAuthorizationUrl = (
  { clientId, loginUrl }: { clientId: string; loginUrl?: string },
  redirectUri: string,
  rest: Record<string, string>,
): string =>
  `${
    buildUrl(loginUrl || 'https://open.weixin.qq.com', '/connect/oauth2/authorize', {
      appid: clientId,
      redirect_uri: redirectUri,
      response_type: 'code',
      scope: 'snsapi_base',
      ...rest,
    }).href
  }#wechat_redirect`

export const wechat: ChatProvider = {
  required: [],
  // WeChat publishes only a daily quota, of 100,000 messages or more.
  limits: { callsPerSecond: 100, recipientsPerCall: 1, recipientsPerMinute: Infinity, concurrentCalls: 16, hasMeteredCalls: false },
  authorizationUrl: ({ settings }, { redirectUri, state }) => inAppAuthorizationUrl(settings, redirectUri, { state }),
  async identify(connection, _attempt, query) {
    const { clientId: appid, secret } = connection.settings
    const user = await callJson(connection, errorCodes, {
      url: api(connection, '/sns/oauth2/access_token', { appid, secret, code: requireCode(query), grant_type: 'authorization_code' }),
      returns: z.object({ openid: z.string().min(1), is_snapshotuser: z.number().optional() }),
    })
    // A snapshot user is a dummy account that WeChat uses for previews.
    if (user.is_snapshotuser === 1) throw new ProviderError('authorization')
    return user.openid
  },
  async fetchToken(connection) {
    const { clientId: appid, secret } = connection.settings
    // Unlike `/cgi-bin/token`, this does not end the token of other systems that use the same account.
    const { access_token: token, expires_in: seconds } = await callJson(connection, errorCodes, {
      url: api(connection, '/cgi-bin/stable_token'),
      body: { grant_type: 'client_credential', appid, secret },
      returns: z.object({ access_token: z.string(), expires_in: z.number() }),
    })
    return { token, seconds }
  },
  send: (connection, [openid], { id, text, time, url }) =>
    connection.withToken(async (token) => {
      const { templateId, textKey, timeKey } = connection.settings
      const data = { [textKey]: { value: text }, ...(timeKey !== '' && { [timeKey]: { value: time } }) }
      await callJson(connection, errorCodes, {
        url: api(connection, '/cgi-bin/message/template/send', { access_token: token }),
        body: { touser: openid, template_id: templateId, url, client_msg_id: id, data },
        returns: z.object({ errcode: z.literal(0) }),
      })
      // `msgid` is a 64-bit number, which JSON.parse would round.
      return { id: '', refused: [] }
    }),
}
