/** Registering a branch secretary by document creates a prefilled request for the post. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { putMember, revealIdentity } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import { endPost, grantPost, handOverPost, listPosts, putOffice } from '#contract/portal/posts'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { memberBody } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let town: Person
let securityAdmin: Person
let department: Person
const today = dayOf(new Date())

beforeAll(async () => {
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
  securityAdmin = await testApp.signIn('SECURITY_ADMIN', '省委', { name: '孙静' })
  department = await testApp.signIn('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())

const branch = () => ({ organisationId: testApp.node('甲村党支部').id })

async function register(name: string, phone: string | null): Promise<string> {
  const memberId = randomUUID()
  await town.call(putMember, { params: { ...branch(), memberId }, body: memberBody({ name, phone, sharesPhone: true }) })
  return memberId
}

/** Registers a member as secretary, with a seat that began 100 days ago. @param on the day the document takes effect */
const registerSecretary = (memberId: string, on = today) =>
  town.call(putChange, {
    params: { ...branch(), changeId: randomUUID() },
    body: {
      documentNo: '甲党发〔2026〕33号',
      decidedOn: on,
      effectiveOn: on,
      change: {
        kind: 'TERM',
        term: {
          seq: 1,
          startOn: addDays(today, -100),
          nominalEndOn: addMonths(today, 60),
          extendedTo: null,
          seats: [{ role: '书记', memberId, name: '-', from: addDays(today, -100), until: null, source: 'ELECTED' }],
        },
      },
    },
  })

const notificationTitles = async (person: Person) => {
  await testApp.catchUp()
  return (await person.call(listNotifications)).items.map(({ title }) => title.zh)
}
const secretaryWithoutPost = async () => (await town.call(listPosts, { params: branch() })).secretary
const secretaries = async () =>
  (await town.call(listPosts, { params: branch() })).items
    .filter(({ role }) => role === 'BRANCH_SECRETARY')
    .map(({ personName }) => personName)

test("registering a secretary requests the post; approval grants it and ends the predecessor's post", async () => {
  const [before, next] = [await register('项敏雪', '19700000101'), await register('白世志', '19700000102')]
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId: next, name: '白世志' })
  const former = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { memberId: before, name: '项敏雪' })
  await registerSecretary(before, addDays(today, -100))
  await registerSecretary(next)

  expect(await secretaryWithoutPost()).toEqual({ memberId: next, name: '白世志', asked: true })
  expect(await notificationTitles(member)).toContain('您已登记为甲村党支部书记')
  expect(await notificationTitles(securityAdmin)).toContain('待复核：周丽萍提交的申请')
  // Only the security administrator can approve this request.
  expect((await department.call(listAgreements)).others).toEqual([])
  const [pending] = (await securityAdmin.call(listAgreements)).others
  expect(pending?.about.zh).toMatch(/^授予白世志（199\*{4}\d{4}）甲村党支部的支部书记岗位.*项敏雪的支部书记岗位同时终止。.*向本人核实。$/)
  expect(await secretaries()).toEqual(['项敏雪'])

  await securityAdmin.call(decideAgreement, { params: { agreementId: pending?.id ?? '' }, body: { agreed: true } })
  expect(await secretaries()).toEqual(['白世志'])
  expect(await secretaryWithoutPost()).toBeNull()
  expect(await notificationTitles(member)).toContain('您已担任甲村党支部的支部书记')
  expect((await former.ask(listPosts, { params: branch() })).status).not.toBe(200)
  expect(await notificationTitles(securityAdmin)).toEqual([])
  // The predecessor must stay in the history of the term.
  const { term } = await town.call(getOrganisation, { params: branch(), query: { asOf: addDays(today, -1) } })
  expect(term?.seats).toMatchObject([{ name: '项敏雪', role: '书记' }])
})

