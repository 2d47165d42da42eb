/** WeChat Pay merchants: each receives the dues of one committee's branches. Top administrators manage them. */
import { createPrivateKey, createPublicKey, type KeyObject, randomUUID } from 'node:crypto'
import type { listMerchants, putMerchant, testMerchant } from '#contract/administration/payments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { loadProviderSettings } from '#modules/administration/integrations'
import { announceSettingsChange } from '#modules/administration/sms'
import { findNode, nameOf } from '#modules/directory/organisations'
import { collectsDues, committeesAbove, hasLedger } from '#modules/membership/dues'
import {
  assertUnchanged,
  type Context,
  domainError,
  DomainError,
  findEndpointProblem,
  type LocalizedText,
  type Node,
  put,
  rateLimit,
  type RawBuilder,
  type RunInTransaction,
  type Secrets,
  type Services,
  sql,
  versionOf,
} from '#platform'
import { dayOf } from '#rules'
import { clearFault } from './faults.ts'
import { getPendingKeys, listPendingChanges, requireMerchantApproval } from './merchantApproval.ts'
import { breakerKey, type Credentials, WechatPay } from './wechatPay/client.ts'
import { asWechatPayError, type Failure, failures } from './wechatPay/errors.ts'
import { findOpenid, oauthBreakerKey, type OauthSettings } from './wechatPay/oauth.ts'

export interface Merchant extends Credentials, OauthSettings {
  h5Enabled: boolean
  committeeId: string
  committeeName: string
  enabled: boolean
  createdOn: string
  fault: Failure | null
}

type MerchantSettings = Omit<Merchant, 'committeeName' | 'fault'>

const testsAnHour = 20

/** For merchants that were stored without these settings. */
export const phoneDefaults = { h5Enabled: false, appSecret: '', oauthApiUrl: '' }

/** Loads all merchants, or the one with this id. */
export async function loadMerchants(ctx: Context, secrets: Secrets, id?: string): Promise<Merchant[]> {
  const rows = await ctx.query(sql<Omit<Merchant, keyof Credentials | keyof typeof phoneDefaults> & { sealed: Buffer }>`
    select m.committee_id, ${nameOf(sql`m.committee_id`)} as committee_name, m.enabled, m.created_on, m.fault, m.sealed
    from payments.merchant m where ${id === undefined ? sql`true` : sql`m.id = ${id}`} order by m.id`)
  return rows.map(({ sealed, ...row }) => ({ ...row, ...phoneDefaults, ...(JSON.parse(secrets.open(sealed)) as Credentials) }))
}

/** Finds the id of the enabled merchant of the nearest committee above a branch. */
export async function findMerchantIdFor(ctx: Context, branch: Node): Promise<string | undefined> {
  const ids = (await committeesAbove(ctx, branch)).map(({ id }) => id)
  const row = await ctx.find(sql<{ id: string }>`
    select id from payments.merchant where enabled and committee_id = any(${ids}::uuid[]) order by array_position(${ids}::uuid[], committee_id) limit 1`)
  return row?.id
}

/** SQL: the row's `merchant_id` is a merchant of this committee. */
export const ofCommittee = ({ id }: Node): RawBuilder<unknown> =>
  sql`merchant_id in (select id from payments.merchant where committee_id = ${id})`

export const notifyUrlOf = ({ origin }: Services, merchantId: string): string => `${origin()}/api/wechat-pay/${merchantId}/notices`

/** The AppID of the installation's service account, to which members link their accounts. */
export const findServiceAccountId = async (ctx: Context, secrets: Secrets): Promise<string | null> =>
  (await loadProviderSettings(ctx, secrets)).get('WECHAT')?.clientId ?? null

const versionedFields = [
  'committeeId',
  'appId',
  'serialNumber',
  'publicKeyId',
  'publicKey',
  'apiUrl',
  'enabled',
  'h5Enabled',
  'oauthApiUrl',
] as const

/** Lists the values that a merchant's version covers: those that an administrator edits, without the secrets. */
const listVersionedValues = (merchant: Partial<Record<(typeof versionedFields)[number], unknown>> | undefined): unknown[] =>
  versionedFields.map((field) => merchant?.[field])

/** The merchants without their secrets. */
export async function describeMerchants(ctx: Context, secrets: Secrets, top: Node): Promise<ReturnsOf<typeof listMerchants>> {
  const merchants = await loadMerchants(ctx, secrets)
  return {
    items: merchants.map(
      ({ privateKey: _privateKey, apiKey: _apiKey, appSecret: _appSecret, createdOn: _createdOn, fault, ...merchant }) => ({
        ...merchant,
        fault: fault && failures[fault],
        version: versionOf(listVersionedValues(merchant)),
      }),
    ),
    idsWithAppSecret: merchants.filter(({ appSecret }) => appSecret !== '').map(({ merchantId }) => merchantId),
    serviceAccountId: await findServiceAccountId(ctx, secrets),
    pendingChanges: await listPendingChanges(ctx, top),
  }
}

