/** Tests partners in 楚雄市: an app, the hotline and two department systems, whose webhooks go to a local HTTP server. */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { XMLParser } from 'fast-xml-parser'
import { Webhook } from 'standardwebhooks'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { publishReport } from '#contract/public-services/dispatch'
import type { BodyIn } from '#contract/operation'
import * as contract from '#contract/public-services/partners'
import { putReport } from '#contract/public-services/reports'
import { listMyTasks } from '#contract/portal/tasks'
import { runStatement, type TestApp, createTestApp, type Person } from '#test-app'
import { rebuildProjection, setClock, sql } from '#platform'
import { toCgcs2000 } from '#procedures'
import { addDays, dayOf } from '#rules'
import { findTablesContaining } from '../../../test/readers/leakMarkers.ts'
import { createGeoReportClient } from '../../../test/georeport/client.ts'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import {
  reportRequest,
  city,
  community,
  createGrid,
  solidColourPhoto,
  submitTestReport,
  uploadReportFile,
  township,
} from '../../../test/drivers/reporting.ts'
import { webhookProjection } from './announce.ts'

type Values = Record<string, string>
type System = Awaited<ReturnType<typeof register>>
let testApp: TestApp, anonymous: Person, appOrigin: string, partnerOrigin: string
let centre: Desk, urban: Desk
let app: System, hotline: System, cleaners: System, builders: System

const [county, today] = [city.slice(0, 6), addDays(dayOf(new Date()), 1)]
const reporter = { name: '金丝雀', phone: '13987650001' }
const textWithIdentity = `垃圾没人收，${reporter.name} ${reporter.phone}`
const [log, outputs]: [string[], string[]] = [[], []]
const receivedWebhooks: { path: string; headers: Values; body: string }[] = []
const responseOverrides = new Map<string, (answer: ServerResponse) => unknown>()
const server = createServer((request, answer) => {
  const path = request.url ?? ''
  void text(request).then((body) => {
    receivedWebhooks.push({ path, headers: request.headers as Values, body })
    return responseOverrides.get(path)?.(answer) ?? answer.end()
  })
})

async function register({ person: head, organisationId: agencyId }: Desk, kind: 'APP' | 'HOTLINE' | 'DEPARTMENT', path: string) {
  const [params, body] = [
    { agencyId, partnerId: randomUUID() },
    { name: path, kind, webhook: partnerOrigin + path },
  ]
  const { key: secret = '', signingSecret = '' } = (await head.call(contract.putPartner, { params, body })).keys ?? {}
  const about = (number: string) => receivedWebhooks.filter((one) => one.path === path && one.body.includes(number))
  return {
    head,
    params,
    body,
    secret,
    signingSecret,
    about,
    events: (number: string) => about(number).map((one) => new Webhook(signingSecret).verify(one.body, one.headers) as Values),
    deliveries: async (state: 'WAITING' | 'DEAD') => (await head.call(contract.listDeliveries, { params, query: { state } })).items,
  }
}

beforeAll(async () => {
  setClock(new Date(`${today}T10:17:00+08:00`))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  partnerOrigin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  testApp = await createTestApp(undefined, {
    webhookOrigins: [partnerOrigin],
    logLevel: 'trace',
    logTo: { write: (line) => void log.push(line) },
  })
  testApp.app.http.addHook('onSend', async (_request, _reply, payload) => void outputs.push(String(payload)))
  appOrigin = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  anonymous = testApp.stranger
  await seedOffices(testApp)
  await createGrid(testApp)
  centre = await deskAt(testApp, '李春华', city, 'ANY', 'AGENCY_HEAD')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN', 'AGENCY_HEAD')
  app = await register(centre, 'APP', '/app')
  hotline = await register(centre, 'HOTLINE', '/hotline')
  cleaners = await register(urban, 'DEPARTMENT', '/cleaners')
  builders = await register(await deskAt(testApp, '张立新', city, 'HOUSING', 'AGENCY_HEAD'), 'DEPARTMENT', '/builders')
})
afterAll(async () => {
  server.close().closeAllConnections()
  await testApp.close()
})

