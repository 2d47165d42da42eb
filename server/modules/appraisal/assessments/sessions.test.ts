/** Tests a session from its start to settled marks, including failures on the way. */
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { putFile } from '#contract/portal/files'
import { declareMyConflict, fillSeats, getPanels, putConflict, putExpert } from '#contract/appraisal/panels'
import * as contract from '#contract/appraisal/sessions'
import { endRoom, enterRoom, getGrant } from '#contract/core/rooms'
import { putAct } from '#contract/portal/sync'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { runJobBatch, insert, setClock, sql, holdFiles, applyChange } from '#platform'
import { SeededRandom, dayOf } from '#rules'
import { listNotifications } from '#contract/portal/notifications'
import { rubricOnlyScheme, insertTestAssessment, listVisibleTables, rowSecuredTables } from '../../../test/drivers/assessment.ts'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { joinTestRoom } from '../../../test/drivers/rooms.ts'
import { type AssessmentSessionParams, giveAllMarks, holdSession, settleMarks, takeSessionStep } from '../../../test/drivers/session.ts'
import { handlePanelChange } from './sessions/lifecycle.ts'
import { interleave } from '../../../test/harness/interleave.ts'
import { isVoid } from './read.ts'

let testApp: TestApp
let office: Person, secretary: Person
let chair: Person, second: Person, third: Person, fourth: Person, fifth: Person
let year = 2000

beforeAll(async () => {
  testApp = await createTestApp()
  const expert = () => testApp.signIn('EXPERT', '甲镇党委')
  ;[chair, second, third, fourth, fifth] = [await expert(), await expert(), await expert(), await expert(), await expert()]
  office = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
})
afterAll(() => testApp.close())

/** Creates an assessment with one session that is due to start. Moves the previous test's assessment to another year. */
async function createSession(experts: readonly Person[], scheme = rubricOnlyScheme) {
  const [by, unit] = [testApp.node('甲镇党委'), testApp.node('甲村党支部')]
  const { assessmentId, sessionId } = await testApp.inside(async (ctx) => {
    const accounts = experts.map(({ accountId }) => accountId)
    await ctx.query(sql`update assessments.assessment set year = ${(year += 1)} where year = 2025`)
    return insertTestAssessment(ctx, by, unit, accounts, scheme)
  })
  const params = { organisationId: by.id, sessionId }
  const ofOffice = { organisationId: by.id, assessmentId }
  return { params, ofOffice, ofUnit: { organisationId: unit.id, sessionId }, missed: { ...ofOffice, sessionId } }
}

async function createEndedSession(experts: readonly Person[]) {
  const fixture = await createSession(experts)
  for (const kind of ['BEGIN', 'END'] as const) await takeSessionStep(chair, fixture.params, kind)
  return fixture
}

const readSession = (expert: Person, params: AssessmentSessionParams) => expert.call(contract.getSeatedSession, { params })
const stepErrorCode = async (expert: Person, at: AssessmentSessionParams, kind: 'BEGIN' | 'END') =>
  (await expert.refusal(contract.putSessionStep, { params: { ...at, stepId: randomUUID() }, body: { kind } })).code
const tasksOf = async (person: Person, { sessionId }: AssessmentSessionParams) =>
  (await person.call(listMyTasks)).items.filter(({ key }) => key.startsWith(`session:${sessionId}`)).map(({ kind }) => kind.split('.')[1])
const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000)
const signInUnitMemberAtOffice = async () =>
  testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '本单位', memberId: (await testApp.addMembers('甲村党支部', 1))[0] ?? '' })
const sameMarks = (mark: number) => ({ marks: { 1: mark, 2: mark } })

