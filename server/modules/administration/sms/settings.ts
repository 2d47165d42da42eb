/** The provider's settings. They are read from the database for each message, so a change reaches every process at once. */
import { randomUUID } from 'node:crypto'
import type { BodyOf } from '#contract/operation'
import { holds, roleNames } from '#contract/roles'
import { type putSmsSettings, SmsOverview, smsProviders } from '#contract/administration/sms'
import {
  assertUnchanged,
  auditWithAddress,
  type Context,
  DomainError,
  type FieldProblem,
  findEndpointProblem,
  listPostHolders,
  type Node,
  type Notice,
  put,
  type LocalizedText,
  type Services,
  sql,
  notifyAll,
} from '#platform'
import { providers } from './providers/index.ts'
import type { Settings } from './providers/provider.ts'

export type Keys = Pick<Services, 'secrets' | 'smsUrl'>

/** Loads the settings saved on the console. */
export async function findSavedSettings(ctx: Context, { secrets }: Pick<Keys, 'secrets'>): Promise<Settings | undefined> {
  const row = await ctx.find(sql<{ sealed: Buffer }>`select sealed from sms.setting`)
  return row && (JSON.parse(secrets.open(row.sealed)) as Settings)
}

/** Returns the settings that an administrator may read. Parsing drops the secret. */
export const withoutSecret = (settings: Settings | undefined) => SmsOverview.shape.settings.parse(settings ?? null)

/** Returns the active settings: those saved on the console, or else `SMS_URL`. */
export async function findSettings(ctx: Context, keys: Keys): Promise<Settings | undefined> {
  const saved = await findSavedSettings(ctx, keys)
  if (saved !== undefined || keys.smsUrl === undefined) return saved
  const empty = { account: '', secret: '', customer: '', region: '', certificateSha256: '', templateIds: {} }
  return { ...empty, provider: 'GATEWAY', endpoint: keys.smsUrl, signature: '一公里' }
}

export async function storeSettings(ctx: Context, { secrets }: Keys, settings: Settings, changedAt = ctx.now): Promise<void> {
  await ctx.query(put('sms.setting', ['id'], { id: true, sealed: secrets.seal(JSON.stringify(settings)), changedAt }))
}

function listProblems(settings: Settings): FieldProblem[] {
  const { required, needsTemplates } = providers[settings.provider]
  const missing = { zh: '所选服务商需要填写此项。', en: 'This provider needs this field.' }
  const problems: Record<string, LocalizedText | undefined> = {
    endpoint: findEndpointProblem(settings.endpoint),
    ...Object.fromEntries(required.filter((field) => settings[field] === '').map((field) => [field, missing])),
  }
  if (/[【】]/.test(settings.signature)) problems['signature'] = { zh: '签名无需包含【】。', en: 'Enter the signature without brackets.' }
  if (settings.certificateSha256 !== '' && !/^https:/i.test(settings.endpoint))
    problems['certificateSha256'] = { zh: '只有 https 地址才能填写证书指纹。', en: 'A fingerprint needs an https endpoint.' }
  if (needsTemplates && !settings.templateIds.CODE)
    problems['templateIds.CODE'] = { zh: '请填写登录验证码的模板编号。', en: 'Enter the template id of the sign-in code.' }
  return Object.entries(problems).flatMap(([field, message]) => (message === undefined ? [] : [{ path: `body.${field}`, message }]))
}

/**
 * Audits a change to an outside service's settings, and notifies the other top administrators and the auditors.
 * @param change what the caller did, as a sentence without its subject
 */
export async function announceSettingsChange(
  ctx: Context,
  top: Node,
  operation: string,
  change: LocalizedText,
  notice: Pick<Notice, 'kind' | 'title' | 'because' | 'href'>,
): Promise<void> {
  auditWithAddress(ctx, operation, top.id, { county: top.county })
  const guardians = await listPostHolders(ctx, top.id, [...roleNames.filter((role) => holds(role, 'manage:installation', true)), 'AUDITOR'])
  const { id, name } = ctx.account
  await notifyAll(
    ctx,
    guardians.filter((accountId) => accountId !== id),
    {
      ...notice,
      body: { zh: `${name}${change.zh}。如有疑问，请立即核实。`, en: `${name} ${change.en}. If this is unexpected, check it now.` },
      once: `${notice.kind}:${randomUUID()}`,
    },
  )
}

const announceChange = (ctx: Context, top: Node, operation: string, change: LocalizedText): Promise<void> =>
  announceSettingsChange(ctx, top, operation, change, {
    kind: 'sms.settings',
    title: { zh: '短信设置已变更', en: 'The SMS settings were changed' },
    because: { zh: '短信通道可以读取登录验证码。', en: 'The SMS gateway can read sign-in codes.' },
    href: '/console/sms',
  })

/**
 * Saves the settings. The stored secret is kept only for the same provider, endpoint and account, so it cannot be sent elsewhere.
 * @throws DomainError INVALID, STALE_VERSION
 */
export async function saveSettings(
  ctx: Context,
  keys: Keys,
  top: Node,
  { version, ...input }: BodyOf<typeof putSmsSettings>,
): Promise<void> {
  const read = async () => withoutSecret(await findSavedSettings(ctx, keys))
  const { secret: _secret, ...next } = input
  await assertUnchanged(ctx, { key: 'sms settings', version, read, next })
  const before = await findSavedSettings(ctx, keys)
  const isSameAccount = (['provider', 'endpoint', 'account', 'certificateSha256'] as const).every(
    (field) => before?.[field] === input[field],
  )
  const secret = input.secret ?? (isSameAccount ? (before?.secret ?? '') : '')
  const settings = { ...input, secret, isLinkFree: input.isLinkFree ?? before?.isLinkFree ?? false }
  const fields = listProblems(settings)
  if (fields.length > 0) throw new DomainError('INVALID', { fields })
  await storeSettings(ctx, keys, settings)
  const [{ zh, en }, { host }] = [smsProviders.words[settings.provider], new URL(settings.endpoint)]
  await announceChange(ctx, top, 'sms.putSettings', { zh: `将短信通道设为${zh}（${host}）`, en: `set the gateway to ${en} (${host})` })
}

/** Deletes the saved settings. `SMS_URL` applies again, if the operator has set it. */
export async function removeSettings(ctx: Context, top: Node): Promise<void> {
  if ((await ctx.find(sql`delete from sms.setting returning id`)) === undefined) return
  await announceChange(ctx, top, 'sms.removeSettings', { zh: '清除了短信设置', en: 'removed the SMS settings' })
}
