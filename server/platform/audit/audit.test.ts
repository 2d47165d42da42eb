/**
 * Verification reports every tampered audit row, even if the attacker owns the database and has the platform's keys.
 *
 * A hash chain and checkpoints stored only in the database would not pass: the attacker could cut off the newest rows with their hashes, or
 * edit rows and have the chain rebuilt.
 */
import { randomBytes, randomUUID } from 'node:crypto'
import { mkdtempSync } from 'node:fs'
import { appendFile, cp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { createTestDatabase, waitForOpenTransactions, type TestDatabase } from '#test-app'
import {
  type AuditReport,
  uploadAudit,
  openPool,
  type Pool,
  readKeys,
  readSecrets,
  Secrets,
  verifyAudit,
  Witness,
  WitnessError,
} from '#platform'
import { openWitness, type RunningWitness } from '#witness'
import { clockedClient } from '../../test/harness/clockedClient.ts'

let database: TestDatabase
let pool: Pool
let owner: pg.Client
let folder: string
let witnessServer: RunningWitness
let witness: Witness
const keyFolder = mkdtempSync(join(tmpdir(), 'yigongli-keys-'))
const secrets = readSecrets(undefined, keyFolder)
const folders: string[] = []

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 4)
  owner = clockedClient(database.url)
  await owner.connect()
})

beforeEach(async () => {
  await owner.query('truncate platform.audit, platform.witness_end')
  folder = mkdtempSync(join(tmpdir(), 'yigongli-witness-'))
  folders.push(folder)
  witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
  witness = new Witness(() => witnessServer, secrets)
  return () => witnessServer.close()
})

afterAll(async () => {
  await owner.end()
  await pool.end()
  await database.close()
  for (const each of folders) await rm(each, { recursive: true, force: true })
})

/** Writes audit rows, one per transaction as the platform does. @returns their ids in order */
async function writeAuditRows(count: number): Promise<string[]> {
  const ids = Array.from({ length: count }, () => randomUUID())
  for (const id of ids) {
    await owner.query(
      `insert into platform.audit (county, id, operation, account_id, actor_name, purpose, subject_id, row_count)
       values ('530000', $1, 'members.getMember', gen_random_uuid(), '张三', '核对', gen_random_uuid(), 1)`,
      [id],
    )
  }
  return ids
}

/** Uploads new rows, as the worker does. */
async function upload(): Promise<number> {
  await waitForOpenTransactions(database.url)
  return uploadAudit(pool, witness)
}

const verify = (): Promise<AuditReport> => verifyAudit(pool, witness)
/** The reported fault for each row id. */
const faultsByRowId = ({ findings }: AuditReport) =>
  Object.fromEntries(findings.flatMap(({ what, rows }) => rows.map(({ id }) => [id, what])))
const sameFault = (ids: readonly string[], what: string) => Object.fromEntries(ids.map((id) => [id, what]))

async function remove(ids: readonly string[]): Promise<void> {
  await owner.query('delete from platform.audit where id = any($1)', [ids])
}

/** Forges a row with the same time and transaction as an existing one. */
async function forgeRow(id: string): Promise<string> {
  const forged = randomUUID()
  await owner.query(
    `insert into platform.audit (county, id, at, operation, actor_name, row_count, transaction)
     select county, $2, at, operation, '王五', 1, transaction from platform.audit where id = $1`,
    [id, forged],
  )
  return forged
}

test('reports every row that the database owner changed, removed, inserted or cut off', async () => {
  const ids: string[] = []
  for (let i = 0; i < 4; i += 1) {
    ids.push(...(await writeAuditRows(10)))
    await upload()
  }
  expect(await verify()).toMatchObject({ checked: 40, findings: [], waiting: 0 })

  await owner.query(`update platform.audit set actor_name = '李四' where id = $1`, [ids[5]])
  await remove(ids.slice(12, 16))
  const forged = await forgeRow(ids[20] ?? '')
  await remove(ids.slice(-3))
  await owner.query(`create table platform.other (like platform.witness_end including all); drop table platform.witness_end;
    alter table platform.other rename to witness_end; grant select, insert on platform.witness_end to public`)
  // The platform keeps running normally.
  for (let i = 0; i < 3; i += 1) {
    await writeAuditRows(5)
    await upload()
  }

  const report = await verify()
  expect(faultsByRowId(report)).toEqual({
    [ids[5] ?? '']: 'ROW_CHANGED',
    ...sameFault(ids.slice(12, 16), 'ROW_REMOVED'),
    [forged]: 'ROW_INSERTED',
    ...sameFault(ids.slice(-3), 'ROW_CUT_OFF'),
  })
  expect(report.findings.map(({ what, count }) => [what, count])).toEqual([
    ['ROW_CHANGED', 1],
    ['ROW_REMOVED', 4],
    ['ROW_CUT_OFF', 3],
    ['ROW_INSERTED', 1],
  ])
})

