/** Fixture with both zones. Each has its own database, keys and users. They share one browser and one clock. */
import { randomBytes } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inject } from 'vitest'
import { demoOffice } from '#modules/intranet/cadres'
import { catchUp, type Node, readConfig } from '#platform'
import { buildPages } from '../../../server/build.ts'
import { servePages } from '../../../server/staticPages.ts'
import { modules } from '../../../server/intranet.ts'
import { openYigongli } from '../../../server/open.ts'
import { seedDemo } from '../../../server/seed.ts'
import { databaseUrl, runStatement, createDatabase } from '../../../server/test/harness/database.ts'
import { createScenario, type Scenario, createScenarioForSite } from '../life/scenario.ts'

export interface TestZones {
  outer: Scenario
  /**
   * The intranet (`outer` is the extranet). Example: `inner.open(await inner.named('陈思远', 'PERSONNEL_OFFICER'), '/console', { size:
   * 'console' })`.
   */
  inner: Scenario
  /** 金平县委 on the intranet. */
  office: Node
  /** Sets both zones to 09:00 on `day`. This closes open pages, and sessions expire. */
  passTo(day: string): Promise<void>
  close(): Promise<void>
}

export async function createTestZones(): Promise<TestZones> {
  const admin = inject('adminUrl')
  const name = `inner_${randomBytes(6).toString('hex')}`
  await createDatabase(admin, name, inject('template'))
  const [url, dataDir] = [databaseUrl(admin, name), await mkdtemp(join(tmpdir(), 'yigongli-inner-'))]
  const config = readConfig({ ZONE: 'intranet', DATA_DIR: dataDir, MEMORY_DIR: dataDir, DEMO: '1', LOG_LEVEL: 'error' })
  const [outer, dist, app] = await Promise.all([
    createScenario(),
    buildPages('intranet'),
    openYigongli(config, url).then(async (opened) => (await seedDemo(url, opened, modules, () => {}, 'tours'), opened)),
  ])
  await servePages(app.http, dist, 'intranet')
  await app.startWorker(false)
  const address = await app.http.listen({ port: 0, host: '127.0.0.1' })
  const inner = await createScenarioForSite({
    ...outer.faces,
    app,
    url: address,
    databaseUrl: url,
    open: (path, ...rest) => outer.faces.open(`${address}${path}`, ...rest),
  })
  return {
    outer,
    inner,
    office: await inner.inside(demoOffice),
    async passTo(day) {
      await catchUp(app.jobsPool, app.projections)
      await outer.passTo(day)
      await inner.passTo(day)
    },
    async close() {
      try {
        await outer.close()
      } finally {
        await app.close()
        await runStatement(admin, `drop database if exists ${name} with (force)`)
        await rm(dataDir, { recursive: true, force: true })
      }
    },
  }
}