const rubbish = { category: 'E0102', ownership: 'PUBLIC' }
const waitUntil = (holds: () => unknown) => vi.waitFor(holds, { interval: 5, timeout: 10_000 })
const waitForDeliveries = (system: System) => waitUntil(async () => expect(await system.deliveries('WAITING')).toEqual([]))
async function deliver(...to: System[]) {
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'partners.deliver')
  for (const system of to) await waitForDeliveries(system)
}
const rowOf = (number = '') => testApp.inside((ctx) => ctx.get(sql<{ id: string }>`select * from reports.report where number = ${number}`))
const orderRequest = (orderNumber: string) => ({ secret: hotline.secret, params: { orderNumber } })
const submitOrder = (orderNumber: string, more: Partial<BodyIn<typeof contract.putOrder>> = {}) =>
  anonymous.call(contract.putOrder, {
    ...orderRequest(orderNumber),
    body: { what: textWithIdentity, areaCode: community, reporter, ...more },
  })
const read = async (path: string) => (await fetch(appOrigin + path)).text()
const parsed = (xml: string): unknown => new XMLParser({ parseTagValue: false, ignoreDeclaration: true }).parse(xml, true)

async function open311(path: string, values: Values = {}, method = 'GET') {
  const form = new URLSearchParams({ jurisdiction_id: county, ...values })
  const answer = await fetch(
    `${appOrigin}/open311/v2/${path}?${method === 'GET' ? form.toString() : ''}`,
    method === 'GET' ? {} : { method, body: form },
  )
  const body = (path.endsWith('.xml') ? parsed(await answer.text()) : await answer.json()) as Values[]
  if (!answer.ok) expect(JSON.stringify(body)).toMatch(new RegExp(`"code":"?${answer.status}`))
  return body
}
const person = { first_name: '丝雀', last_name: '金', phone: `+86 ${reporter.phone}`, email: 'canary@example.org', device_id: 'canary-1' }
const post = (format: string, more: Values = {}) => {
  const thing = {
    service_code: 'E0102',
    address_id: community,
    description: `${textWithIdentity} ${person.email}`,
    media_url: `${partnerOrigin}/photo.jpg`,
  }
  return open311(`requests.${format}`, { api_key: app.secret, lat: '', ...thing, ...person, ...more }, 'POST')
}

test('a generic GeoReport v2 client can file a report and track it @main', async () => {
  const call = createGeoReportClient(`${appOrigin}/open311/v2`, { jurisdiction_id: county, api_key: app.secret })
  const [service] = await call<Values[]>('service types')
  const { attributes } = await call<{ attributes: { code: string; values: Values[] }[] }>(
    '(extended) definition of a service type',
    service,
  )
  const [attribute] = attributes.map(({ code, values }) => `${code}=${values[0]?.['key']}`)
  const [filed] = await call<Values[]>('Create service request', { ...service, lat: '25.05', long: '101.52', attribute })
  const found = await call('Id of service_request via token', { token_id: filed?.['token'] })
  expect(await call('current status', found)).toMatchObject({ service_request_id: filed?.['service_request_id'], status: 'open' })
  await centre.take((await rowOf(found['service_request_id'])).id, 'dispatch', rubbish)
  const now = await call('current status', found)
  expect(now).toMatchObject({ status_notes: '办理中', agency_responsible: '楚雄市城市管理局' })
  expect([await call('requests', { status: 'open' }), await call('requests', { status: 'closed' })]).toEqual([[now], []])
  expect(await open311(`requests/${found['service_request_id']}.json`)).toEqual([now])
  expect(now).toMatchObject({ updated_datetime: `${today}T00:00:00+08:00`, expected_datetime: expect.stringMatching(/T23:59:59/) })
  const { id } = await rowOf(found['service_request_id'])
  await centre.take(id, 'recall', { note: '看错了' })
  await centre.take(id, 'reject', { note: '没有这回事' })
  expect(await call('current status', found)).toEqual({
    service_request_id: found['service_request_id'],
    service_code: 'E0699',
    requested_datetime: `${today}T00:00:00+08:00`,
    status: 'closed',
    status_notes: '不予受理，可提异议',
  })
})

