/** SMS 短信: provider settings, test messages, the delivery log, and the short codes that stand for personal links. */
import { z } from 'zod'
import { Phone } from '../portal/identity.ts'
import { topAdministrators } from './installation.ts'
import { operation } from '../operation.ts'
import { AsciiToken, chatChannels } from './providerTerms.ts'
import { type RegisteredTemplate, smsTemplates, smsTexts } from './smsTemplates.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { Done, Id, idParams, Moment, optionalVersion, page, PageQuery, Sentence, text, Version } from '../schemas.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}

export const smsProviders = vocabulary({
  MAS: { zh: '中国移动云MAS', en: 'China Mobile Cloud MAS' },
  ALIYUN: { zh: '阿里云短信', en: 'Aliyun SMS' },
  TENCENT: { zh: '腾讯云短信', en: 'Tencent Cloud SMS' },
  GATEWAY: { zh: '自建短信网关', en: 'Own gateway' },
})

export { AsciiToken, chatChannels }

/** Everything that appears in the delivery log. */
export const messageProviders = vocabulary({ ...smsProviders.words, ...chatChannels.words })

export const smsOutcomes = vocabulary({
  ACCEPTED: { zh: '已受理', en: 'Accepted' },
  RETRY: { zh: '暂未发出', en: 'Not sent yet' },
  REFUSED: { zh: '已拒绝', en: 'Refused' },
  BROKEN: { zh: '账号或配置异常', en: 'Account or settings fault' },
  UNKNOWN: { zh: '结果未知', en: 'Outcome unknown' },
})

export const smsDeliveries = vocabulary({
  PENDING: { zh: '待回执', en: 'No report yet' },
  DELIVERED: { zh: '已送达', en: 'Delivered' },
  UNDELIVERED: { zh: '未送达', en: 'Not delivered' },
})

export const registeredTemplates = Object.keys(smsTexts) as [RegisteredTemplate, ...RegisteredTemplate[]]

const settings = {
  provider: z.enum(smsProviders),
  /** 云MAS, Aliyun, Tencent: scheme, host and port. Own gateway: the full address. */
  endpoint: z.string().trim().max(300),
  /** 云MAS `apId`, Aliyun AccessKey ID, Tencent SecretId. */
  account: AsciiToken.default(''),
  /** 云MAS `ecName`, Tencent `SmsSdkAppId`. */
  customer: text(100).trim().default(''),
  /** The signature without brackets; for 云MAS its code (签名编码). */
  signature: text(40).trim().default(''),
  /** Tencent only, such as ap-guangzhou. */
  region: AsciiToken.default(''),
  /** SHA-256 fingerprint of the endpoint's certificate. When set, only this certificate is accepted, regardless of its issuer. */
  certificateSha256: z
    .string()
    .trim()
    .regex(/^(|[\da-f]{2}(:?[\da-f]{2}){31})$/i, '证书指纹是 64 位十六进制数 / a fingerprint has 64 hexadecimal digits')
    .default(''),
  /** The provider's id of each template. 云MAS sends free text where there is none. */
  templateIds: z.partialRecord(z.enum(registeredTemplates), AsciiToken).default({}),
  /** Uses the texts without the site's address. Their templates must be registered separately. Left out: unchanged, at first false. */
  isLinkFree: z.boolean().optional(),
}

export const SmsSettingsInput = z.strictObject({
  ...settings,
  /** Left out: the stored one is kept, provided that provider, endpoint and account stay the same. */
  secret: AsciiToken.optional(),
})

export const SmsLogEntry = z.object({
  id: Id,
  at: Moment,
  /** Empty for messages whose recipient must stay unknown: reports and answers to bad reviews. */
  phoneMasked: z.string(),
  template: z.enum(smsTemplates),
  provider: z.enum(messageProviders),
  outcome: z.enum(smsOutcomes),
  /** The outcome in plain words, with the remedy. */
  explanation: Sentence,
  providerCode: z.string(),
  providerId: z.string(),
  tries: z.int(),
  /** Null when the provider cannot be asked. */
  delivery: z.enum(smsDeliveries).nullable(),
})

