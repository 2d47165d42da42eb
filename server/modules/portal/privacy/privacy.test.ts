/** The download, requests, erasure, account closure and the journal. */
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getReply, putReply } from '#contract/administration/forms'
import { askSuperior, listAskedQuestions } from '#contract/administration/knowledge'
import { getCase, getMyCase, moveMyCase, openMyCase } from '#contract/core/cases'
import { putMember } from '#contract/directory/members'
import { type BodyIn, placeOf } from '#contract/operation'
import { getFile } from '#contract/portal/files'
import { requestCode, signIn } from '#contract/portal/identity'
import * as contract from '#contract/portal/privacy'
import { listMyTasks } from '#contract/portal/tasks'
import { sql } from '#platform'
import { checkCharacter } from '#rules'
import { copyDatabase, createTestApp, type Person, runStatement, type TestApp } from '#test-app'
import { designOf, publish, replyTo } from '../../../test/drivers/forms.ts'
import { uploadPicture } from '../../../test/drivers/news.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { deskAt, deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { loadWorkbook } from '../../../test/readers/workbook.ts'
import { countPrivacyRequests, parseJournal, reapplyErasures } from './index.ts'

let testApp: TestApp
let admin: Person
let secretary: Person
let formId: string

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  admin = await testApp.signIn('SECURITY_ADMIN', '省委', { name: '安管员' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '村书记' })
  const design = designOf({ fields: [{ key: 'note', type: 'TEXT', label: '备注', required: true }] })
  formId = (await publish(deskOf(secretary, testApp.node('甲村党支部').id), design)).id
})
afterAll(() => testApp.close())

type RequestInput = BodyIn<typeof contract.putPrivacyRequest>
const requestOf = (body: RequestInput) => ({ params: { requestId: randomUUID() }, body })
const submit = (person: Person, body: RequestInput) => person.call(contract.putPrivacyRequest, requestOf(body))
const answerOf = (requestId: string, state: 'DONE' | 'REFUSED' = 'DONE') => ({ params: { requestId }, body: { state, reply: '已核实' } })
const grant = async (person: Person, body: RequestInput) =>
  admin.call(contract.answerPrivacyRequest, answerOf((await submit(person, body)).id))
const findTask = async (person: Person, id: string) => (await person.call(listMyTasks)).items.find(({ key }) => key.endsWith(id))
const ask = (person: Person, text: string) => person.call(askSuperior, { params: { questionId: randomUUID() }, body: { text } })
const countQuestions = async (person: Person) => (await person.call(listAskedQuestions, { query: {} })).items.length

let serial = 100

async function apply(applicant: Person, name: string, account = '6230000000001234'): Promise<{ caseId: string }> {
  serial += 1
  const digits = `53000019000102${serial}`
  const person = { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '19800000001' }
  const answers = { person, kinds: ['LIVING'], grade: '1', lowIncome: true, account }
  const params = { caseId: randomUUID() }
  await applicant.call(openMyCase, { params, body: { procedure: 'disability-subsidy', version: 1, areaCode: '532530102201', answers } })
  return params
}

const withdraw = (person: Person, params: { caseId: string }) =>
  person.call(moveMyCase, { params: { ...params, entryId: randomUUID() }, body: { step: 'withdraw', answers: {}, seen: 99 } })
const runNightlyJob = () => runJobToEnd(testApp.app, 'privacy.eraseKeptCases')
const isErased = async ({ caseId }: { caseId: string }) =>
  (await testApp.inside((ctx) => ctx.query(sql`select from cases.case where id = ${caseId} and key_sealed is null`))).length === 1

/** Leaves a granted request as the first release stored it. */
const forgetQueue = ({ accountId }: Person) =>
  testApp.inside(async (ctx) => {
    await ctx.query(sql`delete from privacy.erasure where kind = 'KEPT_CASE' and target_id = ${accountId}`)
    await ctx.query(sql`update privacy.request set has_queued_cases = false where account_id = ${accountId}`)
  })

