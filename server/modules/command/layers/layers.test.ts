/** The command map in 楚雄市 and 金平县: what each post sees, pins, search and paging. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getLayers, listMapIncidents, listMapRecords, type MapLayer, mapLayers } from '#contract/command/layers'
import { putEntry } from '#contract/directory/registers'
import { agencyId } from '#modules/directory/agencies'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { city, community, createGrid, submitTestReport } from '../../../test/drivers/reporting.ts'

let testApp: TestApp
let duty: Desk, centre: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  duty = await deskAt(testApp, '杨值班', city, 'EMERGENCY')
  centre = await deskAt(testApp, '李派单', city, 'ANY')
  await createGrid(testApp)
})
afterAll(() => testApp.close())

const allBut = (layer: MapLayer) => mapLayers.filter((other) => other !== layer).join()
const listOf = async (person: Person, layer: MapLayer, query = {}) =>
  (await person.call(listMapRecords, { query: { except: allBut(layer), ...query } })).items
const pointsOf = async (person: Person, layer: MapLayer, query = {}) =>
  (await person.call(getLayers, { query })).layers.find((one) => one.layer === layer)?.pins
const addEntry = (person: Person, organisationId: string, register: string, answers: Record<string, string | number>) =>
  person.call(putEntry, { params: { organisationId, register, entryId: randomUUID() }, body: { answers } })

test('an emergency office drills down through its county, and cannot leave it @main', async () => {
  const { trail, children } = await duty.person.call(getLayers, { query: { area: community } })
  expect([trail.map(({ name }) => name), children]).toEqual([['楚雄市', '东瓜镇', '彝人古镇社区'], []])
  expect(await pointsOf(duty.person, 'STATION', { area: community })).toEqual([[community, 1, 0, null]])
  expect(await pointsOf(duty.person, 'GRID')).toEqual([[community, 1, 0, [101.52, 25.05]]])
  for (const operation of [getLayers, listMapRecords, listMapIncidents])
    expect((await duty.person.refusal(operation, { query: { area: '532530000000' } })).code).toBe('NOT_FOUND')
  const health = await deskAt(testApp, '王卫健', city, 'HEALTH')
  expect((await health.person.refusal(getLayers, { query: {} })).code).toBe('KIND_NOT_APPLICABLE')
})

test('only party posts see organisations and their equipment', async () => {
  const party = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  const government = (await deskAt(testApp, '段永平', '532530000000', undefined, 'AGENCY_HEAD')).person
  await addEntry(party, testApp.node('甲村党支部').id, 'equipment', { name: '电视', kind: 'SCREEN', works: 'REPAIR' })
  expect((await listOf(party, 'ORGANISATION')).map(({ name }) => name.zh).toSorted()).toEqual([
    '乙村党支部',
    '甲县委',
    '甲村党支部',
    '甲镇党委',
  ])
  expect(await listOf(party, 'TERMINAL')).toMatchObject([{ alert: { zh: '故障' }, unit: { name: '甲村党支部' } }])
  expect(await pointsOf(government, 'ORGANISATION')).toBeUndefined()
  for (const layer of ['ORGANISATION', 'TERMINAL'] as const) expect(await listOf(government, layer)).toEqual([])
})

test('supplies lie at their station’s coordinates, and low stock comes first', async () => {
  const head = (await deskAt(testApp, '赵市长', city, undefined, 'AGENCY_HEAD')).person
  const [id, spot] = [agencyId(community), [101.515, 25.055]]
  await head.call(putEntry, {
    params: { organisationId: id, register: 'stations', entryId: id },
    body: { answers: { name: '古镇服务站', spot }, version: 0 },
  })
  await addEntry(head, id, 'stock', { name: '沙袋', amount: 100, least: 20, unit: '条' })
  await addEntry(head, id, 'stock', { name: '救生衣', amount: 9, least: 10, unit: '件' })
  expect(await pointsOf(duty.person, 'SUPPLY')).toEqual([[community, 2, 1, spot]])
  expect(await listOf(duty.person, 'SUPPLY', { pin: [community, ...spot].join() })).toMatchObject([
    { name: { zh: '救生衣' }, alert: { zh: '库存不足' }, unit: { id }, facts: [{ value: { zh: '9' } }, {}, {}] },
    { name: { zh: '沙袋' }, alert: null },
  ])
  expect(await listOf(duty.person, 'SUPPLY', { pin: community })).toEqual([])
  expect(await pointsOf(duty.person, 'SUPPLY', { q: '彝人古镇 沙袋' })).toEqual([[community, 1, 0, spot]])
})

test('the centre sees a report where it is, others only as published, and nobody its text or a complaint', async () => {
  const [village, spot] = ['532301102203', [101.512_345, 25.051_234] as const]
  const reporter = { name: '金丝雀', phone: '19877665544' }
  await submitTestReport(testApp.stranger, { what: '桥头有垃圾', spot, reporter })
  const rural = await submitTestReport(testApp.stranger, { what: '沟里有垃圾', areaCode: village })
  await submitTestReport(testApp.stranger, { what: '村主任受贿' })
  expect((await pointsOf(centre.person, 'REPORT'))?.toSorted(([a], [b]) => a.localeCompare(b))).toEqual([
    [community, 1, 0, spot],
    [village, 1, 0, null],
  ])
  const [published, ...others] = await listOf(duty.person, 'REPORT')
  expect([published?.spot?.length, others]).toEqual([2, []])
  expect(published?.spot).not.toEqual(spot)
  expect(JSON.stringify(await listOf(centre.person, 'REPORT'))).not.toMatch(/桥头|金丝雀|1987766/)
  expect(await listOf(centre.person, 'REPORT', { q: '桥头' }), 'the text cannot be searched either').toEqual([])

  await deskAt(testApp, '村干部', village)
  await centre.take(rural.id, 'dispatch', { category: 'E0102', ownership: 'PUBLIC', to: 'VILLAGE' })
  expect((await listOf(duty.person, 'REPORT')).find(({ id }) => id === rural.id)).toMatchObject({ areaName: '东瓜镇', unit: null })
})

test('the pages of the list add up to the layer’s count', async () => {
  const ids = new Set<string>()
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page: { items: { id: string }[]; next: string | null } = await duty.person.call(listMapRecords, {
      query: { except: allBut('STATION'), cursor },
    })
    for (const { id } of page.items) ids.add(id)
    cursor = page.next
  }
  expect(ids.size).toBeGreaterThan(100)
  expect((await pointsOf(duty.person, 'STATION'))?.reduce((sum, [, count]) => sum + count, 0)).toBe(ids.size)
})
