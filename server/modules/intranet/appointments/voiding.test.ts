/** Tests voiding the steps that appointments, removals and batches have written into files. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import { getCase } from '#contract/core/cases'
import { abolishPosition } from '#contract/intranet/appointments'
import * as batches from '#contract/intranet/batches'
import { getCadre, listFileLooks, putFact, strikeFact } from '#contract/intranet/cadres'
import { applyAutomaticStep, readCaseDetail } from '#modules/core/cases'
import { type Node, setClock, sql } from '#platform'
import type { Chosen } from '#procedures'
import { createTestApp, type Person, type TestApp } from '#test-app'
import {
  type CadreCaseParams,
  cadreCaseRequest,
  createBureau,
  defaultAppointmentAnswers,
  openCadreCase,
  takeCadreStep,
} from '../../../test/drivers/appointments.ts'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { addCadreFact, createCadreFile, readPersonnelState } from '../../../test/drivers/cadres.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let today = '2026-03-02'
let testApp: TestApp
let office: Node
let officer: Person
let head: Person
const body = { reason: '选错了人' }

beforeAll(async () => {
  setClock(new Date(`${today}T09:00:00+08:00`))
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  office = testApp.node('甲县委')
  officer = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', office, { name: '罗文英' })
})
afterAll(() => testApp.close())

async function advanceTo(day: string): Promise<void> {
  today = day
  setClock(new Date(`${day}T09:00:00+08:00`))
  ;[officer, head] = await Promise.all([officer.elsewhere(testApp.app), head.elsewhere(testApp.app)])
  await runJobToEnd(testApp.app, 'cases.keepTime')
}

const fileOf = ({ entryId }: Chosen) => ({ organisationId: office.id, cadreId: entryId })
const readState = (...people: Chosen[]) => readPersonnelState(head, office, people)

async function createHolder(name: string, position: Chosen, level = 'TOWNSHIP_CHIEF'): Promise<Chosen> {
  const file = await createCadreFile(head, office, name)
  await addCadreFact(head, file, {
    kind: 'OFFICE',
    from: '2021-06-01',
    positionId: position.entryId,
    answers: { title: position.name, level },
  })
  return { entryId: file.cadreId, name, organisationId: office.id }
}

/** Takes a step. @returns the path parameters of its entry */
async function take(person: Person, params: CadreCaseParams, step: string, answers: Record<string, unknown>) {
  await takeCadreStep(person, params, step, answers)
  return findOwnEntry(person, params)
}

const findOwnEntry = async (person: Person, params: CadreCaseParams) => ({
  ...params,
  entryId: (await person.call(getCase, { params })).ownEntryId ?? '',
})

async function decideAppointment(candidate: Chosen, position: Chosen): Promise<CadreCaseParams> {
  const answers = defaultAppointmentAnswers(today)
  const motion = { candidate, position, keeps: false, grounds: '工作需要' }
  const params = await openCadreCase(officer, cadreCaseRequest(office, 'cadre-appointment', motion))
  await takeCadreStep(officer, params, 'recommend', answers.recommend)
  await takeCadreStep(officer, params, 'inspect', answers.inspect)
  await takeCadreStep(head, params, 'decide', answers.decide)
  return params
}

const takeOffice = (params: CadreCaseParams) => take(officer, params, 'takeOffice', defaultAppointmentAnswers(today).takeOffice)
const appoint = async (candidate: Chosen, position: Chosen) => takeOffice(await decideAppointment(candidate, position))

async function remove(candidate: Chosen) {
  const params = await openCadreCase(officer, cadreCaseRequest(office, 'cadre-removal', { candidate, grounds: '另有任用' }))
  await takeCadreStep(head, params, 'decide', defaultAppointmentAnswers(today).decide)
  return take(officer, params, 'remove', { document: '甲干免〔2026〕1号' })
}

type Entry = Awaited<ReturnType<typeof take>>
const listEffects = async (person: Person, params: Entry) =>
  (await person.call(previewVoidStep, { params })).effects.map(({ zh }) => zh).join('\n')

/** Returns the reason that both the preview and the voiding give. */
async function getRefusal(params: Entry, person = head): Promise<string | undefined> {
  const { obstacle } = await person.call(previewVoidStep, { params })
  expect(await person.refusal(voidStep, { params, body })).toMatchObject({ code: 'WRONG_STATE', detail: obstacle?.zh })
  return obstacle?.zh
}

