/** A county brings in its meetings, study hours and floating members. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { type ImportKind, uploadImport } from '#contract/administration/imports'
import { putGoLiveDay } from '#contract/directory/organisations'
import { listFloating, listFlows } from '#contract/party-life/floating'
import { getGathering, listGatherings } from '#contract/party-life/meetings'
import { listDuties } from '#contract/party-life/duties'
import { listLedgers } from '#contract/party-life/study'
import { getExportFile, listExports } from '#contract/portal/exports'
import { getOverview } from '#contract/portal/overview'
import { putYearbooksExport } from '#contract/portal/papers'
import { sql } from '#platform'
import { addMonths, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { takeStepAs } from '../../../../test/drivers/transfer.ts'
import { memberBody } from '../../../../test/drivers/membership.ts'
import { backdatePosts } from '../../../../test/drivers/gathering.ts'
import { importFile, type ImportInput, type ImportWithRows, undoFile, uploadRequest } from '../../../../test/drivers/importFile.ts'
import { runQueuedJobs } from '../../../../test/harness/passTime.ts'
import { readPdf } from '../../../../test/readers/pdf.ts'
import { readZip } from '../../../../test/readers/zip.ts'
import { findDestination, loadAreaIndex } from './floatingDestination.ts'

vi.setConfig({ testTimeout: 120_000 })

const today = dayOf(new Date())
const year = Number(today.slice(0, 4)) - 1
const branch = '甲村党支部'
let testApp: TestApp
let top: Person
let department: Person
let secretary: Person
let params: { organisationId: string }

beforeAll(async () => {
  testApp = await createTestApp()
  top = await testApp.signIn('ORG_DEPARTMENT', '省委')
  department = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch)
  params = { organisationId: testApp.node(branch).id }
  const ids = await testApp.addMembers(branch, 3)
  await testApp.inside((ctx) =>
    ctx.query(
      sql`update members.member set name = (array['张三', '李小四', '王五'])[array_position(${ids}::uuid[], id)] where id = any(${ids}::uuid[])`,
    ),
  )
  await backdatePosts(testApp, testApp.node(branch), addMonths(today, -24))
})
afterAll(() => testApp.close())

async function goLive(day: string): Promise<void> {
  await top.call(putGoLiveDay, { params: { organisationId: testApp.node('省委').id }, body: { day } })
  await testApp.catchUp()
}

async function load(kind: ImportKind, file: ImportInput['file']): Promise<ImportWithRows> {
  const listNotified = () => testApp.inside((ctx) => ctx.query(sql`select id from platform.notification order by id`))
  const before = await listNotified()
  const done = await importFile(testApp, department, { kind, into: testApp.node('甲县委'), file })
  await testApp.catchUp()
  expect(await listNotified()).toEqual(before)
  return done
}

async function undo({ id }: ImportWithRows): Promise<void> {
  expect((await undoFile(testApp, department, id)).outcomes).not.toContain('kept')
  await testApp.catchUp()
}

/** Each row's outcome, followed by the fields that have a problem. */
const summarise = ({ rows }: ImportWithRows) =>
  rows.map(({ outcome, problems }) => [outcome, ...problems.map(({ field }) => field)].join(' '))

