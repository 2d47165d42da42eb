/** Holds a test file until its stage of the demo has been seeded in the background. */
import { existsSync } from 'node:fs'
import { expect, inject, vi } from 'vitest'
import { stageMarker, stageOf } from './demoTemplates.ts'

const marker = stageMarker(inject('demo').dataDir, stageOf(expect.getState().testPath))
await vi.waitUntil(() => existsSync(marker), { interval: 500, timeout: 1_800_000 })
