/**
 * SQL builders that write objects as rows: `areaCode` goes to `area_code`, converted to the column's type, and is read back as `areaCode`
 * (database.ts). Undefined properties are omitted.
 */
import { type RawBuilder, sql } from './database.ts'

type Row = Readonly<Record<string, unknown>>

/** A bulk insert converts the same few names for every row. */
const columnNames = new Map<string, string>()

function toColumnName(name: string): string {
  let columnName = columnNames.get(name)
  if (columnName === undefined) {
    columnName = name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
    columnNames.set(name, columnName)
  }
  return columnName
}

const column = (name: string) => sql.ref(toColumnName(name))
const definedKeys = (row: Row) => Object.keys(row).filter((name) => row[name] !== undefined)

/** All property names that are defined in any of the rows. */
function allDefinedKeys(rows: readonly Row[]): string[] {
  const names = new Set<string>()
  for (const row of rows) for (const name of definedKeys(row)) names.add(name)
  return [...names]
}

/** A row as JSON input for PostgreSQL, with buffers as hex text. */
function asJson(row: Row): Row {
  const json: Record<string, unknown> = {}
  for (const name of Object.keys(row)) {
    const value = row[name]
    if (value !== undefined) json[toColumnName(name)] = Buffer.isBuffer(value) ? `\\x${value.toString('hex')}` : value
  }
  return json
}

/** SQL: rows as a relation with the columns of their table; omitted columns are null. */
export const relation = (table: string, rows: readonly Row[]): RawBuilder<unknown> =>
  sql`jsonb_populate_recordset(null::${sql.table(table)}, ${JSON.stringify(rows.map(asJson))}::jsonb)`

/**
 * SQL: a short array whose length is hidden from the planner. Otherwise a plan for two elements looks cheaper than the generic plan for
 * ten, so PostgreSQL replans every call. For a lookup by key, that costs more than execution.
 *
 *     where id = any(${opaqueArray(ids, 'uuid')})
 */
export const opaqueArray = (values: readonly unknown[], type: string): RawBuilder<unknown> =>
  sql`(select ${values}::${sql.raw(type)}[])::${sql.raw(type)}[]`

/**
 * SQL: inserts zero or more rows. A column that all rows omit gets its default; one that only some omit is null in those.
 *
 *     await ctx.query(insert('plans.kit', { county, id, ...content, contentHash }))
 */
export function insert(table: string, rows: Row | readonly Row[]): RawBuilder<unknown> {
  const all = [rows].flat() as readonly Row[]
  if (all.length === 0) return sql`select`
  const columns = sql.join(allDefinedKeys(all).map(column))
  return sql`insert into ${sql.table(table)} (${columns}) select ${columns} from ${relation(table, all)}`
}

/** SQL: upserts rows. @param key the conflict columns */
export function put(table: string, key: readonly string[], rows: Row | readonly Row[]): RawBuilder<unknown> {
  const all = [rows].flat() as readonly Row[]
  if (all.length === 0) return sql`select`
  const others = allDefinedKeys(all).filter((name) => !key.includes(name))
  return sql`${insert(table, all)} on conflict (${sql.join(key.map(column))}) do update set ${sql.join(others.map((name) => sql`${column(name)} = excluded.${column(name)}`))}`
}

/** SQL: updates the row with this key and increments its version. */
export function update(table: string, key: Row, row: Row): RawBuilder<unknown> {
  const changes = definedKeys(row).map((name) => sql`${column(name)} = n.${column(name)}`)
  const keyConditions = Object.entries(key).map(([name, value]) => sql`t.${column(name)} = ${value}`)
  return sql`
    update ${sql.table(table)} t set ${sql.join([...changes, sql`version = t.version + 1`])}
    from ${relation(table, [row])} n where ${sql.join(keyConditions, sql` and `)}`
}

/**
 * SQL: inserts or updates a row. Two concurrent inserts conflict; the second transaction is retried and finds the first one's row.
 *
 *     await ctx.query(save('plans.kit', before, { county, id }, { ...content, contentHash }, { path }))
 *
 * @param before the row of this key as it was read; undefined when there is none
 * @param insertOnly columns that are set only on insert
 */
export const save = (table: string, before: object | undefined, key: Row, row: Row, insertOnly: Row = {}): RawBuilder<unknown> =>
  before === undefined ? insert(table, { ...key, ...insertOnly, ...row }) : update(table, key, row)

/** The row type of each table, by `schema.table`. Filled by `server/rows.generated.d.ts`. */
export interface TableRows {}

/** A row as a query returns it: `Pick<TableRow<'platform.file'>, 'id'>`. JSON columns are `unknown`. Run `npm run generate` after a migration. */
export type TableRow<Name extends keyof TableRows> = TableRows[Name]
