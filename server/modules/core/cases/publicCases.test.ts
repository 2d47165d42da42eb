/** Tests a village's financial disclosure: drafting, review by a second person, publication, and public questions and answers. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { putFile } from '#contract/portal/files'
import { getShown, getShownFile, listChoices, listShown } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { deskOf } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

const village = '甲村党支部'
const [caseId, questionId] = [randomUUID(), randomUUID()]
let testApp: TestApp
let recorder: Person
let secretary: Person
let resident: Person

beforeAll(async () => {
  testApp = await createTestApp()
  recorder = await testApp.signIn('RECORDER', village, { name: '白云芬' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', village, { name: '李阿普' })
  resident = await testApp.signIn('GROUP_LEADER', '丙村党支部', { name: '张绍明' })
})
afterAll(() => testApp.close())

const caseParams = () => ({ organisationId: testApp.node(village).id, caseId })
const stepRequest = (name: string, seen: number, answers = {}) => ({
  params: { ...caseParams(), entryId: randomUUID() },
  body: { step: name, seen, answers },
})
const titles = async (who: Person, query: object = {}) => (await who.call(listShown, { query })).items.map(({ name }) => name)

const signed = { publisher: '甲村村民委员会', overseen: '监督委员会李大山' }

test('a disclosure becomes public only after a second person approves it', async () => {
  const fileId = randomUUID()
  const { name, mediaType } = await recorder.call(putFile, {
    params: { fileId },
    query: { name: '收据.pdf' },
    body: Buffer.from('%PDF-1.4'),
  })
  const answers = {
    files: [{ fileId, name, mediaType }],
    title: '三季度集体收支',
    kind: 'MONEY',
    text: '收入 3 项，支出 5 项。',
    income: 1_280_000,
    spent: 930_000,
    ...signed,
    until: addDays(dayOf(new Date()), 30),
  }
  await recorder.call(contract.openCase, { params: caseParams(), body: { procedure: 'disclosure', version: 1, answers } })
  const theirs = { params: { ...caseParams(), caseId: randomUUID() }, body: { procedure: 'disclosure', version: 1, answers } }
  expect(await secretary.refusal(contract.openCase, theirs), 'a file of another user').toMatchObject({
    fields: [{ path: 'body.answers.files' }],
  })
  const read = (who: Person) => who.ask(getShownFile, { params: { caseId, fileId } })
  expect((await read(testApp.stranger)).status).toBe(404)
  expect(await titles(testApp.stranger)).toEqual([])
  expect((await testApp.stranger.refusal(getShown, { params: { caseId } })).status).toBe(404)
  expect((await secretary.call(listMyTasks)).items).toMatchObject([
    {
      title: { zh: '党务、村（居）务、财务公开：待审核' },
      note: { zh: '三季度集体收支（类别：财务）', en: '三季度集体收支 (Category: Finances)' },
    },
  ])
  await secretary.call(contract.takeStep, stepRequest('sendBack', 1, { fault: '少写了一笔' }))
  await recorder.call(contract.takeStep, stepRequest('correct', 2, answers))
  await secretary.call(contract.takeStep, stepRequest('publish', 3, { clean: true }))
  expect((await read(testApp.stranger)).status).toBe(200)
  expect(await titles(testApp.stranger)).toEqual(['三季度集体收支'])
  expect(await titles(testApp.stranger, { county: '532530', procedure: 'disclosure' })).toEqual(['三季度集体收支'])
  expect(await titles(testApp.stranger, { county: '530602' }), 'another county').toEqual([])
  const shown = await testApp.stranger.call(getShown, { params: { caseId } })
  expect(JSON.stringify(shown), 'internal comments are hidden').not.toContain('少写了一笔')
  expect(shown).toMatchObject({
    organisationName: village,
    forms: { content: { income: 1_280_000 } },
    leads: [{ procedure: 'open-question', field: 'about', own: true }],
  })
})

test("a disclosure appears only on its own village's notice screen", async () => {
  await testApp.inside((ctx) =>
    ctx.query(sql`update organisations.organisation set area_code = '532530102201' where id = ${caseParams().organisationId}`),
  )
  expect(await titles(testApp.stranger, { postedAt: '532530102201' })).toEqual(['三季度集体收支'])
  expect(await titles(testApp.stranger, { postedAt: '532530102202' })).toEqual([])
})

test("any user can ask about a disclosure, and the publisher's answer is shown without the asker's name", async () => {
  const choice = { params: { code: 'open-question', field: 'about' }, query: { county: '532530' } }
  const [chosen] = (await resident.call(listChoices, choice)).items
  expect(chosen).toMatchObject({ entryId: caseId, name: '三季度集体收支', organisationName: village })
  const { organisationName: _name, ...about } = chosen ?? { organisationName: '' }
  const ask = (answers: Record<string, unknown>) => ({
    params: { caseId: questionId },
    body: { procedure: 'open-question', version: 1, answers },
  })
  const question = '修路的五万元是谁付的？'
  expect(await resident.refusal(contract.openMyCase, ask({ about: { ...about, name: '别的' }, question }))).toMatchObject({
    fields: [{ path: 'body.answers.about' }],
  })
  expect(await resident.call(contract.openMyCase, ask({ about, question }))).toMatchObject({ waitsFor: [{ name: { zh: village } }] })
  expect((await recorder.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('公开事项咨询：待答复')
  expect(await titles(testApp.stranger, { about: caseId }), 'not yet answered').toEqual([])
  const answered = stepRequest('answer', 1, { answer: '镇里的补助，收据在村委会。', others: false })
  await recorder.call(contract.takeStep, { ...answered, params: { ...answered.params, caseId: questionId } })
  const { items } = await testApp.stranger.call(listShown, { query: { about: caseId } })
  expect(items).toMatchObject([{ said: { question, answer: '镇里的补助，收据在村委会。' } }])
  expect(JSON.stringify(await testApp.stranger.call(getShown, { params: { caseId: questionId } }))).not.toContain('张绍明')
})

test('a list leaves out the procedures named in `except`', async () => {
  expect(await titles(testApp.stranger, { except: 'article' })).toHaveLength(1)
  expect(await titles(testApp.stranger, { except: 'article,disclosure' })).toEqual([])
})

test('an out-of-range date or a malformed file id is rejected with the name of the field', async () => {
  const put = (answers: Record<string, unknown>) =>
    recorder.refusal(contract.openCase, {
      params: { ...caseParams(), caseId: randomUUID() },
      body: { procedure: 'disclosure', version: 1, answers },
    })
  const right = { title: '灯', kind: 'VILLAGE', text: '路灯修好了', ...signed, until: '2027-03-01' }
  expect(await put({ ...right, until: '9999-12-31' })).toMatchObject({ fields: [{ path: 'body.answers.until' }] })
  const files = [{ fileId: 'x', name: 'x', mediaType: 'x' }]
  expect(await put({ ...right, files })).toMatchObject({ fields: [{ path: 'body.answers.files' }] })
})

test('an answer that names other people is visible only to the asker', async () => {
  const { name, organisationId } = await testApp.stranger.call(getShown, { params: { caseId } })
  const id = randomUUID()
  const answers = { about: { entryId: caseId, name, organisationId }, question: '老王家领了多少？' }
  await resident.call(contract.openMyCase, { params: { caseId: id }, body: { procedure: 'open-question', version: 1, answers } })
  const answered = stepRequest('answer', 1, { answer: '他家按规定领的。', others: true })
  await recorder.call(contract.takeStep, { ...answered, params: { ...answered.params, caseId: id } })
  expect((await testApp.stranger.refusal(getShown, { params: { caseId: id } })).status).toBe(404)
  expect(await resident.call(contract.getMyCase, { params: { caseId: id } })).toMatchObject({ end: 'done' })
})

test('a retracted disclosure and its questions are hidden while it awaits correction', async () => {
  expect(await recorder.call(contract.takeStep, stepRequest('takeBack', 4, { reason: '数字有误' }))).toMatchObject({ state: 'TAKEN_BACK' })
  expect(await titles(testApp.stranger, { procedure: 'disclosure' })).toEqual([])
  for (const gone of [caseId, questionId])
    expect(
      (await testApp.stranger.refusal(getShown, { params: { caseId: gone } })).status,
      'the item and its question are both hidden',
    ).toBe(404)
  expect(await titles(testApp.stranger, { about: caseId })).toEqual([])
})

const lampDisclosure = { title: '换灯', kind: 'VILLAGE', text: '三组换了两盏灯', ...signed, until: addDays(dayOf(new Date()), 30) }
const other = { organisationId: '', caseId: randomUUID() }
const otherStepRequest = (name: string, seen: number, answers = {}) => ({
  params: { ...other, organisationId: testApp.node(village).id, entryId: randomUUID() },
  body: { step: name, seen, answers },
})

test('the author is notified of each return, and correcting the disclosure removes the notification', async () => {
  const countReturnNotices = async () => {
    await testApp.catchUp()
    return (await recorder.call(listNotifications)).items.filter(({ title }) => title.zh.includes('：待修改')).length
  }
  const params = { ...other, organisationId: testApp.node(village).id }
  await recorder.call(contract.openCase, { params, body: { procedure: 'disclosure', version: 1, answers: lampDisclosure } })
  const before = await countReturnNotices()
  for (const seen of [1, 3]) {
    await secretary.call(contract.takeStep, otherStepRequest('sendBack', seen, { fault: '哪两盏？' }))
    expect(await countReturnNotices()).toBe(before + 1)
    await recorder.call(contract.takeStep, otherStepRequest('correct', seen + 1, lampDisclosure))
    expect(await countReturnNotices()).toBe(before)
  }
})

test('a blank reason and an end date in the past are rejected', async () => {
  const refused = async (who: Person, request: ReturnType<typeof otherStepRequest>) =>
    (await who.refusal(contract.takeStep, request)).fields[0]?.path
  expect(await refused(secretary, otherStepRequest('sendBack', 5, { fault: ' \n ' }))).toBe('body.answers.fault')
  const body = { procedure: 'disclosure', version: 1, answers: { ...lampDisclosure, until: '2025-12-31' } }
  const params = { organisationId: testApp.node(village).id, caseId: randomUUID() }
  expect((await recorder.refusal(contract.openCase, { params, body })).fields[0]?.path).toBe('body.answers.until')
})

test('the pending cases of a dissolved branch move to its superior', async () => {
  const above = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' }), testApp.node('甲镇党委').id)
  expect(await above.waiting()).toEqual([])
  await testApp.inside(async (ctx) => {
    const { id, county, path } = testApp.node(village)
    await ctx.query(sql`update organisations.organisation set dissolved_on = platform.today() where id = ${id}`)
    ctx.emit({ type: 'organisations.organisation.dissolved', county, nodeId: id, path, subjectId: id })
  })
  await testApp.catchUp()
  await runJobToEnd(testApp.app, 'cases.keepTime')
  const states = (await above.waiting()).map((title) => title.split('：')[1])
  expect(new Set(states)).toEqual(new Set(['撤回修改中', '待审核']))
})
