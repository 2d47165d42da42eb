/**
 * Checks that the audit table matches its migrations. The database owner can deceive without changing a row: with a policy that hides rows
 * from the auditor's page but not from verification, with code that suppresses inserts (functionCheck.ts), or by detaching a partition
 * (partitionCheck.ts).
 */
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import { listUnexpectedCode } from './functionCheck.ts'
import { listPartitionFaults, listPartitions } from './partitionCheck.ts'

/** The expected column defaults. */
const defaults = { at: 'platform.moment()', transaction: 'pg_current_xact_id()' }

/** The expected column order. Swapping two names would change every row's meaning without changing its bytes. */
const columns =
  'county id at operation account_id actor_name post_id post_role purpose subject_id row_count transaction post_node_id'.split(' ')

/** Unexpected objects on the table and code that no migration created, such as `policy x` or `function y()`. Normally empty. */
export async function listUnexpectedObjects(ctx: Context): Promise<string[]> {
  const rows = await ctx.query(sql<{ what: string }>`
    with audit as (select * from pg_class where oid = 'platform.audit'::regclass),
    given as (
      select a.attname::text as name, pg_get_expr(d.adbin, d.adrelid) as value
      from pg_attrdef d join pg_attribute a on a.attrelid = d.adrelid and a.attnum = d.adnum where d.adrelid = 'platform.audit'::regclass),
    expected as (select * from unnest(${Object.keys(defaults)}::text[], ${Object.values(defaults)}::text[]) as e(name, value))
    select 'partitioning' as what from audit where relispartition or pg_get_partkeydef(oid) is distinct from 'RANGE (transaction)'
    union all select 'row-level security' from audit where relrowsecurity
    union all select 'policy ' || polname from pg_policy join audit on polrelid = audit.oid
    union all select 'default of ' || name from given full join expected using (name) where given.value is distinct from expected.value
    union all select 'column ' || attname from pg_attribute join audit on attrelid = audit.oid
      where attnum between 1 and ${columns.length} and attname <> (${columns}::text[])[attnum]
    union all select 'search_path of ' || coalesce(rolname, current_database()) from pg_db_role_setting left join pg_roles r on r.oid = setrole
      where array_to_string(setconfig, ' ') like '%search_path=%' and setdatabase in (0, (select oid from pg_database where datname = current_database()))
        and (setrole = 0 or pg_has_role(r.oid, 'yigongli_app', 'member') or pg_has_role(r.oid, 'yigongli_jobs', 'member'))
    order by what`)
  return [...rows.map(({ what }) => what), ...listPartitionFaults(await listPartitions(ctx)), ...(await listUnexpectedCode(ctx))]
}
