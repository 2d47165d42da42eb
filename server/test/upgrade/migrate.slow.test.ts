/** Migrations: each once, none changed afterwards, from several processes at once, and by an owner with ordinary rights. */
import { randomBytes } from 'node:crypto'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, expect, inject, test } from 'vitest'
import { databaseUrl, runStatement } from '#test-app'
import { migrate, openPool, sql, transact } from '#platform'
import { describeSchema, query } from './inspect.ts'

type MigrationFolder = Parameters<typeof migrate>[1][number]

const createdDatabases: string[] = []
const runAsAdmin = (statement: string) => runStatement(inject('adminUrl'), statement)

async function createEmptyDatabase(owner?: string): Promise<string> {
  const name = `migrate_${randomBytes(5).toString('hex')}`
  await runAsAdmin(`create database ${name}${owner === undefined ? '' : ` owner ${owner}`}`)
  createdDatabases.push(name)
  return name
}

afterAll(async () => {
  for (const name of createdDatabases) await runAsAdmin(`drop database if exists ${name} with (force)`)
})

async function createMigrationFolder(files: Record<string, string>) {
  const path = await mkdtemp(join(tmpdir(), 'yigongli-migrations-'))
  for (const [name, text] of Object.entries(files)) await writeFile(join(path, name), text)
  return { name: 'extra', folder: path, tables: [] }
}

/** The folder with a table `extra.leave` whose `reason` is one of these values. */
const withDeclaredReasons = (extra: MigrationFolder, reason: string[]): MigrationFolder => ({
  ...extra,
  tables: [{ table: 'extra.leave', placement: 'local', open: 'no persons', values: { reason } }],
})

test('migrations are applied once and in order when several processes start at once', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({
    '002_b.sql': 'insert into extra.log values (2)',
    '001_a.sql': 'create schema extra; create table extra.log (n int)',
  })
  const runs = await Promise.all([migrate(url, [extra]), migrate(url, [extra]), migrate(url, [extra])])
  const [none, neither, all = []] = runs.map((run) => run.applied).sort((a, b) => a.length - b.length)
  expect([none, neither]).toEqual([[], []])
  expect([all[0], ...all.slice(-2)]).toEqual(['platform/001_platform.sql', 'extra/001_a.sql', 'extra/002_b.sql'])
  expect(all.filter((name) => name.startsWith('platform/'))).toEqual(all.slice(0, -2).toSorted())
  expect(await migrate(url, [extra])).toEqual({ applied: [] })
})

test('a migration that was changed after it was applied stops the start and is named', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({ '001_a.sql': 'create schema extra' })
  await migrate(url, [extra])
  await writeFile(join(extra.folder, '001_a.sql'), 'create schema extra -- changed')
  await expect(migrate(url, [extra])).rejects.toThrow('extra/001_a.sql 在应用后被改动')
})

test('a restored database whose transaction counter is behind fails with the pg_resetwal command', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  await migrate(url, [])
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  await client.query(
    `insert into platform.event (county, id, type, node_id, path, subject_id, transaction)
     values ('530000', gen_random_uuid(), 'x.y.z', gen_random_uuid(), 'a/', gen_random_uuid(), '13584902011')`,
  )
  await client.end()
  await expect(migrate(url, [])).rejects.toThrow('pg_resetwal --epoch=3 --next-transaction-id=700448768')
})

test('a failed migration is rolled back and named', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const broken = await createMigrationFolder({ '001_a.sql': 'create schema extra; create table extra.log (n int); select 1 / 0' })
  await expect(migrate(url, [broken])).rejects.toThrow('extra/001_a.sql 失败')
  await writeFile(join(broken.folder, '001_a.sql'), 'create schema extra; create table extra.log (n int)')
  const { applied } = await migrate(url, [broken])
  expect([applied[0], applied.at(-1)]).toEqual(['platform/001_platform.sql', 'extra/001_a.sql'])
})

