/** Starts PostgreSQL for tests, and migrates the template databases that each test file copies. */
import { randomBytes } from 'node:crypto'
import { rmSync } from 'node:fs'
import { chmod, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { type RunningPostgres, startPostgres, withConnection } from '../../postgres.ts'
import { databaseUrl, runStatement } from './database.ts'
import { hasSharedMemory, sharedMemoryFolder } from './sharedMemory.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** Connection that may create databases. */
    adminUrl: string
    /** Name of the migrated, empty database. Databases whose names start with it are dropped at the end. */
    template: string
  }
}

interface TestServer extends RunningPostgres {
  template: string
}

async function startTemporaryServer(): Promise<RunningPostgres> {
  const dataDir = await mkdtemp(join(hasSharedMemory(8) ? sharedMemoryFolder : tmpdir(), 'yigongli-test-'))
  // mkdtemp gives access only to the current user, and PostgreSQL may run as another user.
  await chmod(dataDir, 0o755)
  // Ctrl-C skips the teardown, and the folder may be in memory.
  process.once('exit', () => rmSync(dataDir, { recursive: true, force: true, maxRetries: 3 }))
  const server = await startPostgres({ dataDir, durable: false, sharedBuffers: '128MB' })
  return { url: server.url, stop: () => server.stop().finally(() => rm(dataDir, { recursive: true, force: true })) }
}

const dropTemplates = (url: string, template: string): Promise<void> =>
  withConnection(url, async (client) => {
    const { rows } = await client.query<{ datname: string }>('select datname from pg_database where starts_with(datname, $1)', [template])
    for (const { datname } of rows) await client.query(`drop database ${datname} with (force)`)
  })

/** The app is imported only here, so that the workers can start without waiting for it. */
async function createTemplate(url: string, template: string): Promise<void> {
  const [{ migrate, migrationFolders, setClock }, { modules }] = await Promise.all([import('#platform'), import('../../modules.ts')])
  // Date the template's rows two minutes before the tests start.
  const { CLOCK: moment } = process.env
  if (moment !== undefined) setClock(new Date(Date.parse(moment) - 120_000))
  await runStatement(url, `create database ${template}`)
  await migrate(databaseUrl(url, template), migrationFolders(modules))
  // Otherwise each copy would rewrite every page of the catalogue that it reads, to mark the rows as committed.
  await runStatement(databaseUrl(url, template), 'vacuum freeze pg_class, pg_attribute, pg_constraint, pg_index, pg_type, pg_proc')
}

const templates = new Map<string, Promise<void>>()

/** @throws Error if the template could not be migrated */
export const waitForTemplate = async (template: string): Promise<void> => templates.get(template)

async function startServer(url: string): Promise<TestServer> {
  const template = `template_${randomBytes(5).toString('hex')}`
  const server = url === '' ? await startTemporaryServer() : { url, stop: () => dropTemplates(url, template) }
  const creating = createTemplate(server.url, template)
  // `waitForTemplate` reports the failure.
  creating.catch(() => {})
  templates.set(template, creating)
  return { ...server, template }
}

const sharedServers = new Map<string, TestServer>()

/**
 * Provides `adminUrl` and `template` to a project's tests.
 * @param url an existing server; empty starts a temporary one
 * @param isShared false for a project whose long transactions would block the projections of the others
 * @param inBackground returns before the template is migrated
 * @returns the teardown function
 */
export async function provideServer(
  project: TestProject,
  { url = process.env['TEST_DATABASE_URL'] ?? '', isShared = true, inBackground = false } = {},
): Promise<() => Promise<void>> {
  const running = isShared ? sharedServers.get(url) : undefined
  const server = running ?? (await startServer(url))
  if (!inBackground)
    await waitForTemplate(server.template).catch(async (error: unknown) => {
      await server.stop()
      throw error
    })
  if (isShared) sharedServers.set(url, server)
  project.provide('adminUrl', server.url)
  project.provide('template', server.template)
  return async () => (running === undefined ? server.stop() : undefined)
}
