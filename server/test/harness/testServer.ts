/** Starts PostgreSQL for tests, and migrates the template databases that each test file copies. */
import { randomBytes } from 'node:crypto'
import { readdirSync, rmSync } from 'node:fs'
import { chmod, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { type RunningPostgres, startPostgres, withConnection } from '../../postgres.ts'
import { databaseUrl, runStatement, createDatabase } from './database.ts'
import { computeCacheKey, FolderCache } from './serverCache.ts'
import { hasSharedMemory, sharedMemoryFolder } from './sharedMemory.ts'
import { defaultStart, startSeedClock } from './testClock.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** Connection that may create databases. */
    adminUrl: string
    /** Name of the migrated, empty database. Databases whose names start with it are dropped at the end. */
    template: string
    /** Workers may keep a database (warmDatabase.ts). Only on our own server, which is deleted at the end. */
    keepsDatabases?: boolean
    demo: {
      /** The data folder of the seeded templates, with their keys and stored files. Empty until seeding begins. */
      dataDir: string
    }
  }
}

interface TestServer extends RunningPostgres {
  template: string
  demoDir: string
}

const projectRoot = join(import.meta.dirname, '../../..')

export const hasFiles = (folder: string): boolean => readdirSync(folder).length > 0

/** The folder is deleted when the process exits, because Ctrl-C skips the teardown. */
async function createTemporaryFolder(parent: string, prefix: string): Promise<string> {
  const folder = await mkdtemp(join(parent, prefix))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))
  return folder
}

/** Drops the databases whose names match a regular expression. */
const dropDatabases = (url: string, pattern: string): Promise<void> =>
  withConnection(url, async (client) => {
    const { rows } = await client.query<{ datname: string }>('select datname from pg_database where datname ~ $1', [pattern])
    for (const { datname } of rows) await client.query(`drop database "${datname}" with (force)`)
  })

/** The app is imported only here, so that the workers can start without waiting for it. */
async function createTemplate(url: string, template: string): Promise<void> {
  const [{ migrate, migrationFolders }, { modules }] = await Promise.all([import('#platform'), import('../../modules.ts')])
  await createDatabase(url, template)
  await migrate(databaseUrl(url, template), migrationFolders(modules))
  // Otherwise each copy would rewrite every page of the catalogue that it reads, to mark the rows as committed.
  await runStatement(databaseUrl(url, template), 'vacuum freeze pg_class, pg_attribute, pg_constraint, pg_index, pg_type, pg_proc')
}

const templates = new Map<string, Promise<void>>()

/** @throws Error if the template could not be migrated */
export const waitForTemplate = async (template: string): Promise<void> => templates.get(template)

function migrateInBackground(url: string, template: string): void {
  const creating = createTemplate(url, template)
  // `waitForTemplate` reports the failure.
  creating.catch(() => {})
  templates.set(template, creating)
}

const createTemplateName = (): string => `template_${randomBytes(5).toString('hex')}`

/** Deletes all but the templates. @returns whether they are complete, so that the server can be cached */
async function cleanUpForCache({ url, template, demoDir }: Omit<TestServer, 'stop'>): Promise<boolean> {
  await waitForTemplate(template)
  await dropDatabases(url, `^(?!(postgres|yigongli|template[01]|${template}(_tours)?)$)`)
  const { rowCount } = await withConnection(url, (client) =>
    client.query('select from pg_database where datname = $1', [`${template}_tours`]),
  )
  return rowCount === 1 || !hasFiles(demoDir)
}

async function startTemporaryServer(demoDir: string, isShared: boolean): Promise<TestServer> {
  // CI starts the server only once, and with `CLOCK` the templates depend on more than the sources.
  const usesCache = isShared && process.env['CI'] !== 'true' && !process.env['CLOCK']
  const dataDir = await createTemporaryFolder(hasSharedMemory(8) ? sharedMemoryFolder : tmpdir(), 'yigongli-test-')
  // mkdtemp gives access only to the current user, and PostgreSQL may run as another user.
  await chmod(dataDir, 0o755)
  const key = usesCache ? computeCacheKey(projectRoot) : undefined
  const cache = key === undefined ? undefined : new FolderCache(join(projectRoot, 'node_modules/.cache/yigongli/test-server'), key)
  const isRestored = cache?.restore({ dataDir, demoDir }) === true
  const wasSeeded = hasFiles(demoDir)
  const postgres = await startPostgres({ dataDir, durable: false, sharedBuffers: '128MB' })
  // Autovacuum would change the plans and the order of unsorted rows at any point of a test.
  if (isShared)
    for (const statement of ['alter system set autovacuum = off', 'select pg_reload_conf()']) await runStatement(postgres.url, statement)
  const server = { url: postgres.url, template: key === undefined ? createTemplateName() : `template_${key}`, demoDir }
  if (!isRestored) migrateInBackground(server.url, server.template)
  return {
    ...server,
    async stop() {
      const isNew = !isRestored || (!wasSeeded && hasFiles(demoDir))
      const isComplete = cache !== undefined && isNew && (await cleanUpForCache(server).catch(() => false))
      await postgres.stop()
      if (isComplete) cache.save({ dataDir, demoDir })
    },
  }
}

async function startServer(url: string, isShared: boolean): Promise<TestServer> {
  const demoDir = await createTemporaryFolder(tmpdir(), 'yigongli-demo-')
  if (url === '') return startTemporaryServer(demoDir, isShared)
  const template = createTemplateName()
  migrateInBackground(url, template)
  return { url, template, demoDir, stop: () => dropDatabases(url, `^${template}`) }
}

const sharedServers = new Map<string, TestServer>()

/**
 * Provides `adminUrl`, `template` and `demo` to a project's tests.
 * @param url an existing server; empty starts a temporary one
 * @param isShared false for a project whose long transactions would block the projections of the others
 * @param inBackground returns before the template is migrated
 * @returns the teardown function
 */
export async function provideServer(
  project: TestProject,
  { url = process.env['TEST_DATABASE_URL'] ?? '', isShared = true, inBackground = false } = {},
): Promise<() => Promise<void>> {
  startSeedClock(defaultStart)
  const running = isShared ? sharedServers.get(url) : undefined
  const server = running ?? (await startServer(url, isShared))
  if (!inBackground)
    await waitForTemplate(server.template).catch(async (error: unknown) => {
      await server.stop()
      throw error
    })
  if (isShared) sharedServers.set(url, server)
  project.provide('adminUrl', server.url)
  project.provide('template', server.template)
  project.provide('keepsDatabases', url === '')
  project.provide('demo', { dataDir: server.demoDir })
  return async () => (running === undefined ? server.stop() : undefined)
}
