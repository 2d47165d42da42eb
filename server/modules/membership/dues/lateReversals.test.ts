/** Tests a payment of December 2026 whose reversal in January 2027 was stored by an earlier release. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { confirmRecord, listFindings } from '#contract/data/quality'
import { recountReversal } from '#contract/membership/dues'
import { setClock, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { addDuesEntry, appointDuesClerks, assessDues, collectDues, fetchDuesLedger, publishDues } from '../../../test/drivers/dues.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { lockYear } from '../../../test/drivers/statistics.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp

beforeAll(async () => {
  setClock(new Date('2027-01-10T12:00:00+08:00'))
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

/** Five members pay 10 yuan each, and two payments are reversed: one as by an earlier release, and one as today. */
async function createLedger(name: string) {
  const branch = testApp.node(name)
  const clerk = await testApp.signIn('BRANCH_SECRETARY', branch)
  const ids = await registerMembers(clerk, branch, 5, { branchSince: '2020-01-01' })
  await appointDuesClerks(clerk, branch)
  for (const id of ids) await assessDues(clerk, branch, id, { fen: 200_000, from: '2026-12' })
  const [first, second] = await collectDues(clerk, branch, ids, { until: '2026-12', on: '2026-12-20' })
  const reverse = (entryId = '') => addDuesEntry(clerk, branch, { kind: 'REVERSAL', entryId, note: '记错人' })
  const [old] = [await reverse(first?.entryId), await reverse(second?.entryId)]
  await testApp.inside((ctx) => ctx.query(sql`update dues.entry set counted_on = null where id = ${old.id}`))
  await runJobToEnd(testApp.app, 'quality.checkAll')
  async function listOpenFindings() {
    await testApp.catchUp()
    return (await clerk.call(listFindings, { params: { organisationId: branch.id }, query: { rule: 'dues.lateReversal' } })).items
  }
  const listOffered = async () => (await fetchDuesLedger(clerk, branch)).lateReversals
  const request = { params: { organisationId: branch.id, entryId: old.id } }
  return { branch, clerk, old, paymentId: first?.entryId ?? '', request, listOpenFindings, listOffered }
}

test('an old reversal across New Year is a finding until the clerk counts it in the year of its payment', async () => {
  const { branch, clerk, old, paymentId, request, listOpenFindings, listOffered } = await createLedger('甲村党支部')
  await addDuesEntry(clerk, branch, { kind: 'REMITTED', fen: 3000 })
  const readIncome = async () => [(await publishDues(clerk, branch, 2026)).kinds.DUES, (await publishDues(clerk, branch, 2027)).kinds.DUES]
  expect(await readIncome()).toEqual([4000, -1000])
  expect(await listOpenFindings()).toMatchObject([{ name: `冲销记录${old.number}`, href: `/o/${branch.id}/dues?part=money` }])
  expect(await listOffered()).toMatchObject([{ id: old.id, on: '2027-01-10', paidOn: '2026-12-20', fen: -1000 }])
  expect((await (await testApp.signIn('RECORDER', branch)).refusal(recountReversal, request)).code).toBe('NOT_THE_CLERK')
  expect((await clerk.refusal(recountReversal, { params: { ...request.params, entryId: paymentId } })).code).toBe('WRONG_STATE')

  await clerk.call(recountReversal, request)
  await clerk.call(recountReversal, request)
  expect(await readIncome()).toEqual([3000, 0])
  expect([await listOpenFindings(), await listOffered()]).toEqual([[], undefined])
})

test('an old reversal stays as it is once the year of its payment is locked', async () => {
  const { branch, clerk, request, listOpenFindings, listOffered } = await createLedger('乙村党支部')
  await lockYear(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), branch, 2026)
  expect([await listOpenFindings(), await listOffered()]).toEqual([[], undefined])
  expect((await clerk.refusal(recountReversal, request)).code).toBe('WRONG_STATE')
})

test('an old reversal that is confirmed as correct is no longer offered for repair', async () => {
  const { branch, clerk, listOpenFindings, listOffered } = await createLedger('丙村党支部')
  const [finding] = await listOpenFindings()
  await clerk.call(confirmRecord, { params: { organisationId: branch.id, findingId: finding?.id ?? '' }, body: { reason: '1月已退款' } })
  expect(await listOffered()).toBeUndefined()
})