describe('a row', () => {
  test.each([
    ['operation', `'members.listMembers'`],
    ['actor_name', `'李四'`],
    ['purpose', 'null'],
    ['account_id', 'gen_random_uuid()'],
    ['subject_id', 'gen_random_uuid()'],
    ['row_count', '0'],
    ['post_role', `'AUDITOR'`],
    ['county', `'530001'`],
    ['at', `at + interval '1 microsecond'`],
  ])('whose %s was changed is reported', async (column, value) => {
    const ids = await writeAuditRows(9)
    await upload()
    await owner.query(`update platform.audit set ${column} = ${value} where id = $1`, [ids[4]])
    expect(faultsByRowId(await verify())).toEqual({ [ids[4] ?? '']: 'ROW_CHANGED' })
  })

  // A custom cast of the row type could make a changed row produce its original text.
  test('changed behind a custom text cast is reported, and so are swapped columns', async () => {
    const [id = ''] = await writeAuditRows(1)
    await upload()
    await owner.query(`create function public.said(platform.audit) returns text language sql as $$ select 'as it was' $$;
      create cast (platform.audit as text) with function public.said(platform.audit)`)
    await owner.query(`update platform.audit set actor_name = '别人' where id = $1`, [id])
    expect(faultsByRowId(await verify())).toEqual({ [id]: 'ROW_CHANGED' })
    await owner.query('drop cast (platform.audit as text); drop function public.said(platform.audit)')
    await owner.query('alter table platform.audit rename purpose to post_was; alter table platform.audit rename post_role to purpose')
    const { findings } = await verify().finally(() =>
      owner.query('alter table platform.audit rename purpose to post_role; alter table platform.audit rename post_was to purpose'),
    )
    expect(findings).toContainEqual(expect.objectContaining({ what: 'TABLE_CHANGED', strange: ['column post_was', 'column purpose'] }))
  })

  test('stays valid after a column is added, and changes to the new column are reported', async () => {
    await writeAuditRows(3)
    await upload()
    await owner.query('alter table platform.audit add column more text')
    const [id = ''] = await writeAuditRows(1)
    await owner.query(`update platform.audit set more = 'said' where id = $1`, [id])
    await upload()
    expect(faultsByRowId(await verify())).toEqual({})
    await owner.query(`update platform.audit set more = 'denied' where id = $1`, [id])
    expect(faultsByRowId(await verify())).toEqual({ [id]: 'ROW_CHANGED' })
    await owner.query('alter table platform.audit drop column more')
  })

  test('that was removed and restored is reported only if it changed', async () => {
    const ids = await writeAuditRows(6)
    await upload()
    await owner.query(`create temp table kept as select * from platform.audit where id = any($1)`, [ids.slice(-2)])
    await remove(ids.slice(-2))
    await writeAuditRows(1)
    await upload()
    await owner.query(`update kept set actor_name = '李四' where id = $1; `.replace('$1', `'${ids[5]}'`))
    await owner.query('insert into platform.audit select * from kept; drop table kept')
    expect(faultsByRowId(await verify())).toEqual({ [ids[5] ?? '']: 'ROW_CHANGED' })
  })

  test('with a backdated timestamp is reported', async () => {
    await writeAuditRows(3)
    await upload()
    const id = randomUUID()
    await owner.query(
      `insert into platform.audit (county, id, at, operation, actor_name, row_count) values ('530000', $1, platform.now() - interval '2 hours', 'x.y', '张三', 1)`,
      [id],
    )
    await writeAuditRows(3)
    await upload()
    expect(faultsByRowId(await verify())).toEqual({ [id]: 'ROW_INSERTED' })
  })

  test('with a transaction id that was never assigned is reported', async () => {
    await writeAuditRows(3)
    await upload()
    const id = randomUUID()
    await owner.query(
      `insert into platform.audit (county, id, operation, actor_name, row_count, transaction) values ('530000', $1, 'x.y', '张三', 1, '999999999999')`,
      [id],
    )
    await writeAuditRows(3)
    await upload()
    expect(faultsByRowId(await verify())).toEqual({ [id]: 'ROW_INSERTED' })
  })

  test('inserted where the newest rows were cut off is reported', async () => {
    const ids = await writeAuditRows(6)
    await upload()
    const forged = await forgeRow(ids[4] ?? '')
    await remove(ids.slice(4))
    await writeAuditRows(2)
    await upload()
    expect(faultsByRowId(await verify())).toEqual({ ...sameFault(ids.slice(4), 'ROW_CUT_OFF'), [forged]: 'ROW_INSERTED' })
  })
})

