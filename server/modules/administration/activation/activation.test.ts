import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  activate,
  issueActivationCodes,
  linkMemberAccount,
  listActivationPeople,
  listActivationPlaces,
  resetAccount,
} from '#contract/administration/activation'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { me, prove, signIn } from '#contract/portal/identity'
import { putMember } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { memberBody } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let admin: Person
let security: Person
let secretary: Person

beforeAll(async () => {
  testApp = await createTestApp()
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '杨部长' })
  security = await testApp.signIn('SECURITY_ADMIN', '省委', { name: '周安全' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李书记' })
})
afterAll(() => testApp.close())

const password = 'a long password'
let count = 0
const newPhone = () => `196${String((count += 1)).padStart(8, '0')}`

async function addMember(name: string, phone: string | null = newPhone(), more: { identityNumber?: string } = {}) {
  const params = { organisationId: testApp.node('甲村党支部').id, memberId: randomUUID() }
  await secretary.call(putMember, { params, body: memberBody({ name, phone, sharesPhone: true, ...more }) })
  return { id: params.memberId, phone: phone ?? '' }
}

/** A post holder who has never signed in. */
function addHolder(name: string, role: Role, at: string, phone = newPhone()) {
  const { identity } = testApp.app.services
  return testApp.inside(async (ctx) => {
    const id = await identity.ensureAccount(ctx, { id: randomUUID(), name, phone, subjectId: null })
    await identity.putPost(ctx, { accountId: id, role, nodeId: testApp.node(at).id })
    return { id, phone }
  })
}

async function approve() {
  for (const { id } of (await security.call(listAgreements)).others)
    await security.call(decideAgreement, { params: { agreementId: id }, body: { agreed: true } })
}

const issue = async (id: string) => (await admin.call(issueActivationCodes, { body: { personIds: [id] } })).slips[0]?.code ?? ''
const attempt = (phone: string, code: string) => ({
  body: { phone, code, password, deviceId: randomUUID() },
  from: `10.0.0.${(count += 1)}`,
})
const statusOf = async (phone: string, code: string) => (await testApp.stranger.ask(activate, attempt(phone, code))).status
const stateOf = async (q: string) => (await admin.call(listActivationPeople, { query: { q } })).items[0]?.state

test('a branch gets slips for its members, and a slip opens the member’s account once @main', async () => {
  const [{ id, phone }] = [await addMember('龙正华'), await addMember('无手机', null)]
  const body = { placeId: testApp.node('甲村党支部').id }
  const { slips } = await admin.call(issueActivationCodes, { body })
  expect(slips).toEqual([{ name: '龙正华', phoneMasked: '196****0001', placeName: '甲村党支部', code: expect.stringMatching(/^\d{12}$/) }])
  const code = slips[0]?.code ?? ''
  expect((await admin.call(issueActivationCodes, { body })).slips, 'valid codes are left alone').toEqual([])
  expect([await stateOf('龙正华'), await stateOf('无手机'), await stateOf('李书记')]).toEqual(['ISSUED', 'NO_PHONE', 'IN_USE'])
  expect(JSON.stringify(await testApp.inside((ctx) => ctx.query(sql`select c::text from activation.code c`)))).not.toContain(code)

  const first = attempt(phone, code)
  const answer = await testApp.app.http.inject({ method: 'POST', url: '/api/sign-in/activation', payload: first.body })
  expect(answer.json()).toMatchObject({ name: '龙正华', hasPassword: true, member: { memberId: id }, posts: [{ role: 'MEMBER' }] })
  const headers = { cookie: answer.cookies.map(({ name, value }) => `${name}=${value}`).join('; '), 'x-device-id': first.body.deviceId }
  expect((await testApp.app.http.inject({ method: 'POST', url: `/api${prove.path}`, headers, payload: { password } })).statusCode).toBe(200)
  expect(await statusOf(phone, code)).toBe(401)
  expect((await testApp.stranger.ask(signIn, { body: { phone, password, deviceId: randomUUID() } })).status).toBe(200)
  const audit = sql`select operation, actor_name from platform.audit where subject_id = ${id} and operation like 'activation.%' order by operation`
  expect(await testApp.inside((ctx) => ctx.query(audit))).toEqual([
    { operation: 'activation.activate', actorName: '龙正华' },
    { operation: 'activation.issueCodes', actorName: '杨部长' },
  ])
})

