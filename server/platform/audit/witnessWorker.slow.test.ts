/**
 * The database owner tries to hide rows from the witness: with an open transaction, with objects on the table, or with another journal.
 *
 * Verification would find nothing without early uploads, the table and function checks, and a worker that can tell a replaced journal from
 * another worker's upload.
 */
import { randomUUID } from 'node:crypto'
import { mkdtempSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type pg from 'pg'
import { pino } from 'pino'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { createTestDatabase, waitForOpenTransactions, type TestDatabase } from '#test-app'
import { type AuditReport, openPool, type Pool, readSecrets, verifyAudit, Witness } from '#platform'
import { openWitness, type RunningWitness } from '#witness'
import { AuditUploader } from './upload.ts'
import { Metrics } from '../load/metrics.ts'
import { runWitnessWorker } from './witnessWorker.ts'
import { clockedClient } from '../../test/harness/clockedClient.ts'

let database: TestDatabase
let pool: Pool
let owner: pg.Client
let folder: string
let witnessServer: RunningWitness
let witness: Witness
const keyFolder = mkdtempSync(join(tmpdir(), 'yigongli-keys-'))
const secrets = readSecrets(undefined, keyFolder)

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 4)
  owner = await connect()
})

beforeEach(async () => {
  await owner.query('truncate platform.audit, platform.witness_end')
  folder = mkdtempSync(join(tmpdir(), 'yigongli-witness-'))
  witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  witness = new Witness(() => witnessServer, secrets)
  return async () => {
    await witnessServer.close()
    await rm(folder, { recursive: true, force: true })
  }
})

afterAll(async () => {
  await owner.end()
  await pool.end()
  await database.close()
  await rm(keyFolder, { recursive: true, force: true })
})

async function connect(): Promise<pg.Client> {
  const client = clockedClient(database.url)
  await client.connect()
  return client
}

async function writeAuditRows(count: number, by = owner): Promise<string[]> {
  const ids = Array.from({ length: count }, () => randomUUID())
  for (const id of ids) {
    await by.query(
      `insert into platform.audit (county, id, operation, account_id, actor_name, row_count) values ('530000', $1, 'x.y', gen_random_uuid(), '张三', 1)`,
      [id],
    )
  }
  return ids
}

const verify = (): Promise<AuditReport> => verifyAudit(pool, witness)
const faultsByRowId = ({ findings }: AuditReport) =>
  Object.fromEntries(findings.flatMap(({ what, rows }) => rows.map(({ id }) => [id, what])))

test('any worker uploads rows blocked by an open transaction early, and later tampering is reported', async () => {
  await waitForOpenTransactions(database.url)
  const blocker = await connect()
  const [slow = ''] = await writeAuditRows(1, await blocker.query('begin').then(() => blocker))
  const ids = await writeAuditRows(5)
  const uploader = new AuditUploader(pool, witness)
  // A transaction counts as long only if it is still open at the second step.
  expect(await uploader.step()).toMatchObject({ rows: 0, ahead: 0 })
  expect(await uploader.step()).toMatchObject({ rows: 0, ahead: 5 })
  ids.push(...(await writeAuditRows(3)))
  expect(await uploader.step()).toMatchObject({ rows: 0, ahead: 3 })
  expect(await uploader.step()).toMatchObject({ rows: 0, ahead: 0 })
  expect(await verify()).toMatchObject({ checked: 8, findings: [], waiting: 0 })

  // A new uploader finds its cursor although the journal ends with early rows.
  const second = new AuditUploader(pool, witness)
  await second.step()
  expect(await second.step()).toMatchObject({ rows: 0, ahead: 8 })
  await owner.query(`update platform.audit set actor_name = '李四' where id = $1`, [ids[1]])
  await owner.query('delete from platform.audit where id = any($1)', [[ids[3], ids[7]]])
  await blocker.query('commit')
  await blocker.end()
  await waitForOpenTransactions(database.url)
  expect(await second.step()).toMatchObject({ rows: 7, ahead: 0 })
  await writeAuditRows(2)
  await waitForOpenTransactions(database.url)
  expect(await new AuditUploader(pool, witness).step()).toMatchObject({ rows: 2 })

  const report = await verify()
  expect(faultsByRowId(report)).toEqual({ [ids[1] ?? '']: 'ROW_CHANGED', [ids[3] ?? '']: 'ROW_CUT_OFF', [ids[7] ?? '']: 'ROW_CUT_OFF' })
  expect(report).toMatchObject({ checked: 9, waiting: 0 })
  expect(slow).not.toBe('')
})