/** Stores a merchant without checks, and clears its fault. */
export async function storeMerchant(
  ctx: Context,
  secrets: Secrets,
  { committeeId, enabled, createdOn, ...credentials }: MerchantSettings,
): Promise<void> {
  const sealed = secrets.seal(JSON.stringify(credentials))
  await ctx.query(
    put('payments.merchant', ['id'], { id: credentials.merchantId, committeeId, enabled, createdOn, sealed, fault: null, failedOn: null }),
  )
}

function isRsaKey(parse: (pem: string) => KeyObject, pem: string): boolean {
  try {
    const key = parse(pem)
    return key.asymmetricKeyType === 'rsa' && (key.asymmetricKeyDetails?.modulusLength ?? 0) >= 2048
  } catch {
    return false
  }
}

/** @throws DomainError INVALID */
async function assertValid(ctx: Context, merchant: MerchantSettings): Promise<void> {
  const committee = await findNode(ctx, merchant.committeeId)
  const other = await ctx.find(sql<{ id: string }>`
    select id from payments.merchant where committee_id = ${merchant.committeeId} and enabled and id <> ${merchant.merchantId}`)
  const missing = { zh: '请填写此项。', en: 'Fill in this field.' }
  const checks: [field: string, isWrong: boolean, message: LocalizedText | undefined][] = [
    [
      'committeeId',
      committee === undefined || (committee.ended && merchant.enabled) || !hasLedger(committee) || collectsDues(committee),
      { zh: '请选择管理党费的党委，支部和总支不能收款。', en: 'Select a committee that keeps dues. A branch cannot receive payments.' },
    ],
    [
      'committeeId',
      merchant.enabled && other !== undefined,
      { zh: `该党委已启用商户${other?.id}，请先将其停用。`, en: `This committee already uses merchant ${other?.id}. Disable that first.` },
    ],
    ['appId', merchant.appId === '', missing],
    [
      'serialNumber',
      !/^[\da-f]+$/i.test(merchant.serialNumber),
      { zh: '请填写商户 API 证书的序列号。', en: 'Enter the serial number of the API certificate.' },
    ],
    [
      'publicKeyId',
      !/^\w+$/.test(merchant.publicKeyId),
      { zh: '请填写公钥 ID，形如 PUB_KEY_ID_…。', en: 'Enter the key’s ID, such as PUB_KEY_ID_….' },
    ],
    [
      'privateKey',
      !isRsaKey(createPrivateKey, merchant.privateKey),
      { zh: '请粘贴 apiclient_key.pem 的全部内容，含首尾两行。', en: 'Paste all of apiclient_key.pem, with its first and last line.' },
    ],
    [
      'publicKey',
      // The public key is shown on the settings page, so a private key must not be stored here.
      merchant.publicKey.includes('PRIVATE KEY') || !isRsaKey(createPublicKey, merchant.publicKey),
      { zh: '请粘贴 pub_key.pem 的全部内容，含首尾两行。', en: 'Paste all of pub_key.pem, with its first and last line.' },
    ],
    ['apiKey', !/^[!-~]{32}$/.test(merchant.apiKey), { zh: 'APIv3 密钥为 32 位字符。', en: 'The APIv3 key has 32 characters.' }],
    ['apiUrl', merchant.apiUrl !== '', findEndpointProblem(merchant.apiUrl)],
    [
      'appSecret',
      !/^[!-~]*$/.test(merchant.appSecret),
      { zh: 'AppSecret 不能含空格和汉字，请重新粘贴。', en: 'An AppSecret has no spaces or Chinese characters. Paste it again.' },
    ],
    ['oauthApiUrl', merchant.oauthApiUrl !== '', findEndpointProblem(merchant.oauthApiUrl)],
  ]
  const fields = checks.flatMap(([field, isWrong, message]) =>
    isWrong && message !== undefined ? [{ path: `body.${field}`, message }] : [],
  )
  if (fields.length > 0) throw new DomainError('INVALID', { fields })
}

/**
 * Saves a merchant, and tells the other top administrators, because a changed merchant could divert money.
 * @throws DomainError INVALID, STALE_VERSION, AGREEMENT_NEEDED
 */
