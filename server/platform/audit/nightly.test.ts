/** The nightly verification reads the new rows and a bounded slice, and finds every older fault within one cycle. */
import { mkdtempSync } from 'node:fs'
import { rm, truncate } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type pg from 'pg'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { createTestDatabase, waitForOpenTransactions, type TestDatabase } from '#test-app'
import { openPool, type Pool, readSecrets, uploadAudit, Witness } from '#platform'
import { entryBytes, openWitness, type RunningWitness } from '#witness'
import { clockedClient } from '../../test/harness/clockedClient.ts'
import { type ReportWithProgress, verifyNightly } from './nightly.ts'

let database: TestDatabase
let pool: Pool
let owner: pg.Client
let folder: string
let witnessServer: RunningWitness
let witness: Witness

/** Two batches of nine rows and a mark. */
const sliceEntries = 20

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 4)
  owner = clockedClient(database.url)
  await owner.connect()
})

/** Six batches, numbered by `row_count`, and a first night that verifies all of them. */
beforeEach(async () => {
  await owner.query('truncate platform.audit')
  folder = mkdtempSync(join(tmpdir(), 'yigongli-witness-'))
  witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  witness = new Witness(() => witnessServer, readSecrets(undefined, folder))
  for (let batch = 1; batch <= 6; batch += 1) await uploadBatch(batch)
  expect(await runNight()).toMatchObject({ checked: 54, findings: [] })
  return async () => {
    await witnessServer.close()
    await rm(folder, { recursive: true, force: true })
  }
})

afterAll(async () => {
  await owner.end()
  await pool.end()
  await database.close()
})

async function uploadBatch(batch: number): Promise<void> {
  await owner.query(
    `insert into platform.audit (county, id, operation, actor_name, row_count)
     select '530000', gen_random_uuid(), 'x.y', '张三', $1 from generate_series(1, 9)`,
    [batch],
  )
  await waitForOpenTransactions(database.url)
  await uploadAudit(pool, witness)
}

async function runNight(): Promise<ReportWithProgress> {
  const report = await verifyNightly(pool, witness, { sliceEntries })
  await witness.report(report)
  return report
}

const faultsOf = ({ findings }: ReportWithProgress) => findings.map(({ what }) => what)

test('each night verifies one slice, and the slices start again after the last', async () => {
  for (const next of [20, 40, 0, 20])
    expect(await runNight()).toMatchObject({ checked: 18, findings: [], cycleNights: 3, progress: { slice: { number: next } } })
})

test('new rows are verified the same night, and lengthen the slice by their number', async () => {
  await uploadBatch(7)
  expect(await runNight()).toMatchObject({ checked: 9 + 27, findings: [] })
  await uploadBatch(8)
  await owner.query(`update platform.audit set actor_name = '李四' where row_count = 8`)
  expect(faultsOf(await runNight())).toEqual(['ROW_CHANGED'])
})

const copyLastRow = (county: string, id: string) => `
  insert into platform.audit (county, id, at, operation, actor_name, row_count, transaction)
  select ${county}, ${id}, at, operation, '王五', 0, transaction from platform.audit where row_count = 4 order by id desc limit 1`

test.each([
  ['changed', `update platform.audit set actor_name = '李四' where row_count = 3`, 'ROW_CHANGED'],
  ['removed', 'delete from platform.audit where row_count = 4', 'ROW_REMOVED'],
  ['inserted', copyLastRow('county', `'00000000-0000-0000-0000-000000000001'`), 'ROW_INSERTED'],
  ['inserted at the position where a slice ends', copyLastRow(`'530001'`, 'id'), 'ROW_INSERTED'],
])('an older row that was %s is reported when its slice is due, and every night after that', async (_how, statement, fault) => {
  await owner.query(statement)
  expect(faultsOf(await runNight())).toEqual([])
  for (const report of [await runNight(), await runNight()]) {
    expect(faultsOf(report)).toEqual([fault])
    expect(report.cycleNights).toBeUndefined()
  }
})

test('a report that is sent to the witness again does not move the slice back', async () => {
  const first = await runNight()
  await runNight()
  await witness.report(first)
  expect((await runNight()).progress.slice.number).toBe(0)
})

test('everything is verified when the last report is more than a week old', async () => {
  const last = await runNight()
  await rm(join(folder, 'reports.jsonl'))
  await witness.report({ ...last, at: new Date(Date.now() - 8 * 86_400_000).toISOString() })
  expect(await runNight()).toMatchObject({ checked: 54 })
})

test('everything is verified when the journal does not contain the place where the last night ended', async () => {
  await witnessServer.close()
  await truncate(join(folder, 'journal'), 50 * entryBytes)
  witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  expect(await runNight()).toMatchObject({ checked: 45, waiting: 9 })
})