test('Open311 supports form bodies and XML, and updates can be listed and posted', async () => {
  const own = { 'attribute[external_id]': '17' }
  const [{ service_request_id = '', token } = {}] = await post('json', own)
  const one = { service_requests: { request: { service_request_id } } }
  expect(await post('xml', own), 'sent again').toMatchObject(one)
  for (const path of [`tokens/${token}`, `request/${service_request_id}`, `requests/${service_request_id}`, 'requests'])
    expect(await open311(`${path}.xml`, { service_request_id })).toMatchObject(one)
  expect(await open311('discovery.xml')).toHaveProperty('discovery.endpoints.endpoint.formats.format.1', 'text/xml')
  expect(await open311('services.xml')).toHaveProperty('services.service.0.service_code')
  expect(await open311('services/E0102.xml')).toHaveProperty('service_definition.attributes.attribute.values.value.0.key')
  const { id } = await rowOf(service_request_id)
  await centre.take(id, 'dispatch', rubbish)
  await urban.take(id, 'fix', { note: '清了 <&>' })
  expect(await open311('servicerequestupdates.xml', { api_key: app.secret })).toMatchObject({
    service_request_updates: {
      request_update: [{ status: 'CLOSED' }, { service_request_id, status: 'FIXED', description: '已处理，待确认\n清了 <&>' }],
    },
  })
  expect(await open311('servicerequestupdates.json', { api_key: hotline.secret })).toEqual([])
  const update = { ...person, service_request_id, update_id: '1', status: 'OPEN', description: textWithIdentity }
  const postUpdate = ({ secret }: System) => open311('servicerequestupdates.json', { ...update, api_key: secret }, 'POST')
  expect(await postUpdate(hotline)).toMatchObject([{ code: 404 }])
  expect(await postUpdate(app)).toEqual(await postUpdate(app))
  expect(await rowOf(service_request_id)).toMatchObject({ source: 'PARTNER', reopened: true, entries: 4 })
  const latest = async () => (await open311('servicerequestupdates.json', { api_key: app.secret })).at(-1)
  expect(await latest(), 'the partner can recognise its own update').toMatchObject((await postUpdate(app))[0] ?? {})
  await urban.take(id, 'fix', { note: '又清了' })
  await open311('servicerequestupdates.json', { ...update, update_id: '2', api_key: app.secret }, 'POST')
  expect(await latest(), 'disputed').toMatchObject({ status: 'OPEN' })
  await centre.take(id, 'pass', { note: '看过了' })
  expect(await latest(), 'never confirmed').toMatchObject({ status: 'CLOSED' })
  expect(await open311(`request/${service_request_id}.json`)).toMatchObject({ status: 'closed', service_code: 'E0102' })
  const [foreign] = await post('json', { first_name: 'Numbat', last_name: 'Canary', description: 'Canary Numbat: rubbish' })
  expect(await rowOf(foreign?.['service_request_id'])).toMatchObject({ words: '*** ***: rubbish' })
  const form = new FormData()
  form.set('media', new Blob(['photo']))
  expect(await (await fetch(`${appOrigin}/open311/v2/requests.json`, { method: 'POST', body: form })).text()).toContain('multipart')
})

test('an order and an Open311 request may give GCJ-02 coordinates, which are stored in CGCS2000', async () => {
  const spot = [101.52, 25.05] as const
  const { number } = await submitOrder('gcj-02', { spot, coordinateSystem: 'GCJ02' })
  const [request] = await post('json', { long: '101.52', lat: '25.05', coordinate_system: 'GCJ02' })
  for (const one of [number, request?.['service_request_id']]) expect(await rowOf(one)).toMatchObject({ spot: toCgcs2000(spot, 'GCJ02') })
  expect(await rowOf((await submitOrder('cgcs-2000', { spot })).number)).toMatchObject({ spot })
  expect(await post('json', { coordinate_system: 'XIAN80' })).toMatchObject([{ code: 400 }])
})

