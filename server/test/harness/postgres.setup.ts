/** Global setup: starts one PostgreSQL server (or uses TEST_DATABASE_URL) and migrates the template database that each test file copies. */
import { randomBytes } from 'node:crypto'
import { chmod, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { migrate, migrationFolders, setClock } from '#platform'
import { modules } from '../../modules.ts'
import { startPostgres } from '../../postgres.ts'
import { databaseUrl, runStatement } from './database.ts'

declare module 'vitest' {
  interface ProvidedContext {
    /** Connection that may create databases. */
    adminUrl: string
    /** Name of the migrated, empty database. */
    template: string
  }
}

/** Called by vitest. @returns the teardown function */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  // Date the template's rows two minutes before the tests start.
  const { CLOCK: moment } = process.env
  if (moment !== undefined) setClock(new Date(Date.parse(moment) - 120_000))
  const server = await getOrStartServer(process.env['TEST_DATABASE_URL'])
  const template = `template_${randomBytes(5).toString('hex')}`
  try {
    await runStatement(server.url, `create database ${template}`)
    await migrate(databaseUrl(server.url, template), migrationFolders(modules))
  } catch (error) {
    await server.stop()
    throw error
  }
  project.provide('adminUrl', server.url)
  project.provide('template', template)
  return async () => {
    await runStatement(server.url, `drop database if exists ${template} with (force)`)
    await server.stop()
  }
}

async function getOrStartServer(url: string | undefined): Promise<{ url: string; stop(): Promise<void> }> {
  if (url !== undefined && url !== '') return { url, stop: () => Promise.resolve() }
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-test-'))
  // mkdtemp gives access only to the current user, and PostgreSQL may run as another user.
  await chmod(dataDir, 0o755)
  const server = await startPostgres({ dataDir, durable: false, sharedBuffers: '128MB' })
  return {
    url: server.url,
    async stop() {
      await server.stop()
      await rm(dataDir, { recursive: true, force: true })
    },
  }
}
