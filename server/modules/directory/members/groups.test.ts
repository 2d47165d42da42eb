/** A branch secretary creates groups (党小组), moves members between them and dissolves one, without a superior's approval. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listGroups, putGroup } from '#contract/directory/groups'
import { me } from '#contract/portal/identity'
import { getGathering, notifyGathering, putGathering } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { listChildOrganisations } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'

const branch = '甲村党支部'
let testApp: TestApp
let secretary: Person
let people: string[]
beforeAll(async () => {
  testApp = await createTestApp()
  people = await testApp.addMembers(branch, 6)
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
})
afterAll(() => testApp.close())

const organisationId = () => testApp.node(branch).id
const versionOf = async (groupId: string) =>
  (await secretary.call(listGroups, { params: { organisationId: organisationId() } })).items.find(({ id }) => id === groupId)?.version
const saveGroup = async (groupId: string, name: string, memberIds: string[], leaderId: string | null = null, ended = false) => {
  const body = { name, memberIds, leaderId, ended, version: await versionOf(groupId) }
  return secretary.call(putGroup, { params: { organisationId: organisationId(), groupId }, body })
}
const memberIdsOf = async (groupId: string) =>
  (await secretary.call(listGroups, { params: { organisationId: organisationId() } })).people
    .filter((person) => person.groupId === groupId)
    .map(({ id }) => id)
const [first, second, meeting] = [randomUUID(), randomUUID(), randomUUID()]

test('creating a group gives its leader a post and notifies its members, who form its meeting roster', async () => {
  const [leaderId = '', memberId = '', other = ''] = people
  const [leader, member] = [
    await testApp.signIn('MEMBER', branch, { memberId: leaderId, name: '白世志' }),
    await testApp.signIn('MEMBER', branch, { memberId, name: '黄开才' }),
  ]
  await saveGroup(first, '第一党小组', [leaderId, memberId, other], leaderId)
  expect(await saveGroup(first, '第一党小组', [leaderId, memberId, other], leaderId)).toMatchObject({
    items: [{ id: first, name: '第一党小组', leaderId }],
  })
  const below = await secretary.call(listChildOrganisations, { params: { organisationId: organisationId() } })
  expect(below.items).toMatchObject([{ id: first, kind: 'GROUP' }])
  const titles = async (person: Person) => (await person.call(listNotifications)).items.map(({ title }) => title.zh)
  expect(await titles(leader)).toContain('您担任第一党小组的党小组长')
  expect((await titles(member)).filter((title) => title === '您已编入第一党小组')).toHaveLength(1)

  const { posts } = await leader.call(me)
  expect(posts.map(({ role, organisationId: at }) => [role, at])).toContainEqual(['GROUP_LEADER', first])

  const params = { organisationId: organisationId(), gatheringId: meeting }
  const plannedStart = new Date(Date.now() + 3 * 86_400_000).toISOString()
  const segments = [{ id: randomUUID(), kind: 'GROUP_MEETING' as const }]
  await secretary.call(putGathering, { params, body: { title: '党小组会', segments, groupId: first, mode: 'ONSITE', plannedStart } })
  await secretary.call(notifyGathering, { params })
  expect((await secretary.call(getGathering, { params })).roster).toHaveLength(3)

  // A member who moves is no longer expected at the meeting. Past days keep their groups.
  await saveGroup(second, '第二党小组', [other])
  await testApp.catchUp()
  expect([await memberIdsOf(first), await memberIdsOf(second)]).toEqual([expect.arrayContaining([leaderId, memberId]), [other]])
  expect((await secretary.call(getGathering, { params })).roster).toHaveLength(2)
  const asOf = addDays(dayOf(new Date()), -1)
  const before = await secretary.call(listMembers, { params: { organisationId: organisationId() }, query: { asOf } })
  expect(before.items.find(({ id }) => id === other)?.groupId ?? null).toBeNull()
})

// Guards against a lost update when two users edit the same member list.
test('saving a member list from a stale version is rejected', async () => {
  const [, , , fourth = '', fifth = ''] = people
  const groupId = randomUUID()
  await saveGroup(groupId, '流动党小组', [fourth])
  const version = await versionOf(groupId)
  const ask = (memberIds: string[], seen = version) =>
    secretary.ask(putGroup, {
      params: { organisationId: organisationId(), groupId },
      body: { name: '流动党小组', memberIds, version: seen },
    })
  const answers = await Promise.all([ask([fourth, fifth]), ask([])])
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200, 409]))
  await saveGroup(groupId, '流动党小组', [fourth, fifth])
  expect((await ask([fourth, fifth])).status, 'a repeated request succeeds').toBe(200)
  expect((await ask([fourth])).body).toMatchObject({ code: 'STALE_VERSION' })
  // Moving a member to another group also changes this group's version.
  const seen = await versionOf(groupId)
  await saveGroup(second, '第二党小组', [fifth])
  expect((await ask([fourth, fifth], seen)).body).toMatchObject({ code: 'STALE_VERSION' })
  await saveGroup(groupId, '流动党小组', [], null, true)
})

test('rejects duplicate names and outsiders; dissolving a group releases its members and cancels its meetings', async () => {
  const [stranger = ''] = await testApp.addMembers('乙村党支部', 1)
  const refused = async (body: { name: string; memberIds: string[]; leaderId?: string }) =>
    (await secretary.ask(putGroup, { params: { organisationId: organisationId(), groupId: randomUUID() }, body })).body
  expect(await refused({ name: '第一党小组', memberIds: [] })).toMatchObject({ fields: [{ path: 'body.name' }] })
  expect(await refused({ name: '第三党小组', memberIds: [stranger] })).toMatchObject({ fields: [{ path: 'body.memberIds' }] })
  expect(await refused({ name: '第三党小组', memberIds: [], leaderId: people[0] ?? '' })).toMatchObject({
    fields: [{ path: 'body.leaderId' }],
  })
  expect(await saveGroup(first, '第一党小组', [], null, true)).toMatchObject({ items: [{ id: second }] })
  await testApp.catchUp()
  expect(await memberIdsOf(first)).toEqual([])
  // Otherwise the meeting would stay on the calendar with an empty roster.
  const { state } = await secretary.call(getGathering, { params: { organisationId: organisationId(), gatheringId: meeting } })
  expect(state).toBe('CANCELLED')
})
