/**
 * Tests that invitations cannot be used for spam. Only people related to the branch are notified or get access, and notices to invitees
 * contain no free text from the sender.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { getGathering, listMyGatherings, notifyGathering, postponeGathering, putGathering } from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let recorder: Person
let outsider: Person
let leader: Person
let member: Person

const branch = '甲村党支部'
type Guests = NonNullable<BodyIn<typeof putGathering>['guests']>

beforeAll(async () => {
  testApp = await createTestApp()
  const [own = ''] = await testApp.addMembers(branch, 3)
  const [other = ''] = await testApp.addMembers('丙村党支部', 1)
  member = await testApp.signIn('MEMBER', branch, { memberId: own })
  outsider = await testApp.signIn('MEMBER', '丙村党支部', { memberId: other })
  leader = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周书记', memberId: randomUUID() })
  recorder = await testApp.signIn('RECORDER', branch)
})
afterAll(() => testApp.close())

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString()
const planRequest = (guests: Guests) => ({
  params: { organisationId: testApp.node(branch).id, gatheringId: randomUUID() },
  body: {
    title: '点开领取补贴 example.com',
    segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }],
    mode: 'ONSITE' as const,
    plannedStart: inDays(1),
    guests,
  },
})
const inbox = async (person: Person) => (await person.call(listNotifications)).items.filter(({ kind }) => kind === 'meetings.notice')

test('a member of another branch cannot be invited, either by member id or by using it as a guest id', async () => {
  const openly = planRequest([{ id: randomUUID(), memberId: outsider.memberId, name: '某人', capacity: 'OBSERVER' }])
  expect(await recorder.refusal(putGathering, openly)).toMatchObject({ status: 400, fields: [{ path: 'body.guests.0.memberId' }] })
  const hidden = planRequest([{ id: outsider.memberId, name: '某人', capacity: 'OBSERVER' }])
  await recorder.call(putGathering, hidden)
  await recorder.call(notifyGathering, { params: hidden.params })
  expect((await recorder.call(getGathering, { params: hidden.params })).roster.map(({ name }) => name)).toContain('某人')
  expect(await inbox(outsider)).toEqual([])
  expect((await outsider.call(listMyGatherings)).items).toEqual([])
})

test('a superior is invited under their registered name, and the notice has no free text from the sender', async () => {
  const { params, body } = planRequest([{ id: randomUUID(), memberId: leader.memberId, name: '请速来', capacity: 'LEADER' }])
  expect(await recorder.call(putGathering, { params, body })).toMatchObject({ guests: [{ name: '周书记' }] })
  await recorder.call(notifyGathering, { params })
  const [notice] = await inbox(leader)
  expect(notice?.title.zh).toContain(branch)
  expect(JSON.stringify(notice)).not.toContain('example.com')
  expect(JSON.stringify(await inbox(member))).toContain('example.com')
})

test('repeated time changes leave one notification per gathering', async () => {
  const before = (await inbox(leader)).length
  const { params, body } = planRequest([{ id: randomUUID(), memberId: leader.memberId, name: '周书记', capacity: 'LEADER' }])
  await recorder.call(putGathering, { params, body })
  await recorder.call(notifyGathering, { params })
  for (const days of [2, 1, 2, 1, 3]) {
    await recorder.call(postponeGathering, { params, body: { reason: '改', plannedStart: inDays(days) } })
  }
  expect((await inbox(leader)).length - before).toBe(1)
  expect((await inbox(leader))[0]?.title.zh).toContain('改期')
})

test('invitations to people outside the branch are rate-limited', async () => {
  const guests: Guests = [{ id: randomUUID(), memberId: leader.memberId, name: '周书记', capacity: 'LEADER' }]
  const codes = []
  for (let n = 0; n < 32; n += 1) {
    const { params, body } = planRequest(guests)
    await recorder.call(putGathering, { params, body })
    const { status } = await recorder.ask(notifyGathering, { params })
    codes.push(status)
  }
  expect(codes.at(-1)).toBe(429)
})

test("a postponement does not overwrite a colleague's", async () => {
  const { params, body } = planRequest([])
  await recorder.call(putGathering, { params, body })
  const starts = [inDays(2), inDays(3)] as const
  await expectNoLostUpdate({
    readVersion: async () => (await recorder.call(getGathering, { params })).version,
    save: (which, version) => recorder.ask(postponeGathering, { params, body: { reason: '改', plannedStart: starts[which], version } }),
  })
})