test('a code is void after a reissue, after ten wrong tries, and after its last day', async () => {
  const { id, phone } = await addHolder('王记录', 'RECORDER', '乙村党支部')
  const [revoked, guessed] = [await issue(id), await issue(id)]
  for (let n = 0; n < 10; n += 1) expect(await statusOf(phone, revoked)).toBe(401)
  expect([await statusOf(phone, guessed), await stateOf('王记录')]).toEqual([401, 'LAPSED'])
  const expired = await issue(id)
  await testApp.inside((ctx) => ctx.query(sql`update activation.code set expires_at = platform.now() where person_id = ${id}`))
  expect(await statusOf(phone, expired)).toBe(401)
  expect(await statusOf(phone, await issue(id))).toBe(200)
})

test('of two members with one phone and the same ID ending, the code opens the account of the one it was issued for', async () => {
  const { phone } = await addMember('张夫', newPhone(), { identityNumber: '530000190012017779' })
  const wife = await addMember('张妻', phone, { identityNumber: '530000190012287779' })
  expect(await testApp.stranger.call(activate, attempt(phone, await issue(wife.id)))).toMatchObject({ name: '张妻' })
  expect(await stateOf('张夫')).toBe('PHONE_TAKEN')
})

test('a staff account is linked to its holder’s new member record only by two administrators above all its posts', async () => {
  const phone = newPhone()
  const staff = await testApp.signIn('APPROVER', '省委', { name: '何审批', phone })
  const committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const [own, relative] = [await addMember('何审批', phone), await addMember('何家属', phone)]
  const request = { params: { personId: own.id } }
  const tasks = async () => (await admin.call(listMyTasks)).items.filter(({ kind }) => kind === 'activation.link')
  await testApp.catchUp()
  expect(await tasks()).toHaveLength(1)
  expect((await admin.refusal(resetAccount, { ...request, body: { reason: '无法登录' } })).detail).toContain('关联账号')
  expect((await admin.refusal(linkMemberAccount, { params: { personId: relative.id } })).code).toBe('WRONG_STATE')
  expect((await committee.refusal(linkMemberAccount, request)).code).toBe('WRONG_STATE')
  expect((await admin.refusal(linkMemberAccount, request)).code).toBe('AGREEMENT_NEEDED')
  expect([(await staff.call(me)).member, await tasks()]).toEqual([null, []])
  await approve()
  expect([(await staff.call(me)).member?.memberId, await tasks()]).toEqual([own.id, []])
})

test('a code never opens an account in use; after a reset by two people a new code does', async () => {
  const { id, phone } = await addHolder('赵书记', 'BRANCH_SECRETARY', '乙村党支部')
  const old = await issue(id)
  const owner = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部', { phone })
  expect(await statusOf(phone, old)).toBe(401)
  expect(await admin.refusal(issueActivationCodes, { body: { personIds: [id] } })).toMatchObject({ code: 'WRONG_STATE' })
  expect(await admin.refusal(resetAccount, { params: { personId: id }, body: { reason: '忘记密码' } })).toMatchObject({
    code: 'AGREEMENT_NEEDED',
  })
  expect((await owner.ask(me)).status).toBe(200)
  await approve()
  expect([(await owner.ask(me)).status, await statusOf(phone, old)]).toEqual([401, 401])
  expect([await statusOf(phone, await issue(id)), await stateOf('赵书记')]).toEqual([200, 'IN_USE'])
})

