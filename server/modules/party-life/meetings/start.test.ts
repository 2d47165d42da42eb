/**
 * A start pressed by mistake is taken back, and nothing that somebody entered is lost with it.
 *
 * Seen to fail as the platform was: a gathering once started stayed started, with the roster of the wrong day.
 */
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

async function planned() {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  await secretary.call(putGathering, { params, body: { title: '主题党日', segments, mode: 'ONSITE', plannedStart: inDays(5) } })
  return params
}
const start = (params: Awaited<ReturnType<typeof planned>>) => secretary.call(startGathering, { params, body: { at: inDays(0) } })

test('started days ahead by mistake, it goes back to its plan with the answers of its members, and starts again on the day', async () => {
  const params = await planned()
  await secretary.call(notifyGathering, { params })
  await member.call(askLeave, { params: { ...params, memberId: member.memberId }, body: { reason: 'ILLNESS' } })
  await start(params)
  expect(await secretary.call(takeBackStart, { params })).toMatchObject({ state: 'NOTIFIED', actualStart: null, heldOn: null })
  expect(await secretary.call(takeBackStart, { params }), 'twice is once').toMatchObject({ state: 'NOTIFIED' })
  const { state, roster } = await start(params)
  expect([state, roster.find(({ memberId }) => memberId === member.memberId)?.state]).toEqual(['IN_PROGRESS', 'LEAVE'])
})

test('where nobody had been told, nobody finds it among their gatherings afterwards', async () => {
  const params = await planned()
  await start(params)
  expect(await secretary.call(takeBackStart, { params })).toMatchObject({ state: 'PLANNED', roster: [] })
  const { items } = await member.call(listMyGatherings)
  expect(items.some(({ id }) => id === params.gatheringId)).toBe(false)
})

test('somebody marked as there stands in the way, by name, until the recorder has set them back', async () => {
  const params = await planned()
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
