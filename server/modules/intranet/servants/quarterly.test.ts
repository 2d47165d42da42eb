/** Tests the quarterly assessment with its effect on the yearly one, and training records. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openCase } from '#contract/core/cases'
import { listUnits } from '#contract/intranet/cadres'
import { searchCadres } from '#contract/intranet/roster'
import * as servants from '#contract/intranet/servants'
import { listMyTasks } from '#contract/portal/tasks'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { takeCadreStep } from '../../../test/drivers/appointments.ts'
import { importFile } from '../../../test/drivers/importFile.ts'
import { positionRows, rosterRows } from '../../../test/fixtures/personnel.ts'

let testApp: TestApp
let officer: Person
let head: Person
let office: { organisationId: string }
let unitId: string

beforeAll(async () => {
  setClock(new Date('2026-10-12T09:00:00+08:00'))
  testApp = await createTestApp(undefined, { zone: 'intranet' })
  const into = testApp.node('甲县委')
  office = { organisationId: into.id }
  officer = await testApp.signIn('PERSONNEL_OFFICER', into, { name: '陈思远' })
  head = await testApp.signIn('PERSONNEL_HEAD', into, { name: '罗文英' })
  await importFile(testApp, officer, { kind: 'personnel', variant: 'positions', into, file: positionRows })
  await importFile(testApp, officer, { kind: 'personnel', variant: 'servants', into, file: rosterRows })
  unitId = (await officer.call(listUnits, { params: office })).units[0]?.id ?? ''
})
afterAll(() => testApp.close())

/** @param outcomes of 邓志强, 马丽娟 and 杨建国 */
async function sheetRequest(quarter: 'Q1' | 'Q2' | 'Q3' | 'Q4', outcomes: string[]) {
  const { items } = await officer.call(servants.getQuarterlySheet, { params: { ...office, unitId, year: 2026, quarter } })
  const unit = { entryId: unitId, name: '甲县财政局', ...office }
  const answers = { unit, year: '2026', quarter, outcomes: Object.fromEntries(items.map(({ id }, n) => [id, outcomes[n]])) }
  return { params: { ...office, caseId: randomUUID() }, body: { procedure: 'quarterly-assessment', version: 1, answers } }
}

test('quarters are capped, remind the office, and restrict the yearly outcome', async () => {
  const refusalOf = async (request: ReturnType<typeof sheetRequest>) =>
    (await officer.refusal(openCase, await request)).fields?.[0]?.message
  expect(await refusalOf(sheetRequest('Q1', ['GOOD', 'GOOD', 'POOR']))).toContain('请减少1人')
  expect(await refusalOf(sheetRequest('Q4', ['GOOD', 'POOR', 'POOR']))).toContain('最后一个月')
  async function assess(quarter: 'Q1' | 'Q2' | 'Q3', outcomes: string[]) {
    const request = await sheetRequest(quarter, outcomes)
    await officer.call(openCase, request)
    await takeCadreStep(head, request.params, 'approve')
  }
  const isReminded = async () => (await officer.call(listMyTasks)).items.some(({ kind }) => kind === 'servants.quarterly')
  await assess('Q1', ['GOOD', 'AVERAGE', 'POOR'])
  await assess('Q2', ['GOOD', 'FAIRLY_GOOD', 'AVERAGE'])
  expect(await isReminded()).toBe(true)
  await assess('Q3', ['FAIRLY_GOOD', 'GOOD', 'FAIRLY_GOOD'])
  expect(await isReminded()).toBe(false)

  const { items } = await officer.call(servants.getYearlySheet, { params: { ...office, unitId, year: 2026 } })
  expect(
    items.map(({ name, may, quarters }) => [name, may[0], may.includes('EXCELLENT'), quarters.map((each) => each?.zh).join()]),
  ).toEqual([
    ['邓志强', 'COMPETENT', true, '好,好,较好,'],
    ['马丽娟', 'COMPETENT', false, '一般,较好,好,'],
    ['杨建国', 'BASIC', false, '较差,一般,较好,'],
  ])
})

test('a course is recorded once for several people, and the search finds them', async () => {
  const cadreIds = (await officer.call(servants.listServants, { params: office, query: { unitId } })).items.map(({ id }) => id)
  const body = {
    name: '预算绩效管理培训班',
    type: 'SPECIALIST',
    by: '州财政局',
    hours: 24,
    from: '2026-05-11',
    until: '2026-05-13',
    cadreIds,
  } as const
  for (const _ of [1, 2]) await officer.call(servants.recordTraining, { params: office, body })
  expect((await officer.call(servants.listTrainings, { params: office, query: { year: 2026 } })).items).toMatchObject([
    { hours: 24, people: { length: 3 } },
  ])
  expect((await officer.call(searchCadres, { params: office, query: { purpose: 'KEEPING', training: '绩效' } })).total).toBe(3)
  for (const [path, wrong] of Object.entries({ hours: { hours: 400 }, until: { until: '2026-05-01' } }))
    expect((await officer.refusal(servants.recordTraining, { params: office, body: { ...body, ...wrong } })).fields).toMatchObject([
      { path: `body.${path}` },
    ])
})
