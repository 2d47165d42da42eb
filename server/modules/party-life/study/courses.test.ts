/** Tests progress in courses, assignments, practice, and documents as chapters. */
import { randomUUID } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import PdfKit from 'pdfkit'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getTimetable, putLesson } from '#contract/education/timetable'
import type { RichDocument } from '#contract/media/document'
import { endBroadcast, putBroadcast } from '#contract/media/live'
import type { BodyIn } from '#contract/operation'
import * as courses from '#contract/party-life/courses'
import { putGathering } from '#contract/party-life/meetings'
import { drawPractice, listPracticeTopics, putBankQuestion } from '#contract/party-life/questionbank'
import * as study from '#contract/party-life/study'
import { putFile } from '#contract/portal/files'
import { listMyTasks } from '#contract/portal/tasks'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { approvePack } from '../../../test/drivers/studyPack.ts'
import { addQuestion, openClass } from '../../../test/drivers/training.ts'
import { createZipWithParts } from '../../../test/fixtures/officeFiles.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let town: Person
let member: Person
let organisationId: string
const reviewers: Person[] = []

beforeAll(async () => {
  testApp = await createTestApp()
  organisationId = testApp.node('甲镇党委').id
  const [memberId] = await testApp.addMembers('甲村党支部', 3)
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  for (const name of ['赵初审', '钱复审', '孙终审']) reviewers.push(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name }))
})
afterAll(() => testApp.close())

const article = (text = '第一段。') => ({ id: randomUUID(), kind: 'ARTICLE' as const, title: '读一读', text })

async function publish(body: Partial<BodyIn<typeof study.putPack>>) {
  const packId = randomUUID()
  await town.call(study.putPack, { params: { organisationId, packId }, body: { title: '课程', minutes: 45, parts: [article()], ...body } })
  await approvePack(packId, reviewers)
  return member.call(study.getPack, { params: { packId } })
}

const finishing = (packId: string, partId = '', responses = {}) => ({
  params: { packId, partId },
  body: { deviceAt: new Date().toISOString(), responses },
})

test('a course is booked once as online study, after its quiz is passed, and an organiser sees only its completion', async () => {
  const question = await addQuestion(town, organisationId, { usage: 'PRACTICE' })
  const { id, parts } = await publish({
    title: '开好党员大会',
    parts: [article(), { id: randomUUID(), kind: 'QUIZ', title: '测验', questionIds: [question.id] }],
  })
  const params = { organisationId, assignmentId: randomUUID() }
  await town.call(courses.putAssignment, { params, body: { title: '冬训', audience: 'ALL_MEMBERS', packIds: [id] } })
  expect((await member.call(courses.getMyStudy, {})).assignments).toMatchObject([{ title: '冬训', courses: [{ packId: id }] }])

  await member.call(courses.finishChapter, finishing(id, parts[0]?.id))
  expect((await member.ask(courses.finishChapter, finishing(id, parts[1]?.id, { [question.id]: ['A'] }))).status).toBeGreaterThanOrEqual(
    400,
  )
  expect(await town.call(courses.listCompletions, { params, query: {} })).toMatchObject({ learnerCount: 3, completedCount: 0 })
  const passing = finishing(id, parts[1]?.id, { [question.id]: ['B'] })
  await Promise.all([member.call(courses.finishChapter, passing), member.call(courses.finishChapter, passing)])

  expect(await member.call(study.getMyLedger, { query: {} })).toMatchObject({
    online: [{ title: '开好党员大会' }],
    onlineTenths: 7,
    learning: { tenths: 0 },
  })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const seen = await secretary.call(courses.listCompletions, {
    params: { ...params, organisationId: testApp.node('甲村党支部').id },
    query: {},
  })
  expect(seen.items.flatMap(({ completedPackIds }) => completedPackIds)).toEqual([id])
  expect(Object.keys(seen.items[0] ?? {}).toSorted()).toEqual(['completedPackIds', 'memberId', 'name', 'organisationName'])
})