test.for<[number, Values]>([
  [403, { api_key: '' }],
  [400, { jurisdiction_id: '' }],
  [404, { jurisdiction_id: 'city.gov' }],
  [404, { service_code: 'PERSON' }],
  [400, { address_id: '' }],
  [400, { lat: '25' }],
  [400, { '\u0001<': '\0' }],
  [400, { lat: '999', long: '0' }],
  [400, { jurisdiction_id: '532530', address_id: '532530102201' }],
  [400, { description: 'a\0b' }],
  [400, { description: 'x'.repeat(70_000) }],
])('bad request %# is rejected in the error format of the specification', async ([code, values]) => {
  expect(await post('json', values)).toEqual([{ code, description: expect.any(String) }])
  expect(await post('xml', values)).toHaveProperty('errors.error.code', String(code))
})

test('public endpoints reveal no exact time, exact location, unreviewed text or complaint', async () => {
  const photo = await uploadReportFile(anonymous, await solidColourPhoto('green').toBuffer())
  const mine = await submitTestReport(anonymous, {
    what: `未审的话 ${textWithIdentity}`,
    category: 'E0101',
    spot: [101.51673, 25.05619],
    reporter,
    fileIds: [photo],
  })
  const [complaint = {}] = await post('json', { description: '主任受贿' })
  const summary = '=1+1,"<b>"'
  await centre.person.call(publishReport, {
    params: { organisationId: centre.organisationId, caseId: mine.id },
    body: { summary, photoIds: [photo] },
  })
  const call = createGeoReportClient(`${appOrigin}/open311/v2`, { jurisdiction_id: county, service_code: 'E0101' })
  for (const at of [`${today}T03:00:00+08:00`, `${today}T23:00:00+08:00`])
    expect(await call('requests', { start_date: at, end_date: at })).toMatchObject([
      { requested_datetime: `${today}T00:00:00+08:00`, lat: 25.056, description: summary, media_url: expect.stringContaining(photo) },
    ])
  expect(await call('requests', { end_date: `${addDays(today, -1)}T23:59:59+08:00` })).toEqual([])
  const { service_request_id, token } = complaint
  expect(await call('current status', complaint)).toEqual({
    service_request_id,
    service_code: 'E0699',
    requested_datetime: `${today}T00:00:00+08:00`,
    status: 'closed',
    status_notes: '已转其他渠道',
  })
  expect(await open311(`tokens/${token}.json`)).toEqual({ service_request_id, token })
  expect(await open311(`tokens/${mine.token.params.tokenId}.json`)).toMatchObject([{ code: 404 }])
  const month = `/open-data/reports/${county}/${today.slice(0, 7)}`
  const [csv, geo, rss] = await Promise.all([read(`${month}.csv`), read(`${month}.geojson`), read(`/feeds/reports/${township}.rss`)])
  expect(csv).toContain(`,"'=1+1,""<b>"""\r\n`)
  expect(JSON.parse(geo)).toHaveProperty('features.0.geometry', { type: 'Point', coordinates: [101.516, 25.056] })
  expect(parsed(rss)).toHaveProperty('rss.channel.item.0.description', '=1+1,"&lt;b>"')
  expect(csv + geo + rss).not.toMatch(new RegExp(`未审|受贿|\\.51673|:1[78]:|${complaint['service_request_id']?.slice(-7)}`))
  const dictionary = await read('/open-data/reports/dictionary.csv')
  for (const column of csv.slice(0, csv.indexOf('\r')).split(',')) expect(dictionary).toContain(`\n${column},,`)
})

test('the request list supports CORS, paging and common date formats', async () => {
  const list = `${appOrigin}/open311/v2/requests.json?jurisdiction_id=${county}`
  const part = async (more: string) => (await (await fetch(list + more)).json()) as unknown[]
  const all = await part('')
  expect(await part('&page=2&page_size=1')).toEqual([all[1]])
  for (const time of ['', 'T00:00', 'T00:00:00+0800']) expect(await part(`&start_date=${today}${time}`)).toEqual(all)
  expect((await fetch(list)).headers.get('access-control-allow-origin')).toBe('*')
})

