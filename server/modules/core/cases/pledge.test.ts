/** Tests public pledges (公开承诺), entered by a member acting in any post, or by the branch for members without a phone. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { putGroup } from '#contract/directory/groups'
import { getProcedure } from '#contract/core/procedures'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { type Role } from '#contract/roles'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'

const branch = '甲村党支部'
const today = dayOf(new Date())
const yesterday = addDays(today, -1)

let testApp: TestApp
let member: Person
let otherCountyMember: Person

beforeAll(async () => {
  testApp = await createTestApp()
  member = await createMember(branch)
  otherCountyMember = await createMember('丙村党支部')
})
afterAll(() => testApp.close())

async function createMember(home: string): Promise<Person> {
  const [memberId = ''] = await testApp.addMembers(home, 1)
  return testApp.signIn('MEMBER', home, { memberId })
}

const pledgeRequest = (caseId: string, more: object = {}) => ({
  params: { caseId },
  body: { procedure: 'promise', version: 1, answers: { text: '修好村口的路灯', ...more } },
})

/** Grants the member another post and returns a client that acts in it. */
async function withExtraPost(role: Role, nodeId: string): Promise<Person> {
  const id = randomUUID()
  const post = { id, accountId: member.accountId, role, nodeId, from: '2020-01-01', until: null, grantedBy: null }
  await testApp.inside((ctx) => testApp.app.services.identity.putPost(ctx, post))
  return member.as(id)
}

test('a member can make and update a pledge while acting in any post', async () => {
  const groupId = randomUUID()
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
  const body = { name: '第一党小组', leaderId: member.memberId, memberIds: [member.memberId] }
  await secretary.call(putGroup, { params: { organisationId: testApp.node(branch).id, groupId }, body })
  for (const post of [await withExtraPost('GUEST', testApp.node('丙村党支部').id), await withExtraPost('GROUP_LEADER', groupId)]) {
    const caseId = randomUUID()
    expect(await post.call(contract.openMyCase, pledgeRequest(caseId))).toMatchObject({ organisationId: testApp.node(branch).id })
    const follow = { step: 'follow', seen: 1, answers: { note: '灯已买好' } }
    const { entries } = await post.call(contract.moveMyCase, { params: { caseId, entryId: randomUUID() }, body: follow })
    expect(entries).toHaveLength(2)
  }
})

test('a member cannot pledge for a past date, but the branch can record such a pledge afterwards', async () => {
  const refused = await member.refusal(contract.openMyCase, pledgeRequest(randomUUID(), { dueOn: yesterday }))
  expect(refused).toMatchObject({ code: 'INVALID', fields: [{ path: 'body.answers.dueOn' }] })
  expect(refused.detail).toContain('“完成期限”不能早于今天')
  await member.call(contract.openMyCase, pledgeRequest(randomUUID(), { dueOn: today }))
  const recorder = await testApp.signIn('RECORDER', branch)
  const [named] = await testApp.inside((ctx) =>
    ctx.query(sql<{ memberId: string; name: string }>`
    select id as "memberId", name from members.member where id = ${member.memberId}`),
  )
  const { body } = pledgeRequest('', { dueOn: yesterday, member: named })
  await recorder.call(contract.openCase, { params: { organisationId: testApp.node(branch).id, caseId: randomUUID() }, body })
  const { forms } = await member.call(getProcedure, { params: { code: 'promise' } })
  expect(forms['promise']?.['dueOn']).toMatchObject({ notBefore: 'today' })
})

test('a case id is unique across counties, even with concurrent requests', async () => {
  const caseId = randomUUID()
  await member.call(contract.openMyCase, pledgeRequest(caseId))
  expect(await otherCountyMember.refusal(contract.openMyCase, pledgeRequest(caseId))).toMatchObject({ status: 409, code: 'ID_TAKEN' })
  for (let n = 0; n < 5; n += 1) {
    const request = pledgeRequest(randomUUID())
    const answers = await Promise.all([member, otherCountyMember].map((each) => each.ask(contract.openMyCase, request)))
    expect(answers.map(({ status }) => status).toSorted((one, other) => one - other)).toEqual([200, 409])
  }
})