test('an officer’s voiding of an appointment waits for a head, restores the file, and lets the step be taken again', async () => {
  const [from, to] = [await createBureau(officer, office, '财政局'), await createBureau(officer, office, '审计局')]
  const person = await createHolder('杨建国', from.chief)
  await addCadreFact(head, fileOf(person), { kind: 'TALK', from: today, answers: { with: '罗文英', about: '违规经商' } })
  const decided = await decideAppointment(person, to.chief)
  const [before, waiting] = [await readState(person), await officer.call(getCase, { params: decided })]
  const params = await takeOffice(decided)
  const appointed = await readState(person)
  expect(appointed).not.toEqual(before)

  const effects = await listEffects(officer, params)
  expect(effects).toMatch(/《任职通知》作废.*恢复.*财政局局长.*删除.*审计局局长.*须经负责人批准/s)
  expect(effects).not.toContain('违规经商')
  const [look] = (await head.call(listFileLooks, { params: { organisationId: office.id }, query: {} })).items
  expect(look).toMatchObject({ byName: '陈思远', name: '杨建国', purpose: 'KEEPING', parts: ['CAREER'] })
  expect((await officer.refusal(voidStep, { params, body })).code).toBe('AGREEMENT_NEEDED')
  expect(await readState(person)).toEqual(appointed)

  const voided = await withApproval(head, () => officer.call(voidStep, { params, body }))
  expect(await readState(person)).toEqual(before)
  expect(voided.state).toEqual(waiting.state)
  expect(JSON.stringify(voided.entries)).toContain('《任职通知》作废')
  const kept = sql`select from cadres.wording where cadre_id = ${person.entryId} and was -> 'answers' ->> 'title' = '审计局局长'`
  expect(await testApp.inside((ctx) => ctx.query(kept))).toHaveLength(1)

  const again = await takeOffice(decided)
  expect((await readState(person)).staffing).toEqual(appointed.staffing)
  await head.call(voidStep, { params: again, body })
  expect(await readState(person)).toEqual(before)
})

test('a later appointment or edit prevents the voiding until it is taken back, and an earlier office does not', async () => {
  const [a, b, c] = [
    await createBureau(officer, office, '民政局'),
    await createBureau(officer, office, '司法局'),
    await createBureau(officer, office, '水利局'),
  ]
  const person = await createHolder('张德贵', a.chief)
  const before = await readState(person)
  const first = await appoint(person, b.chief)
  await advanceTo('2026-03-04')
  const second = await appoint(person, c.chief)
  expect(await getRefusal(first)).toMatch(/此后已新增.*水利局局长.*请先撤销.*逐项更正/)
  await head.call(voidStep, { params: second, body })

  const { facts } = await head.call(getCadre, { params: fileOf(person), query: { purpose: 'KEEPING' } })
  const { id: factId, from, positionId, answers, version } = facts.at(-1) ?? expect.unreachable()
  const edit = (day: string, seen: number) =>
    head.call(putFact, { params: { ...fileOf(person), factId }, body: { kind: 'OFFICE', from: day, positionId, answers, version: seen } })
  await edit('2026-03-03', version)
  expect(await getRefusal(first)).toMatch(/此后已修改.*司法局局长/)
  await edit(from, version + 1)

  const past = { kind: 'OFFICE', from: '2015-01-01', until: '2018-01-01', answers: { title: '副镇长', level: 'TOWNSHIP_DEPUTY' } } as const
  const pastParams = await addCadreFact(head, fileOf(person), past)
  await head.call(voidStep, { params: first, body })
  await head.call(strikeFact, { params: pastParams })
  expect(await readState(person)).toEqual(before)
})

test('a removal cannot be voided while a successor holds the position, and a relative does not learn who that is', async () => {
  const [a, b] = [await createBureau(officer, office, '教育局'), await createBureau(officer, office, '林草局')]
  const [leaver, successor] = [await createHolder('刀建华', a.chief), await createHolder('马丽娟', b.chief)]
  const before = await readState(leaver, successor)
  const removal = await remove(leaver)
  const appointment = await appoint(successor, a.chief)
  expect(await getRefusal(removal)).toContain('教育局局长职数1名，现由马丽娟担任')
  const subject = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '马丽娟' })
  expect(await getRefusal(removal, subject)).toContain('现由其他人员担任')
  expect((await subject.refusal(previewVoidStep, { params: appointment })).code).toBe('NOT_FOUND')
  expect((await subject.refusal(voidStep, { params: appointment, body })).code).toBe('NOT_FOUND')
  for (const params of [appointment, removal]) await head.call(voidStep, { params, body })
  expect(await readState(leaver, successor)).toEqual(before)
})