/** Creates a member with a question, a form reply and a withdrawn application. */
async function createApplicant(name: string) {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const phone = `19700000${serial}`
  const person = await testApp.signIn('MEMBER', '甲村党支部', { name, memberId, phone })
  await ask(person, `${name}的提问`)
  const reply = replyTo(formId, { note: `${name}的备注` })
  await person.call(putReply, reply)
  const withdrawn = await apply(person, name)
  await withdraw(person, withdrawn)
  return { person, phone, withdrawn, reply: reply.params }
}

async function download(person: Person): Promise<string> {
  const book = await loadWorkbook(await person.call(contract.exportMyData))
  return JSON.stringify(book.sheets.map(({ name, rows }) => [name, rows]))
}

test('the download has the person’s data in words, and nothing about other people @main', async () => {
  const { person, phone } = await createApplicant('李阿香')
  await createApplicant('王邻居')
  await apply(person, '盘阿婆', '6230000000009999')
  const text = await download(person)
  for (const own of [
    phone,
    '正式党员',
    '甲村党支部',
    '李阿香的提问',
    '李阿香的备注',
    '6230000000001234',
    '所在地区',
    '培训报名',
    '未包含的信息',
  ])
    expect(text).toContain(own)
  expect(text).not.toMatch(/王邻居|盘阿婆|6230000000009999|村书记/)
})

test('the download and a request need a recent sign-in', async () => {
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  await testApp.inside((ctx) =>
    ctx.query(sql`update platform.session set proven_at = proven_at - interval '1 hour' where account_id = ${person.accountId}`),
  )
  expect((await person.refusal(contract.exportMyData)).code).toBe('PROOF_NEEDED')
  expect((await person.refusal(contract.putPrivacyRequest, requestOf({ kind: 'ERASE' }))).code).toBe('PROOF_NEEDED')
})

test('a correction is the branch’s task, and also the top’s once it is overdue', async () => {
  const member = await testApp.signIn('MEMBER', '甲村党支部')
  const { id, dueOn } = await submit(member, { kind: 'CORRECT', details: '学历应为大专' })
  expect(await findTask(secretary, id)).toMatchObject({ due: dueOn })
  expect((await admin.refusal(contract.answerPrivacyRequest, answerOf(id))).code).toBe('NOT_FOUND')
  await testApp.inside((ctx) => ctx.query(sql`update privacy.request set due_on = platform.today() - 1 where id = ${id}`))
  expect(await findTask(admin, id)).toBeDefined()
  expect(await testApp.inside(countPrivacyRequests)).toMatchObject({ overdue: 1 })
  await secretary.call(contract.answerPrivacyRequest, answerOf(id))
  expect((await member.call(contract.listMyPrivacyRequests, { query: {} })).items).toMatchObject([
    { state: 'DONE', handlerName: '村书记', reply: '已核实' },
  ])
  expect(await findTask(secretary, id)).toBeUndefined()
})

test('a request needs its details, can be repeated, and is cancelled only by its applicant, who cannot answer it', async () => {
  const blank = await admin.refusal(contract.putPrivacyRequest, requestOf({ kind: 'WITHDRAW_CONSENT', details: ' ' }))
  expect(blank.fields).toMatchObject([{ path: 'body.details' }])
  const input = requestOf({ kind: 'WITHDRAW_CONSENT', details: '报道中的照片' })
  const { params } = input
  expect(await admin.call(contract.putPrivacyRequest, input)).toEqual(await admin.call(contract.putPrivacyRequest, input))
  expect((await admin.refusal(contract.putPrivacyRequest, requestOf(input.body))).code).toBe('WRONG_STATE')
  expect((await admin.refusal(contract.answerPrivacyRequest, answerOf(params.requestId))).code).toBe('NOT_FOUND')
  expect((await secretary.refusal(contract.cancelPrivacyRequest, { params })).code).toBe('NOT_FOUND')
  expect((await admin.call(contract.cancelPrivacyRequest, { params })).state).toBe('CANCELLED')
})

