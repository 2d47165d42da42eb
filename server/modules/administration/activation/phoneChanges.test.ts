import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { activate, issueActivationCodes, type IssuedCodes, listActivationPeople } from '#contract/administration/activation'
import { putMember } from '#contract/directory/members'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { grantPost } from '#contract/portal/posts'
import { listMyTasks } from '#contract/portal/tasks'
import { createSmsGateway } from '#modules/administration/sms'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { importFile } from '../../../test/drivers/importFile.ts'
import { memberBody } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let admin: Person
let committee: Person
let secretary: Person

beforeAll(async () => {
  testApp = await createTestApp(undefined, { sms: (parts) => createSmsGateway(parts, 4000) })
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '杨部长' })
  committee = await testApp.signIn('COMMITTEE_ADMIN', '甲县委', { name: '周委员' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李书记' })
})
afterAll(() => testApp.close())

async function addMember(name: string, phone: string) {
  const params = { organisationId: testApp.node('甲村党支部').id, memberId: randomUUID() }
  const body = memberBody({ name, phone })
  const { version, id } = await secretary.call(putMember, { params, body })
  return { id, body, changeTo: (next: string) => ({ params, body: { ...body, version, phone: next } }) }
}
const signIn = (phone: string, issued: IssuedCodes | undefined) =>
  testApp.stranger.call(activate, {
    body: { phone, code: issued?.slips[0]?.code ?? '', password: 'a long password', deviceId: randomUUID() },
  })
const hasTask = async () => (await admin.call(listMyTasks)).items.some(({ kind }) => kind === 'activation.phoneChanged')
async function approve() {
  const agreementId = (await admin.call(listAgreements)).others[0]?.id ?? ''
  return admin.call(decideAgreement, { params: { agreementId }, body: { agreed: true } })
}

test('the approver of a new sign-in number gets a code that opens the same account', async () => {
  const { id, changeTo } = await addMember('白云芬', '19600000001')
  const { accountId } = await signIn('19600000001', await admin.call(issueActivationCodes, { body: { personIds: [id] } }))
  expect(await committee.refusal(putMember, changeTo('19600000002'))).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect(await signIn('19600000002', (await approve()).activation)).toMatchObject({ accountId })
  expect(await hasTask()).toBe(false)
})

test('an issuer who changes the number of a member without an account gets the code at once', async () => {
  const { changeTo } = await addMember('盘文亮', '19600000003')
  const { activation } = await committee.call(putMember, changeTo('19600000004'))
  expect(await signIn('19600000004', activation)).toMatchObject({ name: '盘文亮' })
})

test('a change by a secretary or an import is a task for the issuers until the codes are issued', async () => {
  const [typed, { body }] = [await addMember('刀正华', '19600000005'), await addMember('普月', '19600000006')]
  expect(await secretary.call(putMember, typed.changeTo('19600000007'))).not.toHaveProperty('activation')
  const file = [
    ['姓名', '身份证号', '手机号'],
    [body.name, body.identityNumber, '19600000008'],
  ]
  await importFile(testApp, admin, { kind: 'roster', into: testApp.node('甲村党支部'), file })
  const { items } = await admin.call(listActivationPeople, { query: { reason: 'PHONE_CHANGED' } })
  expect([items.length, await hasTask()]).toEqual([2, true])
  await admin.call(issueActivationCodes, { body: { personIds: items.map(({ id }) => id) } })
  expect(await hasTask()).toBe(false)
})

const listTitles = async (kind: string) =>
  (await admin.call(listMyTasks)).items.flatMap((task) => (task.kind === kind ? task.title.zh : []))

test('a post granted to a member without an account is a task to link the new account', async () => {
  const holder = { name: '何审批', phone: '19600000009' }
  await addMember(holder.name, holder.phone)
  await testApp.catchUp()
  const security = await testApp.signIn('SECURITY_ADMIN', '省委')
  await security.refusal(grantPost, {
    params: { organisationId: testApp.node('省委').id, postId: randomUUID() },
    body: { ...holder, role: 'APPROVER', from: dayOf(new Date()), until: null },
  })
  await approve()
  await testApp.catchUp()
  expect(await listTitles('activation.link')).toEqual(['党员何审批已有账号，待关联'])
})

test('a returned officer whose unused account is linked again needs a code for the post, not for a new number', async () => {
  const { identity } = testApp.app.services
  const account = { id: randomUUID(), name: '王记录', phone: '19600000010' }
  await testApp.inside((ctx) => identity.ensureAccount(ctx, { ...account, subjectId: null }))
  const { id } = await addMember(account.name, account.phone)
  await testApp.catchUp()
  expect((await listTitles('activation.link')).join()).toContain(account.name)
  await testApp.inside(async (ctx) => {
    await identity.ensureAccount(ctx, { ...account, subjectId: id })
    await identity.putPost(ctx, { accountId: account.id, role: 'RECORDER', nodeId: testApp.node('甲村党支部').id })
  })
  expect(await hasTask()).toBe(false)
  expect((await admin.call(listActivationPeople, { query: { reason: 'HOLDS_POST' } })).items.map((one) => one.id)).toContain(id)
})
