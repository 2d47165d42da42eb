/** Walks any table in the order of its primary key. */
import type { Context } from './context.ts'
import { type RawBuilder, sql } from './database.ts'

export interface Keyset {
  keys: { name: string; type: string }[]
  /** SQL: the key's columns, separated by commas. */
  columns: RawBuilder<unknown>
  /** SQL: a row's key as an array of text, to store as a cursor. */
  cursor: RawBuilder<string[]>
  /** SQL: does the row come after this cursor? Null is the start. */
  isAfter(cursor: readonly string[] | null): RawBuilder<boolean>
  /** SQL: is the row at this cursor or before it? */
  isUpTo(cursor: readonly string[]): RawBuilder<boolean>
}

/** Reads a table's primary key from the catalogue. */
export async function getKeyset(ctx: Context, table: string): Promise<Keyset> {
  const keys = await ctx.query(sql<{ name: string; type: string }>`
    select a.attname::text as name, format_type(a.atttypid, a.atttypmod) as type
    from pg_index i cross join unnest(i.indkey) with ordinality k(n, place) join pg_attribute a on a.attrelid = i.indrelid and a.attnum = k.n
    where i.indrelid = ${table}::regclass and i.indisprimary order by k.place`)
  const columns = sql.join(keys.map(({ name }) => sql.ref(name)))
  const valuesOf = (cursor: readonly string[]) => sql.join(keys.map(({ type }, n) => sql`${cursor[n]}::${sql.raw(type)}`))
  return {
    keys,
    columns,
    cursor: sql`array[${sql.join(keys.map(({ name }) => sql`${sql.ref(name)}::text`))}]`,
    isAfter: (cursor) => (cursor === null ? sql`true` : sql`(${columns}) > (${valuesOf(cursor)})`),
    isUpTo: (cursor) => sql`(${columns}) <= (${valuesOf(cursor)})`,
  }
}