test('meetings with or without names count once in duties and the overview, until the import is undone', async () => {
  const month = addMonths(today, -3).slice(0, 7)
  await goLive(addMonths(`${month}-01`, 1))
  const file = [
    ['支部名称', '会议时间', '会议类型', '会议主题', '应到人数', '实到人数', '参会人员', '缺席人员'],
    [branch, `${month}-05`, '党员大会+主题党日', '春耕生产', 3, '2人', '张　三 李小四', '王五（病假）'],
    [branch, `${month}-06 下午`, '党课', '学习党章', null, null, null, '无'],
    [branch, `${month}-07`, '支委会', '', null, null, '张三、赵外人', ''],
    [branch, `${month}-08`, '座谈', '', 3, 4, '', ''],
    [branch, today, '党课', '', 3, 3, '', ''],
  ]
  const listMet = async () => (await department.call(listDuties, { params, query: { state: 'MET', ruleId: 'MEET-THEME' } })).items
  const readOverview = () => department.call(getOverview, { params, query: { month } })

  const first = await load('meetings', file)
  expect(summarise(first)).toEqual(['added', 'added', 'added expected attendees', 'failed kinds present', 'failed heldOn'])
  expect((await load('meetings', file)).counts).toMatchObject({ unchanged: 3 })
  const { items } = await secretary.call(listGatherings, { params, query: {} })
  expect(items).toMatchObject([2, 0, 2].map((present) => ({ imported: true, present })))
  const record = await secretary.call(getGathering, { params: { ...params, gatheringId: items[2]?.id ?? '' } })
  expect(record).toMatchObject({ altered: false, verdicts: [{ valid: true }, { valid: true }] })
  expect(record.roster.map(({ name, state }) => `${name} ${state}`)).toEqual(['李小四 PRESENT_ONSITE', '王五 LEAVE', '张三 PRESENT_ONSITE'])
  expect(await listMet()).toMatchObject([{ period: month }])
  expect((await readOverview()).measures).toMatchObject({ gatherings: 3, expected: 5, present: 4 })

  await undo(first)
  expect(await listMet()).toEqual([])
  expect((await readOverview()).measures).toMatchObject({ gatherings: 0 })
})

test.each(['meetings', 'studyHours'] as const)('a branch cannot import its own %s', async (kind) => {
  const request = await uploadRequest({ kind, into: testApp.node(branch), file: [['姓名'], ['张三']] })
  expect(await secretary.refusal(uploadImport, request)).toMatchObject({ code: 'NOT_ALLOWED' })
})

test('imported hours count and can be corrected, and none are owed for the months before go-live', async () => {
  await goLive(`${year}-07-01`)
  const readLedger = async (name: string, of = year) =>
    (await secretary.call(listLedgers, { params, query: { year: `${of}` } })).items.find((row) => row.name === name)
  const file = (hours: number) => [
    ['姓名', '所在党支部', '累计学时'],
    ['张三', branch, hours],
    ['李小四', branch, '很多'],
  ]

  const first = await load('studyHours', file(20.5))
  expect(summarise(first)).toEqual(['added', 'failed hours'])
  expect((await load('studyHours', file(20.5))).outcomes[0]).toBe('unchanged')
  const corrected = await load('studyHours', file(24))
  expect(await readLedger('张三')).toMatchObject({ importedTenths: 240 })
  await undo(corrected)
  expect(await readLedger('张三')).toMatchObject({ importedTenths: 205, learning: { tenths: 205, missingTenths: 115 } })
  await undo(first)
  expect(await readLedger('张三')).toMatchObject({ learning: { tenths: 0, missingTenths: 160 } })
  expect(await readLedger('张三', year - 1)).toMatchObject({ learning: { missingTenths: 0 } })
  expect(await readLedger('张三', year + 1)).toMatchObject({ learning: { missingTenths: 320 } })
})

test('hours of two quarters add up, and a replacement or an overlap warns', async () => {
  await goLive(`${year}-07-01`)
  const loadHours = (period: string, hours: number) =>
    load('studyHours', [[`${year}年${period}学时统计`], ['姓名', '学时'], ['王五', hours]])
  expect([await loadHours('第一季度', 8), await loadHours('第二季度', 6)].flatMap(summarise)).toEqual(['added', 'added'])
  const { items } = await secretary.call(listLedgers, { params, query: { year: `${year}` } })
  expect(items.find(({ name }) => name === '王五')).toMatchObject({ importedTenths: 140 })
  expect((await loadHours('第二季度', 7)).rows[0]?.problems[0]?.message.zh).toContain('已导入的6学时')
  expect(summarise(await loadHours('上半年', 15))).toEqual(['added hours'])
})

