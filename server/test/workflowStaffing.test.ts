/** A county with two administrators and no SMS: no workflow waits in silence, and the county cannot lock itself out. */
import { randomUUID } from 'node:crypto'
import { afterEach, beforeEach, expect, test } from 'vitest'
import {
  activate,
  issueActivationCodes,
  type IssuedCodes,
  linkMemberAccount,
  listActivationPeople,
} from '#contract/administration/activation'
import { getChecklist } from '#contract/administration/setup'
import { getCase, takeStep } from '#contract/core/cases'
import { putMember } from '#contract/directory/members'
import { getOrganisation, putChange } from '#contract/directory/organisations'
import { putEntry } from '#contract/membership/dues'
import { putDraft, recallArticle, submitDraft } from '#contract/media/newsEditing'
import { getGathering } from '#contract/party-life/meetings'
import { putRecord } from '#contract/party-life/record'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { listNotifications } from '#contract/portal/notifications'
import { endPost, grantPost, handOverPost, listPosts } from '#contract/portal/posts'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { createSmsGateway } from '#modules/administration/sms'
import { requestStaffingCheck } from '#modules/core/staffing'
import { changeMemberStatus } from '#modules/directory/members'
import { onBehalfOf, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { nextApplicantIdentityNumber } from './drivers/admission.ts'
import { withApproval } from './drivers/approvals.ts'
import { beginThemeDay } from './drivers/gathering.ts'
import { importFile, previewFile } from './drivers/importFile.ts'
import { memberBody } from './drivers/membership.ts'
import { articleContent } from './drivers/news.ts'
import { handOver, listMissingPosts } from './drivers/staffing.ts'
import { walkEveryProcedure } from './drivers/walkProcedures.ts'
import { runJobToEnd, runQueuedJobs } from './harness/passTime.ts'

let testApp: TestApp, admin: Person, security: Person, organisationId: string
const today = dayOf(new Date())
const adminPhone = '19900000601'
const successor = { name: '何接任', phone: '19900000602' }

beforeEach(async () => {
  testApp = await createTestApp(
    [
      { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '430121' },
      { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county: '430121' },
      { name: '村支部', kind: 'BRANCH', above: '镇党委', county: '430121' },
    ],
    { sms: (parts) => createSmsGateway(parts, 4000) },
  )
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委', { name: '周组织', phone: adminPhone })
  security = await testApp.signIn('SECURITY_ADMIN', '县委', { name: '孙安全' })
  organisationId = testApp.node('县委').id
})
afterEach(() => testApp.close())

const appoint = (role: Role, name: string, at = '县委') => testApp.signIn(role, at, { name })
const postOf = ({ postId }: Person, at = '县委') => ({ organisationId: testApp.node(at).id, postId })
const expire = ({ postId }: Person) => testApp.inside((ctx) => testApp.app.services.identity.endPost(ctx, postId))
const recheck = () => runJobToEnd(testApp.app, 'staffing.recheck')
const taskKinds = async (person: Person) => (await person.call(listMyTasks)).items.map(({ kind }) => kind)
const noticeKinds = async (person: Person) => (await person.call(listNotifications)).items.map(({ kind }) => kind)

async function submitArticle(author = admin, at = organisationId) {
  const params = { organisationId: at, articleId: randomUUID() }
  const { version } = await author.call(putDraft, { params, body: { version: 0, content: articleContent() } })
  return author.call(submitDraft, { params, body: { version } })
}

async function writeMinutes() {
  const branch = testApp.node('村支部')
  const [hostId = ''] = await testApp.addMembers(branch, 3)
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() - 1 where node_id = ${branch.id}`))
  const secretary = await appoint('BRANCH_SECRETARY', '李书记', '村支部')
  const { params } = await beginThemeDay(secretary, branch)
  const { version, actualStart } = await secretary.call(getGathering, { params })
  const body = { actualStart: actualStart ?? '', actualEnd: new Date().toISOString(), hostId, agenda: [], minutes: '学习。', version }
  return secretary.call(putRecord, { params, body })
}

test('every registered workflow either can be finished in that county or says which post is missing', { timeout: 120_000 }, async () => {
  const walks = await walkEveryProcedure(testApp, testApp.node('村支部'))
  expect(walks.length).toBeGreaterThan(40)
  expect(walks.flatMap(({ silentSteps }) => silentSteps)).toEqual([])
  expect(walks.filter(({ isFinished }) => !isFinished).map(({ code }) => code)).toEqual([])
  // The county's administrator takes the first review here, so the final one needs an approver.
  expect(walks.find(({ code }) => code === 'article')?.appointed).toEqual(['县委 REVIEWER', '县委 REVIEWER', '县委 APPROVER'])
})

test('an article names the posts for all its reviews, and the appointed people get the work @main:staffing', async () => {
  const { id: caseId, notice } = await submitArticle()
  expect(notice?.zh).toContain('县委缺少2名内容审核员，县委缺少1名审批人')
  for (const person of [admin, security]) expect(await listMissingPosts(person)).toEqual(['县委缺少1名审批人', '县委缺少2名内容审核员'])
  expect(JSON.stringify(await security.call(listMyTasks))).not.toMatch(new RegExp(`${caseId}|汛期|周组织`))
  const [first, final] = [await appoint('REVIEWER', '钱初审'), await appoint('APPROVER', '吴终审')]
  expect((await admin.call(getCase, { params: { organisationId, caseId } })).notice?.zh).toContain('县委缺少1名内容审核员，相关')
  const second = await appoint('REVIEWER', '郑复审')
  expect(await listMissingPosts(security)).toEqual([])
  for (const [step, person] of Object.entries({ first, second, final })) {
    expect(await taskKinds(person)).toContain('cases.handle')
    const { entries } = await person.call(getCase, { params: { organisationId, caseId } })
    const body = { step, answers: { verdict: 'PASS' }, seen: entries.length }
    expect((await person.call(takeStep, { params: { organisationId, caseId, entryId: randomUUID() }, body })).notice).toBeUndefined()
  }
})

test('a branch’s article names the posts at the county, where it waits', async () => {
  const { notice } = await submitArticle(await appoint('BRANCH_SECRETARY', '李书记', '村支部'), testApp.node('村支部').id)
  expect(notice?.zh).toMatch(/^县委缺少2名内容审核员，相关/)
  for (const name of ['钱初审', '郑复审']) await appoint('REVIEWER', name)
  expect(await listMissingPosts(security)).toEqual([])
})

test('the task arises when a post for a later step ends, and ends with the case', async () => {
  const [, second] = [await appoint('REVIEWER', '钱初审'), await appoint('REVIEWER', '郑复审'), await appoint('APPROVER', '吴终审')]
  const { id: articleId, notice } = await submitArticle()
  expect(notice).toBeUndefined()
  await security.call(endPost, { params: postOf(second) })
  await runQueuedJobs(testApp.app, 'staffing.recheck')
  expect(await listMissingPosts(security)).toEqual(['县委缺少1名内容审核员'])
  await admin.call(recallArticle, { params: { organisationId, articleId }, body: { reason: '不再发布', again: false } })
  expect(await listMissingPosts(security)).toEqual([])
})

test('a step passes to the superior when its only reviewer’s post expires', async () => {
  const reviewer = await appoint('REVIEWER', '钱初审', '镇党委')
  await submitArticle(await appoint('COMMITTEE_ADMIN', '王镇长', '镇党委'), testApp.node('镇党委').id)
  expect(await taskKinds(admin)).not.toContain('cases.handle')
  await expire(reviewer)
  await recheck()
  expect(await taskKinds(admin)).toContain('cases.handle')
})

test('a step that went to a superior for lack of staff returns when its own organisation has a person', async () => {
  const file = [
    ['姓名', '身份证号', '所在党支部', '申请入党时间'],
    ['吕申请', nextApplicantIdentityNumber('1996-02-03'), '村支部', today],
  ]
  await importFile(testApp, admin, { kind: 'candidates', into: testApp.node('县委'), file })
  await recheck()
  expect(await taskKinds(admin)).toContain('cases.handle')
  const secretary = await appoint('BRANCH_SECRETARY', '李书记', '村支部')
  await testApp.inside((ctx) => requestStaffingCheck(ctx, testApp.node('县委')))
  await runQueuedJobs(testApp.app, 'staffing.recheck')
  expect(await taskKinds(secretary)).toContain('cases.handle')
  expect(await taskKinds(admin)).not.toContain('cases.handle')
})

test.each(['APPROVER', 'ORG_DEPARTMENT'] as const)('%s approves the county’s opening dues balance', async (role) => {
  const approver = await appoint(role, '吴复核')
  const body = { kind: 'CARRIED', fen: 120_000, note: '原账簿' } as const
  const input = { params: { organisationId, entryId: randomUUID() }, body }
  expect(await admin.refusal(putEntry, input)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await withApproval(approver, () => admin.call(putEntry, input))
})

test('the top committee registers its own term and leaders', async () => {
  const [memberId = ''] = await testApp.addMembers('村支部', 1)
  const seat = { role: '书记', memberId, name: '王书记', from: today, until: null, source: 'ELECTED' } as const
  const term = { seq: 1, startOn: today, nominalEndOn: addDays(today, 1800), extendedTo: null, seats: [seat] }
  const body = { documentNo: '市委1号', decidedOn: today, effectiveOn: today, note: '', change: { kind: 'TERM' as const, term } }
  await admin.call(putChange, { params: { organisationId, changeId: randomUUID() }, body })
  expect((await admin.call(getOrganisation, { params: { organisationId } })).term?.seats).toMatchObject([{ role: '书记' }])
})

test('an approval and a post batch without a second person name the post, and reach a new approver', async () => {
  await expire(admin)
  const body = { ...successor, role: 'AUDITOR', from: today, until: null } as const
  expect(await security.refusal(grantPost, { params: { organisationId, postId: randomUUID() }, body })).toMatchObject({
    code: 'AGREEMENT_NEEDED',
    detail: expect.stringContaining('县委缺少1名审批人'),
  })
  expect(await listMissingPosts(security)).toEqual(['县委缺少1名审批人', '县委缺少1名组织部管理员'])
  expect(JSON.stringify(await importFile(testApp, security, postsFile()))).toContain('县委缺少1名审批人')
  await testApp.catchUp()
  const approver = await appoint('APPROVER', '吴审批')
  await recheck()
  expect(await listMissingPosts(security)).toEqual(['县委缺少1名组织部管理员'])
  expect(await noticeKinds(approver)).toContain('identity.toAgree')
  expect(await taskKinds(approver)).toContain('identity.approvePosts')
})

function postsFile() {
  const file = [
    ['姓名', '手机号', '所在党组织', '岗位'],
    ['冯党务', '19900000603', '镇党委', '党委管理员'],
  ]
  return { kind: 'posts' as const, into: testApp.node('县委'), file }
}

test('minutes without a confirmer name the post, and follow it when it is filled and ends', async () => {
  expect((await writeMinutes()).staffingNotice?.zh).toContain('村支部缺少1名支部记录人')
  expect(await listMissingPosts(security)).toEqual(['村支部缺少1名支部记录人'])
  const recorder = await appoint('RECORDER', '白记录', '村支部')
  await recheck()
  expect(await noticeKinds(recorder)).toContain('meetings.toConfirm')
  expect(await listMissingPosts(security)).toEqual([])
  await expire(recorder)
  await recheck()
  expect(await listMissingPosts(security)).toEqual(['村支部缺少1名支部记录人'])
})

test('the last approver’s post cannot be ended, shortened or postponed', async () => {
  const refused = { code: 'SUCCESSOR_NEEDED' }
  for (const person of [admin, security]) expect(await security.refusal(endPost, { params: postOf(person) })).toMatchObject(refused)
  for (const dates of [
    { from: today, until: addDays(today, 9) },
    { from: addDays(today, 9), until: null },
  ]) {
    const body = { holderOf: admin.postId, role: 'ORG_DEPARTMENT', ...dates } as const
    expect(await security.refusal(grantPost, { params: postOf(admin), body })).toMatchObject(refused)
  }
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() + 9 where id = ${admin.postId}`))
  expect(await taskKinds(security)).toContain('identity.handOver')
  const { accountId } = await appoint('APPROVER', '吴审批')
  expect(await taskKinds(security)).not.toContain('identity.handOver')
  // A successor whose account is not in use does not count.
  const setDeceased = (isDeceased: boolean) =>
    testApp.inside((ctx) => ctx.query(sql`update platform.account set is_deceased = ${isDeceased} where id = ${accountId}`))
  await setDeceased(true)
  expect(await taskKinds(security)).toContain('identity.handOver')
  await setDeceased(false)
  await security.call(endPost, { params: postOf(admin) })
})

