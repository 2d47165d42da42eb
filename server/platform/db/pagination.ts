/** Pages of a list sorted by a moment and then by id, newest first. The mark of the next page is where this one ended. */
import { type RawBuilder, sql } from './database.ts'
import { invalidCursor } from '../runtime/errors.ts'
import { isDay, isId } from '../runtime/inputPatterns.ts'

/** SQL: the moment in this column to the microsecond, as `pageOf` takes it. */
export const keyOfMoment = (column: RawBuilder<unknown>): RawBuilder<string> =>
  sql<string>`to_char(${column} at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`

const mark = /^((\d{4}-\d\d-\d\d)T\d\d:\d\d:\d\d\.\d{6}Z)~(.{36})$/

/**
 * SQL: does it come after the last page?
 * @param sorted the columns of moment and id; `rising`: the earliest first
 * @throws DomainError INVALID on anything but a mark `pageOf` has given
 */
export function afterCursor(
  cursor: string | undefined,
  sorted: { at: RawBuilder<unknown>; id: RawBuilder<unknown>; rising?: boolean },
): RawBuilder<boolean> {
  if (cursor === undefined) return sql<boolean>`true`
  const [, at, day, id] = mark.exec(cursor) ?? []
  if (at === undefined || !isDay(day) || !isId(id) || Number.isNaN(Date.parse(at))) throw invalidCursor()
  return sql<boolean>`(${sorted.at}, ${sorted.id}) ${sorted.rising === true ? sql`>` : sql`<`} (${at}::timestamptz, ${id}::uuid)`
}

/** One page of rows that were read one too many, and the mark of the next. @param markOf of the last row on it, as the list reads it */
export function pageBy<Row>(rows: readonly Row[], limit: number, markOf: (last: Row) => string): { items: Row[]; next: string | null } {
  const items = rows.slice(0, limit)
  const last = rows.length > limit ? items.at(-1) : undefined
  return { items, next: last === undefined ? null : markOf(last) }
}

/** The same, sorted by moment and id. @param rows with `keyOfMoment` as their `key` */
export function pageOf<Row extends { id: string; key: string }>(rows: readonly Row[], limit: number) {
  const { items, next } = pageBy(rows, limit, ({ key, id }) => `${key}~${id}`)
  return { items: items.map(({ key: _key, ...row }) => row), next }
}
