/** Tests civil servants from registration to departure: waiting periods, quotas and two-person approval. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { addFact, putFile } from '#modules/intranet/cadres'
import { getCadre, listFileLooks, putFact, putPosition, putUnit } from '#contract/intranet/cadres'
import { getCasePaper } from '#contract/core/caseDocuments'
import * as cases from '#contract/core/cases'
import * as servants from '#contract/intranet/servants'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { type Node, setClock } from '#platform'
import type { Answers, Chosen } from '#procedures'
import { createCadreFile, addCadreFact } from '../../../test/drivers/cadres.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { branchCaseRequest, caseStepRequest, takeCaseStep } from '../../../test/drivers/standing.ts'
import { readRows } from '../../../test/readers/workbook.ts'

let testApp: TestApp
let office: Node
let officer: Person
let head: Person
let params: { organisationId: string }

/** Sets the clock to noon on the given day and runs the timeout job. */
async function advanceTo(day: string) {
  setClock(new Date(`${day}T12:00:00+08:00`))
  ;[officer, head] = await Promise.all([officer.elsewhere(testApp.app), head.elsewhere(testApp.app)])
  await runJobToEnd(testApp.app, 'cases.keepTime')
}

beforeAll(async () => {
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  setClock(new Date('2026-02-01T12:00:00+08:00'))
  office = testApp.node('甲县委')
  params = { organisationId: office.id }
  officer = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', office, { name: '罗文英' })
})
afterAll(() => testApp.close())

const chosen = (entryId: string, name: string): Chosen => ({ entryId, name, organisationId: office.id })

async function createUnit(name: string, establishment: number) {
  const unitId = randomUUID()
  const body = { name, kind: 'GOVERNMENT', level: 'TOWNSHIP_CHIEF', establishment, areaCode: null } as const
  await officer.call(putUnit, { params: { ...params, unitId }, body })
  return chosen(unitId, name)
}

/** Creates a civil servant who was registered in 2015 and rated 称职 in 2024 and 2025. */
const createServant = (name: string, unit: Chosen, grade = 'CLERK_1', from = '2024-02-29') =>
  testApp.inside(async (ctx) => {
    const { id: cadreId } = await putFile(ctx, office, randomUUID(), { name, sex: 'FEMALE', memberId: null })
    await addFact(ctx, office, [
      { cadreId, kind: 'PARTICULARS', from, answers: { bornOn: '1972-10-08', ethnicity: '22', health: '高血压' } },
      { cadreId, kind: 'REGISTRATION', from: '2015-08-01', unitId: unit.entryId, answers: { way: 'RECRUITED' } },
      { cadreId, kind: 'GRADE', from, answers: { grade } },
      ...['2024', '2025'].map((year) => ({
        cadreId,
        kind: 'ASSESSMENT' as const,
        from,
        answers: { of: 'YEAR', year, outcome: 'COMPETENT' },
      })),
    ])
    return chosen(cadreId, name)
  })

const openProcedure = async (procedure: string, answers: Answers) =>
  (await officer.call(cases.openCase, branchCaseRequest(office, procedure, answers))).id
const openingError = async (procedure: string, answers: Answers) =>
  (await officer.refusal(cases.openCase, branchCaseRequest(office, procedure, answers))).detail
const paper = { paper: '甲组〔2026〕7号' }
const approve = (caseId: string, answers: Answers = paper) => takeCaseStep(head, office, caseId, 'approve', answers)
const listUnit = (unit: Chosen) => officer.call(servants.listServants, { params, query: { unitId: unit.entryId } })
const tasksOf = async (who: Person) => (await who.call(listMyTasks)).items.map(({ title }) => title.zh).join('\n')
const promotion = (person: Chosen) => ({ person, grounds: '测评和考察都好', clear: true })
const fileParams = ({ entryId }: Chosen) => ({ ...params, cadreId: entryId })

