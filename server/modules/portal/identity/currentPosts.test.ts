/** Listing, granting and ending posts, including attempts to avoid two-person approval by reusing a post id or backdating its end. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listEntries } from '#contract/portal/audit'
import { putStanding } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import { getOrganisation } from '#contract/directory/organisations'
import { endPost, findPlaces, findPostsOf, grantPost, listPosts } from '#contract/portal/posts'
import type { Role } from '#contract/roles'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'

let testApp: TestApp
let securityAdmin: Person
let department: Person
let town: Person

beforeAll(async () => {
  testApp = await createTestApp()
  securityAdmin = await testApp.signIn('SECURITY_ADMIN', '省委', { name: '孙静' })
  department = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王海燕' })
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
})
afterAll(() => testApp.close())

let phoneCounter = 0
const nextPhone = () => `197${String((phoneCounter += 1)).padStart(8, '0')}`

const postAt = (name: string, postId: string = randomUUID()) => ({ params: { organisationId: testApp.node(name).id, postId } })
const body = (phone: string, role: Role, more: { name?: string; until?: string } = {}) => ({
  phone,
  name: more.name ?? '李阿普',
  role,
  from: '2026-01-01',
  until: more.until ?? null,
})

/** Checks whether the user's post still gives access to the organisation. */
const hasAccess = async (person: Person, name: string) =>
  (await person.ask(getOrganisation, { params: { organisationId: testApp.node(name).id } })).status === 200

/** Lists a user's notifications, even if they have no post. */
async function notificationsOf({ headers }: Person): Promise<{ title: string; body: string }[]> {
  const { 'x-post': _post, ...rest } = headers
  const answer = await testApp.app.http.inject({ url: `/api${listNotifications.path}`, headers: rest })
  return answer.json<{ items: { title: { zh: string }; body: { zh: string } }[] }>().items.map((item) => ({
    title: item.title.zh,
    body: item.body.zh,
  }))
}

test("lists an organisation's posts in pages, officers before members", async () => {
  for (const role of ['MEMBER', 'RECORDER', 'MEMBER', 'GUEST', 'BRANCH_SECRETARY'] as const) await testApp.signIn(role, '丙村党支部')
  const above = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')
  const params = { organisationId: testApp.node('丙村党支部').id }
  const seen: { id: string; role: Role }[] = []
  let cursor: string | undefined
  do {
    const { items, next } = await above.call(listPosts, { params, query: { limit: 2, ...(cursor === undefined ? {} : { cursor }) } })
    seen.push(...items)
    cursor = next ?? undefined
  } while (cursor !== undefined)
  expect(new Set(seen.map(({ id }) => id)).size).toBe(5)
  expect(seen.slice(0, 2).map(({ role }) => role)).toEqual(expect.arrayContaining(['RECORDER', 'BRANCH_SECRETARY']))
  expect(await above.refusal(listPosts, { params, query: { cursor: 'office~x' } })).toMatchObject({ status: 400 })
  expect(await town.refusal(listPosts, { params })).toMatchObject({ status: 404 })
})

