/**
 * Gives a test file its own copy of the demo, which the global setup seeds once. A test must not seed the demo
 * itself: that transaction is long enough to block the projections of every other test on the server.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, watch } from 'node:fs'
import { link, mkdir, mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, inject } from 'vitest'
import { type Config, readConfig } from '#platform'
import { databaseUrl, runStatement, createDatabase } from './database.ts'
import { stageOf } from './demoTemplates.ts'
import { reportProgress } from './watchdog.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** Folder of the built pages. */
    dist: string
  }
}

export interface DemoCopy {
  /** The owner's connection URL. */
  url: string
  /** Its data folder holds the demo's stored files. */
  config: Config
  /** Drops the database and deletes the data folder. */
  close(): Promise<void>
}

/** Hard links are safe, because a stored file is never changed in place. */
async function linkFolder(from: string, to: string): Promise<void> {
  await mkdir(to)
  for (const entry of await readdir(from, { withFileTypes: true }))
    await (entry.isDirectory() ? linkFolder : link)(join(from, entry.name), join(to, entry.name))
}

/** Copies the stage of the demo that the test file's name asks for (demoTemplates.ts). */
export async function copyDemo(): Promise<DemoCopy> {
  const admin = inject('adminUrl')
  const stage = stageOf(expect.getState().testPath)
  const source = `${inject('template')}_${stage}`
  const keyFile = join(inject('demo').dataDir, 'keys.json')
  const name = `demo_${randomBytes(6).toString('hex')}`
  await createDatabase(admin, name, source)
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-copy-'))
  const files = join(dirname(keyFile), 'files')
  if (existsSync(files)) await linkFolder(files, join(dataDir, 'files'))
  if (stage === 'history') await linkFolder(join(dirname(keyFile), 'analytics'), join(dataDir, 'analytics'))
  // A test can wait minutes for the province's analytics files. It is not hung while they appear.
  await mkdir(join(dataDir, 'analytics'), { recursive: true })
  const watcher = watch(join(dataDir, 'analytics'), { persistent: false }, reportProgress)
  return {
    url: databaseUrl(admin, name),
    config: readConfig({ DATA_DIR: dataDir, MEMORY_DIR: dataDir, KEY_FILE: keyFile, DEMO: '1', LOG_LEVEL: 'error' }),
    async close() {
      watcher.close()
      await runStatement(admin, `drop database if exists ${name} with (force)`)
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}
