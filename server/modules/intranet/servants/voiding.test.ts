/** Tests voiding the approval of a decision about civil servants. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import { getCase } from '#contract/core/cases'
import { putUnit } from '#contract/intranet/cadres'
import { addFact, putFile } from '#modules/intranet/cadres'
import { type Node, setClock } from '#platform'
import type { Answers, Chosen } from '#procedures'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { type CadreCaseParams, cadreCaseRequest, openCadreCase, takeCadreStep } from '../../../test/drivers/appointments.ts'
import { createCadreFile, readPersonnelState } from '../../../test/drivers/cadres.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

let testApp: TestApp
let office: Node
let officer: Person
let head: Person
const body = { reason: '选错了人' }
const paper = { paper: '甲组〔2026〕7号' }

beforeAll(async () => {
  setClock(new Date('2026-03-02T12:00:00+08:00'))
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  office = testApp.node('甲县委')
  officer = await testApp.signIn('PERSONNEL_OFFICER', office, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', office, { name: '罗文英' })
})
afterAll(() => testApp.close())

async function advanceTo(day: string): Promise<void> {
  setClock(new Date(`${day}T12:00:00+08:00`))
  ;[officer, head] = await Promise.all([officer.elsewhere(testApp.app), head.elsewhere(testApp.app)])
  await runJobToEnd(testApp.app, 'cases.keepTime')
}

const chosen = (entryId: string, name: string): Chosen => ({ entryId, name, organisationId: office.id })
const readState = (...people: Chosen[]) => readPersonnelState(head, office, people)

async function createUnit(name: string, establishment: number): Promise<Chosen> {
  const params = { organisationId: office.id, unitId: randomUUID() }
  await officer.call(putUnit, { params, body: { name, kind: 'GOVERNMENT', level: 'TOWNSHIP_CHIEF', establishment, areaCode: null } })
  return chosen(params.unitId, name)
}

/** Creates a civil servant who can be promoted from 一级科员. */
const createServant = (name: string, unit: Chosen, grade = 'CLERK_1'): Promise<Chosen> =>
  testApp.inside(async (ctx) => {
    const { id: cadreId } = await putFile(ctx, office, randomUUID(), { name, sex: 'FEMALE', memberId: null })
    const from = '2024-01-01'
    await addFact(ctx, office, [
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

const open = (procedure: string, answers: Answers) => openCadreCase(officer, cadreCaseRequest(office, procedure, answers))

/** Approves a case. @returns the path parameters of the approval */
async function approve(params: CadreCaseParams, answers: Answers = paper) {
  await takeCadreStep(head, params, 'approve', answers)
  return { ...params, entryId: (await head.call(getCase, { params })).ownEntryId ?? '' }
}

const change = async (person: Chosen, what: string, more: Answers = {}) =>
  approve(await open('servant-change', { person, what, on: '2026-03-01', grounds: '据报告', ...more }))
const getRefusal = async (params: Awaited<ReturnType<typeof approve>>, person = head) =>
  (await person.refusal(voidStep, { params, body })).detail

test('only a head voids a wrong death, which restores the registration and the grade even in an overstaffed unit', async () => {
  const unit = await createUnit('财政局', 1)
  const [person] = [await createServant('周敏', unit), await createServant('白雪', unit)]
  await advanceTo('2026-03-03')
  const before = await readState(person)
  const params = await change(person, 'DIED')
  expect(await readState(person)).not.toEqual(before)
  expect(await getRefusal(params, officer)).toContain('只有可办理该步骤的工作人员')
  for (const _ of [1, 2]) await head.call(voidStep, { params, body })
  expect(await readState(person)).toEqual(before)
})

test('a transfer to the wrong unit is voided with its notice', async () => {
  const person = await createServant('马兰', await createUnit('民政局', 5))
  const unit = await createUnit('司法局', 5)
  const before = await readState(person)
  const params = await change(person, 'EXCHANGED', { unit })
  const { effects } = await head.call(previewVoidStep, { params })
  expect(effects.map(({ zh }) => zh).join()).toMatch(/《公务员变动通知》作废.*马兰的档案：恢复.*马兰的档案：删除/)
  await head.call(voidStep, { params, body })
  expect(await readState(person)).toEqual(before)
})

test('a retirement cannot be voided while a newcomer has the place', async () => {
  const unit = await createUnit('统计局', 1)
  const person = await createServant('何平', unit)
  const newcomer = chosen((await createCadreFile(officer, office, '李青')).cadreId, '李青')
  const before = await readState(person, newcomer)
  const retirement = await change(person, 'RETIRED')
  const registration = await approve(await open('servant-registration', { person: newcomer, unit, way: 'RECRUITED', on: '2026-03-02' }))
  expect(await getRefusal(retirement)).toContain('李青此后已占用统计局的编制')
  for (const params of [registration, retirement]) await head.call(voidStep, { params, body })
  expect(await readState(person, newcomer)).toEqual(before)
})

test('a departure cannot be voided while a promotion has its grade, and a voided promotion can be approved again', async () => {
  const unit = await createUnit('审计局', 3)
  const [leaver, person] = [await createServant('赵军', unit, 'PRINCIPAL_4'), await createServant('孙丽', unit)]
  const departure = await change(leaver, 'LEFT')
  const promotion = await open('grade-promotion', { person, grounds: '测评和考察都好', clear: true })
  await advanceTo('2026-03-16')
  const before = await readState(person)
  const params = await approve(promotion)
  const { servants } = await readState(person)
  expect(await getRefusal(departure)).toContain('孙丽此后已占用审计局')
  await head.call(voidStep, { params, body })
  expect(await readState(person)).toEqual(before)
  await approve(promotion)
  expect((await readState(person)).servants).toEqual(servants)
})

test('a quarter’s ratings can be voided only after the year’s, and not after 90 days', async () => {
  await advanceTo('2026-12-20')
  const unit = await createUnit('水利局', 5)
  const people = [await createServant('吴刚', unit), await createServant('郑洁', unit)]
  const before = await readState(...people)
  const sheet = (outcome: string) => ({ unit, year: '2026', outcomes: Object.fromEntries(people.map(({ entryId }) => [entryId, outcome])) })
  const quarterCase = await open('quarterly-assessment', { ...sheet('FAIRLY_GOOD'), quarter: 'Q4' })
  const quarter = await approve(quarterCase, {})
  const year = await approve(await open('yearly-assessment', sheet('COMPETENT')), {})
  expect(await getRefusal(quarter)).toMatch(/此后已新增.*2026，称职/)
  const subject = await testApp.signIn('PERSONNEL_HEAD', office, { name: '郑洁' })
  expect((await subject.refusal(previewVoidStep, { params: year })).code).toBe('NOT_FOUND')
  for (const params of [year, quarter]) await head.call(voidStep, { params, body })
  expect(await readState(...people)).toEqual(before)

  const again = await approve(quarterCase, {})
  await advanceTo('2027-04-01')
  expect(await getRefusal(again)).toMatch(/已超过90天.*在干部档案中逐项更正/)
})
