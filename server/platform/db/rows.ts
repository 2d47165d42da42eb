/**
 * Rows whose columns are named once: `areaCode` is written into `area_code`, each value as its column takes it, and read back as `areaCode`
 * (database.ts). What is undefined is not named.
 */
import { type RawBuilder, sql } from './database.ts'

type Row = Readonly<Record<string, unknown>>

const columnOf = (name: string) => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
const column = (name: string) => sql.ref(columnOf(name))
const namedIn = (row: Row) => Object.keys(row).filter((name) => row[name] !== undefined)

/** Whatever any of these rows names. */
function namesOf(rows: readonly Row[]): string[] {
  const names = new Set<string>()
  for (const row of rows) for (const name of namedIn(row)) names.add(name)
  return [...names]
}

/** What PostgreSQL makes into a row: bytes as text, the rest as JSON. */
const asJson = (row: Row) =>
  Object.fromEntries(
    namedIn(row).map((name) => [columnOf(name), Buffer.isBuffer(row[name]) ? `\\x${row[name].toString('hex')}` : row[name]]),
  )

/** SQL: rows as a relation with the columns of their table; those that are not named are null. */
export const relation = (table: string, rows: readonly Row[]): RawBuilder<unknown> =>
  sql`jsonb_populate_recordset(null::${sql.table(table)}, ${JSON.stringify(rows.map(asJson))}::jsonb)`

/**
 * SQL: a short list whose length the planner is not told. Told of two, it finds that a plan for ten costs more, and makes a new one at every call: for a
 * statement that goes by key that costs more than to run it.
 *
 *     where id = any(${few(ids, 'uuid')})
 */
export const opaqueArray = (values: readonly unknown[], type: string): RawBuilder<unknown> =>
  sql`(select ${values}::${sql.raw(type)}[])::${sql.raw(type)}[]`

/**
 * SQL: new rows, one, many or none. What none of them names has the default of its column; what only some name is null in the others.
 *
 *     await ctx.query(insert('plans.kit', { county, id, ...content, contentHash }))
 */
export function insert(table: string, rows: Row | readonly Row[]): RawBuilder<unknown> {
  const all = [rows].flat() as readonly Row[]
  if (all.length === 0) return sql`select`
  const columns = sql.join(namesOf(all).map(column))
  return sql`insert into ${sql.table(table)} (${columns}) select ${columns} from ${relation(table, all)}`
}

/** SQL: new rows, or other values in those that are there. @param key the columns by which they are known */
export function put(table: string, key: readonly string[], rows: Row | readonly Row[]): RawBuilder<unknown> {
  const all = [rows].flat() as readonly Row[]
  if (all.length === 0) return sql`select`
  const others = namesOf(all).filter((name) => !key.includes(name))
  return sql`${insert(table, all)} on conflict (${sql.join(key.map(column))}) do update set ${sql.join(others.map((name) => sql`${column(name)} = excluded.${column(name)}`))}`
}

/** SQL: other values in the row of this key, whose version goes on by one. */
export function update(table: string, key: Row, row: Row): RawBuilder<unknown> {
  const changes = namedIn(row).map((name) => sql`${column(name)} = n.${column(name)}`)
  const isIt = Object.entries(key).map(([name, value]) => sql`t.${column(name)} = ${value}`)
  return sql`
    update ${sql.table(table)} t set ${sql.join([...changes, sql`version = t.version + 1`])}
    from ${relation(table, [row])} n where ${sql.join(isIt, sql` and `)}`
}

/**
 * SQL: a new row, or an update of the one that is there. Two new ones that arrive together collide; the second is done again and finds the first.
 *
 *     await ctx.query(save('plans.kit', before, { county, id }, { ...content, contentHash }, { path }))
 *
 * @param before the row of this key as it was read; undefined when there is none
 * @param first what a new row has besides, and keeps
 */
export const save = (table: string, before: object | undefined, key: Row, row: Row, first: Row = {}): RawBuilder<unknown> =>
  before === undefined ? insert(table, { ...key, ...first, ...row }) : update(table, key, row)