test('the superior has a notification for as long as a branch has no secretary', async () => {
  const at = testApp.node('乙村党支部')
  const params = { organisationId: at.id }
  await testApp.signIn('BRANCH_SECRETARY', at, { name: '陈国安' })
  const [post] = (await town.call(listPosts, { params })).items
  await town.call(endPost, { params: { ...params, postId: post?.id ?? '' } })
  expect(await notificationTitles(town)).toContain('乙村党支部书记岗位空缺')
  const body = { name: '周梅红', phone: '19700000109', role: 'BRANCH_SECRETARY' as const, from: today, until: null }
  await securityAdmin.call(grantPost, { params: { ...params, postId: randomUUID() }, body })
  expect(await notificationTitles(town)).not.toContain('乙村党支部书记岗位空缺')
})

test('a member without a phone number can be registered as secretary, but the post fails with PHONE_NEEDED', async () => {
  const memberId = await register('马永福', null)
  await registerSecretary(memberId)
  expect(await secretaryWithoutPost()).toEqual({ memberId, name: '马永福', asked: false })
  const request = { params: { ...branch(), memberId } }
  expect(await town.refusal(putOffice, request)).toMatchObject({
    code: 'PHONE_NEEDED',
    detail: expect.stringContaining('手机号') as string,
  })
  expect(await town.refusal(putOffice, { params: { ...branch(), memberId: randomUUID() } })).toMatchObject({ status: 404 })
  // Adding the number needs approval. Otherwise a secretary could enter their own second number and confirm their own records.
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const { identityNumber } = await secretary.call(revealIdentity, { params: { ...branch(), memberId }, purpose: '核对' })
  const body = memberBody({ name: '马永福', identityNumber, phone: '19700000108', version: 1 })
  expect(await secretary.refusal(putMember, { params: { ...branch(), memberId }, body })).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  // A number in a member record must not link an existing account to that member.
  const { identity } = testApp.app.services
  const clerk = { id: randomUUID(), name: '张会计', phone: '19900000777', subjectId: null }
  await testApp.inside((ctx) => identity.ensureAccount(ctx, clerk))
  const other = await register('马永寿', clerk.phone)
  await registerSecretary(other)
  expect(await town.refusal(putOffice, { params: { ...branch(), memberId: other } })).toMatchObject({ code: 'PHONE_NEEDED' })
  const [account] = await testApp.inside((ctx) =>
    ctx.query(sql<{ of: string | null }>`select subject_id as of from platform.account where id = ${clerk.id}`),
  )
  expect(account).toEqual({ of: null })
})

test('an account created for an officer also gets a MEMBER post', async () => {
  const posts = (memberId: string) =>
    testApp.inside((ctx) =>
      ctx.query(sql<{ role: string }>`
        select p.role from platform.post p join platform.account a on a.id = p.account_id where a.subject_id = ${memberId} order by p.role`),
    )
  const elected = await register('龙正华', '19700000111')
  await registerSecretary(elected)
  expect(await posts(elected)).toEqual([{ role: 'MEMBER' }])
  const given = await register('刀玉香', '19700000112')
  const body = { name: '刀玉香', phone: '19700000112', role: 'RECORDER' as const, from: today, until: null }
  await securityAdmin.call(grantPost, { params: { ...branch(), postId: randomUUID() }, body })
  expect(await posts(given)).toEqual([{ role: 'MEMBER' }, { role: 'RECORDER' }])
})

const recorderGrant = (name: string, phone: string) => ({
  params: { ...branch(), postId: randomUUID() },
  body: { name, phone, role: 'RECORDER' as const, from: today, until: null },
})

test('a post for a member is refused if another member signs in with their number', async () => {
  const phone = '19700000191'
  const husband = await register('罗有福', phone)
  await register('李秀珍', phone)
  await testApp.signIn('MEMBER', '甲村党支部', { memberId: husband, name: '罗有福', phone })
  expect(await securityAdmin.refusal(grantPost, recorderGrant('李秀珍', phone))).toMatchObject({ fields: [{ path: 'body.phone' }] })
  expect((await securityAdmin.call(grantPost, recorderGrant('罗有福', phone))).role).toBe('RECORDER')
})

test('a post that links a member to an account with another name needs an approval that shows both names', async () => {
  const phone = '19700000192'
  await register('邓桂英', phone)
  await testApp.signIn('GUEST', '乙村党支部', { name: '邓小军', phone })
  const refusal = await securityAdmin.refusal(grantPost, recorderGrant('邓桂英', phone))
  expect(refusal.code).toBe('AGREEMENT_NEEDED')
  expect(refusal.detail).toContain('拟由邓小军（197****0192，该账号将关联党员邓桂英）')
})

