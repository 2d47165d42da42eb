/** Checks a second factor, limits failures, and audits the outcome. */
import type { Context } from '../../db/context.ts'
import { assertWithinRateLimit, rateLimit } from '../../load/rateLimit.ts'
import { DomainError, type LocalizedText } from '../../runtime/errors.ts'
import type { Secrets } from '../../runtime/secrets.ts'
import { auditThrottled, auditWithAddress, takeAuditQuota } from './audit.ts'
import { lockFactors, markSessionVerified } from './factors.ts'
import { verifyPasskey, wrongPasskeySentence } from './passkeys.ts'
import { redeemRecoveryCode } from './recoveryCodes.ts'
import { describeWrongTotp, verifyTotp } from './totp.ts'

/** Exactly one field is set. */
type Input = Partial<Record<'code' | 'passkey' | 'recoveryCode', string | undefined>>

interface Method {
  field: keyof Input
  /** For the audit log. */
  label: string
  refusal: LocalizedText
  verify: () => Promise<boolean>
}

/** Longest window first, so that a refusal names the whole wait. */
const failureLimits = [
  { kind: 'factor-day', failures: 20, seconds: 86_400 },
  { kind: 'factor', failures: 5, seconds: 600 },
]

function methodOf(ctx: Context, secrets: Secrets, origin: string, { code, passkey, recoveryCode = '' }: Input): Method {
  if (code !== undefined)
    return { field: 'code', label: '动态口令', refusal: describeWrongTotp(ctx.now), verify: () => verifyTotp(ctx, secrets, code) }
  if (passkey !== undefined)
    return {
      field: 'passkey',
      label: '通行密钥',
      refusal: wrongPasskeySentence,
      verify: () => verifyPasskey(ctx, secrets, origin, passkey),
    }
  const refusal = { zh: '恢复码错误或已使用，请换一个重试。', en: 'The recovery code is wrong or already used. Try another one.' }
  return { field: 'recoveryCode', label: '恢复码', refusal, verify: () => redeemRecoveryCode(ctx, recoveryCode) }
}

/**
 * Verifies or unlocks the caller's session. TOTP failures count per account. The other methods cannot be guessed and count per session, so
 * that a thief of the password cannot lock the owner out.
 * @throws DomainError FACTOR_REFUSED, TOO_MANY_ATTEMPTS, PASSKEYS_UNAVAILABLE
 */
export async function verifyFactor(ctx: Context, secrets: Secrets, origin: string, input: Input): Promise<void> {
  const { id, sessionId } = ctx.account
  const { field, label, refusal, verify } = methodOf(ctx, secrets, origin, input)
  const key = secrets.passing('factor', field === 'code' ? id : sessionId)
  await lockFactors(ctx)
  for (const { kind, failures, seconds } of failureLimits)
    await auditThrottled(ctx, assertWithinRateLimit(ctx, kind, key, failures, seconds), async (next, detail) => {
      if (await takeAuditQuota(next, secrets, 'throttledFactor', id))
        auditWithAddress(next, 'identity.verifyFactor', id, { failed: true, detail })
    })
  const isValid = await verify()
  auditWithAddress(ctx, 'identity.verifyFactor', id, { failed: !isValid, detail: label })
  if (isValid) return markSessionVerified(ctx)
  for (const { kind, failures, seconds } of failureLimits) await rateLimit(ctx, kind, key, failures, seconds)
  const fields = [{ path: `body.${field}`, message: refusal }]
  throw new DomainError('FACTOR_REFUSED', { status: 400, sentence: refusal, fields, keepsWrites: true })
}
