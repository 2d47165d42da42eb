/** The approval of replies and the burden approval of collections, in a county with one administrator and one approver. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/administration/forms'
import { getCase, openCase, openMyCase } from '#contract/core/cases'
import { getShown } from '#contract/core/publicCases'
import { putFile } from '#contract/portal/files'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { loadSharp, setClock, sql } from '#platform'
import { listFormTemplates } from '#procedures'
import { addDays, dayOf } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import { designOf, publish, replyTo, saveDraft, visitsField } from '../../../test/drivers/forms.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { type Desk, deskOf } from '../../../test/fixtures/offices.ts'

let testApp: TestApp
let county: Desk, approver: Desk, town: Desk, secretary: Desk, recorder: Desk, member: Desk

const signIn = async (role: Role, at: string, name: string): Promise<Desk> =>
  deskOf(await testApp.signIn(role, at, { name }), testApp.node(at).id)

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '532530' },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '县委', county: '532530' },
    { name: '甲支部', kind: 'BRANCH', above: '镇党委', county: '532530' },
    { name: '乙支部', kind: 'BRANCH', above: '镇党委', county: '532530' },
  ])
  county = await signIn('ORG_DEPARTMENT', '县委', '周组织')
  approver = await signIn('APPROVER', '县委', '吴审批')
  town = await signIn('COMMITTEE_ADMIN', '镇党委', '王委员')
  secretary = await signIn('BRANCH_SECRETARY', '甲支部', '李书记')
  recorder = await signIn('RECORDER', '甲支部', '赵记录')
  member = await signIn('MEMBER', '甲支部', '孙党员')
})
afterAll(() => testApp.close())

const today = dayOf(new Date())
const collection = {
  why: '安排春节慰问',
  level: 'BRANCH',
  every: 'ONCE',
  firstOn: addDays(today, 2),
  until: addDays(today, 30),
  minutes: 5,
} as const
const contact = { name: '孙党员', phone: '19900000802' }
const hardship = { ...contact, cause: 'illness', details: '长期住院', needs: ['care'] }

test('a hardship application is returned, corrected and approved on three levels, and only those concerned read it', async () => {
  const form = await publish(county, listFormTemplates().hardship)
  const fileId = randomUUID()
  const photo = await loadSharp()({ create: { width: 8, height: 8, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  const { name, mediaType } = await member.person.call(putFile, { params: { fileId }, query: { name: '证明.png' }, body: photo })
  const { params, body } = replyTo(form.id, hardship)
  const { replyId } = params
  expect(await member.person.call(contract.putReply, { params, body })).toMatchObject({
    state: 'PENDING',
    approval: { waitsFor: '甲支部' },
  })
  expect(await secretary.waiting()).toContain('表单审批：待审批')
  const theCase = { params: { organisationId: secretary.organisationId, caseId: replyId } }
  expect(JSON.stringify(await secretary.person.call(getCase, theCase))).not.toContain('senderIds')
  for (const { person } of [recorder, town, approver]) {
    expect((await person.refusal(contract.getReply, { params })).code).toBe('NOT_FOUND')
    expect((await person.refusal(getCase, theCase)).code).toBe('NOT_FOUND')
  }
  const correction = { params, body: { ...body, revision: 1, answers: { ...hardship, evidence: [{ fileId, name, mediaType }] } } }
  expect((await member.person.refusal(contract.putReply, correction)).code).toBe('WRONG_STATE')
  await secretary.take(replyId, 'return1', { reason: '请补充证明' })
  expect(await member.waiting()).toContain('困难帮扶：已退回')
  expect((await member.person.call(contract.putReply, { params, body })).state, 'a late retry does not resubmit').toBe('RETURNED')
  await member.person.call(contract.putReply, correction)
  expect(await member.waiting()).not.toContain('困难帮扶：已退回')
  await secretary.take(replyId, 'approve1')
  expect((await town.person.ask(contract.getReplyFile, { params: { replyId, fileId } })).status).toBe(200)
  expect((await recorder.person.ask(contract.getReplyFile, { params: { replyId, fileId } })).status).toBe(404)
  await town.take(replyId, 'approve2')
  await county.take(replyId, 'approve3', { opinion: '纳入帮扶名单' })
  const decided = await member.person.call(contract.getReply, { params })
  expect(decided).toMatchObject({ state: 'APPROVED', mayWithdraw: false })
  expect(decided.approval?.history.at(-1)).toMatchObject({ by: '县委 周组织', opinion: '纳入帮扶名单' })
  await testApp.catchUp()
  expect((await member.person.call(listNotifications)).items).toMatchObject([
    { title: { zh: '困难帮扶：已同意' }, href: `/forms/replies/${replyId}` },
  ])
  const stored = await testApp.inside((ctx) =>
    ctx.get(sql<{ answersSealed: Buffer }>`select answers_sealed from forms.reply where id = ${replyId}`),
  )
  expect(stored.answersSealed.includes(hardship.details)).toBe(false)
})

test('a secretary’s own application goes to the superior, and a recorder cannot read the branch’s sensitive form', async () => {
  const form = await publish(secretary, { ...listFormTemplates().hardship, approvals: ['OWN', 'OWNER'] })
  const { id, approval } = await secretary.person.call(contract.putReply, replyTo(form.id, hardship))
  expect(approval?.waitsFor).toBe('镇党委')
  await secretary.refused(id, 'approve1')
  await town.take(id, 'approve1')
  expect((await secretary.person.call(contract.getReply, { params: { replyId: id } })).state).toBe('APPROVED')
  for (const { person } of [recorder, county])
    expect((await person.refusal(contract.listReplies, { params: form.params, query: {} })).code).toBe('NOT_ALLOWED')
})

test('rejected and withdrawn requests leave no task and are not counted', async () => {
  const { id, params } = await publish(county, listFormTemplates().request)
  const answers = { ...contact, subject: '修缮活动室', category: 'funds', amount: 800, content: '屋顶漏雨' }
  const submit = async () => (await recorder.person.call(contract.putReply, replyTo(id, answers))).id
  await town.take(await submit(), 'refuse1', { reason: '已有安排' })
  await secretary.person.call(contract.withdrawReply, { params: { replyId: await submit() } })
  expect((await town.waiting()).join()).not.toContain('表单审批')
  expect(await county.person.call(contract.getTotals, { params, query: {} })).toMatchObject({
    counted: 0,
    states: [{ state: 'REFUSED' }, { state: 'WITHDRAWN' }],
    units: null,
  })
  const [latest] = (await recorder.person.call(contract.listMyReplies, { query: {} })).items
  expect(latest?.title).toBe('请示批复：修缮活动室')
  const { entries } = await town.person.call(getCase, { params: { organisationId: town.organisationId, caseId: latest?.id ?? '' } })
  expect(entries[0]).toMatchObject({ by: { zh: '赵记录' }, answers: { title: latest?.title, sender: '甲支部' } })
  await expect(county.open('form-approval', {})).rejects.toThrow('请填写相应表单')
})

test('a user without a post in the area answers a public form by its link', async () => {
  const { id } = await publish(secretary, designOf({ audience: 'ANYONE', approvals: ['OWNER'] }))
  expect(await approver.person.call(contract.putReply, replyTo(id, { visits: 1 }))).toMatchObject({
    organisationId: null,
    approval: { waitsFor: '甲支部' },
  })
})

test('each version of a collection reaches the units only after a second person approves it', async () => {
  await registerMembers(secretary.person, testApp.node('甲支部'), 3)
  const design = designOf({
    audience: 'COLLECTION',
    fields: [
      visitsField,
      { key: 'members', type: 'NUMBER', label: '党员人数', required: false, prefill: 'MEMBER_COUNT' },
      { key: 'branch', type: 'TEXT', label: '支部名称', required: false, prefill: 'ORGANISATION' },
      { key: 'secretary', type: 'TEXT', label: '书记', required: false, prefill: 'SECRETARY' },
    ],
  })
  const draft = await saveDraft(county, design)
  expect((await county.person.refusal(contract.publishForm, draft)).fields).toMatchObject([{ path: 'body.collection' }])
  const misnamed = { ...draft, body: { ...draft.body, collection: { ...collection, only: '丁支部' } } }
  expect((await county.person.refusal(contract.publishForm, misnamed)).fields).toMatchObject([{ path: 'body.collection.only' }])
  const { id, params, requestId, state } = await publish(county, design, { collection })
  expect(state).toBe('IN_REVIEW')
  expect((await publish(county, design, { collection, formId: id })).requestId).toBe(requestId)
  await secretary.person.refusal(contract.putReply, replyTo(id, { visits: 1 }))
  await county.refused(requestId, 'agree')
  expect(await approver.waiting()).toContain('报表任务下发：待审核')
  expect(
    (await approver.person.call(contract.getRequestedForm, { params: { organisationId: county.organisationId, caseId: requestId } })).form
      ?.design,
  ).toEqual(design)
  await approver.take(requestId, 'agree')
  expect((await secretary.person.call(listMyTasks)).items).toContainEqual(
    expect.objectContaining({ href: `/forms/${id}?of=${secretary.organisationId}`, due: collection.firstOn }),
  )
  expect((await recorder.person.call(contract.getMyForm, { params: { formId: id } })).prefilled).toEqual({
    members: 3,
    branch: '甲支部',
    secretary: '李书记',
  })
  for (const { person } of [town, member])
    expect((await person.refusal(contract.putReply, replyTo(id, { visits: 1 }))).code).toBe('NOT_FOUND')
  await recorder.person.call(contract.putReply, replyTo(id, { visits: 6 }))
  expect((await secretary.person.refusal(contract.putReply, replyTo(id, { visits: 6 }))).code).toBe('WRONG_STATE')

  const next = await publish(county, { ...design, repeatable: true }, { collection, formId: id })
  expect(next).toMatchObject({ state: 'OPEN', liveVersion: 1 })
  expect((await secretary.person.refusal(contract.putReply, replyTo(id, { visits: 1 }, { version: 2 }))).fields).toMatchObject([
    { path: 'body.version' },
  ])
  await approver.take(next.requestId, 'agree')
  expect(await county.person.call(contract.getForm, { params })).toMatchObject({
    state: 'OPEN',
    liveVersion: 2,
    versions: [{ request: { state: 'STOPPED' } }, { request: { state: 'ASKED' } }],
  })
  expect(await secretary.waiting(), 'the branch does not report again').not.toContain('材料报送：走访情况')
  expect((await county.person.call(contract.getTotals, { params, query: {} })).units).toEqual({ expected: 2, missing: 1 })
  expect((await county.person.call(contract.listMissingUnits, { params, query: {} })).items).toMatchObject([
    { name: '乙支部', hasAccount: false },
  ])
  await county.take(next.requestId, 'stop')
  expect((await county.person.call(contract.getForm, { params })).state).toBe('CLOSED')
  expect((await county.person.refusal(contract.putFormStatus, { params, body: { open: true } })).code).toBe('WRONG_STATE')
})

test('free text does not answer a form, and an exempted unit stays exempt in the next version', async () => {
  const design = designOf({ audience: 'COLLECTION', title: '免报' })
  const { id, params, requestId } = await publish(county, design, { collection })
  await approver.take(requestId, 'agree')
  const { name } = await secretary.person.call(getShown, { params: { caseId: requestId } })
  const request = { entryId: requestId, name, organisationId: county.organisationId }
  const caseId = randomUUID()
  const freeText = {
    params: { organisationId: secretary.organisationId, caseId },
    body: { procedure: 'info-answer', version: 1, answers: { request, text: '无' } },
  }
  expect((await secretary.person.refusal(openCase, freeText)).fields[0]?.message).toContain('须填写表单')
  await secretary.person.call(openMyCase, {
    params: { caseId },
    body: { procedure: 'info-objection', version: 1, answers: { request, kind: 'TWICE', text: '已报民政', own: true } },
  })
  await county.take(caseId, 'excuse')
  await approver.take((await publish(county, { ...design, description: '新说明' }, { collection, formId: id })).requestId, 'agree')
  expect(await secretary.waiting()).not.toContain('材料报送：免报')
  expect((await county.person.call(contract.getTotals, { params, query: {} })).units).toEqual({ expected: 1, missing: 1 })
})

test('a weekly collection asks again for each due date, until it is closed', async () => {
  const { id, params, requestId } = await publish(county, designOf({ audience: 'COLLECTION', title: '周报' }), {
    collection: { ...collection, every: 'WEEK' },
  })
  await approver.take(requestId, 'agree')
  await secretary.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  setClock(new Date(Date.now() + 8 * 86_400_000))
  const [successor, admin] = [await signIn('BRANCH_SECRETARY', '甲支部', '何接任'), await signIn('ORG_DEPARTMENT', '县委', '郑组织')]
  const other = await signIn('BRANCH_SECRETARY', '乙支部', '钱书记')
  expect(await successor.waiting()).toContain('材料报送：周报')
  await successor.person.call(contract.putReply, replyTo(id, { visits: 5 }))
  const period = addDays(collection.firstOn, 7)
  expect(await admin.person.call(contract.getTotals, { params, query: { period } })).toMatchObject({
    periods: [period, collection.firstOn],
    fields: [{ numbers: { sum: 5 } }],
  })
  await admin.person.call(contract.putFormStatus, { params, body: { open: false } })
  expect(await other.waiting()).not.toContain('材料报送：周报')
})