test('an erasure removes what it may, and says why the rest is kept', async () => {
  const { person, withdrawn, reply } = await createApplicant('白云')
  const other = await createApplicant('黑土')
  const pending = await apply(person, '白云')
  const { outcome } = await grant(person, { kind: 'ERASE' })
  expect(outcome?.erased.map(({ what, count }) => `${what.zh}${count}`)).toEqual(['办件及材料1', '表单填写记录1', '提问记录1'])
  expect(outcome?.kept.map(({ why }) => why.zh).join('')).toMatch(/尚未办结.*党务档案.*备份/)
  expect((await person.refusal(getMyCase, { params: withdrawn })).code).toBe('NOT_FOUND')
  expect(await testApp.inside((ctx) => ctx.query(sql`select from cases.concerned where case_id = ${withdrawn.caseId}`))).toEqual([])
  expect((await person.refusal(getReply, { params: reply })).code).toBe('NOT_FOUND')
  expect((await person.ask(getMyCase, { params: pending })).status).toBe(200)
  expect([await countQuestions(person), await countQuestions(other.person)]).toEqual([0, 1])
})

test('a rejected erasure removes nothing, and one of a category removes only that', async () => {
  const { person } = await createApplicant('高山')
  await admin.call(contract.answerPrivacyRequest, answerOf((await submit(person, { kind: 'ERASE' })).id, 'REFUSED'))
  await grant(person, { kind: 'ERASE', category: 'FORMS' })
  expect((await download(person)).match(/高山的..|6230000000001234/g)).toEqual(['高山的提问', '6230000000001234'])
})

test('an approved form reply is kept for the retention period, and erased with its approval afterwards', async () => {
  const desk = deskOf(secretary, testApp.node('甲村党支部').id)
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  const form = await publish(desk, designOf({ approvals: ['OWN'] }))
  const { id } = await person.call(putReply, replyTo(form.id, { visits: 3 }))
  await desk.take(id, 'approve1')
  const erase = async () => (await grant(person, { kind: 'ERASE', category: 'FORMS' })).outcome
  expect((await erase())?.kept[0]?.why.zh).toContain('保存期')
  expect((await person.call(getReply, { params: { replyId: id } })).state).toBe('APPROVED')
  expect((await afterRetention(testApp, id, erase))?.erased).toMatchObject([{ count: 1 }])
  expect((await person.refusal(getReply, { params: { replyId: id } })).code).toBe('NOT_FOUND')
  expect((await secretary.ask(getCase, { params: { organisationId: desk.organisationId, caseId: id } })).status).toBe(200)
})

test.each(['this', 'an earlier'])('a case that %s release kept is erased once it ends, and newer cases stay', async (release) => {
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  const before = await apply(person, '白露')
  const { id } = await submit(person, { kind: 'ERASE' })
  const between = await apply(person, '白露')
  const { outcome } = await admin.call(contract.answerPrivacyRequest, answerOf(id))
  expect(outcome?.kept.filter(({ why }) => why.zh.includes('消除后自动删除'))).toHaveLength(1)
  const cases = [before, between, await apply(person, '白露')]
  if (release !== 'this') await forgetQueue(person)
  await runNightlyJob()
  expect(await isErased(before)).toBe(false)
  for (const params of cases) await withdraw(person, params)
  await runNightlyJob()
  expect(await Promise.all(cases.map(isErased))).toEqual([true, false, false])
})

test('a case outside the category of an erasure is not erased later', async () => {
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  const params = await apply(person, '寒露')
  await grant(person, { kind: 'ERASE', category: 'FORMS' })
  await withdraw(person, params)
  await runNightlyJob()
  expect(await isErased(params)).toBe(false)
})

