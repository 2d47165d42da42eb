/** Throttling of attempts per account, device and network, counted in the database so that all nodes agree. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'

/** The fixed window in which attempts are counted now, and the refusal that lasts until it ends. */
function windowOf({ now }: Context, seconds: number): { start: Date; tooMany: () => DomainError } {
  const length = seconds * 1000
  const start = new Date(Math.floor(now.getTime() / length) * length)
  const retryAfter = Math.ceil((start.getTime() + length - now.getTime()) / 1000)
  return { start, tooMany: () => new DomainError('TOO_MANY_ATTEMPTS', { retryAfter }) }
}

/**
 * Counts one attempt and refuses when there were too many in the window. It counts whatever becomes of the rest.
 * @param windowSeconds length of the fixed window
 * @throws DomainError TOO_MANY_ATTEMPTS with Retry-After
 */
export async function rateLimit(ctx: Context, kind: string, key: Buffer, most: number, windowSeconds: number): Promise<void> {
  const { start, tooMany } = windowOf(ctx, windowSeconds)
  const count = async (on: Context) =>
    on.get(sql<{ count: number }>`
      insert into platform.attempt (kind, key, window_start) values (${kind}, ${key}, ${start})
      on conflict (kind, key, window_start) do update set count = platform.attempt.count + 1
      returning count`)
  ctx.writeDespiteRollback(count)
  if ((await count(ctx)).count > most) throw tooMany()
}

/** SQL: has this key (SQL, null for nobody) used up its attempts of this window? For a statement that does what it allows in the same moment. */
export function isRateLimited(
  ctx: Context,
  kind: string,
  key: RawBuilder<Buffer | null>,
  most: number,
  windowSeconds: number,
): RawBuilder<boolean> {
  const { start } = windowOf(ctx, windowSeconds)
  return sql<boolean>`exists (
    select from platform.attempt t where t.kind = ${kind} and t.key = ${key} and t.window_start = ${start} and t.count >= ${most})`
}

/** Refuses while as many attempts as are allowed have been counted in the window: then an answer would tell by itself. @throws DomainError TOO_MANY_ATTEMPTS */
export async function assertWithinRateLimit(ctx: Context, kind: string, key: Buffer, most: number, windowSeconds: number): Promise<void> {
  const { spent } = await ctx.get(sql<{ spent: boolean }>`select ${isRateLimited(ctx, kind, sql`${key}`, most, windowSeconds)} as spent`)
  if (spent) throw windowOf(ctx, windowSeconds).tooMany()
}

const windowMilliseconds = 10_000
/** Requests of one network in a window; a page asks for a dozen. */
const mostOfStrangers = 600

/**
 * What a network may ask for without anybody there having signed in, each question apart, so that whoever uses one up leaves the others; counted in
 * this process: the first sieve, before the database is asked anything.
 * Devices on which somebody has signed in before have a budget each.
 */
export class Budget {
  #taken = new Map<string, number>()
  #ends = 0

  /** @param what the question and the network or device @throws DomainError TOO_MANY_ATTEMPTS with Retry-After */
  take(what: string): void {
    const now = Date.now()
    if (now >= this.#ends) {
      this.#taken = new Map()
      this.#ends = now + windowMilliseconds
    }
    const taken = (this.#taken.get(what) ?? 0) + 1
    this.#taken.set(what, taken)
    if (taken > mostOfStrangers) throw new DomainError('TOO_MANY_ATTEMPTS', { retryAfter: Math.ceil((this.#ends - now) / 1000) })
  }
}