test('a learning path is offered only to holders of its post', async () => {
  const { id } = await publish({})
  const params = { organisationId, assignmentId: randomUUID() }
  await town.call(courses.putAssignment, { params, body: { title: '新任书记', audience: 'NEW_SECRETARIES', packIds: [id] } })
  expect((await member.call(courses.getMyStudy, {})).assignments.map(({ title }) => title)).not.toContain('新任书记')
  expect((await town.call(courses.listAssignableCourses, { params: { organisationId } })).items).toContainEqual({ id, title: '课程' })
})

test('courses are found by topic and by the text of a chapter', async () => {
  const { id } = await publish({ topic: '农技', parts: [article('草果要在林下种。')] })
  for (const query of [{ topic: '农技' }, { q: '草果' }])
    expect((await member.call(study.listPacks, { query })).items.map((pack) => pack.id)).toEqual([id])
})

test('exam questions are neither practised nor put into a quiz', async () => {
  const { id } = await addQuestion(town, organisationId, { topic: '保密' })
  expect((await member.call(listPracticeTopics, {})).items.map(({ topic }) => topic)).not.toContain('保密')
  expect((await member.call(drawPractice, { query: { topic: '保密' } })).items).toEqual([])
  const body = { title: '课程', minutes: 5, parts: [{ id: randomUUID(), kind: 'QUIZ' as const, title: '测验', questionIds: [id] }] }
  expect(await town.refusal(study.putPack, { params: { organisationId, packId: randomUUID() }, body })).toMatchObject({ code: 'INVALID' })
})

test('a PDF becomes a picture and a text per page, and a damaged one is refused', async () => {
  const pdf = new PdfKit().text('First page').addPage().text('Second page')
  pdf.end()
  const content = await buffer(pdf)
  const upload = (body: Buffer) => ({ params: { organisationId, fileId: randomUUID() }, query: { name: '课件.pdf' }, body })
  const { fileId } = await town.call(courses.putCourseDocument, upload(content))
  const { id: packId, parts } = await publish({ parts: [{ id: randomUUID(), kind: 'BOOKLET', title: '课件', fileId }] })
  expect(parts[0]?.attachments).toMatchObject([
    { mediaType: 'image/webp', text: 'First page' },
    { mediaType: 'image/webp', text: 'Second page' },
  ])
  expect((await member.ask(study.getPartFile, { params: { packId, partId: parts[0]?.attachments[1]?.id ?? '' } })).status).toBe(200)
  expect(await town.refusal(courses.putCourseDocument, upload(content.subarray(0, 60)))).toMatchObject({ code: 'FILE_NOT_READABLE' })
  expect(await town.refusal(courses.putCourseDocument, upload(Buffer.from('text')))).toMatchObject({ code: 'FILE_TYPE_REFUSED' })
})

test('the author of a document learns which pages may be incomplete, also from a repeated upload', async () => {
  const pdf = new PdfKit().text('Title page').addPage()
  pdf.end()
  const upload = { params: { organisationId, fileId: randomUUID() }, query: { name: '课件.pdf' }, body: await buffer(pdf) }
  const expected = { fileId: upload.params.fileId, pageCount: 2, incompletePages: [2] }
  expect(await town.call(courses.putCourseDocument, upload)).toEqual(expected)
  expect(await town.call(courses.putCourseDocument, upload)).toEqual(expected)
})

test('the editors’ cover is the first picture of the latest content, and never another attachment', async () => {
  const [fileId, name] = [randomUUID(), '名单.xlsx']
  await town.call(putFile, { params: { fileId }, query: { name, allow: 'office' }, body: createZipWithParts('xl/workbook.xml') })
  const document: RichDocument = { type: 'doc', content: [{ type: 'attachment', attrs: { fileId, name } }] }
  const { id: packId, version } = await publish({ parts: [{ ...article(), document }] })
  const findCover = async () =>
    (await town.call(study.listPublished, { params: { organisationId } })).items.find(({ id }) => id === packId)?.coverId
  expect(await findCover()).toBeNull()

  const pdf = new PdfKit().text('Title page').addPage()
  pdf.end()
  const slides = await town.call(courses.putCourseDocument, {
    params: { organisationId, fileId: randomUUID() },
    query: { name: '课件.pdf' },
    body: await buffer(pdf),
  })
  const parts = [article(), { id: randomUUID(), kind: 'BOOKLET' as const, title: '课件', fileId: slides.fileId }]
  const changed = await town.call(study.putPack, {
    params: { organisationId, packId },
    body: { title: '课程', minutes: 45, parts, version },
  })
  const partId = changed.parts[1]?.attachments[0]?.id ?? ''
  expect(await findCover()).toBe(partId)
  expect((await town.ask(study.getPartFile, { params: { packId, partId } })).status).toBe(200)
})

