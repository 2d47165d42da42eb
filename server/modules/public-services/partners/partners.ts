/** Registers partner systems and authenticates them by API key. */
import { randomBytes } from 'node:crypto'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partners'
import { holds } from '#contract/roles'
import {
  type Context,
  DomainError,
  domainError,
  isCurrentPostSql,
  type TaskSource,
  type Node,
  save,
  checkIdempotency,
  type Services,
  sql,
  update,
  validationError,
} from '#platform'
import { hashOfSecret, isCentre } from '#modules/public-services/reports'
import { isActivePartner } from './deliveries.ts'
import { isAllowedWebhookUrl } from './webhooks.ts'

export interface Partner {
  id: string
  agencyId: string
  county: string
  name: string
  kind: (typeof contract.partnerKinds)[number]
  webhook: string
  /** The account that received the key. */
  keyedBy: string | null
}

const invalidKeyMessage = {
  zh: '密钥无效、已停用或无权调用该接口，请联系登记单位。',
  en: 'The key is invalid, revoked or not allowed for this API. Contact the registering agency.',
}

export const renewKeyError = (): DomainError =>
  domainError('NOT_ALLOWED', '请本单位现任负责人在“系统对接”中换发密钥。', 'Have the key renewed by a current head of this agency.')

/** SQL condition: the user who received the key of partner `p` no longer heads its agency or a superior one. */
const needsRenewal = sql`(p.keyed_by is not null and not exists (
  select from (select * from platform.post p where ${isCurrentPostSql}) post
  join agencies.agency headed on headed.id = post.node_id join agencies.agency own on starts_with(own.path, headed.path)
  where post.account_id = p.keyed_by and post.role = 'AGENCY_HEAD' and own.id = p.agency_id))`

const invalidKeyError = () => new DomainError('KEY_REFUSED', { status: 403, sentence: invalidKeyMessage })

/**
 * Authenticates a partner that submits a report. A former head's key still works, so that no resident's report is lost. A key has 256
 * random bits, so failed attempts need no rate limit.
 * @throws DomainError KEY_REFUSED
 */
export async function authenticateSubmitter(ctx: Context, key = ctx.caller.secret ?? ''): Promise<Partner & { needsRenewal: boolean }> {
  const partner = await ctx.find(sql<Partner & { needsRenewal: boolean }>`
    select *, ${needsRenewal} as needs_renewal from partners.partner p where key_hash = ${hashOfSecret(key)} and ${isActivePartner}`)
  if (partner === undefined) throw invalidKeyError()
  return partner
}

/**
 * Authenticates a partner that reads or takes a step.
 * @param kind the required kind of partner; any kind by default
 * @throws DomainError KEY_REFUSED, and NOT_ALLOWED for a former head's key
 */
export async function authenticatePartner(ctx: Context, key?: string, kind?: Partner['kind']): Promise<Partner> {
  const partner = await authenticateSubmitter(ctx, key)
  if (partner.kind !== (kind ?? partner.kind)) throw invalidKeyError()
  if (partner.needsRenewal) throw renewKeyError()
  return partner
}

/** Gives the agency's head a task for each key that a former head received. */
export const listKeyRenewalTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'change:agency', true)) return []
  const partners = await ctx.query(sql<Pick<Partner, 'id' | 'name'>>`
    select id, name from partners.partner p where agency_id = ${post.node.id} and ${isActivePartner} and ${needsRenewal}`)
  return partners.map(({ id, name }) => ({
    key: `renew-${id}`,
    kind: 'partners.renewKey',
    title: { zh: `${name}的对接密钥待换发`, en: `Renew the key of ${name}` },
    note: {
      zh: '原领取人已离任，换发前该系统不能查询或办理。',
      en: 'Its holder has left. Until then the system cannot read or handle anything.',
    },
    act: { zh: '换发密钥', en: 'Renew the key' },
    href: '/console/partners',
    postId: post.id,
    since: null,
    due: null,
  }))
}

const deliveryCount = (state: string) =>
  sql`(select count(*)::int from partners.delivery d where d.county = p.county and d.partner_id = p.id and d.state = ${sql.lit(state)})`

export const listPartners = (ctx: Context, node: Node) =>
  ctx.query(sql<ReturnsOf<typeof contract.listPartners>['items'][number]>`
    select id, name, kind, webhook, version, key_hash is null as revoked, ${deliveryCount('WAITING')} as waiting, ${deliveryCount('DEAD')} as dead
    from partners.partner p where agency_id = ${node.id} order by revoked, name, id`)

/**
 * Creates or updates a partner. Renewing invalidates the old keys immediately and reactivates a revoked partner. The kind cannot change.
 * @throws DomainError INVALID, ID_TAKEN, STALE_VERSION
 */
export async function putPartner(
  ctx: Context,
  services: Services,
  node: Node,
  id: string,
  { kind, renew, version, ...content }: BodyOf<typeof contract.putPartner>,
): Promise<ReturnsOf<typeof contract.putPartner>> {
  if (content.webhook !== '' && !isAllowedWebhookUrl(services, content.webhook))
    throw validationError(
      'INVALID',
      'body.webhook',
      '该推送地址未获授权。请核对地址，或联系运维人员将其主机加入 WEBHOOK_ORIGINS。',
      'This address is not allowed. Check it, or ask the operator to add its host to WEBHOOK_ORIGINS.',
    )
  if (kind === 'HOTLINE' && !(await isCentre(ctx, node)))
    throw validationError(
      'INVALID',
      'body.kind',
      '热线由政府或受理中心登记。',
      'Only a government or intake centre can register the hotline.',
    )
  const existing = await ctx.find(
    sql<Partner & { renew: boolean }>`select *, false as renew from partners.partner where id = ${id} for update`,
  )
  const owner = { agencyId: node.id, county: node.county, kind }
  if (checkIdempotency(existing, owner, { ...content, renew }, version) !== undefined) return { keys: null }
  const keys = existing === undefined || renew ? newKeys() : null
  const keyColumns = keys && {
    keyHash: hashOfSecret(keys.key),
    signingSealed: services.secrets.seal(keys.signingSecret),
    keyedBy: ctx.account.id,
  }
  await ctx.query(save('partners.partner', existing, { id }, { ...content, ...keyColumns }, owner))
  ctx.happened('partners.partner.saved', node, id)
  if (keys !== null) ctx.happened('partners.key.issued', node, id)
  return { keys }
}

const newKeys = () => ({
  key: `ygl_${randomBytes(32).toString('base64url')}`,
  signingSecret: `whsec_${randomBytes(32).toString('base64')}`,
})

/** Revokes a partner's API key. @throws DomainError NOT_FOUND */
export async function revokePartnerKey(ctx: Context, node: Node, id: string): Promise<void> {
  await ctx.get(sql`${update('partners.partner', { id, agencyId: node.id }, { keyHash: null })} returning t.id`)
  ctx.happened('partners.key.revoked', node, id)
}
