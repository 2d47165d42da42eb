/** Routing in a county's installation: offices without staff, levels that do not exist, and places outside the served area. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { agencyId, listAgencyRecords, officesFor } from '#modules/directory/agencies'
import { getMyCase, listCases, openMyCase } from '#contract/core/cases'
import { getServiceReadiness, listDirectory, putItem, putServedBounds } from '#contract/directory/directory'
import { listReports } from '#contract/public-services/dispatch'
import { putPartner } from '#contract/public-services/partners'
import { getProcedure } from '#contract/core/procedures'
import { putReport } from '#contract/public-services/reports'
import { getItem, listItems } from '#contract/public-services/services'
import { listMyTasks } from '#contract/portal/tasks'
import type { TestApp, Person } from '#test-app'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { county, type CountyApp, openCountyApp } from '../../../../test/fixtures/county.ts'
import { type Desk, deskAt } from '../../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../../test/harness/passTime.ts'
import { reportRequest, submitTestReport } from '../../../../test/drivers/reporting.ts'

let testApp: TestApp, township: CountyApp['township'], village: CountyApp['village']
let admin: Person, resident: Person, bureau: Desk
let params: { organisationId: string }

beforeAll(async () => {
  ;({ app: testApp, township, village } = await openCountyApp())
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委')
  resident = await testApp.signIn('MEMBER', '县委', { name: '周群众' })
  params = { organisationId: testApp.node('县委').id }
  for (const [code, level] of [
    ['local-proof', 'COUNTY'],
    ['city-proof', 'PREFECTURE'],
  ] as const)
    await admin.call(putItem, {
      params: { ...params, code },
      body: { name: code, level, matter: 'CIVIL_AFFAIRS', basis: ['社会救助暂行办法'] },
    })
})
afterAll(() => testApp.close())

const application = (more: { areaCode?: string; procedure?: string } = {}) => ({
  params: { caseId: randomUUID() },
  body: {
    procedure: 'service.local-proof',
    version: 1,
    areaCode: village.code,
    answers: { applicant: { name: '李老根', identityNumber: '530000190001010010', phone: '' }, delivery: 'ELECTRONIC' },
    ...more,
  },
})
const read = (caseId: string) => resident.call(getMyCase, { params: { caseId } })
const assigneeNames = async (caseId: string) => (await read(caseId)).waitsFor.map(({ name }) => name.zh)
const staffingTasks = async (person: Person) => (await person.call(listMyTasks)).items.filter(({ kind }) => kind === 'cases.unstaffed')
const moveStranded = () => runJobToEnd(testApp.app, 'cases.moveStranded')

test('only the served area has agencies', async () => {
  const all = await testApp.inside((ctx) => listAgencyRecords(ctx, sql`true`))
  expect(new Set(all.map(({ areaCode }) => areaCode.slice(0, 6)))).toEqual(new Set(['430121']))
  expect(await admin.call(getServiceReadiness, { params })).toMatchObject({
    agencies: all.length,
    staffedAgencies: 0,
    reportsHaveReceiver: false,
    applicationsHaveReceiver: false,
  })
})

test('with no staff anywhere a case waits and administrators get a task, then it moves to staffed offices until decided', async () => {
  const operator = await testApp.signIn('SYSTEM_ADMIN', '县委')
  const { id, notice } = await resident.call(openMyCase, application())
  const centre = `${township.name}便民服务中心`
  expect(notice?.zh).toContain(`${centre}暂无可办理的工作人员`)
  expect(await staffingTasks(operator)).toMatchObject([{ title: { zh: '1个机构有办件无人办理' } }])
  expect((await admin.call(listMyTasks)).items.map(({ title }) => title.zh).join()).toContain(`${centre}缺少`)
  expect(await staffingTasks(admin), 'no second task for the same gap').toEqual([])
  expect((await admin.call(listDirectory, { params, query: { view: 'waiting' } })).items).toMatchObject([{ name: centre, receiver: null }])

  bureau = await deskAt(testApp, '王办事', county, 'ANY')
  await moveStranded()
  expect(await staffingTasks(operator)).toEqual([])
  expect(await assigneeNames(id)).toEqual(['长沙县政务服务管理局'])
  expect((await read(id)).notice?.zh).toBe(`本环节由长沙县政务服务管理局代${centre}办理。`)
  expect(await admin.call(getServiceReadiness, { params })).toMatchObject({ reportsHaveReceiver: true, applicationsHaveReceiver: true })

  const { offices } = await resident.call(getItem, { params: { code: 'service.local-proof' }, query: { area: village.code } })
  expect(offices, 'the guide').toMatchObject([{ name: '长沙县政务服务管理局', receives: true, decides: true }])

  const civil = await deskAt(testApp, '杨民政', county, 'CIVIL_AFFAIRS')
  await bureau.take(id, 'accept')
  expect(await assigneeNames(id)).toEqual(['长沙县民政局'])

  const { waitsFor: before } = await read(id)
  await testApp.inside((ctx) => testApp.app.services.identity.endPost(ctx, civil.person.postId))
  await moveStranded()
  expect((await read(id)).waitsFor, 'the last officer has left').toMatchObject([
    { name: { zh: '长沙县政务服务管理局' }, due: before[0]?.due },
  ])
  await bureau.take(id, 'examine', { fits: true })

  expect(await staffingTasks(operator), 'no head can decide').toHaveLength(1)
  const head = await deskAt(testApp, '马县长', county, undefined, 'AGENCY_HEAD')
  await moveStranded()
  await head.take(id, 'grant')
  expect(await read(id)).toMatchObject({ state: 'ISSUED', end: 'done' })
})

test('a stand-in who has given one department’s opinion hands the other to the next office, or the missing clerk is named', async () => {
  const today = dayOf(new Date())
  const giveFirstOpinion = async (identityNumber: string) => {
    const person = { name: '李老根', identityNumber, phone: '' }
    const answers = { person, kinds: ['LIVING'], grade: '3', lowIncome: true, account: '6230000000001234' }
    const body = { procedure: 'disability-subsidy', version: 1, areaCode: village.code, answers }
    const { id } = await resident.call(openMyCase, { params: { caseId: randomUUID() }, body })
    await bureau.take(id, 'accept')
    await bureau.take(id, 'plan', { visitOn: today })
    await bureau.take(id, 'visit', { found: '情况属实', fits: true })
    await bureau.take(id, 'opine')
    return id
  }
  expect(await assigneeNames(await giveFirstOpinion('530000190001010010'))).toEqual(['长沙县人民政府'])

  const setHeadsUntil = (day: string | null) =>
    testApp.inside((ctx) => ctx.query(sql`update platform.post set from_day = '2020-01-01', until_day = ${day} where role = 'AGENCY_HEAD'`))
  await setHeadsUntil(addDays(today, -1))
  const stranded = await giveFirstOpinion('530000190001010029')
  expect(JSON.stringify(await read(stranded))).toContain('残疾人联合会缺少1名办事员')
  await setHeadsUntil(null)
  await runJobToEnd(testApp.app, 'staffing.recheck')
  expect(await assigneeNames(stranded)).toEqual(['长沙县人民政府'])
})

test('a report for a department without staff is given to the next staffed office', async () => {
  const { id, follow } = await submitTestReport(testApp.stranger, { areaCode: village.code })
  await bureau.take(id, 'dispatch', { category: 'E0102', ownership: 'PUBLIC', to: 'URBAN' })
  const { items } = await bureau.person.call(listReports, { params: { organisationId: bureau.organisationId }, query: { view: 'waiting' } })
  expect(items).toMatchObject([{ id, unitName: '长沙县政务服务管理局' }])
  expect(JSON.stringify(await follow())).toContain('派至长沙县政务服务管理局')
})

test('a complaint about an official never goes to a stand-in, and one about the only discipline office is refused', async () => {
  const { id } = await submitTestReport(testApp.stranger, { areaCode: village.code, category: 'PERSON', what: '村干部收了钱' })
  await moveStranded()
  const turns = await testApp.inside((ctx) =>
    ctx.query(sql`select distinct node_id from cases.turn where case_id = ${id} and node_id is not null`),
  )
  expect(turns).toEqual([{ nodeId: agencyId(county, 'DISCIPLINE') }])
  const refusal = await testApp.stranger.refusal(
    putReport,
    reportRequest({ areaCode: village.code, category: 'PERSON', what: '县纪委的人收了钱' }),
  )
  expect(refusal.detail).toContain('12388')
})

test('the county government substitutes for the missing prefecture, but does not decide prefecture items', async () => {
  expect((await resident.refusal(openMyCase, application({ procedure: 'service.city-proof' }))).detail).toContain('由上级部门审批')
  const [above] = await testApp.inside((ctx) => officesFor(ctx, village.code, [{ matter: 'ANY', level: 'PREFECTURE' }]))
  expect(above?.name).toBe('长沙县人民政府')
})

test('reports and applications from outside the served area are refused with the reason', async () => {
  const reason = expect.stringContaining('不在本平台的服务范围（长沙县）内')
  const refused = (more: Parameters<typeof reportRequest>[0]) =>
    testApp.stranger.refusal(putReport, reportRequest({ areaCode: village.code, ...more }))
  expect(await resident.refusal(openMyCase, application({ areaCode: '430181001000' }))).toMatchObject({ code: 'NO_OFFICE', detail: reason })
  expect(await refused({ areaCode: '430181001000' })).toMatchObject({ detail: reason, fields: [{ path: 'body.areaCode' }] })
  expect(await refused({ spot: [102.7, 25] }), 'Kunming').toMatchObject({ detail: reason, fields: [{ path: 'body.spot' }] })

  await admin.call(putServedBounds, { params, body: { west: 112.8, east: 113.7, south: 27.8, north: 28.8 } })
  expect((await refused({ spot: [110.5, 29.1] })).detail, 'elsewhere in Hunan').toEqual(reason)
  await submitTestReport(testApp.stranger, { areaCode: village.code, spot: [113.08, 28.25] })

  const head = await deskAt(testApp, '李局长', county, 'ANY', 'AGENCY_HEAD')
  const partner = {
    params: { agencyId: head.organisationId, partnerId: randomUUID() },
    body: { name: '市民应用', kind: 'APP' as const, webhook: '' },
  }
  const key = (await head.person.call(putPartner, partner)).keys?.key ?? ''
  const places: Record<string, string>[] = [
    { jurisdiction_id: '430181', address_string: '路口' },
    { jurisdiction_id: '430121', lat: '29.1', long: '110.5' },
  ]
  for (const place of places) {
    const { body } = await testApp.app.http.inject({
      method: 'POST',
      url: '/open311/v2/requests.json',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
      payload: new URLSearchParams({ api_key: key, service_code: 'E0102', description: '垃圾没人收', ...place }).toString(),
    })
    expect(body).toEqual(reason)
  }
})

test('outside Yunnan, an item based on Yunnan regulations is suspended and does not cite them', async () => {
  const guide = () => testApp.stranger.call(getItem, { params: { code: 'service.old-age-allowance' } })
  await expect.poll(async () => (await guide()).status, { timeout: 30_000 }).toBe('SUSPENDED')
  expect(JSON.stringify(await guide())).not.toContain('云南')
})

test('outside the demo an example is neither listed nor offered, but the form of a stored case is still found', async () => {
  const code = 'service.x-homestead-1'
  expect((await testApp.stranger.call(listItems, { query: { q: '示例', view: 'all' } })).total).toBe(0)
  expect((await testApp.stranger.refusal(getProcedure, { params: { code } })).status).toBe(404)
  expect((await testApp.stranger.call(getProcedure, { params: { code }, query: { version: 1 } })).code).toBe(code)
})

test('the government lists the cases of the offices below it by kind or code, page by page', async () => {
  const { person, organisationId } = await deskAt(testApp, '孙县长', county, undefined, 'AGENCY_HEAD')
  const opened = [await resident.call(openMyCase, application()), await resident.call(openMyCase, application())].map(({ id }) => id)
  async function listIds(procedure: string, limit: number, cursor?: string): Promise<string[]> {
    const query = { view: 'all', below: 'yes', procedure, limit, cursor } as const
    const { items, next } = await person.call(listCases, { params: { organisationId }, query })
    return [...items.map(({ id }) => id), ...(next === null ? [] : await listIds(procedure, limit, next))]
  }
  const ofKind = await listIds('service', 50)
  expect(ofKind).toEqual(expect.arrayContaining(opened))
  expect(await listIds('service', 1)).toEqual(ofKind)
  expect(await listIds('service.local-proof', 50)).toEqual(expect.arrayContaining(opened))
  expect([await listIds('service.local', 50), await listIds('senior-card', 50)]).toEqual([[], []])
})
