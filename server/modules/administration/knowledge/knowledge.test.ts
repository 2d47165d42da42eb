import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/administration/knowledge'
import { putChange } from '#contract/directory/organisations'
import type { BodyIn } from '#contract/operation'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { onBehalfOf, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { openCountyApp } from '../../../test/fixtures/county.ts'
import { deskAt } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree } from '../../../test/harness/tree.ts'
import { searchKnowledge } from './index.ts'
import { putQuestion } from './questions.ts'

const today = dayOf(new Date())
let testApp: TestApp
let province: Person, town: Person, secretary: Person, member: Person

beforeAll(async () => {
  const branches = ['迁出支部', '撤并支部', '缺员支部'].map((name) => ({
    name,
    kind: 'BRANCH' as const,
    above: '甲镇党委',
    county: '532530',
  }))
  testApp = await createTestApp([...smallTree, ...branches])
  province = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王海燕' })
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  member = await testApp.signIn('MEMBER', '甲村党支部', { name: '白云芬' })
})
afterAll(() => testApp.close())

async function publish(person: Person, title: string, details: Partial<BodyIn<typeof contract.putKnowledgeDocument>> = {}) {
  const body = {
    kind: 'DOCUMENT' as const,
    title,
    audience: 'MEMBERS' as const,
    effectiveFrom: today,
    articles: [{ label: '', text: '正文。' }],
    ...details,
  }
  const request = { params: { documentId: randomUUID() }, body }
  await person.call(contract.putKnowledgeDocument, request)
  return request
}

/** @param reader a post, or the county of a visitor */
const search = (word: string, reader: [Role, string] | string): Promise<string[]> =>
  testApp.inside(async (ctx) => {
    const isVisitor = typeof reader === 'string'
    const node = isVisitor ? undefined : await testApp.app.services.hierarchy.find(ctx, testApp.node(reader[1]).id)
    const post = isVisitor || node === undefined ? null : { id: randomUUID(), role: reader[0], node, from: today, until: null }
    const found = await ctx.as(onBehalfOf({ id: randomUUID() }, post), (own) =>
      searchKnowledge(own, { required: [[word]], optional: [] }, { app: 'phone', county: isVisitor ? reader : undefined }),
    )
    return found.map(({ title }) => title.zh).toSorted()
  })

const ask = (person: Person, text: string) => person.call(contract.askSuperior, { params: { questionId: randomUUID() }, body: { text } })
const listTasks = async (person: Person) =>
  (await person.call(listMyTasks)).items.filter(({ kind }) => kind === 'knowledge.question').map(({ note }) => note.zh)
const listTitles = async (person: Person, q: string) =>
  (await person.call(contract.listKnowledgeDocuments, { query: { q } })).items.map(({ title }) => title)

async function reorganise(name: string, change: BodyIn<typeof putChange>['change']): Promise<void> {
  const request = {
    params: { organisationId: testApp.node(name).id, changeId: randomUUID() },
    body: { documentNo: name, decidedOn: today, effectiveOn: today, change },
  }
  await withApproval(await testApp.signIn('ORG_DEPARTMENT', '省委'), () => province.call(putChange, request))
}

test('each audience finds only its documents @main', async () => {
  for (const audience of contract.knowledgeAudiences) await publish(town, `草果${audience}`, { audience })
  await publish(province, '草果全省', { audience: 'PUBLIC' })
  expect(await search('草果', ['RECORDER', '甲村党支部'])).toEqual(['草果MEMBERS', '草果PUBLIC', '草果STAFF', '草果全省'])
  expect(await search('草果', ['MEMBER', '甲村党支部'])).toEqual(['草果MEMBERS', '草果PUBLIC', '草果全省'])
  expect(await search('草果', ['AUDITOR', '甲镇党委'])).toEqual(['草果PUBLIC', '草果全省'])
  expect(await search('草果', ['RECORDER', '丙村党支部'])).toEqual(['草果全省'])
  expect(await search('草果', '532530')).toEqual(['草果PUBLIC', '草果全省'])
  expect(await search('草果', '530602')).toEqual(['草果全省'])
})