export async function saveMerchant(
  ctx: Context,
  secrets: Secrets,
  top: Node,
  merchantId: string,
  body: BodyOf<typeof putMerchant>,
): Promise<void> {
  const { version, pendingKeysId, privateKey, apiKey, appSecret, h5Enabled, oauthApiUrl, ...input } = body
  const read = async () => listVersionedValues((await loadMerchants(ctx, secrets, merchantId))[0])
  await assertUnchanged(ctx, { key: `merchant ${merchantId}`, version, read, next: listVersionedValues(body) })
  const [before] = await loadMerchants(ctx, secrets, merchantId)
  const kept = before?.apiUrl === input.apiUrl ? before : undefined
  const settings = {
    ...input,
    h5Enabled: h5Enabled ?? before?.h5Enabled ?? false,
    oauthApiUrl: oauthApiUrl ?? before?.oauthApiUrl ?? '',
    merchantId,
  }
  // A stored secret must not go to a new address or serve another account.
  const keptSecret = before?.appId === settings.appId && before.oauthApiUrl === settings.oauthApiUrl ? before.appSecret : ''
  const keys =
    pendingKeysId !== undefined
      ? await getPendingKeys(ctx, secrets, pendingKeysId, settings)
      : { privateKey: privateKey ?? kept?.privateKey ?? '', apiKey: apiKey ?? kept?.apiKey ?? '', appSecret: appSecret ?? keptSecret }
  const merchant = { ...settings, ...keys, createdOn: before?.createdOn ?? dayOf(ctx.now) }
  await assertValid(ctx, merchant)
  await requireMerchantApproval(ctx, secrets, top, { before, after: { ...settings, ...keys }, version })
  await storeMerchant(ctx, secrets, merchant)
  const change = { zh: `修改了微信支付商户${merchantId}`, en: `changed the WeChat Pay merchant ${merchantId}` }
  await announceSettingsChange(ctx, top, 'payments.putMerchant', change, {
    kind: 'payments.settings',
    title: { zh: '微信支付设置已变更', en: 'The WeChat Pay settings were changed' },
    because: { zh: '网上交纳的党费进入该商户。', en: 'Online dues are paid to this merchant.' },
    href: '/console/payments',
  })
}

/** Places an order of one 分 and closes it. It is shown to nobody, so it cannot be paid. @param address makes it an H5 order */
async function placeTestOrder(services: Services, merchant: Merchant, address?: string): Promise<void> {
  const [client, tradeNumber] = [new WechatPay(merchant, services.circuitBreaker), randomUUID().replaceAll('-', '')]
  const notifyUrl = notifyUrlOf(services, merchant.merchantId)
  await client.placeOrder({ tradeNumber, fen: 1, expiresAt: new Date(Date.now() + 120_000), notifyUrl, address })
  await client.closeOrder(tradeNumber)
}

/**
 * Checks the keys, the AppID and H5 payment with test orders, and the AppSecret with an invalid code.
 * @param address the caller's IP address
 * @throws DomainError PROVIDER_NOT_CONFIGURED, TOO_MANY_ATTEMPTS
 */
export async function runMerchantTest(
  services: Services,
  within: RunInTransaction,
  merchantId: string,
  address: string,
): Promise<ReturnsOf<typeof testMerchant>> {
  const [merchant] = await within(async (ctx) => {
    await rateLimit(ctx, 'provider test', services.secrets.passing('account', ctx.account.id), testsAnHour, 3600)
    ctx.audit({ operation: 'payments.testMerchant', county: ctx.post.node.county, subjectId: null, rows: 1 })
    return loadMerchants(ctx, services.secrets, merchantId)
  })
  if (merchant === undefined) throw domainError('PROVIDER_NOT_CONFIGURED', '请先保存商户设置。', 'Save the merchant first.')
  if (services.demo)
    return { ok: true, explanation: { zh: '演示环境不连接微信支付。', en: 'The demo does not connect to WeChat Pay.' }, providerCode: '' }
  services.circuitBreaker.reset(breakerKey(merchantId))
  services.circuitBreaker.reset(oauthBreakerKey(merchant.appId))
  try {
    await placeTestOrder(services, merchant)
    if (merchant.h5Enabled) await placeTestOrder(services, merchant, address)
    if (merchant.appSecret !== '') await findOpenid(merchant, services.circuitBreaker, 'test')
  } catch (error) {
    const { reason, code } = asWechatPayError(error)
    return { ok: false, explanation: failures[reason], providerCode: code }
  }
  await within((ctx) => clearFault(ctx, merchantId, 'order', 'h5Order', 'authorization'))
  const explanation = {
    zh: '扫码下单和验签正常。微信内支付、H5 支付域名和 APIv3 密钥须通过实际交纳来验证。',
    en: 'QR orders and signatures work. Only real payments test JSAPI, the H5 domain and the APIv3 key.',
  }
  return { ok: true, explanation, providerCode: '' }
}