describe('ending a post', () => {
  test("when a township ends a secretary's post, access stops at once and the secretary is notified", async () => {
    const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    expect(await hasAccess(secretary, '甲村党支部')).toBe(true)
    await town.call(endPost, postAt('甲村党支部', secretary.postId))
    expect(await hasAccess(secretary, '甲村党支部')).toBe(false)
    expect(await notificationsOf(secretary)).toEqual([
      { title: '您不再担任甲村党支部的支部书记', body: expect.stringContaining('周丽萍') as string },
    ])
    expect(await town.refusal(endPost, postAt('甲村党支部', secretary.postId))).toMatchObject({ status: 404 })
  })

  test("a secretary can end a recorder's post, but not another secretary's or a member's", async () => {
    const [secretary, equal] = [
      await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'),
      await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'),
    ]
    const [recorder, member] = [await testApp.signIn('RECORDER', '乙村党支部'), await testApp.signIn('MEMBER', '乙村党支部')]
    const { items } = await secretary.call(listPosts, { params: { organisationId: testApp.node('乙村党支部').id } })
    const may = new Map(items.map(({ id, mayEnd }) => [id, mayEnd]))
    expect([recorder, equal, member].map(({ postId }) => may.get(postId))).toEqual([true, false, false])
    await secretary.call(endPost, postAt('乙村党支部', recorder.postId))
    expect(await hasAccess(recorder, '乙村党支部')).toBe(false)
    expect(await secretary.refusal(endPost, postAt('乙村党支部', equal.postId))).toMatchObject({ status: 403, code: 'ASK_SUPERIOR' })
    expect(await secretary.refusal(endPost, postAt('甲镇党委', town.postId))).toMatchObject({ status: 404 })
  })

  test('ending a 三员 post needs a security administrator and an approver who is not the holder', async () => {
    const auditor = await testApp.signIn('AUDITOR', '甲县委', { name: '吴凯' })
    const holds = async () => (await auditor.ask(listEntries)).status === 200
    const request = postAt('甲县委', auditor.postId)
    expect(await department.refusal(endPost, request)).toMatchObject({ status: 403, code: 'ASK_SUPERIOR' })
    expect(await securityAdmin.refusal(endPost, request)).toMatchObject({
      status: 409,
      code: 'AGREEMENT_NEEDED',
      detail: expect.stringContaining('组织部管理员、审批人或安全管理员') as string,
    })
    expect(await holds()).toBe(true)
    expect((await auditor.call(listAgreements)).others).toEqual([])
    const [pending] = (await department.call(listAgreements)).others
    expect(pending?.about.zh).toBe('吴凯不再担任甲县委的审计管理员。')
    const isAsked = async () => {
      await testApp.catchUp()
      return (await notificationsOf(department)).some(({ title, body: about }) => title.startsWith('待复核') && about === pending?.about.zh)
    }
    expect(await isAsked()).toBe(true)
    await department.call(decideAgreement, { params: { agreementId: pending?.id ?? '' }, body: { agreed: true } })
    expect(await holds()).toBe(false)
    // The approver sees the result, and the request notification is retracted.
    expect((await department.call(listAgreements)).decided[0]).toMatchObject({ id: pending?.id, state: 'DONE' })
    expect(await isAsked()).toBe(false)
    expect(await notificationsOf(auditor)).toEqual([
      { title: '您不再担任甲县委的审计管理员', body: expect.stringContaining('孙静') as string },
    ])
  })
})

describe('granting a post again', () => {
  test('reusing the id for a higher role, or after the post ended, does not avoid approval', async () => {
    const [phone, request] = [nextPhone(), postAt('甲村党支部')]
    await securityAdmin.call(grantPost, { ...request, body: body(phone, 'RECORDER') })
    expect(await securityAdmin.refusal(grantPost, { ...request, body: body(phone, 'ORG_DEPARTMENT') })).toMatchObject({ code: 'ID_TAKEN' })

    const [other, above] = [nextPhone(), postAt('甲镇党委')]
    const give = () => securityAdmin.call(grantPost, { ...above, body: body(other, 'COMMITTEE_ADMIN') })
    await withApproval(department, give)
    await give()
    await department.call(endPost, above)
    await expect(give()).rejects.toThrow('AGREEMENT_NEEDED')
  })

  test('backdating the end of a 三员 post needs approval', async () => {
    const [phone, request] = [nextPhone(), postAt('甲县委')]
    await withApproval(department, () => securityAdmin.call(grantPost, { ...request, body: body(phone, 'AUDITOR') }))
    const ending = { ...request, body: body(phone, 'AUDITOR', { until: '2026-01-02' }) }
    expect(await securityAdmin.refusal(grantPost, ending)).toMatchObject({
      code: 'AGREEMENT_NEEDED',
      detail: expect.stringContaining('2026-01-01至2026-01-02') as string,
    })
  })

  test("the approval request shows the account's name, not the typed name", async () => {
    const phone = nextPhone()
    await securityAdmin.call(grantPost, { ...postAt('甲村党支部'), body: body(phone, 'RECORDER', { name: '李阿普' }) })
    const typed = { ...postAt('甲镇党委'), body: body(phone, 'COMMITTEE_ADMIN', { name: '周丽萍' }) }
    expect((await securityAdmin.refusal(grantPost, typed)).detail).toContain('拟由李阿普（')
  })
})