test('a promotion one day early is rejected, also counting from 29 February, and only one of two concurrent approvals gets the last place', async () => {
  await advanceTo('2026-02-27')
  const unit = await createUnit('财政局', 3)
  const two = [await createServant('周敏', unit), await createServant('白雪', unit)]
  const late = await createServant('马兰', unit, 'CLERK_1', '2024-03-01')
  expect(await openingError('grade-promotion', promotion(two[0] ?? late))).toContain('2026年2月28日起方可晋升')
  await advanceTo('2026-02-28')
  expect(await openingError('grade-promotion', promotion(late))).toContain('2026年3月1日起方可晋升')
  const caseIds = await Promise.all(two.map((person) => openProcedure('grade-promotion', promotion(person))))
  expect(
    (await head.refusal(cases.takeStep, await caseStepRequest(head, office, caseIds[0] ?? '', 'approve', paper))).code,
    'the public notice period is still running',
  ).toBe('WRONG_STATE')
  await advanceTo('2026-03-12')
  expect(await tasksOf(head)).toContain('晋升职级')
  const steps = await Promise.all(caseIds.map((caseId) => caseStepRequest(head, office, caseId, 'approve', paper)))
  const answers = await Promise.all(steps.map((step) => head.ask(cases.takeStep, step)))
  expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 400])
  expect(JSON.stringify(answers)).toContain('一至四级主任科员职数3×60%＝1.8，取1，已有1人，无空缺')
  for (const step of steps) await head.ask(cases.takeStep, step)
  const { items, quota } = await listUnit(unit)
  expect(items.map(({ name }) => name)).toEqual(['白雪', '马兰', '周敏'])
  expect(items.filter(({ grade }) => grade?.zh === '四级主任科员').map(({ next }) => next.from)).toEqual(['2028-03-12'])
  expect(quota[3]).toMatchObject({ most: 1, held: 1 })
})

test('a sanction during the notice period blocks the promotion', async () => {
  await advanceTo('2026-04-01')
  const person = await createServant('何平', await createUnit('审计局', 10))
  const caseId = await openProcedure('grade-promotion', promotion(person))
  await addCadreFact(officer, fileParams(person), { kind: 'SANCTION', from: '2026-04-01', answers: { sanction: 'WARNING', by: '县监委' } })
  const notice = await officer.call(getCasePaper, {
    params: { ...params, caseId, entryId: (await officer.call(cases.getCase, { params: { ...params, caseId } })).entries[1]?.id ?? '' },
  })
  expect(readPdf(notice as Buffer).text).toMatch(/何平同志拟晋升四级主任科员.*2026年4月9日.*陈思远2026-04-01/s)
  await advanceTo('2026-04-20')
  const { detail } = await head.refusal(cases.takeStep, await caseStepRequest(head, office, caseId, 'approve', paper))
  expect(detail).toContain('警告处分期间，2026年9月30日（含）前不得晋升')
})

test('the heaviest sanction of a year decides the allowed outcomes', async () => {
  const unit = await createUnit('地震局', 10)
  const person = await createServant('何试二', unit)
  for (const [from, sanction] of Object.entries({ '2026-01-05': 'WARNING', '2026-01-10': 'GRAVE_DEMERIT', '2026-01-20': 'DEMERIT' }))
    await addCadreFact(officer, fileParams(person), { kind: 'SANCTION', from, answers: { sanction, by: '县监委' } })
  const { items } = await officer.call(servants.getYearlySheet, { params: { ...params, unitId: unit.entryId, year: 2026 } })
  expect(items).toMatchObject([{ may: ['UNDETERMINED', 'UNFIT', 'BASIC'], why: { zh: '记大过处分期间，一般不定等次' } }])
})

test('a recruit needs a vacancy to register, and gets a grade and the registration form after a year @main', async () => {
  await advanceTo('2026-05-06')
  const [unit, full] = [await createUnit('民政局', 1), await createUnit('统计局', 0)]
  const person = chosen((await createCadreFile(officer, office, '刀小玉')).cadreId, '刀小玉')
  const answers = { person, way: 'RECRUITED', on: '2025-05-07' }
  expect(await openingError('servant-registration', { ...answers, unit: full })).toContain('编制0名，实有0人，无空编')
  await approve(await openProcedure('servant-registration', { ...answers, unit }))
  const passed = { person, result: 'PASSED', grade: 'CLERK_1', grounds: '合格' }
  expect(await openingError('servant-probation', passed)).toContain('试用期至2026年5月6日')
  expect((await officer.refusal(servants.getRegistrationPaper, { params: fileParams(person) })).code).toBe('WRONG_STATE')
  await advanceTo('2026-05-07')
  expect(await tasksOf(officer)).toContain('1名公务员试用期已满')
  await approve(await openProcedure('servant-probation', passed))
  expect(await tasksOf(officer)).not.toContain('试用期已满')
  const { text } = readPdf((await officer.call(servants.getRegistrationPaper, { params: fileParams(person) })) as Buffer)
  expect(text).toMatch(/公务员登记表.*刀小玉.*民政局.*录用.*一级科员.*陈思远/s)
})

