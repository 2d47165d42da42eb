/** Tests that rosters reflect membership changes: new members are added and notified, and former members are left out. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as meetings from '#contract/party-life/meetings'
import { getMember, putMember, putStanding } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { memberBody } from '../../../test/drivers/membership.ts'

const today = dayOf(new Date())
const start = `${addDays(today, 5)}T11:30:00.000Z`

let testApp: TestApp
let secretary: Person
let town: Person
let members: string[]
beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  members = await testApp.addMembers('甲村党支部', 8)
})
afterAll(() => testApp.close())

const organisationId = () => testApp.node('甲村党支部').id
const bodyOf = (plannedStart = start) => ({
  title: '党员大会',
  segments: [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }],
  mode: 'ONSITE' as const,
  plannedStart,
})
const rosterIds = ({ roster }: { roster: { memberId: string }[] }) => roster.map(({ memberId }) => memberId)

test('a member who joins after the notice is notified and added to announced and running gatherings', async () => {
  const [announced, running] = [randomUUID(), randomUUID()].map((gatheringId) => ({ organisationId: organisationId(), gatheringId }))
  if (announced === undefined || running === undefined) throw new Error('two gatherings')
  await secretary.call(meetings.putGathering, { params: announced, body: bodyOf() })
  await secretary.call(meetings.notifyGathering, { params: announced })
  await secretary.call(meetings.putGathering, { params: running, body: bodyOf(new Date().toISOString()) })
  await secretary.call(meetings.startGathering, { params: running, body: { at: new Date().toISOString() } })
  const [newcomer = ''] = await testApp.addMembers('甲村党支部', 1)
  const self = await testApp.signIn('MEMBER', '甲村党支部', { name: '新来的', memberId: newcomer })
  await testApp.catchUp()
  expect(rosterIds(await secretary.call(meetings.getGathering, { params: announced }))).toContain(newcomer)
  expect(rosterIds(await secretary.call(meetings.getGathering, { params: running }))).toContain(newcomer)
  expect((await self.call(listNotifications)).items.map(({ title }) => title.zh).join()).toContain('党员大会')
})

test('a postponed gathering can be set back to its original time', async () => {
  const params = { organisationId: organisationId(), gatheringId: randomUUID() }
  const body = bodyOf()
  await secretary.call(meetings.putGathering, { params, body })
  const later = await secretary.call(meetings.postponeGathering, {
    params,
    body: { reason: '下大雨', plannedStart: `${addDays(today, 9)}T11:30:00.000Z`, plannedEnd: null },
  })
  const back = await secretary.call(meetings.putGathering, { params, body: { ...body, version: later.version } })
  expect(back.plannedStart).toBe(start)
})

test('a former member is no longer expected', async () => {
  const [, left = ''] = members
  const params = { organisationId: organisationId(), memberId: left }
  const body = { stage: 'FORMER' as const, membership: 'NORMAL' as const, reason: '录错了' }
  await withApproval(town, () => secretary.call(putStanding, { params, body }))
  const gathering = { organisationId: organisationId(), gatheringId: randomUUID() }
  await secretary.call(meetings.putGathering, { params: gathering, body: bodyOf() })
  expect(rosterIds(await secretary.call(meetings.notifyGathering, { params: gathering }))).not.toContain(left)
})

test("backdating one member's affiliation does not remove the others from a past roster", async () => {
  const secretaryThere = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')
  const there = testApp.node('丙村党支部').id
  const bodies = ['白小梅', '罗阿文', '普永福'].map((name) => ({ memberId: randomUUID(), body: memberBody({ name }) }))
  for (const { memberId, body } of bodies) await secretaryThere.call(putMember, { params: { organisationId: there, memberId }, body })
  const [first] = bodies
  if (first === undefined) throw new Error('three members')
  const params = { organisationId: there, memberId: first.memberId }
  const { version } = await secretaryThere.call(getMember, { params })
  await secretaryThere.call(putMember, { params, body: { ...first.body, branchSince: '2015-01-01', version } })
  const gathering = { organisationId: there, gatheringId: randomUUID() }
  const at = `${addDays(today, -30)}T11:30:00.000Z`
  await secretaryThere.call(meetings.putGathering, { params: gathering, body: bodyOf(at) })
  expect(rosterIds(await secretaryThere.call(meetings.startGathering, { params: gathering, body: { at } }))).toHaveLength(3)
})
