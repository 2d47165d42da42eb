/** Holds a test file until its stage of the demo has been seeded in the background. Meanwhile the worker loads the app and a browser. */
import { existsSync } from 'node:fs'
import { beforeAll, expect, inject, vi } from 'vitest'
import { stageMarker, stageOf } from '../../server/test/harness/demoTemplates.ts'
import { reportProgress } from '../../server/test/harness/watchdog.ts'
import { getSharedPool } from './devices.ts'

const timeout = 1_800_000

beforeAll(async () => {
  const marker = stageMarker(inject('demo').dataDir, stageOf(expect.getState().testPath))
  await getSharedPool()
  await vi.waitUntil(() => (reportProgress(), existsSync(marker)), { interval: 100, timeout })
}, timeout)
