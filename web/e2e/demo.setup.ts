/** Global setup of the browser tests. In parallel, it unpacks the browser, builds the pages and seeds the places of the demo's tours. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { buildPages } from '../../server/build.ts'
import { seedTemplates } from '../../server/test/harness/demoTemplates.ts'
import { provideServer } from '../../server/test/harness/testServer.ts'
import { findChromium } from './browser.ts'

/** Called by vitest. @returns the teardown function */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const server = provideServer(project)
  const teardown = (): Promise<void> => server.then((stop) => stop()).finally(() => rm(dataDir, { recursive: true, force: true }))
  try {
    const [dist] = await Promise.all([buildPages(), server.then(() => seedTemplates(project, dataDir, 'tours')), findChromium()])
    project.provide('demo', { dataDir, dist })
    return teardown
  } catch (error) {
    await teardown()
    throw error
  }
}
