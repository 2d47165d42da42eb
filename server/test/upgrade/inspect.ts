/** Reads a database's structure and contents in a form that can be compared with another's. */
import pg from 'pg'

export async function query<Row extends pg.QueryResultRow>(url: string, text: string): Promise<Row[]> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  return (await client.query<Row>(text).finally(() => client.end())).rows
}

const ownSchemas = `select oid from pg_namespace where nspname !~ '^pg_' and nspname not in ('information_schema', 'public')`
const ownTables = `pg_class where relkind in ('r', 'p') and not relispartition and relnamespace in (${ownSchemas})`

/**
 * One sorted line for each table, column, constraint, index, policy, trigger, function and privilege. Column order is left out, and so are the
 * parentheses of conditions, which a dump rearranges. A table's default privileges are spelled out, because a dump omits them.
 */
export async function describeSchema(url: string): Promise<string[]> {
  const rows = await query<{ line: string }>(
    url,
    `with relation as (select *, oid::regclass::text as name from pg_class where relnamespace in (${ownSchemas}))
    select concat_ws(' ', 'relation', name, relkind, relrowsecurity, reloptions, obj_description(oid, 'pg_class')) as line from relation
    union all select concat_ws(' ', 'column', name, attname, format_type(atttypid, atttypmod), attnotnull, pg_get_expr(adbin, adrelid), attacl,
        col_description(attrelid, attnum))
      from relation r join pg_attribute on attrelid = r.oid left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
      where relkind in ('r', 'p', 'v') and attnum > 0 and not attisdropped
    union all select concat_ws(' ', 'constraint', name, conname, translate(pg_get_constraintdef(k.oid), '()', ''))
      from relation r join pg_constraint k on conrelid = r.oid where contype <> 'n'
    union all select pg_get_indexdef(oid) from relation where relkind = 'i'
    union all select concat_ws(' ', 'policy', name, polname, polcmd, polroles::regrole[],
        translate(concat_ws(' / ', pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)), '()', ''))
      from relation r join pg_policy on polrelid = r.oid
    union all select pg_get_triggerdef(t.oid) from relation r join pg_trigger t on tgrelid = r.oid where not tgisinternal
    union all select concat_ws(' ', 'function', oid::regprocedure, md5(pg_get_functiondef(oid)), array(select unnest(proacl)::text order by 1))
      from pg_proc where pronamespace in (${ownSchemas}) and prokind = 'f'
    union all select concat_ws(' ', 'privilege', name, unnest(coalesce(relacl, acldefault('r', relowner))))
      from relation where relacl is not null or relkind = 'r'
    union all select concat_ws(' ', 'schema', nspname, array(select unnest(nspacl)::text order by 1)) from pg_namespace where oid in (${ownSchemas})`,
  )
  return rows.map(({ line }) => line).toSorted()
}

/** The number of rows in each table. */
export async function countRows(url: string): Promise<Record<string, number>> {
  const selects = await query<{ text: string }>(
    url,
    `select format('select %1$L as table, count(*)::int as rows from %1$s', oid::regclass) as text from ${ownTables}`,
  )
  const tables = await query<{ table: string; rows: number }>(url, selects.map(({ text }) => text).join(' union all '))
  return Object.fromEntries(tables.map(({ table, rows }) => [table, rows]))
}

/** The number of rows in each table, and a hash of them. */
export async function summariseTables(url: string): Promise<Record<string, { rows: number; hash: string | null }>> {
  const selects = await query<{ text: string }>(
    url,
    `select format('select %L as table, count(*)::int as rows, md5(string_agg(md5(t.*::text), %L order by md5(t.*::text))) as hash from %s t',
       oid::regclass, '', oid::regclass) as text
     from ${ownTables}`,
  )
  const tables = await query<{ table: string; rows: number; hash: string | null }>(url, selects.map(({ text }) => text).join(' union all '))
  return Object.fromEntries(tables.map(({ table, ...summary }) => [table, summary]))
}

/** Lists the columns of each table, quoted where SQL needs that. @param except tables, and columns as `schema.table.column` */
export async function listColumns(url: string, except: readonly string[]): Promise<Record<string, string[]>> {
  const rows = await query<{ table: string; columns: string[] }>(
    url,
    `select attrelid::regclass::text as table, array_agg(quote_ident(attname) order by attnum) as columns from pg_attribute
     where attrelid in (select oid from ${ownTables}) and attnum > 0 and not attisdropped group by 1`,
  )
  return Object.fromEntries(
    rows
      .filter(({ table }) => !except.includes(table))
      .map(({ table, columns }) => [table, columns.filter((column) => !except.includes(`${table}.${column}`))]),
  )
}

/** Hashes these columns of every row. @returns the hashes by table */
export async function hashRows(url: string, columnsByTable: Record<string, string[]>): Promise<Map<string, Set<string>>> {
  const selects = Object.entries(columnsByTable).map(
    ([table, columns]) =>
      `select '${table}' as table, array(select hashtextextended(row(${columns.join()})::text, 0) from ${table}) as hashes`,
  )
  const tables = await query<{ table: string; hashes: string[] }>(url, selects.join(' union all '))
  return new Map(tables.map(({ table, hashes }) => [table, new Set(hashes)]))
}
