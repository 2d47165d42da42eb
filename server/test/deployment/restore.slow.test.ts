/** A backup taken under writes restores into a second PostgreSQL with the same rows, files, sign-in and audit. */
import { execFile } from 'node:child_process'
import { hash, randomBytes, randomUUID } from 'node:crypto'
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest'
import { listExports } from '#contract/portal/exports'
import { getFile, putFile } from '#contract/portal/files'
import { type App, newKeys, readConfig, setClock, transact, uploadAudit, verifyAudit, Witness, writeKeys } from '#platform'
import { databaseUrl, runStatement, waitForOpenTransactions, resetClock } from '#test-app'
import { openWitness, type RunningWitness } from '#witness'
import { createBackup, pruneBackups } from '../../backup/createBackup.ts'
import { restoreBackup } from '../../backup/restoreBackup.ts'
import { openYigongli } from '../../open.ts'
import { type RunningPostgres, startPostgres } from '../../postgres.ts'
import { runQueuedJobs } from '../harness/passTime.ts'
import { Person } from '../harness/person.ts'
import { assertProjectionsConsistent } from '../harness/projectionConsistency.ts'
import { type ExtranetFixture, readFixture, restoreFixture } from '../upgrade/fixture.ts'
import { describeSchema, query, summariseTables } from '../upgrade/inspect.ts'
import { readVisible, type Session, signInSecretary } from '../upgrade/secretary.ts'
import { createDatabase } from '../harness/database.ts'

const fixture = (await readFixture('0.2.0', 'extranet')) as ExtranetFixture
const root = await mkdtemp(join(tmpdir(), 'yigongli-restore-'))
const backups = join(root, 'backups')
const settings = { BACKUP_PASSPHRASE: '一句足够长的 passphrase', DEMO: '1', LOG_LEVEL: 'error', MEMORY_DIR: root }
const sourceName = `restore_${randomBytes(5).toString('hex')}`
const source = { ...settings, DATA_DIR: join(root, 'source'), DATABASE_URL: databaseUrl(inject('adminUrl'), sourceName) }
const embedded = { ...settings, DATA_DIR: join(root, 'embedded') }
const timeout = 180_000
const quiet = () => {}
let second: RunningPostgres

const openWitnessIn = (dataDir: string) => openWitness({ folder: join(dataDir, 'witness'), host: '127.0.0.1', port: 0 })
const doctor = (env: NodeJS.ProcessEnv) =>
  promisify(execFile)(process.execPath, [join(import.meta.dirname, '../../cli/doctor.ts')], { env })

/** Settings for an empty database on the second server, whose owner is no superuser. */
async function createExternalTarget(name: string): Promise<typeof source> {
  await runStatement(second.url, `create database ${name} owner operator`)
  const url = Object.assign(new URL(databaseUrl(second.url, name)), { username: 'operator', password: 'secret' })
  return { ...settings, DATA_DIR: join(root, name), DATABASE_URL: url.href }
}

beforeAll(async () => {
  setClock(new Date(Date.parse(fixture.madeAt) + 600_000))
  await chmod(root, 0o755)
  second = await startPostgres({ dataDir: embedded.DATA_DIR, durable: false, sharedBuffers: '32MB' })
  await runStatement(second.url, `create role operator login createrole password 'secret'`)
  await createDatabase(inject('adminUrl'), sourceName)
  await restoreFixture(fixture, source.DATABASE_URL, source.DATA_DIR)
}, timeout)

afterAll(async () => {
  resetClock()
  await second.stop()
  await runStatement(inject('adminUrl'), `drop database ${sourceName} with (force)`)
  await rm(root, { recursive: true })
})

/** Runs a restore in a process that kills itself when it first reports this step. */
async function killRestoreAt(step: string, env: NodeJS.ProcessEnv, folder: string): Promise<void> {
  const script = `
    const { restoreBackup } = await import('${new URL('../../backup/restoreBackup.ts', import.meta.url).href}')
    await restoreBackup(process.env, process.argv[1], (step) => step.includes('${step}') && process.kill(process.pid, 'SIGKILL'))`
  await expect(promisify(execFile)(process.execPath, ['-e', script, folder], { env })).rejects.toMatchObject({ signal: 'SIGKILL' })
}

