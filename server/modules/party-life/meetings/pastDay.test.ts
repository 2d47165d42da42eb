/**
 * What is written up later is judged by its day: who belonged then, who sat on the committee, who was away. Seen to fail as it was: a meeting of last
 * month, written up after 26 people had come to the branch, expected 37 and was invalid with all 11 there.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putMember, putStanding } from '#contract/directory/members'
import * as meetings from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { withApproval } from '../../../test/approvals.ts'
import { memberBody, registerMembers } from '../../../test/membership.ts'

const today = dayOf(new Date())
const before = addDays(today, -100)
const thatDay = addDays(today, -30)
const at = `${thatDay}T14:00:00+08:00`

let testApp: TestApp
let secretary: Person
let town: Person
let members: string[]
beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  members = await registerMembers(secretary, testApp.node('甲村党支部'), 11, { branchSince: before })
  await testApp.addMembers('甲村党支部', 26)
})
afterAll(() => testApp.close())

/** A general meeting of that day, entered now. */
async function writtenUp(start = at) {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }]
  await secretary.call(meetings.putGathering, { params, body: { title: '党员大会', segments, mode: 'ONSITE', plannedStart: at } })
  return { params, gathering: await secretary.call(meetings.startGathering, { params, body: { at: start } }) }
}
const expectedAt = ({ roster }: { roster: { memberId: string; expected: boolean }[] }) =>
  roster.filter(({ expected }) => expected).map(({ memberId }) => memberId)

test('expected are those who belonged on the day, also somebody who has left since', async () => {
  expect(expectedAt((await writtenUp()).gathering).toSorted()).toEqual(members.toSorted())
  const [left = ''] = members
  const params = { organisationId: testApp.node('甲村党支部').id, memberId: left }
  const body = { stage: 'FORMER' as const, membership: 'TERMINATED' as const, reason: '录错了' }
  await withApproval(town, () => secretary.call(putStanding, { params, body }))
  expect(expectedAt((await writtenUp()).gathering).toSorted()).toEqual(members.toSorted())
  const now = await writtenUp(new Date().toISOString())
  expect(expectedAt(now.gathering)).toHaveLength(36)
  expect(expectedAt(now.gathering)).not.toContain(left)
})

test('begun by mistake under today, it is judged by the day the record names', async () => {
  const { params, gathering } = await writtenUp(new Date().toISOString())
  expect(expectedAt(gathering)).toHaveLength(36)
  const recorded = await secretary.call(putRecord, {
    params,
    body: {
      actualStart: at,
      actualEnd: `${thatDay}T15:00:00+08:00`,
      hostId: members[1] ?? '',
      agenda: [],
      minutes: '通过了计划。',
      lateReason: '驻地没有网络',
      version: gathering.version,
    },
  })
  expect(expectedAt(recorded).toSorted()).toEqual(members.toSorted())
})

test('a branch whose file begins later expects its first people, not nobody', async () => {
  const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  await testApp.addMembers('乙村党支部', 3)
  const params = { organisationId: testApp.node('乙村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  await other.call(meetings.putGathering, { params, body: { title: '主题党日', segments, mode: 'ONSITE', plannedStart: at } })
  expect(expectedAt(await other.call(meetings.startGathering, { params, body: { at } }))).toHaveLength(3)
})

// Was: the second correction closed the membership, and the third answered 500.
test('since when somebody belongs can be put right as often as needed', async () => {
  const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  const params = { organisationId: testApp.node('乙村党支部').id, memberId: randomUUID() }
  const body = memberBody({ name: '白小梅' })
  let { version } = await other.call(putMember, { params, body })
  for (const branchSince of [thatDay, before, thatDay]) {
    const saved = await other.call(putMember, { params, body: { ...body, branchSince, version } })
    expect(saved.branchSince).toBe(branchSince)
    version = saved.version
  }
})