test('a removal cannot be voided after its position is abolished', async () => {
  const { deputy } = await createBureau(officer, office, '粮食局')
  const removal = await remove(await createHolder('邓志强', deputy, 'TOWNSHIP_DEPUTY'))
  await head.call(abolishPosition, { params: { organisationId: office.id, positionId: deputy.entryId }, body: {} })
  expect(await getRefusal(removal)).toContain('“粮食局副局长”此后已撤销')
})

test('a step without a record of its changes is refused with the way forward', async () => {
  const removal = await remove(await createHolder('苏明亮', (await createBureau(officer, office, '统计局')).chief))
  await testApp.inside((ctx) => ctx.query(sql`delete from platform.consequence where cause_id = ${removal.caseId}`))
  expect(await getRefusal(removal)).toMatch(/旧版本.*在干部档案中逐项更正/)
})

test('voiding the return of a travel document removes the trip from the file', async () => {
  const file = await createCadreFile(officer, office, '盘金秀')
  const passport = { kind: 'CERTIFICATE', from: '2020-05-01', answers: { document: 'PASSPORT', number: 'E12345678' } } as const
  const certificate = { entryId: (await addCadreFact(officer, file, passport)).factId, name: '盘金秀 普通护照', organisationId: office.id }
  const trip = { certificate, where: '越南', why: 'KIN', leavesOn: today, backOn: today }
  const params = await openCadreCase(officer, cadreCaseRequest(office, 'cadre-travel', trip))
  await takeCadreStep(head, params, 'approve')
  await takeCadreStep(officer, params, 'handOut')
  const readFacts = async () => (await readPersonnelState(head, office, [{ entryId: file.cadreId }])).facts
  const before = await readFacts()
  // A return without a trip writes no fact, so it needs no head.
  await officer.call(voidStep, { params: await take(officer, params, 'handBack', { went: false }), body })
  const entry = await take(officer, params, 'handBack', { went: true })
  expect(await readFacts()).toHaveLength(before.length + 1)
  await withApproval(head, () => officer.call(voidStep, { params: entry, body }))
  expect(await readFacts()).toEqual(before)
})

test('the two moves of a swap are voided together, and the batch can issue them again', async () => {
  const [a, b] = [await createBureau(officer, office, '交通局'), await createBureau(officer, office, '商务局')]
  const [one, other] = [await createHolder('何志刚', a.chief), await createHolder('钱卫东', b.chief)]
  const params = { organisationId: office.id, batchId: randomUUID() }
  const move = (person: Chosen, position: Chosen) => ({ cadreId: person.entryId, positionId: position.entryId, grounds: '轮岗' })
  await officer.call(batches.putBatch, { params, body: { title: '轮岗', moves: [move(one, b.chief), move(other, a.chief)] } })
  const caseIds = (await officer.call(batches.getBatch, { params })).items.map(({ caseId }) => caseId)
  const answers = defaultAppointmentAnswers(today)
  for (const caseId of caseIds) {
    await takeCadreStep(officer, { organisationId: office.id, caseId }, 'inspectAtOnce', answers.inspect)
    await takeCadreStep(head, { organisationId: office.id, caseId }, 'decide', answers.decide)
  }
  const issue = () =>
    officer.call(batches.takeBatchStep, {
      params: { ...params, stepId: randomUUID() },
      body: { step: 'issue', answers: answers.takeOffice, items: caseIds.map((caseId) => ({ caseId, answers: {} })) },
    })
  const before = await readState(one, other)
  await issue()
  const { staffing } = await readState(one, other)
  const entry = await findOwnEntry(officer, { organisationId: office.id, caseId: caseIds[0] ?? '' })
  expect(await listEffects(officer, entry)).toMatch(/一并撤销.*何志刚的档案.*钱卫东的档案/s)
  const subject = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '钱卫东' })
  expect(await getRefusal(entry, subject)).toBe('另有办件须一并撤销：您无权办理，请由其他人员撤销。')

  await withApproval(head, () => officer.call(voidStep, { params: entry, body }))
  expect(await readState(one, other)).toEqual(before)
  expect((await officer.call(batches.getBatch, { params })).items).toMatchObject(caseIds.map(() => ({ awaits: 'issue', document: null })))
  expect((await officer.ask(batches.getBatchPaper, { params, query: { paper: 'NOTICE' } })).status).toBe(409)
  await issue()
  expect((await readState(one, other)).staffing).toEqual(staffing)
})

