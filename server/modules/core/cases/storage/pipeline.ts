/** Sends several statements in one round trip. A request on a case spends more on round trips than on executing its statements. */
import { type RawBuilder, sql } from '#platform'

/**
 * Like `Promise.all` for work that was started in this order on one transaction, but throws the error of the earliest. After a failed
 * statement, the later ones report only that the transaction is aborted.
 */
export async function allInOrder<const T extends readonly unknown[]>(work: T): Promise<{ -readonly [K in keyof T]: Awaited<T[K]> }> {
  for (const result of await Promise.allSettled(work)) if (result.status === 'rejected') throw result.reason
  return Promise.all(work)
}

/**
 * SQL: several writes as one statement. They do not see each other's rows, and must not change the same row.
 * @param writes at least one; undefined elements are skipped
 * @param result the query whose rows are returned; it does not see the writes either
 */
export function combineWrites<Row>(writes: readonly (RawBuilder<unknown> | undefined)[], result = sql<Row>`select`): RawBuilder<Row> {
  const parts = writes.filter((write) => write !== undefined).map((write, n) => sql`${sql.raw(`write${n}`)} as (${write})`)
  return sql<Row>`with ${sql.join(parts)} ${result}`
}
