import { afterAll, beforeAll, expect, test } from 'vitest'
import { listMembers } from '#contract/directory/members'
import { type TestApp, createTestApp } from '#test-app'

let testApp: TestApp
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

test('members registered concurrently in one branch are all counted', async () => {
  await Promise.all(Array.from({ length: 12 }, () => testApp.addMembers('甲村党支部', 1)))
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const { total, items } = await secretary.call(listMembers, { params: { organisationId: testApp.node('甲村党支部').id } })
  expect(items).toHaveLength(12)
  expect(total).toBe(12)
})
