import { expect, test } from 'vitest'
import { same } from '#contract/portal/merge'
import type { Gathering } from './gathering.ts'
import { writtenOn } from './record.ts'

const begun = {
  actualStart: '2026-03-20T11:30:00Z',
  actualEnd: null,
  hostId: null,
  agenda: [],
  speeches: [],
  minutes: '',
  resolutions: [],
  files: [],
  lateReason: '',
} as unknown as Gathering
const isStill = (part: Partial<Gathering>, upon = begun) => same(writtenOn(upon), writtenOn({ ...upon, ...part }))

// Was: who was in the chair, when it ended and why it is late were overwritten by a form that was opened before.
test('whatever somebody else has written of a record is seen', () => {
  expect(isStill({ hostId: '李阿普' })).toBe(false)
  expect(isStill({ lateReason: '停电' })).toBe(false)
  expect(isStill({ actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
  expect(isStill({ version: 7, title: '别的' })).toBe(true)
})

test('a clock that was put right has written nothing, until there is an end', () => {
  const right = { actualStart: '2026-03-20T11:33:00Z' }
  expect(isStill(right)).toBe(true)
  expect(isStill(right, { ...begun, actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
})