test("exchange and resignation affect the statistics from their effective date, and a leader's resignation has a 90-day deadline", async () => {
  await advanceTo('2026-06-01')
  const [from, to] = [await createUnit('林草局', 5), await createUnit('水务局', 5)]
  const [mover, leaver, leader] = [await createServant('普芳', from), await createServant('段红', from), await createServant('龙云', from)]
  const seat = { ...params, unitId: from.entryId, positionId: randomUUID() }
  await officer.call(putPosition, {
    params: seat,
    body: { name: '局长', level: 'TOWNSHIP_CHIEF', places: 1, reportsTo: null, leads: true, guarded: false },
  })
  await addCadreFact(head, fileParams(leader), {
    kind: 'OFFICE',
    from: '2025-01-01',
    positionId: seat.positionId,
    answers: { title: '局长', level: 'TOWNSHIP_CHIEF' },
  })
  await approve(
    await openProcedure('servant-change', { person: mover, what: 'EXCHANGED', unit: to, on: '2026-06-01', grounds: '工作需要' }),
  )
  const resigning = [leaver, leader].map((person) =>
    officer.call(cases.openCase, branchCaseRequest(office, 'servant-resignation', { person, grounds: '个人原因' })),
  )
  const [resigned, other] = await Promise.all(resigning)
  expect([resigned, other].map((detail) => detail?.waitsFor[0]?.due)).toEqual(['2026-07-01', '2026-08-31'])
  await approve(resigned?.id ?? '', { ...paper, free: true })
  const counted = async (day: string) => {
    const { tables } = await officer.call(servants.getServantFigures, { params, query: { on: day } })
    const rows = tables.flatMap((table) => table.rows)
    return ['林草局', '水务局', '本年减少'].map((name) => rows.find(({ words }) => words.zh === name)?.all ?? 0)
  }
  expect([await counted('2026-05-31'), await counted('2026-06-01')]).toEqual([
    [3, 0, 0],
    [1, 1, 1],
  ])
  expect((await listUnit(to)).items).toMatchObject([{ name: '普芳', grade: { zh: '一级科员' }, retires: { month: '2028-07' } }])
  const file = await officer.call(servants.getServantFiguresBook, { params, query: { on: '2026-06-01' } })
  expect(JSON.stringify(await readRows(file))).toContain('"单位","水务局",1,1,1')
  expect((await head.call(listFileLooks, { params, query: { exports: 'yes' } })).items[0]?.paper).toBe('公务员统计')
})

test("joining a relative's unit needs an avoidance statement, whichever file names the other", async () => {
  await advanceTo('2026-06-01')
  const [from, to] = [await createUnit('交通局', 5), await createUnit('住建局', 5)]
  const [person, mother] = [await createServant('马小兰', from), await createServant('盘秀', to)]
  const move = { person, what: 'EXCHANGED', unit: to, on: '2026-06-01', grounds: '工作需要' }
  const caseId = await openProcedure('servant-change', move)
  const kin = { kind: 'KIN', from: '2020-01-01' } as const
  await addCadreFact(officer, fileParams(mother), { ...kin, kinId: person.entryId, answers: { relation: '女儿', name: '马兰兰' } })
  expect((await head.refusal(cases.takeStep, await caseStepRequest(head, office, caseId, 'approve', paper))).detail).toContain(
    '亲属盘秀在住建局',
  )
  await takeCaseStep(officer, office, caseId, 'withdraw', { reason: '重办' })
  expect(JSON.stringify(await approve(await openProcedure('servant-change', { ...move, avoids: '在村镇股，不同一领导' })))).toContain(
    '亲属盘秀在住建局',
  )
  const son = chosen((await createCadreFile(officer, office, '马小军')).cadreId, '马小军')
  await addCadreFact(officer, fileParams(son), { ...kin, answers: { relation: '母亲', name: '盘秀' } })
  expect(await openingError('servant-registration', { person: son, way: 'RECRUITED', on: '2026-06-01', unit: to })).toContain('第七十四条')
})

test("a head cannot see or decide a relative's case, and another office has no access", async () => {
  await advanceTo('2026-07-01')
  const unit = await createUnit('司法局', 5)
  const person = await createServant('杨柳', unit)
  await addCadreFact(head, fileParams(person), { kind: 'KIN', from: '2020-01-01', answers: { relation: '母亲', name: '罗文英' } })
  const caseId = await openProcedure('grade-promotion', promotion(person))
  expect((await head.refusal(cases.getCase, { params: { ...params, caseId } })).code).toBe('NOT_FOUND')
  expect((await head.call(servants.listServants, { params, query: { unitId: unit.entryId } })).items).toEqual([])
  expect((await head.refusal(servants.getYearlySheet, { params: { ...params, unitId: unit.entryId, year: 2025 } })).code).toBe('OWN_FILE')
  const elsewhere = testApp.node('甲镇党委')
  const stranger = await testApp.signIn('PERSONNEL_OFFICER', elsewhere)
  expect((await stranger.refusal(cases.openCase, branchCaseRequest(elsewhere, 'grade-promotion', promotion(person)))).status).toBe(400)
})