test('after a killed restore, start and doctor say to repeat it, and the same command finishes it', { timeout: 2 * timeout }, async () => {
  const { folder } = await createBackup(source, join(root, 'killed-backups'), quiet)
  const target = await createExternalTarget('killed')
  await killRestoreAt('', target, folder)
  const env = { ...target, DEMO: '', NODE_ENV: 'production' }
  const advice = expect.stringContaining('run npm run restore again')
  await expect(doctor(env)).rejects.toMatchObject({ stdout: advice })
  const start = promisify(execFile)(process.execPath, [join(import.meta.dirname, '../../main.ts')], { env })
  await expect(start).rejects.toMatchObject({ stderr: advice })

  await killRestoreAt('files', target, folder)
  await restoreBackup(target, folder, quiet)
  const members = 'select id from members.member order by id'
  expect(await query(readConfig(target).databaseUrl ?? '', members)).toEqual(await query(source.DATABASE_URL, members))
})

test('a backup from before an upgrade restores every row unchanged, and then upgrades', { timeout }, async () => {
  const { folder } = await createBackup(source, backups, quiet)
  const target = await createExternalTarget('earlier')
  expect((await restoreBackup(target, folder, quiet, { keepSessions: true })).pending).toBeGreaterThan(0)
  const summarise = async (url: string) => ({
    ...(await summariseTables(`${url}?options=-c%20timezone=UTC`)),
    'graphile_worker.migrations': null,
  })
  expect(await summarise(target.DATABASE_URL)).toEqual(await summarise(source.DATABASE_URL))
  const app = await openYigongli(readConfig(target), target.DATABASE_URL)
  onTestFinished(() => app.close())
  expect(await readVisible(app.http, fixture.session)).toEqual(fixture.visible)
})

