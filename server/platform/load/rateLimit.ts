/** Throttling of attempts per account, device and network, counted in the database so that all nodes agree. */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'

/** The current fixed window, and the error to throw until it ends. */
function currentWindow({ now }: Context, seconds: number): { start: Date; tooMany: () => DomainError } {
  const length = seconds * 1000
  const start = new Date(Math.floor(now.getTime() / length) * length)
  const retryAfter = Math.ceil((start.getTime() + length - now.getTime()) / 1000)
  return { start, tooMany: () => new DomainError('TOO_MANY_ATTEMPTS', { retryAfter }) }
}

/**
 * Counts one attempt and throws when the window's limit is exceeded. The count survives a rollback caused by a DomainError.
 * @param windowSeconds length of the fixed window
 * @throws DomainError TOO_MANY_ATTEMPTS with Retry-After
 */
export async function rateLimit(ctx: Context, kind: string, key: Buffer, limit: number, windowSeconds: number): Promise<void> {
  const { start, tooMany } = currentWindow(ctx, windowSeconds)
  const count = async (on: Context) =>
    on.get(sql<{ count: number }>`
      insert into platform.attempt (kind, key, window_start) values (${kind}, ${key}, ${start})
      on conflict (kind, key, window_start) do update set count = platform.attempt.count + 1
      returning count`)
  ctx.writeDespiteRollback(count)
  if ((await count(ctx)).count > limit) throw tooMany()
}

/** SQL: has this key (an expression, null for none) reached its limit in this window? For checking and acting in one statement. */
export function isRateLimited(
  ctx: Context,
  kind: string,
  key: RawBuilder<Buffer | null>,
  limit: number,
  windowSeconds: number,
): RawBuilder<boolean> {
  const { start } = currentWindow(ctx, windowSeconds)
  return sql<boolean>`exists (
    select from platform.attempt t where t.kind = ${kind} and t.key = ${key} and t.window_start = ${start} and t.count >= ${limit})`
}

/**
 * Throws if the limit is reached, without counting an attempt. Any other response would reveal whether a guess is right.
 * @throws DomainError TOO_MANY_ATTEMPTS
 */
export async function assertWithinRateLimit(ctx: Context, kind: string, key: Buffer, limit: number, windowSeconds: number): Promise<void> {
  const { spent } = await ctx.get(sql<{ spent: boolean }>`select ${isRateLimited(ctx, kind, sql`${key}`, limit, windowSeconds)} as spent`)
  if (spent) throw currentWindow(ctx, windowSeconds).tooMany()
}

const windowMilliseconds = 10_000
/** Requests per network and window; a page makes about a dozen. */
const maxAnonymousRequests = 600

/**
 * In-process rate limit for anonymous requests, checked before any query. It counts per network and operation, so exhausting one operation
 * leaves the others usable. Each known device has its own limit.
 */
export class AnonymousRateLimiter {
  #taken = new Map<string, number>()
  #ends = 0

  /** @param key the operation and the network or device @throws DomainError TOO_MANY_ATTEMPTS with Retry-After */
  take(key: string): void {
    const now = Date.now()
    if (now >= this.#ends) {
      this.#taken = new Map()
      this.#ends = now + windowMilliseconds
    }
    const count = (this.#taken.get(key) ?? 0) + 1
    this.#taken.set(key, count)
    if (count > maxAnonymousRequests) throw new DomainError('TOO_MANY_ATTEMPTS', { retryAfter: Math.ceil((this.#ends - now) / 1000) })
  }
}