test.each(['this', 'an earlier'])('the last case of an account that %s release closed is erased with the person', async (release) => {
  const person = await testApp.signIn('MEMBER', '甲村党支部', { name: '霜降' })
  const params = await apply(person, '霜降')
  await grant(person, { kind: 'CLOSE_ACCOUNT' })
  if (release !== 'this') await forgetQueue(person)
  await testApp.inside((ctx) => ctx.query(sql`update cases.case set closed_on = platform.today() where id = ${params.caseId}`))
  await runNightlyJob()
  expect(await isErased(params)).toBe(false)
  await afterRetention(testApp, params.caseId, runNightlyJob)
  expect(await isErased(params)).toBe(true)
  expect(await testApp.inside((ctx) => ctx.query(sql`select from persons.person where name = '霜降'`))).toEqual([])
})

test('a paid case within its cross-check period is kept, and does not block the closure', async () => {
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  const digits = '53000019400102001'
  const applicant = { name: '李老根', identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
  const answers = { applicant, account: '6230000000001234', delivery: 'ELECTRONIC' }
  const caseId = randomUUID()
  const body = { procedure: 'service.old-age-allowance', version: 1, areaCode: '532530102201', answers }
  await person.call(openMyCase, { params: { caseId }, body })
  await (await deskAt(testApp, '罗窗口', '532530102000')).take(caseId, 'accept')
  await (await deskAt(testApp, '杨民政', '532530000000', 'CIVIL_AFFAIRS')).take(caseId, 'examine', { fits: true })
  await (await deskAt(testApp, '马局长', '532530000000', 'CIVIL_AFFAIRS', 'AGENCY_HEAD')).take(caseId, 'grant', { amount: 5000 })
  await testApp.inside((ctx) => ctx.query(sql`delete from certificates.edition where case_id = ${caseId}`))
  const { outcome } = await afterRetention(testApp, caseId, () => grant(person, { kind: 'CLOSE_ACCOUNT' }))
  expect(outcome?.kept[0]?.why.zh).toContain('核对期')
  await afterRetention(testApp, caseId, runNightlyJob)
  expect(await isErased({ caseId })).toBe(false)
})

test('a restore repeats the later erasure of a reply, spares a newer reply, and queues kept cases again', async () => {
  const desk = deskOf(secretary, testApp.node('甲村党支部').id)
  const [replier, applicant] = [await testApp.signIn('MEMBER', '甲村党支部'), await testApp.signIn('MEMBER', '甲村党支部')]
  const { id } = await replier.call(putReply, replyTo((await publish(desk, designOf({ approvals: ['OWN'] }))).id, { visits: 3 }))
  await desk.take(id, 'approve1')
  await grant(replier, { kind: 'ERASE' })
  const newer = await replier.call(putReply, replyTo(formId, { note: '申请之后' }))
  const readBoth = (person: Person) =>
    Promise.all([id, newer.id].map(async (replyId) => (await person.ask(getReply, { params: { replyId } })).status))
  const params = await apply(applicant, '小雪')
  const name = `restored_${randomUUID().slice(0, 8)}`
  const url = await copyDatabase(testApp.url, name)
  await grant(applicant, { kind: 'ERASE' })
  await afterRetention(testApp, id, runNightlyJob)
  expect(await readBoth(replier)).toEqual([404, 200])
  await runJobToEnd(testApp.app, 'privacy.writeJournal')
  const { entries } = parseJournal(await readFile(join(testApp.dataDir, 'erasures.jsonl'), 'utf8'))
  const restored = await testApp.openBeside(testApp.dataDir, { url })
  try {
    expect(await reapplyErasures(restored.jobsPool, restored.services, entries)).toEqual({ applied: 2, blocked: [] })
    expect(await readBoth(replier.on(restored.http))).toEqual([404, 200])
    await withdraw(applicant.on(restored.http), params)
    await runJobToEnd(restored, 'privacy.eraseKeptCases')
    expect((await applicant.on(restored.http).refusal(getMyCase, { params })).code).toBe('NOT_FOUND')
  } finally {
    await restored.close()
    await runStatement(testApp.url, `drop database ${name} with (force)`)
  }
})

test('a person downloads their uploads, and staff only those of their personal records', async () => {
  const listIds = async (person: Person) => (await person.call(contract.listMyFiles, { query: {} })).items.map(({ id }) => id)
  const phone = '19700009998'
  const member = await testApp.signIn('MEMBER', '甲村党支部', { phone })
  const fileId = await uploadPicture(member)
  await uploadPicture(secretary)
  expect(await listIds(member)).toEqual([fileId])
  expect((await member.ask(getFile, { params: { fileId } })).status).toBe(200)
  const design = designOf({ fields: [{ key: 'proof', type: 'PHOTO', label: '证明', required: true }] })
  const form = await publish(deskOf(secretary, testApp.node('甲村党支部').id), design)
  const { items } = await member.call(contract.listMyFiles, { query: {} })
  await member.call(putReply, replyTo(form.id, { proof: items.map(({ name, mediaType }) => ({ fileId, name, mediaType })) }))
  const recorder = await testApp.signIn('RECORDER', '甲村党支部', { phone })
  await uploadPicture(recorder)
  expect(await listIds(recorder)).toEqual([fileId])
})

const renameOf = (requestId: string, correctedName: string, state: 'DONE' | 'REFUSED' = 'DONE') => ({
  params: { requestId },
  body: { state, reply: '已核实', correctedName },
})

test('only a granted correction changes the name of a resident’s account and person record', async () => {
  const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '错别字' })
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.post where id = ${resident.postId}`))
  await apply(resident.as(''), '赵立冬')
  const { id } = await submit(resident.as(''), { kind: 'CORRECT', details: '姓名应为赵立冬' })
  const refusal = await admin.refusal(contract.answerPrivacyRequest, renameOf(id, '赵立冬', 'REFUSED'))
  expect(refusal.fields).toMatchObject([{ path: 'body.correctedName' }])
  expect((await admin.call(contract.answerPrivacyRequest, renameOf(id, '赵立冬'))).applicantName).toBe('赵立冬')
  expect(await download(resident.as(''))).not.toContain('错别字')
})

test('if the secretary leaves or is suspended, the committee corrects the roster and then the account', async () => {
  const committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const otherCommittee = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')
  const leaver = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  const params = { organisationId: testApp.node('乙村党支部').id, memberId: randomUUID() }
  const body = memberBody({ name: '李大雷' })
  const { version } = await committee.call(putMember, { params, body })
  const member = await testApp.signIn('MEMBER', '乙村党支部', { name: '李大雷', memberId: params.memberId })
  const { id } = await submit(member, { kind: 'CORRECT', details: '姓名应为李大雪' })
  expect(await findTask(committee, id)).toBeUndefined()
  await testApp.inside((ctx) =>
    ctx.query(sql`update platform.account set suspended_at = platform.now(), suspension_cause = 'DISUSE' where id = ${leaver.accountId}`),
  )
  expect(await findTask(committee, id)).toBeDefined()
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.post where id = ${leaver.postId}`))
  expect(await findTask(otherCommittee, id)).toBeUndefined()
  for (const handler of [committee, admin])
    expect((await handler.refusal(contract.answerPrivacyRequest, renameOf(id, '李大雪'))).fields).toMatchObject([
      { path: 'body.correctedName' },
    ])
  await committee.call(putMember, { params, body: { ...body, name: '李大雪', version } })
  await committee.call(contract.answerPrivacyRequest, renameOf(id, '李大雪'))
  expect(await download(member)).not.toContain('李大雷')
})