describe('an intact audit log passes verification', () => {
  test('while a transaction is still open, and when it has ended', async () => {
    const insert = `insert into platform.audit (county, id, operation, actor_name, row_count) values ('530000', gen_random_uuid(), 'x.y', '系统', 1)`
    await waitForOpenTransactions(database.url)
    const slow = clockedClient(database.url)
    await slow.connect()
    // A transaction left open by a failure would stall the projections of every other test file.
    onTestFinished(() => slow.end())
    await slow.query(`begin; ${insert}`)
    await owner.query(insert)
    expect(await uploadAudit(pool, witness)).toBe(0)
    expect(await verify()).toMatchObject({ checked: 0, findings: [], waiting: 1 })
    await slow.query('commit')
    await slow.end()
    expect(await upload()).toBe(2)
    expect(await verify()).toMatchObject({ checked: 2, findings: [], waiting: 0 })
  })

  test('after concurrent uploads and a lost response', async () => {
    const lost = new Witness(() => witnessServer, secrets)
    lost.append = async (...given) => {
      await Witness.prototype.append.apply(lost, given)
      throw new WitnessError('AWAY', 'the answer was lost')
    }
    await writeAuditRows(20)
    await waitForOpenTransactions(database.url)
    await expect(uploadAudit(pool, lost)).rejects.toThrow('the answer was lost')
    for (let round = 0; round < 5; round += 1) {
      await writeAuditRows(10)
      await waitForOpenTransactions(database.url)
      const workers = await Promise.allSettled([uploadAudit(pool, witness), uploadAudit(pool, witness), uploadAudit(pool, witness)])
      for (const worker of workers) if (worker.status === 'rejected') expect(worker.reason).toMatchObject({ code: 'OTHER_END' })
    }
    await upload()
    expect(await verify()).toMatchObject({ checked: 70, findings: [] })
  })

  test('after a witness outage and a partial journal write', async () => {
    await writeAuditRows(5)
    await upload()
    await witnessServer.close()
    await expect(upload()).rejects.toMatchObject({ code: 'AWAY' })
    await expect(verify()).rejects.toMatchObject({ code: 'AWAY' })
    await writeAuditRows(5)
    await appendFile(join(folder, 'journal'), Buffer.alloc(64 * 3 + 17, 7))
    witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
    expect(await upload()).toBe(5)
    expect(await verify()).toMatchObject({ checked: 10, findings: [] })
  })

  test('with a new witness, once the replacement is explained', async () => {
    await writeAuditRows(5)
    await upload()
    await saveCheckpoint()
    await witnessServer.close()
    await rm(folder, { recursive: true })
    witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
    expect(await upload()).toBe(5)
    // The previous witness's checkpoint is reported as missing until the operator explains it.
    expect(await verify()).toMatchObject({ checked: 5, findings: [{ what: 'JOURNAL_REPLACED', from: 6, to: 6 }] })
    await appendFile(join(folder, 'explained.jsonl'), `${JSON.stringify({ from: 6, to: 6, why: '换了见证方' })}\n`)
    expect(await verify()).toMatchObject({ checked: 5, findings: [] })
  })
})

/** Stores a checkpoint, as the worker does periodically. */
async function saveCheckpoint(): Promise<void> {
  const { number, hash, at, signature } = await witness.end()
  await owner.query(`insert into platform.witness_end values ($1, $2, decode($3, 'hex'), $4, decode($5, 'base64'))`, [
    witnessServer.publicKey,
    number,
    hash,
    at,
    signature,
  ])
}

