/** Integrations 第三方接入: sign-in and notifications through OpenID Connect, WeChat, 企业微信 and 钉钉, and downloads in their browsers. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { DeviceName } from '../portal/identity.ts'
import { Done, Id, idParams, line, Moment, optionalVersion, Sentence, text, Version } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { topAdministrators } from './installation.ts'
import { AsciiToken, chatChannels } from './providerTerms.ts'

/** The largest file behind a download link. */
export const downloadLinkMegabytes = { account: 20, visitor: 2 } as const

export const identityProviders = vocabulary({ ...chatChannels.words, OIDC: { zh: '统一身份认证', en: 'Single sign-on' } })

/** The page to which every provider returns the browser. */
export const callbackPath = '/sign-in/callback'

const Provider = z.enum(identityProviders)
const Url = text(300).trim().default('')

const settings = {
  /** WeChat: AppID. 企业微信: CorpID. 钉钉 and OpenID Connect: client ID. */
  clientId: AsciiToken,
  /** 企业微信 and 钉钉 only. */
  agentId: z
    .string()
    .trim()
    .regex(/^\d{0,15}$/, 'AgentId 应为数字 / the agent ID is a number')
    .default(''),
  /** OpenID Connect: the issuer. Others: replaces the public API host, for a private deployment or a proxy. */
  apiUrl: Url,
  /** Replaces the public host of the sign-in page. Not for OpenID Connect. */
  loginUrl: Url,
  /** WeChat only: the template message. Without it, WeChat sends no notifications. */
  templateId: AsciiToken.default(''),
  /** WeChat only: the template's keywords for the text and the time, such as `thing1` and `time2`. */
  textKey: AsciiToken.default(''),
  timeKey: AsciiToken.default(''),
  /** OpenID Connect only: the name on the sign-in page. */
  label: text(20).trim().default(''),
}

export const ProviderSettingsInput = z.strictObject({
  ...settings,
  /** Left out: the stored one is kept, provided that `clientId` and `apiUrl` stay the same. */
  secret: z.string().trim().max(300).optional(),
})

export const TestResult = z.object({ ok: z.boolean(), explanation: Sentence, providerCode: z.string() })

const params = z.strictObject({ organisationId: Id, provider: Provider })
const settingsPath = '/organisations/:organisationId/integrations/:provider'