test('blocked rows that exceed one batch are uploaded early in several batches, each once', async () => {
  await waitForOpenTransactions(database.url)
  const blocker = await connect()
  await blocker.query('begin; select pg_current_xact_id()')
  await owner.query(`insert into platform.audit (county, id, operation, actor_name, row_count)
    select '530000', gen_random_uuid(), 'x.y', '系统', 1 from generate_series(1, 9000)`)
  const uploader = new AuditUploader(pool, witness)
  const ahead: number[] = []
  for (let i = 0; i < 4; i += 1) ahead.push((await uploader.step()).ahead)
  expect(ahead).toEqual([0, 8192, 808, 0])
  await blocker.query('commit')
  await blocker.end()
  expect(await verify()).toMatchObject({ checked: 9000, findings: [] })
})

describe('verification reports a database object that no migration created:', () => {
  const momentBody = `
  select pg_catalog.clock_timestamp() + interval '1 second' * coalesce(nullif(current_setting('app.clock', true), ''), '0')::float8
`
  const attachFirstPartition = `do $$ begin
    execute format('alter table platform.audit attach partition partitions.audit_1 for values from (minvalue) to (%L)',
      (select substring(pg_get_expr(relpartbound, oid) from '\\d+') from pg_class where oid = 'partitions.audit_2'::regclass));
    end $$`
  const nothing = `create function public.nothing() returns trigger language plpgsql as 'begin return null; end'`
  test.each([
    ['row-level security', 'alter table platform.audit enable row level security', 'alter table platform.audit disable row level security'],
    ['policy most', 'create policy most on platform.audit using (true)', 'drop policy most on platform.audit'],
    [
      'function nothing(), trigger nothing on platform.audit, trigger nothing on partitions.audit_1, trigger nothing on partitions.audit_2',
      `${nothing}; create trigger nothing before insert on platform.audit for each row execute function public.nothing()`,
      'drop function public.nothing cascade',
    ],
    [
      'rule nothing on platform.audit',
      'create rule nothing as on insert to platform.audit where false do instead nothing',
      'drop rule nothing on platform.audit',
    ],
    [
      'detached partition partitions.audit_1, gap before partition partitions.audit_2',
      `alter table platform.audit detach partition partitions.audit_1`,
      attachFirstPartition,
    ],
    ['partition public.audit_2', 'alter table partitions.audit_2 set schema public', 'alter table public.audit_2 set schema partitions'],
    ['partition partitions.audit_1', 'alter table partitions.audit_1 set unlogged', 'alter table partitions.audit_1 set logged'],
    [
      'partition partitions.audit_2',
      'grant update (actor_name) on partitions.audit_2 to yigongli_app',
      'revoke all on partitions.audit_2 from yigongli_app',
    ],
    [
      'default of transaction',
      `alter table platform.audit alter transaction set default '7'`,
      'alter table platform.audit alter transaction set default pg_current_xact_id()',
    ],
    // It could delete the audit rows of its own transaction.
    [
      'function nothing(), trigger nothing on platform.event',
      `${nothing}; create trigger nothing after insert on platform.event for each statement execute function public.nothing()`,
      'drop function public.nothing cascade',
    ],
    [
      'function nothing(), event trigger nothing',
      `create function public.nothing() returns event_trigger language plpgsql as 'begin end';
        create event trigger nothing on ddl_command_end execute function public.nothing()`,
      'drop function public.nothing cascade',
    ],
    [
      'function platform.moment()',
      `create or replace function platform.moment() returns timestamptz language sql volatile parallel safe as 'select clock_timestamp()'`,
      `create or replace function platform.moment() returns timestamptz language sql volatile parallel safe as $$${momentBody}$$`,
    ],
    // A replaced built-in function keeps its OID.
    [
      'function now()',
      `create or replace function pg_catalog.now() returns timestamptz language sql volatile as 'select transaction_timestamp()'`,
      `create or replace function pg_catalog.now() returns timestamptz language internal stable strict parallel safe as 'now'`,
    ],
  ])('%s', async (what, setupSql, cleanupSql) => {
    expect((await verify()).findings).toEqual([])
    await owner.query(setupSql)
    expect((await verify()).findings).toMatchObject([{ what: 'TABLE_CHANGED', strange: what.split(', ') }])
    await owner.query(cleanupSql)
    expect((await verify()).findings).toEqual([])
  })
})

