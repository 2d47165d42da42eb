/** With grids in one village: finding the grid of a point, the public map, and the county government's base maps. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { getMap, putBase, removeBase } from '#contract/directory/maps'
import { listEntries, putEntries, putEntry, undoEntries } from '#contract/directory/registers'
import { agencyId } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { parseCoordinates, type Spot, toCgcs2000 } from '#procedures'
import { findGrid } from '#modules/directory/registers'
import { deskAt, seedOffices } from '../../../test/fixtures/offices.ts'

const [county, township, village] = ['532530000000', '532530102000', '532530102201']
const params = { agencyId: agencyId(county) }
const approval = '云S(2026)001号'
let testApp: TestApp
let head: Person

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  head = (await deskAt(testApp, '段永平', county, undefined, 'AGENCY_HEAD')).person
})
afterEach(() => void vi.unstubAllGlobals())
afterAll(() => testApp.close())

const mapOf = (code: string) => testApp.stranger.call(getMap, { params: { code } })
const gridAt = async (spot: Spot, within?: string) => (await testApp.inside((ctx) => findGrid(ctx, spot, within)))?.name
const gridRequest = (name: string, corners: string, area = village) => ({
  params: { organisationId: agencyId(area), register: 'grids', entryId: randomUUID() },
  body: {
    answers: {
      name,
      worker: '刀春梅',
      phone: '0870-1',
      supervision: '12345',
      matters: '卫生',
      outline: parseCoordinates('outline', corners),
    },
  },
})
const triangle = '103.15,22.62 103.151,22.62 103.15,22.621'

test('a point resolves to the smallest active grid that contains it, accurate to about 10 cm @main', async () => {
  const small = gridRequest('小', triangle)
  await head.call(putEntry, gridRequest('大', '103.14,22.61 103.14,22.63 103.16,22.63 103.16,22.61'))
  await head.call(putEntry, small)
  expect(await testApp.inside((ctx) => findGrid(ctx, [103.1501, 22.6201]))).toEqual({
    id: small.params.entryId,
    name: '小',
    areaCode: village,
    worker: '刀春梅',
    phone: '0870-1',
  })
  expect(await gridAt([103.1505, 22.6205]), 'on the border').toBe('小')
  expect(await gridAt([103.150501, 22.6205]), 'just beyond it').toBe('大')
  for (const within of [village, township, county, '530000000000']) expect(await gridAt([103.15, 22.62], within)).toBe('小')
  expect(await gridAt([103.15, 22.62], '532301000000')).toBeUndefined()
  expect(await gridAt([1e-300, 0])).toBeUndefined()
  await head.call(putEntry, { ...small, body: { ...small.body, until: '2020-01-01', version: 0 } })
  expect(await gridAt([103.15, 22.62])).toBe('大')

  const at = { organisationId: agencyId(village), register: 'grids' }
  const sheet = { ...at, batchId: randomUUID() }
  await head.call(putEntries, { params: sheet, body: { trial: false, asks: [], rows: [gridRequest('大', triangle).body] } })
  expect(await gridAt([103.14, 22.61])).toBeUndefined()
  await head.call(undoEntries, { params: sheet })
  expect(await gridAt([103.14, 22.61])).toBe('大')
  expect((await head.call(listEntries, { params: at, query: { q: '103' } })).total, 'search ignores coordinates').toBe(0)
})

test('a grid must be a valid polygon and belong to a village', async () => {
  for (const corners of [
    '103,22 104,23',
    '103.1,22.1 103.2,22.2 103.3,22.3',
    '103,22 104,23 104,22 103,23',
    '22,103 23,103 23,104',
    '河边',
  ])
    expect((await head.refusal(putEntry, gridRequest('错', corners))).fields, corners).toMatchObject([{ path: 'body.answers.outline' }])
  expect((await head.refusal(putEntry, gridRequest('错', triangle, township))).detail).toContain('服务站')
})

test('the public map shows the grids and sites of an area and its descendants', async () => {
  const id = agencyId(township)
  const answers = { name: '镇中心', spot: [103.15, 22.62] }
  await head.call(putEntry, { params: { organisationId: id, register: 'stations', entryId: id }, body: { answers, version: 0 } })
  expect(await mapOf(county)).toMatchObject({ grids: [{ name: '大' }], sites: [answers], bases: [] })
  expect(await mapOf(village)).toMatchObject({ grids: [{ name: '大' }], sites: [] })
  expect(await mapOf('532530101000')).toMatchObject({ grids: [], sites: [] })
})

const feature = (properties: object, corners = triangle) => ({
  properties,
  geometry: { type: 'MultiPolygon', coordinates: [[parseCoordinates('outline', corners)]] },
})
const geoJson = (...features: unknown[]) => JSON.stringify({ features })

test('official boundaries need an approval number; each area shows its own part until they are removed', async () => {
  const source = geoJson(feature({ name: '金平\0县', adcode: 532_530 }), feature({ XZQMC: '金水河村', XZQDM: village }))
  const body = { kind: 'BOUNDARIES' as const, source, approval }
  await head.call(putBase, { params, body })
  expect((await head.refusal(putBase, { params, body: { ...body, approval: '无' } })).fields).toMatchObject([{ path: 'body.approval' }])
  const wrongCorners = ['500000,2500000 1,1 2,2', '1,1 2,1 2,2', `${triangle} `.repeat(17_000)]
  for (const wrong of ['', 'null', geoJson(null, 1, { geometry: null }), ...wrongCorners.map((corners) => geoJson(feature({}, corners)))])
    expect((await head.refusal(putBase, { params, body: { ...body, source: wrong } })).fields).toMatchObject([{ path: 'body.source' }])
  expect((await head.refusal(putBase, { params: { agencyId: agencyId(county, 'HEALTH') }, body })).code).toBe('KIND_NOT_APPLICABLE')
  expect(await mapOf(village)).toMatchObject({ boundaries: [{ name: '金水河村', own: true }], bases: [{ areaCode: county, approval }] })
  expect((await mapOf('532530101000')).boundaries).toMatchObject([{ name: '金平县', own: false }])
  await head.call(removeBase, { params, query: { kind: 'BOUNDARIES' } })
  expect(await mapOf(village)).toMatchObject({ boundaries: [], bases: [] })
})

test('tiles are fetched only from 天地图, must be small images of the province, and never expose the key', async () => {
  const key = 'canary'.repeat(5)
  const from = (host: string) => ({ params, body: { kind: 'TILES' as const, approval, source: `http://${host}/vec_w/wmts?tk=${key}` } })
  for (const host of [
    '127.0.0.1',
    't0.tianditu.gov.cn.example',
    't0.tianditu.gov.cn@example',
    'eviltianditu.gov.cn',
    't0.tianditu.gov.cn:22',
  ])
    expect((await head.refusal(putBase, from(host))).fields, host).toMatchObject([{ path: 'body.source' }])
  await head.call(putBase, from('t0.tianditu.gov.cn'))
  const stored = await testApp.inside((ctx) =>
    ctx.query(sql`select encode(address_sealed, 'escape') from maps.base union all select e::text from platform.event e`),
  )
  expect(JSON.stringify([stored, await mapOf(village)])).not.toContain(key)

  const png = Buffer.from('89504e470d0a1a0a', 'hex')
  const fetchMock = vi.fn<typeof fetch>().mockRejectedValue(new Error(key)).mockResolvedValueOnce(new Response(png))
  vi.stubGlobal('fetch', fetchMock)
  const tile = (x: number) => testApp.app.http.inject(`/api/maps/${county}/tile?layer=names&z=10&y=445&x=${x}`)
  for (const answer of [await tile(805), await tile(805)]) expect(answer.rawPayload).toEqual(png)
  expect((await tile(1)).statusCode).toBe(404)
  expect(fetchMock.mock.calls).toMatchObject([
    [expect.stringMatching(/^https:\/\/t0.tianditu.gov.cn\/cva_w\/.*TILEROW=445&TILECOL=805$/), { redirect: 'error' }],
  ])
  fetchMock.mockResolvedValueOnce(new Response(`<p>${key}`)).mockResolvedValueOnce(new Response(Buffer.concat([png], 300_000)))
  for (const what of ['no picture', 'too large', 'away']) {
    const { statusCode, body } = await tile(806)
    expect([statusCode, body.includes(key)], what).toEqual([404, false])
  }
  await head.call(removeBase, { params, query: { kind: 'TILES' } })
  expect((await tile(805)).statusCode).toBe(404)
})

test('a boundary file in GCJ-02 is converted', async () => {
  await head.call(putBase, {
    params,
    body: { kind: 'BOUNDARIES', approval, source: geoJson(feature({ code: village })), coordinateSystem: 'GCJ02' },
  })
  const [boundary] = (await mapOf(village)).boundaries
  expect([boundary?.code, boundary?.rings[0]?.[0]]).toEqual([village, toCgcs2000([103.15, 22.62], 'GCJ02')])
  await head.call(removeBase, { params, query: { kind: 'BOUNDARIES' } })
})

const providerError = (status: number, code: number, msg: string) => Response.json({ msg, resolve: '', code }, { status })

test('with `verify`, a key is saved only if it gives a tile, and a refusal quotes the provider and names the remedy', async () => {
  const key = 'secret'.repeat(5)
  const body = { kind: 'TILES' as const, approval, source: `https://t0.tianditu.gov.cn/vec_w/wmts?tk=${key}`, verify: true }
  const fetchMock = vi.fn<typeof fetch>()
  vi.stubGlobal('fetch', fetchMock)
  const failures: [Response | Error, RegExp][] = [
    [providerError(403, 301_012, '权限类型错误'), /403 301012 权限类型错误.*申请“服务端”密钥/],
    [providerError(403, 301_007, '域名不匹配'), /403 301007 域名不匹配.*白名单/],
    [new Response('Too Many Requests', { status: 429 }), /429.*配额/],
    [providerError(403, 1, `非法 ${key}`), /非法 ….*核对密钥/],
    [new Response('<p>请先登录上网认证'), /不是地图图片/],
    [new DOMException('', 'TimeoutError'), /超时.*443/],
    [new TypeError(key), /无法连接.*暂不测试/],
  ]
  for (const [answer, message] of failures) {
    fetchMock.mockImplementationOnce(() => (answer instanceof Response ? Promise.resolve(answer) : Promise.reject(answer)))
    const refusal = await head.refusal(putBase, { params, body })
    expect(refusal.fields).toMatchObject([{ path: 'body.source', message: expect.stringMatching(message) as string }])
    expect(JSON.stringify(refusal)).not.toContain(key)
  }
  expect((await mapOf(county)).bases).toEqual([])
  fetchMock.mockClear()
  await head.call(putBase, { params, body: { ...body, verify: undefined } })
  expect(fetchMock, 'a server without outbound access can still save').not.toHaveBeenCalled()
  fetchMock.mockResolvedValueOnce(new Response(Buffer.from('89504e470d0a1a0a', 'hex')))
  await head.call(putBase, { params, body })
  expect(fetchMock.mock.lastCall?.[0]).toMatch(/vec_w.*TILEMATRIX=5&TILEROW=13&TILECOL=25$/)
})

// This test must be last because it moves the county's government to 广东.
test('boundaries and tiles are limited to the province of their own area', async () => {
  const code = '440106000000'
  await testApp.inside(async (ctx) => {
    await putAreas(ctx, [], '44')
    await ctx.query(sql`update agencies.agency set area_code = ${code} where id = ${params.agencyId}`)
  })
  const request = (corners: string) => ({ params, body: { kind: 'BOUNDARIES' as const, approval, source: geoJson(feature({}, corners)) } })
  await head.call(putBase, request('113.3,23.1 113.4,23.1 113.3,23.2'))
  expect((await head.refusal(putBase, request(triangle))).fields).toMatchObject([{ path: 'body.source' }])
  expect((await mapOf(code)).bounds).toMatchObject({ south: 19, north: 26.8 })

  vi.stubGlobal('fetch', () => Promise.resolve(new Response(Buffer.from('89504e470d0a1a0a', 'hex'))))
  const source = `https://t0.tianditu.gov.cn/vec_w/wmts?tk=${'k'.repeat(32)}`
  await head.call(putBase, { params, body: { kind: 'TILES', approval, source } })
  const statusOf = async (x: number) => (await testApp.app.http.inject(`/api/maps/${code}/tile?layer=ground&z=10&y=444&x=${x}`)).statusCode
  expect([await statusOf(834), await statusOf(805)]).toEqual([200, 404])

  const timeOut = vi.fn<typeof fetch>().mockRejectedValue(new DOMException('', 'TimeoutError'))
  vi.stubGlobal('fetch', timeOut)
  expect([await statusOf(835), await statusOf(836), await statusOf(834)]).toEqual([404, 404, 200])
  expect(timeOut, 'after a time-out, other tiles fail without waiting').toHaveBeenCalledOnce()
})