test('an administrator’s code needs a second person, who is told when it is used', async () => {
  const { id, phone } = await addHolder('孙副部长', 'ORG_DEPARTMENT', '省委')
  expect((await admin.call(issueActivationCodes, { body: {} })).slips.map(({ name }) => name)).not.toContain('孙副部长')
  expect(await admin.refusal(issueActivationCodes, { body: { personIds: [id] } })).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await approve()
  expect((await admin.call(listActivationPeople)).approved).toMatchObject([{ personIds: [id], validDays: 14 }])
  expect(await statusOf(phone, await issue(id))).toBe(200)
  const notices = (await security.call(listNotifications)).items.map(({ title, body }) => title.zh + body.zh)
  expect(notices).toContain('管理员孙副部长的账号已激活激活码由杨部长发放。请确认是本人激活。')
})

test('a code issued before its holder became an administrator is void', async () => {
  const { id, phone } = await addHolder('钱记录', 'RECORDER', '丙村党支部')
  const code = await issue(id)
  await addHolder('钱记录', 'COMMITTEE_ADMIN', '乙镇党委', phone)
  expect([await statusOf(phone, code), await stateOf('钱记录')]).toEqual([401, 'LAPSED'])
})

test('an issuer reaches only people whose posts all lie in their scope, and a security administrator sees no roster', async () => {
  const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '镇委员' })
  const both = await addHolder('两处任职', 'RECORDER', '甲村党支部')
  await addHolder('两处任职', 'RECORDER', '丙村党支部', both.phone)
  const outside = await addHolder('外镇', 'RECORDER', '丙村党支部')
  const refusal = async (id: string) => (await town.refusal(issueActivationCodes, { body: { personIds: [id] } })).code
  expect([await refusal(both.id), await refusal(outside.id), await refusal(town.accountId)]).toEqual([
    'WRONG_STATE',
    'NOT_FOUND',
    'WRONG_STATE',
  ])
  expect(await town.refusal(listActivationPeople, { query: { placeId: testApp.node('乙镇党委').id } })).toMatchObject({ code: 'NOT_FOUND' })
  expect((await town.call(listActivationPlaces, { query: { q: '村' } })).items).toHaveLength(2)
  await addMember('普通党员')
  expect((await security.call(listActivationPeople, { query: { q: '普通党员' } })).items).toEqual([])
})

test('the list is paged without gaps', async () => {
  const all = (await admin.call(listActivationPeople)).items
  const first = await admin.call(listActivationPeople, { query: { limit: 3 } })
  const rest = await admin.call(listActivationPeople, { query: { cursor: first.next ?? '' } })
  expect([...first.items, ...rest.items]).toEqual(all)
})

test('a person with several posts is listed once, at the first place, with every role', async () => {
  const { id, phone } = await addHolder('身兼三职', 'RECORDER', '甲村党支部')
  await addHolder('身兼三职', 'BRANCH_SECRETARY', '甲村党支部', phone)
  await addHolder('身兼三职', 'COMMITTEE_ADMIN', '甲镇党委', phone)
  const find = async (query: { q?: string; placeId?: string }) =>
    (await admin.call(listActivationPeople, { query })).items.filter((person) => person.id === id)
  const atTown = { roles: ['BRANCH_SECRETARY', 'COMMITTEE_ADMIN', 'RECORDER'], placeName: testApp.node('甲镇党委').name }
  expect(await find({})).toMatchObject([atTown])
  expect(await find({ q: '兼三' })).toMatchObject([atTown])
  expect(await find({ placeId: testApp.node('甲村党支部').id })).toMatchObject([{ roles: ['BRANCH_SECRETARY', 'RECORDER'] }])
})

test('the filter by state gives the people who have that state in the whole list', async () => {
  await addMember('没有手机', null)
  await addMember('号码已用', (await addHolder('号码本人', 'RECORDER', '甲村党支部')).phone)
  await issue((await addMember('已发激活码')).id)
  const all = (await admin.call(listActivationPeople)).items
  expect(all.map(({ state }) => state)).toEqual(expect.arrayContaining(['NO_PHONE', 'PHONE_TAKEN', 'ISSUED', 'IN_USE', 'NOT_ISSUED']))
  for (const [state, people] of Map.groupBy(all, (person) => person.state))
    expect((await admin.call(listActivationPeople, { query: { state } })).items, state).toEqual(people)
})
