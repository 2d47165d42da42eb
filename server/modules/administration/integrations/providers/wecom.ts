/** A self-built app of 企业微信 (WeCom): sign-in inside the app or by QR code, and app messages. */
import { z } from 'zod'
import { buildUrl, callJson, type ErrorCodes, requireCode } from './jsonApi.ts'
import { type ChatProvider, type Connection, ProviderError } from './provider.ts'
import { inAppAuthorizationUrl } from './wechat.ts'

const errorCodes: ErrorCodes = {
  expiredToken: [40_014, 42_001],
  authorization: [40_029],
  credentials: [40_001, 40_013, 40_056, 48_002, 50_003, 301_002],
  serverAddress: [50_001, 60_020],
  recipient: [60_011, 81_013],
  rateLimit: [45_009, 45_033],
}

const api = ({ settings }: Connection, path: string, query: Record<string, string>): URL =>
  buildUrl(settings.apiUrl || 'https://qyapi.weixin.qq.com', path, query)

export const wecom: ChatProvider = {
  required: ['agentId'],
  // 企业微信 allows 10,000 calls a minute, each for 1,000 people. Smaller calls keep the transaction that logs them short.
  limits: { callsPerSecond: 50, recipientsPerCall: 200, recipientsPerMinute: Infinity, concurrentCalls: 8, hasMeteredCalls: false },
  authorizationUrl(connection, { redirectUri, state, inApp }) {
    const { clientId: appid, agentId: agentid, loginUrl } = connection.settings
    if (inApp) return inAppAuthorizationUrl(connection.settings, redirectUri, { state, agentid })
    const query = { login_type: 'CorpApp', appid, agentid, redirect_uri: redirectUri, state }
    return buildUrl(loginUrl || 'https://login.work.weixin.qq.com', '/wwlogin/sso/login', query).href
  },
  async identify(connection, _attempt, query) {
    const code = requireCode(query)
    const user = await connection.withToken((token) =>
      callJson(connection, errorCodes, {
        url: api(connection, '/cgi-bin/auth/getuserinfo', { access_token: token, code }),
        returns: z.object({ userid: z.string().optional(), UserId: z.string().optional() }),
      }),
    )
    // Older versions write `UserId`. A person outside the company has only an `openid`, or an id such as `otherCorp/lisi`.
    const userId = user.userid ?? user.UserId
    if (!userId || userId.includes('/')) throw new ProviderError('recipient')
    // User ids are not case-sensitive.
    return userId.toLowerCase()
  },
  // A token is issued to any address, so only another call shows whether this server's address is trusted.
  check: (connection) =>
    connection.withToken((token) =>
      callJson(connection, errorCodes, {
        url: api(connection, '/cgi-bin/agent/get', { access_token: token, agentid: connection.settings.agentId }),
        returns: z.object({}),
      }),
    ),
  async fetchToken(connection) {
    const { clientId: corpid, secret: corpsecret } = connection.settings
    const { access_token: token, expires_in: seconds } = await callJson(connection, errorCodes, {
      url: api(connection, '/cgi-bin/gettoken', { corpid, corpsecret }),
      returns: z.object({ access_token: z.string(), expires_in: z.number() }),
    })
    return { token, seconds }
  },
  send: (connection, userIds, { text, time, url }) =>
    connection.withToken(async (token) => {
      const result = await callJson(connection, errorCodes, {
        url: api(connection, '/cgi-bin/message/send', { access_token: token }),
        body: {
          touser: userIds.join('|'),
          agentid: Number(connection.settings.agentId),
          msgtype: 'textcard',
          textcard: { title: text, description: time, url },
          enable_duplicate_check: 1,
        },
        returns: z.object({ msgid: z.string().default(''), invaliduser: z.string().optional(), unlicenseduser: z.string().optional() }),
      })
      // These come with `errcode` 0.
      const refused = [result.invaliduser, result.unlicenseduser].flatMap((list) => list?.toLowerCase().split('|') ?? [])
      return { id: result.msgid, refused }
    }),
}
