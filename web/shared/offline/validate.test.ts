/**
 * The phone rejects invalid commands before queueing them, with the server's messages, while the user can still correct them.
 *
 * Regression: invalid dates and vote counts were queued and later rejected, and the user's input was lost.
 */
import { describe, expect, test } from 'vitest'
import { putHomeVisit } from '#contract/party-life/exemptions'
import { registerMyself } from '#contract/party-life/floating'
import { putGathering } from '#contract/party-life/meetings'
import type { Operation } from '#contract/operation'
import { putRecord } from '#contract/party-life/record'
import { validateCommand } from './validate.ts'
import type { GatheringDetail } from './predict.ts'

const id = (n: number) => `01990000-0000-7000-8000-00000000000${n}`
const now = new Date('2026-12-20T13:00:00Z')
const [from, until] = ['2026-12-20T11:30:00Z', '2026-12-20T12:30:00Z']

const roster = [id(1), id(2), id(3)].map((memberId) => ({ memberId, state: 'PRESENT_ONSITE', expected: true, hasVote: true }))
const whole = { plannedStart: from, actualStart: from, roster } as unknown as GatheringDetail
const vote = { itemId: id(4), title: '先修上段', ballot: 'HANDS', agree: 3, against: 0, abstain: 0 }
const record = { actualStart: from, actualEnd: until, hostId: id(1), agenda: [], minutes: '', resolutions: [vote], version: 1 }
const plan = { title: '党员大会', segments: [{ id: id(5), kind: 'GENERAL_MEETING' }], mode: 'ONSITE', plannedStart: from }
const departure = { reason: 'WORK', destination: { areaCode: '440000', fixed: false }, outOn: '2026-12-28' }
const visit = { on: '2026-12-20', visitors: '李阿普', brought: '十二月的学习材料' }

const cases: [string, Operation, object, object, string][] = [
  ['more votes than people', putRecord, record, { resolutions: [{ ...vote, agree: 4 }] }, 'resolutions.0.agree'],
  ['a speaker who is not on the roll', putRecord, record, { speeches: [{ memberId: id(9), gist: '同意' }] }, 'speeches.0.memberId'],
  ['an end before the start', putRecord, record, { actualEnd: from }, 'actualEnd'],
  [
    'a late record without a reason',
    putRecord,
    record,
    { actualStart: '2026-11-10T01:00:00Z', actualEnd: '2026-11-10T02:00:00Z' },
    'lateReason',
  ],
  ['a plan without a kind', putGathering, plan, { segments: [] }, 'segments'],
  ['a plan without a title', putGathering, plan, { title: ' ' }, 'title'],
  ['a group meeting without a group', putGathering, plan, { segments: [{ id: id(5), kind: 'GROUP_MEETING' }] }, 'groupId'],
  ['a return before the departure', registerMyself, departure, { expectedBackOn: '2026-12-25' }, 'expectedBackOn'],
  ['a visit in the future', putHomeVisit, visit, { on: '2026-12-22' }, 'on'],
]

describe('validation before queueing', () => {
  test.each(cases)('%s is reported at its field', (_what, operation, right, wrong, path) => {
    expect(validateCommand(operation, right, { now, whole })).toBeUndefined()
    expect(validateCommand(operation, { ...right, ...wrong }, { now, whole })?.field).toBe(path)
  })

  test('attendance checks are left to the server when online', () => {
    expect(validateCommand(putRecord, { ...record, resolutions: [{ ...vote, agree: 4 }] }, { now, whole: undefined })).toBeUndefined()
  })
})
