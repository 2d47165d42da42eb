/** Records that clients put under an id of their own: a request whose answer was lost is sent again, and counts once. */
import { isDeepStrictEqual } from 'node:util'
import { DomainError } from '../runtime/errors.ts'

/**
 * Is this the same request again? Then answer as before, and write nothing. If not, the caller may write: a new record, or a change of the version
 * last seen.
 *
 *     const before = await ctx.find(sql`select … from … where county = … and id = … for update`)
 *     if (sentAgain(before, { nodeId: node.id }, { contentHash }, version) !== undefined) return get(ctx, id)
 *
 * @param before what is on record under the id, locked
 * @param owner columns that never change: a request with others means another record
 * @param content columns that say what was sent: each of them, or a hash of all
 * @param version the one that the client has seen; without it the client believes the record to be new
 * @returns `before` when it is the same request again
 * @throws DomainError NOT_FOUND when what is to be changed is gone, ID_TAKEN, STALE_VERSION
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
  const says = (part: Partial<Row>) =>
    Object.entries(part).every(([column, value]) => isDeepStrictEqual(before[column as keyof Row], value))
  if (!says(owner)) throw new DomainError('ID_TAKEN')
  if (says(content)) return before
  if (version === undefined) throw new DomainError('ID_TAKEN')
  if (!('version' in before) || version !== before.version) throw new DomainError('STALE_VERSION')
  return undefined
}
