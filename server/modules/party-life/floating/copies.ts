/** Signed copies of a pass: one bound to a phone and any number on paper. Each has its own index in the county's status list. */
import { randomInt } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/party-life/passes'
import { findNode } from '#modules/directory/organisations'
import { kidOf, passText, signPass, signTwin } from '#pass'
import { type Context, DomainError, insert, type Secrets, checkIdempotency, sql, advisoryLock } from '#platform'
import { addDays } from '#rules'
import { getIssuerSigner } from './keys.ts'
import { assertIdUnused } from './rows.ts'
import { statusListSize, invalidateTrustBundle, statusListUri } from './trust.ts'

export type Copy = z.output<typeof contract.PassCopy>

export interface PassWithHolder {
  county: string
  passId: string
  issuerId: string
  validUntil: string
  name: string
  homeId: string
}

/**
 * Finds an existing copy, for idempotent retries.
 * @throws DomainError ID_TAKEN if the id belongs to another pass or key
 */
export async function findCopy(
  ctx: Context,
  { county, passId, validUntil }: PassWithHolder,
  copyId: string,
  key: string | null,
): Promise<Copy | undefined> {
  const existing = await ctx.find(sql<Omit<Copy, 'validUntil'> & { key: string | null }>`
    select id, pass_id, kind, text, twin, key_thumbprint as key from floating.copy where county = ${county} and id = ${copyId}`)
  if (checkIdempotency(existing, { passId, key }, {}) === undefined || existing === undefined) return undefined
  const { key: _key, ...copy } = existing
  return { ...copy, validUntil }
}

/** Number of random indexes to try before starting a new status list. */
const maxIndexAttempts = 12

/** Picks a random free index in the status list. Starts a new list when the current one is nearly full. */
async function pickFreeStatusIndex(ctx: Context, county: string): Promise<{ list: number; place: number }> {
  await advisoryLock(ctx, `floating.copy ${county}`)
  const { list } = await ctx.get(sql<{ list: number }>`
    select coalesce(max(list), 0) as list from floating.copy where county = ${county}`)
  const places = Array.from({ length: maxIndexAttempts }, () => randomInt(statusListSize))
  const taken = await ctx.query(sql<{ place: number }>`
    select place from floating.copy where county = ${county} and list = ${list} and place = any(${places}::int[])`)
  const free = places.find((place) => !taken.some((each) => each.place === place))
  return free === undefined ? { list: list + 1, place: randomInt(statusListSize) } : { list, place: free }
}

/**
 * Signs and stores a new copy.
 * @param holder the phone's public key, or null for a paper copy
 * @param origin the platform's public origin
 * @throws DomainError ID_TAKEN, ISSUER_KEY_NEEDED
 */
export async function createPassCopy(
  ctx: Context,
  secrets: Secrets,
  pass: PassWithHolder,
  copyId: string,
  holder: { kty: 'EC'; crv: 'P-256'; x: string; y: string } | null,
  origin: string,
): Promise<Copy> {
  const { county, passId, validUntil, name, homeId, issuerId } = pass
  const [issuer, home] = await Promise.all([findNode(ctx, issuerId), findNode(ctx, homeId)])
  if (issuer === undefined || home === undefined) throw new DomainError('NOT_FOUND')
  await assertIdUnused(ctx, county, copyId)
  const signer = await getIssuerSigner(ctx, secrets, issuer)
  const { list, place } = await pickFreeStatusIndex(ctx, county)
  const content = {
    copyId,
    issuedAt: ctx.now,
    // Valid until the end of its last day in Asia/Shanghai.
    expiresAt: new Date(`${addDays(validUntil, 1)}T00:00:00+08:00`),
    name,
    branch: home.name,
    status: { uri: statusListUri(county, list), index: place },
    holder,
  }
  const text = passText(await signPass(content, signer))
  // The JWT form (`twin`) is for third-party verifiers, which fetch keys and statuses from the platform's public origin.
  const publicUrls = { issuerUrl: origin, status: { uri: `${origin}/pass/statuses/${county}/${list}`, index: place } }
  const twin = await signTwin({ ...content, ...publicUrls }, signer)
  const kind = holder === null ? 'PAPER' : 'PHONE'
  const keyThumbprint = holder === null ? null : await kidOf(holder)
  await ctx.query(insert('floating.copy', { county, id: copyId, passId, kind, list, place, kid: signer.kid, text, twin, keyThumbprint }))
  ctx.after(invalidateTrustBundle)
  return { id: copyId, passId, kind, text, twin, validUntil }
}

/**
 * Revokes the copies of a pass, effective with the next status list.
 * @param only set to revoke only phone copies
 */
export async function revokeCopies(ctx: Context, county: string, passId: string, only?: 'PHONE'): Promise<void> {
  await ctx.query(sql`
    update floating.copy set status = 1 where county = ${county} and pass_id = ${passId} and status <> 1
      and ${only === undefined ? sql`true` : sql`kind = ${only}`}`)
  ctx.after(invalidateTrustBundle)
}

/** Suspends or resumes the copies of a pass. */
export async function setCopiesSuspended(ctx: Context, county: string, passId: string, suspended: boolean): Promise<void> {
  await ctx.query(sql`
    update floating.copy set status = ${suspended ? 2 : 0} where county = ${county} and pass_id = ${passId} and status = ${suspended ? 0 : 2}`)
  ctx.after(invalidateTrustBundle)
}
