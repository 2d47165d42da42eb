/** Global setup that seeds the places of the demo's tours, once for all projects. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { provideServer } from './testServer.ts'

/**
 * Called by vitest.
 * @param inBackground returns before the seed is finished. The tests must then wait for its `stageMarker`.
 * @returns the teardown function
 */
export default async function setup(project: TestProject, { inBackground = false } = {}): Promise<() => Promise<void>> {
  const stopServer = await provideServer(project, { inBackground })
  const { template } = project.getProvidedContext()
  const seeded = project.vitest.projects
    .map((other) => other.getProvidedContext())
    .find((other) => other.template === template && 'demo' in other)
  if (seeded !== undefined) {
    project.provide('demo', seeded.demo)
    return stopServer
  }
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const seeding = import('./demoTemplates.ts').then(({ seedTemplates }) => seedTemplates(project, dataDir, 'tours'))
  const ended = seeding.catch((error: unknown) => inBackground && console.error(error))
  const teardown = (): Promise<void> => ended.then(stopServer).finally(() => rm(dataDir, { recursive: true, force: true }))
  try {
    if (!inBackground) await seeding
    project.provide('demo', { dataDir })
    return teardown
  } catch (error) {
    await teardown()
    throw error
  }
}