test('migrations are rolled back with the job queue when a step after them fails', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({ '001_a.sql': `create schema extra; create table extra.leave as select 'ILL' as reason` })
  await expect(migrate(url, [withDeclaredReasons(extra, ['ILLNESS', 'OTHER'])])).rejects.toThrow('extra.leave.reason 里还有清单以外的值')
  expect(await describeSchema(url)).toEqual([])
})

test.each([
  ['is outdated', ''],
  ['was lost in a failed upgrade', 'alter table extra.leave drop constraint leave_reason_check'],
])('a migration may drop a declared check that %s', async (_state, damage) => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({
    '001_a.sql': `create schema extra; create table extra.leave (reason text check (reason in ('ILL', 'OTHER'))); insert into extra.leave values ('ILL')`,
  })
  await migrate(url, [withDeclaredReasons(extra, ['ILL', 'OTHER'])])
  await query(url, damage)
  await writeFile(
    join(extra.folder, '002_b.sql'),
    `alter table extra.leave drop constraint leave_reason_check;
     alter table extra.leave add constraint leave_reason_check check (reason in ('ILL', 'TRAVEL', 'OTHER'))`,
  )
  await writeFile(join(extra.folder, '003_c.sql'), `update extra.leave set reason = 'ILLNESS'`)
  await migrate(url, [withDeclaredReasons(extra, ['ILLNESS', 'TRAVEL', 'OTHER'])])
  expect(await query(url, 'select reason from extra.leave')).toEqual([{ reason: 'ILLNESS' }])
  await expect(query(url, `insert into extra.leave values ('ILL')`)).rejects.toMatchObject({ constraint: 'leave_reason_check' })
})

test('every table that is not declared open gets row-level security', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({
    '001_a.sql': `create schema extra; create table extra.scoped (path text); create table extra.silent (n int); create table extra.known (n int);
      insert into extra.scoped values ('a/b/'), ('a/c/'); insert into extra.silent values (1); insert into extra.known values (1)`,
  })
  await migrate(url, [{ ...extra, tables: [{ table: 'extra.known', placement: 'local', open: 'numbers' }] }])
  const rows = sql<{ scoped: number; silent: number; known: number }>`
    select (select count(*)::int from extra.scoped) as scoped, (select count(*)::int from extra.silent) as silent, (select count(*)::int from extra.known) as known`
  const [app, jobs] = [openPool(url, 'app', 1), openPool(url, 'jobs', 1)]
  const scoped = (scope: string) =>
    transact(app, async (ctx) => {
      await ctx.query(sql`set local app.scope = ${sql.lit(scope)}`)
      return ctx.get(rows)
    })
  expect(await scoped('')).toEqual({ scoped: 0, silent: 0, known: 1 })
  expect(await scoped('a/b/')).toEqual({ scoped: 1, silent: 0, known: 1 })
  expect(await transact(jobs, (ctx) => ctx.get(rows))).toEqual({ scoped: 2, silent: 1, known: 1 })
  await Promise.all([app.end(), jobs.end()])
})

test('a declared value can be added without a migration, but not removed while rows use it', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({
    '001_a.sql': `create schema extra; create table extra.leave (reason text check (reason in ('ILLNESS', 'OTHER')), note text)`,
  })
  const withReasons = (...reason: string[]) => migrate(url, [withDeclaredReasons(extra, reason)])
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  const insertReason = (reason: string) => client.query('insert into extra.leave values ($1)', [reason])
  await withReasons('ILLNESS', 'OTHER')
  await expect(insertReason('FARM_WORK')).rejects.toMatchObject({ code: '23514' })
  await withReasons('ILLNESS', 'FARM_WORK', 'OTHER')
  await insertReason('FARM_WORK')
  await expect(withReasons('ILLNESS', 'OTHER')).rejects.toThrow('extra.leave.reason 里还有清单以外的值')
  // The refused start leaves the earlier check in place, and every further start is refused until the rows are corrected.
  await insertReason('FARM_WORK')
  await expect(withReasons('ILLNESS', 'OTHER')).rejects.toThrow('extra.leave.reason')
  await client.query(`update extra.leave set reason = 'OTHER'`)
  await withReasons('ILLNESS', 'OTHER')
  await expect(insertReason('FARM_WORK')).rejects.toMatchObject({ code: '23514' })
  await client.end()
})

