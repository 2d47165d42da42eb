/** Villages merge, a town becomes a subdistrict, and an office imports newer areas. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listCases, openCase } from '#contract/core/cases'
import { listAnswering } from '#contract/directory/agencies'
import { getArea, listChildAreas, searchAreas } from '#contract/directory/areas'
import { type AreaChange, getServedArea, previewAreaChange, putArea, putAreaChange, putServedBounds } from '#contract/directory/directory'
import { getOrganisation } from '#contract/directory/organisations'
import { listEntries, putEntry } from '#contract/directory/registers'
import { getElectionOutlook } from '#contract/membership/elections'
import { putAct } from '#contract/portal/sync'
import { listReports } from '#contract/public-services/dispatch'
import { getStation } from '#contract/public-services/stations'
import { putAreas } from '#modules/directory/areas'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import type { Person, TestApp } from '#test-app'
import { areaChangeRequest, changeArea } from '../../../../test/drivers/areas.ts'
import { dispatchStep, reportIncident, takeStep } from '../../../../test/drivers/incidents.ts'
import { importFile, undoFile } from '../../../../test/drivers/importFile.ts'
import { submitTestReport } from '../../../../test/drivers/reporting.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'
import { county, openCountyApp } from '../../../../test/fixtures/county.ts'
import { deskAt } from '../../../../test/fixtures/offices.ts'
import { createApplicant } from '../../../../test/simulations/counterSimulation.ts'
import { agencyId, seed } from '../seed.ts'

const [town, east, west, street] = ['430121190000', '430121190201', '430121190202', '430121090000']
const organisations = [
  ['名称', '上级'],
  ['青禾镇党委', '县委'],
  ['东塘村党支部', '青禾镇党委'],
  ['青禾镇西塘村党总支', '青禾镇党委'],
]
let testApp: TestApp
let admin: Person, approver: Person
let topId: string

const importAreas = (rows: string[][]) =>
  importFile(testApp, admin, { kind: 'areas', into: { id: topId }, file: [['统计用区划代码', '名称', '原代码'], ...rows] })
const importOrganisations = (file: string[][]) => importFile(testApp, admin, { kind: 'organisations', into: { id: topId }, file })
const readArea = (code: string) => testApp.stranger.call(getArea, { params: { code } })
const childrenOf = async (code: string) =>
  (await testApp.stranger.call(listChildAreas, { params: { code } })).items.map(
    ({ officialCode, shortName }) => `${officialCode} ${shortName}`,
  )
const nearestOffice = async (area: string) => (await testApp.stranger.call(listAnswering, { query: { area } })).items[0]?.name
const preview = (change: AreaChange) => admin.call(previewAreaChange, { params: { organisationId: topId }, body: { change } })
const mandateForm = () => ({
  applicant: createApplicant(),
  matters: ['CIVIL_AFFAIRS'],
  until: addDays(dayOf(new Date()), 60),
  house: '上塘9号',
})

async function readOrganisation(name: string) {
  const { id } = await testApp.inside((ctx) => ctx.get(sql<{ id: string }>`select id from organisations.organisation where name = ${name}`))
  return admin.call(getOrganisation, { params: { organisationId: id }, query: {} })
}

beforeAll(async () => {
  testApp = (await openCountyApp()).app
  topId = testApp.node('县委').id
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委')
  approver = await testApp.signIn('APPROVER', '县委')
  await importAreas([
    [east, '东塘村委会'],
    [town.slice(0, 9), '青禾镇'],
    [west, '西塘村村民委员会'],
  ])
  await importOrganisations(organisations)
})
afterAll(() => testApp.close())

test('full names end in 委员会, and an import still finds an organisation under the earlier form', async () => {
  const stored = await Promise.all(organisations.slice(1).map(([name = '']) => readOrganisation(name)))
  expect(stored.map(({ nameFull }) => nameFull)).toEqual(['中共青禾镇委员会', '中共东塘村支部委员会', '中共青禾镇西塘村总支部委员会'])
  await testApp.inside((ctx) => ctx.query(sql`update organisations.organisation set name_full = '中共' || name`))
  for (const name of ['东塘村党支部', '中共东塘村党支部', '中共东塘村支部委员会'])
    expect(
      (
        await importOrganisations([
          ['名称', '上级'],
          [name, '中共青禾镇委员会'],
        ])
      ).outcomes,
    ).toEqual(['unchanged'])
})

test.each<[string, AreaChange]>([
  ['areaCode', { kind: 'RETIRE', areaCode: county, successorCode: town }],
  ['areaCode', { kind: 'RETIRE', areaCode: '430181001000', successorCode: '430181002000' }],
  ['successorCode', { kind: 'RETIRE', areaCode: east, successorCode: east }],
  ['successorCode', { kind: 'RETIRE', areaCode: east, successorCode: town }],
  ['newCode', { kind: 'CONVERT', areaCode: town, name: '青禾街道', newCode: '430181090000' }],
  ['newCode', { kind: 'CONVERT', areaCode: east, name: '东塘社区', newCode: west }],
  ['name', { kind: 'CONVERT', areaCode: east, name: '西塘村', newCode: east }],
])('a wrong %s is refused at that field', async (field, change) => {
  expect((await admin.refusal(putAreaChange, areaChangeRequest(topId, change))).fields[0]?.path).toBe(`body.change.${field}`)
})

test('an import shows new, renamed, recoded and missing areas, and can be repeated and undone', async () => {
  const before = await childrenOf(town)
  const rows = [
    [county, '长沙县'],
    [street, '青禾街道办事处'],
    ['430121090001', '朝阳社区居委会', east],
    ['430121090201', '南塘村委会'],
    ['430181001000', '淮川街道'],
    ['4.3E+11', '某村'],
  ]
  const done = await importAreas(rows)
  expect(done.outcomes).toEqual(['unchanged', 'changed', 'changed', 'added', 'failed', 'failed'])
  expect(done.rows[1]?.problems.map(({ message }) => message.zh).join()).toMatch(/代码变更.*更名.*缺少青禾街道的西塘村/)
  expect(await childrenOf(street)).toEqual(['430121090001 朝阳社区', '430121090202 西塘村', '430121090201 南塘村'])
  expect((await importAreas(rows.slice(0, 4))).outcomes).toEqual(Array(4).fill('unchanged'))
  const { effects } = await preview({ kind: 'CONVERT', areaCode: street, name: '青禾街道', newCode: street })
  expect(effects.map(({ zh }) => zh).join()).not.toContain('改设为青禾街道（')
  expect(effects.map(({ zh }) => zh).join()).toContain('青禾街道党工委')
  await undoFile(testApp, admin, done.id)
  expect([await childrenOf(town), await nearestOffice(town)]).toEqual([before, '青禾镇便民服务中心'])
  const again = await importAreas(rows)
  expect(await nearestOffice('430121090201')).toBe('南塘村便民服务站')
  await undoFile(testApp, admin, again.id)
})

test('an open incident blocks the retirement of the village whose station works on it', async () => {
  const centre = await deskAt(testApp, '钱值班', county, 'EMERGENCY')
  const id = await reportIncident(centre, { areaCode: west })
  await takeStep(centre, id, dispatchStep([await deskAt(testApp, '周站员', west)]))
  const request = areaChangeRequest(topId, { kind: 'RETIRE', areaCode: west, successorCode: east })
  expect((await admin.refusal(putAreaChange, request)).detail).toContain('尚在处置')
  await takeStep(centre, id, { kind: 'CLOSE', text: '结束', releaseUnits: true })
})

test('a retired village hands over its staff, grids, cases and offline work, and its old code keeps working', async () => {
  const clerk = await deskAt(testApp, '李站员', west)
  const head = await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD')
  const grid = { name: '第一网格', worker: '刘春梅', phone: '0731-1', supervision: '12345', matters: '卫生' }
  for (const area of [east, west])
    await head.person.call(putEntry, {
      params: { organisationId: agencyId(area), register: 'grids', entryId: randomUUID() },
      body: { answers: grid },
    })
  const open = await clerk.open('mandate', mandateForm(), west)
  await submitTestReport(testApp.stranger, { areaCode: west })
  const change = { kind: 'RETIRE', areaCode: west, successorCode: east } as const
  expect((await preview(change)).effects.map(({ zh }) => zh).join()).toMatch(/李站员.*1条台账记录.*1件未办结事项.*西塘村党总支/)
  expect((await admin.refusal(putAreaChange, areaChangeRequest(topId, change))).code).toBe('AGREEMENT_NEEDED')
  await changeArea(admin, approver, topId, change)
  await testApp.catchUp()

  const caseId = randomUUID()
  const body = { procedure: 'mandate', version: 1, areaCode: west, answers: mandateForm() }
  const act = {
    operation: openCase.id,
    postId: clerk.person.postId,
    params: { organisationId: agencyId(west), caseId },
    body,
    seq: 1,
    offsetMs: 0,
    deviceAt: new Date().toISOString(),
  }
  expect(await clerk.person.call(putAct, { params: { actId: randomUUID() }, body: act })).toMatchObject({ outcome: 'DONE' })
  const params = { organisationId: agencyId(east) }
  const cases = await clerk.person.call(listCases, { params, query: { view: 'all' } })
  expect(cases.items.map(({ id }) => id).toSorted()).toEqual([open, caseId].toSorted())
  const grids = await head.person.call(listEntries, { params: { ...params, register: 'grids' }, query: {} })
  expect(grids.items.map(({ answers }) => String(answers['name'])).toSorted()).toEqual(['第一网格', '西塘村第一网格'])
  expect((await readOrganisation('青禾镇西塘村党总支')).areaCode).toBe(east)
  expect((await testApp.stranger.call(getStation, { params: { stationId: agencyId(west) } })).id).toBe(agencyId(east))
  expect(JSON.stringify(await (await submitTestReport(testApp.stranger, { areaCode: west })).follow())).toContain('东塘村')
  expect((await testApp.stranger.call(searchAreas, { query: { q: '西塘', within: town } })).items).toMatchObject([{ code: east }])
})

test('neither seeding nor an older table brings a retired village back', async () => {
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, ['430121'], '43')
    await seed(ctx)
  })
  expect((await importAreas([[west, '西塘村']])).outcomes).toEqual(['unchanged'])
  expect([await childrenOf(town), await nearestOffice(west)]).toEqual([[`${east} 东塘村`], '东塘村便民服务站'])
  expect(await readArea(west)).toMatchObject({ shortName: '西塘村', successorCode: east })
})

test('a town becomes a subdistrict with new codes, agency names and a work committee', async () => {
  await changeArea(admin, approver, topId, { kind: 'CONVERT', areaCode: town, name: '青禾街道', newCode: street })
  expect(await readArea(street)).toMatchObject({ code: town, officialCode: street, shortName: '青禾街道' })
  expect(await nearestOffice(street)).toBe('青禾街道便民服务中心')
  const committee = await readOrganisation('青禾街道党工委')
  expect(committee).toMatchObject({ kind: 'WORK_COMMITTEE', nameFull: '中共青禾街道工作委员会' })
  expect((await admin.call(getElectionOutlook, { params: { organisationId: committee.id } })).refusal?.zh).toContain('不进行换届')
  expect((await importOrganisations(organisations)).outcomes).not.toContain('added')
  await admin.call(putArea, { params: { organisationId: topId }, body: { areaCode: '430121090002', name: '新城社区', isNew: true } })
  expect(await childrenOf(street)).toEqual(['430121090002 新城社区', '430121090201 东塘村'])
  const clerk = await deskAt(testApp, '王站员', east)
  for (const code of [east, '430121090201']) await clerk.open('mandate', mandateForm(), code)
})

test.each([east, '430121090201', street])('lists filtered by %s include the work of the retired village', async (area) => {
  const [centre, clerk] = [await deskAt(testApp, '县受理员', county, 'ANY'), await deskAt(testApp, '赵站员', east)]
  const reports = await centre.person.call(listReports, {
    params: { organisationId: centre.organisationId },
    query: { view: 'open', area },
  })
  const cases = await clerk.person.call(listCases, { params: { organisationId: agencyId(east) }, query: { view: 'all', area } })
  expect([reports.items.length, cases.items.length]).toEqual([2, 4])
})

test('an import finds organisations and agencies under their former names', async () => {
  const file = [
    ['姓名', '手机号', '所在党组织', '岗位'],
    ['张一', '19600000081', '青禾镇东塘村党支部', '支部书记'],
    ['张二', '19600000082', '中共青禾镇委员会', '党委管理员'],
    ['张三', '19600000083', '青禾镇便民服务中心', '负责人'],
  ]
  expect((await importFile(testApp, admin, { kind: 'posts', into: { id: topId }, file })).outcomes).toEqual(['added', 'added', 'added'])
})

test('the preview of a village that becomes a community names the organisations that stay rural', async () => {
  const { effects } = await preview({ kind: 'CONVERT', areaCode: east, name: '东塘社区', newCode: '430121090003' })
  expect(effects.map(({ zh }) => zh).join()).toMatch(/东塘村党支部.*所属领域仍为“农村”/)
})

test('an area name that is based on an old version is refused', async () => {
  const [params, areaCode] = [{ organisationId: topId }, '430121191000']
  await admin.call(putArea, { params, body: { areaCode, name: '白石镇', isNew: true } })
  await expectNoLostUpdate({
    readVersion: async () => (await readArea(areaCode)).nameVersion,
    save: (which, version) =>
      admin.ask(putArea, { params, body: { areaCode, name: which === 0 ? '红石镇' : '青石镇', isNew: false, version } }),
  })
})

test('bounds that are based on an old version are refused', async () => {
  await expectNoLostUpdate({
    readVersion: async () => (await admin.call(getServedArea)).area?.boundsVersion,
    save: (which, version) =>
      admin.ask(putServedBounds, {
        params: { organisationId: topId },
        body: { west: 111 + which, east: 114, south: 27, north: 29, version },
      }),
  })
})