test("FixMyStreet's hourly import keeps a request: it has coordinates and an update time within the hour", async () => {
  for (const hour of [2, 7]) {
    const [start_date, end_date] = [`${today}T0${hour}:00:00Z`, `${today}T0${hour + 1}:00:00Z`]
    const [request] = await open311('requests.json', { service_code: 'E0101', start_date, end_date })
    expect(request).toMatchObject({ lat: 25.056, long: 101.516 })
    expect(Date.parse(request?.['updated_datetime'] ?? '')).toBe(Date.parse(start_date))
  }
})

test('all updates in the range are listed, because FixMyStreet does not page', async () => {
  const list = () => open311('servicerequestupdates.json', { api_key: app.secret })
  const before = await list()
  await runStatement(
    testApp.url,
    `insert into partners.order select county, partner_id, 'copy' || n, token_id, case_id, number
    from partners.order, generate_series(1, 100) n where order_number = '17'`,
  )
  const after = await list()
  await runStatement(testApp.url, `delete from partners.order where order_number like 'copy%'`)
  expect(after).toHaveLength(before.length + 100)
})

test.each([
  ['REOPEN', 'CLOSED'],
  ['open', 'closed'],
])('the statuses %s and %s reopen and confirm a fixed report', async (reopen, close) => {
  const [{ service_request_id = '' } = {}] = await post('json')
  const { id } = await rowOf(service_request_id)
  await centre.take(id, 'dispatch', rubbish)
  for (const status of [reopen, close]) {
    await urban.take(id, 'fix', { note: '清了' })
    const update = { api_key: app.secret, service_request_id, update_id: status, status, description: '看过了' }
    await open311('servicerequestupdates.xml', update, 'POST')
    expect(await rowOf(service_request_id)).toMatchObject({ reopened: true, solved: status === close })
  }
})

test('media_url is kept as a link for the handling unit, and is neither fetched nor published', async () => {
  const link = `${partnerOrigin}/photo.jpg`
  for (const [media_url, mediaUrls] of [
    [link, [link]],
    ['data:text/html,x', []],
  ] as const) {
    const [{ service_request_id } = {}] = await post('json', { media_url })
    const { id: caseId } = await rowOf(service_request_id)
    await centre.take(caseId, 'dispatch', rubbish)
    expect(await anonymous.call(contract.getGiven, { secret: cleaners.secret, params: { caseId } })).toMatchObject({ mediaUrls })
    expect(await open311(`request/${service_request_id}.json`)).not.toHaveProperty('media_url')
    await centre.take((await rowOf((await submitOrder(caseId)).number)).id, 'duplicate', { original: service_request_id })
    expect(await anonymous.call(contract.getOrder, orderRequest(caseId)), 'another reporter').toHaveProperty('report.mediaUrls', [])
  }
  expect(receivedWebhooks.map(({ path }) => path)).not.toContain('/photo.jpg')
})

test('a published number stays as closed after a merge or rejection, and an unpublished one stays unknown', async () => {
  const submit = (areaCode = community) => submitTestReport(anonymous, { what: '路灯不亮', areaCode })
  const [first, merged, rejected, unpublished] = [await submit(), await submit(), await submit(), await submit(township)]
  await centre.take(merged.id, 'duplicate', { original: first.number })
  for (const { id } of [rejected, unpublished]) await centre.take(id, 'reject', { note: '没有这回事' })
  const closed = { service_request_id: merged.number, status: 'closed', status_notes: `已合并 ${first.number}` }
  expect(await open311(`requests/${merged.number}.json`)).toMatchObject([closed])
  const service_request_id = [first, merged, rejected, unpublished].map(({ number }) => number).join()
  expect(await open311('requests.json', { service_request_id })).toMatchObject([{ status: 'open' }, closed, { status: 'closed' }])
})

