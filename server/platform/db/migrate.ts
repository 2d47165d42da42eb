/**
 * Brings a database to the current schema: numbered `.sql` files per module, each applied once. The whole upgrade is one transaction, so a failure
 * leaves a database that the previous version still opens. A migration therefore cannot use `commit`, `vacuum` or `create index concurrently`.
 */
import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { ensureLogins } from './roles.ts'
import { syncAccess } from './migrateAccess.ts'
import { prepareValueChecks, syncValueChecks } from './migrateChecks.ts'
import { migrateQueue } from './migrateQueue.ts'
import { type TableDefinition, platformTables } from './tables.ts'

const migrationLockId = 7_164_021

/** A folder of migrations and the schema it makes. */
export interface MigrationFolder {
  name: string
  folder: string
  tables: readonly TableDefinition[]
}

interface Migration {
  /** Module and file name, such as `platform/002_channels.sql`. */
  name: string
  text: string
  sha256: string
}

/** Earlier texts that some installations applied. This one also did what `reviews/006_no_job.sql` does now. */
const formerHashes: Readonly<Record<string, string>> = {
  'reviews/005_cases.sql': '55fb48036f3058487634a720e449a417488098575fe09e5ea2638a4596ce171f',
}

const platformMigrations: MigrationFolder = {
  name: 'platform',
  folder: fileURLToPath(new URL('../migrations', import.meta.url)),
  tables: platformTables,
}

/**
 * Applies the missing migrations, the platform's first, then the modules' in their order. Safe to run from several processes at once.
 * Either everything is applied or the database is unchanged; only the login roles, which belong to the whole server, are created beforehand.
 * @returns the names of the migrations that this call applied
 * @throws Error when a migration fails, an applied file was changed afterwards, or the server is older than PostgreSQL 15
 */
export async function migrate(url: string, folders: readonly MigrationFolder[]): Promise<{ applied: string[] }> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    const version = Number((await client.query<{ server_version_num: string }>('show server_version_num')).rows[0]?.server_version_num)
    if (version < 150000) throw new Error(`需要 PostgreSQL 15 或更高版本 / PostgreSQL 15 or newer is needed, this is ${version}`)
    await client.query('select pg_advisory_lock($1)', [migrationLockId])
    await assertTransactionCounter(client)
    await ensureLogins(client, url)
    await client.query('begin')
    const applied = await upgrade(client, [platformMigrations, ...folders]).catch((cause: Error) => {
      throw new Error(`${cause.message}\n数据库未作任何改动。 / The database was left unchanged.`, { cause })
    })
    await client.query('commit')
    return { applied }
  } finally {
    // Closing the connection rolls back a transaction that is still open.
    await client.end()
  }
}

async function upgrade(client: pg.Client, folders: readonly MigrationFolder[]): Promise<string[]> {
  const schemas = folders.map(({ name }) => name)
  const tables = folders.flatMap((folder) => folder.tables)
  await createBookkeeping(client)
  const pending = await listPending(client, folders)
  for (const { name, text, sha256 } of pending) {
    await prepareValueChecks(client, tables, text)
    await client.query(text).catch((cause: Error) => {
      throw new Error(`迁移 ${name} 失败 / failed: ${cause.message}`, { cause })
    })
    await client.query('insert into migration.applied (name, sha256) values ($1, $2)', [name, sha256])
  }
  await migrateQueue(client)
  await syncClockDefaults(client)
  await syncValueChecks(client, tables)
  await syncAccess(client, schemas, tables)
  return pending.map(({ name }) => name)
}

/** Creates the runner's own tables. A database that was in use before zones existed is marked as an extranet (server/zone.ts). */
async function createBookkeeping(client: pg.Client): Promise<void> {
  await client.query(`
    create schema if not exists migration;
    create table if not exists migration.applied (name text primary key, sha256 text not null, at timestamptz not null default now());
    create table if not exists migration.zone (zone text primary key)`)
  if (!(await hasTable(client, 'platform.account'))) return
  await client.query(
    `insert into migration.zone select 'extranet' where exists (select from platform.account) and not exists (select from migration.zone)`,
  )
}

