/** Restores a backup into an empty database and data folder, and verifies it. It never overwrites data and never upgrades. */
import { existsSync } from 'node:fs'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type pg from 'pg'
import {
  type AuditReport,
  type Config,
  dataDirOf,
  defaultKeyFile,
  findKeyFile,
  hasTable,
  keyFileOf,
  migrate,
  migrationFolders,
  openPool,
  readConfig,
  readSecrets,
  recreateSchema,
  restoreMarker,
  uploadAudit,
  verifyAudit,
  Witness,
} from '#platform'
import { Entry, entryBytes, mostRows } from '#witness'
import { checkBucketAtStart } from '../checkFiles.ts'
import { useDatabase, withConnection } from '../postgres.ts'
import { startWitness } from '../witness.ts'
import { advanceTransactionCounter, loadDatabase } from './database.ts'
import { copyPrivateFile, journalPath, listDataFiles, verifyFiles } from './files.ts'
import { type Manifest, type Progress, readManifest, readPassphrase } from './manifest.ts'

interface Restored {
  manifest: Manifest
  keyFile: string
  /** Migrations that the next start applies. */
  pending: number
  /** Undefined if migrations are pending or there is no witness to compare with. */
  audit: AuditReport | undefined
}

/** Checks the passphrase and every checksum, and writes nothing. @throws Error naming what is wrong */
export async function verifyBackup(environment: NodeJS.ProcessEnv, folder: string, progress: Progress): ReturnType<typeof readManifest> {
  const backup = await readManifest(folder, readPassphrase(environment))
  await verifyFiles(folder, [...backup.manifest.tables, ...backup.manifest.files], progress)
  return backup
}

/**
 * @param keepSessions by default all sessions end, because some may have been revoked since the backup
 * @throws Error with the remedy; if loading failed or was killed, the same call can be repeated
 */
export async function restoreBackup(
  environment: NodeJS.ProcessEnv,
  folder: string,
  progress: Progress,
  { keepSessions = false } = {},
): Promise<Restored> {
  const { manifest, keys } = await readManifest(folder, readPassphrase(environment))
  const dataDir = dataDirOf(environment)
  const keyFile = findKeyFile(environment) ?? (manifest.hasProductionKeys ? defaultKeyFile(dataDir) : keyFileOf(undefined, dataDir))
  const config = readConfig({ ...environment, KEY_FILE: keyFile }, { isRestoring: true })
  if (config.zone !== manifest.zone)
    throw new Error(`该备份属于另一网络区域，请设置 / this backup is of the other zone; set ZONE=${manifest.zone}`)
  if (manifest.bucket !== undefined && config.s3 === undefined)
    throw new Error(
      `该备份的文件在存储桶 ${manifest.bucket} 中，请将 S3_ENDPOINT 等变量指向它；演练请使用其副本。\n` +
        `The files of this backup are in the bucket ${manifest.bucket}. Set the S3 variables to it, or to a copy of it for a rehearsal.`,
    )
  await checkBucketAtStart(config.s3)
  const marker = restoreMarker(dataDir)
  const isRepeated = existsSync(marker)
  // Only the files that a killed restore of this backup has copied may be there.
  const replaceable = new Set(isRepeated ? manifest.files.map(({ path }) => path) : [])
  const leftovers = await listDataFiles(dataDir)
  if (leftovers.some((path) => !replaceable.has(path))) throw notEmptyError('DATA_DIR')
  const hasKeys = existsSync(keyFile)
  if (hasKeys && !keys.equals(await readFile(keyFile))) throw notEmptyError('KEY_FILE')
  const lastTransaction = Math.max(Number(manifest.lastTransaction), await readLastWitnessed(config))

  async function load(client: pg.Client): Promise<void> {
    await loadDatabase(client, folder, manifest, progress)
    await client.query('select graphile_worker.force_unlock_workers(array(select locked_by from graphile_worker.jobs))')
    if (!keepSessions) await client.query('update platform.session set revoked_at = $1 where revoked_at is null', [new Date()])
    await failFinishedExports(client)
    try {
      for (const path of leftovers) await rm(join(dataDir, path))
      await mkdir(dirname(keyFile), { recursive: true })
      if (!hasKeys) await writeFile(keyFile, keys, { mode: 0o600, flush: true })
      for (const [index, { path }] of manifest.files.entries()) {
        await copyPrivateFile(join(folder, path), join(dataDir, path))
        progress('文件 / files', index + 1, manifest.files.length)
      }
      await verifyFiles(dataDir, manifest.files, progress)
    } catch (error) {
      for (const { path } of manifest.files) await rm(join(dataDir, path), { force: true })
      if (!hasKeys) await rm(keyFile, { force: true })
      throw error
    }
  }

  // A folder with a database or keys may be in use, so it is marked only when its database has proved empty.
  await mkdir(dataDir, { recursive: true })
  if (!hasKeys && !existsSync(join(dataDir, 'postgres.password'))) await writeFile(marker, '', { flush: true })
  async function refuse(error: unknown): Promise<never> {
    if (!isRepeated) await rm(marker, { force: true })
    throw error
  }
  await verifyFiles(folder, [...manifest.tables, ...manifest.files], progress).catch(refuse)
  // Imported only now, because loading the modules takes seconds in which the folder would be unmarked.
  const { loadZone } = await import('../zoneModules.ts')
  const folders = migrationFolders((await loadZone(config.zone)).modules)
  const database = await useDatabase(config)
  return withConnection(database.url, async (client) => {
    if (await hasTable(client, 'migration.applied'))
      return refuse(notEmptyError(config.databaseUrl === undefined ? 'DATA_DIR' : 'DATABASE_URL'))
    await writeFile(marker, '', { flush: true })
    await advanceTransactionCounter(client, lastTransaction, progress)
    const pending = await recreateSchema(client, database.url, folders, manifest.migrations, () => load(client))
    await rm(marker)
    if (pending > 0) return { manifest, keyFile, pending, audit: undefined }
    await migrate(database.url, folders)
    return { manifest, keyFile, pending, audit: await checkAudit(config, database.url, progress) }
  }).finally(() => database.stop())
}

