/** Tests payments of 20 May 2026 that a branch records on 10 June, after the payer has left it. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { transferMember } from '#contract/directory/members'
import { getMyDues, putCollection } from '#contract/membership/dues'
import { changeMemberStatus } from '#modules/directory/members'
import { setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { settleMemberChanges } from '../../../test/drivers/corrections.ts'
import {
  addDuesEntry,
  appointDuesClerks,
  assessDues,
  collectDues,
  fetchDuesLedger,
  grantDuesRelief,
  publishDues,
} from '../../../test/drivers/dues.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { smallTree, type TestOrganisation } from '../../../test/harness/tree.ts'

const [paidOn, leftOn] = ['2026-05-20', '2026-06-05']
const names = Array.from({ length: 16 }, (_, n) => `第${n}党支部`)
let testApp: TestApp
let province: Person

beforeAll(async () => {
  setClock(new Date('2026-06-10T09:00:00+08:00'))
  const branches = names.map((name): TestOrganisation => ({ name, kind: 'BRANCH', above: '甲镇党委', county: '532530' }))
  testApp = await createTestApp([...smallTree, ...branches])
  province = await testApp.signIn('COMMITTEE_ADMIN', '省委')
})
afterAll(() => testApp.close())

/** Sets up a branch with three members who owe 15 yuan a month from April. The first one, the payer, has an account. */
async function createBranch(name = names.pop() ?? '') {
  const branch = testApp.node(name)
  const clerk = await testApp.signIn('BRANCH_SECRETARY', branch, { name: `${name}书记` })
  const ids = await registerMembers(clerk, branch, 3, { branchSince: '2026-04-10' })
  const [payerId = '', otherId = ''] = ids
  const payer = await testApp.signIn('MEMBER', branch, { name: '张建国', memberId: payerId })
  await appointDuesClerks(clerk, branch)
  for (const id of ids) await assessDues(clerk, branch, id, { fen: 300_000, from: '2026-04' })
  const request = ({ on = paidOn, until = '2026-05', fen = 3000, memberId = payerId } = {}) => ({
    params: { organisationId: branch.id, batchId: randomUUID() },
    body: { items: [{ memberId, until, fen }], on },
  })
  const listFormer = async () => (await fetchDuesLedger(clerk, branch)).formerPeople
  return { branch, clerk, ids, payer, payerId, otherId, request, listFormer }
}
type TestBranch = Awaited<ReturnType<typeof createBranch>>

const move = ({ payerId: memberId }: TestBranch, to: TestBranch, since = leftOn) =>
  province.call(transferMember, { params: { organisationId: testApp.node('省委').id, memberId }, body: { branchId: to.branch.id, since } })

async function endMembership({ branch, payerId }: TestBranch, kind: 'DIED' | 'SUSPENDED', on = leftOn) {
  await testApp.inside((ctx) => changeMemberStatus(ctx, testApp.app.services, branch.county, payerId, { kind, on, paper: '决定' }))
  await settleMemberChanges(testApp)
}

const listDuesNotifications = ({ accountId }: Person) =>
  testApp.inside((ctx) => ctx.query(sql`select from platform.notification where account_id = ${accountId} and kind = 'dues.entry'`))
const unpaid = (...months: string[]) => months.map((month) => ({ month, due: 1500, paid: 0 }))

test("a payment rebooked to a member who has died counts once in the year's totals and sends no notification", async () => {
  const [home, control] = [await createBranch(), await createBranch()]
  await control.clerk.call(putCollection, control.request())
  const { branch, clerk, payerId } = home
  const { booked } = await clerk.call(putCollection, home.request({ memberId: home.otherId }))
  await endMembership(home, 'DIED')
  await addDuesEntry(clerk, branch, { kind: 'REVERSAL', entryId: booked[0]?.entryId ?? '', note: '勾错了人' })
  expect(await home.listFormer()).toEqual([
    { memberId: payerId, name: '张建国', lastDay: '2026-06-04', months: unpaid('2026-04', '2026-05', '2026-06') },
  ])
  const request = home.request()
  const first = await clerk.call(putCollection, request)
  expect(first).toMatchObject({ booked: [{ memberId: payerId, fen: 3000 }], passedOver: [] })
  expect(await clerk.call(putCollection, request)).toEqual(first)
  expect((await clerk.call(putCollection, home.request())).booked).toEqual([])
  const totals = async (each: TestBranch) => {
    // A statement withholds its totals unless three members have paid by income.
    await collectDues(each.clerk, each.branch, each.ids.slice(1), { until: '2026-05' })
    await publishDues(each.clerk, each.branch, 2026)
    const { money, publications } = await fetchDuesLedger(each.clerk, each.branch)
    return { money, kinds: publications[0]?.kinds, closing: publications[0]?.closing }
  }
  expect(await totals(home)).toEqual(await totals(control))
  expect(await totals(home)).toMatchObject({ kinds: { DUES: 9000 } })
  expect(await listDuesNotifications(home.payer)).toHaveLength(0)
})

