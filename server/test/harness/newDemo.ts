/** Seeds the demo as a first start does, on the clock of the test. Its long transaction needs a PostgreSQL server of its own. */
import { chmod, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfig } from '#platform'
import { modules } from '../../modules.ts'
import { openYigongli } from '../../open.ts'
import { startPostgres } from '../../postgres.ts'
import { seedDemo } from '../../seed.ts'
import type { DemoCopy } from './demoCopy.ts'
import { reportProgress } from './watchdog.ts'

/** Migrates an empty database and seeds the places of the tours. It takes about half a minute, so most tests use `copyDemo`. */
export async function seedNewDemo(): Promise<DemoCopy> {
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-new-'))
  // PostgreSQL may run as another user.
  await chmod(dataDir, 0o755)
  const postgres = await startPostgres({ dataDir, durable: false, sharedBuffers: '128MB' })
  const close = (): Promise<void> => postgres.stop().then(() => rm(dataDir, { recursive: true, force: true }))
  const config = readConfig({ DATA_DIR: dataDir, MEMORY_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' })
  try {
    const app = await openYigongli(config, postgres.url)
    await seedDemo(postgres.url, app, modules, reportProgress, 'tours').finally(() => app.close())
  } catch (error) {
    await close()
    throw error
  }
  return { url: postgres.url, config, close }
}