test('withdrawn, expired and future documents are hidden from readers until they are restored or redated', async () => {
  const expired = await publish(town, '香蕉1', { effectiveFrom: addDays(today, -9), effectiveUntil: addDays(today, -1) })
  const future = await publish(town, '香蕉2', { effectiveFrom: addDays(today, 1) })
  const withdrawn = await publish(town, '香蕉3', { audience: 'PUBLIC' })
  await town.call(contract.putKnowledgeWithdrawal, { ...withdrawn, body: { isWithdrawn: true } })
  expect(await search('香蕉', ['COMMITTEE_ADMIN', '甲镇党委'])).toEqual([])
  expect(await listTitles(secretary, '香蕉')).toEqual([])
  expect(await listTitles(town, '香蕉')).toEqual(['香蕉3', '香蕉2', '香蕉1'])
  for (const { params } of [expired, future, withdrawn])
    expect((await member.refusal(contract.getKnowledgeDocument, { params })).status).toBe(404)
  await town.call(contract.putKnowledgeWithdrawal, { ...withdrawn, body: { isWithdrawn: false } })
  await town.call(contract.putKnowledgeDocument, { ...expired, body: { ...expired.body, effectiveUntil: today, version: 1 } })
  expect(await search('香蕉', ['MEMBER', '甲村党支部'])).toEqual(['香蕉1', '香蕉3'])
})

test('a subordinate finds a document by its number, and can neither edit nor withdraw it', async () => {
  const { params, body } = await publish(town, '值班', { documentNo: '甲发〔2026〕7号', audience: 'STAFF' })
  expect(await listTitles(secretary, '[2026]７号')).toEqual(['值班'])
  expect(await search('20267号', ['RECORDER', '甲村党支部'])).toEqual(['值班 甲发〔2026〕7号'])
  expect((await member.refusal(contract.getKnowledgeDocument, { params })).status).toBe(404)
  expect((await secretary.refusal(contract.putKnowledgeDocument, { params, body: { ...body, title: '改', version: 1 } })).code).toBe(
    'ID_TAKEN',
  )
  expect((await secretary.refusal(contract.putKnowledgeWithdrawal, { params, body: { isWithdrawn: true } })).status).toBe(404)
})

test('an office can reuse a document number only while the other document is withdrawn', async () => {
  const { params, body } = await publish(town, '防汛', { documentNo: '甲发〔2025〕9号' })
  const copy = { params: { documentId: randomUUID() }, body: { ...body, documentNo: '甲发[2025] ９号' } }
  expect((await town.refusal(contract.putKnowledgeDocument, copy)).detail).toContain('该文号已用于“防汛”')
  await publish(secretary, '防汛', body)
  await town.call(contract.putKnowledgeWithdrawal, { params, body: { isWithdrawn: true } })
  await town.call(contract.putKnowledgeDocument, copy)
  expect((await town.refusal(contract.putKnowledgeWithdrawal, { params, body: { isWithdrawn: false } })).detail).toContain('该文号已用于')
})

test('only the first passage has the full title of the issuing notice', async () => {
  const articles = ['', '第一条'].map((label) => ({ label, text: '甘蔗。' }))
  await publish(town, '甲镇关于印发《甘蔗办法》的通知', { articles })
  expect(await search('甘蔗', ['MEMBER', '甲村党支部'])).toEqual(['甘蔗办法 第一条', '甲镇关于印发《甘蔗办法》的通知'])
})

test('a secretary cannot restore an answer that a superior withdrew, even after withdrawing it again', async () => {
  const { params } = await publish(secretary, '芒果', { kind: 'ANSWER' })
  const restore = { params, body: { isWithdrawn: false } }
  for (const person of [secretary, town, secretary])
    await person.call(contract.putKnowledgeWithdrawal, { params, body: { isWithdrawn: true } })
  expect((await secretary.refusal(contract.putKnowledgeWithdrawal, restore)).detail).toContain('由甲镇党委撤回')
  await province.call(contract.putKnowledgeWithdrawal, restore)
  expect(await listTitles(member, '芒果')).toEqual(['芒果'])
})

test('a moved branch keeps its documents and loses those of its former superior', async () => {
  await publish(town, '橡胶镇')
  await publish(await testApp.signIn('BRANCH_SECRETARY', '迁出支部'), '橡胶村')
  await reorganise('迁出支部', { kind: 'MOVE', newParentId: testApp.node('甲县委').id })
  expect(await search('橡胶', ['MEMBER', '迁出支部'])).toEqual(['橡胶村'])
})