describe('a backup under writes', { timeout }, () => {
  const uploads: { fileId: string; content: Buffer }[] = []
  let acknowledgedBefore: number
  let witness: RunningWitness
  let session: Session
  let folder: string

  /** Uploads a file, and sends a new audit row to the witness. */
  async function write(app: App, by: Session, to: RunningWitness): Promise<(typeof uploads)[number]> {
    const [fileId, content] = [randomUUID(), Buffer.concat([Buffer.from('%PDF-'), randomBytes(2000)])]
    await new Person(app.http, by).call(putFile, { params: { fileId }, query: { name: 'a.pdf' }, body: content })
    await transact(app.jobsPool, async (ctx) => ctx.audit({ operation: putFile.id, county: '530000', subjectId: fileId, rows: 1 }))
    await uploadAudit(app.jobsPool, new Witness(() => to, app.services.secrets))
    return { fileId, content }
  }

  beforeAll(async () => {
    witness = await openWitnessIn(source.DATA_DIR)
    const app = await openYigongli(readConfig(source), source.DATABASE_URL)
    session = await signInSecretary(app.http)
    acknowledgedBefore = uploads.push(await write(app, session, witness))
    await runStatement(
      source.DATABASE_URL,
      `insert into papers.export (account_id, id, post_id, kind, organisation_id, organisation_name, options, title, state, total, key_sealed, expires_at)
      select account_id, id, id, 'national.getRosterBook', node_id, '甲村', '{}', '{"zh":"名册","en":"Roster"}', 'READY', 0, '', '2100-01-01'
      from platform.post where id = '${session.postId}'`,
    )
    const finished = new AbortController()
    const backup = createBackup(source, backups, quiet).finally(() => finished.abort())
    while (!finished.signal.aborted) uploads.push(await write(app, session, witness))
    folder = (await backup).folder
    await waitForOpenTransactions(source.DATABASE_URL)
    await write(app, session, witness)
    await app.close()
  }, timeout)
  afterAll(() => witness.close())

  test('is refused with a wrong passphrase, a damaged file or a database in use', async () => {
    await expect(restoreBackup({ ...embedded, BACKUP_PASSPHRASE: 'another passphrase' }, folder, quiet)).rejects.toThrow('is wrong')
    await expect(restoreBackup({ ...source, DATA_DIR: join(root, 'new') }, folder, quiet)).rejects.toThrow('DATABASE_URL already holds')
    const path = join(folder, 'database/members.member.gz')
    const content = await readFile(path)
    onTestFinished(() => writeFile(path, content))
    await writeFile(path, content.subarray(1))
    await expect(restoreBackup(embedded, folder, quiet)).rejects.toThrow('members.member.gz 缺失或已损坏')
  })

  test('reports the later rows that an external witness knows', async () => {
    const target = { ...(await createExternalTarget('witnessed')), WITNESS_URL: witness.url, WITNESS_KEY: witness.publicKey }
    let start: Promise<unknown> | undefined
    const { audit } = await restoreBackup(target, folder, (step) => {
      if (step.includes('files')) start ??= (async () => openYigongli(readConfig(target), target.DATABASE_URL))().catch(String)
    })
    expect(await start, 'a start during the restore').toContain('is unfinished')
    expect([...new Set(audit?.findings.map(({ what }) => what))]).toEqual(['ROW_CUT_OFF'])
  })

  test('restores one moment: rows, policies, file bytes, sign-in and audit', async () => {
    const { audit, manifest } = await restoreBackup(embedded, folder, quiet)
    // The fixture leaves out one large file of the demo.
    expect(manifest.missingFiles).toHaveLength(1)
    expect(audit).toMatchObject({ findings: [], waiting: 0 })
    const policies = async (url: string) =>
      (await describeSchema(url)).filter((line) => /^(policy|constraint)/.test(line)).map((line) => line.split(' ', 3).join(' '))
    expect(await policies(second.url)).toEqual(await policies(source.DATABASE_URL))
    const members = 'select * from members.member order by id'
    expect(await query(second.url, members)).toEqual(await query(source.DATABASE_URL, members))

    const app = await openYigongli(readConfig(embedded), second.url)
    onTestFinished(() => app.close())
    await expect(readVisible(app.http, session)).rejects.toThrow('NOT_SIGNED_IN')
    setClock(new Date(Date.now() + 120_000))
    const newSession = await signInSecretary(app.http)
    expect(await readVisible(app.http, newSession)).toEqual(fixture.visible)

    expect((await new Person(app.http, newSession).call(listExports)).items, 'a backup holds no export files').toMatchObject([
      { state: 'FAILED', failure: { zh: expect.stringContaining('请重新导出') } },
    ])

    const restored = await query(second.url, `select from platform.file where name = 'a.pdf'`)
    expect(restored.length).toBeGreaterThanOrEqual(acknowledgedBefore)
    expect(restored.length).toBeLessThan(uploads.length)
    for (const { fileId, content } of uploads.slice(0, restored.length))
      expect(await new Person(app.http, newSession).call(getFile, { params: { fileId } })).toEqual(content)

    const restoredWitness = await openWitnessIn(embedded.DATA_DIR)
    onTestFinished(() => restoredWitness.close())
    await waitForOpenTransactions(second.url)
    await write(app, newSession, restoredWitness)
    const after = await verifyAudit(app.jobsPool, new Witness(() => restoredWitness))
    expect(after.findings).toEqual([])
    expect(after.checked).toBeGreaterThan(audit?.checked ?? Number.NaN)
    // The fixture is from an earlier release, whose upgrade queued a recount.
    await runQueuedJobs(app, 'overview.countAgain')
    await assertProjectionsConsistent(app)
  })

  test('counts a damaged upload as missing, and refuses a target inside the data folder', async () => {
    const name = hash('sha256', uploads[0]?.content ?? '')
    await writeFile(join(embedded.DATA_DIR, 'files/encrypted', name.slice(0, 2), name), '%PDF-')
    expect((await createBackup(embedded, backups, quiet)).manifest.missingFiles).toContain(name)
    await symlink(join(embedded.DATA_DIR, 'files'), join(root, 'link'))
    await expect(createBackup(embedded, join(root, 'link/backups'), quiet)).rejects.toThrow('outside DATA_DIR')
  })

  test('passes the doctor until a policy, the keys and the files are lost', async () => {
    expect((await doctor(embedded)).stdout).toContain('✓ 密钥')
    writeKeys(join(embedded.DATA_DIR, 'keys.json'), newKeys())
    await expect(openYigongli(readConfig(embedded), second.url)).rejects.toThrow('does not belong')
    await expect(createBackup(embedded, backups, quiet)).rejects.toThrow('does not belong')
    await runStatement(second.url, 'drop policy scope on members.member')
    await rm(join(embedded.DATA_DIR, 'files'), { recursive: true })
    await expect(doctor(embedded)).rejects.toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/scope on members\.member.*does not belong.*lacks the uploaded files/s),
    })
  })
})

test('pruning deletes only expired backups of the same zone', async () => {
  const expired = ['yigongli-extranet-2020-01-01T020000.000Z', 'yigongli-extranet-2020-01-02T020000.000Z.partial']
  for (const name of [...expired, 'yigongli-intranet-2020-01-01T020000.000Z', '2020']) await mkdir(join(backups, name), { recursive: true })
  const before = await readdir(backups)
  await pruneBackups(backups, 'extranet', 34)
  expect(await readdir(backups)).toEqual(before.filter((name) => !expired.includes(name)))
})
