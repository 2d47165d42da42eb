/** Copies a database's rows to and from a backup with `COPY`. Needs neither `pg_dump` nor a superuser. */
import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createGunzip, createGzip } from 'node:zlib'
import type pg from 'pg'
import { from as copyFrom, to as copyTo } from 'pg-copy-streams'
import { listApplied } from '#platform'
import { createPrivateFile, describeFile } from './files.ts'
import type { Manifest, Progress } from './manifest.ts'

type Dump = Pick<Manifest, 'migrations' | 'tables' | 'sequences' | 'lastTransaction'>

/** SQL: the schemas that migrations create. Others, such as an operator's own, are not backed up. */
const ownSchemas = `select split_part(name, '/', 1) from migration.applied union values ('migration'), ('graphile_worker')`

/**
 * Leaves out generated columns, and the job queue's list of its own migrations, which a restore runs again. A partitioned table counts as
 * one table, because the restored database has other partitions.
 */
async function listTables(client: pg.Client) {
  const { rows } = await client.query<{ name: string; columns: string; transactionColumns: string[] | null }>(`
    select format('%I.%I', nspname, relname) as name, string_agg(quote_ident(attname), ', ' order by attnum) as columns,
      array_agg(quote_ident(attname)) filter (where atttypid = 'xid8'::regtype) as "transactionColumns"
    from pg_class c join pg_namespace n on n.oid = relnamespace join pg_attribute on attrelid = c.oid
    where relkind in ('r', 'p') and not relispartition and nspname in (${ownSchemas}) and (nspname, relname) <> ('graphile_worker', 'migrations')
      and attnum > 0 and not attisdropped and attgenerated = '' group by 1 order by 1`)
  return rows
}

/** Begins a transaction that sees one moment. It blocks only schema changes and `truncate`, and delays no projection. */
export async function beginSnapshot(client: pg.Client): Promise<void> {
  const names = (await listTables(client)).map(({ name }) => name)
  // With `row_security` off, a query fails instead of leaving out rows. The first `select` takes the snapshot.
  await client.query(`
    set row_security = off; set datestyle = iso; set intervalstyle = postgres; set extra_float_digits = 3;
    begin isolation level repeatable read read only; lock table ${names.join(', ')} in access share mode; select`)
}

/** Writes one compressed file for each table. Call `beginSnapshot` first. */
export async function dumpDatabase(client: pg.Client, folder: string, progress: Progress): Promise<Dump> {
  const sources = await listTables(client)
  const tables: Dump['tables'] = []
  for (const { name, columns } of sources) {
    const path = `database/${name.replaceAll('"', '')}.gz`
    const target = await createPrivateFile(join(folder, path))
    const copy = client.query(copyTo(`copy (select ${columns} from ${name}) to stdout`))
    await pipeline(copy, createGzip({ level: 1 }), target)
    tables.push({ name, columns, rows: copy.rowCount, ...(await describeFile(folder, path)) })
    progress('数据表 / tables', tables.length, sources.length)
  }
  const { rows: sequences } = await client.query<Dump['sequences'][number]>(`
    select format('%I.%I', schemaname, sequencename) as name, last_value::text as value from pg_sequences
    where last_value is not null and schemaname in (${ownSchemas})`)
  const maxima = sources.flatMap(({ name, transactionColumns }) =>
    (transactionColumns ?? []).map((column) => `(select max(${column}) from ${name})`),
  )
  const { rows } = await client.query<{ last: string | null }>(`select greatest(${maxima.join(', ')})::text as last`)
  return { migrations: await listApplied(client), tables, sequences, lastTransaction: rows[0]?.last ?? '0' }
}

/** Replaces the rows of a new schema, inside a transaction. @throws Error when a row count differs or a constraint does not hold */
export async function loadDatabase(client: pg.Client, folder: string, { tables, sequences }: Dump, progress: Progress): Promise<void> {
  const { rows: foreignKeys } = await client.query<{ drop: string; add: string }>(`
    select format('alter table %s drop constraint %I', conrelid::regclass, conname) as drop,
      format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as add
    from pg_constraint where contype = 'f' and connamespace::regnamespace::text in (${ownSchemas})`)
  for (const { drop } of foreignKeys) await client.query(drop)
  for (const [index, { name, columns, path, rows }] of tables.entries()) {
    // Some migrations insert rows.
    await client.query(`delete from ${name}`)
    const copy = client.query(copyFrom(`copy ${name} (${columns}) from stdin`))
    await pipeline(createReadStream(join(folder, path)), createGunzip(), copy)
    if (copy.rowCount !== rows) throw new Error(`${name} 行数不符 / has ${copy.rowCount} rows instead of ${rows}`)
    if (rows > 0) await client.query(`analyze ${name}`)
    progress('数据表 / tables', index + 1, tables.length)
  }
  for (const { add } of foreignKeys) await client.query(add)
  for (const { name, value } of sequences) await client.query('select setval($1, $2)', [name, value])
}

/**
 * Commits empty transactions until the server's counter has passed `last`. New events and audit rows must sort after the restored ones,
 * whose ids cannot be changed because the witness holds them.
 */
export async function advanceTransactionCounter(client: pg.Client, last: number, progress: Progress): Promise<void> {
  for (let reached = 0; reached < last;) {
    reached = Math.min(last, reached + 1_000_000)
    await client.query(`do $$ begin while pg_current_xact_id() <= '${reached}' loop commit; end loop; end $$`)
    progress('事务编号 / transaction ids', reached, last)
  }
}