test('only panel experts open evidence, until the assessment closes; the unit sees each access; the sample is drawn once', async () => {
  const [unit, other] = [testApp.node('甲村党支部'), testApp.node('乙村党支部')]
  const hold = async (branch: typeof unit) =>
    (await holdThemeDay(await testApp.signIn('RECORDER', branch), await testApp.signIn('BRANCH_SECRETARY', branch), branch)).gatheringId
  await Promise.all([testApp.addMembers(unit, 3), testApp.addMembers(other, 3)])
  const [held, foreign] = [[await hold(unit), await hold(unit), await hold(unit), await hold(unit)].toSorted(), await hold(other)]
  const fileId = randomUUID()
  const picture = await sharp({ create: { width: 8, height: 8, channels: 3, background: 'green' } })
    .png()
    .toBuffer()
  await secretary.call(putFile, { params: { fileId }, query: { name: 'a.png' }, body: picture })
  const counted = { code: '3', parent: null, name: '活动', kind: 'BONUS', weight: 500, formula: 'gatherings' } as const
  const { params, ofUnit, ofOffice } = await createSession([chair, second, third], {
    ...rubricOnlyScheme,
    indicators: [...rubricOnlyScheme.indicators, counted],
  })
  const set = (to: ReturnType<typeof insert>) =>
    testApp.inside((ctx) => ctx.query(sql`update assessments.assessment set ${to} where id = ${ofOffice.assessmentId}`))
  await set(sql`year = ${Number(dayOf(new Date()).slice(0, 4))}`)
  await testApp.inside((ctx) => ctx.query(sql`update meetings.gathering set file_ids = ${[fileId]} where id = ${held[0]}`))
  await testApp.inside((ctx) => holdFiles(ctx, 'meetings.gathering', held[0] ?? '', fileId))
  await takeSessionStep(chair, params, 'BEGIN')
  await hold(unit)
  expect(await second.call(contract.getEvidence, { params })).toMatchObject({ isFrozen: true, measured: { gatherings: 4 } })

  const query = { fact: 'gatherings', gatheringId: held[0] ?? '' } as const
  await second.call(contract.listEvidenceRows, { params, query: { fact: 'gatherings' } })
  expect(await second.call(contract.getEvidenceRecord, { params, query })).toMatchObject({
    minutes: '学习了新党章。',
    pictureIds: [fileId],
  })
  expect(await second.ask(contract.getEvidencePicture, { params, query: { ...query, fileId } })).toMatchObject({ status: 200 })
  const refused = await Promise.all([
    fourth.refusal(contract.getEvidenceRecord, { params, query }),
    second.refusal(contract.getEvidenceRecord, { params, query: { ...query, gatheringId: foreign } }),
    second.refusal(contract.getEvidenceRecord, { params, query: { ...query, fact: 'gatheringsValid' } }),
    second.refusal(contract.getEvidenceRecord, { params, query: { gatheringId: query.gatheringId } }),
    second.refusal(contract.getEvidencePicture, { params, query: { ...query, gatheringId: held[1] ?? '', fileId } }),
  ])
  expect(refused.map(({ status }) => status)).toEqual([404, 409, 409, 409, 409])
  const { openings } = await secretary.call(contract.getOwnSession, { params: ofUnit })
  expect(new Set(openings.map(({ name, what }) => `${name} ${what.zh.split('：')[0]}`))).toEqual(
    new Set(['专家2 清单', '专家2 会议记录', '专家2 照片']),
  )

  expect(await second.refusal(contract.drawSessionSample, { params, body: {} })).toMatchObject({ code: 'NOT_LEADING' })
  await chair.call(contract.drawSessionSample, { params, body: {} })
  const { sample } = await readSession(second, params)
  await chair.call(contract.drawSessionSample, { params, body: {} })
  expect((await secretary.call(contract.getOwnSession, { params: ofUnit })).sample).toEqual(sample)
  const { items } = await chair.call(contract.listEvidenceRows, { params, query: { fact: 'gatherings' } })
  const again = new SeededRandom(sample?.seed ?? '').shuffled(items.flatMap(({ gatheringIds = [] }) => gatheringIds).toSorted()).slice(0, 3)
  expect(sample?.rows.flatMap(({ gatheringIds }) => gatheringIds)).toEqual(again)
  await third.call(contract.getEvidenceRecord, { params, query: { gatheringId: again[0] ?? '' } })

  await set(sql`state = 'CLOSED', year = 1999`)
  expect(await second.refusal(contract.getEvidenceRecord, { params, query })).toMatchObject({ code: 'ASSESSMENT_CLOSED' })
})

