/**
 * How somebody proves who they are: by a code sent to their number, or by a password. Budgets are counted apart: tries of strangers never use up
 * those of an owner on a device where they have signed in before, and a code is good only on the device that asked for it.
 *
 * When strange devices have asked for a number too often, its owner may still be among them, with a new phone. So nobody is refused: one long code is
 * sent, good for an hour on whatever device, and no other before it ends. Its owner has it; it is too long to be guessed however many try.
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

interface Kind {
  digits: number
  seconds: number
  /** After so many it is void. */
  tries: number
}

const short: Kind = { digits: 6, seconds: 300, tries: 5 }
/** All its tries together are as likely to hit as ten of the short one. */
const long: Kind = { digits: 10, seconds: 3600, tries: 100_000 }

/** Who tries, as far as it is known before they have proved anything. */
export interface Claimant {
  phone: string
  deviceId: string
  network: string
  /** The owner of the number has signed in on this device, and has not signed it out from elsewhere. */
  isKnown: boolean
}

export const refused = () => new DomainError('SIGN_IN_REFUSED', { keepsWrites: true })

/**
 * Argon2id costs a core for tens of milliseconds: one at a time, so that a morning rush leaves the rest fast. Those on a device that they have used
 * before have a line of their own, however many strangers guess.
 */
const passwords = { known: new FairQueue(1, 400), strangers: new FairQueue(1, 300) }
/** Compared against when there is no such account, so that the answer takes the same time. */
const nobodysPassword = hash(randomBytes(16).toString('hex'))

/** Is this the password? Slow on purpose. @param who waits in line: a network, or a device that is known @throws DomainError BUSY */
export async function isPassword(
  line: keyof typeof passwords,
  who: string,
  passwordHash: string | null,
  password: string,
): Promise<boolean> {
  assertNoTransaction('a password')
  return passwords[line].run(who, async () => verify(passwordHash ?? (await nobodysPassword), password))
}

/** What is kept of a password. Slow on purpose. @throws DomainError BUSY */
export async function hashPassword(who: string, password: string): Promise<string> {
  assertNoTransaction('a password')
  return passwords.known.run(who, () => hash(password))
}

const [tenMinutes, hour, day] = [600, 3600, 86_400]

export class Credentials {
  readonly #secrets: Secrets
  /** How many times as often as elsewhere one number may ask and try: in the demo everybody is one of the same dozen people. */
  readonly #patience: number

  constructor(secrets: Secrets, demo: boolean) {
    this.#secrets = secrets
    this.#patience = demo ? 200 : 1
  }

  /** Counts one try of a network, whatever numbers it tries. @throws DomainError TOO_MANY_ATTEMPTS */
  async #countNetwork(ctx: Context, kind: 'code' | 'try', { network, isKnown }: Claimant): Promise<void> {
    if (!isKnown) await rateLimit(ctx, `${kind}-network`, this.#secrets.passing(kind, network), 2000, tenMinutes)
  }

