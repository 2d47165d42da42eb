/** The data catalogue (数据目录), read from the database schema and the modules' table definitions. */
import type { CatalogueTable } from '#contract/data/analytics'
import { type Context, platformTables, sql } from '#platform'
import { declaredTables, subjects } from '../registry.ts'
import { ownerOf, tableLabel } from './labels.ts'

/** Columns that point to or name a person. */
const personalColumn = /^(member_id|person_id|account_id|\w*by_name|author_name|created_by)$/

export async function listCatalogue(ctx: Context): Promise<CatalogueTable[]> {
  const definitions = [...declaredTables, ...platformTables]
  const rows = await ctx.query(sql<Pick<CatalogueTable, 'table' | 'description' | 'columns'>>`
    select t.name as table, coalesce(obj_description(c.oid, 'pg_class'), '') as description, (
      select json_agg(json_build_object('name', a.attname, 'type', format_type(a.atttypid, a.atttypmod), 'isRequired', a.attnotnull,
        'isEncrypted', a.attname ~ '(^|_)sealed$', 'description', coalesce(col_description(c.oid, a.attnum), '')) order by a.attnum)
      from pg_attribute a where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped) as columns
    from unnest(${definitions.map(({ table }) => table)}::text[]) with ordinality t(name, position)
    join (pg_class c join pg_namespace n on n.oid = c.relnamespace) on n.nspname || '.' || c.relname = t.name order by t.position`)
  return rows.map((row) => {
    const { open, sealed = [] } = definitions.find(({ table }) => table === row.table) ?? {}
    const columns = row.columns.map((each) => ({
      ...each,
      isEncrypted: each.isEncrypted || sealed.some(({ column }) => column === each.name),
    }))
    // A table without a stated reason to be open is under row-level security.
    const isPersonal = open === undefined || columns.some(({ name }) => personalColumn.test(name))
    return {
      ...row,
      columns,
      label: tableLabel(row.table),
      owner: ownerOf(row.table),
      sensitivity: columns.some(({ isEncrypted }) => isEncrypted) ? 'SENSITIVE' : isPersonal ? 'PERSONAL' : 'INTERNAL',
      subjects: subjects.filter(({ sources }) => sources.includes(row.table)).map(({ key, label }) => ({ key, label })),
    }
  })
}
