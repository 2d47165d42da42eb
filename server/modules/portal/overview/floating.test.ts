/** Counts of floating members are suppressed where they could identify a person, also when the user drills down. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putRegistration, takeStep } from '#contract/party-life/floating'
import { getOverview } from '#contract/portal/overview'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { departureBody, today } from '../../../test/drivers/floating.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let admin: Person
const floatingByBranch = { 甲村党支部: 2, 乙村党支部: 9, 丙村党支部: 8 }

const seenBy = async (person: Person, name: string) => {
  const { measures, children } = await person.call(getOverview, { params: { organisationId: testApp.node(name).id } })
  return { sum: measures.floating, parts: Object.fromEntries(children.map((child) => [child.shortName, child.measures.floating])) }
}

beforeAll(async () => {
  testApp = await createTestApp()
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  for (const [branch, count] of Object.entries(floatingByBranch)) {
    const secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
    await registerMembers(secretary, testApp.node(branch), count, { mobility: 'FLOW_OUT', flowDestination: '浙江' })
  }
  await testApp.catchUp()
})
afterAll(() => testApp.close())

test('sums that are large enough are shown', async () => {
  expect(await seenBy(admin, '省委')).toEqual({ sum: 19, parts: { 甲县委: 11, 乙县委: 8 } })
  expect(await seenBy(admin, '乙镇党委')).toEqual({ sum: 8, parts: { 丙村党支部: 8 } })
})

test('a small count is hidden, and so is the sibling count from which it could be derived', async () => {
  expect(await seenBy(admin, '甲镇党委')).toEqual({ sum: 11, parts: { 甲村党支部: null, 乙村党支部: null } })
})

test('the sibling count stays hidden on its own page', async () => {
  expect((await seenBy(admin, '乙村党支部')).sum).toBeNull()
  const townAdmin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  expect((await seenBy(townAdmin, '乙村党支部')).sum).toBeNull()
})

test('a secretary sees the exact count of their own branch', async () => {
  for (const branch of ['甲村党支部', '乙村党支部'] as const) {
    expect((await seenBy(await testApp.signIn('BRANCH_SECRETARY', branch), branch)).sum).toBe(floatingByBranch[branch])
  }
})

test("the cache does not serve one user's view to a user with another scope", async () => {
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  await testApp.catchUp()
  const trailOf = async (person: Person) =>
    (await person.call(getOverview, { params: { organisationId: testApp.node('乙村党支部').id } })).trail.map(({ name }) => name)
  for (const time of ['first', 'again']) {
    expect((await seenBy(admin, '乙村党支部')).sum).toBeNull()
    expect((await seenBy(secretary, '乙村党支部')).sum, time).toBe(9)
    expect(await trailOf(admin)).toEqual(['省委', '甲县委', '甲镇党委'])
    expect(await trailOf(secretary)).toEqual([])
  }
})

test('the count changes as soon as a member departs or returns', async () => {
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部')
  const [memberId = ''] = await testApp.addMembers('丙村党支部', 1)
  await testApp.catchUp()
  const params = { organisationId: testApp.node('丙村党支部').id, registrationId: randomUUID() }
  await secretary.call(putRegistration, { params, body: departureBody(memberId) })
  await testApp.catchUp()
  expect(await seenBy(admin, '省委')).toMatchObject({ sum: 20 })
  await secretary.call(takeStep, { params: { ...params, stepId: randomUUID() }, body: { action: 'RETURN', on: today } })
  await testApp.catchUp()
  expect(await seenBy(admin, '省委')).toMatchObject({ sum: 19 })
})