test("a dismissed head's key only submits reports, and the next head gets a task to renew it", async () => {
  const former = await deskAt(testApp, '前局长', city, 'URBAN', 'AGENCY_HEAD')
  const { secret, params, body } = await register(former, 'DEPARTMENT', '/former')
  await testApp.inside((ctx) => testApp.app.services.identity.endPost(ctx, former.person.postId))
  const order = { secret, params: { orderNumber: 'F-1' } }
  const { number } = await anonymous.call(contract.putOrder, { ...order, body: { what: '垃圾', areaCode: community } })
  const { id: caseId } = await rowOf(number)
  await centre.take(caseId, 'dispatch', rubbish)
  const fix = { params: { caseId, entryId: randomUUID() }, body: { step: 'fix' as const, note: '清了' } }
  for (const refusal of [
    await anonymous.refusal(contract.moveGiven, { ...fix, secret }),
    await anonymous.refusal(contract.listGiven, { secret }),
    await anonymous.refusal(contract.getOrder, order),
  ])
    expect(refusal).toMatchObject({ status: 403, code: 'NOT_ALLOWED' })
  const tasks = async () => (await urban.person.call(listMyTasks)).items.filter(({ kind }) => kind === 'partners.renewKey')
  expect(await tasks()).toHaveLength(1)
  const { keys } = await urban.person.call(contract.putPartner, { params, body: { ...body, webhook: '', renew: true, version: 0 } })
  await anonymous.call(contract.moveGiven, { ...fix, secret: keys?.key ?? '' })
  expect(await tasks()).toEqual([])
})

test('a hotline order passes through two department systems, and the caller confirms the result', async () => {
  const fileId = await uploadReportFile(anonymous, await solidColourPhoto('red').toBuffer())
  const [{ number }, again] = await Promise.all([submitOrder('A-1', { fileIds: [fileId] }), submitOrder('A-1', { fileIds: [fileId] })])
  expect(again).toEqual({ number })
  const { id: caseId } = await rowOf(number)
  const by = ({ secret }: System) => ({ secret, params: { caseId, fileId, entryId: randomUUID() } })
  const note = '看过了'
  await centre.take(caseId, 'dispatch', { ...rubbish, to: 'HOUSING' })
  await deliver(builders, cleaners, hotline)
  const given = { specversion: '1.0', type: 'yigongli.report.assigned', subject: number, data: { href: `/api/partner/reports/${caseId}` } }
  expect([builders.events(number), cleaners.events(number)]).toMatchObject([[given], []])
  for (const [other, status] of [
    [cleaners, 404],
    [hotline, 403],
  ] as const)
    expect(await anonymous.refusal(contract.getGivenFile, by(other))).toMatchObject({ status })
  expect(
    await anonymous.refusal(contract.moveGiven, { ...by(builders), body: { step: 'notOurs', note, to: 'constructor' } }),
  ).toMatchObject({
    status: 400,
  })
  await anonymous.call(contract.moveGiven, { ...by(builders), body: { step: 'notOurs', note, to: 'URBAN' } })
  expect(await anonymous.refusal(contract.moveGiven, { ...by(builders), body: { step: 'fix', note } })).toMatchObject({
    code: 'WRONG_STATE',
  })
  await deliver(builders, cleaners, hotline)
  expect([builders.events(number), cleaners.events(number)]).toMatchObject([[given, { type: 'yigongli.report.moved' }], [given]])
  expect(await anonymous.call(contract.listGiven, by(cleaners))).toHaveProperty('items.0.id', caseId)
  expect(await anonymous.call(contract.getGiven, by(cleaners))).toMatchObject({ what: '垃圾没人收，*** ***', before: [{ fileId }] })
  expect(await anonymous.call(contract.getGivenFile, by(cleaners))).toBeInstanceOf(Buffer)
  const after = await uploadReportFile(anonymous, await solidColourPhoto('blue').toBuffer())
  await anonymous.refusal(contract.getGivenFile, { ...by(cleaners), params: { caseId, fileId: after } })
  const steps: BodyIn<typeof contract.moveGiven>[] = [
    { step: 'tell', note },
    { step: 'postpone', note, until: addDays(today, 2) },
    { step: 'fix', note, fileIds: [after] },
  ]
  for (const asked of steps.map((body) => ({ ...by(cleaners), body })))
    for (const twice of [asked, asked]) await anonymous.call(contract.moveGiven, twice)
  const returned = await anonymous.call(contract.getGiven, by(builders))
  expect([returned.after, returned.line.length], 'the unit that returned it sees nothing later').toEqual([[], 4])
  await anonymous.refusal(contract.getGivenFile, { ...by(builders), params: { caseId, fileId: after } })
  await deliver(hotline)
  expect(hotline.events(number)).toHaveLength(3)
  expect(await anonymous.call(contract.getOrder, orderRequest('A-1'))).toMatchObject({
    state: 'FIXED',
    report: { after: [{ fileId: after }], said: { by: { zh: '楚雄市城市管理局' } } },
  })
  expect(await anonymous.refusal(contract.getOrder, { ...orderRequest('A-1'), secret: app.secret })).toMatchObject({ status: 404 })
  const params = { orderNumber: 'A-1', entryId: randomUUID() }
  await anonymous.call(contract.answerOrder, { secret: hotline.secret, params, body: { step: 'confirm', verdict: 'GOOD' } })
  expect(await rowOf(number)).toMatchObject({ source: 'HOTLINE', solved: true, verdict: 'GOOD', entries: 9 })
})

