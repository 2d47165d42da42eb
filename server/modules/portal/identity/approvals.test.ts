/** Two-person approval: the requester can withdraw a request, and a new request on the same subject replaces the pending one. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { decideAgreement, listAgreements, withdrawAgreement } from '#contract/portal/agreements'
import { listNotifications } from '#contract/portal/notifications'
import { putChange } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'

let testApp: TestApp
let town: Person
let county: Person

beforeAll(async () => {
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  county = await testApp.signIn('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())

/** Requests a branch rename, which needs a second approver. */
const requestRename = (shortName: string, documentNo = '甲镇党发〔2026〕32号', branch = '甲村党支部') => {
  const change = { kind: 'RENAME' as const, name: `甲镇${shortName}`, shortName }
  const body = { documentNo, decidedOn: '2026-01-05', effectiveOn: '2026-01-05', change }
  return town.refusal(putChange, { params: { organisationId: testApp.node(branch).id, changeId: randomUUID() }, body })
}

const listPending = async () => (await county.call(listAgreements)).others
const listApprovalNotifications = async () => {
  await testApp.catchUp()
  return (await county.call(listNotifications)).items.filter(({ kind }) => kind === 'identity.toAgree')
}

test('a request with the same document number replaces the first, which can no longer be approved', async () => {
  expect(await requestRename('茶叶合作社党支部')).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  const [first] = await listPending()
  await requestRename('茶叶党支部')
  // If both stayed pending, approving the outdated one would block the correct one.
  expect(await listPending()).toMatchObject([{ about: { zh: expect.stringContaining('茶叶党支部') as string } }])
  expect(await listApprovalNotifications()).toHaveLength(1)
  const decision = { params: { agreementId: first?.id ?? '' }, body: { agreed: true } }
  expect(await county.refusal(decideAgreement, decision)).toMatchObject({ code: 'NOT_FOUND' })
  await requestRename('果蔬党支部', '甲镇党发〔2026〕33号')
  expect(await listPending(), 'each document needs its own approval').toHaveLength(2)
})

test('the requester can withdraw a request until it is decided', async () => {
  const [first, second] = await listPending()
  const withdraw = (id = '') => ({ params: { agreementId: id } })
  expect(await county.refusal(withdrawAgreement, withdraw(first?.id)), 'only the requester can withdraw').toMatchObject({
    code: 'NOT_FOUND',
  })
  await town.call(withdrawAgreement, withdraw(first?.id))
  await town.call(withdrawAgreement, withdraw(first?.id))
  expect(await listPending()).toMatchObject([{ id: second?.id }])
  expect(await listApprovalNotifications(), 'the withdrawn request has no notification').toHaveLength(1)
  await county.call(decideAgreement, { ...withdraw(second?.id), body: { agreed: false, reason: '重名' } })
  expect(await town.refusal(withdrawAgreement, withdraw(second?.id))).toMatchObject({ code: 'NOT_FOUND' })
})

test('one document may cover several changes, and the approver is warned when its number is reused', async () => {
  const number = '甲镇党发〔2026〕34号'
  await requestRename('核桃党支部', number)
  await requestRename('甘蔗党支部', number, '乙村党支部')
  const both = await listPending()
  expect(both).toHaveLength(2)
  for (const { id } of both) {
    const decision = { params: { agreementId: id }, body: { agreed: true } }
    expect(await county.call(decideAgreement, decision)).toMatchObject({ state: 'DONE' })
  }
  await requestRename('板栗党支部', number)
  // The approver must see the warning too, not only the requester.
  expect(await listPending()).toMatchObject([{ about: { zh: expect.stringContaining(`文号${number}已使用`) as string } }])
})