test('the successor of a merged branch gets its documents and questions', async () => {
  const { params } = await publish(await testApp.signIn('BRANCH_SECRETARY', '撤并支部'), '茶叶')
  await ask(await testApp.signIn('MEMBER', '撤并支部'), '何时合并？')
  await reorganise('撤并支部', { kind: 'MERGE', into: testApp.node('乙村党支部').id })
  const successor = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  expect(await search('茶叶', ['MEMBER', '乙村党支部'])).toEqual(['茶叶'])
  expect(await search('茶叶', ['MEMBER', '甲村党支部'])).toEqual([])
  expect((await successor.call(contract.getKnowledgeDocument, { params })).canEdit).toBe(true)
  expect(await listTasks(successor)).toEqual(['何时合并？'])
})

test('a question is passed up, and its reply reaches the asker and becomes an answer without their name', async () => {
  const params = { questionId: (await ask(member, '徽章丢了怎么办？')).id }
  expect(await listTasks(secretary)).toEqual(['徽章丢了怎么办？'])
  expect((await secretary.call(contract.escalateQuestion, { params, body: {} })).officeName).toBe('甲镇党委')
  expect((await secretary.refusal(contract.replyToQuestion, { params, body: { reply: '不知道' } })).status).toBe(404)
  const body = {
    reply: '白云芬同志，请到镇上领取。',
    answer: { title: '徽章如何补领？', text: '到镇上领取。', audience: 'MEMBERS' as const },
  }
  const named = await town.refusal(contract.replyToQuestion, { params, body: { ...body, answer: { ...body.answer, text: body.reply } } })
  expect(named.detail).toContain('请删去提问人姓名')
  await town.call(contract.replyToQuestion, { params, body })
  await town.call(contract.replyToQuestion, { params, body })
  expect([await listTasks(secretary), await listTasks(town)]).toEqual([[], []])
  expect((await member.call(contract.listAskedQuestions)).items).toMatchObject([{ reply: body.reply }])
  expect((await member.call(listNotifications)).items).toMatchObject([{ title: { zh: '甲镇党委已答复您的提问' } }])
  expect(await search('徽章', ['MEMBER', '乙村党支部'])).toEqual(['徽章如何补领？'])
})

test('a question skips levels without officers, and moves on when its office loses them', async () => {
  const { id, officeName } = await ask(town, '县里无人')
  expect(officeName).toBe('省委')
  expect((await province.refusal(contract.escalateQuestion, { params: { questionId: id }, body: {} })).code).toBe('WRONG_STATE')
  const { accountId } = await testApp.signIn('BRANCH_SECRETARY', '缺员支部')
  expect((await ask(await testApp.signIn('MEMBER', '缺员支部'), '书记离任')).officeName).toBe('缺员支部')
  await testApp.inside((ctx) => ctx.query(sql`update platform.account set closed_at = platform.now() where id = ${accountId}`))
  await runJobToEnd(testApp.app, 'knowledge.rerouteQuestions')
  expect(await listTasks(town)).toEqual(['书记离任'])
})

test('in one county, a resident reaches the nearest staffed agency or else the committee, whose internal documents stay its own', async () => {
  const { app, township, village } = await openCountyApp()
  try {
    const askAsResident = (areaCode?: string) =>
      app.inside((ctx) =>
        ctx.as(onBehalfOf({ id: randomUUID() }), (own) => putQuestion(own, randomUUID(), { text: '几点开门？', areaCode }, true)),
      )
    await publish(await app.signIn('ORG_DEPARTMENT', '县委'), '党内')
    expect([(await askAsResident()).officeName, (await askAsResident(village.code)).officeName]).toEqual(['县委', '县委'])
    const { person: clerk } = await deskAt(app, '办事员', township.code)
    const { id, officeName } = await askAsResident(village.code)
    expect(officeName).toContain('便民服务中心')
    expect((await clerk.call(contract.escalateQuestion, { params: { questionId: id }, body: {} })).officeName).toBe('县委')
    await publish(clerk, '窗口', { audience: 'STAFF' })
    expect(await listTitles((await deskAt(app, '代办员', village.code)).person, '')).toEqual(['窗口'])
  } finally {
    await app.close()
  }
})