test('floating members are imported once, and their deadlines run from the go-live day', async () => {
  await goLive(today)
  const file = [
    ['姓名', '所在党支部', '流入地', '外出时间', '外出原因', '是否固定', '预计返回时间', '联系人'],
    ['张三', branch, '广东深圳宝安区西乡街道', '2021年3月', '外出务工', '是', '长期', '王五'],
    ['李小四', branch, '昆明', '2022-02-10', '经商', '', '2023-01-10', ''],
    ['王五', branch, '省外', '2022-02-10', '', '', '', ''],
  ]
  const list = () => department.call(listFloating, { params, query: {} })
  const listAway = () => testApp.inside((ctx) => ctx.query(sql`select from members.member where mobility = 'FLOW_OUT'`))

  const first = await load('floating', file)
  expect(summarise(first)).toEqual(['added outOn', 'added expectedBackOn', 'failed destination'])
  expect((await load('floating', file)).counts).toMatchObject({ unchanged: 2 })
  const { items } = await list()
  expect(items.find(({ name }) => name === '张三')).toMatchObject({ imported: true, reason: 'WORK', destination: { areaCode: '440306' } })
  expect(await listAway()).toHaveLength(2)
  expect(items.map(({ clock }) => clock?.late)).toEqual([false, false])
  await goLive(addMonths(today, -8))
  expect((await list()).late).toMatchObject({ 'FLOW-CONTACT': 2 })

  await undo(first)
  expect((await list()).items).toEqual([])
  expect(await listAway()).toEqual([])
})

test('guests are imported once, stay away after leaving, and are removed by undo', async () => {
  const guest = (name: string, area: string) => [name, memberBody().identityNumber, branch, '文澜街道党工委', area, `${year}年3月`]
  const file = [
    ['姓名', '身份证号', '接收党支部', '组织关系所在党组织', '流出地', '流入时间'],
    guest('周流入', '红河州蒙自市'),
    guest('吴流入', '浙江义乌'),
    guest('郑流入', '外地'),
  ]
  const listGuests = () =>
    testApp.inside((ctx) => ctx.query(sql<{ id: string }>`select id from cases.case where procedure = 'floating-in'`))
  const listHomes = async () => (await secretary.call(listFlows, { params, query: { side: 'IN' } })).items.map(({ fromCode }) => fromCode)
  const first = await load('floating-in', file)
  expect(summarise(first)).toEqual(['added arrivedOn', 'added arrivedOn', 'failed arrivedOn area'])
  expect((await listHomes()).toSorted()).toEqual(['330782', '532503'])
  const [{ id } = { id: '' }] = await listGuests()
  await takeStepAs({ who: secretary, at: testApp.node(branch) }, id, 'leave', { leftOn: today, conduct: '表现良好' })
  await testApp.catchUp()
  expect((await load('floating-in', file)).counts).toMatchObject({ added: 0, unchanged: 2 })
  expect((await undoFile(testApp, department, first.id)).outcomes).toContain('kept')
  expect([await listGuests(), await listHomes()]).toEqual([[{ id }], []])
})

test('a destination is read from full and short names, and is not guessed', async () => {
  const index = await loadAreaIndex()
  const expected = {
    浙江义乌: '330782',
    北京市朝阳区: '110105',
    红河州蒙自市: '532503',
    广西: '450000',
    东莞市长安镇: '441900',
    吉林市: '220200',
    朝阳区: undefined,
    中山路8号: undefined,
  }
  for (const [text, code] of Object.entries(expected))
    expect(findDestination(index, text, '430121')?.area.code.slice(0, 6), text).toBe(code)
})

test('a committee downloads the yearbooks of its branches in one job, with imported records marked', async () => {
  await goLive(`${year}-07-01`)
  await load('meetings', [
    ['党支部', '日期', '会议名称'],
    [branch, `${year}-03-05`, '三月主题党日'],
  ])
  const exportId = randomUUID()
  const { job } = await department.call(putYearbooksExport, {
    params: { organisationId: testApp.node('甲县委').id, exportId },
    query: { year },
    body: {},
  })
  await runQueuedJobs(testApp.app, 'papers.writeExport')
  expect((await department.call(listExports)).items).toMatchObject([{ state: 'READY', done: job?.total }])
  const files = [...readZip((await department.call(getExportFile, { params: { exportId } })) as Buffer)]
  expect(files).toHaveLength((job?.total ?? 0) + 1)
  const books = files.filter(([name]) => name.includes(branch)).map(([, content]) => readPdf(content).text)
  expect(books).toEqual([expect.stringMatching(/三月主题党日.*从台账导入/s)])
})
