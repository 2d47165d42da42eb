/** Optimistic locking for stored values that have no version column. Their version is a hash, so it covers every way of writing them. */
import { DomainError } from '../runtime/errors.ts'
import { hashOf } from '../runtime/hash.ts'
import { advisoryLock } from './advisoryLock.ts'
import type { Context } from './context.ts'

/** Sorts the keys of objects and drops the empty ones, so that equal values have one JSON text. */
function normalize(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalize)
  if (typeof value !== 'object' || value === null || value instanceof Date) return value ?? null
  const entries = Object.entries(value).filter(([, inner]) => inner !== undefined && inner !== null)
  return entries.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([key, inner]) => [key, normalize(inner)])
}

/**
 * Returns the version of some values, an integer below 2^48. Pass only what the reader may see: a short secret could be found from its hash.
 * @param values JSON; null or undefined if nothing is stored yet
 */
export const versionOf = (values: unknown): number => hashOf(normalize(values)).readUIntBE(0, 6)

/**
 * Compares a version that the caller has already read under a lock.
 * @param sent undefined if a released program sends none
 * @throws DomainError STALE_VERSION
 */
export function assertVersion(stored: number, sent: number | undefined): void {
  if (sent !== undefined && sent !== stored) throw new DomainError('STALE_VERSION')
}

interface Replacement<Values> {
  /** Names the stored values, such as `bounds ${areaCode}`. Requests with the same key run one after another. */
  key: string
  /** The version that the client read. A released program sends none, and then replaces whatever is stored. */
  version: number | undefined
  /** Reads the values from which the GET computes its version. */
  read: () => Promise<Values>
  /** The values after this request, in the same shape. With them, a request that is sent again after a lost response succeeds. */
  next?: Values
}

/**
 * Call it before replacing stored values. It holds a lock until the transaction ends.
 * @throws DomainError STALE_VERSION if they have changed since the client read them
 */
export async function assertUnchanged<Values>(ctx: Context, { key, version, read, next }: Replacement<Values>): Promise<void> {
  await advisoryLock(ctx, `version of ${key}`)
  if (version === undefined) return
  const stored = versionOf(await read())
  if (stored !== version && (next === undefined || stored !== versionOf(next))) throw new DomainError('STALE_VERSION')
}
