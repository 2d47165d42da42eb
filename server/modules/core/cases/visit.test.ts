/** Tests booking a visit to a county's exhibition hall: proposing another date, assigning a guide and recording attendance. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { putEntry } from '#contract/directory/registers'
import { listChoices } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setClock } from '#platform'
import { addDays, dayOf } from '#rules'
import { readLatestDocument } from '../../../test/fixtures/offices.ts'

import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'

const [county, branch] = ['甲县委', '丙村党支部']
let today = dayOf(new Date())
const caseId = randomUUID()
const hallAnswers = {
  name: '县党群展厅',
  address: '文化路 1 号',
  hours: '每日 9:00—17:00',
  heads: 40,
  languages: ['zh', 'hni'],
  ramp: true,
}
let testApp: TestApp
let guide: Person
const meet = '正门，0873-5220000'
let hallVersion: number
let teacher: Person
let hall: { entryId: string; name: string; organisationId: string }

beforeAll(async () => {
  testApp = await createTestApp()
  guide = await testApp.signIn('ORG_DEPARTMENT', county, { name: '杨志强' })
  teacher = await testApp.signIn('GROUP_LEADER', branch, { name: '李老师' })
  hall = { entryId: randomUUID(), name: hallAnswers.name, organisationId: testApp.node(county).id }
  const saved = await guide.call(putEntry, {
    params: { organisationId: hall.organisationId, register: 'halls', entryId: hall.entryId },
    body: { answers: hallAnswers, until: null },
  })
  hallVersion = saved.version
})
afterAll(() => testApp.close())

const visitAnswers = (more: object = {}) => ({
  who: '三年级一班',
  hall,
  day: addDays(today, 3),
  half: 'MORNING',
  heads: 42,
  language: 'hni',
  ramp: false,
  contact: '李老师 19800000001',
  ...more,
})
const takeHallStep = (by: Person, id: string, name: string, answers: Record<string, unknown> = {}) =>
  by.call(contract.takeStep, {
    params: { organisationId: hall.organisationId, caseId: id, entryId: randomUUID() },
    body: { step: name, seen: 99, answers },
  })
const takeVisitorStep = (name: string, answers: Record<string, unknown> = {}) =>
  teacher.call(contract.moveMyCase, { params: { caseId, entryId: randomUUID() }, body: { step: name, seen: 99, answers } })
const caseTasks = async (by: Person) => (await by.call(listMyTasks)).items.filter(({ kind }) => kind.startsWith('cases.'))

test('a school accepts a proposed date, visits and leaves feedback', async () => {
  const choice = { params: { code: 'visit', field: 'hall' }, query: { county: '532530' } }
  expect((await teacher.call(listChoices, choice)).items).toMatchObject([{ name: hall.name, organisationName: county }])
  await teacher.call(contract.openMyCase, { params: { caseId }, body: { procedure: 'visit', version: 1, answers: visitAnswers() } })
  const [task] = await caseTasks(guide)
  expect(task).toMatchObject({
    title: { zh: '展厅预约：待答复' },
    note: { zh: expect.stringMatching(/^三年级一班（参观日期：(\d+年)?\d+月\d+日，时段：上午）$/) },
  })
  await takeHallStep(guide, caseId, 'propose', { day: addDays(today, 4), half: 'AFTERNOON', guide: '罗美花', meet, reason: '那天检修' })
  expect((await caseTasks(teacher)).map(({ title }) => title.zh)).toEqual(['展厅预约：同意改期'])
  const seen = () => teacher.call(contract.getMyCase, { params: { caseId } })
  expect(await seen()).toMatchObject({ agreed: false, waitsFor: [{ yours: true }] })
  await takeVisitorStep('agree')
  expect(await seen(), 'the hall has no pending step').toMatchObject({ agreed: true, waitsFor: [] })
  expect((await teacher.call(contract.listMyCases)).items).toMatchObject([{ due: addDays(today, 4), agreed: true }])
  expect(await readLatestDocument(testApp, teacher, caseId)).toMatch(/参观预约单.*已预约\d+年.*参观.*集合地点和电话/s)
  const day = { zh: expect.stringMatching(/\d+月\d+日/) }
  expect(await caseTasks(guide), 'the task has a date but no deadline').toMatchObject([
    { title: { zh: '展厅预约：已预约' }, note: day, due: null },
  ])
  await expect(takeHallStep(guide, caseId, 'guided', { came: 40 }), 'before the booked day').rejects.toThrow('WRONG_STATE')
  today = addDays(today, 4)
  setClock(`${today}T08:00:00Z`)
  await takeHallStep(guide, caseId, 'guided', { came: 40 })
  expect(await caseTasks(teacher), 'feedback is optional').toEqual([])
  expect(await takeVisitorStep('remark', { remark: '孩子们问还能不能再来' })).toMatchObject({ end: 'done' })
  const { items } = await guide.call(contract.listCases, { params: { organisationId: hall.organisationId }, query: { view: 'all' } })
  expect(items).toMatchObject([{ said: { came: 40, remark: '孩子们问还能不能再来' } }])
})

test('a branch books a visit, and another of its officers can accept the proposed date', async () => {
  const recorder = await testApp.signIn('RECORDER', branch, { name: '赵德明' })
  const id = randomUUID()
  const body = { procedure: 'branch-visit', version: 1, answers: visitAnswers({ who: '丙村党支部党员', heads: 12, language: 'zh' }) }
  await recorder.call(contract.openCase, { params: { organisationId: testApp.node(branch).id, caseId: id }, body })
  await takeHallStep(guide, id, 'propose', { day: addDays(today, 5), half: 'MORNING', guide: '罗美花', meet, reason: '那天检修' })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '陈国安' })
  expect((await caseTasks(secretary)).map(({ title }) => title.zh)).toEqual(['组织党员参观展厅：改期待确认'])
  const at = { organisationId: testApp.node(branch).id, caseId: id, entryId: randomUUID() }
  expect(await secretary.call(contract.takeStep, { params: at, body: { step: 'agree', seen: 2, answers: {} } })).toMatchObject({
    state: 'BOOKED',
  })
  await takeHallStep(guide, id, 'callOff', { reason: '停电' })
})

test("a booking made at a counter without an account appears in the hall's worklist", async () => {
  await seedOffices(testApp)
  const counter = await deskAt(testApp, '罗小琴', '532530102000')
  const id = await counter.open('visit', visitAnswers({ who: '老年协会' }))
  const { items } = await guide.call(contract.listCases, { params: { organisationId: hall.organisationId }, query: {} })
  expect(items.map((row) => row.id)).toContain(id)
})

test('a booking warns the visitor when its hall closes before the booked day', async () => {
  const params = { caseId: randomUUID() }
  await teacher.call(contract.openMyCase, { params, body: { procedure: 'visit', version: 1, answers: visitAnswers() } })
  const closeAfter = async (days: number) => {
    const saved = await guide.call(putEntry, {
      params: { organisationId: hall.organisationId, register: 'halls', entryId: hall.entryId },
      body: { answers: hallAnswers, until: addDays(today, days), version: hallVersion },
    })
    hallVersion = saved.version
    return (await teacher.call(contract.getMyCase, { params })).warnings ?? []
  }
  expect(await closeAfter(3)).toEqual([])
  expect(await closeAfter(2)).toMatchObject([{ zh: expect.stringContaining(hall.name) }])
})
