/** Global setup of the API tests. The smoke set can run on a second server, `SMOKE_DATABASE_URL`. */
import type { TestProject } from 'vitest/node'
import { provideServer } from './testServer.ts'

/** Called by vitest. @returns the teardown function */
export default function setup(project: TestProject): Promise<() => Promise<void>> {
  return provideServer(project, { url: project.name === 'smoke' ? process.env['SMOKE_DATABASE_URL'] : undefined })
}
