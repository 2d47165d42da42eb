/** Tests that a gathering started by mistake can be reset without losing entered data. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { askLeave, putAttendance } from '#contract/party-life/attendance'
import { getGathering, listMyGatherings, notifyGathering, putGathering, startGathering, takeBackStart } from '#contract/party-life/meetings'
import { type TestApp, createTestApp, type Person } from '#test-app'

let testApp: TestApp
let secretary: Person
let member: Person

beforeAll(async () => {
  testApp = await createTestApp()
  const [first = '', second = ''] = await testApp.addMembers('甲村党支部', 2)
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { memberId: first })
  member = await testApp.signIn('MEMBER', '甲村党支部', { memberId: second })
})
afterAll(() => testApp.close())

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString()

async function createPlannedGathering() {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  await secretary.call(putGathering, { params, body: { title: '主题党日', segments, mode: 'ONSITE', plannedStart: inDays(5) } })
  return params
}
const start = (params: Awaited<ReturnType<typeof createPlannedGathering>>) =>
  secretary.call(startGathering, { params, body: { at: inDays(0) } })

test("undoing a start keeps the members' replies, and the gathering can be started again", async () => {
  const params = await createPlannedGathering()
  await secretary.call(notifyGathering, { params })
  await member.call(askLeave, { params: { ...params, memberId: member.memberId }, body: { reason: 'ILLNESS' } })
  await start(params)
  expect(await secretary.call(takeBackStart, { params })).toMatchObject({ state: 'NOTIFIED', actualStart: null, heldOn: null })
  expect(await secretary.call(takeBackStart, { params }), 'a repeated request changes nothing').toMatchObject({ state: 'NOTIFIED' })
  const { state, roster } = await start(params)
  expect([state, roster.find(({ memberId }) => memberId === member.memberId)?.state]).toEqual(['IN_PROGRESS', 'LEAVE'])
})

test("undoing the start of an unannounced gathering removes it from members' lists", async () => {
  const params = await createPlannedGathering()
  await start(params)
  expect(await secretary.call(takeBackStart, { params })).toMatchObject({ state: 'PLANNED', roster: [] })
  const { items } = await member.call(listMyGatherings)
  expect(items.some(({ id }) => id === params.gatheringId)).toBe(false)
})

test('a start cannot be undone while a member is marked present, and the error names the member', async () => {
  const params = await createPlannedGathering()
  const { roster } = await start(params)
  const mark = (state: 'PRESENT_ONSITE' | 'EXPECTED') =>
    secretary.call(putAttendance, { params, body: { rows: [{ memberId: member.memberId, state, deviceAt: inDays(0) }] } })
  await mark('PRESENT_ONSITE')
  const refused = await secretary.refusal(takeBackStart, { params })
  expect(refused).toMatchObject({ status: 409, code: 'WRONG_STATE' })
  expect(refused.detail).toContain(roster.find(({ memberId }) => memberId === member.memberId)?.name)
  expect(await secretary.call(getGathering, { params })).toMatchObject({ state: 'IN_PROGRESS', present: 1 })
  await mark('EXPECTED')
  expect(await secretary.call(takeBackStart, { params })).toMatchObject({ state: 'PLANNED' })
})