test('a head who is appointed later cannot reject their own dismissal', async () => {
  await advanceTo('2026-07-01')
  const person = await createServant('苏梅', await createUnit('商务局', 5))
  const caseId = await openProcedure('servant-change', { person, what: 'DISMISSED', on: '2026-07-01', grounds: '旷工' })
  const later = await testApp.signIn('PERSONNEL_HEAD', office, { name: '苏梅' })
  expect((await later.ask(cases.takeStep, await caseStepRequest(head, office, caseId, 'refuse', { reason: '不同意' }))).status).toBe(404)
})

test('reading a case is logged as file access, and downloading its PDF as an export', async () => {
  await advanceTo('2026-07-01')
  const caseId = await openProcedure('grade-promotion', promotion(await createServant('唐静', await createUnit('文旅局', 5))))
  const { entries } = await officer.call(cases.getCase, { params: { ...params, caseId } })
  await officer.call(getCasePaper, { params: { ...params, caseId, entryId: entries[0]?.id ?? '' } })
  const { items } = await head.call(listFileLooks, { params, query: { q: '唐静' } })
  expect([...new Set(items.map((look) => look.paper ?? ''))].toSorted()).toEqual(['', '收件回执'])
})

test('an officer cannot override a decided fact by adding another', async () => {
  const file = fileParams(await createServant('钟琴', await createUnit('卫健局', 5)))
  const adding = async (kind: 'GRADE' | 'ASSESSMENT', answers: Answers, from = '2026-06-01', until: string | null = null) =>
    (await officer.ask(putFact, { params: { ...file, factId: randomUUID() }, body: { kind, from, until, answers } })).status === 200
  expect([
    await adding('GRADE', { grade: 'PRINCIPAL_1' }),
    await adding('ASSESSMENT', { of: 'YEAR', year: '2025', outcome: 'EXCELLENT' }),
    await adding('GRADE', { grade: 'CLERK_2' }, '2016-08-01', '2024-02-28'),
    await adding('ASSESSMENT', { of: 'YEAR', year: '2023', outcome: 'COMPETENT' }),
  ]).toEqual([false, false, true, true])
})

test('优秀 for 26 % of a unit is rejected, 21 % needs an approval, and 不称职 leads to a demotion', async () => {
  await advanceTo('2026-11-30')
  const unit = await createUnit('教体局', 30)
  const people = await Promise.all(
    Array.from({ length: 19 }, (_, n) => createServant(`赵${'一二三四五六七八九十甲乙丙丁戊己庚辛壬'[n]}`, unit)),
  )
  const sheet = (excellent: number, more: Answers = {}) => ({
    unit,
    year: '2026',
    outcomes: Object.fromEntries(people.map(({ entryId }, n) => [entryId, n === 0 ? 'UNFIT' : n <= excellent ? 'EXCELLENT' : 'COMPETENT'])),
    ...more,
  })
  const approval = { approval: '州组函〔2026〕3号' }
  expect(await openingError('yearly-assessment', sheet(3))).toContain('从当年12月起')
  await advanceTo('2027-01-05')
  expect(await tasksOf(officer)).toContain('2026年度考核待报送')
  expect(await openingError('yearly-assessment', sheet(5, approval))).toContain(
    '优秀5人，请减少1人。参加考核19人，经批准优秀最多4人（19×25%＝4.75，取4）',
  )
  expect(await openingError('yearly-assessment', sheet(4))).toContain('或填写提高比例的批准文号')
  for (const outcomes of [7, 'x', [[]], { [randomUUID()]: 'EXCELLENT' }])
    expect(await openingError('yearly-assessment', sheet(0, { outcomes }))).toContain('名单与单位现有人员不一致')
  const confirmed = await approve(await openProcedure('yearly-assessment', sheet(4, approval)), {})
  expect(JSON.stringify(confirmed)).toContain('赵一：降低一个职务或职级层次')
  expect(await openingError('yearly-assessment', sheet(0))).toContain('暂无待考核人员')
  const [person = unit] = people
  expect(await tasksOf(officer)).toContain('1名公务员考核不称职')
  expect(await openingError('grade-promotion', promotion(person))).toContain('2026年度不称职')
  await approve(await openProcedure('servant-change', { person, what: 'LOWERED', on: '2027-01-05', grounds: '年度考核不称职' }))
  const { facts } = await officer.call(getCadre, { params: fileParams(person), query: { purpose: 'GRADE' } })
  expect(facts.slice(-2).map(({ answers }) => answers)).toMatchObject([{ year: '2026', outcome: 'UNFIT' }, { grade: 'CLERK_2' }])
  expect(await tasksOf(officer)).not.toContain('不称职')
})
