/**
 * Per-committee keys that sign passes. The province certifies a key by adding it to its signed issuer list. Withdrawing a leaked key there
 * does not affect other committees' passes.
 */
import type { z } from 'zod'
import type * as contract from '#contract/party-life/passes'
import { selectActiveSubtreeIds, namesOf } from '#modules/directory/organisations'
import { kidOf, type Signer } from '#pass'
import type { BodyOf } from '#contract/operation'
import {
  domainError,
  type Context,
  DomainError,
  insert,
  type Node,
  type Secrets,
  checkIdempotency,
  sql,
  trustStatusAt,
  queryTrustedKeys,
  trustKey,
  withdrawTrust,
  versionOf,
} from '#platform'
import { addMonths, ruleInteger, dayOf, nationalDefault } from '#rules'
import { keyPurposes, invalidateTrustBundle } from './trust.ts'

type Key = z.output<typeof contract.TrustedKey>

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const

/** Organisation kinds that may issue passes. Source: FLOW-PASS (基层党委); work committees act in the same role. */
export const issuingKinds = ['GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE']

/**
 * Generates a committee's new signing key, effective immediately.
 * @throws DomainError KIND_NOT_APPLICABLE, ID_TAKEN
 */
export async function createIssuerKey(ctx: Context, secrets: Secrets, committee: Node, keyId: string): Promise<void> {
  if (!issuingKinds.includes(committee.kind)) {
    throw domainError(
      'KIND_NOT_APPLICABLE',
      '活动证由基层党委发放，请选择一个基层党委或党工委。',
      'Passes are issued by grassroots committees; choose one.',
    )
  }
  const existing = await ctx.find(sql<{ organisationId: string }>`
    select organisation_id from floating.issuer_key where county = ${committee.county} and id = ${keyId}`)
  if (checkIdempotency(existing, { organisationId: committee.id }, {}) !== undefined) return
  const pair = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const [publicKey, privateKey] = await Promise.all([
    crypto.subtle.exportKey('jwk', pair.publicKey),
    crypto.subtle.exportKey('jwk', pair.privateKey),
  ])
  const kid = await kidOf(publicKey)
  const { county, id: organisationId } = committee
  const privateSealed = secrets.seal(JSON.stringify(privateKey))
  await ctx.query(insert('floating.issuer_key', { county, kid, id: keyId, organisationId, privateSealed }))
  const { x = '', y = '' } = publicKey
  await trustKey(ctx, {
    purpose: keyPurposes.ISSUER,
    kid,
    holderId: committee.id,
    name: '',
    area: committee.county,
    key: { kty: 'EC', crv: 'P-256', x, y },
    // Backdated by a minute, so that clock skew cannot make the first pass look older than its key.
    from: new Date(ctx.now.getTime() - 60_000).toISOString(),
    until: `${addMonths(dayOf(ctx.now), ruleInteger('FLOW-KEY-VALID', 'months', nationalDefault))}T00:00:00+08:00`,
  })
  ctx.happened('floating.trustedKey.opened', committee, committee.id, { person: null, data: { kid } })
  ctx.after(invalidateTrustBundle)
}

/**
 * Returns a committee's current signing key.
 * @throws DomainError ISSUER_KEY_NEEDED
 */
export async function getIssuerSigner(ctx: Context, secrets: Secrets, committee: Pick<Node, 'county' | 'id' | 'name'>): Promise<Signer> {
  const trusted = await queryTrustedKeys(ctx, keyPurposes.ISSUER, sql`k.holder_id = ${committee.id}`)
  const kid = trusted.find((each) => trustStatusAt(each, ctx.now) === 'TRUSTED')?.kid ?? ''
  const key = await ctx.find(sql<{ sealed: Buffer }>`
    select private_sealed as sealed from floating.issuer_key where county = ${committee.county} and kid = ${kid}`)
  if (key === undefined) {
    throw new DomainError('ISSUER_KEY_NEEDED', {
      status: 409,
      sentence: {
        zh: `${committee.name}暂无发证授权，请联系组织部管理员在“发证授权”中启用。`,
        en: `${committee.name} has no issuer key. Ask the organisation department to activate one.`,
      },
    })
  }
  const jwk = JSON.parse(secrets.open(key.sealed)) as JsonWebKey
  return { kid, privateKey: await crypto.subtle.importKey('jwk', jwk, algorithm, false, ['sign']) }
}

type Withdrawal = BodyOf<typeof contract.withdrawKey>

/**
 * Withdraws a key. Signatures made from `since` onwards are rejected.
 * @throws DomainError NOT_FOUND, DATES_DISAGREE, WRONG_STATE for the root key in use
 */
export async function withdrawKey(
  ctx: Context,
  { certifiers }: Secrets,
  node: Node,
  { purpose, kid, since, reason }: Withdrawal,
): Promise<void> {
  const [key] = await queryTrustedKeys(ctx, keyPurposes[purpose], sql`k.kid = ${kid} and ${isManagedBy(node, purpose)}`)
  if (key === undefined) throw new DomainError('NOT_FOUND')
  if (purpose === 'ROOT' && kid === certifiers[0]?.publicKey.kid) {
    throw domainError(
      'WRONG_STATE',
      '该省级授权使用中，请联系系统管理员更换根密钥后再撤销。',
      'This root key is in use. Ask the system administrator to replace it first.',
    )
  }
  await withdrawTrust(ctx, keyPurposes[purpose], kid, since, reason)
  const holder = { id: key.holderId ?? node.id, county: purpose === 'ISSUER' ? key.area : node.county, path: node.path }
  ctx.happened('floating.trustedKey.withdrawn', holder, holder.id, { person: null, data: { kid } })
  ctx.after(invalidateTrustBundle)
}

/** SQL condition: this organisation manages the key. Only the top organisation manages root and partner keys. */
const isManagedBy = (node: Node, purpose: Key['purpose']) =>
  purpose === 'ISSUER' ? sql`k.holder_id in (${selectActiveSubtreeIds(node.path)})` : sql`${node.parentId === null}`

/** Lists the issuer keys in this subtree. For the province, also lists root and partner keys. */
export async function listKeys(ctx: Context, node: Node): Promise<{ items: Key[] }> {
  const queries = (['ROOT', 'PARTNER', 'ISSUER'] as const).map(async (purpose) =>
    (await queryTrustedKeys(ctx, keyPurposes[purpose], sql`${isManagedBy(node, purpose)}`)).map((key) => ({ ...key, purpose })),
  )
  const keys = (await Promise.all(queries)).flat().slice(0, 500)
  const [names, signed] = await Promise.all([
    namesOf(ctx, [...new Set(keys.flatMap(({ holderId }) => holderId ?? []))]),
    ctx.query(sql<{ kid: string; passes: number }>`
      select kid, count(*)::int as passes from floating.copy where status = 0 and kid = any(${keys.map(({ kid }) => kid)}::text[]) group by 1`),
  ])
  const passes = new Map(signed.map((row) => [row.kid, row.passes]))
  return {
    items: keys.map(({ purpose, kid, holderId, name, area, from, until, withdrawnAsOf, withdrawnBy, reason }) => ({
      purpose,
      kid,
      organisationId: holderId,
      name: holderId === null ? name : (names.get(holderId) ?? ''),
      areaCode: area,
      validFrom: dayOf(new Date(from)),
      validUntil: until === null ? null : dayOf(new Date(until)),
      withdrawnAt: withdrawnAsOf,
      withdrawnByName: withdrawnBy,
      reason,
      passes: passes.get(kid) ?? 0,
      version: versionOf(name),
    })),
  }
}