test('an order tracks the report it is merged into but not a complaint, and a unit cannot confirm its own work', async () => {
  const own = { secret: cleaners.secret, params: { orderNumber: 'B-1', entryId: randomUUID() } }
  const { number: original } = await anonymous.call(contract.putOrder, { ...own, body: { what: '垃圾', areaCode: community } })
  await centre.take((await rowOf((await submitOrder('B-1')).number)).id, 'duplicate', { original })
  expect(await anonymous.call(contract.getOrder, orderRequest('B-1'))).toHaveProperty('report.number', original)
  await centre.take((await rowOf((await submitOrder('B-2')).number)).id, 'divert')
  expect(await anonymous.call(contract.getOrder, orderRequest('B-2'))).toMatchObject({ state: 'ELSEWHERE', report: null })
  const { id } = await rowOf(original)
  await centre.take(id, 'dispatch', rubbish)
  await urban.take(id, 'fix', { note: '清了' })
  expect((await anonymous.refusal(contract.answerOrder, { ...own, body: { step: 'confirm' } })).detail).toContain('不能代反映人')
  await deliver(app, hotline, cleaners, builders)
})

test('keys are shown once and only their agency can revoke or renew them; webhook URLs must be on the allowlist', async () => {
  const { head, params, body, secret } = await register(urban, 'DEPARTMENT', '/second')
  const statusOf = async (key = '') => (await anonymous.ask(contract.listGiven, { secret: key })).status
  expect(await head.call(contract.putPartner, { params, body })).toEqual({ keys: null })
  for (const webhook of ['http://169.254.169.254/', `${partnerOrigin}@example.org/`, 'http://127.0.0.1:1/', `blob:${partnerOrigin}/`, 'x'])
    expect(await head.refusal(contract.putPartner, { params, body: { ...body, webhook } })).toHaveProperty('fields.0.path', 'body.webhook')
  await expect(register(urban, 'HOTLINE', '/no')).rejects.toThrow('body.kind')
  const foreign = { params: { ...params, partnerId: hotline.params.partnerId } }
  await head.refusal(contract.revokePartner, foreign)
  await head.refusal(contract.putPartner, { ...foreign, body: { ...body, renew: true, version: 0 } })
  expect((await head.call(contract.listDeliveries, foreign)).items).toEqual([])
  await head.call(contract.revokePartner, { params })
  expect(await statusOf(secret)).toBe(403)
  const { keys } = await head.call(contract.putPartner, { params, body: { ...body, webhook: '', renew: true, version: 1 } })
  expect([await statusOf(secret), await statusOf(keys?.key)]).toEqual([403, 200])
})

