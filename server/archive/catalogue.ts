/** Joins PostgreSQL's catalogue, the table declarations and the policy, so that a new column or table needs no code here. */
import { type Context, platformTables, sql, type TableDefinition } from '#platform'
import { modules } from '../modules.ts'
import { archiveOnly, findExclusionReason, importedSchemas, omittedColumns, ownerColumns, rowFilters } from './tablePolicy.ts'

interface StoredTable {
  name: string
  description: string
  columns: { name: string; type: string; description: string; isRequired: boolean; isIdentity: boolean }[]
  primaryKey: string[]
  foreignKeys: { table: string; columns: string[]; references: string[] }[]
}

export interface Table extends StoredTable {
  label: string
  isImported: boolean
  sealed: NonNullable<TableDefinition['sealed']>
  /** SQL condition for the rows of a subtree. */
  filter: string
}

/** Its rows are selected by the records that mention them. */
export const fileTable = 'platform.file'

const schemaOf = (table: string): string => table.slice(0, table.indexOf('.'))

const columnNamesSql = (table: string, numbers: string) =>
  sql.raw(`array(select attname::text from unnest(k.${numbers}) with ordinality u (n, i)
    join pg_attribute on attrelid = k.${table} and attnum = u.n order by u.i)`)

const listStoredTables = (ctx: Context, names: string[]) =>
  ctx.query(sql<StoredTable>`
    select t.name, coalesce(obj_description(t.name::regclass, 'pg_class'), '') as description,
      (select json_agg(json_build_object('name', attname, 'type', format_type(atttypid, null), 'isRequired', attnotnull,
          'isIdentity', attidentity <> '', 'description', coalesce(col_description(attrelid, attnum), '')) order by attnum)
        from pg_attribute where attrelid = t.name::regclass and attnum > 0 and not attisdropped and attgenerated = '') as columns,
      coalesce((select ${columnNamesSql('conrelid', 'conkey')} from pg_constraint k where conrelid = t.name::regclass and contype = 'p'), '{}') as primary_key,
      (select coalesce(json_agg(json_build_object('table', replace(confrelid::regclass::text, '"', ''),
          'columns', ${columnNamesSql('conrelid', 'conkey')}, 'references', ${columnNamesSql('confrelid', 'confkey')}) order by conname), '[]')
        from pg_constraint k where conrelid = t.name::regclass and contype = 'f') as foreign_keys
    from unnest(${names}::text[]) with ordinality t (name, n) order by t.n`)

/** A row follows its parent in the same schema, unless it names its own organisation. */
function findFilter({ name, columns, foreignKeys }: StoredTable, exported: ReadonlyMap<string, Table>): string | undefined {
  if (name === fileTable) return 'false'
  if (name in rowFilters) return rowFilters[name]
  const owner = ownerColumns.find(([column]) => columns.some((each) => each.name === column))
  const key = foreignKeys.find(({ table }) => schemaOf(table) === schemaOf(name) && exported.has(table))
  if (key !== undefined && owner?.[0] !== 'organisation_id')
    return `(${key.columns.join()}) in (select ${key.references.join()} from ${key.table} where ${exported.get(key.table)?.filter})`
  return owner && `${owner[0]} in (table ${owner[1]})`
}

/**
 * Loads the exported tables, each after those that it refers to, and the reason for every other table.
 * @throws Error if the policy does not cover a table
 */
export async function loadCatalogue(ctx: Context): Promise<{ tables: Table[]; excluded: Record<string, string> }> {
  const declared = new Map([...modules.flatMap(({ tables }) => tables), ...platformTables].map((each) => [each.table, each]))
  const stored = await listStoredTables(ctx, [...declared.keys()])
  const exported = new Map<string, Table>()
  const excluded: Record<string, string> = {}
  const visited = new Set<string>()
  function visit(table: StoredTable | undefined): void {
    if (table === undefined || visited.has(table.name)) return
    const { name } = table
    visited.add(name)
    for (const key of table.foreignKeys) visit(stored.find((each) => each.name === key.table))
    const reason = name in archiveOnly ? undefined : (findExclusionReason(name) ?? findExclusionReason(schemaOf(name)))
    if (reason !== undefined) {
      excluded[name] = reason
      return
    }
    const archiveLabel = archiveOnly[name] ?? archiveOnly[schemaOf(name)]
    const label = archiveLabel ?? importedSchemas[schemaOf(name)]
    const filter = findFilter(table, exported)
    if (label === undefined || filter === undefined) throw new Error(`add ${name} to server/archive/tablePolicy.ts`)
    const sealed = declared.get(name)?.sealed ?? []
    const omitted = new Set([...(omittedColumns[name] ?? []), ...sealed.flatMap(({ hash }) => hash?.column ?? [])])
    exported.set(name, {
      ...table,
      label,
      filter,
      isImported: archiveLabel === undefined,
      columns: table.columns.filter((column) => !omitted.has(column.name)),
      sealed: sealed.filter(({ column }) => !omitted.has(column)),
    })
  }
  for (const table of stored) visit(table)
  return { tables: [...exported.values()], excluded }
}
