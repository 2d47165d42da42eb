/** Value checks: the constraints that keep a column within the list its table declares (`TableDefinition.values`). A new value needs no migration. */
import pg from 'pg'
import type { TableDefinition } from './tables.ts'

const { escapeIdentifier, escapeLiteral } = pg

/** A declared list, compared with the database. */
interface ValueCheck {
  table: string
  column: string
  values: readonly string[]
  /** The constraint's name; for a missing one, the name that PostgreSQL would choose. */
  constraint: string
  state: 'missing' | 'outdated' | 'unvalidated' | 'current'
}

/**
 * Runs before each migration. Drops the outdated checks, which would refuse a migration that renames a value. A check that the migration drops itself
 * must exist, so an always-true one stands in for it: the real one may have been dropped here, or by a failed upgrade of an earlier version.
 * @param migration the SQL that runs next
 */
export async function prepareValueChecks(client: pg.Client, tables: readonly TableDefinition[], migration: string): Promise<void> {
  for (const check of await listValueChecks(client, tables)) {
    if (check.state === 'current' || check.state === 'unvalidated') continue
    const constraint = escapeIdentifier(check.constraint)
    if (check.state === 'outdated') await client.query(`alter table ${check.table} drop constraint ${constraint}`)
    if (dropsCheck(migration, check))
      await client.query(`alter table if exists ${check.table} add constraint ${constraint} check (true) not valid`)
  }
}

/**
 * Runs after all migrations and makes every check equal to its declared list.
 * @throws Error when rows hold a value that the list no longer has
 */
export async function syncValueChecks(client: pg.Client, tables: readonly TableDefinition[]): Promise<void> {
  for (const { table, column, values, constraint, state } of await listValueChecks(client, tables)) {
    if (state === 'current') continue
    const name = escapeIdentifier(constraint)
    const condition = `${escapeIdentifier(column)} in (${values.map((value) => escapeLiteral(value)).join(', ')})`
    await client
      .query(`alter table ${table} drop constraint if exists ${name}, add constraint ${name} check (${condition})`)
      .catch((cause: pg.DatabaseError) => {
        if (cause.code !== checkViolation) throw cause
        throw new Error(`${table}.${column} 里还有清单以外的值 / holds values that are not in its list: ${values.join(', ')}`, { cause })
      })
  }
}

const checkViolation = '23514'

function dropsCheck(migration: string, { table, constraint }: ValueCheck): boolean {
  const statement = String.raw`alter\s+table\s+(only\s+)?${table.replace('.', '\\.')}\s[^;]*drop\s+constraint\s+${constraint}\b`
  return new RegExp(statement, 'i').test(migration.replaceAll(/--.*/g, ''))
}

async function listValueChecks(client: pg.Client, tables: readonly TableDefinition[]): Promise<ValueCheck[]> {
  const declared = tables.flatMap(({ table, values: lists = {} }) =>
    Object.entries(lists).map(([column, values]) => ({ table, column, values })),
  )
  const { rows } = await client.query<{ table: string; column: string; name: string; definition: string; valid: boolean }>(
    `select d.table, d.column, k.conname as name, pg_get_constraintdef(k.oid) as definition, k.convalidated as valid
     from unnest($1::text[], $2::text[]) d("table", "column")
     join pg_attribute a on a.attrelid = to_regclass(d.table) and a.attname = d.column::name
     join pg_constraint k on k.conrelid = a.attrelid and k.contype = 'c' and k.conkey = array[a.attnum]`,
    [declared.map(({ table }) => table), declared.map(({ column }) => column)],
  )
  return declared.map(({ table, column, values }) => {
    const found = rows.find((row) => row.table === table && row.column === column && parseValues(row.definition).length > 0)
    if (found === undefined) return { table, column, values, constraint: `${table.split('.')[1]}_${column}_check`, state: 'missing' }
    const isSame = parseValues(found.definition).toSorted().join() === values.toSorted().join()
    return { table, column, values, constraint: found.name, state: isSame ? (found.valid ? 'current' : 'unvalidated') : 'outdated' }
  })
}

/** The values of a check such as `CHECK ((mode = ANY (ARRAY['ONSITE'::text, 'ONLINE'::text])))`; none for a check of another form. */
const parseValues = (definition: string): string[] =>
  /^CHECK \(\([\w"]+ = (ANY \(ARRAY\[)?'/.test(definition)
    ? [...definition.matchAll(/'([^']*)'::text/g)].map(([, value = '']) => value)
    : []