test('a hanging partner blocks no other; deliveries survive a one-day outage, and after two days become replayable dead letters', async () => {
  const hanging: ServerResponse[] = []
  responseOverrides.set('/cleaners', (answer) => hanging.push(answer))
  responseOverrides.set('/builders', (answer) => answer.writeHead(307, { location: '/canary' }).end())
  async function giveTo(to: string) {
    const { number } = await submitOrder(randomUUID())
    await centre.take((await rowOf(number)).id, 'dispatch', { ...rubbish, to })
    await deliver(hotline)
    return number
  }
  const [first, lost] = [await giveTo('URBAN'), await giveTo('HOUSING')]
  await waitUntil(() => expect([hanging.length, builders.about(lost).length]).toEqual([1, 1]))
  responseOverrides.set('/cleaners', (answer) => answer.destroy())
  hanging[0]?.destroy()
  /** Runs the job twice per attempt: before the attempt is due, when it must send nothing, and again when it is due. */
  async function tryUntil(attempts: number) {
    for (let n = builders.about(lost).length; n < attempts; n += 1) {
      await runJobToEnd(testApp.app, 'partners.deliver')
      setClock(new Date(Date.now() + Math.min(2 ** (n - 1), 60) * 60_000 + 5000))
      await runJobToEnd(testApp.app, 'partners.deliver')
      await waitUntil(() => expect(builders.about(lost)).toHaveLength(n + 1))
    }
  }
  await tryUntil(31)
  const second = await giveTo('URBAN')
  expect(await cleaners.deliveries('WAITING')).toMatchObject([{ subject: second }, { subject: first, failure: 'NO_ANSWER' }])
  responseOverrides.delete('/cleaners')
  await tryUntil(55)
  await waitForDeliveries(cleaners)
  expect(await cleaners.deliveries('DEAD')).toEqual([])
  await waitUntil(async () => expect(await builders.deliveries('DEAD')).toMatchObject([{ attempts: 55, failure: 'REFUSED', status: 307 }]))
  expect((await builders.head.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('1条消息未送达/builders')
  responseOverrides.clear()
  expect(await builders.head.call(contract.replayDeliveries, { params: builders.params, body: {} })).toEqual({ count: 1 })
  await rebuildProjection(testApp.app.jobsPool, webhookProjection)
  await deliver(builders)
  const ids = builders.about(lost).map(({ headers }) => headers['webhook-id'])
  expect([ids.length, new Set(ids).size]).toEqual([56, 1])
})

test('a webhook is not sent to an origin that was removed from the allowlist', async () => {
  testApp.app.services.webhookOrigins = []
  await submitOrder('C-1')
  await deliver()
  await waitUntil(async () => expect(await hotline.deliveries('WAITING')).toMatchObject([{ failure: 'NOT_ALLOWED' }]))
  await runJobToEnd(testApp.app, 'partners.forgetOld')
  expect(await hotline.deliveries('WAITING'), 'undelivered messages are kept').toHaveLength(1)
})

test("the reporter's identity appears in no response, webhook, table or log, even when a request is rejected or fails", async () => {
  await anonymous.refusal(putReport, reportRequest({ what: textWithIdentity, reporter, areaCode: 'x' }))
  await runStatement(testApp.url, 'alter table reports.reporter add check (false) not valid')
  await anonymous.refusal(putReport, reportRequest({ what: textWithIdentity, reporter }))
  await expect(submitOrder('D-1')).rejects.toThrow('UNEXPECTED')
  const query = new URLSearchParams({
    ...person,
    api_key: app.secret,
    jurisdiction_id: county,
    service_code: 'E0102',
    address_id: community,
  })
  await fetch(`${appOrigin}/open311/v2/requests.json?${query.toString()}`, { method: 'POST' })
  expect(log.filter((line) => line.includes('request failed'))).toHaveLength(3)
  expect(testApp.messages.map(({ phone }) => phone)).toContain(reporter.phone)
  const [canaries, keys] = [
    ['丝雀', encodeURIComponent('丝雀'), reporter.phone, 'canary'],
    [app.secret, app.signingSecret],
  ]
  const everything = JSON.stringify([log, outputs, receivedWebhooks])
  expect(everything).toContain('<rss')
  expect([...canaries.filter((one) => everything.includes(one)), ...keys.filter((one) => log.join().includes(one))]).toEqual([])
  expect(await findTablesContaining(testApp.url, ['丝雀', reporter.phone, 'canary', ...keys])).toEqual([])
})