test('a migration can rename a value despite the previous check', async () => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({ '001_a.sql': 'create schema extra; create table extra.leave (reason text)' })
  const withReasons = (...reason: string[]) => migrate(url, [withDeclaredReasons(extra, reason)])
  await withReasons('ILL', 'OTHER')
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  await client.query(`insert into extra.leave values ('ILL')`)
  await writeFile(join(extra.folder, '002_b.sql'), `update extra.leave set reason = 'ILLNESS' where reason = 'ILL'`)
  await withReasons('ILLNESS', 'OTHER')
  expect((await client.query('select reason from extra.leave')).rows).toEqual([{ reason: 'ILLNESS' }])
  await expect(client.query(`insert into extra.leave values ('ILL')`)).rejects.toMatchObject({ code: '23514' })
  await client.end()
})

test('an owner who may create roles can migrate without being a superuser', async () => {
  const owner = `owner_${randomBytes(4).toString('hex')}`
  await runAsAdmin(`create role ${owner} login createrole password 'secret'`)
  // The roles already exist and were created by another user, as on a server with two databases.
  // PostgreSQL 15 needs no admin option, so there the owner begins without the roles.
  await runAsAdmin(`do $$ begin if current_setting('server_version_num')::int >= 160000 then
    grant yigongli_app, yigongli_jobs to ${owner} with admin option; end if; end $$`)
  try {
    const url = new URL(databaseUrl(inject('adminUrl'), await createEmptyDatabase(owner)))
    url.username = owner
    url.password = 'secret'
    await migrate(url.href, [])
    const pool = openPool(url.href, 'app', 1)
    expect(await transact(pool, (ctx) => ctx.get(sql`select current_user as "user"`))).toEqual({ user: `${owner}_web` })
    await transact(pool, (ctx) => ctx.query(sql`select platform.add_job('test.nothing', '{}', null)`))
    await pool.end()
    expect(await query(url.href, `select pg_has_role('yigongli_jobs', 'member') as "seesAll"`)).toEqual([{ seesAll: true }])
    await query(url.href, `revoke yigongli_app from ${owner}_web`)
    await expect(migrate(url.href, [])).rejects.toThrow(`grant yigongli_app to "${owner}_web"`)
  } finally {
    for (const name of createdDatabases.splice(0)) await runAsAdmin(`drop database if exists ${name} with (force)`)
    await runAsAdmin(`drop role ${owner}_web, ${owner}_worker, ${owner}`)
  }
})

test.each([
  ['a generated policy is missing', 'drop policy scope on extra.scoped', /scope on extra\.scoped.*npm run restore/s],
  ['the policy of a migration is missing', 'drop policy own on extra.scoped', /own on extra\.scoped.*npm run restore/s],
  ['row-level security is off', 'alter table extra.scoped disable row level security', /on extra\.scoped.*npm run restore/s],
  ['the database is newer than the code', `insert into migration.applied values ('later/001.sql', '')`, /newer than.*later\/001\.sql/],
])('the start is refused with a remedy when %s', async (_state, damage, message) => {
  const url = databaseUrl(inject('adminUrl'), await createEmptyDatabase())
  const extra = await createMigrationFolder({
    '001_a.sql': 'create schema extra; create table extra.scoped (path text); create policy own on extra.scoped using (false)',
  })
  await migrate(url, [extra])
  await query(url, damage)
  await expect(migrate(url, [extra])).rejects.toThrow(message)
})
