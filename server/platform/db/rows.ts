/**
 * SQL builders that write objects as rows: `areaCode` goes to `area_code`, converted to the column's type, and is read back as `areaCode`
 * (database.ts). Undefined properties are omitted.
 *
 * The compiler checks the table, the columns and the values against `TableRows`. It does not check that a row is complete. For a table that
 * is not generated, add its row to `TableRows`, or pass its name with the type `string`, which turns the check off.
 */
import { type RawBuilder, sql } from './database.ts'

type AnyRow = Readonly<Record<string, unknown>>

/** The row type of each table, by `schema.table`. Filled by `server/rows.generated.d.ts`. */
export interface TableRows {}

/** A row as a query returns it: `Pick<TableRow<'platform.file'>, 'id'>`. JSON columns are `unknown`. Run `npm run generate` after a migration. */
export type TableRow<Name extends keyof TableRows> = TableRows[Name]

/** The names of each table's `timestamptz` columns. Filled by `server/rows.generated.d.ts`. */
export interface MomentColumns {}

/** The tables with a `version` column. */
type VersionedTable = { [Name in keyof TableRows]: TableRows[Name] extends { version: number } ? Name : never }[keyof TableRows]

/** Accepts one of the `Allowed` tables, or a name of the type `string`. */
type Table<Name extends string, Allowed extends string = keyof TableRows> = string extends Name
  ? Name
  : Name extends Allowed
    ? Name
    : Allowed

/** The row of a table. For a union of tables, only their common columns are known. */
type RowOf<Name extends string> = [Name] extends [keyof TableRows] ? TableRows[Name] : AnyRow

type MomentsOf<Name extends string> = [Name] extends [keyof MomentColumns] ? MomentColumns[Name] : never

type ReadonlyIfArray<Value> = Value extends (infer Element)[] ? readonly Element[] : Value

/** The value that each column accepts. Only a moment accepts a `Date`: a `date` column would store its day in UTC. */
type InputRow<Name extends string> = {
  readonly [Column in keyof RowOf<Name>]: ReadonlyIfArray<RowOf<Name>[Column]> | (Column extends MomentsOf<Name> ? Date : never)
}

/** Some columns of a table, as the row builders accept them. Use it for a function that passes a row on to them. */
export type TableInput<Name extends string> = Partial<InputRow<Name>>

/** The properties of every type in a union. */
type PropertiesOf<Row> = Row extends unknown ? keyof Row : never

/** Refuses every property of `Row` that is not a column. TypeScript itself does not report one in a spread or a variable. */
type Columns<Name extends string, Row> = TableInput<Name> & Record<Exclude<PropertiesOf<Row>, keyof RowOf<Name>>, never>

/** A parameter for one row. `Row` is inferred from the argument, and then checked. */
type CheckedRow<Name extends string, Row> = Row & NoInfer<Columns<Name, Row>>

/** A parameter for a key. It refuses null and undefined, which match no row. */
type CheckedKey<Name extends string, Key> = CheckedRow<Name, Key> &
  NoInfer<{ [Column in keyof Key]-?: Exclude<Key[Column], null | undefined> }>

type ElementOf<Rows> = Rows extends readonly (infer Row)[] ? Row : Rows

/** Any array would pass as a single row whose columns are all optional, so a single row must not be iterable. */
type OneOrMany<Row> = (Row & { [Symbol.iterator]?: never }) | readonly Row[]

/** A parameter for one row or a list of rows. */
type CheckedRows<Name extends string, Rows> = Rows & NoInfer<OneOrMany<Columns<Name, ElementOf<Rows>>>>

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
const definedKeys = (row: AnyRow) => Object.keys(row).filter((name) => row[name] !== undefined)

/** All property names that are defined in any of the rows. */
function allDefinedKeys(rows: readonly AnyRow[]): string[] {
  const names = new Set<string>()
  for (const row of rows) for (const name of definedKeys(row)) names.add(name)
  return [...names]
}

/** A row as JSON input for PostgreSQL, with buffers as hex text. */
function asJson(row: AnyRow): AnyRow {
  const json: Record<string, unknown> = {}
  for (const name of Object.keys(row)) {
    const value = row[name]
    if (value !== undefined) json[toColumnName(name)] = Buffer.isBuffer(value) ? `\\x${value.toString('hex')}` : value
  }
  return json
}

const toRelation = (table: string, rows: readonly AnyRow[]): RawBuilder<unknown> =>
  sql`jsonb_populate_recordset(null::${sql.table(table)}, ${JSON.stringify(rows.map(asJson))}::jsonb)`

/** SQL: rows as a relation with the columns of their table; omitted columns are null. */
export const relation = <Name extends string, Rows extends readonly object[]>(
  table: Table<Name>,
  rows: CheckedRows<Name, Rows>,
): RawBuilder<unknown> => toRelation(table, rows)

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
export function insert<Name extends string, Rows>(table: Table<Name>, rows: CheckedRows<Name, Rows>): RawBuilder<unknown> {
  const all = [rows].flat() as readonly AnyRow[]
  if (all.length === 0) return sql`select`
  const columns = sql.join(allDefinedKeys(all).map(column))
  return sql`insert into ${sql.table(table)} (${columns}) select ${columns} from ${toRelation(table, all)}`
}

/** SQL: upserts rows. @param key the conflict columns */
export function put<Name extends string, Rows>(
  table: Table<Name>,
  key: readonly (keyof RowOf<NoInfer<Name>> & string)[],
  rows: CheckedRows<Name, Rows>,
): RawBuilder<unknown> {
  const all = [rows].flat() as readonly AnyRow[]
  if (all.length === 0) return sql`select`
  const others = allDefinedKeys(all).filter((name) => !key.some((keyName) => keyName === name))
  return sql`${insert<string, readonly AnyRow[]>(table, all)} on conflict (${sql.join(key.map(column))}) do update set ${sql.join(others.map((name) => sql`${column(name)} = excluded.${column(name)}`))}`
}

/** SQL: updates the row with this key and increments its version. */
export function update<Name extends string, Key, Row>(
  table: Table<Name, VersionedTable>,
  key: CheckedKey<Name, Key>,
  row: CheckedRow<Name, Row>,
): RawBuilder<unknown> {
  const changes = definedKeys(row).map((name) => sql`${column(name)} = n.${column(name)}`)
  const keyConditions = Object.entries(key).map(([name, value]) => sql`t.${column(name)} = ${value}`)
  return sql`
    update ${sql.table(table)} t set ${sql.join([...changes, sql`version = t.version + 1`])}
    from ${toRelation(table, [row])} n where ${sql.join(keyConditions, sql` and `)}`
}

/**
 * SQL: inserts or updates a row. Two concurrent inserts conflict; the second transaction is retried and finds the first one's row.
 *
 *     await ctx.query(save('plans.kit', before, { county, id }, { ...content, contentHash }, { path }))
 *
 * @param before the row of this key as it was read; undefined when there is none
 * @param insertOnly columns that are set only on insert
 */
export const save = <Name extends string, Key, Row, InsertOnly>(
  table: Table<Name, VersionedTable>,
  before: object | undefined,
  key: CheckedKey<Name, Key>,
  row: CheckedRow<Name, Row>,
  insertOnly?: CheckedRow<Name, InsertOnly>,
): RawBuilder<unknown> =>
  before === undefined ? insert<string, AnyRow>(table, { ...key, ...insertOnly, ...row }) : update<string, AnyRow, AnyRow>(table, key, row)
