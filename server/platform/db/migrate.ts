/**
 * Brings a database to the current schema: numbered `.sql` files per module, each applied once. The whole upgrade is one transaction, so a failure
 * leaves a database that the previous version still opens. A migration therefore cannot use `commit`, `vacuum` or `create index concurrently`;
 * a table declares such an index instead (indexes.ts).
 */
import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import pg from 'pg'
import { assertPolicies, assertRoles } from './accessCheck.ts'
import { ensureLogins } from './roles.ts'
import { syncAccess } from './migrateAccess.ts'
import { prepareValueChecks, syncValueChecks } from './migrateChecks.ts'
import { migrateQueue } from './migrateQueue.ts'
import { type TableDefinition, platformTables } from './tables.ts'
import { createSmallIndexes } from './indexes.ts'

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

type AppliedMigration = Pick<Migration, 'name' | 'sha256'>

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
 * @throws Error when a migration fails, an applied file was changed afterwards, or a check of `checkDatabase` fails
 */
export async function migrate(url: string, folders: readonly MigrationFolder[]): Promise<{ applied: string[] }> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    await assertServerVersion(client)
    await client.query('select pg_advisory_lock($1)', [migrationLockId])
    await assertTransactionCounter(client)
    await ensureLogins(client, url)
    await client.query('begin')
    const applied = await upgrade(client, [platformMigrations, ...folders]).catch((cause: Error) => {
      throw new Error(`${cause.message}\n数据库未作任何改动。 / The database was left unchanged.`, { cause })
    })
    await assertRoles(client, url)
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
  const migrations = await readMigrations(folders)
  const pending = filterPending(migrations, await listApplied(client))
  await apply(client, pending, tables)
  await assertPolicies(
    client,
    schemas,
    migrations.map(({ text }) => text),
  )
  await syncClockDefaults(client)
  await syncValueChecks(client, tables)
  await createSmallIndexes(client, tables)
  await syncAccess(client, schemas, tables)
  return pending.map(({ name }) => name)
}

async function apply(client: pg.Client, migrations: readonly Migration[], tables: readonly TableDefinition[]): Promise<void> {
  for (const { name, text, sha256 } of migrations) {
    await prepareValueChecks(client, tables, text)
    await client.query(text).catch((cause: Error) => {
      throw new Error(`迁移 ${name} 失败 / failed: ${cause.message}`, { cause })
    })
    await client.query('insert into migration.applied (name, sha256) values ($1, $2)', [name, sha256])
  }
  await migrateQueue(client)
}

/**
 * Runs the checks of a start without changing anything. Policies are checked only when no migration is pending.
 * @returns the number of pending migrations
 * @throws Error with the remedy: PostgreSQL is too old, the database is newer than the code, or it lost roles, policies or its transaction counter
 */
export async function checkDatabase(client: pg.Client, url: string, moduleFolders: readonly MigrationFolder[]): Promise<number> {
  const folders = [platformMigrations, ...moduleFolders]
  await assertServerVersion(client)
  const migrations = await readMigrations(folders)
  const pending = filterPending(migrations, await listApplied(client))
  if (pending.length === 0) {
    await assertPolicies(
      client,
      folders.map(({ name }) => name),
      migrations.map(({ text }) => text),
    )
    await assertRoles(client, url)
  }
  await assertTransactionCounter(client)
  return pending.length
}

/**
 * Creates the schema of a backup in an empty database and calls `load`, all in one transaction. The next `migrate` adds the privileges.
 * @param applied the migrations that the backed-up database had
 * @returns the number of migrations that this code has beyond those
 */
export async function recreateSchema(
  client: pg.Client,
  url: string,
  folders: readonly MigrationFolder[],
  applied: readonly AppliedMigration[],
  load: () => Promise<void>,
): Promise<number> {
  const all = [platformMigrations, ...folders]
  const tables = all.flatMap((folder) => folder.tables)
  const migrations = await readMigrations(all)
  const pending = filterPending(migrations, applied)
  await assertServerVersion(client)
  await ensureLogins(client, url)
  await client.query('begin')
  await client.query('select pg_advisory_xact_lock($1)', [migrationLockId])
  await createBookkeeping(client)
  await apply(
    client,
    migrations.filter((migration) => !pending.includes(migration)),
    tables,
  )
  // Rows may hold values that were declared after the migration wrote its check.
  await prepareValueChecks(client, tables, '')
  await load()
  await client.query('commit')
  return pending.length
}

async function assertServerVersion(client: pg.Client): Promise<void> {
  const version = Number((await client.query<{ server_version_num: string }>('show server_version_num')).rows[0]?.server_version_num)
  if (version < 150000) throw new Error(`需要 PostgreSQL 15 或更高版本 / PostgreSQL 15 or newer is needed, this is ${version}`)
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

async function readMigrations(folders: readonly MigrationFolder[]): Promise<Migration[]> {
  const migrations: Migration[] = []
  for (const { name: module, folder } of folders) {
    for (const file of (await readdir(folder)).filter((each) => each.endsWith('.sql')).sort()) {
      const text = await readFile(join(folder, file), 'utf8')
      migrations.push({ name: `${module}/${file}`, text, sha256: createHash('sha256').update(text).digest('hex') })
    }
  }
  return migrations
}

/** The migrations that a database has; none if it is empty. */
export async function listApplied(client: pg.Client): Promise<AppliedMigration[]> {
  if (!(await hasTable(client, 'migration.applied'))) return []
  return (await client.query<AppliedMigration>('select name, sha256 from migration.applied order by name')).rows
}

/** The migrations that are not applied yet, in order. @throws Error when an applied one is unknown or was changed afterwards */
function filterPending(migrations: readonly Migration[], applied: readonly AppliedMigration[]): Migration[] {
  for (const { name, sha256 } of applied) {
    const known = migrations.find((migration) => migration.name === name)
    if (known === undefined)
      throw new Error(
        `数据版本高于程序版本：本程序缺少迁移 ${name}。请安装较新的版本，或用 npm run restore 恢复升级前的备份。\n` +
          `The data is newer than this code, which lacks migration ${name}. Install the newer release, or use npm run restore with a backup from before the upgrade.`,
      )
    if (sha256 !== known.sha256 && sha256 !== formerHashes[name])
      throw new Error(`迁移文件 ${name} 在应用后被改动，请另加新文件 / was changed after it was applied; add a new file instead`)
  }
  return migrations.filter((migration) => !applied.some(({ name }) => name === migration.name))
}

export async function hasTable(client: pg.Client, table: string): Promise<boolean> {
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
      '请运行 npm run backup，再用 npm run restore 恢复到空数据库 / Run npm run backup, then npm run restore into an empty database.\n' +
      '或停止 PostgreSQL，运行下面的命令，再启动 / Or stop PostgreSQL, run this, and start it again:\n' +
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