test('only the panel, the unit and the office can join the video during the session; a recused expert is removed', async () => {
  const { params, ofOffice, ofUnit } = await createSession([chair, second, third])
  const entering = { params: { roomId: params.sessionId }, body: { watches: false } }
  const strangers = [
    fourth,
    await testApp.signIn('BRANCH_SECRETARY', '乙村党支部'),
    await testApp.signIn('MEMBER', '甲村党支部'),
    await testApp.signIn('ORG_DEPARTMENT', '甲县委'),
  ]
  await takeSessionStep(chair, params, 'BEGIN')
  const answers = await Promise.all([chair, secretary, office, ...strangers].map((person) => person.ask(enterRoom, entering)))
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 404, 404, 404, 404])
  const unitMember = await signInUnitMemberAtOffice()
  const seat = await unitMember.call(enterRoom, entering)
  const ofFellow = { params: { seatId: seat.seatId }, secret: seat.key }
  expect(await unitMember.refusal(endRoom, ofFellow), 'a member of the assessed unit is not a host').toMatchObject({ code: 'NOT_HOST' })
  const { seatId, key } = await third.call(enterRoom, entering)
  await office.call(putConflict, {
    params: { ...ofOffice, accountId: third.accountId, unitId: ofUnit.organisationId },
    body: { ground: 'KIN' },
  })
  expect(await third.refusal(getGrant, { params: { seatId }, secret: key })).toMatchObject({ code: 'REMOVED' })
  const origin = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  const sittings = await Promise.all(
    [chair, secretary, office].map(async (person) => (await joinTestRoom(person, params.sessionId)).sit(origin)),
  )
  const present = async () => (await testApp.app.services.video.list()).find(({ room }) => room === params.sessionId)?.present
  await expect.poll(present, { timeout: 10_000 }).toHaveLength(3)
  for (const job of testApp.app.jobs) if (job.name === 'rooms.putOutLapsed') await runJobBatch(testApp.app.jobsPool, job)
  await takeSessionStep(chair, params, 'END')
  await expect.poll(() => sittings.map(({ ending }) => ending), { timeout: 10_000 }).toEqual(['closed', 'closed', 'closed'])
  expect(await secretary.refusal(enterRoom, entering)).toMatchObject({ code: 'ROOM_ENDED' })
})

test('the chair can begin on the day, other experts from the start time, and users without a seat never', async () => {
  const { params } = await createSession([chair, second, third])
  const startAt = (at: Date) =>
    testApp.inside((ctx) => ctx.query(sql`update assessments.session set starts_at = ${at} where id = ${params.sessionId}`))
  await startAt(inMinutes(1500))
  expect(await stepErrorCode(chair, params, 'BEGIN')).toBe('TOO_EARLY')
  await startAt(inMinutes(1))
  expect(await stepErrorCode(second, params, 'BEGIN')).toBe('TOO_EARLY')
  await startAt(inMinutes(-1))
  expect(await stepErrorCode(fourth, params, 'BEGIN')).toBe('NOT_FOUND')
  expect(await tasksOf(second, params)).toEqual(['hold'])
  await takeSessionStep(second, params, 'BEGIN')
  await takeSessionStep(chair, params, 'BEGIN')
  expect(await readSession(second, params)).toMatchObject({ state: 'HOLDING', leads: true, steps: [{ kind: 'BEGIN' }] })
  expect(await stepErrorCode(third, params, 'END')).toBe('NOT_LEADING')
  await takeSessionStep(third, params, 'LEAD')
  await takeSessionStep(third, params, 'END')
  expect(await stepErrorCode(chair, params, 'BEGIN')).toBe('WRONG_STATE')
})

test('interrupted time is not counted, and the unit sees the current agenda item', async () => {
  const { params, ofUnit } = await createSession([chair, second, third])
  expect(await tasksOf(secretary, params)).toEqual([])
  await takeSessionStep(chair, params, 'BEGIN')
  await chair.call(contract.putSessionItem, { params, body: { code: '2' } })
  expect(await secretary.call(contract.getOwnSession, { params: ofUnit })).toMatchObject({ state: 'HOLDING', item: '2' })
  expect(await tasksOf(secretary, params)).toEqual(['join'])
  const rung = await testApp.inside((ctx) => ctx.query(sql`select account_id from rooms.ring where room_id = ${params.sessionId}`))
  expect(rung).toContainEqual({ accountId: secretary.accountId })
  setClock(inMinutes(10))
  const interruption = { params: { ...params, stepId: randomUUID() }, body: { kind: 'INTERRUPT', reason: '停电' } } as const
  await second.call(contract.putSessionStep, interruption)
  setClock(inMinutes(30))
  await takeSessionStep(third, params, 'RESUME')
  await second.call(contract.putSessionStep, interruption)
  setClock(inMinutes(5))
  await takeSessionStep(chair, params, 'END')
  setClock(inMinutes(5))
  const { heldSeconds, steps } = await readSession(chair, params)
  expect(Math.round(heldSeconds / 60)).toBe(15)
  expect(steps.map(({ kind, reason }) => reason ?? kind)).toEqual(['BEGIN', '停电', 'RESUME', 'END'])
  expect(await tasksOf(secretary, params)).toEqual([])
})

