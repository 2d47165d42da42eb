import { expect, test } from 'vitest'
import { countAttendance } from './attendanceCounts.ts'
import type { GatheringRecord } from './record.ts'

type Row = GatheringRecord['roster'][number]
const row = (state: Row['state'], expected = true): Row => ({
  memberId: '',
  name: '',
  capacity: 'MEMBER',
  hasVote: true,
  expected,
  state,
  leaveReason: null,
  apart: null,
  coming: false,
  confirmedBy: null,
  deviceAt: null,
  confirmedAt: null,
})

test('counts expected members by attendance state and ignores others', () => {
  const roster = [
    row('PRESENT_ONSITE'),
    row('PRESENT_ONSITE'),
    row('PRESENT_ONLINE'),
    row('LEAVE'),
    row('EXCUSED_LONG_TERM'),
    row('PRESENT_ONSITE', false),
  ]
  expect(countAttendance({ roster })).toEqual([
    { part: 'onsite', people: 2 },
    { part: 'online', people: 1 },
    { part: 'leave', people: 2 },
  ])
})

test('counts all members as open before the roll-call', () => {
  expect(countAttendance({ roster: [row('EXPECTED'), row('EXPECTED')] })).toEqual([{ part: 'open', people: 2 }])
})
