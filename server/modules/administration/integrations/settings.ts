/** The providers' settings. They are read from the database for each use, so a change reaches every process at once. */
import { getProviderSettings, identityProviders, type putProviderSettings } from '#contract/administration/integrations'
import type { BodyOf } from '#contract/operation'
import { announceSettingsChange } from '#modules/administration/sms'
import {
  assertUnchanged,
  type Context,
  domainError,
  DomainError,
  findEndpointProblem,
  type LocalizedText,
  type Node,
  put,
  type Secrets,
  sql,
} from '#platform'
import { providers } from './providers/index.ts'
import type { ProviderCode, Settings } from './providers/provider.ts'

/** The providers that are turned on, in the order of `identityProviders`. */
export async function loadSettings(ctx: Context, secrets: Secrets): Promise<Map<ProviderCode, Settings>> {
  const rows = await ctx.query(sql<{ provider: ProviderCode; sealed: Buffer }>`
    select provider, sealed from integrations.setting order by array_position(${[...identityProviders]}::text[], provider)`)
  return new Map(rows.map(({ provider, sealed }) => [provider, JSON.parse(secrets.open(sealed)) as Settings]))
}

/** @throws DomainError PROVIDER_NOT_CONFIGURED */
export async function getSettings(ctx: Context, secrets: Secrets, provider: ProviderCode): Promise<Settings> {
  const settings = (await loadSettings(ctx, secrets)).get(provider)
  if (settings !== undefined) return settings
  const { zh, en } = identityProviders.words[provider]
  throw domainError('PROVIDER_NOT_CONFIGURED', `本平台尚未开通${zh}，请联系管理员。`, `${en} is not set up. Contact an administrator.`)
}

/** Returns the settings that an administrator may read. Parsing drops the secret. */
export const withoutSecret = (settings: Omit<Settings, 'secret'> | undefined) =>
  getProviderSettings.returns.shape.settings.parse(settings ?? null)

/** The name that users see. */
export const nameOf = (provider: ProviderCode, settings: Settings | undefined): LocalizedText =>
  settings?.label ? { zh: settings.label, en: settings.label } : identityProviders.words[provider]

/** Subjects are unique within a tenant. It includes the address, because a server at another address could claim to be any linked user. */
export const tenantOf = ({ clientId, apiUrl }: Settings): string => `${clientId}@${apiUrl.replace(/\/+$/, '')}`

export const canNotify = (provider: ProviderCode, settings: Settings): boolean =>
  providers[provider].send !== undefined && (provider !== 'WECHAT' || settings.templateId !== '')

/** Stores the settings and drops the access token and the fault of the earlier ones. */
export async function storeSettings(ctx: Context, secrets: Secrets, provider: ProviderCode, settings: Settings): Promise<void> {
  const state = { tokenSealed: null, tokenExpiresAt: null, renewingUntil: null, signInFault: null, signInFailedAt: null }
  await ctx.query(
    put('integrations.setting', ['provider'], { provider, sealed: secrets.seal(JSON.stringify(settings)), changedAt: ctx.now, ...state }),
  )
}

/** @throws DomainError INVALID */
function assertValid(provider: ProviderCode, settings: Settings): void {
  const required = [
    'clientId',
    'secret',
    ...providers[provider].required,
    ...(settings.templateId === '' ? [] : (['textKey'] as const)),
  ] as const
  const problems = [
    ...required.map((field) => [field, settings[field] === '' ? { zh: '请填写此项。', en: 'Fill in this field.' } : undefined] as const),
    ...(['apiUrl', 'loginUrl'] as const).map(
      (field) => [field, settings[field] === '' ? undefined : findEndpointProblem(settings[field])] as const,
    ),
  ]
  const fields = problems.flatMap(([field, message]) => (message === undefined ? [] : [{ path: `body.${field}`, message }]))
  if (fields.length > 0) throw new DomainError('INVALID', { fields })
}

/** Audits a change, and notifies the other top administrators and the auditors. */
export const announce = (ctx: Context, top: Node, operation: string, change: LocalizedText): Promise<void> =>
  announceSettingsChange(ctx, top, operation, change, {
    kind: 'integrations.settings',
    title: { zh: '第三方接入设置已变更', en: 'A sign-in provider’s settings were changed' },
    because: { zh: '第三方平台可以登录已绑定的账号。', en: 'A provider can sign in to linked accounts.' },
    href: '/console/integrations',
  })

/**
 * Saves a provider's settings. The stored secret is kept only for the same address and client, so it cannot be sent elsewhere.
 * @throws DomainError INVALID, STALE_VERSION
 */
export async function saveSettings(
  ctx: Context,
  secrets: Secrets,
  top: Node,
  provider: ProviderCode,
  { version, ...input }: BodyOf<typeof putProviderSettings>,
): Promise<void> {
  const read = async () => withoutSecret((await loadSettings(ctx, secrets)).get(provider))
  await assertUnchanged(ctx, { key: `provider ${provider}`, version, read, next: withoutSecret(input) })
  const before = (await loadSettings(ctx, secrets)).get(provider)
  const isSameClient = before?.clientId === input.clientId && before.apiUrl === input.apiUrl
  const settings = { ...input, secret: input.secret ?? (isSameClient ? before.secret : '') }
  assertValid(provider, settings)
  await storeSettings(ctx, secrets, provider, settings)
  const { zh, en } = identityProviders.words[provider]
  await announce(ctx, top, 'integrations.putSettings', { zh: `修改了${zh}的接入设置`, en: `changed the settings of ${en}` })
}

/** Turns a provider off. Links stay, and work again if the same provider is turned on. */
export async function removeSettings(ctx: Context, top: Node, provider: ProviderCode): Promise<void> {
  if ((await ctx.find(sql`delete from integrations.setting where provider = ${provider} returning 1`)) === undefined) return
  const { zh, en } = identityProviders.words[provider]
  await announce(ctx, top, 'integrations.removeSettings', { zh: `停用了${zh}`, en: `turned ${en} off` })
}