/** A backup holds no export files (files.ts), and a bucket may have deleted them since. */
async function failFinishedExports(client: pg.Client): Promise<void> {
  if (!(await hasTable(client, 'papers.export'))) return
  const failure = {
    zh: '系统已从备份恢复，导出文件未保留，请重新导出。',
    en: 'The system was restored from a backup, which has no export files. Export again.',
  }
  await client.query(`update papers.export set state = 'FAILED', failure = $1, key_sealed = null, bytes = null where state = 'READY'`, [
    failure,
  ])
}

const notEmptyError = (setting: string) =>
  new Error(
    `${setting} 里已有其他数据，未作改动。请指定一个空的位置。\n${setting} already holds other data and was left unchanged. Name an empty one.`,
  )

/** The highest recent transaction id at an external witness, which also knows the rows that were written after the backup. */
async function readLastWitnessed({ witness: endpoint }: Config): Promise<number> {
  if (endpoint === undefined) return 0
  const witness = new Witness(() => endpoint)
  const entries = await witness.entries(Math.max(0, (await witness.end()).number - 4 * mostRows))
  let last = 0
  for (let index = 0; index * entryBytes < entries.length; index += 1) last = Math.max(last, Number(new Entry(entries, index).transaction))
  return last
}

/** A restored local witness first receives the snapshot's last rows. An external one is only read, so that a rehearsal cannot disturb it. */
async function checkAudit(config: Config, url: string, progress: Progress): Promise<AuditReport | undefined> {
  if (config.witness === undefined && !existsSync(join(config.dataDir, journalPath))) return undefined
  const local = config.witness === undefined ? startWitness(config.dataDir) : undefined
  const pool = openPool(url, 'jobs', 2, 3_600_000)
  try {
    await local?.ready
    const witness = new Witness(() => config.witness ?? local?.place(), readSecrets(config.keyFile, config.dataDir))
    if (local !== undefined) await uploadAudit(pool, witness)
    return await verifyAudit(pool, witness, {
      progress: (done, total) => progress('见证方条目（含检查点） / witness entries, with checkpoints', done, total),
    })
  } finally {
    await pool.end()
    await local?.stop()
  }
}
