import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestApp, type TestApp } from '#test-app'
import { setGoLiveDay } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { fetchDuesLedger, appointDuesClerks } from '../../../test/drivers/dues.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'

let testApp: TestApp
beforeAll(async () => {
  setClock(new Date('2026-06-10T09:00:00+08:00'))
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

test('a probationary member’s dues are proposed from the go-live month at the earliest', async () => {
  const branch = testApp.node('甲村党支部')
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
  await registerMembers(secretary, branch, 1, { stage: 'PROBATIONARY', joinedOn: '2025-10-15', fullMemberOn: null })
  await appointDuesClerks(secretary, branch)
  const proposedFrom = async () => (await fetchDuesLedger(secretary, branch)).people[0]?.proposed?.from
  expect(await proposedFrom()).toBe('2025-10')
  await testApp.inside((ctx) => setGoLiveDay(ctx, testApp.node('省委'), '2026-04-20'))
  expect(await proposedFrom()).toBe('2026-04')
})
