/** Authenticator apps: RFC 6238 with SHA-1, six digits and 30-second steps, which all common apps support. */
import type { Context } from '../../db/context.ts'
import { type LocalizedText, validationError } from '../../runtime/errors.ts'
import type { Secrets } from '../../runtime/secrets.ts'
import { toShanghaiTime } from '../../runtime/shanghaiTime.ts'
import { putChallenge, takeChallenge } from './challenges.ts'
import { listFactors, type NewFactor, setFactorCounter } from './factors.ts'

const stepMilliseconds = 30_000
/** A step that was used further ahead than this comes from a wrong server clock. It must not lock the user out until that time. */
const maxStepsAhead = 4

/**
 * Names the server's time, because either clock may be wrong. It does not search for the offset that fits the code: that would tell a
 * guesser when the guess becomes valid.
 */
export function describeWrongTotp(now: Date): LocalizedText {
  const time = toShanghaiTime(now).slice(0, 19).replace('T', ' ')
  return {
    zh: `动态口令错误或已使用，请等待下一个口令。服务器时间为${time}（北京时间）。与手机相差超过30秒的，请校准手机，或联系管理员校准服务器时间。`,
    en: `The code is wrong or already used. Wait for the next one. The server’s time is ${time} (Beijing). If your phone differs by over 30 seconds, set its clock, or ask the administrator to set the server’s.`,
  }
}

/** Finds the time step of a code, allowing one step of clock drift. @param secret in Base32 */
export async function findTotpStep(secret: string, code: string, now: Date): Promise<number | undefined> {
  const { TOTP } = await import('otpauth')
  const drift = new TOTP({ secret }).validate({ token: code, timestamp: now.getTime(), window: 1 })
  return drift === null ? undefined : Math.floor(now.getTime() / stepMilliseconds) + drift
}

/** Creates a secret of 160 bits for the caller to confirm. @param issuer the name that the app shows */
export async function startTotpEnrolment(ctx: Context, secrets: Secrets, issuer: string): Promise<{ secret: string; uri: string }> {
  const { Secret, TOTP } = await import('otpauth')
  const totp = new TOTP({ issuer, label: ctx.account.name, secret: new Secret({ size: 20 }) })
  await putChallenge(ctx, secrets, 'ADD_TOTP', totp.secret.base32)
  return { secret: totp.secret.base32, uri: totp.toString() }
}

/** Checks the app's first code. @throws DomainError FACTOR_REFUSED, whose rollback keeps the secret for another try */
export async function finishTotpEnrolment(ctx: Context, secrets: Secrets, code: string, name = '动态口令'): Promise<NewFactor> {
  const secret = await takeChallenge(ctx, secrets, 'ADD_TOTP', 'body.code')
  const counter = await findTotpStep(secret, code, ctx.now)
  if (counter === undefined) {
    const { zh, en } = describeWrongTotp(ctx.now)
    throw validationError('FACTOR_REFUSED', 'body.code', zh, en)
  }
  return { kind: 'TOTP', name, sealed: secrets.seal(secret), counter }
}

/** Accepts each time step once (RFC 6238 section 5.2). Call `lockFactors` first. */
export async function verifyTotp(ctx: Context, secrets: Secrets, code: string): Promise<boolean> {
  for (const { id, kind, sealed, counter } of await listFactors(ctx)) {
    const step = kind === 'TOTP' ? await findTotpStep(secrets.open(sealed), code, ctx.now) : undefined
    if (step === undefined || (step <= counter && counter - step <= maxStepsAhead)) continue
    await setFactorCounter(ctx, id, step)
    return true
  }
  return false
}
