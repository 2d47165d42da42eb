/** Row-level security and privileges. They follow from the table declarations and are set again at every start, so no migration has to write them. */
import type pg from 'pg'
import type { TableDefinition } from './tables.ts'

/** Gives the two runtime roles their access to these schemas and to the job queue, and takes away the rest. Call it inside a transaction. */
export async function syncAccess(client: pg.Client, schemas: string[], tables: readonly TableDefinition[]): Promise<void> {
  await enableRowSecurity(client, schemas, tables)
  await grantPrivileges(client, schemas)
  await restrictObjectCreation(client, [...schemas, 'graphile_worker'])
}

/**
 * Enables row-level security on each table that lacks it and is not declared `open`. A table with a `path` then shows the rows in the
 * caller's scope. Any other table shows the web role nothing until a migration adds a policy.
 */
async function enableRowSecurity(client: pg.Client, schemas: string[], tables: readonly TableDefinition[]): Promise<void> {
  const open = tables.flatMap((table) => (table.open === undefined ? [] : [table.table]))
  const { rows } = await client.query<{ table: string; hasPath: boolean }>(
    `select c.oid::regclass::text as table, exists (select from pg_attribute a where a.attrelid = c.oid and a.attname = 'path') as "hasPath"
     from pg_class c join pg_namespace n on n.oid = c.relnamespace
     where c.relkind in ('r', 'p') and not c.relrowsecurity and n.nspname = any ($1) and n.nspname || '.' || c.relname <> all ($2)`,
    [schemas, open],
  )
  for (const { table, hasPath } of rows) {
    await client.query(`alter table ${table} enable row level security; create policy jobs on ${table} to yigongli_jobs using (true)`)
    if (!hasPath) continue
    await client.query(`create policy scope on ${table} to yigongli_app using (
      path >= (select nullif(current_setting('app.scope', true), '')) and path < (select left(nullif(current_setting('app.scope', true), ''), -1) || '0'))`)
  }
}

async function grantPrivileges(client: pg.Client, schemas: string[]): Promise<void> {
  await grantQueueAccess(client)
  for (const schema of schemas) {
    await client.query(`grant usage on schema ${schema} to yigongli_app, yigongli_jobs`)
    await client.query(`grant execute on all functions in schema ${schema} to yigongli_app, yigongli_jobs`)
    await client.query(`grant select, insert, update, delete on all tables in schema ${schema} to yigongli_app, yigongli_jobs`)
    await client.query(`grant usage on all sequences in schema ${schema} to yigongli_app, yigongli_jobs`)
  }
  // Events and audit rows are append-only. Only the database sets their time and transaction id, because one row with a future id would
  // prevent the platform from starting.
  await client.query(`
    revoke update, delete, truncate on platform.event, platform.audit, platform.witness_end, platform.withdrawal from yigongli_app, yigongli_jobs;
    revoke insert on platform.event, platform.audit from yigongli_app, yigongli_jobs;
    grant insert (county, id, type, node_id, path, subject_id, account_id, post_id, data) on platform.event to yigongli_app, yigongli_jobs;
    grant insert (county, id, operation, account_id, actor_name, post_id, post_role, purpose, subject_id, row_count, post_node_id) on platform.audit
      to yigongli_app, yigongli_jobs`)
  // A partition does not inherit these restrictions, so the roles must not reach one directly.
  await client.query(`
    revoke all on schema partitions from public, yigongli_app, yigongli_jobs;
    revoke execute on function platform.add_partition from yigongli_app`)
}

/**
 * Grants the worker role read and write access to the queue's owner-only tables; other roles use `platform.add_job`. All other privileges
 * are revoked: a role that can create a trigger can run code as any role that writes to the table, including the owner.
 */
async function grantQueueAccess(client: pg.Client): Promise<void> {
  await client.query(`
    revoke all on all tables in schema graphile_worker from yigongli_jobs;
    revoke all on all sequences in schema graphile_worker from yigongli_jobs;
    grant usage on schema graphile_worker to yigongli_jobs;
    grant select, insert, update, delete on all tables in schema graphile_worker to yigongli_jobs;
    grant usage on all sequences in schema graphile_worker to yigongli_jobs;
    grant execute on all functions in schema graphile_worker to yigongli_jobs`)
  const { rows } = await client.query<{ table: string }>(`
    select c.oid::regclass::text as table from pg_class c where c.relnamespace = 'graphile_worker'::regnamespace and c.relrowsecurity
      and not exists (select from pg_policy p where p.polrelid = c.oid and p.polname = 'worker')`)
  for (const { table } of rows) await client.query(`create policy worker on ${table} to yigongli_jobs using (true)`)
}

/**
 * Lets only the owner create objects where the owner's code resolves names. A `security definer` function searches the caller's temporary
 * schema first unless its search path ends with `pg_temp`, so that path is set here, whatever the migration wrote.
 * Source: PostgreSQL, CREATE FUNCTION, "Writing SECURITY DEFINER Functions Safely".
 */
async function restrictObjectCreation(client: pg.Client, schemas: string[]): Promise<void> {
  const { rows } = await client.query<{ change: string }>(
    `select format('alter function %s set search_path = pg_catalog, pg_temp', p.oid::regprocedure) as change
     from pg_proc p join pg_namespace n on n.oid = p.pronamespace
     where p.prosecdef and n.nspname = any ($1) and not coalesce(p.proconfig, '{}') @> array['search_path=pg_catalog, pg_temp']
     union all select format('revoke temporary on database %I from public', current_database())
     union all select distinct format('revoke create on schema %s from public, yigongli_app, yigongli_jobs', n.oid::regnamespace)
     from pg_namespace n cross join aclexplode(n.nspacl) given
     where given.privilege_type = 'CREATE' and given.grantee in (0, 'yigongli_app'::regrole, 'yigongli_jobs'::regrole)`,
    [schemas],
  )
  for (const { change } of rows) await client.query(change)
}
