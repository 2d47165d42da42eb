/** Two-person approval of merchants. Every change needs it: even disabling a merchant sends dues to that of a higher committee. */
import { type listMerchants, putMerchant } from '#contract/administration/payments'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { holds, roleNames } from '#contract/roles'
import { findNode, nameOf } from '#modules/directory/organisations'
import { committeesAbove } from '#modules/membership/dues'
import {
  areSafeguardsOn,
  type Context,
  hashOf,
  isContributorSql,
  type Job,
  listPostHolders,
  type LocalizedText,
  type Node,
  put,
  requireApproval,
  type Secrets,
  sql,
  uuidFromHash,
  validationError,
} from '#platform'

type PendingChange = ReturnsOf<typeof listMerchants>['pendingChanges'][number]
type Keys = { privateKey: string; apiKey: string; appSecret: string }
type Settings = Omit<BodyOf<typeof putMerchant>, 'pendingKeysId' | 'version' | keyof Keys> & Keys & { merchantId: string }
/** The merchant to which keys belong, and the addresses that they reach. */
type KeysTarget = Pick<Settings, 'merchantId' | 'apiUrl' | 'oauthApiUrl'>

/** The top organisation cannot end the posts of its last two holders of this permission (`isLastApprover`). */
const needs = 'agree:post'
const approverRoles = roleNames.filter((role) => holds(role, needs))
/** One day longer than a request stays open. */
const keptDays = 8

const fieldLabels: Record<Exclude<keyof Settings, 'merchantId'>, LocalizedText> = {
  committeeId: { zh: '收款党委', en: 'committee' },
  enabled: { zh: '启用状态', en: 'state' },
  apiUrl: { zh: '接口地址', en: 'API address' },
  appId: { zh: 'AppID', en: 'AppID' },
  serialNumber: { zh: '证书序列号', en: 'certificate serial number' },
  publicKeyId: { zh: '公钥 ID', en: 'public key ID' },
  publicKey: { zh: '微信支付公钥', en: 'public key' },
  privateKey: { zh: '商户私钥', en: 'private key' },
  apiKey: { zh: 'APIv3 密钥', en: 'APIv3 key' },
  appSecret: { zh: 'AppSecret', en: 'AppSecret' },
  oauthApiUrl: { zh: '授权服务地址', en: 'authorization API address' },
  h5Enabled: { zh: 'H5 支付', en: 'H5 payment' },
}

const listChanges = (before: Settings, after: Settings): LocalizedText[] =>
  (Object.keys(fieldLabels) as (keyof typeof fieldLabels)[])
    .filter((name) => String(before[name]).trim() !== String(after[name]).trim())
    .map((name) => fieldLabels[name])

/** Binds the keys to their requester, merchant and address, so that they cannot be used for another. */
const keysIdOf = (ctx: Context, { merchantId, apiUrl, oauthApiUrl, privateKey, apiKey, appSecret }: KeysTarget & Keys): string =>
  uuidFromHash(hashOf([ctx.account.id, merchantId, apiUrl, oauthApiUrl, privateKey, apiKey, appSecret]))

/** Gets the keys of the caller's request that awaits approval. @throws DomainError INVALID */
export async function getPendingKeys(ctx: Context, secrets: Secrets, id: string, target: KeysTarget): Promise<Keys> {
  const row = await ctx.find(sql<{ sealed: Buffer }>`select sealed from payments.pending_keys where id = ${id}`)
  const keys = row && (JSON.parse(secrets.open(row.sealed)) as Keys)
  if (keys !== undefined && keysIdOf(ctx, { ...target, ...keys }) === id) return keys
  throw validationError(
    'INVALID',
    'body.pendingKeysId',
    '待复核的密钥已失效，请重新填写并提交。',
    'The pending keys have expired. Enter and submit them again.',
  )
}

/** A suspended account counts too, or an administrator could suspend the second person and then act alone. */
async function hasSecondPerson(ctx: Context, top: Node): Promise<boolean> {
  return (await listPostHolders(ctx, top.id, approverRoles, { includeSuspended: true })).some((accountId) => accountId !== ctx.account.id)
}

/** Names the merchant that `after` takes over from: the committee's newest other one, or else the nearest enabled one above it. */
async function describeReplacedMerchant(ctx: Context, after: Settings): Promise<LocalizedText | undefined> {
  const committee = await findNode(ctx, after.committeeId)
  if (committee === undefined) return undefined
  const ids = [committee, ...(await committeesAbove(ctx, committee))].map(({ id }) => id)
  const row = await ctx.find(sql<{ id: string; name: string; enabled: boolean }>`
    select m.id, ${nameOf(sql`m.committee_id`)} as name, m.enabled from payments.merchant m
    where m.id <> ${after.merchantId} and m.committee_id = any(${ids}::uuid[]) and (m.enabled or m.committee_id = ${committee.id})
    order by array_position(${ids}::uuid[], m.committee_id), m.created_on desc, m.id limit 1`)
  if (row === undefined) return undefined
  return {
    zh: `原商户号：${row.id}（${row.name}${row.enabled ? '' : '，已停用'}）。`,
    en: ` Previous merchant: ${row.id} (${row.name}${row.enabled ? '' : ', disabled'}).`,
  }
}