test('a resident without a post downloads their data, and their correction goes to the top', async () => {
  const member = await testApp.signIn('MEMBER', '甲村党支部', { name: '赵群众' })
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.post where id = ${member.postId}`))
  const resident = member.as('')
  await apply(resident, '赵群众')
  expect(await download(resident)).toContain('6230000000001234')
  expect(await findTask(admin, (await submit(resident, { kind: 'CORRECT', details: '银行账号有误' })).id)).toBeDefined()
})

test('a closed account is signed out, and its number registers as a new resident', async () => {
  const { person, phone } = await createApplicant('远行')
  const { id } = await submit(person, { kind: 'CLOSE_ACCOUNT', details: '迁往外省' })
  expect((await admin.call(contract.listPrivacyRequests, { query: {} })).items).toContainEqual(expect.objectContaining({ id, phone }))
  expect(await admin.call(contract.answerPrivacyRequest, answerOf(id))).toMatchObject({ applicantName: '已注销用户', details: '' })
  expect((await person.refusal(contract.exportMyData)).status).toBe(401)
  await testApp.stranger.call(requestCode, { body: { phone } })
  const findCode = () => testApp.messages.findLast((message) => message.phone === phone)?.text.match(/\d{6}/)?.[0] ?? ''
  await expect.poll(findCode).not.toBe('')
  const me = await testApp.stranger.call(signIn, {
    body: { phone, code: findCode(), name: '新机主', deviceId: randomUUID(), deviceName: '手机' },
  })
  expect(me).toMatchObject({ name: '新机主', posts: [] })
})

test('an account with a staff role cannot be closed, even if the role came after the request', async () => {
  expect((await admin.refusal(contract.putPrivacyRequest, requestOf({ kind: 'CLOSE_ACCOUNT' }))).code).toBe('WRONG_STATE')
  const phone = '19700009999'
  const { id } = await submit(await testApp.signIn('MEMBER', '甲村党支部', { phone }), { kind: 'CLOSE_ACCOUNT' })
  await testApp.signIn('RECORDER', '甲村党支部', { phone })
  expect((await admin.refusal(contract.answerPrivacyRequest, answerOf(id))).code).toBe('WRONG_STATE')
})

test('the journal names no person, and repeats later erasures on a restored database once', async () => {
  const [erasing, closing] = [await createApplicant('春来'), await createApplicant('秋去')]
  const name = `restored_${randomUUID().slice(0, 8)}`
  const url = await copyDatabase(testApp.url, name)
  await grant(erasing.person, { kind: 'ERASE' })
  await grant(closing.person, { kind: 'CLOSE_ACCOUNT' })
  await runJobToEnd(testApp.app, 'privacy.writeJournal')
  const journal = await readFile(join(testApp.dataDir, 'erasures.jsonl'), 'utf8')
  expect(journal).not.toMatch(/春来|秋去|19700000/)
  const { entries, damagedLines } = parseJournal(`{"id":"trunc${journal}`)
  expect(damagedLines).toEqual([1])

  const restored = await testApp.openBeside(testApp.dataDir, { url })
  try {
    const person = erasing.person.on(restored.http)
    expect(await download(person)).toContain('春来的提问')
    expect(await reapplyErasures(restored.jobsPool, restored.services, entries)).toEqual({ applied: 4, blocked: [] })
    expect(await download(person)).not.toMatch(/春来的|6230000000001234/)
    expect((await closing.person.on(restored.http).refusal(contract.exportMyData)).status).toBe(401)
    await ask(person, '恢复之后的提问')
    expect((await reapplyErasures(restored.jobsPool, restored.services, entries)).applied).toBe(0)
    expect(await countQuestions(person)).toBe(1)
  } finally {
    await restored.close()
    await runStatement(testApp.url, `drop database ${name} with (force)`)
  }
})

async function createRosterMember(name: string, phone: string) {
  const params = { organisationId: testApp.node('甲村党支部').id, memberId: randomUUID() }
  const body = memberBody({ name, phone })
  const { version } = await secretary.call(putMember, { params, body })
  const member = await testApp.signIn('MEMBER', '甲村党支部', { name, phone, memberId: params.memberId })
  return { member, params, body: { ...body, version } }
}

test('a member’s dues relief is downloaded, and listed as kept with its title', async () => {
  const { member } = await createRosterMember('李谷雨', '19700009001')
  const body = { procedure: 'dues-relief', version: 1, answers: { hardship: '房屋受灾', months: 3, relief: 'EXEMPT' } }
  const { number } = await member.call(openMyCase, { params: { caseId: randomUUID() }, body })
  expect(await download(member)).toContain('房屋受灾')
  await grant(member, { kind: 'ERASE' })
  const { items } = await member.call(contract.listMyPrivacyRequests, { query: {} })
  expect(items[0]?.outcome?.kept[0]).toMatchObject({ what: { zh: `党费减免（办件 ${number}）` }, why: { zh: '属于党组织的工作记录。' } })
})

test('a handler sees counts and reasons, but no number, title or date of a kept case', async () => {
  const person = await testApp.signIn('MEMBER', '甲村党支部')
  const { caseId } = await apply(person, '芒种')
  await apply(person, '芒种')
  await apply(person, '芒种')
  await testApp.inside((ctx) => ctx.query(sql`update cases.case set closed_on = platform.today() where id = ${caseId}`))
  const { id } = await submit(person, { kind: 'ERASE', category: 'CASES' })
  const listed = (await admin.call(contract.listPrivacyRequests, { query: {} })).items.find((item) => item.id === id)
  const answer = () => admin.call(contract.answerPrivacyRequest, answerOf(id))
  for (const request of [listed, await answer(), await answer()]) {
    expect(request?.outcome?.kept.map(({ what }) => what.en).toSorted()).toEqual(['Cases (1)', 'Cases (2)', 'Copies in backups'])
    expect(JSON.stringify(request?.outcome)).not.toMatch(/\d{4}/)
  }
})

test('only a granted correction takes the account’s name from the roster', async () => {
  const { member, params, body } = await createRosterMember('李小瞒', '19700009002')
  await secretary.call(putMember, { params, body: { ...body, name: '李小满' } })
  for (const [state, name] of [
    ['REFUSED', '李小瞒'],
    ['DONE', '李小满'],
  ] as const) {
    const { id } = await submit(member, { kind: 'CORRECT', details: '姓名有误' })
    expect((await secretary.call(contract.answerPrivacyRequest, answerOf(id, state))).applicantName).toBe(name)
  }
})

test('the English download has an English file name', async () => {
  const { headers } = await testApp.app.http.inject({
    url: placeOf(contract.exportMyData),
    headers: { ...secretary.headers, 'accept-language': 'en' },
  })
  expect(headers['content-disposition']).toContain('personal-data-')
})

test('after a closure, the member needs the end of their identity number on every new device', async () => {
  const phone = '19700009003'
  const { member, body } = await createRosterMember('李夏至', phone)
  await grant(member, { kind: 'CLOSE_ACCOUNT' })
  const listCodes = () => testApp.messages.filter((message) => message.phone === phone).flatMap(({ text }) => text.match(/\d{6}/) ?? [])
  for (const deviceName of ['手机', '平板']) {
    await testApp.inside((ctx) => ctx.query(sql`delete from platform.one_time_code`))
    const sent = listCodes().length
    await testApp.stranger.call(requestCode, { body: { phone } })
    await expect.poll(() => listCodes().length).toBe(sent + 1)
    const input = { phone, code: listCodes().at(-1) ?? '', deviceId: randomUUID(), deviceName }
    expect((await testApp.stranger.refusal(signIn, { body: input })).code).toBe('WHICH_MEMBER')
    const idEnd = body.identityNumber?.slice(-4) ?? ''
    expect(await testApp.stranger.call(signIn, { body: { ...input, idEnd } })).toMatchObject({ name: '李夏至' })
  }
})

test('a handler types a name only for a resident whose account is open', async () => {
  const takesName = async (handler: Person, id: string) =>
    (await handler.call(contract.listPrivacyRequests, { query: { limit: 100 } })).items.find((each) => each.id === id)?.takesName
  const correction = { kind: 'CORRECT', details: '姓名有误' } as const
  const { member } = await createRosterMember('李小满', '19700009004')
  expect(await takesName(secretary, (await submit(member, correction)).id)).toBe(false)
  const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '群众甲' })
  const { id } = await submit(resident, correction)
  expect(await takesName(secretary, id)).toBe(true)
  await grant(resident, { kind: 'CLOSE_ACCOUNT' })
  expect(await takesName(secretary, id)).toBe(false)
})
