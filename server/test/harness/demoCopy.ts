/**
 * Gives a test file its own copy of the demo, which web/e2e/demo.setup.ts seeds before any test starts. A test must not seed the demo
 * itself: that transaction is long enough to block the projections of every other test on the server.
 */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { link, mkdir, mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { inject } from 'vitest'
import { type Config, readConfig } from '#platform'
import { databaseUrl, fileCopyStrategy, runStatement } from './database.ts'

declare module 'vitest' {
  interface ProvidedContext {
    demo: {
      /** Name of the demo template database. */
      template: string
      /** Name of the template that also has the history. It exists only if a selected test file needs it. */
      historyTemplate?: string
      /** Path of the file with the encryption keys, in the data folder of both templates. */
      keyFile: string
      /** Folder of the built pages. */
      dist: string
    }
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

/** @throws Error if the history is asked for and was not seeded */
export async function copyDemo({ history = false } = {}): Promise<DemoCopy> {
  const admin = inject('adminUrl')
  const { template, historyTemplate, keyFile } = inject('demo')
  const source = history ? historyTemplate : template
  if (source === undefined) throw new Error('add this test file to `needsHistory` in web/e2e/demo.setup.ts')
  const name = `demo_${randomBytes(6).toString('hex')}`
  await runStatement(admin, `create database ${name} template ${source} ${fileCopyStrategy}`)
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-copy-'))
  const files = join(dirname(keyFile), 'files')
  if (existsSync(files)) await linkFolder(files, join(dataDir, 'files'))
  return {
    url: databaseUrl(admin, name),
    config: readConfig({ DATA_DIR: dataDir, MEMORY_DIR: dataDir, KEY_FILE: keyFile, DEMO: '1', LOG_LEVEL: 'error' }),
    async close() {
      await runStatement(admin, `drop database if exists ${name} with (force)`)
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}
