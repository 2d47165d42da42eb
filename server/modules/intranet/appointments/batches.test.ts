/** Tests batches from the motion to the notice, and the analysis of a leading body. */
import { randomUUID } from 'node:crypto'
import { unzipSync } from 'fflate'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { analyzeLeadership, getEstablishment, simulateMoves } from '#contract/intranet/appointments'
import * as batches from '#contract/intranet/batches'
import { searchCadres } from '#contract/intranet/roster'
import { getYearlySheet } from '#contract/intranet/servants'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { defaultAppointmentAnswers, takeCadreStep } from '../../../test/drivers/appointments.ts'
import { importFile } from '../../../test/drivers/importFile.ts'
import { positionRows, readWord, rosterRows } from '../../../test/fixtures/personnel.ts'

const today = '2026-03-02'
const answers = defaultAppointmentAnswers(today)
let testApp: TestApp
let officer: Person
let head: Person
let office: { organisationId: string }
const ids = new Map<string, string>()

beforeAll(async () => {
  setClock(new Date(`${today}T09:00:00+08:00`))
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  const into = testApp.node('甲县委')
  office = { organisationId: into.id }
  officer = await testApp.signIn('PERSONNEL_OFFICER', into, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', into, { name: '罗文英' })
  await importFile(testApp, officer, { kind: 'personnel', variant: 'positions', into, file: positionRows })
  await importFile(testApp, officer, { kind: 'personnel', variant: 'cadres', into, file: rosterRows })
  const { units, items } = await officer.call(getEstablishment, { params: office })
  const people = (await officer.call(searchCadres, { params: office, query: { purpose: 'KEEPING' } })).items
  for (const { name, id } of [...units, ...people, ...items.map(({ title, ...item }) => ({ ...item, name: title }))]) ids.set(name, id)
})
afterAll(() => testApp.close())

const move = (name: string, position?: string) => ({ cadreId: ids.get(name) ?? '', positionId: ids.get(position ?? '') ?? null })
const motion = (...moves: ReturnType<typeof move>[]) => ({
  params: { ...office, batchId: randomUUID() },
  body: { title: '第1批干部任免', moves: moves.map((each) => ({ ...each, grounds: '工作需要' })) },
})
const holders = async () =>
  Object.fromEntries(
    (await officer.call(getEstablishment, { params: office })).items.map(({ title, holders: names }) => [title, names.join()]),
  )

test('the analysis shows structure, vacancies, terms and retirements before and after a change', async () => {
  const body = { unitId: ids.get('甲县财政局'), moves: [move('杨建国'), move('马丽娟', '甲县财政局局长')] }
  const { places, before, after, charts } = await officer.call(analyzeLeadership, { params: office, body })
  expect([places, before.filled, before.averageAge, after.averageAge, after.vacancies]).toEqual([
    3,
    3,
    47.3,
    41.5,
    [{ title: '甲县财政局副局长', count: 1 }],
  ])
  expect(before.members[0]).toMatchObject({ name: '杨建国', age: 59, years: 10, retiresIn: '2027-10' })
  expect(Object.fromEntries(charts.map((chart) => [chart.key, `${chart.before.join('')} ${chart.after.join('')}`]))).toEqual({
    places: '3300 3210',
    age: '011001 011000',
    education: '0111 0011',
    sex: '21 11',
    ethnicity: '12 02',
    party: '21 11',
    term: '0021 1010',
    retirement: '010000 000000',
  })
})

test('the analysis is as of the planned day', async () => {
  const body = { unitId: ids.get('甲县财政局'), moves: [move('马丽娟', '甲县财政局局长')], plannedOn: '2020-01-01' }
  const { before, after, charts } = await officer.call(analyzeLeadership, { params: office, body })
  expect(before.members).toMatchObject([
    { name: '杨建国', age: 52, years: 4 },
    { name: '马丽娟', age: 37 },
  ])
  expect(after.members[1]).toMatchObject({ name: '马丽娟', title: '甲县财政局局长', years: 0 })
  expect(charts.find(({ key }) => key === 'places')).toMatchObject({ before: [3, 2, 1, 0], after: [3, 2, 2, 1] })
  const { fields } = await officer.refusal(analyzeLeadership, { params: office, body: { plannedOn: '2026-05-01' } })
  expect(fields).toMatchObject([{ path: 'body.plannedOn' }])
})

test('a move to a lower position is pointed out', async () => {
  const { findings } = await officer.call(simulateMoves, { params: office, body: { moves: [move('张德贵', '勐拉镇副镇长')] } })
  expect(findings).toMatchObject([{ weight: 'NOTE', sentence: { zh: expect.stringContaining('低于张德贵现任职务的层次') } }])
})

test('two appointments to one seat are refused before any case is opened', async () => {
  const { fields } = await officer.refusal(batches.putBatch, motion(move('张德贵', '勐拉镇党委书记'), move('杨建国', '勐拉镇党委书记')))
  expect(fields).toMatchObject([{ path: 'body.moves.1.positionId', message: expect.stringContaining('职数1名，调整后有2人') }])
  const early = await officer.refusal(batches.putBatch, motion(move('杨建国'), move('苏明亮', '勐拉镇党委书记')))
  expect(early.fields).toMatchObject([{ path: 'body.moves.1.exception', message: expect.stringContaining('越级') }])
  expect((await officer.call(batches.listBatches, { params: office, query: {} })).items).toEqual([])
  expect((await head.call(listMyTasks)).items).toEqual([])
})

test('a swap, a promotion and a removal go through one meeting to their notice', async () => {
  const request = motion(move('张德贵', '勐拉镇镇长'), move('刀建华', '甲县审计局局长'), move('马丽娟', '甲县财政局局长'), move('杨建国'))
  const { params } = request
  for (const _ of [1, 2]) await officer.call(batches.putBatch, request)
  const list = async () => (await officer.call(batches.getBatch, { params })).items
  const [first = '', second = '', promoted = '', removed = ''] = (await list()).map(({ caseId }) => caseId)
  for (const caseId of [first, second]) await takeCadreStep(officer, { ...office, caseId }, 'inspectAtOnce', answers.inspect)
  for (const step of ['recommend', 'inspect'] as const) await takeCadreStep(officer, { ...office, caseId: promoted }, step, answers[step])
  const paper = (kind: 'MEETING' | 'FORMS' | 'NOTICE') => officer.ask(batches.getBatchPaper, { params, query: { paper: kind } })
  expect(readWord((await paper('MEETING')).body as Buffer)).toMatch(
    /任职3人，免职1人.*马丽娟，女，回族.*20人参加，17人推荐.*有时急躁.*表决票/s,
  )
  expect(Object.keys(unzipSync((await paper('FORMS')).body as Buffer))).toHaveLength(4)
  expect((await paper('NOTICE')).status).toBe(409)

  const step = (name: batches.BatchStep, shared: object, caseIds: string[], own: (n: number) => object = () => ({})) => ({
    params: { ...params, stepId: randomUUID() },
    body: { step: name, answers: { ...shared }, items: caseIds.map((caseId, n) => ({ caseId, answers: { ...own(n) } })) },
  })
  const all = [first, second, promoted, removed]
  expect((await officer.refusal(batches.takeBatchStep, step('decide', answers.decide, all))).status).toBe(409)
  const miscounted = await head.refusal(
    batches.takeBatchStep,
    step('decide', answers.decide, all, (n) => ({ defer: n === 3 ? 5 : 0 })),
  )
  expect(miscounted.fields).toMatchObject([{ path: 'body.items.3.answers.defer', message: expect.stringContaining('杨建国') }])
  const decision = step('decide', answers.decide, all)
  for (const _ of [1, 2]) await head.call(batches.takeBatchStep, decision)
  expect((await list()).map(({ awaits }) => awaits)).toEqual(['issue', 'issue', 'publish', 'issue'])

  const notice = { document: '甲干任〔2026〕1号', talkedBy: '罗文英' }
  expect((await officer.refusal(batches.takeBatchStep, step('issue', notice, [first]))).detail).toContain('超出1人')
  await officer.call(batches.takeBatchStep, step('issue', notice, [first, second, removed]))
  await officer.call(batches.takeBatchStep, step('publish', answers.publish, [promoted]))
  expect(await holders()).toMatchObject({ 勐拉镇镇长: '张德贵', 甲县审计局局长: '刀建华', 甲县财政局局长: '' })
  const text = readWord((await paper('NOTICE')).body as Buffer)
  expect(text).toMatch(/关于张德贵等同志职务任免的通知\n甲干任〔2026〕1号\n甲县财政局、甲县审计局、勐拉镇：/)
  expect(text).toContain('张德贵同志任勐拉镇镇长，免去其甲县审计局局长职务；')
  expect(text).toContain('免去杨建国同志的甲县财政局党组书记、局长职务。')
  expect(text).not.toContain('马丽娟')

  const subject = await testApp.signIn('PERSONNEL_OFFICER', '甲县委', { name: '马丽娟' })
  expect(await subject.call(batches.getBatch, { params })).toMatchObject({ withheld: 1, items: { length: 3 } })
  expect((await subject.refusal(batches.getBatchPaper, { params, query: { paper: 'MEETING' } })).code).toBe('OWN_FILE')
  expect((await officer.refusal(batches.putBatch, motion(move('杨建国')))).fields).toMatchObject([{ path: 'body.moves.0.cadreId' }])
})

test('a person imported with a short unit name and no dates is assessed for last year, and the notice reaches their former unit', async () => {
  const file = [
    ['姓名', '性别', '民族', '出生年月', '现任职务', '进入方式', '奖惩情况'],
    ['何志刚', '男', '汉', '1980-05', '县审计局副局长', '录用', ''],
    ['钱卫东', '男', '汉', '1981-05', '县审计局副局长', '', '经县监委批准，给予政务记大过处分'],
  ]
  await importFile(testApp, officer, { kind: 'personnel', variant: 'cadres', into: testApp.node('甲县委'), file })
  for (const { name, id } of (await officer.call(searchCadres, { params: office, query: { purpose: 'KEEPING' } })).items) ids.set(name, id)
  const sheet = await officer.call(getYearlySheet, { params: { ...office, unitId: ids.get('甲县审计局') ?? '', year: 2025 } })
  expect.soft(sheet.items.find(({ name }) => name === '何志刚')).toMatchObject({ why: null })
  const { findings } = await officer.call(simulateMoves, { params: office, body: { moves: [move('钱卫东', '勐拉镇党委书记')] } })
  expect
    .soft(findings.map(({ weight, sentence }) => `${weight} ${sentence.zh}`).toSorted())
    .toEqual([
      expect.stringMatching(/^ASKS.*起始时间不详/),
      expect.stringMatching(/^BARS.*处分/),
      expect.stringMatching(/^NOTE.*2025年度考核结果尚未登记/),
    ])

  const request = motion(move('何志刚', '勐拉镇副镇长'))
  const { params } = request
  await officer.call(batches.putBatch, request)
  const caseId = (await officer.call(batches.getBatch, { params })).items[0]?.caseId ?? ''
  await takeCadreStep(officer, { ...office, caseId }, 'inspectAtOnce', answers.inspect)
  await takeCadreStep(head, { ...office, caseId }, 'decide', answers.decide)
  await officer.call(batches.takeBatchStep, {
    params: { ...params, stepId: randomUUID() },
    body: { step: 'issue', answers: { document: '甲干任〔2026〕2号', talkedBy: '罗文英' }, items: [{ caseId, answers: {} }] },
  })
  const { body } = await officer.ask(batches.getBatchPaper, { params, query: { paper: 'NOTICE' } })
  expect(readWord(body as Buffer)).toContain('\n甲县审计局、勐拉镇：')
})

test('a woman who would move to the county level retires at 60 in the analysis', async () => {
  const file = [...positionRows.slice(0, 1), ['甲县人民政府', 10, '副县长', '副处级', 1]]
  await importFile(testApp, officer, { kind: 'personnel', variant: 'positions', into: testApp.node('甲县委'), file })
  const { items } = await officer.call(getEstablishment, { params: office })
  const positionId = items.find(({ title }) => title === '甲县人民政府副县长')?.id ?? ''
  const body = { moves: [{ ...move('杨美芳'), positionId }] }
  const { before, after } = await officer.call(analyzeLeadership, { params: office, body })
  const months = [before, after].map(({ members }) => members.find(({ name }) => name === '杨美芳')?.retiresIn)
  expect(months).toEqual(['2047-07', '2049-07'])
})
