/** Tests places, the timetable, attendance, graduation, evaluations and needs. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getCase, takeStep } from '#contract/core/cases'
import { putEntry } from '#contract/directory/registers'
import * as classes from '#contract/education/classes'
import * as planning from '#contract/education/planning'
import * as timetable from '#contract/education/timetable'
import type { BodyIn } from '#contract/operation'
import { getMyLedger } from '#contract/party-life/study'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { openClass } from '../../../test/drivers/training.ts'
import { openCaseAs, takeStepAs } from '../../../test/drivers/transfer.ts'

let testApp: TestApp
let town: Person
let townId: string
let memberIds: string[]
let day: string
const at = (time: string) => new Date(`${day}T${time}:00+08:00`)

beforeAll(async () => {
  testApp = await createTestApp()
  day = addDays(dayOf(new Date()), 1)
  setClock(at('08:00'))
  townId = testApp.node('甲镇党委').id
  memberIds = [...(await testApp.addMembers('甲村党支部', 30)), ...(await testApp.addMembers('乙村党支部', 30))]
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
})
afterAll(() => testApp.close())

type Params = Awaited<ReturnType<typeof openClass>>
const enrol = (params: Params, ids: string[]) => town.call(classes.enrolMembers, { params, body: { memberIds: ids } })
const statesOf = async (params: Params, ids: string[]) => {
  const { learners } = await town.call(classes.getClass, { params })
  return ids.map((id) => learners.find(({ memberId }) => memberId === id)?.state)
}
const lesson = (params: Params, from: string, until: string, more: Partial<BodyIn<typeof timetable.putLesson>> = {}) => ({
  params: { ...params, lessonId: randomUUID() },
  body: { title: `${from}的课`, mode: 'IN_ROOM' as const, startsAt: at(from).toISOString(), endsAt: at(until).toISOString(), ...more },
})

test('sixty simultaneous requests for forty places give forty', async () => {
  const params = await openClass(town, townId, { firstDay: addDays(day, 9), lastDay: addDays(day, 9) })
  await Promise.all(memberIds.map((id) => enrol(params, [id])))
  expect(await town.call(classes.getClass, { params })).toMatchObject({ admittedCount: 40, waitingCount: 20 })
})

test('a unit gets no more than its places, and a substitute goes ahead of the waiting list', async () => {
  const params = await openClass(town, townId, { firstDay: addDays(day, 8), lastDay: addDays(day, 8) })
  await town.call(classes.putClassSettings, {
    params,
    body: { quotas: [{ organisationId: testApp.node('甲村党支部').id, places: 1 }], minAttendancePercent: 80, version: 0 },
  })
  const [first = '', second = '', third = '', other = ''] = [...memberIds.slice(0, 3), memberIds[30]]
  await enrol(params, [first, second, other])
  expect(await statesOf(params, [first, second, other])).toEqual(['PLACED', 'WAITING', 'PLACED'])
  await town.call(classes.substituteLearner, { params, body: { memberId: first, substituteId: third, reason: '生病' } })
  expect(await statesOf(params, [first, second, third])).toEqual([undefined, 'WAITING', 'PLACED'])
  expect((await enrol(params, [third])).items).toMatchObject([{ isDone: false }])
})

test('a branch’s applications await the organiser, and it sees only its own learners', async () => {
  const params = await openClass(town, townId, { firstDay: addDays(day, 7), lastDay: addDays(day, 7) })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  const own = { ...params, organisationId: testApp.node('乙村党支部').id }
  const [outsider = '', member = ''] = [memberIds[0], memberIds[30]]
  await enrol(params, [outsider])
  const { items } = await secretary.call(classes.enrolMembers, { params: own, body: { memberIds: [member, memberIds[1] ?? ''] } })
  expect(items.map(({ isDone }) => isDone)).toEqual([true, false])
  expect((await secretary.call(classes.getClass, { params: own })).learners).toMatchObject([{ memberId: member, state: 'ASKED' }])
  await town.call(classes.decideEnrolments, { params, body: { memberIds: [member], action: 'ADMIT' } })
  expect(await statesOf(params, [member])).toEqual(['PLACED'])
})

test('clashes of room and learner are named', async () => {
  const roomId = randomUUID()
  await town.call(putEntry, {
    params: { organisationId: townId, register: 'rooms', entryId: roomId },
    body: { answers: { name: '党校教室', address: '镇政府', seats: 50 } },
  })
  const [one, two] = [await openClass(town, townId, { subject: '一班' }), await openClass(town, townId, { subject: '二班' })]
  for (const params of [one, two]) await enrol(params, memberIds.slice(50, 51))
  await town.call(timetable.putLesson, lesson(one, '19:00', '21:00', { roomId }))
  const refusal = JSON.stringify(await town.refusal(timetable.putLesson, lesson(two, '20:00', '22:00', { roomId })))
  expect(refusal).toMatch(/党校教室.*一班/)
  await town.call(timetable.putLesson, lesson(two, '21:00', '22:00', { roomId }))
  await town.call(timetable.putLesson, lesson(two, '20:00', '21:00'))
  expect((await town.call(timetable.getTimetable, { params: two })).items.map(({ clashes }) => clashes.map(({ zh }) => zh))).toEqual([
    [expect.stringContaining('19:00至21:00另有其他班次')],
    [],
  ])
})

test('a lesson warns of a room that has left the register', async () => {
  const later = addDays(day, 5)
  const room = {
    params: { organisationId: townId, register: 'rooms', entryId: randomUUID() },
    body: { answers: { name: '旧礼堂', address: '镇政府', seats: 50 } },
  }
  const { version } = await town.call(putEntry, room)
  const params = await openClass(town, townId, { lastDay: later })
  const place = { roomId: room.params.entryId, startsAt: `${later}T01:00:00Z`, endsAt: `${later}T02:00:00Z` }
  await town.call(timetable.putLesson, lesson(params, '09:00', '10:00', place))
  await town.call(putEntry, { ...room, body: { ...room.body, until: day, version } })
  expect((await town.call(timetable.getTimetable, { params })).items).toMatchObject([
    { clashes: [{ zh: expect.stringContaining('旧礼堂') }] },
  ])
})

const readCase = ({ classId }: Params) => town.call(getCase, { params: { organisationId: townId, caseId: classId } })
const changeClass = async (params: Params, changes: object) =>
  town.call(takeStep, {
    params: { organisationId: townId, caseId: params.classId, entryId: randomUUID() },
    body: { step: 'change', seen: 99, answers: { ...(await readCase(params)).entries[0]?.answers, ...changes } },
  })
const taskKindsOf = async ({ classId }: Params) =>
  (await town.call(listMyTasks)).items.flatMap(({ kind, href }) => (kind.startsWith('training.') && href?.includes(classId) ? kind : []))

test('added places go to the waiting list in its order, and a place freed otherwise gives the organiser a task', async () => {
  const params = await openClass(town, townId, { places: 1 })
  const ids = memberIds.slice(40, 46)
  for (const id of ids) await enrol(params, [id])
  expect((await town.call(classes.getClass, { params })).learners.map(({ memberId }) => memberId)).toEqual(ids)
  await changeClass(params, { places: 2 })
  expect(await statesOf(params, ids)).toEqual(['PLACED', 'PLACED', 'WAITING', 'WAITING', 'WAITING', 'WAITING'])
  expect(await taskKindsOf(params)).toEqual([])
  await town.call(classes.decideEnrolments, { params, body: { memberIds: ids.slice(0, 1), action: 'REMOVE', reason: '生病' } })
  expect(await taskKindsOf(params)).toEqual(['training.freePlaces'])
})

test('a class warns of a room that is too small or in use, until its timetable settles it', async () => {
  const first = await openClass(town, townId, { subject: '先开的班' })
  const room = (await readCase(first)).entries[0]?.answers['room'] as { entryId: string }
  const params = await openClass(town, townId, { room, places: 60 })
  const readWarnings = async () => JSON.stringify((await town.call(classes.getClass, { params })).warnings)
  expect(await readWarnings()).toMatch(/50个座位.*先开的班/)
  expect(JSON.stringify(await town.call(listNotifications))).toMatch(/50个座位.*先开的班/)
  await town.call(timetable.putLesson, lesson(first, '09:00', '10:00', { roomId: room.entryId }))
  expect(JSON.stringify((await readCase(params)).warnings)).toMatch(/50个座位.*09:00至10:00/)
  await town.call(timetable.putLesson, lesson(params, '10:00', '11:00', { roomId: room.entryId }))
  await changeClass(params, { places: 50 })
  expect(await readWarnings()).toBe('[]')
})

test('the organiser has a task while a coming lesson has a retired teacher, or lies outside a moved class', async () => {
  const later = addDays(day, 5)
  const teacher = {
    params: { organisationId: townId, register: 'teachers', entryId: randomUUID() },
    body: { answers: { name: '罗老师', kind: 'SCHOOL', unit: '县委党校', teaches: '党史' } },
  }
  const { version } = await town.call(putEntry, teacher)
  const params = await openClass(town, townId, { lastDay: later })
  const request = lesson(params, '09:00', '10:00', { startsAt: `${later}T01:00:00Z`, endsAt: `${later}T02:00:00Z` })
  await town.call(timetable.putLesson, { ...request, body: { ...request.body, teacherId: teacher.params.entryId } })
  await town.call(putEntry, { ...teacher, body: { ...teacher.body, until: day, version } })
  expect(await taskKindsOf(params)).toEqual(['training.timetableProblem'])
  await town.call(timetable.putLesson, { ...request, body: { ...request.body, version: 1 } })
  expect(await taskKindsOf(params)).toEqual([])
  await changeClass(params, { lastDay: day })
  expect(await taskKindsOf(params)).toEqual(['training.timetableProblem'])
})

test('attendance decides graduation, which books the hours once and lowers the need @main', async () => {
  const params = await openClass(town, townId)
  const ids = memberIds.slice(10, 13)
  await enrol(params, ids)
  const lessons = [
    await town.call(timetable.putLesson, lesson(params, '09:00', '12:00')),
    await town.call(timetable.putLesson, lesson(params, '14:00', '17:00')),
  ]
  const [morning = '', afternoon = ''] = lessons.map(({ id }) => id)
  for (const kind of ['ROSTER', 'SIGN_IN_SHEET', 'NAME_CARDS', 'TIMETABLE'] as const) {
    const { text } = readPdf((await town.ask(classes.getClassPaper, { params, query: { kind } })).body as Buffer)
    expect(text).toContain(kind === 'TIMETABLE' ? '09:00的课' : (await town.call(classes.getClass, { params })).learners[0]?.name)
  }
  const code = (await town.call(timetable.getTimetable, { params })).items[0]?.code ?? ''
  expect(await town.refusal(classes.graduateLearners, { params, body: { memberIds: ids } })).toMatchObject({ code: 'WRONG_STATE' })

  setClock(at('18:00'))
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const learners = await Promise.all(ids.map((memberId) => testApp.signIn('MEMBER', '甲村党支部', { memberId })))
  const [graduate] = learners as [Person]
  const checkIn = (time: string, typed = code) => ({
    params: { classId: params.classId, lessonId: morning },
    body: { code: typed, deviceAt: at(time).toISOString() },
  })
  expect((await graduate.ask(timetable.checkIn, checkIn('09:05', code === '000000' ? '111111' : '000000'))).status).toBeGreaterThanOrEqual(
    400,
  )
  expect(await graduate.refusal(timetable.checkIn, checkIn('13:00'))).toMatchObject({ code: 'WRONG_STATE' })
  // Made without a network in the morning, and sent in the evening.
  await graduate.call(timetable.checkIn, checkIn('09:05'))
  await town.call(timetable.putRollCall, {
    params: { ...params, lessonId: afternoon },
    body: { rows: ids.map((memberId) => ({ memberId, state: 'ATTENDED' as const })) },
  })
  const refused = await town.call(classes.graduateLearners, { params, body: { memberIds: ids.slice(1) } })
  expect(refused.items.map(({ isDone }) => isDone)).toEqual([false, false])
  expect((await town.call(classes.getClass, { params })).state, 'a refused graduation does not end the class').toBe('ANNOUNCED')
  for (let n = 0; n < 2; n++) {
    const { items } = await town.call(classes.graduateLearners, { params, body: { memberIds: ids } })
    expect(items.map(({ isDone }) => isDone)).toEqual([true, false, false])
  }
  expect(await town.refusal(timetable.putLesson, lesson(params, '07:00', '08:00'))).toMatchObject({ code: 'WRONG_STATE' })
  await testApp.catchUp()
  expect(await graduate.call(getMyLedger, { query: {} })).toMatchObject({ classes: [{ title: '党务培训班' }], learning: { tenths: 80 } })

  const feedback = { params: { classId: params.classId }, body: { ratings: { CONTENT: 5, TEACHING: 4, ARRANGEMENTS: 3 }, comment: '很好' } }
  for (const learner of learners) {
    expect((await town.call(classes.getFeedback, { params })).comments).toEqual([])
    await learner.call(classes.giveFeedback, feedback)
  }
  await graduate.ask(classes.giveFeedback, feedback)
  expect(await town.call(classes.getFeedback, { params })).toMatchObject({
    count: 3,
    averages: [{ average: 5 }, { average: 4 }, { average: 3 }],
  })

  const year = { organisationId: townId, year: day.slice(0, 4) }
  await town.call(planning.computeNeeds, { params: year, body: {} })
  while ((await town.call(planning.getTrainingYear, { params: year })).progress !== null)
    await runQueuedJobs(testApp.app, 'training.computeNeeds')
  expect((await town.call(planning.getTrainingYear, { params: year })).units.map(({ counts }) => counts.MEMBER_HOURS)).toEqual([30, 30])
  const { items } = await town.call(planning.listNeeds, { params: year, query: { limit: 100 } })
  const missing = ids.map((id) => items.find((need) => need.id === id)?.missingHours ?? 0)
  expect(missing.map((hours) => hours - (missing[0] ?? 0))).toEqual([0, 8, 8])
})

test('a member who has died since the computation is in neither the count of needs nor its list', async () => {
  const params = { organisationId: townId, year: day.slice(0, 4) }
  const [first] = (await town.call(planning.listNeeds, { params, query: { limit: 100 } })).items.filter(({ id }) => id === memberIds[29])
  const branch = { who: await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), at: testApp.node('甲村党支部') }
  const death = { member: { memberId: first?.id, name: first?.name }, what: 'DIED', on: day, grounds: '家属告知' }
  await takeStepAs({ who: town, at: testApp.node('甲镇党委') }, await openCaseAs(branch, 'standing', death), 'approve')
  const { units } = await town.call(planning.getTrainingYear, { params })
  const { items } = await town.call(planning.listNeeds, { params, query: { limit: 100 } })
  expect([units.reduce((sum, { counts }) => sum + counts.MEMBER_HOURS, 0), items.length]).toEqual([59, 59])
})