test('marks, notes and values derived from them stay private until all experts have submitted', async () => {
  const { params, ofOffice } = await createEndedSession([chair, second, third])
  await second.call(contract.putSessionNote, { params: { ...params, noteId: randomUUID() }, body: { code: '1', text: '台账齐全' } })
  await third.call(contract.putPad, { params, body: { marks: { 1: 7357 }, reasons: {} } })
  await giveAllMarks(chair, params, 8000)
  const everything = async () =>
    JSON.stringify([await readSession(chair, params), await office.call(contract.listProgress, { params: ofOffice })])
  const before = await everything()
  await giveAllMarks(second, params, 8123)
  // The only visible change is that this expert has submitted.
  const awaitedPattern = new RegExp(`(${second.accountId}[^}]*)"AWAITED","owes":true`, 'g')
  expect(await everything()).toBe(before.replaceAll(awaitedPattern, '$1"GIVEN","owes":false'))
  expect(before).not.toMatch(/台账齐全|:7357/)
  expect([await tasksOf(second, params), await tasksOf(third, params)]).toEqual([[], ['give']])
  await giveAllMarks(third, params, 8200)
  expect(await readSession(chair, params)).toMatchObject({
    state: 'CALIBRATING',
    notes: [{ text: '台账齐全', isOwn: false }],
    calibration: { lines: [{ mean: 8108 }, { mean: 8108 }], reckoning: { total: 8108 } },
  })
})

test('a draft mark that arrives late does not replace a newer one, and a fast clock blocks no later edit', async () => {
  const { params } = await createEndedSession([chair, second, third])
  const save = async (marks: Record<string, number | null>, minutesAgo: number) => {
    const at = new Date(Date.now() - minutesAgo * 60_000).toISOString()
    const editedAt = Object.fromEntries(Object.keys(marks).map((code) => [code, at]))
    return (await second.call(contract.putPad, { params, body: { marks, reasons: {}, editedAt } })).marks
  }
  await save({ 1: 9000 }, 5)
  expect(await save({ 1: 7000, 2: 7000 }, 10)).toEqual({ 1: 9000, 2: 7000 })
  await save({ 2: null }, -60)
  expect(await save({ 2: 7000 }, 10)).toEqual({ 1: 9000 })
  expect(await save({ 2: 8000 }, -1)).toEqual({ 1: 9000, 2: 8000 })
})

test('draft marks continue on another device; marks submitted offline are stored once and cannot change', async () => {
  const { params } = await createEndedSession([chair, second, third])
  await second.call(contract.putPad, { params, body: { marks: { 1: 8800, 2: 100 }, reasons: { 1: '扎实' } } })
  const phone = await second.elsewhere(testApp.app)
  await phone.call(contract.putPad, { params, body: { marks: { 2: null }, reasons: {} } })
  expect((await readSession(phone, params)).own).toEqual({ marks: { 1: 8800 }, reasons: { 1: '扎实' } })
  const refused = async (body: { marks: Record<string, number> }) => {
    const { code, fields } = await phone.refusal(contract.giveMarks, { params, body })
    return `${code} ${fields[0]?.path ?? ''}`
  }
  expect(await refused({ marks: { 1: 8800 } })).toBe('INVALID body.marks.2')
  expect(await refused({ marks: { 1: 8800, 2: 8800, 9: 1 } })).toBe('INVALID body.marks.9')
  expect(await refused({ marks: { 1: 8800, 2: 0 } })).toBe('REASON_NEEDED body.reasons.2')
  expect(await refused({ marks: { 1: 10_000, 2: 1 } })).toBe('REASON_NEEDED body.reasons.1')
  const act = { operation: contract.giveMarks.id, params, body: sameMarks(8800), postId: second.postId, seq: 1, offsetMs: null }
  const send = (from: Person) =>
    from.call(putAct, { params: { actId: randomUUID() }, body: { ...act, deviceAt: new Date().toISOString() } })
  expect(await Promise.all([send(phone), send(second)])).toMatchObject([{ outcome: 'DONE' }, { outcome: 'DONE' }])
  expect(await refused(sameMarks(9000))).toBe('ALREADY_GIVEN ')
  const early = { params: { ...params, changeId: randomUUID() }, body: { code: '1', mark: 9000, reason: '再想想' } }
  expect(await phone.refusal(contract.calibrateMark, early)).toMatchObject({ code: 'WRONG_STATE' })
  const rows = await testApp.inside((ctx) => ctx.query(sql`select marks from assessments.score where session_id = ${params.sessionId}`))
  expect(rows).toEqual([sameMarks(8800)])
})

