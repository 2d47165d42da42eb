import { expect, test } from 'vitest'
import { same } from '#contract/portal/merge'
import type { Gathering } from './gathering.ts'
import { snapshotRecord } from './record.ts'

const started = {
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
const isUnchanged = (part: Partial<Gathering>, base = started) => same(snapshotRecord(base), snapshotRecord({ ...base, ...part }))

// Regression: a form that was opened earlier overwrote the host, the end time and the late-entry reason.
test("another user's change to a record field is detected", () => {
  expect(isUnchanged({ hostId: '李阿普' })).toBe(false)
  expect(isUnchanged({ lateReason: '停电' })).toBe(false)
  expect(isUnchanged({ actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
  expect(isUnchanged({ version: 7, title: '别的' })).toBe(true)
})

test('a corrected start time counts as a change only once the record has an end time', () => {
  const corrected = { actualStart: '2026-03-20T11:33:00Z' }
  expect(isUnchanged(corrected)).toBe(true)
  expect(isUnchanged(corrected, { ...started, actualEnd: '2026-03-20T12:30:00Z' })).toBe(false)
})