  /**
   * Counts one try of a number and refuses when there were too many. From elsewhere a number can be tried so often from one network, and altogether so
   * often that guessing leads nowhere; its owner, on a device they have used, is not shut out by that.
   * @throws DomainError TOO_MANY_ATTEMPTS
   */
  async #countNumber(ctx: Context, kind: 'code' | 'try', { phone, deviceId, network, isKnown }: Claimant): Promise<void> {
    const key = (text: string) => this.#secrets.passing(kind, text)
    const most = (n: number) => n * this.#patience
    if (isKnown) return rateLimit(ctx, `${kind}-known`, key(`${deviceId} ${phone}`), most(10), tenMinutes)
    await rateLimit(ctx, `${kind}-near`, key(`${network} ${phone}`), most(kind === 'code' ? 5 : 10), tenMinutes)
    await rateLimit(ctx, `${kind}-number`, key(phone), most(20), hour)
    await rateLimit(ctx, `${kind}-day`, key(phone), most(50), day)
  }

  /** Which code somebody gets. @throws DomainError TOO_MANY_ATTEMPTS */
  async #kindFor(ctx: Context, claimant: Claimant, { longCodes }: SmsLimits): Promise<Kind> {
    await this.#countNetwork(ctx, 'code', claimant)
    try {
      await this.#countNumber(ctx, 'code', claimant)
      return short
    } catch (error) {
      if (claimant.isKnown || !longCodes || !(error instanceof DomainError)) throw error
      return long
    }
  }

  /** Keeps the provider's interval between two codes to one number, by a row that holds no code. @throws DomainError TOO_MANY_ATTEMPTS */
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
        en: `A number gets one code in ${seconds} seconds. Please try again shortly.`,
      },
    })
  }

  /**
   * Makes a code for this number; the answer is the same for unknown numbers. A short code that is still valid is renewed and returned again,
   * not replaced: the provider may refuse the second message, and the first must then still work.
   * @returns no code when the long one that was sent before is still good
   * @throws DomainError TOO_MANY_ATTEMPTS
   */
  async makeCode(ctx: Context, claimant: Claimant, limits = noSmsLimits): Promise<{ code: string | undefined; validSeconds: number }> {
    await this.#keepInterval(ctx, claimant, limits.codeIntervalSeconds)
    const kind = await this.#kindFor(ctx, claimant, limits)
    const place = this.#place(claimant, kind)
    const valid = await ctx.find(sql<{ seed: Buffer | null }>`
      select seed from platform.one_time_code where phone_hash = ${place} and expires_at > ${ctx.now} and attempts < ${kind.tries} for update`)
    const seed = valid?.seed ?? randomBytes(16)
    const derived = this.#secrets.passing('code-seed', seed.toString('hex'))
    const code = String(derived.readBigUInt64BE(derived.length - 8) % 10n ** BigInt(kind.digits)).padStart(kind.digits, '0')
    const made = await ctx.find(sql`
      insert into platform.one_time_code as sent (phone_hash, code_hash, seed, expires_at, attempts)
      values (${place}, ${this.#codeHash(claimant, code)}, ${seed}, ${new Date(ctx.now.getTime() + kind.seconds * 1000)}, 0)
      on conflict (phone_hash) do update set code_hash = excluded.code_hash, seed = excluded.seed, expires_at = excluded.expires_at, attempts = 0
        where ${kind === short} or sent.expires_at <= ${ctx.now} or sent.attempts >= ${kind.tries}
      returning 1`)
    if (made !== undefined) return { code, validSeconds: kind.seconds }
    const { until } = await ctx.get(
      sql<{ until: string }>`select expires_at as until from platform.one_time_code where phone_hash = ${place}`,
    )
    return { code: undefined, validSeconds: Math.ceil((Date.parse(until) - ctx.now.getTime()) / 1000) }
  }

  /** Counts a password that is about to be tried. @throws DomainError TOO_MANY_ATTEMPTS */
  async countPassword(ctx: Context, claimant: Claimant): Promise<void> {
    await this.#countNetwork(ctx, 'try', claimant)
    await this.#countNumber(ctx, 'try', claimant)
  }

  /** Is this the code that was sent? The right one is spent, and so is one that was tried too often. */
  async isCode(ctx: Context, claimant: Claimant, code: string): Promise<boolean> {
    // Five guesses each of many numbers are guesses too.
    if (!claimant.isKnown)
      await rateLimit(ctx, 'guess-network', this.#secrets.passing('guess', claimant.network), 1000 * this.#patience, tenMinutes)
    const kind = code.length === long.digits ? long : short
    const place = this.#place(claimant, kind)
    const row = await ctx.find(sql<{ codeHash: Buffer; attempts: number }>`
      update platform.one_time_code set attempts = attempts + 1
      where phone_hash = ${place} and expires_at > ${ctx.now} returning code_hash, attempts`)
    if (row === undefined || row.attempts > kind.tries || !timingSafeEqual(row.codeHash, this.#codeHash(claimant, code))) return false
    await ctx.query(sql`delete from platform.one_time_code where phone_hash = ${place}`)
    return true
  }

  #place({ phone, deviceId }: Claimant, kind: Kind): Buffer {
    return this.#secrets.passing('phone', kind === long ? phone : `${deviceId} ${phone}`)
  }

  /** Keyed: six digits are soon tried through by whoever reads the table. */
  #codeHash({ phone }: Claimant, code: string): Buffer {
    return this.#secrets.passing('code', `${phone}:${code}`)
  }
}
