/**
 * Authentication by SMS code or password. Rate limits are separate: attempts from unknown devices never use up the owner's limit on a known
 * device. A short code is valid only on the device that requested it.
 *
 * When unknown devices request too many codes for a number, one of them may be the owner's new phone. So instead of a rejection, one long
 * code is sent. It is valid for an hour on any device, is not replaced in that time, and is too long to guess.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { hash, verify } from '@node-rs/argon2'
import type { Context } from '../db/context.ts'
import { assertNoTransaction } from '../db/transact.ts'
import { sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { noSmsLimits, type SmsLimits } from '../notifications/sms.ts'
import { rateLimit } from '../load/rateLimit.ts'
import { FairQueue } from '../load/fairQueue.ts'

interface CodeKind {
  digits: number
  seconds: number
  /** The code is invalid after this many attempts. */
  tries: number
}

const shortCode: CodeKind = { digits: 6, seconds: 300, tries: 5 }
/** All its attempts together are as likely to succeed as ten guesses at a short code. */
const longCode: CodeKind = { digits: 10, seconds: 3600, tries: 100_000 }

/** What is known about a client before authentication. */
export interface Claimant {
  phone: string
  deviceId: string
  network: string
  /** The owner of the number has signed in on this device, and has not signed it out from elsewhere. */
  isKnown: boolean
}

/** The error for a wrong number, code or password. The transaction still commits, so the attempt is counted. */
export const signInRefusedError = () => new DomainError('SIGN_IN_REFUSED', { keepsWrites: true })

/**
 * Argon2id uses a core for tens of milliseconds. Each queue runs one hash at a time, so that a sign-in peak does not slow other requests.
 * Known devices have their own queue, which password guessing cannot fill.
 */
const passwordQueues = { known: new FairQueue(1, 400), strangers: new FairQueue(1, 300) }
/** Dummy hash for unknown accounts, so that the response takes the same time. */
const dummyPasswordHash = hash(randomBytes(16).toString('hex'))

/** Verifies a password; deliberately slow. @param clientKey queue key: a network or a known device @throws DomainError BUSY */
export async function verifyPassword(
  queue: keyof typeof passwordQueues,
  clientKey: string,
  passwordHash: string | null,
  password: string,
): Promise<boolean> {
  assertNoTransaction('a password')
  return passwordQueues[queue].run(clientKey, async () => verify(passwordHash ?? (await dummyPasswordHash), password))
}

/** Hashes a password for storage; deliberately slow. @throws DomainError BUSY */
export async function hashPassword(clientKey: string, password: string): Promise<string> {
  assertNoTransaction('a password')
  return passwordQueues.known.run(clientKey, () => hash(password))
}

const [tenMinutes, hour, day] = [600, 3600, 86_400]

export class Credentials {
  readonly #secrets: Secrets
  /** Multiplier for the rate limits. It is high in the demo, where all visitors share a dozen accounts. */
  readonly #patience: number

  constructor(secrets: Secrets, demo: boolean) {
    this.#secrets = secrets
    this.#patience = demo ? 200 : 1
  }

  /** Counts one attempt against the network, across all phone numbers. @throws DomainError TOO_MANY_ATTEMPTS */
  async #countNetwork(ctx: Context, kind: 'code' | 'try', { network, isKnown }: Claimant): Promise<void> {
    if (!isKnown) await rateLimit(ctx, `${kind}-network`, this.#secrets.passing(kind, network), 2000, tenMinutes)
  }

