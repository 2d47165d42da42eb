/** Global setup of the tests that need the whole demo. It is seeded on a server of its own, while the other projects run. */
import type { TestProject } from 'vitest/node'
import { buildPages } from '../../server/build.ts'
import { seedTemplates, stageOf } from '../../server/test/harness/demoTemplates.ts'
import { provideServer } from '../../server/test/harness/testServer.ts'
import { findChromium } from './browser.ts'

/** Called by vitest. @returns the teardown function */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const [dist] = await Promise.all([buildPages(), findChromium()])
  const stopServer = await provideServer(project, { isShared: false })
  const { dataDir } = project.getProvidedContext().demo
  const last = project.vitest.state.getPaths().map(stageOf).includes('history') ? 'history' : 'province'
  const controller = new AbortController()
  const seeding = seedTemplates(project, dataDir, last, controller.signal).catch(console.error)
  // All projects use this one server, where long transactions would block their projections.
  if (process.env['TEST_DATABASE_URL']) await seeding
  project.provide('dist', dist)
  return async () => {
    controller.abort()
    await seeding
    await stopServer()
  }
}
