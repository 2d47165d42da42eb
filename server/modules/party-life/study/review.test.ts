/** Tests that members get only study packs that have passed three reviews. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openCase, takeStep } from '#contract/core/cases'
import * as study from '#contract/party-life/study'
import { putFile } from '#contract/portal/files'
import { listMyTasks } from '#contract/portal/tasks'
import { insert } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { createWavTone } from '../../../test/fixtures/audio.ts'
import { approvePack, buildReviewStep } from '../../../test/drivers/studyPack.ts'
import { article } from './demo/seed.ts'

const town = '甲镇党委'
let testApp: TestApp
let author: Person
let first: Person
let second: Person
let final: Person
let member: Person

beforeAll(async () => {
  testApp = await createTestApp()
  const signIn = (name: string) => testApp.signIn('COMMITTEE_ADMIN', town, { name })
  author = await signIn('周丽萍')
  first = await signIn('赵初审')
  second = await signIn('钱复审')
  final = await signIn('孙终审')
  member = await testApp.signIn('MEMBER', '甲村党支部')
})
afterAll(() => testApp.close())

const partId = randomUUID()
const paramsOf = (packId: string) => ({ organisationId: testApp.node(town).id, packId })
const submit = (packId: string, title: string, version?: number, by = author) =>
  by.call(study.putPack, {
    params: paramsOf(packId),
    body: { title, minutes: 30, parts: [{ id: partId, kind: 'ARTICLE', title: '读一读', text: `${title}的正文` }], version },
  })
const read = (by: Person, packId: string) => by.call(study.getPack, { params: { packId } })
const take = async (...step: Parameters<typeof buildReviewStep>) => step[0].call(takeStep, await buildReviewStep(...step))
const refusalOf = async (...step: Parameters<typeof buildReviewStep>) =>
  (await step[0].refusal(takeStep, await buildReviewStep(...step))).code
const offeredIds = async () => (await member.call(study.listPacks, {})).items.map(({ id }) => id)
const tasksOf = async (by: Person) => (await by.call(listMyTasks)).items.map(({ title }) => title.zh).join()

test('a new pack and its files reach members only after three reviews by three other people', async () => {
  const [packId, fileId] = [randomUUID(), randomUUID()]
  await author.call(putFile, { params: { fileId }, query: { name: '听.wav' }, body: createWavTone(500) })
  const body = { title: '守边护林', minutes: 30, parts: [{ id: partId, kind: 'AUDIO' as const, title: '听', fileId }] }
  const fileStatus = async ({ headers }: Person) =>
    (await testApp.app.http.inject({ url: `/api/study/packs/${packId}/parts/${partId}/content`, headers })).statusCode
  expect(await author.call(study.putPack, { params: paramsOf(packId), body })).toMatchObject({
    isPublished: false,
    review: { state: 'FIRST' },
  })
  expect(await tasksOf(first)).toContain('学习资料：待初审')
  expect(await refusalOf(author, packId, 'first')).toBe('SAME_PERSON')
  await approvePack(packId, [first, second])
  expect(await refusalOf(first, packId, 'final')).toBe('SAME_PERSON')
  expect(await offeredIds()).not.toContain(packId)
  expect((await member.refusal(study.getPack, { params: { packId } })).status).toBe(404)
  expect([await fileStatus(member), await fileStatus(final)]).toEqual([404, 200])
  await take(final, packId, 'final')
  expect(await offeredIds()).toContain(packId)
  expect(await fileStatus(member)).toBe(200)
})

test('a pack from before the reviews stays published, and keeps its content until a change is approved', async () => {
  const { id: organisationId, county, path } = testApp.node(town)
  const id = randomUUID()
  const content = { title: '原稿', parts: [article('old', '读一读', '原文')], bytes: 6, minutes: 30, contentHash: Buffer.alloc(0) }
  await testApp.inside((ctx) => ctx.query(insert('study.pack', { county, id, organisationId, path, ...content })))
  expect(await read(author, id)).toMatchObject({ isPublished: true, review: null })
  expect(await submit(id, '新稿', 1)).toMatchObject({ title: '新稿', version: 2, isPublished: true, review: { state: 'FIRST' } })
  expect(await read(member, id)).toMatchObject({ title: '原稿', version: 1, parts: [{ text: '原文' }], review: null })
  expect((await member.call(study.listPacks, {})).items).toContainEqual(expect.objectContaining({ title: '原稿', review: null }))
  await approvePack(id, [first, second, final])
  expect(await read(member, id)).toMatchObject({ title: '新稿', version: 2, parts: [{ text: '新稿的正文' }] })
  expect(await submit(id, '新稿', 1), 'a retried request').toMatchObject({ version: 2, review: { state: 'APPROVED' } })
  expect(await submit(id, '第三稿', 2)).toMatchObject({ version: 3, review: { state: 'FIRST' } })
})

test('the publisher sees why a pack was returned, and corrects it in the same case', async () => {
  const { id, review } = await submit(randomUUID(), '有错字')
  await take(first, id, 'first', { verdict: 'BACK', fault: '标题有错字' })
  expect(await tasksOf(author)).toContain('待修改')
  expect((await submit(id, '有错字')).review, 'a retried request').toMatchObject({ state: 'RETURNED', returnReason: '标题有错字' })
  expect((await submit(id, '改好了', 1)).review).toEqual({ caseId: review?.caseId, state: 'FIRST', returnReason: '' })
  await approvePack(id, [first, second, final])
  expect(await read(member, id)).toMatchObject({ title: '改好了' })
})

test('an edit during the review restarts it, voids a pending approval and bars the editor from reviewing', async () => {
  const { id } = await submit(randomUUID(), '第一稿')
  await take(first, id, 'first')
  expect((await submit(id, '第二稿', 1)).review?.state).toBe('FIRST')
  const earlyApproval = await buildReviewStep(first, id, 'first')
  await submit(id, '第三稿', 2, second)
  expect((await first.refusal(takeStep, earlyApproval)).code).toBe('STALE_VERSION')
  expect(await refusalOf(second, id, 'first')).toBe('SAME_PERSON')
})

test('a cancelled review can be started again, and withdrawing the pack ends it', async () => {
  const { id } = await submit(randomUUID(), '再想想')
  await take(author, id, 'withdraw', { reason: '暂缓' })
  expect((await read(author, id)).review?.state).toBe('DROPPED')
  expect(await submit(id, '再想想', 1)).toMatchObject({ version: 2, review: { state: 'FIRST' } })
  const withdrawn = await author.call(study.withdrawPack, { params: paramsOf(id), body: { reason: '不再需要' } })
  expect(withdrawn).toMatchObject({ version: 3, isPublished: false, review: { state: 'DROPPED' } })
  expect(await refusalOf(first, id, 'first')).toBe('WRONG_STATE')
})

test('a review cannot be opened without a pack', async () => {
  const params = { organisationId: testApp.node(town).id, caseId: randomUUID() }
  expect((await author.refusal(openCase, { params, body: { procedure: 'study-pack', version: 1, answers: {} } })).code).toBe('WRONG_STATE')
})