  /**
   * Counts one attempt against the phone number. Unknown devices have a limit per network, and a total limit that makes guessing useless.
   * Neither locks out the owner on a known device.
   * @throws DomainError TOO_MANY_ATTEMPTS
   */
  async #countNumber(ctx: Context, kind: 'code' | 'try', { phone, deviceId, network, isKnown }: Claimant): Promise<void> {
    const key = (text: string) => this.#secrets.passing(kind, text)
    const scaled = (n: number) => n * this.#patience
    if (isKnown) return rateLimit(ctx, `${kind}-known`, key(`${deviceId} ${phone}`), scaled(10), tenMinutes)
    await rateLimit(ctx, `${kind}-near`, key(`${network} ${phone}`), scaled(kind === 'code' ? 5 : 10), tenMinutes)
    await rateLimit(ctx, `${kind}-number`, key(phone), scaled(20), hour)
    await rateLimit(ctx, `${kind}-day`, key(phone), scaled(50), day)
  }

  /** Chooses a short or a long code. @throws DomainError TOO_MANY_ATTEMPTS */
  async #kindFor(ctx: Context, claimant: Claimant, { longCodes }: SmsLimits): Promise<CodeKind> {
    await this.#countNetwork(ctx, 'code', claimant)
    try {
      await this.#countNumber(ctx, 'code', claimant)
      return shortCode
    } catch (error) {
      if (claimant.isKnown || !longCodes || !(error instanceof DomainError)) throw error
      return longCode
    }
  }

  /** Enforces the provider's interval between two codes to one number, using a row with no code. @throws DomainError TOO_MANY_ATTEMPTS */
  async #keepInterval(ctx: Context, { phone }: Claimant, seconds: number): Promise<void> {
    if (seconds === 0) return
    const started = await ctx.find(sql`
      insert into platform.one_time_code as last (phone_hash, code_hash, expires_at)
      values (${this.#secrets.passing('code-interval', phone)}, '', ${new Date(ctx.now.getTime() + seconds * 1000)})
      on conflict (phone_hash) do update set expires_at = excluded.expires_at where last.expires_at <= ${ctx.now} returning 1`)
    if (started !== undefined) return
    throw new DomainError('TOO_MANY_ATTEMPTS', {
      retryAfter: seconds,
      sentence: {
        zh: `同一手机号${seconds}秒内只能获取一次验证码，请稍后再试。`,
        en: `You can request one code every ${seconds} seconds. Please try again shortly.`,
      },
    })
  }

  /**
   * Creates a code for this number; the result is the same for unknown numbers. A short code that is still valid is renewed and returned again,
   * not replaced: the provider may refuse the second message, and the first must then still work.
   * @returns no code when the long one that was sent before is still valid
   * @throws DomainError TOO_MANY_ATTEMPTS
   */
  async makeCode(ctx: Context, claimant: Claimant, limits = noSmsLimits): Promise<{ code: string | undefined; validSeconds: number }> {
    await this.#keepInterval(ctx, claimant, limits.codeIntervalSeconds)
    const kind = await this.#kindFor(ctx, claimant, limits)
    const codeKey = this.#place(claimant, kind)
    const valid = await ctx.find(sql<{ seed: Buffer | null }>`
      select seed from platform.one_time_code where phone_hash = ${codeKey} and expires_at > ${ctx.now} and attempts < ${kind.tries} for update`)
    const seed = valid?.seed ?? randomBytes(16)
    const derived = this.#secrets.passing('code-seed', seed.toString('hex'))
    const code = String(derived.readBigUInt64BE(derived.length - 8) % 10n ** BigInt(kind.digits)).padStart(kind.digits, '0')
    const written = await ctx.find(sql`
      insert into platform.one_time_code as sent (phone_hash, code_hash, seed, expires_at, attempts)
      values (${codeKey}, ${this.#codeHash(claimant, code)}, ${seed}, ${new Date(ctx.now.getTime() + kind.seconds * 1000)}, 0)
      on conflict (phone_hash) do update set code_hash = excluded.code_hash, seed = excluded.seed, expires_at = excluded.expires_at, attempts = 0
        where ${kind === shortCode} or sent.expires_at <= ${ctx.now} or sent.attempts >= ${kind.tries}
      returning 1`)
    if (written !== undefined) return { code, validSeconds: kind.seconds }
    const { until } = await ctx.get(
      sql<{ until: string }>`select expires_at as until from platform.one_time_code where phone_hash = ${codeKey}`,
    )
    return { code: undefined, validSeconds: Math.ceil((Date.parse(until) - ctx.now.getTime()) / 1000) }
  }

  /** Counts a password that is about to be tried. @throws DomainError TOO_MANY_ATTEMPTS */
  async countPassword(ctx: Context, claimant: Claimant): Promise<void> {
    await this.#countNetwork(ctx, 'try', claimant)
    await this.#countNumber(ctx, 'try', claimant)
  }

  /** Verifies a code. A code becomes invalid after one success or too many attempts. */
  async isCode(ctx: Context, claimant: Claimant, code: string): Promise<boolean> {
    // Also limit per network: an attacker could make five guesses at each of many numbers.
    if (!claimant.isKnown)
      await rateLimit(ctx, 'guess-network', this.#secrets.passing('guess', claimant.network), 1000 * this.#patience, tenMinutes)
    const kind = code.length === longCode.digits ? longCode : shortCode
    const codeKey = this.#place(claimant, kind)
    const row = await ctx.find(sql<{ codeHash: Buffer; attempts: number }>`
      update platform.one_time_code set attempts = attempts + 1
      where phone_hash = ${codeKey} and expires_at > ${ctx.now} returning code_hash, attempts`)
    if (row === undefined || row.attempts > kind.tries || !timingSafeEqual(row.codeHash, this.#codeHash(claimant, code))) return false
    await ctx.query(sql`delete from platform.one_time_code where phone_hash = ${codeKey}`)
    return true
  }

  #place({ phone, deviceId }: Claimant, kind: CodeKind): Buffer {
    return this.#secrets.passing('phone', kind === longCode ? phone : `${deviceId} ${phone}`)
  }

  /** A keyed hash, because an attacker who reads the table could brute-force six digits. */
  #codeHash({ phone }: Claimant, code: string): Buffer {
    return this.#secrets.passing('code', `${phone}:${code}`)
  }
}
