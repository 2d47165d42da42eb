/** Local standards in a county without the demo: the form, the import, the guide, search, papers and tasks. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { demoPerson } from '#modules/core/cases'
import { getProcedurePaper } from '#contract/core/procedures'
import { search } from '#contract/data/search'
import { confirmCatalogue, putItem } from '#contract/directory/directory'
import { placeOf } from '#contract/operation'
import { me } from '#contract/portal/identity'
import { getCatalogueBook } from '#contract/public-services/catalogue'
import { getItem, listItemForms, listItems } from '#contract/public-services/services'
import { deleteStandard, getTerms, listStandards, putStandard, type StandardInput } from '#contract/public-services/standards'
import { setClock, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { importFile, undoFile } from '../../../../test/drivers/importFile.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'
import { type Desk, deskAt, readLastStepDocument, seedOffices } from '../../../../test/fixtures/offices.ts'
import { readPdf } from '../../../../test/readers/pdf.ts'
import { readRows } from '../../../../test/readers/workbook.ts'
import { seedStandards } from '../demo/standards.ts'
import { findForeignPlace } from './sourcePlace.ts'

const [province, county, town, village] = ['530000000000', '532530000000', '532530102000', '532530102201']
let testApp: TestApp
let provinceHead: Desk
let bureau: Desk
let civilAffairs: Desk

beforeAll(async () => {
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  await seedOffices(testApp)
  provinceHead = await deskAt(testApp, '杨局长', province, 'ANY', 'AGENCY_HEAD')
  bureau = await deskAt(testApp, '李局长', county, 'ANY', 'AGENCY_HEAD')
  civilAffairs = await deskAt(testApp, '王局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
})
afterAll(() => testApp.close())

const request = (desk: Desk, body: Partial<StandardInput> & { version?: number | undefined }, standardId: string = randomUUID()) => ({
  params: { agencyId: desk.organisationId, standardId },
  body: {
    code: 'service.old-age-allowance',
    kind: 'BENEFIT' as const,
    areaCode: county,
    text: '每人每月60元',
    source: '金政办发〔2026〕1号',
    from: '2026-01-01',
    until: null,
    ...body,
  },
})

async function enter(desk: Desk, body: Partial<StandardInput>): Promise<string> {
  const input = request(desk, body)
  await desk.person.call(putStandard, input)
  return input.params.standardId
}

const list = async ({ person, organisationId: agencyId }: Desk, q?: string) =>
  (await person.call(listStandards, { params: { agencyId }, query: { q } })).items

async function readStandard(code: string, area: string, on?: string): Promise<string> {
  const [first] = (await testApp.stranger.call(getTerms, { params: { code }, query: { area, on } })).standards
  return `${first?.state} ${first?.value?.says.zh ?? ''}`.trim()
}

test('the nearest area with a value in force on the day wins @main', async () => {
  const code = 'service.old-age-allowance'
  expect(await readStandard(code, village)).toBe('MISSING')
  await enter(provinceHead, { areaCode: province, text: '每人每月50元', from: '2025-01-01' })
  await enter(civilAffairs, { text: '每人每月55元', from: '2025-06-01' })
  await enter(civilAffairs, { until: '2026-12-31' })
  const days = ['2024-12-31', '2025-01-01', '2025-12-31', '2026-12-31', '2027-01-01']
  expect(await Promise.all(days.map((day) => readStandard(code, village, day)))).toEqual([
    'MISSING',
    ...[50, 55, 60, 50].map((yuan) => `CURRENT 每人每月${yuan}元`),
  ])
  expect(await readStandard(code, '532301000000')).toBe('CURRENT 每人每月50元')
  expect((await list(civilAffairs, '高龄')).map(({ state, isEditable }) => [state, isEditable])).toEqual([
    ['CURRENT', false],
    ['CURRENT', true],
    ['REPLACED', true],
  ])
})

test('the search box answers with the premium of the county of the asker', async () => {
  await enter(bureau, { code: 'service.resident-health-insurance', kind: 'PREMIUM', text: '每人每年420元' })
  const ask = async (at: string) =>
    (await testApp.stranger.call(search, { query: { q: '新农合要交多少钱', county: at, kind: 'service' } })).items[0]?.text
  expect(await ask('532530')).toMatch(/^缴费标准：每人每年420元（金平县标准，依据金政办发〔2026〕1号/)
  expect(await ask('532301')).toMatch(/^缴费标准：2026年度每人每年400元/)
})

test('the standard of a township reaches the search of its villages and of its counter', async () => {
  const code = 'service.destitute-support'
  await enter(civilAffairs, { code, areaCode: town, text: '每人每月1000元' })
  const clerk = await deskAt(testApp, '小盘', town)
  const query = { q: '五保户一个月多少钱', county: '532530', kind: 'service' as const }
  expect((await clerk.person.call(search, { query })).items[0]?.text).toContain('每人每月1000元')
  expect((await testApp.stranger.call(search, { query: { ...query, area: village } })).items[0]?.text).toContain('每人每月1000元')
  expect((await testApp.stranger.call(search, { query })).items[0]?.text).toContain('尚未录入')
  expect((await clerk.person.call(me, {})).posts).toMatchObject([{ agency: { areaCode: town } }])
})

test('the head gets a task before and after a standard expires, until the next one is entered', async () => {
  const code = 'service.temporary-relief'
  const tasks = async (desk = civilAffairs) => (await desk.waiting()).filter((title) => title.includes('临时救助'))
  const id = await enter(civilAffairs, { code, until: '2026-04-02' })
  expect(await tasks()).toEqual([])
  await civilAffairs.person.call(putStandard, request(civilAffairs, { code, until: '2026-03-02' }, id))
  expect(await tasks()).toEqual(['待遇标准即将到期：小额临时救助'])
  await civilAffairs.person.call(putStandard, request(civilAffairs, { code, until: '2026-03-01' }, id))
  expect([await tasks(), await tasks(bureau)]).toEqual([['待遇标准已到期：小额临时救助'], []])
  expect(await readStandard(code, village)).toBe('EXPIRED 每人每月60元')
  const nextId = await enter(civilAffairs, { code, from: '2026-03-02' })
  expect(await tasks()).toEqual([])
  await civilAffairs.person.call(deleteStandard, { params: { agencyId: civilAffairs.organisationId, standardId: nextId } })
  expect(await tasks()).toHaveLength(1)
})

test.each<[string, Partial<StandardInput>]>([
  ['body.code', { code: 'service.childcare-subsidy' }],
  ['body.code', { code: 'service.nothing' }],
  ['body.areaCode', { areaCode: '532301000000' }],
  ['body.areaCode', { areaCode: '532530999000' }],
  ['body.text', { text: '60' }],
  ['body.text', { text: '-1500元/人/月' }],
  ['body.text', { text: '每人每月－1500元' }],
  ['body.text', { text: '—' }],
  ['body.source', { source: '《安阳市特困供养办法》' }],
  ['body.source', { source: '河南省社会救助实施办法' }],
  ['body.source', { source: '云南省楚雄州高龄津贴办法' }],
  ['body.source', { source: '贵州耕地补贴方案' }],
  ['body.source', { source: '《广西高龄津贴办法》' }],
  ['body.source', { source: '豫财农〔2026〕3号' }],
  ['body.source', { source: '高龄津贴办法（宁政发[2026]3号）' }],
  ['body.until', { until: '2025-12-31' }],
])('a wrong standard is refused at %s: %j', async (path, body) => {
  expect((await civilAffairs.person.refusal(putStandard, request(civilAffairs, body))).fields).toMatchObject([{ path }])
})

test('ranges and the documents of the own prefecture and province are accepted', async () => {
  const text = '80-89周岁每人每月100元-200元'
  await enter(civilAffairs, { code: 'service.unsupported-child', text, source: '红河州转发云南省民政厅的通知' })
  expect(await readStandard('service.unsupported-child', village)).toBe(`CURRENT ${text}`)
})

test.each([
  ['530821000000', '宁政发〔2026〕1号'],
  ['530427000000', '新政发〔2026〕1号'],
  ['530115000000', '晋政办发〔2026〕1号'],
  ['532301000000', '新政发〔2026〕1号'],
  [county, '沪滇办〔2026〕2号'],
  [county, '东西部协作资金管理办法（沪合组办〔2026〕3号）'],
  [county, '上海援滇项目补助办法'],
  [county, '广东务工人员交通补助办法'],
  [county, '红河南岸片区补助方案'],
  [county, '河北村饮水补助方案'],
  [county, '新农合办〔2026〕1号'],
  [county, '青联发〔2026〕1号'],
])('a document of area %s is not taken for one of another province: %s', async (areaCode, source) => {
  expect(await testApp.inside((ctx) => findForeignPlace(ctx, source, areaCode))).toBeUndefined()
})

test('an import reads 低保 as 最低生活保障, and refuses a negative amount and the document of another city', async () => {
  const { rows } = await importFile(testApp, bureau.person, {
    kind: 'standards',
    into: { id: bureau.organisationId },
    file: [
      ['事项名称', '类别', '标准', '计量单位', '依据文件', '生效日期'],
      ['低保', '', 560, '元/人/月', '通知', '2026-01-01'],
      ['医疗救助', '', -1500, '元/人/月', '通知', '2026-01-01'],
      ['职业培训补贴', '', 900, '元/人', '《安阳市培训补贴办法》', '2026-01-01'],
    ],
  })
  expect(rows.map(({ outcome, problems }) => problems.find(({ severity }) => severity === 'error')?.field ?? outcome)).toEqual([
    'added',
    'text',
    'source',
  ])
  expect(await readStandard('service.minimum-living', village)).toBe('CURRENT 560元/人/月')
})

test('a township enters no standard, and a county neither repeats one nor changes that of the province', async () => {
  const code = 'service.orphan-allowance'
  const township = await deskAt(testApp, '张主任', town, undefined, 'AGENCY_HEAD')
  expect((await township.person.refusal(putStandard, request(township, { code, areaCode: town }))).code).toBe('KIND_NOT_APPLICABLE')
  const standardId = await enter(provinceHead, { code, areaCode: province })
  expect((await bureau.person.refusal(putStandard, request(bureau, { code }, standardId))).code).toBe('ID_TAKEN')
  expect((await bureau.person.refusal(deleteStandard, { params: { agencyId: bureau.organisationId, standardId } })).code).toBe('NOT_FOUND')
  await enter(bureau, { code })
  expect((await bureau.person.refusal(putStandard, request(bureau, { code }))).fields).toMatchObject([{ path: 'body.from' }])
})

test('a correction from an outdated page is refused', async () => {
  const code = 'disability-subsidy'
  const id = await enter(civilAffairs, { code })
  await expectNoLostUpdate({
    readVersion: async () => (await list(civilAffairs, '两项补贴'))[0]?.version,
    save: (which, version) => civilAffairs.person.ask(putStandard, request(civilAffairs, { code, text: `每月${which}元`, version }, id)),
  })
})

test('a spreadsheet enters standards, names the column of each mistake, and can be repeated and undone', async () => {
  const load = (...rows: (string | number)[][]) =>
    importFile(testApp, bureau.person, {
      kind: 'standards',
      into: { id: bureau.organisationId },
      file: [['2026年惠民政策标准'], ['项目名称', '类别', '地区', '金额', '计量单位', '政策依据', '执行时间', '截止日期'], ...rows],
    })
  const soil = (yuan: number) => ['耕地地力保护补贴', '', '全县', yuan, '元/亩', '金农发〔2026〕3号', '2026年1月', '2026年12月']
  expect(await list(bureau, '耕地地力')).toMatchObject([{ state: 'MISSING' }])
  const first = await load(
    soil(62),
    ['补领户口簿', '收费', '金水河镇', '免费', '', '公示', '2026.1.1', '长期'],
    ['补贴', '', '', '5元', '', '通知', '2026-01-01', ''],
    ['强制扑杀补偿', '', '楚雄市', '每头800元', '', '通知', '2026-01-01', ''],
    ['农机购置与应用补贴', '', '', 500, '', '通知', '2026-01-01', ''],
    ['义务兵家庭优待金', '', '', '每年1万元', '', '通知', '明年', ''],
  )
  expect(first.rows.map(({ outcome, problems }) => problems[0]?.field ?? outcome)).toEqual([
    'added',
    'added',
    'code',
    'areaCode',
    'text',
    'from',
  ])
  expect(await list(bureau, '耕地地力')).toMatchObject([{ text: '62元/亩', from: '2026-01-01', until: '2026-12-31' }])
  expect(await readStandard('service.household-book-replacement', village)).toBe('CURRENT 不收费')
  expect((await load(soil(62))).outcomes).toEqual(['unchanged'])
  const corrected = await load(soil(65))
  expect((await undoFile(testApp, bureau.person, first.id)).outcomes.slice(0, 2)).toEqual(['kept', 'undone'])
  await undoFile(testApp, bureau.person, corrected.id)
  expect(await readStandard('service.soil-subsidy', village)).toBe('CURRENT 62元/亩')
  expect(await readStandard('service.household-book-replacement', village)).toBe('MISSING')
})

test('a receipt prints an unknown fee as unknown, and the fee of its area once that is entered', async () => {
  const clerk = await deskAt(testApp, '小刘', town)
  const code = 'service.household-book-replacement'
  const caseId = await clerk.open(code, { applicant: demoPerson(1, 40, '2026-03-02'), delivery: 'WINDOW' }, village)
  const print = () => readLastStepDocument(clerk, caseId)
  expect(await print()).toMatch(/收费是否收费待确认.*尚未经本地核对/)
  await enter(bureau, { code, kind: 'FEE', text: '每本6元' })
  await enter(bureau, { code, kind: 'FEE', text: '每本8元', from: '2026-03-03' })
  expect(await print()).toContain('收费每本6元（金平县标准')
})

test('the list of items and the workbook mark built-in items until the catalogue is confirmed', async () => {
  const query = { q: '育儿补贴' }
  expect((await testApp.stranger.call(listItems, { query })).items[0]).toMatchObject({ isConfirmed: false })
  const url = placeOf(getCatalogueBook).replace(':agencyId', bureau.organisationId)
  const response = await testApp.app.http.inject({ url, query, headers: bureau.person.headers })
  expect(decodeURIComponent(String(response.headers['content-disposition']))).toContain('尚未经本地核对')
  expect(JSON.stringify(await readRows(response.rawPayload, '说明'))).toContain('尚未经本地核对')
})

test('built-in guides say that they are unchecked until the catalogue is confirmed, unlike an item of the office', async () => {
  const [admin, organisationId] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), testApp.node('省委').id]
  const params = { code: 'service.childcare-subsidy' }
  const read = async () => [
    (await testApp.stranger.call(getItem, { params })).isConfirmed,
    (await testApp.stranger.call(listItemForms, { query: { limit: 1 } })).items[0]?.isConfirmed,
    readPdf((await testApp.stranger.ask(getProcedurePaper, { params })).body as Buffer).text,
  ]
  expect(await read()).toEqual([false, false, expect.stringMatching(/待遇标准：每孩每年3600元.*尚未经本地核对/)])
  await admin.call(putItem, { params: { organisationId, code: 'local-proof' }, body: { name: '本地证明' } })
  expect(await testApp.stranger.call(getItem, { params: { code: 'service.local-proof' } })).toMatchObject({
    isConfirmed: true,
    standards: [{ kind: 'FEE', state: 'MISSING' }],
  })
  await admin.call(confirmCatalogue, { params: { organisationId }, body: {} })
  expect(await read()).toEqual([true, true, expect.not.stringContaining('尚未经本地核对')])
})

test('the demo has standards that are in force, one that expires soon and one that has expired', async () => {
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`delete from services.standard`)
    await seedStandards(ctx)
  })
  const stored = (await list(provinceHead)).filter(({ state }) => state !== 'MISSING')
  expect(stored.map(({ state }) => state)).toEqual(['EXPIRED', ...Array<string>(15).fill('CURRENT')])
  expect(await civilAffairs.waiting()).toContain('待遇标准即将到期：小额临时救助')
})

test('a national value that expires gives one task, until a local value covers it and the item that shares it', async () => {
  await testApp.inside((ctx) => ctx.query(sql`delete from services.standard`))
  const readTasks = async (name: string, matter: 'ANY' | 'CIVIL_AFFAIRS' | 'HEALTH_INSURANCE') =>
    (await (await deskAt(testApp, name, county, matter, 'AGENCY_HEAD')).waiting()).filter((title) => title.includes('国家'))
  await enter(bureau, {})
  expect(await readTasks('李局长', 'ANY')).toEqual([])
  setClock('2026-12-02T10:00:00+08:00')
  expect(await readTasks('李局长', 'ANY')).toEqual(['国家缴费标准即将到期：城乡居民医保参保登记'])
  expect(await readTasks('王局长', 'CIVIL_AFFAIRS')).toEqual([])
  setClock('2027-01-02T10:00:00+08:00')
  expect(await readTasks('赵局长', 'HEALTH_INSURANCE')).toEqual(['国家缴费标准已到期：城乡居民医保参保登记'])
  expect(await readTasks('李局长', 'ANY')).toEqual([])
  const head = await deskAt(testApp, '杨局长', province, 'ANY', 'AGENCY_HEAD')
  await enter(head, { code: 'service.resident-health-insurance', kind: 'PREMIUM', areaCode: province, text: '每人每年430元' })
  expect(await readTasks('赵局长', 'HEALTH_INSURANCE')).toEqual([])
  expect(await readStandard('service.child-insurance', village)).toBe('CURRENT 每人每年430元')
  expect((await list(head, '新生儿医保')).filter(({ kind }) => kind === 'PREMIUM')).toEqual([])
})
