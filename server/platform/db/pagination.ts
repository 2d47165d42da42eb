/** The parts of paging, for `listPage` and for a query that it cannot express. */
import { type RawBuilder, sql } from './database.ts'
import { invalidCursor } from '../runtime/errors.ts'
import { isAfterKeys, newestFirst, type OrderKey } from './listOrder.ts'

/**
 * SQL: does the row come after the cursor?
 * @param sorted the timestamp and id columns; `rising`: oldest first
 * @throws DomainError INVALID unless the cursor has the format of `pageOf`
 */
export function afterCursor(
  cursor: string | undefined,
  sorted: { at: RawBuilder<unknown>; id: RawBuilder<unknown>; rising?: boolean },
): RawBuilder<boolean> {
  if (cursor === undefined) return sql<boolean>`true`
  const oldestFirst: OrderKey[] = [
    ['moment', sorted.at],
    ['id', sorted.id],
  ]
  return isAfterKeys(sorted.rising === true ? oldestFirst : newestFirst(sorted.at, sorted.id), cursor.split('~'))
}

/** Builds a page and the next cursor from up to `limit + 1` rows. @param toCursor makes the cursor from the page's last row */
export function pageBy<Row>(rows: readonly Row[], limit: number, toCursor: (last: Row) => string): { items: Row[]; next: string | null } {
  const items = rows.slice(0, limit)
  const last = rows.length > limit ? items.at(-1) : undefined
  return { items, next: last === undefined ? null : toCursor(last) }
}

/** `pageBy` for rows sorted by timestamp and id. @param rows with `timestampKey` as their `key` */
export function pageOf<Row extends { id: string; key: string }>(rows: readonly Row[], limit: number) {
  const { items, next } = pageBy(rows, limit, ({ key, id }) => `${key}~${id}`)
  return { items: items.map(({ key: _key, ...row }) => row), next }
}

/** Reads a cursor that is a row number. @throws DomainError INVALID for any other */
export function readOffset(cursor = '0'): number {
  if (!/^\d{1,8}$/.test(cursor)) throw invalidCursor()
  return Number(cursor)
}

/**
 * Pages by row number, for an order that has no usable key.
 * @returns the `limit … offset …` clause, and a function that makes the page from the rows that it selects
 * @throws DomainError INVALID unless the cursor is such a page's `next`
 */
export function pageByOffset({ cursor, limit }: { cursor?: string | undefined; limit: number }): {
  clause: RawBuilder<unknown>
  toPage: <Row>(rows: readonly Row[]) => { items: Row[]; next: string | null }
} {
  const offset = readOffset(cursor)
  return { clause: sql`limit ${limit + 1} offset ${offset}`, toPage: (rows) => pageBy(rows, limit, () => String(offset + limit)) }
}