test('settling needs a reason for each outlier and the current version; changes are listed with their reasons', async () => {
  const panel = [chair, second, third, fourth, fifth]
  const { params } = await createEndedSession(panel)
  await Promise.all(panel.map((expert, n) => giveAllMarks(expert, params, expert === fifth ? 4000 : 8500 + 100 * n)))
  const settle = async (expert: Person, version?: number) =>
    (await expert.refusal(contract.settleSession, { params, body: { version: version ?? (await readSession(expert, params)).version } }))
      .code
  expect([await settle(chair), await settle(second)]).toEqual(['REASON_NEEDED', 'NOT_LEADING'])
  expect([await tasksOf(fifth, params), await tasksOf(chair, params)]).toEqual([['explain'], []])
  const { version } = await readSession(chair, params)
  const changed = { params: { ...params, changeId: randomUUID() }, body: { code: '1', mark: 8400, reason: '看错了年份' } }
  for (const asked of [changed, changed]) await fifth.call(contract.calibrateMark, asked)
  expect(await second.refusal(contract.calibrateMark, changed)).toMatchObject({ code: 'ID_TAKEN' })
  await fifth.call(contract.calibrateMark, {
    params: { ...params, changeId: randomUUID() },
    body: { code: '2', mark: 4000, reason: '未见实效' },
  })
  expect((await readSession(second, params)).calibration?.changes).toMatchObject([
    { name: '专家5', code: '1', from: 4000, to: 8400, reason: '看错了年份' },
    { name: '专家5', code: '2', from: 4000, to: 4000, reason: '未见实效' },
  ])
  expect(await settle(chair, version)).toBe('STALE_VERSION')
  expect(await tasksOf(chair, params)).toEqual(['settle'])
  await settleMarks(panel, params)
  const late = { ...changed, params: { ...params, changeId: randomUUID() } }
  expect(await fifth.refusal(contract.calibrateMark, late)).toMatchObject({ code: 'WRONG_STATE' })
})

test('the chair can settle a mark that changed while the page was loading only once the page shows it', async () => {
  const panel = [chair, second, third]
  const { params } = await createEndedSession(panel)
  for (const expert of panel) await giveAllMarks(expert, params, 8500)
  const body = { code: '1', mark: 8400, reason: '看错了年份' }
  const change = () => third.call(contract.calibrateMark, { params: { ...params, changeId: randomUUID() }, body })
  const stale = await interleave(() => readSession(chair, params), /from assessments\.step/, change)
  expect(stale.calibration?.changes).toEqual([])
  expect(await chair.refusal(contract.settleSession, { params, body: { version: stale.version } })).toMatchObject({ code: 'STALE_VERSION' })
  const { calibration, version } = await readSession(chair, params)
  expect(calibration?.changes).toMatchObject([{ to: 8400 }])
  expect(await chair.ask(contract.settleSession, { params, body: { version } })).toMatchObject({ status: 200 })
})

test("the office can continue without an expert if enough remain, and that expert's late marks are rejected", async () => {
  const { params, missed } = await createEndedSession([chair, second, third, fourth])
  const without = ({ accountId }: Person) => ({ params: missed, body: { accountId, reason: '住院' } })
  for (const expert of [second, third]) await giveAllMarks(expert, params, 8000)
  expect(await office.refusal(contract.goOnWithout, without(second))).toMatchObject({ code: 'WRONG_STATE' })
  await office.call(contract.goOnWithout, without(chair))
  expect(await office.refusal(contract.goOnWithout, without(fourth))).toMatchObject({ code: 'TOO_FEW_LEFT' })
  await giveAllMarks(fourth, params, 8300)
  expect(await chair.refusal(contract.giveMarks, { params, body: sameMarks(100) })).toMatchObject({ code: 'WENT_ON_WITHOUT' })
  expect(await readSession(chair, params)).toMatchObject({ state: 'CALIBRATING', calibration: null })
  await settleMarks([second, third, fourth], params)
  expect(await readSession(second, params)).toMatchObject({ state: 'SETTLED', calibration: { reckoning: { total: 8100 } } })
})

