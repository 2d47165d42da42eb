/** A county's top administrator maintains agencies, staff and items, by form and from flat lists. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { listAnswering } from '#contract/directory/agencies'
import { getCase } from '#contract/core/cases'
import { getItemRecord } from '#contract/public-services/catalogue'
import {
  confirmCatalogue,
  getServedArea,
  getServiceReadiness,
  listDirectory,
  putAgency,
  putArea,
  putItem,
  putServedBounds,
} from '#contract/directory/directory'
import { decidePostBatch } from '#contract/portal/postBatches'
import { listItems } from '#contract/public-services/services'
import type { TestApp, Person } from '#test-app'
import { sql } from '#platform'
import { itemsOn } from '#procedures/definitions'
import { toItemSummary } from '#procedures/services'
import { county, type CountyApp, openCountyApp } from '../../../../test/fixtures/county.ts'
import { importFile, type ImportInput, previewFile, undoFile } from '../../../../test/drivers/importFile.ts'
import { deskAt } from '../../../../test/fixtures/offices.ts'

let testApp: TestApp, township: CountyApp['township'], village: CountyApp['village']
let admin: Person
let params: { organisationId: string }

beforeAll(async () => {
  ;({ app: testApp, township, village } = await openCountyApp())
  admin = await testApp.signIn('ORG_DEPARTMENT', '县委')
  params = { organisationId: testApp.node('县委').id }
})
afterAll(() => testApp.close())

const input = (kind: ImportInput['kind'], file: ImportInput['file']) => ({ kind, into: testApp.node('县委'), file })
const search = async (q: string) => (await admin.call(listDirectory, { params, query: { q } })).items
const answering = async (matter: 'TRANSPORT' | 'WATER') =>
  (await admin.call(listAnswering, { query: { area: county, matter } })).items.map(({ name }) => name)

describe('agencies', () => {
  test('the form adds a department once, moves a matter to it, and refuses what would break routing', async () => {
    const own = { params: { ...params, agencyId: randomUUID() } }
    const body = { name: '长沙县河长办', areaCode: county, matters: ['WATER' as const] }
    await admin.call(putAgency, { ...own, body })
    await admin.call(putAgency, { ...own, body })
    expect(await answering('WATER')).toEqual(['长沙县河长办'])
    const [{ version } = { version: -1 }] = await search('河长办')
    await admin.call(putAgency, { ...own, body: { ...body, name: '长沙县河长制办公室', matters: [], version } })
    expect(await answering('WATER')).toEqual(['长沙县政务服务管理局'])
    expect((await admin.refusal(putAgency, { ...own, body: { ...body, version } })).code).toBe('STALE_VERSION')
    for (const [field, value] of Object.entries({ name: '长沙县民政局', areaCode: '430181000000', matters: ['DISCIPLINE'] })) {
      const refusal = await admin.refusal(putAgency, { params: { ...params, agencyId: randomUUID() }, body: { ...body, [field]: value } })
      expect(refusal.fields[0]?.path).toBe(`body.${field}`)
    }
    expect((await testApp.stranger.call(getServedArea)).catalogueKeeperId).toBe(agencyId(county, 'ANY'))
  })

  test('a list renames the agencies that exist, adds the others, changes nothing the second time, and is undone', async () => {
    const rows = [
      ['单位名称', '所在地区', '联系电话', '承办领域'],
      ['长沙县行政审批服务局', '', '0731-84012345', ''],
      ['长沙县民政局', '', '', ''],
      [`${township.name}政务服务中心`, '', '', ''],
      [`${village.name}党群服务中心`, `${township.name}${village.name}`, '', ''],
      ['长沙县公安局交警大队', '', '', '交通'],
      ['浏阳市民政局', '', '', ''],
    ]
    const { agencies: before } = await admin.call(getServiceReadiness, { params })
    const preview = await previewFile(testApp, admin, input('agencies', rows))
    expect(preview.rows[0]?.problems[0]?.message.zh).toBe('“长沙县政务服务管理局”将更名为“长沙县行政审批服务局”。')
    expect(await search('行政审批')).toEqual([])

    const done = await importFile(testApp, admin, input('agencies', rows))
    expect(done.outcomes).toEqual(['changed', 'unchanged', 'changed', 'changed', 'added', 'failed'])
    expect(await search('行政审批')).toMatchObject([{ id: agencyId(county, 'ANY'), phone: '0731-84012345' }])
    expect(await search('党群服务中心')).toMatchObject([{ id: agencyId(village.code) }])
    expect(await answering('TRANSPORT')).toEqual(['长沙县公安局交警大队'])
    const registered = sql`select name from registers.entry where latest and name ~ '行政审批|交警大队' order by path`
    expect(await testApp.inside((ctx) => ctx.query(registered))).toEqual([
      { name: '长沙县行政审批服务局' },
      { name: '长沙县公安局交警大队' },
    ])
    expect((await importFile(testApp, admin, input('agencies', rows.slice(0, -1)))).outcomes).toEqual(Array(5).fill('unchanged'))

    await undoFile(testApp, admin, done.id)
    expect(await search('长沙县政务服务管理局')).toMatchObject([{ phone: '' }])
    expect(await answering('TRANSPORT')).toEqual(['长沙县交通运输局'])
    expect((await admin.call(getServiceReadiness, { params })).agencies).toBe(before)
  })
})

test('a staff list gives posts once a second person approves, and is undone', async () => {
  const rows = [
    ['单位', '姓名', '联系电话', '职务'],
    ['县人社局', '刘建国', '19800007101', '局长'],
    ['长沙县人力资源和社会保障局', '陈小梅', '19800007102', '办公室主任'],
    ['长沙县气象局', '赵无处', '19800007103', ''],
  ]
  const done = await importFile(testApp, admin, input('staff', rows))
  expect(done.outcomes).toEqual(['added', 'added', 'failed'])
  expect((await search('人力资源'))[0]?.staff).toEqual([])
  const second = await testApp.signIn('SECURITY_ADMIN', '县委')
  await second.call(decidePostBatch, { params: { postBatchId: done.id }, body: { approved: true } })
  expect((await search('人力资源'))[0]?.staff).toEqual([
    { name: '刘建国', isHead: true },
    { name: '陈小梅', isHead: false },
  ])
  expect((await importFile(testApp, admin, input('staff', rows.slice(0, -1)))).outcomes).toEqual(['unchanged', 'unchanged'])
  await undoFile(testApp, admin, done.id)
  expect((await search('人力资源'))[0]?.staff).toEqual([])
})

describe('items', () => {
  const find = async (q: string) => (await testApp.stranger.call(listItems, { query: { q } })).items.find(({ name }) => name.zh === q)
  const summary = async (code: string) => (await testApp.stranger.call(getItemRecord, { params: { code } })).summary

  test('saving a shipped item as it is changes nothing; confirming is recorded', async () => {
    const unaffected = itemsOn('2026-01-01').filter(({ example, basis }) => example !== true && !/云南|待确认/.test(basis.join()))
    for (const item of unaffected.filter((_, index) => index % 8 === 0))
      expect((await admin.call(putItem, { params: { ...params, code: item.code }, body: toItemSummary(item) })).version, item.code).toBe(1)
    await admin.call(confirmCatalogue, { params, body: {} })
    expect(await admin.call(getServiceReadiness, { params })).toMatchObject({ catalogueAmended: false, catalogueConfirmed: true })
  })

  test('a flat list adds items that a station completes at once, amends a shipped one, and is undone', async () => {
    const homestead = await summary('service.homestead')
    const rows = [
      ['事项名称', '事项编码', '事项类别', '实施主体', '行使层级', '承诺时限', '申请材料', '是否收费', '设定依据'],
      ['农机具借用登记', '', '公共服务', '村委会', '', '即办', '1.借用申请；2.其他相关材料', '否', ''],
      [
        '犬只登记',
        '430121-77',
        '行政许可',
        '县公安局',
        '县级',
        '5',
        '免疫证明、犬只照片（正面、侧面）',
        '20元',
        '《长沙市养犬管理条例》第九条：养犬应当登记。',
      ],
      [homestead.name, '430121-78', '', '', '', '3个工作日', '', '', ''],
      ['读不懂的事项', '', '', '', '', '尽快', '', '', ''],
    ]
    const done = await importFile(testApp, admin, input('items', rows))
    expect(done.outcomes).toEqual(['added', 'added', 'changed', 'failed'])
    expect(done.rows[0]?.display).toMatchObject({
      level: '村级',
      statutory: '20个工作日',
      papers: '借用申请',
      basis: '本级政务服务事项清单',
    })
    expect(done.rows[0]?.problems.map(({ field }) => field)).toEqual(['papers', 'basis'])
    expect(await summary((await find('犬只登记'))?.code ?? '')).toMatchObject({
      type: 'LICENCE',
      matter: 'POLICE',
      promised: { n: 5, unit: 'workingDays' },
      papers: ['免疫证明', '犬只照片（正面、侧面）'],
      feeFen: 2000,
      basis: ['长沙市养犬管理条例 第九条'],
    })
    expect(await summary('service.homestead')).toEqual({ ...homestead, basicCode: '430121-78', promised: { n: 3, unit: 'workingDays' } })
    expect((await importFile(testApp, admin, input('items', rows.slice(0, -1)))).outcomes).toEqual(Array(3).fill('unchanged'))

    const station = await deskAt(testApp, '盘代办', village.code)
    const applicant = { name: '李老根', identityNumber: '530000190001010010', phone: '' }
    const caseId = await station.open((await find('农机具借用登记'))?.code ?? '', { applicant }, village.code)
    await station.take(caseId, 'issue')

    await undoFile(testApp, admin, done.id)
    expect(await find('农机具借用登记')).toBeUndefined()
    expect(await summary('service.homestead')).toEqual(homestead)
    expect((await station.person.call(getCase, { params: { organisationId: station.organisationId, caseId } })).end).toBe('done')
  })

  test('rates, numbered papers and several articles are kept, a statutory limit is not extended, and two lists are undone in turn', async () => {
    const load = (...row: string[]) =>
      importFile(testApp, admin, input('items', [['事项名称', '承诺时限', '申请材料', '收费标准', '设定依据'], row]))
    const first = await load(
      '蚕种登记',
      '十个工作日',
      '1.申请表；2.面积1.5亩以上的证明',
      '首次免费，补办40元',
      '《农业法》第十条、第十一条',
    )
    expect(await summary((await find('蚕种登记'))?.code ?? '')).toMatchObject({
      promised: { n: 10 },
      papers: ['申请表', '面积1.5亩以上的证明'],
      feeRates: '首次免费，补办40元',
      basis: ['农业法 第十条、第十一条'],
    })
    expect((await load('蚕种登记', '90个工作日')).outcomes).toEqual(['failed'])
    for (const { id } of [await load('蚕种登记', '3个工作日'), first])
      expect((await undoFile(testApp, admin, id)).outcomes).toEqual(['undone'])
  })

  test('the form refuses an unlawful or stale change, and withdraws an item at once', async () => {
    const own = { params: { ...params, code: 'tool-loan' } }
    const name = '工具借用'
    await admin.call(putItem, { ...own, body: { name } })
    expect(await find(name)).toMatchObject({ version: 1 })
    expect((await admin.refusal(putItem, { ...own, body: { name, version: 1, papers: ['其他材料'] } })).fields[0]?.path).toBe('body.papers')
    await admin.call(putItem, { ...own, body: { name, version: 1, status: 'CANCELLED' } })
    expect(await find(name)).toBeUndefined()
    expect((await admin.refusal(putItem, { ...own, body: { name, version: 1, status: 'IN_USE' } })).code).toBe('STALE_VERSION')
  })
})

test('a rename keeps the matters, and a rectangle outside the province is refused', async () => {
  const [{ id, version } = { id: '', version: 0 }] = await search('长沙县司法局')
  await admin.call(putAgency, { params: { ...params, agencyId: id }, body: { name: '长沙县法治局', areaCode: county, version } })
  expect(await search('法治局')).toMatchObject([{ matters: ['JUSTICE'] }])
  const body = { west: 102, east: 103, south: 28, north: 29 }
  expect((await admin.refusal(putServedBounds, { params, body })).fields[0]?.path).toBe('body.west')
})

test('a village that the division lacks is warned of, added with its station, and renamed', async () => {
  const list = input('organisations', [
    ['名称', '上级'],
    ['幸福里社区党支部', '县委'],
  ])
  expect((await previewFile(testApp, admin, list)).rows[0]?.problems).toMatchObject([{ severity: 'warning', field: 'area' }])
  const body = { areaCode: `${township.code.slice(0, 9)}099`, name: '幸福里社区居委会', isNew: true }
  for (const areaCode of [village.code, county, '430121999001', '430181001099'])
    expect((await admin.refusal(putArea, { params, body: { ...body, areaCode } })).fields[0]?.path).toBe('body.areaCode')
  await admin.call(putArea, { params, body })
  await admin.call(putArea, { params, body })
  expect((await previewFile(testApp, admin, list)).rows).toMatchObject([
    { problems: [], display: { area: `长沙县/${township.name}/幸福里社区` } },
  ])
  await admin.call(putArea, { params, body: { ...body, name: '安康里社区', isNew: false } })
  expect(await search('安康里')).toMatchObject([{ name: '安康里社区便民服务站', areaName: '安康里社区', kind: 'STATION' }])
})

test('after their posts were approved, staff, roster and organisations are undone in turn', async () => {
  const done = []
  for (const file of [
    input('organisations', [
      ['名称', '换届时间'],
      ['粮站党支部', '2015-01-20'],
    ]),
    input('roster', [
      ['姓名', '身份证号', '支部', '入党时间', '手机号', '党内职务'],
      ['测零', '532530196003129036', '粮站党支部', '1985-03', '19800007109', '书记'],
    ]),
    input('staff', [
      ['单位', '姓名', '手机号'],
      ['长沙县民政局', '测零', '19800007109'],
    ]),
  ])
    done.unshift(await importFile(testApp, admin, file))
  const second = await testApp.signIn('SECURITY_ADMIN', '县委')
  for (const { id } of done.slice(0, 2)) await second.call(decidePostBatch, { params: { postBatchId: id }, body: { approved: true } })
  await testApp.catchUp()
  for (const { id, kind } of done) expect((await undoFile(testApp, admin, id)).outcomes, kind).toEqual(['undone'])
})
