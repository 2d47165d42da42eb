/** Global setup that seeds the places of the demo's tours, once for all projects. */
import type { TestProject } from 'vitest/node'
import { hasFiles, provideServer } from './testServer.ts'

const foldersInUse = new Set<string>()

/**
 * Called by vitest.
 * @param inBackground returns before the seed is finished. The tests must then wait for its `stageMarker`.
 * @returns the teardown function
 */
export default async function setup(project: TestProject, { inBackground = false } = {}): Promise<() => Promise<void>> {
  const stopServer = await provideServer(project, { inBackground })
  const { dataDir } = project.getProvidedContext().demo
  // The seed comes from another project, or from the cache.
  if (foldersInUse.has(dataDir) || hasFiles(dataDir)) return stopServer
  const seeding = import('./demoTemplates.ts').then(({ seedTemplates }) => seedTemplates(project, dataDir, 'tours'))
  foldersInUse.add(dataDir)
  const ended = seeding.catch((error: unknown) => inBackground && console.error(error))
  const teardown = (): Promise<void> => ended.then(stopServer)
  try {
    if (!inBackground) await seeding
    return teardown
  } catch (error) {
    await teardown()
    throw error
  }
}
