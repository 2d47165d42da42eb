/** Global setup that seeds the places of the demo's tours, once for all projects. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'
import { seedTemplates } from './demoTemplates.ts'
import { provideServer } from './testServer.ts'

/** Called by vitest. @returns the teardown function */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const stopServer = await provideServer(project)
  const { template } = project.getProvidedContext()
  const seeded = project.vitest.projects
    .map((other) => other.getProvidedContext())
    .find((other) => other.template === template && 'demo' in other)
  if (seeded !== undefined) {
    project.provide('demo', seeded.demo)
    return stopServer
  }
  const dataDir = await mkdtemp(join(tmpdir(), 'yigongli-demo-'))
  const teardown = (): Promise<void> => stopServer().finally(() => rm(dataDir, { recursive: true, force: true }))
  try {
    await seedTemplates(project, dataDir, 'tours')
    project.provide('demo', { dataDir })
    return teardown
  } catch (error) {
    await teardown()
    throw error
  }
}