export const getProviderSettings = operation({
  id: 'integrations.getSettings',
  method: 'GET',
  path: settingsPath,
  summary: { zh: '查看第三方接入设置', en: 'Read a provider’s settings' },
  access: topAdministrators,
  params,
  returns: z.object({
    settings: z.object(settings).nullable(),
    /** The version of `settings`. It does not cover the secret. */
    version: Version,
    callbackUrl: z.string(),
    linkedAccounts: z.int(),
    fault: Sentence.nullable(),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putProviderSettings = operation({
  id: 'integrations.putSettings',
  method: 'PUT',
  path: settingsPath,
  summary: { zh: '修改第三方接入设置', en: 'Change a provider’s settings' },
  access: { ...topAdministrators, fresh: true },
  params,
  body: ProviderSettingsInput.extend(optionalVersion),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED', 'STALE_VERSION'],
})

export const removeProviderSettings = operation({
  id: 'integrations.removeSettings',
  method: 'DELETE',
  path: settingsPath,
  summary: { zh: '停用第三方接入', en: 'Turn a provider off' },
  access: { ...topAdministrators, fresh: true },
  params,
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED'],
})

export const testProvider = operation({
  id: 'integrations.test',
  method: 'POST',
  path: `${settingsPath}/test`,
  slow: true,
  summary: { zh: '测试连接，并向本人发送测试消息', en: 'Test the connection and send myself a message' },
  access: topAdministrators,
  params,
  returns: TestResult,
  fails: ['KIND_NOT_APPLICABLE', 'PROVIDER_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

const organisationParams = idParams('organisationId')

/** The largest daily limit of the SMS fallback. */
const maxSmsFallbackLimit = 1_000_000

export const getSmsFallback = operation({
  id: 'integrations.getSmsFallback',
  method: 'GET',
  path: '/organisations/:organisationId/sms-fallback',
  summary: { zh: '查看短信补发的每日上限和今日用量', en: 'Read the daily limit of the SMS fallback and today’s use' },
  access: topAdministrators,
  params: organisationParams,
  returns: z.object({ dailyLimit: z.int(), usedToday: z.int(), version: Version }),
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Limits the text messages that replace failed chat digests. Urgent messages, codes and recipients who chose SMS do not count. */
export const putSmsFallback = operation({
  id: 'integrations.putSmsFallback',
  method: 'PUT',
  path: '/organisations/:organisationId/sms-fallback',
  summary: { zh: '修改短信补发的每日上限', en: 'Change the daily limit of the SMS fallback' },
  access: { ...topAdministrators, fresh: true },
  params: organisationParams,
  /** Messages per day in Asia/Shanghai. 0 turns the fallback off. */
  body: z.strictObject({ dailyLimit: z.int().min(0).max(maxSmsFallbackLimit), ...optionalVersion }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED', 'STALE_VERSION'],
})

/** Limits of the files with which WeChat and 企业微信 verify the domain. The real ones have about 16 bytes. */
export const verificationFileLimits = { count: 20, bytes: 256 } as const

const verificationFilesPath = '/organisations/:organisationId/verification-files'
/** The file's name as the provider gave it: `MP_verify_….txt` or `WW_verify_….txt`. */
const verificationFileQuery = z.strictObject({ name: line(200) })

export const listVerificationFiles = operation({
  id: 'integrations.listVerificationFiles',
  method: 'GET',
  path: verificationFilesPath,
  summary: { zh: '查询域名校验文件', en: 'List the domain verification files' },
  access: topAdministrators,
  params: organisationParams,
  returns: z.object({ items: z.array(z.object({ name: z.string(), url: z.string(), uploadedAt: Moment })) }),
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Replaces a file of the same name. */
export const putVerificationFile = operation({
  id: 'integrations.putVerificationFile',
  method: 'PUT',
  path: verificationFilesPath,
  summary: { zh: '上传域名校验文件（最大 256 字节）', en: 'Upload a domain verification file of up to 256 bytes' },
  access: { ...topAdministrators, fresh: true },
  params: organisationParams,
  query: verificationFileQuery,
  bodyType: 'bytes',
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED', 'WRONG_STATE'],
})

export const removeVerificationFile = operation({
  id: 'integrations.removeVerificationFile',
  method: 'DELETE',
  path: verificationFilesPath,
  summary: { zh: '删除域名校验文件', en: 'Remove a domain verification file' },
  access: { ...topAdministrators, fresh: true },
  params: organisationParams,
  query: verificationFileQuery,
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED'],
})

const publicVerificationFile = {
  method: 'GET',
  root: true,
  access: { public: true },
  params: z.strictObject({ token: z.string().max(200) }),
  /** The uploaded bytes, as `text/plain`. */
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
} as const

export const getWechatVerificationFile = operation({
  id: 'integrations.getWechatVerificationFile',
  path: '/MP_verify_:token.txt',
  summary: { zh: '读取微信的域名校验文件', en: 'Read a domain verification file of WeChat' },
  ...publicVerificationFile,
})

export const getWecomVerificationFile = operation({
  id: 'integrations.getWecomVerificationFile',
  path: '/WW_verify_:token.txt',
  summary: { zh: '读取企业微信的域名校验文件', en: 'Read a domain verification file of WeCom' },
  ...publicVerificationFile,
})

const ProviderName = z.object({ provider: Provider, name: Sentence })

export const listSignInProviders = operation({
  id: 'integrations.listProviders',
  method: 'GET',
  path: '/sign-in/providers',
  summary: { zh: '查询已开通的第三方登录方式', en: 'List the available sign-in providers' },
  access: { public: true },
  returns: z.object({ items: z.array(ProviderName) }),
})

const AuthorizationInput = z.strictObject({
  /** The path on this site at which the user continues. */
  returnTo: z
    .string()
    .max(500)
    .regex(/^\/([\w?%-][!-~]*)?$/, '须为本站页面路径 / must be a path on this site'),
  /** The page is open inside 企业微信, which needs no QR code. */
  inApp: z.boolean().default(false),
})

const authorization = { params: z.strictObject({ provider: Provider }), body: AuthorizationInput, returns: z.object({ url: z.string() }) }
const authorizationErrors = ['PROVIDER_NOT_CONFIGURED', 'PROVIDER_UNAVAILABLE', 'TOO_MANY_ATTEMPTS']

export const startExternalSignIn = operation({
  id: 'integrations.startSignIn',
  method: 'POST',
  path: '/sign-in/providers/:provider',
  summary: { zh: '获取第三方登录地址', en: 'Get a provider’s sign-in address' },
  access: { public: true },
  ...authorization,
  fails: authorizationErrors,
})

export const startLinking = operation({
  id: 'integrations.startLinking',
  method: 'POST',
  path: '/me/linked-accounts/:provider',
  summary: { zh: '获取绑定第三方账号的授权地址', en: 'Get the address at which I link an outside account' },
  access: { self: true, fresh: true },
  ...authorization,
  fails: [...authorizationErrors, 'PROOF_NEEDED'],
})

export const finishAuthorization = operation({
  id: 'integrations.finishAuthorization',
  method: 'POST',
  path: '/sign-in/callback',
  summary: { zh: '完成第三方登录或绑定', en: 'Finish a sign-in or a link' },
  access: { public: true },
  /** `query` is the query string with which the provider returned. Only the device that started may send it, once, within ten minutes. */
  body: z.strictObject({ query: text(4000), deviceName: DeviceName }),
  returns: z.object({ returnTo: z.string() }),
  fails: [
    'ACCOUNT_SUSPENDED',
    'AUTHORIZATION_REFUSED',
    'IDENTITY_NOT_LINKED',
    'IDENTITY_TAKEN',
    'PROVIDER_NOT_CONFIGURED',
    'PROVIDER_UNAVAILABLE',
  ],
})

export const listLinkedAccounts = operation({
  id: 'integrations.listLinks',
  method: 'GET',
  path: '/me/linked-accounts',
  summary: { zh: '查询本人绑定的第三方账号', en: 'List my linked accounts' },
  access: { self: true },
  /**
   * One item for each provider that is turned on or linked. `notifies` is null unless it is linked and can send notifications.
   * `isRefused`: the provider refuses messages to this user, for example because they do not follow the account.
   */
  returns: z.object({
    items: z.array(ProviderName.extend({ linkedAt: Moment.nullable(), notifies: z.boolean().nullable(), isRefused: z.boolean() })),
  }),
})

export const putLinkNotifications = operation({
  id: 'integrations.putLinkNotifications',
  method: 'PUT',
  path: '/me/linked-accounts/:provider/notifications',
  summary: { zh: '开启或关闭第三方账号的消息提醒', en: 'Turn a linked account’s notifications on or off' },
  access: { self: true },
  params: authorization.params,
  body: z.strictObject({ on: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const unlinkAccount = operation({
  id: 'integrations.unlink',
  method: 'DELETE',
  path: '/me/linked-accounts/:provider',
  summary: { zh: '解除第三方账号绑定', en: 'Unlink an outside account' },
  access: { self: true, fresh: true },
  params: authorization.params,
  returns: Done,
  fails: ['PROOF_NEEDED'],
})

const downloadLink = {
  method: 'POST',
  query: z.strictObject({ name: line(200) }),
  bodyType: 'bytes',
  returns: z.object({ url: z.string(), validSeconds: z.int() }),
} as const

export const createMyDownloadLink = operation({
  id: 'integrations.createMyDownloadLink',
  path: '/me/download-links',
  summary: { zh: '为文件生成五分钟内有效的下载链接（最大 20 MB）', en: 'Create a five-minute link to a file of up to 20 MB' },
  access: { self: true },
  ...downloadLink,
  bodyLimit: downloadLinkMegabytes.account * 1024 * 1024,
  fails: ['TOO_MANY_ATTEMPTS'],
})

export const createVisitorDownloadLink = operation({
  id: 'integrations.createVisitorDownloadLink',
  path: '/download-links',
  summary: {
    zh: '为本平台提供的 PDF 生成五分钟内有效的下载链接（无需登录，最大 2 MB）',
    en: 'Create a five-minute link to a PDF of up to 2 MB that this server sent, without signing in',
  },
  access: { public: true },
  ...downloadLink,
  bodyLimit: downloadLinkMegabytes.visitor * 1024 * 1024,
  fails: ['FILE_TYPE_REFUSED', 'TOO_MANY_ATTEMPTS'],
})

export const getDownload = operation({
  id: 'integrations.getDownload',
  method: 'GET',
  path: '/download-links/:token',
  summary: { zh: '通过临时链接下载文件', en: 'Download a file by its short-lived link' },
  access: { public: true },
  params: z.strictObject({ token: z.string().max(100) }),
  returns: z.unknown(),
  /** Plain text, because a person opens the link. */
  refuses: z.string(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'integrations', description: '第三方登录与消息 / Outside sign-in and messages' }

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
