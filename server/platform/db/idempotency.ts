/** Idempotency for records with client-generated ids: a request that is retried after a lost response takes effect once. */
import { isDeepStrictEqual } from 'node:util'
import { DomainError } from '../runtime/errors.ts'

/**
 * Detects a replayed request. On a replay, respond as before and write nothing. Otherwise the handler may create the record, or update the
 * version that the client last saw.
 *
 *     const before = await ctx.find(sql`select … from … where county = … and id = … for update`)
 *     if (checkIdempotency(before, { nodeId: node.id }, { contentHash }, version) !== undefined) return get(ctx, id)
 *
 * @param before the stored row with this id, locked
 * @param owner immutable columns; different values mean a different record
 * @param content the columns that hold the request's content, or a hash of them
 * @param version the version that the client saw; absent when it creates a record
 * @returns `before` if the request is a replay
 * @throws DomainError NOT_FOUND when the record to update is gone, ID_TAKEN, STALE_VERSION
 */
export function checkIdempotency<Row extends object>(
  before: Row | undefined,
  owner: Partial<Row>,
  content: Partial<Row>,
  version?: number,
): Row | undefined {
  if (before === undefined) {
    if (version !== undefined) throw new DomainError('NOT_FOUND')
    return undefined
  }
  const matches = (part: Partial<Row>) =>
    Object.entries(part).every(([column, value]) => isDeepStrictEqual(before[column as keyof Row], value))
  if (!matches(owner)) throw new DomainError('ID_TAKEN')
  if (matches(content)) return before
  if (version === undefined) throw new DomainError('ID_TAKEN')
  if (!('version' in before) || version !== before.version) throw new DomainError('STALE_VERSION')
  return undefined
}