describe('the worker and later verifications report', () => {
  const reopen = async (): Promise<void> => {
    witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  }

  test.each([
    ['a journal that was replaced by an older copy', 'older'],
    ['a new witness with a different key', 'new'],
  ])('%s', { timeout: 60_000 }, async (_what, which) => {
    await writeAuditRows(3)
    await waitForOpenTransactions(database.url)
    const logLines: string[] = []
    const log = pino({}, { write: (line: string) => void logLines.push(line) })
    const worker = runWitnessWorker(pool, witness, log, new Metrics(pool))
    const reached = (number: number) =>
      expect.poll(async () => (await witness.end()).number, { timeout: 20_000 }).toBeGreaterThanOrEqual(number)
    await reached(4)
    const before = await witness.end()
    await cp(folder, `${folder}.older`, { recursive: true })
    const [id = ''] = await writeAuditRows(1)
    await reached(before.number + 2)

    await witnessServer.close()
    await rm(folder, { recursive: true })
    if (which === 'older') await cp(`${folder}.older`, folder, { recursive: true })
    await rm(`${folder}.older`, { recursive: true })
    await owner.query(`update platform.audit set actor_name = '李四' where id = $1`, [id])
    await reopen()
    await expect.poll(() => logLines.some((line) => line.includes('shortened or replaced')), { timeout: 30_000 }).toBe(true)
    await expect.poll(async () => (await verify()).findings.map(({ what }) => what), { timeout: 10_000 }).toEqual(['JOURNAL_REPLACED'])
    await worker.stop()
  })
})

test('the worker reports a partition that was swapped for a copy with the same name and bounds', { timeout: 60_000 }, async () => {
  const worker = runWitnessWorker(pool, witness, pino({ enabled: false }), new Metrics(pool))
  onTestFinished(() => worker.stop())
  // The first upload follows the first check of the table.
  await expect.poll(async () => (await witness.end()).number).toBeGreaterThan(0)
  await owner.query(`do $$
    declare bound text := (select pg_get_expr(relpartbound, oid) from pg_class where oid = 'partitions.audit_2'::regclass);
    begin drop table partitions.audit_2; execute 'create table partitions.audit_2 partition of platform.audit ' || bound; end $$`)
  await expect
    .poll(async () => (await witness.reports()).reports, { timeout: 30_000 })
    .toMatchObject([{ findings: [{ what: 'TABLE_CHANGED', strange: ['replaced partition partitions.audit_2'] }] }])
})

test('an empty journal is reported when the audit log has rows', async () => {
  await owner.query(`insert into platform.audit (county, id, at, operation, actor_name, row_count)
    values ('530000', gen_random_uuid(), platform.now() - interval '1 minute', 'x.y', '张三', 1)`)
  expect(await verify()).toMatchObject({ checked: 0, findings: [{ what: 'NOT_WITNESSED', count: 1 }] })
})
