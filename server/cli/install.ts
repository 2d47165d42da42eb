/** Prepares the database and the key file of a real installation, for `npm run setup` and `npm run first`. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import {
  assertSessionPooling,
  type Config,
  createHookRegistry,
  createKeyFile,
  dataDirOf,
  defaultKeyFile,
  migrate,
  migrationFolders,
  openPool,
  type Pool,
  readConfig,
  readSecrets,
  setClock,
  sql,
  transact,
  withHooks,
} from '#platform'
import { assertKeysMatch } from '../checkKeys.ts'
import { isDemo } from '../demo.ts'
import { loadZone } from '../zoneModules.ts'
import { useDatabase } from '../postgres.ts'
import { assertZone } from '../zone.ts'

/** This file marks a data folder that `npm run reset` must not remove. */
export const productionMarker = (dataDir: string): string => join(dataDir, 'PRODUCTION.txt')

export interface Installation {
  config: Config & { keyFile: string }
  url: string
  /** Connects as the owner of the database. */
  pool: Pool
  /** The key file was created by this run. */
  hasNewKeys: boolean
}

/** New keys cannot open existing data, so a key file is only created for a database without accounts. */
async function ensureKeyFile(url: string, pool: Pool, { keyFile, dataDir }: Installation['config']): Promise<boolean> {
  if (existsSync(keyFile)) {
    await assertKeysMatch(url, readSecrets(keyFile, dataDir), keyFile)
    return false
  }
  if ((await transact(pool, (ctx) => ctx.find(sql`select from platform.account limit 1`))) !== undefined)
    throw new Error(
      `数据库已在使用，但找不到密钥文件 ${keyFile}。新密钥打不开已有数据：请从备份恢复该文件，或用 KEY_FILE 指明它的位置。\n` +
        `The database is in use, but the key file ${keyFile} is missing. New keys cannot open its data: restore the file, or name it with KEY_FILE.`,
    )
  createKeyFile(keyFile)
  return true
}

/**
 * Starts or connects to the database, migrates it, creates the key file if needed, runs `work`, and stops what it started.
 * @throws Error with the remedy, when the database holds the demo or its key file is lost
 */
export async function withInstallation(work: (installation: Installation) => Promise<void>): Promise<void> {
  const keyFile = resolve(process.env['KEY_FILE'] || defaultKeyFile(dataDirOf(process.env)))
  const config = { ...readConfig({ ...process.env, KEY_FILE: keyFile, DEMO: '0' }), keyFile }
  if (config.clock !== undefined) setClock(config.clock)
  const { modules } = await loadZone(config.zone)
  const database = await useDatabase(config)
  const pool = withHooks(openPool(database.url, 'owner', 1), createHookRegistry(modules))
  try {
    await assertSessionPooling(database.url)
    await assertZone(database.url, config.zone)
    await migrate(database.url, migrationFolders(modules))
    await isDemo(database.url, config)
    const hasNewKeys = await ensureKeyFile(database.url, pool, config)
    mkdirSync(config.dataDir, { recursive: true })
    writeFileSync(productionMarker(config.dataDir), '正式数据，请勿删除本目录。\nThis folder holds real data. Do not delete it.\n')
    await work({ config, url: database.url, pool, hasNewKeys })
  } finally {
    await pool.end()
    await database.stop()
  }
}
