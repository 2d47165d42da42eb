/**
 * Keys for offline packages: the platform's public keys, and device keys. A device key is valid as long as the session that registered it.
 */
import { createPublicKey } from 'node:crypto'
import { calculateJwkThumbprint, type JWK } from 'jose'
import type * as contract from '#contract/portal/packages'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { rateLimit, type Context, DomainError, requireRecentAuth, type Secrets, sql, queryTrustedKeys, trustKey } from '#platform'

/** The purpose of device keys in the trust ledger. */
const purpose = 'sync.device'

export function platformKeys({ packages, receipts }: Secrets): ReturnsOf<typeof contract.getPackageKeys> {
  const [seal] = packages
  if (seal === undefined) throw new Error('no key pair for decrypting packages')
  return { seal: seal.publicKey, receipts: receipts.map((pair) => pair.publicKey) }
}

const invalidKeyMessage = '该公钥不在 P-256 曲线上，请重新生成后再登记 / not a point of P-256; make a new key and register that'

/**
 * Registers a signing key for the caller's session.
 * @throws DomainError INVALID if it is not on the curve, ID_TAKEN if another session has it, PROOF_NEEDED for a new key without recent
 * authentication
 */
export async function putDeviceKey(
  ctx: Context,
  secrets: Secrets,
  key: BodyOf<typeof contract.putDeviceKey>,
): Promise<ReturnsOf<typeof contract.putDeviceKey>> {
  const { id: accountId, sessionId } = ctx.account
  try {
    createPublicKey({ key, format: 'jwk' })
  } catch {
    throw new DomainError('INVALID', { fields: [{ path: 'body.x', message: invalidKeyMessage }] })
  }
  await rateLimit(ctx, 'device-key', secrets.passing('device-key', accountId), 30, 86_400)
  const keyId = await calculateJwkThumbprint(key)
  // A key can act for its owner from anywhere, so a new one requires recent authentication. Devices normally register it at sign-in.
  const known = await queryTrustedKeys(ctx, purpose, sql`k.holder_id = ${sessionId} and k.kid = ${keyId}`)
  if (known.length === 0) requireRecentAuth(ctx.account)
  const { expiresAt } = await ctx.get(sql<{ expiresAt: string }>`
    select expires_at from platform.session where id = ${sessionId}`)
  const { kty, crv, x, y } = key
  await trustKey(ctx, {
    purpose,
    kid: keyId,
    holderId: sessionId,
    name: '',
    area: '',
    key: { kty, crv, x, y },
    from: ctx.now.toISOString(),
    until: expiresAt,
  })
  const [stored] = await queryTrustedKeys(ctx, purpose, sql`k.kid = ${keyId}`)
  if (stored?.holderId !== sessionId) throw new DomainError('ID_TAKEN')
  return { keyId, sessionId }
}

export interface Device {
  accountId: string
  key: JWK
  name: string
  subjectId: string | null
  personId: string | null
  sessionId: string
  /** When the key stops being valid: at sign-out, revocation, session expiry or account closure. */
  endsAt: string
}

export async function findDevice(ctx: Context, keyId: string): Promise<Device | undefined> {
  const [trusted] = await queryTrustedKeys(ctx, purpose, sql`k.kid = ${keyId}`)
  if (trusted === undefined) return undefined
  const owner = await ctx.find(sql<Omit<Device, 'key'>>`
    select s.account_id, s.id as "sessionId", a.name, a.subject_id, a.person_id,
      least(s.revoked_at, s.expires_at, a.closed_at, ${trusted.until}::timestamptz, ${trusted.withdrawnAsOf}::timestamptz) as ends_at
    from platform.session s join platform.account a on a.id = s.account_id where s.id = ${trusted.holderId}`)
  return owner && { ...owner, key: trusted.key }
}