test('a learner downloads the Excel file of a chapter under its name', async () => {
  const [fileId, name, body] = [randomUUID(), '报名表.xlsx', createZipWithParts('xl/workbook.xml')]
  await town.call(putFile, { params: { fileId }, query: { name, allow: 'office' }, body })
  const { id: packId } = await publish({
    parts: [{ ...article(), document: { type: 'doc', content: [{ type: 'attachment', attrs: { fileId, name } }] } }],
  })
  const response = await testApp.app.http.inject({ url: `/api/study/packs/${packId}/parts/${fileId}/content`, headers: member.headers })
  expect(response.rawPayload).toEqual(body)
  expect(response.headers['content-disposition']).toContain(encodeURIComponent(name))
})

test('a chapter that still has an import notice is refused', async () => {
  const document: RichDocument = { type: 'doc', content: [{ type: 'paragraph', content: [{ type: 'notice', attrs: { text: '图表' } }] }] }
  const input = {
    params: { organisationId, packId: randomUUID() },
    body: { title: '课程', minutes: 45, parts: [{ ...article(), document }] },
  }
  expect((await town.refusal(study.putPack, input)).detail).toContain('未导入')
})

const assigning = (packId: string, audience: BodyIn<typeof courses.putAssignment>['audience'] = 'ALL_MEMBERS') => ({
  params: { organisationId, assignmentId: randomUUID() },
  body: { title: '必修课', audience, packIds: [packId] },
})
const findInLedger = async (id: string) => (await member.call(study.getMyLedger, { query: {} })).online.find(({ packId }) => packId === id)
const withdraw = (packId: string) => town.call(study.withdrawPack, { params: { organisationId, packId }, body: { reason: '内容过时' } })

test('removing the only unread chapter completes the course', async () => {
  const read = article()
  const { id: packId, version } = await publish({ parts: [read, article()] })
  await town.call(courses.putAssignment, assigning(packId))
  await member.call(courses.finishChapter, finishing(packId, read.id))
  await town.call(study.putPack, { params: { organisationId, packId }, body: { title: '课程', minutes: 20, parts: [read], version } })
  await testApp.catchUp()
  expect(await findInLedger(packId), 'before the review').toBeUndefined()
  await approvePack(packId, reviewers)
  await testApp.catchUp()
  expect(await findInLedger(packId)).toMatchObject({ minutes: 20, isRequired: true })
})

test('a course that was finished earlier earns its hours once it is assigned to the learner', async () => {
  const { id, parts } = await publish({})
  await member.call(courses.finishChapter, finishing(id, parts[0]?.id))
  for (const audience of ['SECRETARIES', 'ALL_MEMBERS'] as const) {
    await town.call(courses.putAssignment, assigning(id, audience))
    await testApp.catchUp()
    expect(await findInLedger(id)).toMatchObject({ isRequired: audience === 'ALL_MEMBERS' })
  }
})

test('withdrawing the only course of an assignment completes it for no learner, and the course cannot be assigned again', async () => {
  const { id } = await publish({})
  const { params, body } = assigning(id)
  await town.call(courses.putAssignment, { params, body })
  await withdraw(id)
  expect(await town.call(courses.listCompletions, { params, query: {} })).toMatchObject({ completedCount: 0 })
  expect(await town.refusal(courses.putAssignment, assigning(id))).toMatchObject({ code: 'INVALID' })
  expect(await town.call(courses.putAssignment, { params, body: { ...body, isEnded: true, version: 1 } })).toMatchObject({ isEnded: true })
})

