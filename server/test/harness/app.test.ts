/** Smoke test of the test app: a user can sign in and sees only their part of the tree. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { me } from '#contract/portal/identity'
import { listMembers } from '#contract/directory/members'
import { getOrganisation } from '#contract/directory/organisations'
import { createTestApp, type TestApp } from '../app.ts'

let testApp: TestApp

beforeAll(async () => {
  testApp = await createTestApp()
})

afterAll(() => testApp.close())

test('a secretary sees their own branch and its members, but not another branch', async () => {
  const branch = testApp.node('甲村党支部')
  await testApp.addMembers(branch, 3)
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李书记' })
  expect(await secretary.call(me)).toMatchObject({ name: '李书记', posts: [{ role: 'BRANCH_SECRETARY', organisationId: branch.id }] })
  expect(await secretary.call(listMembers, { params: { organisationId: branch.id }, query: {} })).toMatchObject({ total: 3, full: 3 })
  const other = { params: { organisationId: testApp.node('丙村党支部').id }, query: {} }
  expect(await secretary.refusal(getOrganisation, other)).toMatchObject({ status: 404, code: 'NOT_FOUND' })
  expect(await testApp.stranger.refusal(getOrganisation, other)).toMatchObject({ status: 401, code: 'NOT_SIGNED_IN' })
})
