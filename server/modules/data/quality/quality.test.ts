import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { confirmRecord, getQualitySummary, listFindings } from '#contract/data/quality'
import { putMember } from '#contract/directory/members'
import { putRegistration } from '#contract/party-life/floating'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { departureBody } from '../../../test/drivers/floating.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let secretary: Person
let township: Person

beforeAll(async () => {
  setClock(new Date('2026-05-20T10:00:00+08:00'))
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  township = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
})
afterAll(() => testApp.close())

/** Registers a member whose record is complete, apart from the overrides. @returns a function that corrects it */
async function register(branch: string, overrides: Parameters<typeof memberBody>[0]) {
  const params = { organisationId: testApp.node(branch).id, memberId: randomUUID() }
  const body = memberBody({ address: '一组', landline: '0873-5221234', ...overrides })
  const { version } = await township.call(putMember, { params, body })
  return (changes: Parameters<typeof memberBody>[0]) => township.call(putMember, { params, body: { ...body, ...changes, version } })
}

async function findings(state: 'OPEN' | 'FIXED' | 'CONFIRMED' = 'OPEN') {
  await testApp.catchUp()
  return (await township.call(listFindings, { params: { organisationId: testApp.node('甲镇党委').id }, query: { state } })).items
}
const open = async () => (await findings()).map(({ rule, name }) => `${rule} ${name}`).toSorted()
const tasksOf = async (person: Person) =>
  (await person.call(listMyTasks)).items.flatMap(({ kind, title }) => (kind === 'quality.findings' ? [title.zh] : []))

test('a complete record has no finding', async () => {
  await register('甲村党支部', { name: '完整人' })
  expect(await open()).toEqual([])
})

test('a branch’s findings are one task, which ends when the records are corrected @main', async () => {
  const fixes = [
    await register('甲村党支部', { name: '缺项人', landline: '' }),
    await register('甲村党支部', { name: '早入党', joinedOn: '1996-07-01' }),
  ]
  expect(await open()).toEqual(['members.joinedAsMinor 早入党', 'members.noContact 缺项人'])
  expect([await tasksOf(secretary), await tasksOf(township)]).toEqual([['核实整改 2 条数据问题'], []])
  await fixes[0]?.({ landline: '0873-5221000' })
  const approver = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  await expect(fixes[1]?.({ joinedOn: '1999-07-01', reason: '录入有误' })).rejects.toThrow('AGREEMENT_NEEDED')
  for (const { id } of (await approver.call(listAgreements)).others)
    await approver.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
  expect([await open(), await tasksOf(secretary)]).toEqual([[], []])
  expect((await findings('FIXED')).map(({ name, closedOn }) => [name, closedOn])).toEqual([
    ['', '2026-05-20'],
    ['', '2026-05-20'],
  ])
})

test('a duplicate is found in both branches, the committee stands in for a missing secretary, and one correction closes both', async () => {
  await register('甲村党支部', { name: '重名人' })
  const correct = await register('乙村党支部', { name: '重名人' })
  await runJobToEnd(testApp.app, 'quality.checkAll')
  expect(await open()).toEqual(['members.sameNameAndBirthday 重名人', 'members.sameNameAndBirthday 重名人'])
  expect([await tasksOf(secretary), await tasksOf(township)]).toEqual([['核实整改 1 条数据问题'], ['核实整改 1 条数据问题']])
  await correct({ bornOn: '1981-02-02' })
  expect(await open()).toEqual([])
})

test('time alone makes a record stale, and a confirmed record is not reported again', async () => {
  await register('甲村党支部', { name: '百岁人', bornOn: '1925-05-22' })
  expect(await open()).toEqual([])
  setClock(new Date('2026-05-23T04:00:00+08:00'))
  await runJobToEnd(testApp.app, 'quality.checkAll')
  const [finding] = await findings()
  const params = { organisationId: testApp.node('甲村党支部').id, findingId: finding?.id ?? '' }
  expect(finding).toMatchObject({ rule: 'members.overHundred', href: expect.stringContaining('/members?member=') as string })
  await secretary.call(confirmRecord, { params, body: { reason: '已上门核实，健在' } })
  await runJobToEnd(testApp.app, 'quality.checkAll')
  expect([await open(), await findings('CONFIRMED')]).toMatchObject([[], [{ name: '百岁人', reason: '已上门核实，健在' }]])
  await secretary.call(confirmRecord, { params, body: { reason: null } })
  const { items } = await township.call(getQualitySummary, { params: { organisationId: testApp.node('甲镇党委').id } })
  expect(items.filter((rule) => rule.open > 0).map(({ key }) => key)).toEqual(['members.overHundred'])
})

test('another branch sees none of the findings, and reading them is audited', async () => {
  const neighbour = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect((await neighbour.call(listFindings, { params: { organisationId: testApp.node('乙村党支部').id }, query: {} })).items).toEqual([])
  expect(
    await testApp.inside((ctx) =>
      ctx.query(sql`select from platform.audit where operation = 'quality.listFindings' and account_id = ${neighbour.accountId}`),
    ),
  ).toHaveLength(1)
})

test('a date before birth or joining, or a departure years ahead, is stored and reported', async () => {
  const before = await open()
  await register('甲村党支部', { name: '生前入', branchSince: '1970-01-01' })
  await register('甲村党支部', { name: '党前入', branchSince: '1995-01-01' })
  await register('甲村党支部', { name: '党前失', contact: 'LOST_CONTACT', lostContactSince: '1995-01-01' })
  const organisationId = testApp.node('甲村党支部').id
  for (const [name, outOn] of [
    ['远期出', '2062-01-01'],
    ['近期出', '2026-08-01'],
  ] as const) {
    const memberId = randomUUID()
    await secretary.call(putMember, {
      params: { organisationId, memberId },
      body: memberBody({ name, address: '一组', landline: '0873-5221234' }),
    })
    await secretary.call(putRegistration, {
      params: { organisationId, registrationId: randomUUID() },
      body: departureBody(memberId, { outOn }),
    })
  }
  expect((await open()).filter((finding) => !before.includes(finding))).toEqual([
    'floating.distantDeparture 远期出',
    'members.inBranchBeforeJoining 党前入',
    'members.inBranchBeforeJoining 生前入',
    'members.lostBeforeJoining 党前失',
  ])
})
