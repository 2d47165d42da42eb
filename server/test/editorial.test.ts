/** An office with one administrator publishes through narrow posts, and sets its own number of reviews. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getCase, listCases, listOpenable, openCase } from '#contract/core/cases'
import { listMembers } from '#contract/directory/members'
import { putProvision } from '#contract/directory/provisions'
import { getArticle } from '#contract/media/news'
import { getRevision } from '#contract/media/newsEditing'
import { putPack } from '#contract/party-life/study'
import { listMyTasks } from '#contract/portal/tasks'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from './drivers/approvals.ts'
import { submitArticle, takeContentStep } from './drivers/editorial.ts'
import { approvePack } from './drivers/studyPack.ts'

let testApp: TestApp
let organisationId: string
let admin: Person
let editor: Person
let first: Person
let second: Person
let approver: Person

beforeAll(async () => {
  testApp = await createTestApp([{ name: '县委', kind: 'LOCAL_COMMITTEE', above: null, county: '532530' }])
  organisationId = testApp.node('县委').id
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委', { name: '杨管理' })
  editor = await testApp.signIn('EDITOR', '县委', { name: '周编辑' })
  first = await testApp.signIn('REVIEWER', '县委', { name: '赵初审' })
  second = await testApp.signIn('REVIEWER', '县委', { name: '钱复审' })
  approver = await testApp.signIn('APPROVER', '县委', { name: '孙部长' })
})
afterAll(() => testApp.close())

const tasksOf = async (by: Person) => (await by.call(listMyTasks)).items.map(({ title }) => title.zh)
const submitPack = (packId: string, version?: number) =>
  editor.call(putPack, {
    params: { organisationId, packId },
    body: { title: '党章导读', minutes: 30, parts: [{ id: randomUUID(), kind: 'ARTICLE', title: '总纲', text: '正文' }], version },
  })
async function open(by: Person, procedure: string, answers: Record<string, unknown>) {
  const params = { organisationId, caseId: randomUUID() }
  await by.call(openCase, { params, body: { procedure, version: 1, answers } })
  return params
}
const dayAhead = (days: number) => addDays(dayOf(new Date()), days)
const provision = (counts: object = {}) => ({
  params: { organisationId, provisionId: randomUUID() },
  body: {
    ruleId: 'CONTENT-REVIEWS',
    from: dayAhead(1),
    params: { articleReviews: 1, filmReviews: 2, hallReviews: 3, packReviews: 0, ...counts },
    source: '县组发9号',
    article: null,
  },
})

test('an article has three reviews by default, each a task for its own post only', async () => {
  const params = await submitArticle(editor, organisationId, '全县党建工作会议召开')
  expect(await Promise.all([editor, first, approver].map(tasksOf))).toEqual([[], ['资讯：待初审'], []])
  await first.call(getRevision, { params: { organisationId, articleId: params.caseId, number: 1 } })
  await expect(takeContentStep(approver, params, 'first')).rejects.toThrow('WRONG_STATE')
  await takeContentStep(first, params, 'first')
  await takeContentStep(second, params, 'second')
  expect(await tasksOf(approver)).toEqual(['资讯：待终审'])
  expect(await takeContentStep(approver, params, 'final')).toBe('SHOWN')
})

test('the narrow posts publish a study pack and a disclosure', async () => {
  const { id } = await submitPack(randomUUID())
  await approvePack(id, [first, second, approver])
  expect(await submitPack(id, 1)).toMatchObject({ isPublished: true, review: { state: 'FIRST' } })
  const params = await open(editor, 'disclosure', { title: '党费收支', kind: 'PARTY', text: '正文', reach: 'BELOW', until: dayAhead(30) })
  expect(await takeContentStep(approver, params, 'publish', { clean: true })).toBe('SHOWN_BELOW')
})

test('the narrow posts see neither the roster nor other cases', async () => {
  const other = await open(admin, 'training-need', { subject: '党务工作', people: 20 })
  const params = { organisationId }
  for (const person of [editor, first, approver]) {
    expect(await person.refusal(listMembers, { params })).toMatchObject({ status: 403 })
    expect(await person.refusal(getCase, { params: other })).toMatchObject({ status: 404 })
    expect((await person.call(listCases, { params, query: { view: 'all' } })).items.map(({ id }) => id)).not.toContain(other.caseId)
  }
  expect((await editor.call(listOpenable, { params })).codes.toSorted()).toEqual(['article', 'disclosure', 'film'])
  expect((await first.call(listOpenable, { params })).codes).toEqual([])
})

test.each([
  ['articleReviews', 0],
  ['hallReviews', 4],
  ['packReviews', 1.5],
])('%s cannot be %d', async (name, count) => {
  expect(await admin.refusal(putProvision, provision({ [name]: count }))).toMatchObject({ fields: [{ path: `body.params.${name}` }] })
})

describe('after the approver agrees to fewer reviews', () => {
  beforeAll(async () => {
    const request = provision()
    await withApproval(approver, () => admin.call(putProvision, request))
    await testApp.passTime(new Date(`${request.body.from}T00:00:30+08:00`))
  })

  test('an article with one review goes to the final one, also after a correction', async () => {
    const params = await submitArticle(admin, organisationId, '初稿')
    expect(await takeContentStep(approver, params, 'final', { verdict: 'BACK', fault: '标题有误' })).toBe('RETURNED')
    expect(await takeContentStep(editor, params, 'correct', { title: '定稿', column: 'NEWS', text: '正文', reach: 'EVERYBODY' })).toBe(
      'FINAL',
    )
    await takeContentStep(approver, params, 'final')
    expect(await testApp.stranger.call(getArticle, { params: { articleId: params.caseId } })).toMatchObject({ title: '定稿' })
  })

  test('a film with two reviews skips the second, and keeps its rights check', async () => {
    const params = await open(editor, 'film', { title: '油茶怎么种', kind: 'COURSE', languages: ['zh'], about: '种植技术' })
    await takeContentStep(approver, params, 'approve', { readyOn: dayAhead(9) })
    await takeContentStep(editor, params, 'deliver', { minutes: 9, where: '光盘12号', reach: 'EVERYBODY' })
    expect(await takeContentStep(first, params, 'first')).toBe('FINAL')
    expect(await takeContentStep(approver, params, 'final')).toBe('RIGHTS')
    expect(await takeContentStep(first, params, 'release', { owner: '县委', licence: '自有', ends: dayAhead(90), agreed: true })).toBe(
      'SHOWN',
    )
  })

  test('a study pack without reviews is published at once, and so is a change', async () => {
    const id = randomUUID()
    expect(await submitPack(id)).toMatchObject({ isPublished: true, version: 1 })
    expect(await submitPack(id, 1)).toMatchObject({ version: 2, review: { state: 'APPROVED' } })
  })
})
