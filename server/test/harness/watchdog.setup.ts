/** Watches each test file for hung tests and hooks. */
import { flushCompileCache } from 'node:module'
import { afterAll, beforeAll, expect } from 'vitest'
import { startWatchdog } from './watchdog.ts'

const stopWatchdog = startWatchdog(() => {
  const { testPath, currentTestName = 'set-up', assertionCalls } = expect.getState()
  return `${testPath} > ${currentTestName}, after ${assertionCalls} assertions`
})
// Vitest kills its workers, which would otherwise never save their compiled imports.
beforeAll(() => flushCompileCache())
afterAll(() => stopWatchdog())