test('the office gets a task about missing marks once enough experts have submitted', async () => {
  const { params } = await createEndedSession([chair, second, third, fourth])
  for (const expert of [chair, second]) await giveAllMarks(expert, params, 8000)
  expect(await tasksOf(office, params)).toEqual([])
  await giveAllMarks(third, params, 8000)
  expect(await tasksOf(office, params)).toEqual(['await'])
})

test('a session that was missed does not hide the next one of its experts', async () => {
  const expert = await testApp.signIn('EXPERT', '甲镇党委')
  const [missed, next] = [await createSession([expert]), await createSession([expert])]
  await testApp.inside((ctx) =>
    ctx.query(sql`update assessments.session set starts_at = ${inMinutes(-100)} where id = ${missed.params.sessionId}`),
  )
  expect([await tasksOf(expert, missed.params), await tasksOf(expert, next.params)]).toEqual([['hold'], ['hold']])
})

test('the office gets a task for an overdue session that is not ended, lacks marks or is not settled', async () => {
  const { params } = await createSession([chair, second, third])
  await takeSessionStep(chair, params, 'BEGIN')
  expect(await tasksOf(office, params)).toEqual([])
  await testApp.inside((ctx) =>
    ctx.query(sql`update assessments.session set starts_at = ${inMinutes(-1500)} where id = ${params.sessionId}`),
  )
  const officeTaskTexts = async () =>
    (await office.call(listMyTasks)).items.filter(({ key }) => key.includes(params.sessionId)).map(({ title, note }) => title.zh + note.zh)
  const texts = [await officeTaskTexts()]
  await takeSessionStep(chair, params, 'END')
  for (const expert of [chair, second]) await giveAllMarks(expert, params, 8000)
  texts.push(await officeTaskTexts())
  await giveAllMarks(third, params, 8000)
  texts.push(await officeTaskTexts())
  expect(texts.map(String)).toEqual([/尚未结束/, /待专家3.*递补/, /待专家1.*登记缺评/].map((words) => expect.stringMatching(words)))
})

test('a recusal after settling drops the marks, and the replacement sees no marks before submitting', async () => {
  const { params, ofOffice } = await createSession([chair, second, third])
  await holdSession([chair, second, third], params)
  const { county, path } = testApp.node('甲村党支部')
  const { sessionId } = params
  const changePanel = (statement: ReturnType<typeof insert>) =>
    testApp.inside(async (ctx) => {
      await ctx.query(statement)
      await handlePanelChange(ctx, { county, id: sessionId })
    })
  await changePanel(
    sql`update assessments.seat set recused_at = platform.now() where session_id = ${sessionId} and account_id = ${third.accountId}`,
  )
  expect(await third.refusal(contract.getSeatedSession, { params })).toMatchObject({ status: 404 })
  await changePanel(insert('assessments.seat', { county, sessionId, accountId: fourth.accountId, path, name: '替补' }))
  expect(await readSession(fourth, params)).toMatchObject({ state: 'SCORING', calibration: null })
  expect((await office.call(contract.listProgress, { params: ofOffice })).items).toMatchObject([{ calibration: null }])
  await giveAllMarks(fourth, params, 8000)
  await settleMarks([chair, second, fourth], params)
  expect((await readSession(chair, params)).calibration?.reckoning.total).toBe(8300)
  const events = await testApp.inside((ctx) =>
    ctx.query(
      sql<{ type: string }>`select type from platform.event where subject_id = ${sessionId} and type ~ 'settled|reopened' order by type`,
    ),
  )
  expect(events.map(({ type }) => type.split('.')[2])).toEqual(['reopened', 'settled', 'settled'])
})

/**
 * Grants a person another post.
 * @returns the person acting in that post
 */
async function withExtraPost(person: Person, role: 'COMMITTEE_ADMIN' | 'RECORDER' | 'AUDITOR', place: string): Promise<Person> {
  const { identity, forget } = testApp.app.services
  const postId = await testApp.inside((ctx) => identity.putPost(ctx, { accountId: person.accountId, role, nodeId: testApp.node(place).id }))
  forget()
  return person.as(postId)
}
type SessionFixture = Awaited<ReturnType<typeof createSession>>
const expertParams = ({ ofOffice }: SessionFixture, { accountId }: Person) => ({ ...ofOffice, accountId })
const kinConflictRequest = (fixture: SessionFixture, expert: Person) =>
  ({ params: { ...expertParams(fixture, expert), unitId: fixture.ofUnit.organisationId }, body: { ground: 'KIN' } }) as const
