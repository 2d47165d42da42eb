import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { enrolMembers, getClassPaper } from '#contract/education/classes'
import * as exams from '#contract/education/exams'
import { listMyClasses } from '#contract/education/timetable'
import type { BodyIn } from '#contract/operation'
import { type BankQuestion, listQuestionVersions, putBankQuestion } from '#contract/party-life/questionbank'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { addQuestion, openClass } from '../../../test/drivers/training.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let town: Person
let learner: Person
let organisationId: string
let memberId: string

const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000)

beforeAll(async () => {
  testApp = await createTestApp()
  organisationId = testApp.node('甲镇党委').id
  ;[memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  learner = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
})
afterAll(() => testApp.close())

/** Opens an exam of two minutes that closes in five, with ten marks per question, and starts an attempt. */
async function start(questions: BankQuestion[], more: Partial<BodyIn<typeof exams.putExam>> = {}) {
  const params = await openClass(town, organisationId, { lastDay: addDays(dayOf(new Date()), 1) })
  await town.call(enrolMembers, { params, body: { memberIds: [memberId] } })
  const sections = questions.map(({ id, type }) => ({ type, marks: 10, questionIds: [id] }))
  const window = { opensAt: inMinutes(-1).toISOString(), closesAt: inMinutes(5).toISOString() }
  await town.call(exams.putExam, {
    params,
    body: { title: '结业考试', ...window, minutes: 2, maxAttempts: 2, passPercent: 60, sections, ...more },
  })
  const again = () => ({ params: { classId: params.classId, attemptId: randomUUID() } })
  const attempt = await learner.call(exams.startAttempt, again())
  const own = { params: { attemptId: attempt.id } }
  const save = (responses: [index: number, value: string[], editedAt?: number][], handsIn = false) =>
    learner.call(exams.saveResponses, {
      ...own,
      body: { responses: responses.map(([index, value, editedAt = 0]) => ({ index, value, editedAt })), handsIn },
    })
  return { params, attempt, again, save, read: () => learner.call(exams.getMyAttempt, own) }
}

const question = (values: Parameters<typeof addQuestion>[2] = {}) => addQuestion(town, organisationId, values)

test('a learner gets no key until the exam has closed @main:questionbank', async () => {
  const { attempt, save, read } = await start([await question({ explanation: '条例规定' })])
  const handedIn = await save([[0, ['B']]], true)
  expect(handedIn).toMatchObject({ mark: 10, isPassed: true })
  expect(JSON.stringify([attempt, handedIn, await read()])).not.toMatch(/"key"|条例规定/)
  setClock(inMinutes(6))
  expect((await read()).questions).toMatchObject([{ solution: { key: ['B'], explanation: '条例规定' } }])
})

test('a second tab continues the same attempt, and an older answer does not replace a newer one', async () => {
  const { attempt, again, save } = await start([await question(), await question({ type: 'MULTIPLE', key: ['A', 'C'] })])
  setClock(inMinutes(1))
  await save([[0, ['B'], 20_000]])
  await save([
    [0, ['A'], 10_000],
    [1, ['C', 'A'], 10_000],
  ])
  const continued = await learner.call(exams.startAttempt, again())
  expect(continued).toMatchObject({ id: attempt.id, responses: [{ value: ['B'] }, { value: ['C', 'A'] }] })
  expect(continued.remaining).toBeLessThanOrEqual(60_000)
  expect(await save([], true)).toMatchObject({ mark: 20 })
})

test('two tabs that fill different blanks of a question keep both, whichever arrives first', async () => {
  const { attempt } = await start([await question({ type: 'FILL_IN', stem: '____和____', options: [], key: ['甲', '乙'] })])
  setClock(inMinutes(1))
  const save = (value: string[], blank: number, editedAt: number) =>
    learner.call(exams.saveResponses, {
      params: { attemptId: attempt.id },
      body: { responses: [{ index: 0, value, blanks: [blank], editedAt }] },
    })
  await save(['甲', ''], 0, 2000)
  expect((await save(['', '乙'], 1, 1000)).responses[0]?.value).toEqual(['甲', '乙'])
  expect((await save(['', '丙'], 1, 3000)).responses[0]?.value).toEqual(['甲', '丙'])
})

test('the server ends an attempt, and answers that arrive later count only if the organiser accepts them', async () => {
  const { params, attempt, save } = await start([await question(), await question()])
  await save([[0, ['B']]])
  setClock(inMinutes(3))
  await runJobToEnd(testApp.app, 'training.closeExpiredAttempts')
  expect((await town.call(exams.getExam, { params })).attempts).toMatchObject([{ mark: 10, isPassed: false }])
  expect(await save([[1, ['B'], 5000]], true)).toMatchObject({ mark: 10, hasLateAnswers: true })
  const accepted = await town.call(exams.markAttempt, {
    params: { ...params, attemptId: attempt.id },
    body: { marks: [], acceptsLateAnswers: true },
  })
  expect(accepted).toMatchObject({ mark: 20, isPassed: true, hasLateAnswers: false })
})

test('an essay waits for its mark, and retakes are limited', async () => {
  const blanks = await question({ type: 'FILL_IN', stem: '____和____', options: [], key: ['党课', '1|一'] })
  const { params, attempt, again, save } = await start([blanks, await question({ type: 'ESSAY', options: [], key: [] })], {
    maxAttempts: 1,
  })
  const responses: [number, string[]][] = [
    [0, ['团课', ' １ ']],
    [1, ['先通知，再开会。']],
  ]
  expect(await save(responses, true)).toMatchObject({ mark: null })
  const marking = (earned: number) => ({ params: { ...params, attemptId: attempt.id }, body: { marks: [{ index: 1, earned }] } })
  expect(await town.refusal(exams.markAttempt, marking(11))).toMatchObject({ code: 'INVALID' })
  expect(await town.call(exams.markAttempt, marking(7.5))).toMatchObject({ mark: 12.5, isPassed: true })
  expect(await learner.refusal(exams.startAttempt, again())).toMatchObject({ code: 'WRONG_STATE' })
})

test('a mark is not saved over the newer mark of a colleague', async () => {
  const { params, attempt, save } = await start([await question({ type: 'ESSAY', options: [], key: [] })])
  await save([[0, ['先通知，再开会。']]], true)
  await expectNoLostUpdate({
    readVersion: async () => (await town.call(exams.listAttempts, { params, query: { memberId: attempt.memberId } })).items[0]?.version,
    save: (which, version) =>
      town.ask(exams.markAttempt, {
        params: { ...params, attemptId: attempt.id },
        body: { marks: [{ index: 0, earned: which }], version },
      }),
  })
})

test('editing a question changes no finished attempt until the organiser regrades it', async () => {
  const stored = await question()
  const { params, save } = await start([stored])
  await save([[0, ['A']]], true)
  const { id: questionId, organisationId: _id, organisationName: _name, ...content } = stored
  await town.call(putBankQuestion, { params: { organisationId, questionId }, body: { ...content, key: ['A'] } })
  expect((await town.call(listQuestionVersions, { params: { organisationId, questionId } })).items.map(({ key }) => key)).toEqual([
    ['A'],
    ['B'],
  ])
  expect(await town.call(exams.getExam, { params })).toMatchObject({
    attempts: [{ mark: 0 }],
    analysis: [{ rightPercent: 0, optionCounts: [1, 0, 0], hasNewKey: true }],
  })
  const listRegradeTasks = async () => (await town.call(listMyTasks)).items.filter(({ kind }) => kind === 'training.regrade')
  expect(await listRegradeTasks()).toHaveLength(1)
  expect(await town.call(exams.regradeQuestion, { params, body: { questionId } })).toEqual({
    changedCount: 1,
    newlyPassedCount: 1,
    newlyFailedCount: 0,
  })
  expect(await town.call(exams.getExam, { params })).toMatchObject({
    attempts: [{ mark: 10 }],
    analysis: [{ rightPercent: 100, hasNewKey: false }],
  })
  expect(await listRegradeTasks()).toEqual([])
})

test('a drawn paper takes distinct questions of its topic, prints, and cannot ask for more than the bank has', async () => {
  for (const stem of ['甲题', '乙题', '丙题']) await question({ stem, topic: '党费' })
  const drawing = (count: number) => ({ sections: [{ type: 'SINGLE' as const, marks: 5, count, topic: '党费' }] })
  const { params, attempt } = await start([], drawing(3))
  expect(attempt.questions.map(({ stem }) => stem).toSorted()).toEqual(['丙题', '乙题', '甲题'])
  expect(readPdf((await town.ask(getClassPaper, { params, query: { kind: 'EXAM_PAPER' } })).body as Buffer).text).toContain('乙题')
  await expect(start([], drawing(4))).rejects.toThrow(/INVALID/)
})

/** Opens an exam for five more minutes. */
async function extend(params: { organisationId: string; classId: string }, more: Partial<BodyIn<typeof exams.putExam>> = {}) {
  const exam = (await town.call(exams.getExam, { params })).exam ?? expect.unreachable()
  return town.call(exams.putExam, { params, body: { ...exam, closesAt: inMinutes(5).toISOString(), ...more } })
}

test('when a closed exam is extended, a learner who has seen its keys gets other questions, or no paper', async () => {
  const trueOrFalse = (stem: string) => question({ type: 'TRUE_FALSE', options: [], stem })
  const { params, save, again } = await start([await trueOrFalse('原题')])
  await save([[0, ['A']]], true)
  setClock(inMinutes(6))
  await extend(params)
  expect(await learner.refusal(exams.startAttempt, again())).toMatchObject({ code: 'WRONG_STATE' })
  setClock(inMinutes(6))
  await expect(extend(params, { isResit: true })).rejects.toThrow('还缺1道判断题')
  await trueOrFalse('新题')
  await extend(params)
  expect(await learner.call(exams.startAttempt, again())).toMatchObject({ fullMarks: 10, questions: [{ stem: '新题' }] })
})

test('a resit follows a closed exam, and gives a task and new attempts only to a learner who has not passed', async () => {
  const [original] = [await question({ stem: '原题', topic: '补考' }), await question({ stem: '新题', topic: '补考' })]
  const [failed, passed] = [await start([original], { maxAttempts: 1 }), await start([original])]
  await failed.save([[0, ['A']]], true)
  await passed.save([[0, ['B']]], true)
  await expect(extend(failed.params, { isResit: true })).rejects.toThrow('WRONG_STATE')
  setClock(inMinutes(6))
  for (const { params } of [failed, passed]) await extend(params, { isResit: true })
  const tasks = (await learner.call(listMyTasks)).items.filter(({ kind }) => kind === 'training.exam')
  expect(tasks).toMatchObject([{ title: { zh: '参加补考：结业考试' }, href: `/training/${failed.params.classId}` }])
  const own = (await learner.call(listMyClasses, {})).items.find(({ id }) => id === failed.params.classId)
  expect(own?.exam).toMatchObject({ isResit: true, maxAttempts: 2 })
  expect(await learner.refusal(exams.startAttempt, passed.again())).toMatchObject({ code: 'WRONG_STATE' })
  const { id: attemptId, questions } = await learner.call(exams.startAttempt, failed.again())
  expect(questions).toMatchObject([{ stem: '新题' }])
  await learner.call(exams.saveResponses, { params: { attemptId }, body: { responses: [], handsIn: true } })
  expect(await learner.refusal(exams.startAttempt, failed.again())).toMatchObject({ code: 'WRONG_STATE' })
})

test('shuffled options are graded, shown and analysed by their text; options that refer to others keep their order', async () => {
  const options = '甲乙丙丁戊己庚辛壬癸'.split('')
  const referring = options.with(9, '以上都对')
  const { params, attempt, save, read } = await start([await question({ options }), await question({ options: referring })], {
    shufflesOptions: true,
  })
  const shown = attempt.questions[0]?.options ?? []
  expect(shown).not.toEqual(options)
  const letter = 'ABCDEFGHIJ'.charAt(shown.indexOf('乙'))
  expect(await save([[0, [letter]]], true)).toMatchObject({ mark: 10 })
  setClock(inMinutes(6))
  expect((await read()).questions).toMatchObject([{ options: shown, solution: { key: [letter] } }, { options: referring }])
  const { analysis } = await town.call(exams.getExam, { params })
  expect(analysis[0]).toMatchObject({ options, key: ['B'], optionCounts: [0, 1, 0, 0, 0, 0, 0, 0, 0, 0], hasNewKey: false })
})

test('a question whose key a learner read in another class is replaced', async () => {
  const [original] = [await question({ stem: '原题', topic: '两班' }), await question({ stem: '新题', topic: '两班' })]
  await (await start([original])).save([], true)
  setClock(inMinutes(6))
  expect((await start([original])).attempt.questions).toMatchObject([{ stem: '新题' }])
})

test('after an extension, an absent learner gets no question that classmates saw, or the organiser is warned', async () => {
  const multiple = (stem: string) => question({ type: 'MULTIPLE', key: ['A', 'C'], stem, topic: '延期' })
  const { params, save, again } = await start([await multiple('原题一'), await multiple('原题二')])
  await save(
    [0, 1].map((index) => [index, ['A', 'C']]),
    true,
  )
  const [absentId = ''] = await testApp.addMembers('甲村党支部', 1)
  await town.call(enrolMembers, { params, body: { memberIds: [absentId] } })
  setClock(inMinutes(6))
  await extend(params)
  expect((await town.call(exams.getExam, { params })).warning?.zh).toMatch(/还缺\d道多选题/)
  for (const stem of ['新题一', '新题二']) await multiple(stem)
  expect((await town.call(exams.getExam, { params })).warning).toBeNull()
  const absent = await testApp.signIn('MEMBER', '甲村党支部', { memberId: absentId })
  expect((await absent.call(exams.startAttempt, again())).questions.map(({ stem }) => stem).toSorted()).toEqual(['新题一', '新题二'])
})