/** Describes the committee, AppID, API address and merchant number that the change replaces. */
async function listPreviousValues(ctx: Context, before: Settings | undefined, after: Settings): Promise<LocalizedText[]> {
  const isMoved = before !== undefined && before.committeeId !== after.committeeId
  const committee = isMoved ? await findNode(ctx, before.committeeId) : undefined
  const takesOver = after.enabled && (isMoved || before?.enabled !== true)
  return [
    committee && { zh: `原收款党委：${committee.name}。`, en: ` Previous committee: ${committee.name}.` },
    before !== undefined && before.appId !== after.appId
      ? { zh: `原 AppID：${before.appId}。`, en: ` Previous AppID: ${before.appId}.` }
      : undefined,
    before !== undefined && before.apiUrl !== after.apiUrl
      ? { zh: `原接口地址：${before.apiUrl || '微信支付官方地址'}。`, en: ` Previous API address: ${before.apiUrl || 'WeChat Pay’s own'}.` }
      : undefined,
    takesOver ? await describeReplacedMerchant(ctx, after) : undefined,
  ].filter((text) => text !== undefined)
}

/** Names a changed H5 setting, and an address other than WeChat's that gets the AppSecret. */
function describePhoneSettings(before: Settings | undefined, { h5Enabled, oauthApiUrl }: Settings): LocalizedText[] {
  return [
    h5Enabled !== (before?.h5Enabled ?? false) && {
      zh: `H5 支付：${h5Enabled ? '启用' : '停用'}。`,
      en: ` H5 payment: ${h5Enabled ? 'on' : 'off'}.`,
    },
    Boolean(oauthApiUrl) && { zh: `授权服务地址：${oauthApiUrl}。`, en: ` Authorization API address: ${oauthApiUrl}.` },
  ].filter((text) => text !== false)
}

async function describeChange(ctx: Context, before: Settings | undefined, after: Settings): Promise<LocalizedText> {
  const { merchantId, enabled, apiUrl } = after
  const committee = (await findNode(ctx, after.committeeId))?.name ?? ''
  const changes = before === undefined ? [{ zh: '新增商户', en: 'new merchant' }] : listChanges(before, after)
  const details = [...describePhoneSettings(before, after), ...(await listPreviousValues(ctx, before, after))]
  return {
    zh: `变更微信支付商户${merchantId}（${changes.map(({ zh }) => zh).join('、')}）。收款党委：${committee}；AppID：${after.appId}；状态：${enabled ? '启用' : '停用'}；接口地址：${apiUrl || '微信支付官方地址'}。${details.map(({ zh }) => zh).join('')}`,
    en: `Change WeChat Pay merchant ${merchantId} (${changes.map(({ en }) => en).join(', ')}). Committee: ${committee}; AppID: ${after.appId}; ${enabled ? 'enabled' : 'disabled'}; API address: ${apiUrl || 'WeChat Pay’s own'}.${details.map(({ en }) => en).join('')}`,
  }
}

/**
 * Returns if the change is approved or needs no approval. A waiting request is stored with its pending keys, and with
 * its version, so that the approval cannot overwrite a later change.
 * @throws DomainError AGREEMENT_NEEDED, TOO_MANY_ATTEMPTS
 */
export async function requireMerchantApproval(
  ctx: Context,
  secrets: Secrets,
  top: Node,
  { before, after, version }: { before: Settings | undefined; after: Settings; version: number | undefined },
): Promise<void> {
  if (before !== undefined && listChanges(before, after).length === 0) return
  if (!(await areSafeguardsOn(ctx)) || !(await hasSecondPerson(ctx, top))) return
  const { merchantId, privateKey, apiKey, appSecret, ...body } = after
  const id = keysIdOf(ctx, after)
  const expiresAt = new Date(ctx.now.getTime() + keptDays * 86_400_000)
  const sealed = secrets.seal(JSON.stringify({ privateKey, apiKey, appSecret }))
  const storeWith = (next: Context) => next.query(put('payments.pending_keys', ['id'], { id, sealed, expiresAt }))
  const asked = {
    params: { organisationId: top.id, merchantId },
    body: { ...body, pendingKeysId: id, ...(version !== undefined && { version }) },
  }
  const about = await describeChange(ctx, before, after)
  await requireApproval(ctx, { secrets }, { operation: putMerchant, needs, node: top, about, asked, storeWith })
  await ctx.query(sql`delete from payments.pending_keys where id = ${id}`)
}

/** Lists the open requests of all administrators, each with the people who may decide it. */
export async function listPendingChanges(ctx: Context, top: Node): Promise<PendingChange[]> {
  const holderIds = await listPostHolders(ctx, top.id, approverRoles)
  return ctx.query(sql<PendingChange>`
    select g.id as agreement_id, g.about, g.by_name, g.good_until, coalesce(approvers.names, '{}') as approver_names,
      ${ctx.account.id}::uuid = any(approvers.ids || g.account_id) as involves_me
    from platform.agreement g, lateral (
      select array_agg(a.id) as ids, array_agg(a.name order by a.name) as names from platform.account a
      where a.id = any(${holderIds}::uuid[]) and not (${isContributorSql({ accounts: sql`array[g.account_id]` })})) approvers
    where g.county = ${top.county} and g.operation = ${putMerchant.id} and g.state = 'ASKED' and g.good_until > ${ctx.now}
    order by g.made_at, g.id`)
}

export const deletePendingKeysJob: Job = {
  name: 'payments.deletePendingKeys',
  cron: '35 3 * * *',
  async work(ctx) {
    await ctx.query(sql`delete from payments.pending_keys where expires_at < ${ctx.now}`)
  },
}