/** The migrations that are not applied yet, in order. @throws Error when an applied file was changed afterwards */
async function listPending(client: pg.Client, folders: readonly MigrationFolder[]): Promise<Migration[]> {
  const { rows } = await client.query<{ name: string; sha256: string }>('select name, sha256 from migration.applied')
  const appliedHashes = new Map(rows.map(({ name, sha256 }) => [name, sha256]))
  const pending: Migration[] = []
  for (const { name: module, folder } of folders) {
    for (const file of (await readdir(folder)).filter((each) => each.endsWith('.sql')).sort()) {
      const name = `${module}/${file}`
      const text = await readFile(join(folder, file), 'utf8')
      const sha256 = createHash('sha256').update(text).digest('hex')
      const appliedHash = appliedHashes.get(name)
      if (appliedHash === undefined) pending.push({ name, text, sha256 })
      else if (appliedHash !== sha256 && appliedHash !== formerHashes[name])
        throw new Error(`迁移文件 ${name} 在应用后被改动，请另加新文件 / was changed after it was applied; add a new file instead`)
    }
  }
  return pending
}

async function hasTable(client: pg.Client, table: string): Promise<boolean> {
  return (await client.query('select where to_regclass($1) is not null', [table])).rowCount === 1
}

/**
 * Projections read events in transaction id order (../events/projections.ts). A server restored from a dump restarts its ids, so new events
 * would sort before the cursors and never be read.
 * @throws Error with the command that fixes it
 */
async function assertTransactionCounter(client: pg.Client): Promise<void> {
  if (!(await hasTable(client, 'platform.event'))) return
  const { rows } = await client.query<{ last: string | null; next: string }>(`
    select (select e.transaction::text from platform.event e order by e.transaction desc limit 1) as last,
      pg_snapshot_xmax(pg_current_snapshot())::text as next`)
  const last = BigInt(rows[0]?.last ?? 0)
  if (last < BigInt(rows[0]?.next ?? 0)) return
  // PostgreSQL stores the status of 2^20 transactions per file, and starts a new file only at a multiple of that.
  const from = ((last >> 20n) + 1n) << 20n
  throw new Error(
    '数据库是用 pg_dump 恢复到新服务器的：新服务器的事务编号落后于已有记录，新写的内容不会出现在统计和待办里。\n' +
      'This database was restored from a dump into a new server, which counts transactions from the beginning: what is written would not be seen.\n' +
      '请停止 PostgreSQL，运行下面的命令，再启动 / Stop PostgreSQL, run this, and start it again:\n' +
      `  pg_resetwal --epoch=${from >> 32n} --next-transaction-id=${from & 0xffffffffn} -D <数据目录 data folder>`,
  )
}

/** Makes column defaults follow the platform's clock (../runtime/clock.ts), whatever their migration wrote. */
async function syncClockDefaults(client: pg.Client): Promise<void> {
  const { rows } = await client.query<{ change: string }>(`
    select format('alter table %s alter column %I set default %s', a.attrelid::regclass, a.attname,
      case pg_get_expr(d.adbin, d.adrelid) when 'now()' then 'platform.now()' when 'clock_timestamp()' then 'platform.moment()' else 'platform.today()' end) as change
    from pg_attrdef d join pg_attribute a on a.attrelid = d.adrelid and a.attnum = d.adnum
    join pg_class c on c.oid = d.adrelid join pg_namespace n on n.oid = c.relnamespace
    where n.nspname not in ('migration', 'graphile_worker') and pg_get_expr(d.adbin, d.adrelid) in ('now()', 'clock_timestamp()', 'CURRENT_DATE')`)
  for (const { change } of rows) await client.query(change)
}
