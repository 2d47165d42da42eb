/** The order of a list, and the cursor that continues it. A cursor holds the sort keys of a page's last row, joined by `~`. */
import { invalidCursor } from '../runtime/errors.ts'
import { isDay, isId } from '../runtime/inputPatterns.ts'
import { type RawBuilder, sql } from './database.ts'

/** SQL: this column's timestamp with microseconds, as a cursor holds it. */
export const timestampKey = (column: RawBuilder<unknown>): RawBuilder<string> =>
  sql<string>`to_char(${column} at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`

const momentPattern = /^(\d{4}-\d\d-\d\d)T([01]\d|2[0-3]):[0-5]\d:[0-5]\d\.\d{6}Z$/

/** Each type's cast, and a check of its text in a cursor, so that PostgreSQL never fails to parse it. */
const keyTypes = {
  moment: { cast: 'timestamptz', isValid: (text: string) => isDay(momentPattern.exec(text)?.[1]) },
  day: { cast: 'date', isValid: isDay },
  month: { cast: 'text', isValid: (text: string) => /^\d{4}-\d\d$/.test(text) },
  id: { cast: 'uuid', isValid: isId },
  integer: { cast: 'bigint', isValid: (text: string) => /^-?\d{1,15}$/.test(text) },
  transaction: { cast: 'xid8', isValid: (text: string) => /^\d{1,19}$/.test(text) },
  path: { cast: 'text', isValid: (text: string) => /^[0-9a-z/]*$/.test(text) },
  text: { cast: 'text', isValid: (text: string) => !text.includes('\0') },
} as const

/** A value by which rows can be sorted: its type and its SQL. */
export type SortValue = readonly [type: keyof typeof keyTypes, value: RawBuilder<unknown>]

/** One key of a list's default order. It is never null, and the last one is unique. */
export type OrderKey = readonly [...SortValue, direction?: 'desc']

/** The usual order: by a `timestamptz` column and then by id, both descending. */
export const newestFirst = (at: RawBuilder<unknown>, id: RawBuilder<unknown>): OrderKey[] => [
  ['moment', at, 'desc'],
  ['id', id, 'desc'],
]

/** SQL: the keys as the terms of an `order by`. */
export const toOrderTerms = (keys: readonly OrderKey[]): RawBuilder<unknown> =>
  sql.join(keys.map(([, value, direction]) => (direction === 'desc' ? sql`${value} desc` : value)))

/** SQL: a row's keys as an array of text. */
export const toKeyTexts = (keys: readonly OrderKey[]): RawBuilder<(string | null)[]> =>
  sql`array[${sql.join(keys.map(([type, value]) => (type === 'moment' ? timestampKey(sql`(${value})`) : sql`(${value})::text`)))}]`

/** SQL: the key's value in a cursor. @throws DomainError INVALID unless the text is of the key's type */
function toCursorValue([type]: OrderKey, text: string | undefined): RawBuilder<unknown> {
  if (text === undefined || !keyTypes[type].isValid(text)) throw invalidCursor()
  return sql`${text}::${sql.raw(keyTypes[type].cast)}`
}

const operatorOf = (key: OrderKey | undefined): RawBuilder<unknown> => (key?.[2] === 'desc' ? sql`<` : sql`>`)
const valuesOf = (keys: readonly OrderKey[]): RawBuilder<unknown> => sql.join(keys.map(([, value]) => value))

/**
 * SQL: does the row come after the one with these keys? Keys of one direction are compared as a row, which an index can serve.
 * @throws DomainError INVALID unless the texts fit the keys
 */
export function isAfterKeys(keys: readonly OrderKey[], texts: readonly string[]): RawBuilder<boolean> {
  if (texts.length !== keys.length) throw invalidCursor()
  const turn = keys.findIndex((key) => key[2] !== keys[0]?.[2])
  const first = turn === -1 ? keys : keys.slice(0, turn)
  const [row, last] = [valuesOf(first), sql.join(first.map((key, n) => toCursorValue(key, texts[n])))]
  const isAfter = sql<boolean>`(${row}) ${operatorOf(keys[0])} (${last})`
  return turn === -1 ? isAfter : sql`(${isAfter} or (${row}) = (${last}) and ${isAfterKeys(keys.slice(turn), texts.slice(turn))})`
}

/** SQL: does the row come after another? The keys must have one direction. @param other `from` and `where` of the other row */
export const isAfterRow = (keys: readonly OrderKey[], other: RawBuilder<unknown>): RawBuilder<boolean> =>
  sql`(${valuesOf(keys)}) ${operatorOf(keys[0])} (select ${valuesOf(keys)} from ${other})`

/** The cursor of a sorted list starts with the sort's name and the last row's value, which may be any text. */
export const encodeSortValue = (sort: string, value: string | null): string =>
  Buffer.from(JSON.stringify([sort, value])).toString('base64url')

function decodeSortValue(sort: string, encoded: string): string | null {
  try {
    const [name, value] = JSON.parse(Buffer.from(encoded, 'base64url').toString()) as unknown[]
    if (name === sort && (value === null || typeof value === 'string')) return value
  } catch {}
  throw invalidCursor()
}

/**
 * SQL: does the row come after the cursor of a sorted list? Nulls come last in both directions, and ties keep the default order.
 * @throws DomainError INVALID unless the cursor is of this sort
 */
export function isAfterSorted(sort: string, sortKey: OrderKey, keys: readonly OrderKey[], cursor: string): RawBuilder<boolean> {
  const [encoded = '', ...texts] = cursor.split('~')
  const [text, value, isLaterTie] = [decodeSortValue(sort, encoded), sortKey[1], isAfterKeys(keys, texts)]
  if (text === null) return sql`((${value}) is null and ${isLaterTie})`
  const last = toCursorValue(sortKey, text)
  return sql`((${value}) is null or (${value}) ${operatorOf(sortKey)} ${last} or (${value}) = ${last} and ${isLaterTie})`
}