test('a timetable warns of a withdrawn course, and takes no new lesson with it', async () => {
  const { id: packId } = await publish({})
  const day = addDays(dayOf(new Date()), 2)
  const params = await openClass(town, organisationId, { lastDay: day })
  const lesson = () => ({
    params: { ...params, lessonId: randomUUID() },
    body: { title: '网课', mode: 'COURSE' as const, packId, startsAt: `${day}T01:00:00Z`, endsAt: `${day}T09:00:00Z` },
  })
  await town.call(putLesson, lesson())
  await withdraw(packId)
  expect((await town.call(getTimetable, { params })).items).toMatchObject([{ clashes: [{ zh: expect.stringContaining('已撤回') }] }])
  expect(await town.refusal(putLesson, lesson())).toMatchObject({ fields: [{ path: 'body.packId' }] })
})

test('a member who enters the audience later is credited overnight', async () => {
  const { id, parts } = await publish({})
  await town.call(courses.putAssignment, assigning(id, 'FLOATING_MEMBERS'))
  await member.call(courses.finishChapter, finishing(id, parts[0]?.id))
  await testApp.catchUp()
  expect(await findInLedger(id)).toMatchObject({ isRequired: false })
  // Like a new seat or a transfer, this changes the audience without an event of this module.
  await testApp.inside((ctx) => ctx.query(sql`update study.assignment set audience = 'ALL_MEMBERS' where ${id} = any(pack_ids)`))
  await runJobToEnd(testApp.app, 'study.creditCompletions')
  expect(await findInLedger(id)).toMatchObject({ isRequired: true })
})

const taskTitlesOf = async (person: Person, kind: string) =>
  (await person.call(listMyTasks)).items.flatMap((task) => (task.kind === kind ? task.title.zh : []))

test('a corrected key gives the publisher a task, and reaches the quiz when the unchanged course is submitted again', async () => {
  const {
    id: questionId,
    organisationId: _id,
    organisationName: _name,
    ...content
  } = await addQuestion(town, organisationId, { usage: 'PRACTICE' })
  const body = {
    title: '测验课',
    minutes: 45,
    parts: [{ id: randomUUID(), kind: 'QUIZ' as const, title: '测验', questionIds: [questionId] }],
  }
  const { id: packId, version } = await publish(body)
  await town.call(putBankQuestion, { params: { organisationId, questionId }, body: { ...content, key: ['A'] } })
  expect.soft(await taskTitlesOf(town, 'study.outdatedQuiz')).toEqual(['更新课程测验：测验课'])
  const { parts } = await town.call(study.putPack, { params: { organisationId, packId }, body: { ...body, version } })
  expect(parts).toMatchObject([{ questions: [{ key: ['A'] }] }])
  expect(await taskTitlesOf(town, 'study.outdatedQuiz')).toEqual([])
})

test('a branch that plans to watch a broadcast gets a task when it is moved or cancelled, also under a new title', async () => {
  const at = (hour: number) => `${addDays(dayOf(new Date()), 3)}T${hour}:00:00+08:00`
  const params = { organisationId, broadcastId: randomUUID() }
  const body = { title: '冬训', speaker: '陈老师', audience: 'MEMBERS' as const, startsAt: at(15), endsAt: at(16) }
  await town.call(putBroadcast, { params, body })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const gathering = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const plan = {
    title: '党课：集中收看《冬训》',
    segments: [{ id: randomUUID(), kind: 'PARTY_LECTURE' as const }],
    mode: 'ONSITE' as const,
  }
  const { version } = await secretary.call(putGathering, { params: gathering, body: { ...plan, plannedStart: at(15) } })
  const readTitles = () => taskTitlesOf(secretary, 'study.broadcastChanged')
  expect(await readTitles()).toEqual([])
  await town.call(putBroadcast, { params, body: { ...body, title: '冬训第一课', startsAt: at(10), endsAt: at(11), version: 1 } })
  expect(await readTitles()).toEqual(['直播已改期：冬训第一课'])
  await secretary.call(putGathering, { params: gathering, body: { ...plan, plannedStart: at(10), version } })
  expect(await readTitles()).toEqual([])
  await town.call(endBroadcast, { params, body: {} })
  expect(await readTitles()).toEqual(['直播无法收看：冬训第一课'])
})