test('voiding is no way around a probation, and only a head voids its result', async () => {
  const bureau = await createBureau(officer, office, '科技局')
  const person = await createHolder('杨美芳', bureau.deputy, 'TOWNSHIP_DEPUTY')
  const params = await decideAppointment(person, bureau.chief)
  await takeCadreStep(officer, params, 'publish', defaultAppointmentAnswers(today).publish)
  await testApp.inside(async (ctx) => {
    const detail = await readCaseDetail(ctx, testApp.app.services, sql`k.id = ${params.caseId}`, true)
    await applyAutomaticStep(ctx, testApp.app.services, detail, 'shown', randomUUID(), { publicUntil: '2026-03-12' })
  })
  await advanceTo('2026-03-16')
  const before = await readState(person)
  await head.call(voidStep, { params: await takeOffice(params), body })
  expect(await readState(person)).toEqual(before)
  const appointment = await takeOffice(params)

  await advanceTo('2026-07-01')
  expect(await getRefusal(appointment)).toMatch(/已超过90天.*逐项更正/)
  const removal = await remove(person)
  const end = await take(head, params, 'endTrial', { reason: '已免职' })
  expect(await getRefusal(removal)).toContain('试用已在办件')
  for (const entry of [end, removal]) await head.call(voidStep, { params: entry, body })

  await advanceTo('2027-03-17')
  const onProbation = await readState(person)
  const dismissal = await take(head, params, 'dismiss', { assessed: '不胜任' })
  expect(await getRefusal(dismissal, officer)).toContain('只有可办理该步骤的工作人员')
  await head.call(voidStep, { params: dismissal, body })
  expect(await readState(person)).toEqual(onProbation)
  await takeCadreStep(head, params, 'confirm', { assessed: '胜任' })
})

async function retire(person: Chosen) {
  const params = await openCadreCase(
    officer,
    cadreCaseRequest(office, 'servant-change', { person, what: 'RETIRED', on: today, grounds: '到龄' }),
  )
  return take(head, params, 'approve', { paper: '甲组〔2026〕1号' })
}

/** Creates a bureau whose chief is a registered civil servant. */
async function createChief(unitName: string, name: string) {
  const bureau = await createBureau(officer, office, unitName)
  const chief = await createHolder(name, bureau.chief)
  await addCadreFact(head, fileOf(chief), {
    kind: 'REGISTRATION',
    from: '2010-01-01',
    unitId: bureau.unitId,
    answers: { way: 'RECRUITED' },
  })
  return { bureau, chief }
}

test.each([
  ['removal', remove, '何志远', '林秀英'],
  ['retirement', retire, '高志远', '孟秀英'],
])('a %s cannot be voided while a relative appointed since holds a conflicting office', async (_name, end, husband, name) => {
  const { bureau, chief } = await createChief(`${husband[0]}山管理局`, husband)
  const wife = await createHolder(name, (await createBureau(officer, office, `${name[0]}河管理局`)).deputy, 'TOWNSHIP_DEPUTY')
  await addCadreFact(head, fileOf(chief), { kind: 'KIN', from: '2010-01-01', answers: { relation: '妻子', name } })
  const before = await readState(chief, wife)
  const ended = await end(chief)
  const appointed = await appoint(wife, bureau.deputy)
  expect(await getRefusal(ended)).toMatch(new RegExp(`任职回避.*${name}（.*副局长）是亲属.*请先撤销该亲属的任职步骤`))
  await head.call(voidStep, { params: appointed, body })
  await head.call(voidStep, { params: ended, body })
  expect(await readState(chief, wife)).toEqual(before)
})

const addSanction = (person: Chosen, sanction: string) =>
  addCadreFact(head, fileOf(person), { kind: 'SANCTION', from: today, answers: { sanction, by: '县监委' } })

test.each([
  ['removal', 'REMOVAL', remove, '邓立新'],
  ['removal', 'EXPULSION', remove, '曹立新'],
  ['retirement', 'REMOVAL', retire, '彭立新'],
])('a %s cannot be voided after the sanction %s', async (_name, sanction, end, name) => {
  const { chief } = await createChief(`${name[0]}湖管理局`, name)
  const ended = await end(chief)
  await addSanction(chief, sanction)
  expect(await getRefusal(ended)).toMatch(/此后已记入.*处分.*不能恢复任职.*请先更正或作废/)
})

test('neither a later warning nor the sanction that led to a removal prevents voiding it', async () => {
  const { chief } = await createChief('湿地管理局', '袁立新')
  await addSanction(chief, 'REMOVAL')
  const params = await remove(chief)
  await addSanction(chief, 'WARNING')
  expect((await head.call(previewVoidStep, { params })).obstacle).toBeNull()
})
