/** The benchmark environment: a data folder with its own PostgreSQL, using durable commits as in production. */
import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createHookRegistry, migrate, migrationFolders, openPool, type Pool, withHooks } from '#platform'
import { modules } from '../server/modules.ts'
import { startPostgres } from '../server/postgres.ts'

export interface BenchEnvironment {
  dataDir: string
  url: string
  /** Restarts PostgreSQL after it was killed. */
  restart(): Promise<void>
  /** Stops PostgreSQL, and removes the folder if it is temporary. */
  close(): Promise<void>
}

/** Starts and migrates PostgreSQL. Uses and keeps the folder `persistentDir` if given, otherwise a temporary folder. */
export async function createBenchEnvironment(persistentDir?: string): Promise<BenchEnvironment> {
  const dataDir = persistentDir ?? (await mkdtemp(join(tmpdir(), 'yigongli-bench-')))
  await mkdir(dataDir, { recursive: true })
  // PostgreSQL may run under another account.
  await chmod(dataDir, 0o755)
  let postgres = await startPostgres({ dataDir })
  await migrate(postgres.url, migrationFolders(modules))
  return {
    dataDir,
    url: postgres.url,
    async restart() {
      await postgres.stop()
      postgres = await startPostgres({ dataDir })
    },
    async close() {
      await postgres.stop()
      if (persistentDir === undefined) await rm(dataDir, { recursive: true, force: true })
    },
  }
}

/** Opens one connection for generating data: as the owner, with the modules' hooks, and with an hour for each statement. */
export const openOwnerPool = (url: string): Pool => withHooks(openPool(url, 'owner', 1, 3_600_000), createHookRegistry(modules))
