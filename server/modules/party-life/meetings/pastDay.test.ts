/** Tests that a gathering entered later uses the roster of the day on which it was held, not today's members. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putMember, putStanding } from '#contract/directory/members'
import * as meetings from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { memberBody, registerMembers } from '../../../test/drivers/membership.ts'

const today = dayOf(new Date())
const before = addDays(today, -100)
const meetingDay = addDays(today, -30)
const at = `${meetingDay}T14:00:00+08:00`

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

/** Plans and starts a general meeting dated `meetingDay`. */
async function enterPastGathering(start = at) {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }]
  await secretary.call(meetings.putGathering, { params, body: { title: '党员大会', segments, mode: 'ONSITE', plannedStart: at } })
  return { params, gathering: await secretary.call(meetings.startGathering, { params, body: { at: start } }) }
}
const expectedIds = ({ roster }: { roster: { memberId: string; expected: boolean }[] }) =>
  roster.filter(({ expected }) => expected).map(({ memberId }) => memberId)

test('the roster has the members of that day, including one who has since left', async () => {
  expect(expectedIds((await enterPastGathering()).gathering).toSorted()).toEqual(members.toSorted())
  const [left = ''] = members
  const params = { organisationId: testApp.node('甲村党支部').id, memberId: left }
  const body = { stage: 'FORMER' as const, membership: 'TERMINATED' as const, reason: '录错了' }
  await withApproval(town, () => secretary.call(putStanding, { params, body }))
  expect(expectedIds((await enterPastGathering()).gathering).toSorted()).toEqual(members.toSorted())
  const now = await enterPastGathering(new Date().toISOString())
  expect(expectedIds(now.gathering)).toHaveLength(36)
  expect(expectedIds(now.gathering)).not.toContain(left)
})

test("a gathering started with today's date gets the roster of the date in its record", async () => {
  const { params, gathering } = await enterPastGathering(new Date().toISOString())
  expect(expectedIds(gathering)).toHaveLength(36)
  const recorded = await secretary.call(putRecord, {
    params,
    body: {
      actualStart: at,
      actualEnd: `${meetingDay}T15:00:00+08:00`,
      hostId: members[1] ?? '',
      agenda: [],
      minutes: '通过了计划。',
      lateReason: '驻地没有网络',
      version: gathering.version,
    },
  })
  expect(expectedIds(recorded).toSorted()).toEqual(members.toSorted())
})

test("a gathering held before any affiliation began expects the branch's first members", async () => {
  const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  await testApp.addMembers('乙村党支部', 3)
  const params = { organisationId: testApp.node('乙村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  await other.call(meetings.putGathering, { params, body: { title: '主题党日', segments, mode: 'ONSITE', plannedStart: at } })
  expect(expectedIds(await other.call(meetings.startGathering, { params, body: { at } }))).toHaveLength(3)
})

test("a member's affiliation date can be corrected repeatedly", async () => {
  const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  const params = { organisationId: testApp.node('乙村党支部').id, memberId: randomUUID() }
  const body = memberBody({ name: '白小梅' })
  let { version } = await other.call(putMember, { params, body })
  for (const branchSince of [meetingDay, before, meetingDay]) {
    const saved = await other.call(putMember, { params, body: { ...body, branchSince, version } })
    expect(saved.branchSince).toBe(branchSince)
    version = saved.version
  }
})