test('the only approver of changes is handed over, and ends only when two other people can approve', async () => {
  const approver = await appoint('APPROVER', '吴审批')
  const params = postOf(approver)
  expect((await security.refusal(endPost, { params })).code).toBe('SUCCESSOR_NEEDED')
  expect(await security.refusal(handOverPost, { params, body: { name: '周组织', phone: adminPhone } })).toMatchObject({
    code: 'SUCCESSOR_NEEDED',
    detail: expect.stringContaining('不承担本级复核'),
  })
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() + 9 where id = ${approver.postId}`))
  expect(await taskKinds(security)).toContain('identity.handOver')
  const { id: postId } = await handOver({ security, approver: admin }, params, successor)
  await appoint('ORG_DEPARTMENT', '郑组织')
  await security.call(endPost, { params: { organisationId, postId } })
})

test('a hand-over refuses a name that differs from the account’s, and mentions no code while two approvers remain', async () => {
  const params = postOf(await appoint('APPROVER', '吴审批'))
  await testApp.signIn('REVIEWER', '县委', successor)
  const misnamed = await security.refusal(handOverPost, { params, body: { ...successor, name: '何别人' } })
  expect.soft(misnamed.code).toBe('INVALID')
  expect.soft(JSON.stringify(misnamed)).toContain('body.name')
  expect((await security.refusal(handOverPost, { params, body: successor })).detail).toMatch(/一并移交。复核结果/)
})

test('the only administrator links their own member record, and the guide’s staff can change it', async () => {
  const [approver, secretary] = [await appoint('APPROVER', '吴审批'), await appoint('BRANCH_SECRETARY', '李书记', '村支部')]
  const params = { organisationId: testApp.node('村支部').id, memberId: randomUUID() }
  const body = memberBody({ name: '周组织', phone: adminPhone })
  const { version } = await secretary.call(putMember, { params, body })
  const approveAs = async (person: Person) => {
    const agreementId = (await person.call(listAgreements)).others[0]?.id ?? ''
    return person.call(decideAgreement, { params: { agreementId }, body: { agreed: true } })
  }
  await testApp.catchUp()
  expect(await taskKinds(admin)).toContain('activation.link')
  expect((await admin.refusal(linkMemberAccount, { params: { personId: params.memberId } })).code).toBe('AGREEMENT_NEEDED')
  expect((await admin.call(listAgreements)).others).toEqual([])
  await approveAs(security)

  const corrected = { ...body, identityNumber: memberBody({}).identityNumber }
  await secretary.refusal(putMember, { params, body: { ...corrected, version } })
  expect((await approveAs(approver)).state).toBe('DONE')

  const renumbered = { name: '周组织', phone: '19900000605' }
  const change = { params, body: { ...corrected, ...renumbered, version: version + 1 } }
  expect((await secretary.refusal(putMember, change)).detail).toContain('岗位交接')
  expect((await security.refusal(handOverPost, { params: postOf(admin), body: renumbered })).code).toBe('INVALID')
  const deputy = await testApp.signIn('REVIEWER', '县委', successor)
  const { id: postId } = await handOver({ security, approver }, postOf(admin), successor)
  await secretary.refusal(putMember, change)
  const code = (await approveAs(deputy)).activation?.slips[0]?.code ?? ''
  const attempt = { phone: renumbered.phone, code, password: 'a long password', deviceId: randomUUID() }
  expect((await testApp.stranger.call(activate, { body: attempt })).accountId).toBe(admin.accountId)
  await handOver({ security, approver }, { organisationId, postId }, renumbered)
})

test.each(['ORG_DEPARTMENT', 'APPROVER'] as const)('a branch can record the last %s’s death, which asks for a successor', async (role) => {
  const [memberId = ''] = await testApp.addMembers('村支部', 1)
  const deceased = await testApp.signIn(role, '县委', { memberId })
  if (role === 'ORG_DEPARTMENT') await expire(admin)
  const { accountId } = await appoint('BRANCH_SECRETARY', '李书记', '村支部')
  const { services } = testApp.app
  await testApp.inside(async (ctx) => {
    const posts = await services.identity.posts(ctx, accountId)
    const secretary = onBehalfOf({ id: accountId, name: '李书记', provenAt: ctx.now.toISOString(), posts }, posts[0] ?? null)
    await ctx.as(secretary, (own) => changeMemberStatus(own, services, '430121', memberId, { kind: 'DIED', on: today, paper: '' }))
  })
  expect(await noticeKinds(security)).toContain('identity.toSucceed')
  await appoint(role, '何接任')
  await security.call(endPost, { params: postOf(deceased) })
  expect(await noticeKinds(security)).not.toContain('identity.toSucceed')
})

test('a hand-over gives the successor the post and its tasks, also with only two administrators', async () => {
  await submitArticle(await appoint('EDITOR', '赵编辑'))
  await previewFile(testApp, admin, postsFile())
  const next = await testApp.signIn('MEMBER', '村支部', successor)
  const toSelf = { params: postOf(admin), body: { name: '周组织', phone: adminPhone } }
  expect(await security.refusal(handOverPost, toSelf)).toMatchObject({ code: 'INVALID' })
  await handOver({ security, approver: admin }, postOf(admin), successor)
  const { items } = await security.call(listPosts, { params: { organisationId } })
  expect(items.filter(({ role }) => role === 'ORG_DEPARTMENT')).toMatchObject([{ personName: successor.name }])
  expect(await taskKinds(next)).toEqual(expect.arrayContaining(['cases.handle', 'imports.unfinished']))

  await security.refusal(handOverPost, { params: postOf(security), body: { name: '许安全', phone: '19900000604' } })
  const [request] = (await next.call(listAgreements)).others
  expect(await next.call(decideAgreement, { params: { agreementId: request?.id ?? '' }, body: { agreed: true } })).toMatchObject({
    state: 'DONE',
  })
})

function grantToNewNumber(role: Role) {
  const input = { params: { organisationId, postId: randomUUID() }, body: { ...successor, role, from: today, until: null } }
  return withApproval(admin, () => security.call(grantPost, input))
}
async function codeRequest(issuer: Person) {
  const { items } = await issuer.call(listActivationPeople)
  return { body: { personIds: items.filter(({ state }) => state !== 'IN_USE').map(({ id }) => id) } }
}
const redeem = ({ slips }: IssuedCodes) =>
  testApp.stranger.call(activate, {
    body: { phone: successor.phone, code: slips[0]?.code ?? '', password: 'a long password', deviceId: randomUUID() },
  })

test('an approver counts only after activation, and the ended administrator’s post is then asked for', async () => {
  await grantToNewNumber('APPROVER')
  const refused = { code: 'SUCCESSOR_NEEDED', detail: expect.stringContaining('激活码') as string }
  expect(await security.refusal(endPost, { params: postOf(admin) })).toMatchObject(refused)
  const request = await codeRequest(security)
  await security.refusal(issueActivationCodes, request)
  expect(await taskKinds(security)).not.toContain('activation.postHolders')
  const issued = await withApproval(admin, () => security.call(issueActivationCodes, request))
  expect(await security.refusal(issueActivationCodes, request)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect(await security.refusal(endPost, { params: postOf(admin) })).toMatchObject(refused)
  await redeem(issued)
  await security.call(endPost, { params: postOf(admin) })
  expect((await security.call(listMyTasks)).items).toContainEqual(
    expect.objectContaining({ href: `/console/posts?at=${organisationId}&new=yes&role=ORG_DEPARTMENT` }),
  )
})

test('issuers have a task while a post holder has neither an activated account nor a valid code', async () => {
  await grantToNewNumber('REVIEWER')
  for (const person of [admin, security]) expect(await taskKinds(person)).toContain('activation.postHolders')
  expect((await admin.call(listActivationPeople, { query: { reason: 'HOLDS_POST' } })).items).toMatchObject([{ name: successor.name }])
  await admin.call(issueActivationCodes, await codeRequest(admin))
  expect(await taskKinds(admin)).not.toContain('activation.postHolders')
  await testApp.inside((ctx) => ctx.query(sql`update activation.code set expires_at = platform.now() - interval '1 day'`))
  expect(await taskKinds(admin)).toContain('activation.postHolders')
})

test.each([
  ['ORG_DEPARTMENT', '周组织'],
  ['SECURITY_ADMIN', '孙安全'],
])('after a hand-over of %s to a new number, the remaining administrator issues and renews its code alone', async (role, name) => {
  const [leaving, remaining] = role === 'ORG_DEPARTMENT' ? [admin, security] : [security, admin]
  await security.refusal(handOverPost, { params: postOf(leaving), body: { ...successor, name } })
  const [asked] = (await admin.call(listAgreements)).others
  await admin.call(decideAgreement, { params: { agreementId: asked?.id ?? '' }, body: { agreed: true } })
  const request = await codeRequest(remaining)
  await remaining.call(issueActivationCodes, request)
  expect(await redeem(await remaining.call(issueActivationCodes, request))).toMatchObject({ name, posts: [{ role }] })
  expect(asked?.about.zh).toContain('激活码')
})

test('the checklist names a township until it has an administrator', async () => {
  const readDetail = async () =>
    (await security.call(getChecklist, { params: { organisationId } })).items.find(({ key }) => key === 'workflows')?.detail.zh
  expect(await readDetail()).toMatch(/镇党委缺少党委管理员：.*组织关系转接.*由上级办理.*培训需求/)
  await appoint('COMMITTEE_ADMIN', '王镇长', '镇党委')
  expect(await readDetail()).not.toContain('镇党委')
})