const addToPool = ({ ofOffice: { assessmentId } }: SessionFixture, { accountId }: Person) => {
  const { county, path } = testApp.node('甲镇党委')
  const row = { county, assessmentId, path, accountId, name: '替补', memberId: randomUUID(), postId: randomUUID() }
  return testApp.inside((ctx) => ctx.query(insert('assessments.expert', row)))
}

test('office staff who belong to the unit or its panel cannot remove an expert or read marks as the office', async () => {
  const [unitMember, panelist] = [await signInUnitMemberAtOffice(), await testApp.signIn('EXPERT', '甲镇党委', { name: '兼专家' })]
  const fixture = await createEndedSession([chair, second, third, panelist, fifth])
  const { params, ofOffice, missed } = fixture
  const parties = [unitMember, await withExtraPost(panelist, 'COMMITTEE_ADMIN', '甲镇党委')]
  for (const who of parties) {
    const answers = [
      await who.ask(contract.goOnWithout, { params: missed, body: { accountId: fifth.accountId, reason: '太严' } }),
      await who.ask(putExpert, { params: expertParams(fixture, fifth), body: { takesPart: false } }),
      await who.ask(putConflict, kinConflictRequest(fixture, fifth)),
    ]
    expect(answers).toMatchObject(answers.map(() => ({ body: { code: 'SAME_PERSON' } })))
  }
  for (const expert of [chair, second, third, panelist]) await giveAllMarks(expert, params, 8000)
  await office.call(contract.goOnWithout, { params: missed, body: { accountId: fifth.accountId, reason: '住院' } })
  const reads = async (who: Person) => (await who.call(contract.listProgress, { params: ofOffice })).items[0]?.calibration !== null
  expect(await Promise.all([office, ...parties].map(reads))).toEqual([true, false, false])
})

test('submitted marks can be dropped by the expert, or by two people from outside the unit', async () => {
  const fixture = await createSession([chair, second, third, fourth])
  await holdSession([chair, second, third, fourth], fixture.params)
  const [unitMember, colleague] = [
    await signInUnitMemberAtOffice(),
    await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '傅复核' }),
  ]
  const aside = async () => (await readSession(chair, fixture.params)).panel.filter(({ standing }) => standing === 'RECUSED').length
  const asker = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '何主任' })
  expect(await asker.refusal(putConflict, kinConflictRequest(fixture, fourth))).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect([await aside(), (await unitMember.call(listAgreements)).others]).toEqual([0, []])
  const [asked] = (await colleague.call(listAgreements)).others
  await colleague.call(decideAgreement, { params: { agreementId: asked?.id ?? '' }, body: { agreed: true } })
  expect(await aside()).toBe(1)
  const own = { assessmentId: fixture.ofOffice.assessmentId, unitId: fixture.ofUnit.organisationId }
  await third.call(declareMyConflict, { params: own, body: { ground: 'KIN' } })
  expect(await aside()).toBe(2)
})

test("a replacement's seed is generated at the draw, and office staff who can read the marks are not candidates", async () => {
  const fixture = await createSession([chair, second, third])
  const { params, ofOffice, ofUnit } = fixture
  await holdSession([chair, second, third], params)
  await addToPool(fixture, office)
  const own = { assessmentId: ofOffice.assessmentId, unitId: ofUnit.organisationId }
  await third.call(declareMyConflict, { params: own, body: { ground: 'KIN' } })
  const lot = async () => (await office.call(getPanels, { params: ofOffice })).replacements[0]
  expect(await lot()).toMatchObject({ drawnId: null, seed: '' })
  await addToPool(fixture, fourth)
  await office.call(fillSeats, { params: ofOffice, body: {} })
  expect(await lot()).toMatchObject({ drawnId: fourth.accountId, seed: expect.stringMatching(/^\w{32}$/) })
})