export const SmsOverview = z.object({
  /** What was saved on the console, without the secret. */
  settings: z.object(settings).nullable(),
  /** The version of `settings`. */
  version: Version,
  /** The operator has set `SMS_URL`, which is used while nothing is saved here. */
  hasSmsUrl: z.boolean(),
  /** The latest test since the settings were saved. */
  lastTest: SmsLogEntry.nullable(),
  /** What an administrator must repair. */
  fault: Sentence.nullable(),
  /** The installation's address, which is fixed text in some templates. */
  site: z.string(),
})

const params = idParams('organisationId')
const stepUpAccess = { ...topAdministrators, fresh: true } as const

export const getSmsSettings = operation({
  id: 'sms.getSettings',
  method: 'GET',
  path: '/organisations/:organisationId/sms/settings',
  summary: { zh: '查看短信设置', en: 'Read the SMS settings' },
  access: topAdministrators,
  params,
  returns: SmsOverview,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putSmsSettings = operation({
  id: 'sms.putSettings',
  method: 'PUT',
  path: '/organisations/:organisationId/sms/settings',
  summary: { zh: '修改短信设置', en: 'Change the SMS settings' },
  access: stepUpAccess,
  params,
  body: SmsSettingsInput.extend(optionalVersion),
  returns: SmsOverview,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED', 'STALE_VERSION'],
})

export const removeSmsSettings = operation({
  id: 'sms.removeSettings',
  method: 'DELETE',
  path: '/organisations/:organisationId/sms/settings',
  summary: { zh: '清除短信设置', en: 'Remove the SMS settings' },
  access: stepUpAccess,
  params,
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'PROOF_NEEDED'],
})

export const sendTestSms = operation({
  id: 'sms.sendTest',
  method: 'POST',
  path: '/organisations/:organisationId/sms/test',
  summary: { zh: '发送测试短信', en: 'Send a test message' },
  access: topAdministrators,
  params,
  body: z.strictObject({ phone: Phone }),
  returns: SmsLogEntry.pick({ outcome: true, explanation: true, providerCode: true }),
  fails: ['KIND_NOT_APPLICABLE', 'SMS_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

/** Uses POST so that the phone number does not appear in URLs or proxy logs. */
export const searchSmsLog = operation({
  id: 'sms.searchLog',
  method: 'POST',
  onlyReads: true,
  path: '/organisations/:organisationId/sms/log',
  summary: { zh: '查询短信发送记录', en: 'Search the SMS delivery log' },
  access: topAdministrators,
  params,
  query: PageQuery,
  body: z.strictObject({
    phone: Phone.optional(),
    outcome: z.enum(smsOutcomes).optional(),
    template: z.enum(smsTemplates).optional(),
    provider: z.enum(messageProviders).optional(),
  }),
  returns: page(SmsLogEntry),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const checkSmsDelivery = operation({
  id: 'sms.checkDelivery',
  method: 'POST',
  path: '/organisations/:organisationId/sms/log/:messageId/delivery',
  summary: { zh: '向服务商查询短信回执', en: 'Ask the provider whether a message was delivered' },
  access: topAdministrators,
  params: idParams('organisationId', 'messageId'),
  returns: SmsLogEntry,
  fails: ['KIND_NOT_APPLICABLE', 'NOT_FOUND', 'SMS_REPORT_UNAVAILABLE'],
})

export const openSmsLink = operation({
  id: 'sms.openLink',
  method: 'POST',
  path: '/sms-links',
  summary: { zh: '凭手机号和短信查询码打开页面', en: 'Exchange the short code of a text message for its link' },
  access: { public: true },
  nameless: true,
  body: z.strictObject({
    phone: Phone,
    key: z
      .string()
      .trim()
      .regex(/^[\da-z]{6}$/i, '查询码是 6 位字母或数字 / the code has six letters or digits'),
  }),
  returns: z.object({ link: z.string() }),
  fails: ['NOT_FOUND', 'TOO_MANY_ATTEMPTS'],
})

export const apiTag = { name: 'sms', description: '短信 / SMS' }