test.each([
  ['within the county', undefined],
  ['to another county', '丙村党支部'],
])('the former branch records the payment of a member who has moved %s', async (_, name) => {
  const [from, to] = [await createBranch(), await createBranch(name)]
  await move(from, to)
  const request = from.request()
  const first = await from.clerk.call(putCollection, request)
  expect([first.booked.length, await from.clerk.call(putCollection, request)]).toEqual([1, first])
  expect(await from.listFormer()).toMatchObject([{ months: unpaid('2026-06') }])
  expect((await (await from.payer.elsewhere(testApp.app)).call(getMyDues)).account).toMatchObject({
    paidUntil: '2026-05',
    entries: [{ on: paidOn, organisationId: from.branch.id }],
  })
  expect(await listDuesNotifications(from.payer)).toHaveLength(1)
  expect(await collectDues(to.clerk, to.branch, [from.payerId])).toMatchObject([{ fen: 1500 }])
})

test("the former branch sees none of the new branch's amounts or collectors, and cannot record months collected there", async () => {
  const [from, to] = [await createBranch(), await createBranch()]
  await move(from, to)
  await assessDues(to.clerk, to.branch, from.payerId, { fen: 432_100, from: '2026-04', reason: '调资' })
  const people = { member: await from.payer.elsewhere(testApp.app), secretary: to.clerk }
  const admin = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  await grantDuesRelief({ ...people, admin }, { branch: to.branch, committee: testApp.node('甲镇党委') }, 1, 777)
  expect(await from.listFormer()).toMatchObject([{ months: unpaid('2026-04', '2026-05', '2026-06') }])
  await collectDues(to.clerk, to.branch, [from.payerId], { until: '2026-04', on: paidOn })
  expect(await from.listFormer()).toMatchObject([{ months: unpaid('2026-05', '2026-06') }])
  const partly = await from.clerk.call(putCollection, from.request())
  expect([partly.booked, partly.passedOver[0]?.why.zh]).toEqual([[], expect.stringContaining('15.00元')])
  await collectDues(to.clerk, to.branch, [from.payerId], { until: '2026-08' })
  const wholly = await from.clerk.call(putCollection, from.request())
  expect([wholly.booked, wholly.passedOver[0]?.why.zh]).toEqual([[], expect.stringContaining('截至2026年5月的党费已交清')])
  expect(JSON.stringify([partly, wholly])).not.toContain(to.branch.name)
  expect(await from.listFormer()).toEqual([])
})

test('a person who did not belong to the branch on the payment day is not on the roster', async () => {
  const [home, other] = [await createBranch(), await createBranch()]
  await endMembership(home, 'SUSPENDED')
  const requests = [
    ...['2026-04-09', leftOn, '2026-06-10'].map((on) => home.request({ on })),
    ...[other.payerId, randomUUID()].map((memberId) => home.request({ memberId })),
  ]
  for (const request of requests) expect((await home.clerk.refusal(putCollection, request)).code).toBe('NOT_ON_ROSTER')
  expect((await home.clerk.call(putCollection, home.request({ on: '2026-06-04' }))).booked).toHaveLength(1)
})

test('a person who was admitted after the payment day is not on the roster', async () => {
  const home = await createBranch()
  const admitted = { stage: 'PROBATIONARY', joinedOn: '2026-05-25', fullMemberOn: null, branchSince: '2026-04-10' } as const
  const [memberId = ''] = await registerMembers(home.clerk, home.branch, 1, admitted)
  await assessDues(home.clerk, home.branch, memberId, { fen: 300_000, from: '2026-05' })
  await endMembership({ ...home, payerId: memberId }, 'DIED')
  expect((await home.clerk.refusal(putCollection, home.request({ memberId, fen: 1500 }))).code).toBe('NOT_ON_ROSTER')
})

test('months after the departure are neither offered nor accepted', async () => {
  const [from, to] = [await createBranch(), await createBranch()]
  await move(from, to, '2026-06-01')
  expect(await from.listFormer()).toMatchObject([{ lastDay: '2026-05-31', months: unpaid('2026-04', '2026-05') }])
  expect((await from.clerk.refusal(putCollection, from.request({ until: '2026-06', fen: 4500 }))).code).toBe('TOO_FAR_AHEAD')
})

// This test must be last because it moves the clock.
test('only the clerk is offered a former member, and only while a payment day can be entered', async () => {
  const home = await createBranch()
  await endMembership(home, 'DIED')
  expect((await fetchDuesLedger(await testApp.signIn('RECORDER', home.branch), home.branch)).formerPeople).toBeUndefined()
  const countOn = async (day: string) => {
    setClock(new Date(`${day}T09:00:00+08:00`))
    return (await fetchDuesLedger(await home.clerk.elsewhere(testApp.app), home.branch)).formerPeople?.length
  }
  expect([await countOn('2026-09-04'), await countOn('2026-09-05')]).toEqual([1, 0])
})
