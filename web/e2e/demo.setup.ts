/** Global setup of the browser tests. In parallel, it unpacks the browser, builds the pages and seeds the places of the demo's tours. */
import { readFileSync } from 'node:fs'
import type { TestProject } from 'vitest/node'
import { buildPages } from '../../server/build.ts'
import seedTours from '../../server/test/harness/tours.setup.ts'
import { isStory } from '../../server/test/runner/sequencer.ts'
import { findChromium } from './browser.ts'

/** Also builds the intranet if a test will open it, while the seed leaves one core free. @returns the extranet's folder */
async function buildNeededPages(project: TestProject): Promise<string> {
  const dist = await buildPages()
  const stories = project.vitest.state.getPaths().filter(isStory)
  if (stories.some((path) => /buildPages\('intranet'\)|createTestZones/.test(readFileSync(path, 'utf8')))) await buildPages('intranet')
  return dist
}

/** Called by vitest. @returns the teardown function */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  // The seed's long transaction would hold up the API tests on the same server.
  const inBackground = project.vitest.state.getPaths().every(isStory) && !process.env['TEST_DATABASE_URL']
  const seeding = seedTours(project, { inBackground })
  try {
    const [dist, teardown] = await Promise.all([buildNeededPages(project), seeding, findChromium()])
    project.provide('dist', dist)
    return teardown
  } catch (error) {
    await seeding.then((teardown) => teardown())
    throw error
  }
}