test('an expert who joined the unit after the draw cannot score it; one who left and is an auditor cannot rejoin', async () => {
  const [moved, auditor] = [await testApp.signIn('EXPERT', '甲镇党委'), await testApp.signIn('AUDITOR', '省委')]
  const fixture = await createEndedSession([chair, second, moved])
  await withExtraPost(moved, 'RECORDER', '甲村党支部')
  expect(await moved.ask(contract.giveMarks, { params: fixture.params, body: sameMarks(9900) })).toMatchObject({
    body: { code: 'SAME_PERSON' },
  })
  await addToPool(fixture, auditor)
  await office.call(putExpert, { params: expertParams(fixture, auditor), body: { takesPart: false } })
  const again = await office.refusal(putExpert, { params: expertParams(fixture, auditor), body: { takesPart: true } })
  expect(again).toMatchObject({ code: 'POSTS_SEPARATE' })
})

test('row-level security shows no rows without a scope or to another unit, and only the intended tables to the unit', async () => {
  const { ofOffice, params } = await createEndedSession([chair, second, third])
  await second.call(contract.putPad, { params, body: { marks: { 1: 8800 }, reasons: {} } })
  const [{ county, path: ofAll }, { path }] = [testApp.node('甲镇党委'), testApp.node('甲村党支部')]
  // Fill the tables that sessions do not write. results.test.ts and appraisal/appraisal.test.ts check real rows.
  const [inAll, inUnit] = [
    { county, assessmentId: ofOffice.assessmentId },
    { county, sessionId: params.sessionId, path },
  ]
  const [id, byName, at] = [randomUUID(), '某人', new Date()]
  const person = { ...inAll, path: ofAll, memberId: id, name: byName }
  const rows = {
    edition: { ...inAll, path: ofAll, number: 1, title: '', scheme: {}, changes: {}, byName },
    comment: { ...inUnit, id, consulted: 1, byName },
    appraisal: { ...inAll, state: 'DURING', focus: '', meetsOn: dayOf(at), contentHash: Buffer.alloc(1) },
    secretary: { ...person, unitName: '', areaCode: '', facts: {} },
    voter: person,
    finding: { ...inUnit, id, place: 1, code: '1', value: 0, reason: '', byAppeal: false, accountId: id, byName },
    result: { ...inUnit, number: 1, feedback: {}, restsOn: {}, accountId: id, byName, toldAt: at },
    acceptance: { ...inUnit, number: 1, byName },
    appeal: { ...inUnit, id, number: 1, code: '1', grounds: '', state: 'ASKED' },
    mending: { ...inUnit, id, code: '1', state: 'OPEN' },
  }
  await testApp.inside(async (ctx) => {
    for (const [name, row] of Object.entries(rows)) {
      const table: string = `assessments.${name}`
      await ctx.query(insert(table, row))
    }
  })
  expect(await listVisibleTables(testApp, ofAll)).toEqual(rowSecuredTables.toSorted())
  for (const scope of [undefined, '', testApp.node('乙村党支部').path, testApp.node('乙镇党委').path])
    expect(await listVisibleTables(testApp, scope), String(scope)).toEqual([])
  expect((await listVisibleTables(testApp, path)).join(' ')).toBe('acceptance appeal comment finding mending opening result seat session')
})

test('the session of a unit that has moved away is void, and its participants are told', async () => {
  const expert = await testApp.signIn('EXPERT', '甲镇党委')
  const { params, ofUnit } = await createSession([expert])
  const from = { ...testApp.node('乙镇党委'), id: ofUnit.organisationId }
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update assessments.session set path = ${`${from.path}x/`}, starts_at = ${ctx.now} where id = ${params.sessionId}`)
    expect(await ctx.query(sql`select from assessments.session s where id = ${params.sessionId} and ${isVoid}`)).toHaveLength(1)
    await applyChange(ctx, { kind: 'moved', from, into: from, on: dayOf(ctx.now), details: {} })
  })
  expect(JSON.stringify(await expert.call(listNotifications, { query: {} }))).toContain('的考核不再举行')
})

test('the session of a unit that was merged beforehand creates no task and cannot begin', async () => {
  const expert = await testApp.signIn('EXPERT', '甲镇党委')
  const { params, ofUnit, ofOffice } = await createSession([expert])
  const endOn = (day: string | null) =>
    testApp.inside((ctx) => ctx.query(sql`update organisations.organisation set dissolved_on = ${day} where id = ${ofUnit.organisationId}`))
  await endOn(dayOf(new Date()))
  onTestFinished(async () => void (await endOn(null)))
  expect(await tasksOf(expert, params)).toEqual([])
  expect(await stepErrorCode(expert, params, 'BEGIN')).toBe('WRONG_STATE')
  expect((await office.call(contract.listProgress, { params: ofOffice })).items).toEqual([])
})