test('a post given to a member of the branch ends with the membership', async () => {
  const phone = nextPhone()
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const branch = testApp.node('甲村党支部')
  const member = { name: '罗春兰', phone }
  const [memberId = ''] = await registerMembers(secretary, branch, 1, member)
  await securityAdmin.call(grantPost, { ...postAt('甲村党支部'), body: body(phone, 'RECORDER', { name: '罗春兰' }) })
  const posts = async () =>
    (await securityAdmin.call(findPostsOf, { body: { phone } })).items.map(({ role, personName }) => [role, personName])
  expect(await posts()).toEqual([
    ['RECORDER', '罗春兰'],
    ['MEMBER', '罗春兰'],
  ])
  const params = { organisationId: branch.id, memberId }
  const expelled = { stage: 'FULL', membership: 'TERMINATED', reason: '录错了' } as const
  await withApproval(town, () => secretary.call(putStanding, { params, body: expelled }))
  expect(await posts()).toEqual([])
})

describe('the security administrator', () => {
  // The list masks phone numbers, so the administrator cannot copy one from it.
  test('grants a post to a listed holder without typing a name or phone number', async () => {
    const secretary = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    const [memberId = ''] = await registerMembers(secretary, testApp.node('乙村党支部'), 1, { name: '白世志' })
    const member = await testApp.signIn('MEMBER', '乙村党支部', { memberId, name: '白世志' })
    const chosen = { role: 'RECORDER' as const, from: '2026-01-01', until: null, holderOf: member.postId }
    await securityAdmin.call(grantPost, { ...postAt('乙村党支部'), body: chosen })
    const { items } = await securityAdmin.call(listPosts, { params: { organisationId: testApp.node('乙村党支部').id } })
    expect(items.find(({ role }) => role === 'RECORDER')).toMatchObject({ personName: '白世志' })
    expect(await securityAdmin.refusal(grantPost, { ...postAt('乙村党支部'), body: { ...chosen, holderOf: undefined } })).toMatchObject({
      status: 400,
    })
    const local = await testApp.signIn('SECURITY_ADMIN', '乙县委')
    expect(await local.refusal(grantPost, { ...postAt('丙村党支部'), body: chosen })).toMatchObject({ status: 404 })
  })

  test('looks up posts by phone number only in scope, audited, and at most 200 times a day', async () => {
    const phone = nextPhone()
    await securityAdmin.call(grantPost, { ...postAt('丙村党支部'), body: body(phone, 'RECORDER', { name: '马永福' }) })
    const local = await testApp.signIn('SECURITY_ADMIN', '甲县委', { name: '杨小梅' })
    expect(await local.call(findPostsOf, { body: { phone } })).toEqual({ items: [] })
    const answers: number[] = []
    for (let n = 0; n < 200; n += 1) answers.push((await local.ask(findPostsOf, { body: { phone: nextPhone() } })).status)
    expect([answers.filter((status) => status === 200).length, answers.at(-1)]).toEqual([199, 429])
    const auditor = await testApp.signIn('AUDITOR', '省委')
    const query = { operation: 'identity.findPostsOf', person: '杨小梅', limit: 200 }
    expect((await auditor.call(listEntries, { query })).items).toHaveLength(200)
  })

  test('finds subordinate organisations by name', async () => {
    const { items } = await securityAdmin.call(findPlaces, { query: { q: '村党支部' } })
    expect(items.map(({ name }) => name).toSorted()).toEqual(['丙村党支部', '乙村党支部', '甲村党支部'])
  })
})

test('rejects non-branch roles at a branch', async () => {
  for (const role of ['AUDITOR', 'ORG_DEPARTMENT'] as const) {
    const refusal = await securityAdmin.refusal(grantPost, { ...postAt('甲村党支部'), body: body(nextPhone(), role) })
    expect(refusal).toMatchObject({ code: 'INVALID', fields: [{ path: 'body.role' }] })
  }
})