test('a place lists only the roles that can be granted there', async () => {
  const rolesAt = async (name: string) =>
    (await securityAdmin.call(listPosts, { params: { organisationId: testApp.node(name).id } })).grantableRoles
  expect((await rolesAt('甲村党支部')).toSorted()).toEqual(['BRANCH_SECRETARY', 'GROUP_LEADER', 'GUEST', 'MEMBER', 'RECORDER'])
  expect(await rolesAt('甲县委')).toContain('REVIEWER')
  expect(await rolesAt('甲县委')).not.toContain('CASE_OFFICER')
})

test('with `checkName`, a mistyped number does not appoint its owner', async () => {
  const phone = '19700000193'
  await testApp.signIn('MEMBER', '甲村党支部', { memberId: await register('孙有才', phone), name: '孙有才', phone })
  const { params, body } = recorderGrant('周小梅', phone)
  const refusal = await securityAdmin.refusal(grantPost, { params, body: { ...body, checkName: true } })
  expect(refusal).toMatchObject({ fields: [{ path: 'body.name', message: expect.stringContaining('孙有才') }] })
})

test('a request that does not match the roster neither creates nor links an account before its approval', async () => {
  const phone = '19700000194'
  expect((await securityAdmin.refusal(grantPost, recorderGrant('黄海滔', phone))).code).toBe('AGREEMENT_NEEDED')
  expect.soft(await testApp.inside((ctx) => testApp.app.services.identity.findAccount(ctx, phone))).toBeUndefined()
  expect((await securityAdmin.refusal(grantPost, recorderGrant('邓桂英', '19700000192'))).code).toBe('AGREEMENT_NEEDED')
})

test('with `checkName`, the number of a member without an account cannot go to another name', async () => {
  await register('吴长江', '19700000195')
  const { params, body } = recorderGrant('周立新', '19700000195')
  expect((await securityAdmin.refusal(grantPost, { params, body: { ...body, checkName: true } })).code).toBe('INVALID')
})

test('a person who gets an account after the request still cannot approve their own post', async () => {
  const person = { name: '韩新任', phone: '19700000196' }
  await securityAdmin.refusal(grantPost, recorderGrant(person.name, person.phone))
  const { others } = await department.call(listAgreements)
  const params = { agreementId: others.find(({ about }) => about.zh.includes(person.name))?.id ?? '' }
  const grantee = await testApp.signIn('ORG_DEPARTMENT', '省委', person)
  expect((await grantee.refusal(decideAgreement, { params, body: { agreed: true } })).code).toBe('SAME_PERSON')
  expect((await department.call(decideAgreement, { params, body: { agreed: true } })).state).toBe('DONE')
})

test('an administrator cannot approve a post for their own member record under a second number', async () => {
  const phone = '19700000197'
  await register('马两号', phone)
  const own = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '马两号' })
  const { postId } = await testApp.signIn('RECORDER', '甲村党支部')
  const request = { params: { ...branch(), postId }, body: { name: '马两号', phone } }
  expect((await securityAdmin.refusal(handOverPost, request)).code).toBe('AGREEMENT_NEEDED')
  const isAsked = async (person: Person) => (await person.call(listAgreements)).others.some(({ about }) => about.zh.includes('马两号'))
  expect([await isAsked(own), await isAsked(department)]).toEqual([false, true])
})

test('an unused account takes the corrected name once its post has ended', async () => {
  const grantTo = (name: string) => {
    const { params, body } = recorderGrant(name, '19700000198')
    return { params, body: { ...body, checkName: true } }
  }
  const [mistyped, corrected] = [grantTo('卫晓东'), grantTo('卫小东')]
  await withApproval(department, () => securityAdmin.call(grantPost, mistyped))
  expect((await securityAdmin.refusal(grantPost, corrected)).code).toBe('INVALID')
  await securityAdmin.call(endPost, { params: mistyped.params })
  await withApproval(department, () => securityAdmin.call(grantPost, corrected))
  expect((await town.call(listPosts, { params: branch() })).items.map(({ personName }) => personName)).toContain('卫小东')
})
