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

// Regression: a form that was opened earlier overwrote the host, the end time and the late-entry reason.
test("another user's change to a record field is detected", () => {
  expect(isStill({ hostId: '李阿普' })).toBe(false)
  expect(isStill({ lateReason: '停电' })).toBe(false)
  expect(isStill({ actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
  expect(isStill({ version: 7, title: '别的' })).toBe(true)
})

test('a corrected start time counts as a change only once the record has an end time', () => {
  const right = { actualStart: '2026-03-20T11:33:00Z' }
  expect(isStill(right)).toBe(true)
  expect(isStill(right, { ...begun, actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
})
