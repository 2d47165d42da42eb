import { afterAll, beforeAll, expect, test } from 'vitest'
import { openTestHouse, type OpenTestHouse } from '#test-app'
import { setGoLiveDay } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { bookOf, nameClerks } from '../../../test/dues.ts'
import { registerMembers } from '../../../test/membership.ts'

let app: OpenTestHouse
beforeAll(async () => {
  setClock(new Date('2026-06-10T09:00:00+08:00'))
  app = await openTestHouse()
})
afterAll(() => app.close())

test('a probationary member’s dues are proposed from the go-live month at the earliest', async () => {
  const branch = app.node('甲村党支部')
  const secretary = await app.signIn('BRANCH_SECRETARY', branch)
  await registerMembers(secretary, branch, 1, { stage: 'PROBATIONARY', joinedOn: '2025-10-15', fullMemberOn: null })
  await nameClerks(secretary, branch)
  const proposedFrom = async () => (await bookOf(secretary, branch)).people[0]?.proposed?.from
  expect(await proposedFrom()).toBe('2025-10')
  await app.inside((ctx) => setGoLiveDay(ctx, app.node('省委'), '2026-04-20'))
  expect(await proposedFrom()).toBe('2026-04')
})