test('a restored backup is reported until the witness’s operator explains it', async () => {
  const ids = await writeAuditRows(10)
  await upload()
  // Simulates a restore: the newest rows are gone, and new rows reuse their transaction ids.
  const { rows } = await owner.query<{ transaction: string }>('select transaction::text from platform.audit where id = $1', [ids[8]])
  await remove(ids.slice(7))
  const [since = ''] = await writeAuditRows(1)
  await owner.query('update platform.audit set transaction = $2 where id = $1', [since, rows[0]?.transaction])
  await writeAuditRows(3)
  await upload()
  const report = await verify()
  expect(faultsByRowId(report)).toEqual({ ...sameFault(ids.slice(7), 'ROW_CUT_OFF'), [since]: 'ROW_INSERTED' })
  const [cut, late] = report.findings
  await appendFile(join(folder, 'explained.jsonl'), `${JSON.stringify({ from: cut?.from, to: late?.to, why: '恢复备份' })}\n`)
  expect(await verify()).toMatchObject({ findings: [], explained: 4 })
  await owner.query(`update platform.audit set actor_name = '李四' where id = $1`, [since])
  expect(faultsByRowId(await verify())).toEqual({ [since]: 'ROW_CHANGED' })
})

describe('a witness', () => {
  test('with a truncated journal is detected by its signed checkpoints', async () => {
    await writeAuditRows(5)
    await upload()
    await cp(join(folder, 'journal'), join(folder, 'journal.before'))
    await writeAuditRows(5)
    await upload()
    await saveCheckpoint()
    const { number, hash } = await witness.end()
    await witnessServer.close()
    await cp(join(folder, 'journal.before'), join(folder, 'journal'))
    witnessServer = await openWitness({ folder, host: '127.0.0.1', port: 0 })
    expect((await verify()).findings).toMatchObject([{ what: 'JOURNAL_REPLACED', from: number }])
    // Uploading again restores the rows, but not the journal that was signed.
    await upload()
    expect((await verify()).findings).toMatchObject([{ what: 'JOURNAL_REPLACED', from: number }])
    await owner.query('truncate platform.witness_end')
    expect((await verify()).findings).toEqual([])
    // A checkpoint that was kept on paper.
    expect((await verifyAudit(pool, witness, { known: [{ number, hash }] })).findings).toMatchObject([{ what: 'JOURNAL_REPLACED' }])
  })

  test('with a key other than the configured one is rejected', async () => {
    const other = await openWitness({ folder: mkdtempSync(join(tmpdir(), 'yigongli-witness-')), host: '127.0.0.1', port: 0 })
    const mistaken = new Witness(() => ({ url: other.url, publicKey: witnessServer.publicKey }), secrets)
    await expect(verifyAudit(pool, mistaken)).rejects.toMatchObject({ code: 'NOT_KNOWN' })
    await other.close()
  })

  test('rejects uploads from an unknown platform', async () => {
    await writeAuditRows(5)
    await upload()
    const unknownClient = new Witness(() => witnessServer, readSecrets(undefined, mkdtempSync(join(tmpdir(), 'yigongli-keys-'))))
    await writeAuditRows(1)
    await waitForOpenTransactions(database.url)
    await expect(uploadAudit(pool, unknownClient)).rejects.toMatchObject({ code: 'REFUSED' })
    expect(await upload()).toBe(1)
  })

  test('accepts uploads after the platform rotates its key and removes the old one', async () => {
    await writeAuditRows(1)
    await upload()
    const keys = readKeys(undefined, keyFolder)
    const second = { 2: randomBytes(32).toString('base64') }
    for (const sign of [{ ...keys.sign, ...second }, second]) {
      await writeAuditRows(1)
      await waitForOpenTransactions(database.url)
      expect(await uploadAudit(pool, new Witness(() => witnessServer, new Secrets({ ...keys, sign })))).toBe(1)
    }
  })
})

test('the web and worker roles cannot change events, audit rows or checkpoints', async () => {
  for (const role of ['app', 'jobs'] as const) {
    const client = new pg.Client({ connectionString: database.url, options: `-c role=yigongli_${role}` })
    await client.connect()
    for (const [table, column] of [
      ['event', 'county'],
      ['audit', 'county'],
      ['witness_end', 'number'],
    ]) {
      await expect(client.query(`delete from platform.${table}`)).rejects.toMatchObject({ code: '42501' })
      await expect(client.query(`update platform.${table} set ${column} = ${column}`)).rejects.toMatchObject({ code: '42501' })
      await expect(client.query(`truncate platform.${table}`)).rejects.toMatchObject({ code: '42501' })
    }
    await client.end()
  }
})
