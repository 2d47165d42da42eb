/** Tests the tables by unit of a county with two townships, whose rosters are imported in January 2026. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getMember, putMember, transferMember } from '#contract/directory/members'
import { putChange } from '#contract/directory/organisations'
import { countStatistics, getStatistics, getUnitTables, getUnitTablesWorkbook, listCounted } from '#contract/membership/statistics'
import type { BodyIn } from '#contract/operation'
import { changeMemberStatus, type Decision } from '#modules/directory/members'
import { runJobBatch, setClock, sql } from '#platform'
import { createTestApp, type Person, type TestApp, type TestOrganisation } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { importFile } from '../../../test/drivers/importFile.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { fetchUnitTables, lockYear } from '../../../test/drivers/statistics.ts'
import { smallTree } from '../../../test/harness/tree.ts'
import { getSheet, loadWorkbook } from '../../../test/readers/workbook.ts'
import { countJob } from './lock.ts'

const town = (name: string, ...branches: string[]): TestOrganisation[] => [
  { name, kind: 'GRASSROOTS_COMMITTEE', above: '甲县委', county: '532530' },
  ...branches.map((branch): TestOrganisation => ({ name: branch, kind: 'BRANCH', above: name, county: '532530' })),
]

let testApp: TestApp
let admin: Person
const members = new Map<string, { params: { organisationId: string; memberId: string }; body: BodyIn<typeof putMember> }>()

const paramsFor = (name: string, year = 2026) => ({ organisationId: testApp.node(name).id, year })
const idOf = (name: string) => members.get(name)?.params.memberId ?? ''
const read = (name: string, year = 2026) => fetchUnitTables(admin, testApp.node(name), year)
const runSql = (query: ReturnType<typeof sql>) => testApp.inside((ctx) => ctx.query(query))

async function addMember(branch: string, name: string, more: Partial<BodyIn<typeof putMember>> = {}): Promise<void> {
  const params = { organisationId: testApp.node(branch).id, memberId: randomUUID() }
  members.set(name, { params, body: memberBody({ name, branchSince: '2025-07-01', ...more }) })
  await admin.call(putMember, members.get(name) ?? expect.unreachable())
}
const decide = (name: string, kind: Decision['kind'], on: string) =>
  testApp.inside((ctx) => changeMemberStatus(ctx, testApp.app.services, '532530', idOf(name), { kind, on, paper: '' }))
const move = (name: string, to: string, since: string) =>
  admin.call(transferMember, {
    params: { organisationId: testApp.node('省委').id, memberId: idOf(name) },
    body: { branchId: testApp.node(to).id, since },
  })

async function listNames(reader: Person, name: string, cell: string, unitId?: string): Promise<string[]> {
  const { items } = await reader.call(listCounted, { params: paramsFor(name), query: { cell, ...(unitId && { unitId }) } })
  return items.map((item) => item.name).toSorted()
}

beforeAll(async () => {
  testApp = await createTestApp([...smallTree, ...town('东镇', '东一', '东二', '东三'), ...town('西镇', '西一')])
  setClock(new Date('2026-01-10T09:00:00+08:00'))
  const roster = [
    ['姓名', '身份证号', '入党日期', '转正日期', '工作岗位'],
    ['老农', memberBody({ name: '老农' }).identityNumber, '1978-12-17', '1979-12-17', '务农'],
    ['老师', memberBody({ name: '老师' }).identityNumber, '2012-11-08', '2013-11-08', '小学教师'],
  ]
  const importer = await testApp.signIn('COMMITTEE_ADMIN', '东镇')
  expect((await importFile(testApp, importer, { kind: 'roster', into: testApp.node('东一'), file: roster })).outcomes).toEqual([
    'added',
    'added',
  ])

  setClock(new Date('2027-01-10T09:00:00+08:00'))
  admin = await testApp.signIn('COMMITTEE_ADMIN', '省委')
  const probationary = { stage: 'PROBATIONARY', joinedOn: '2025-07-01', fullMemberOn: null } as const
  const activist = { stage: 'ACTIVIST', membership: 'NONE', joinedOn: null, fullMemberOn: null } as const
  await addMember('东一', '转正的', { ...probationary, bornOn: '1996-12-31', work: '电工' })
  await addMember('东一', '取消的', probationary)
  await addMember('东一', '补报转正的', probationary)
  await addMember('东二', '镇内转的', { bornOn: '1995-01-01' })
  await addMember('东二', '转西镇的', { work: '退休' })
  await addMember('东三', '随支部的')
  await addMember('西一', '去世的')
  await addMember('西一', '新党员', { ...activist, gender: '2', ethnicity: '16', education: '21', bornOn: '2000-05-05', work: '学生' })
  await addMember('西一', '入党后转走的', { ...activist, bornOn: '1990-05-05', work: '务农' })
  await addMember('西一', '补录的', { gender: '2', branchSince: '2026-04-01' })
  await decide('转正的', 'MADE_FULL', '2026-07-01')
  await decide('取消的', 'DISQUALIFIED', '2026-03-01')
  await decide('去世的', 'DIED', '2026-05-01')
  for (const name of ['新党员', '入党后转走的']) await decide(name, 'ADMITTED', '2026-06-01')
  await move('镇内转的', '东一', '2026-02-01')
  await move('转西镇的', '西一', '2026-02-01')
  await move('入党后转走的', '丙村党支部', '2026-10-01')
  const params = { organisationId: testApp.node('东三').id, changeId: randomUUID() }
  const change = { kind: 'MOVE', newParentId: testApp.node('西镇').id } as const
  await withApproval(await testApp.signIn('ORG_DEPARTMENT', '省委'), () =>
    admin.call(putChange, {
      params,
      body: { documentNo: '甲组〔2026〕1号', decidedOn: '2026-09-01', effectiveOn: '2026-09-01', change },
    }),
  )
  await testApp.catchUp()
  await runSql(sql`update organisations.organisation set sector = case when id = ${testApp.node('东三').id} then 'SCHOOL' else 'RURAL' end`)
})
afterAll(() => testApp.close())

test('each township has its changes, its members by grouping, its admissions and its probations, and all checks pass', async () => {
  const { tables, failed, unknown } = await read('甲县委')
  expect(tables['balance']).toEqual({
    东镇: { 上年末党员: 8, 本年减少合计: 3, 出党: 1, 表内单位间转出: 2, 本年末党员: 5 },
    西镇: {
      上年末党员: 1,
      '登记入册（期初数）': 1,
      本年增加合计: 4,
      发展党员: 2,
      表内单位间转入: 2,
      本年减少合计: 2,
      去世: 1,
      转出: 1,
      本年末党员: 4,
    },
    合计: expect.objectContaining({ 上年末党员: 9, 本年末党员: 9 }),
  })
  expect(tables['members.age']?.['东镇']).toMatchObject({ 总数: 5, '30岁及以下': 1, '31至35岁': 1 })
  expect(tables['members.occupation']?.['东镇']).toEqual({ 总数: 5, 农牧渔民: 1, 专业技术人员: 1, 工人: 1, 未填写: 2 })
  expect(tables['members.education']?.['西镇']).toEqual({ 总数: 4, 大学本科: 1, 普通高中: 3 })
  expect(tables['members.sector']?.['西镇']).toEqual({ 总数: 4, 农村: 3, 学校: 1 })
  expect(tables['members.era']?.['东镇']).toEqual({
    总数: 5,
    新中国成立后至十一届三中全会前: 1,
    十一届三中全会后至十八大前: 1,
    十八大以来: 3,
  })
  expect(tables['admitted.basics']?.['西镇']).toEqual({ 总数: 2, 男: 1, 女: 1, 汉族: 1, 少数民族: 1 })
  expect(tables['admitted.age']?.['西镇']).toEqual({ 总数: 2, '30岁及以下': 1, '36至40岁': 1 })
  expect(tables['probation']).toMatchObject({
    东镇: { 上年末预备党员: 3, 转为正式党员: 1, 取消预备党员资格: 1, 本年末预备党员: 1 },
    西镇: { 发展党员: 2, 转出及其他减少: 1, 本年末预备党员: 1 },
  })
  expect([failed, unknown]).toEqual([[], []])
})

test('an imported roster is an opening balance, and no table shows it as growth', async () => {
  const { figures } = await admin.call(getStatistics, { params: paramsFor('西镇', 2026) })
  expect(figures?.sentence.zh).toMatch(/^党员4人，比期初增加2人：.*。登记入册的1人计入期初数。$/)
  const growth = Object.fromEntries(figures?.tables.flatMap(({ rows }) => rows.map((row) => [row.cell, row.growth])) ?? [])
  expect(growth).toMatchObject({ members: 2, 'gender.1': 1, 'gender.2': 1 })

  const first = (await admin.call(getStatistics, { params: paramsFor('东二', 2025) })).figures
  expect(first).toMatchObject({ opening: 2, sentence: { zh: '党员2人，与期初相同。登记入册的2人计入期初数。' } })
  expect(first?.tables.flatMap(({ rows }) => rows).filter((row) => row.growth)).toEqual([])
  // The three probationary members joined in that year.
  expect((await read('东镇', 2025)).tables['balance']?.['东一']).toEqual({
    '登记入册（期初数）': 2,
    本年增加合计: 3,
    发展党员: 3,
    本年末党员: 5,
  })
})

test('every cell of a row lists as many names as it counts, and only within the reader’s organisation', async () => {
  const { tables } = await admin.call(getUnitTables, { params: paramsFor('甲县委') })
  const unitId = testApp.node('西镇').id
  for (const { columns, rows } of tables?.filter(({ key }) => /balance|probation|occupation/.test(key)) ?? [])
    for (const [n, count] of rows.find((row) => row.unitId === unitId)?.counts.entries() ?? [])
      if (count) expect(await listNames(admin, '甲县委', columns[n]?.cell ?? '', unitId), columns[n]?.cell).toHaveLength(count)
  expect(await listNames(admin, '甲县委', 'table.admitted.all')).toEqual(['入党后转走的', '新党员'].toSorted())

  const east = await testApp.signIn('COMMITTEE_ADMIN', '东镇')
  expect(await listNames(east, '东镇', 'table.balance.BRANCH_OUT', testApp.node('东三').id)).toEqual(['随支部的'])
  expect(await listNames(east, '东镇', 'table.members.all', unitId)).toEqual([])
  expect((await east.refusal(getUnitTables, { params: paramsFor('西镇') })).status).toBe(404)
  expect(await east.refusal(listCounted, { params: paramsFor('东镇'), query: { cell: 'members', unitId } })).toMatchObject({
    code: 'INVALID',
  })
})

test('a member who left without a recorded change fails the checks of their unit, which name them', async () => {
  const endAffiliation = (day: string | null) =>
    runSql(sql`update members.affiliation set valid_to = ${day} where member_id = ${idOf('补报转正的')}`)
  await endAffiliation('2026-03-01')
  const { failed } = await read('甲县委')
  expect(failed).toMatchObject([
    { key: 'balance', differences: [{ name: '东镇', expected: 5, actual: 4 }] },
    { key: 'probation', differences: [{ name: '东镇', expected: 1, actual: 0 }] },
  ])
  for (const { cell } of failed) expect(await listNames(admin, '甲县委', cell ?? '', testApp.node('东镇').id)).toEqual(['补报转正的'])
  await endAffiliation(null)
})

test('the workbook has a cover, a sheet for each table, and the checks', async () => {
  const file = await admin.call(getUnitTablesWorkbook, { params: paramsFor('甲县委') })
  const workbook = await loadWorkbook(file)
  const names = workbook.sheets.map(({ name }) => name)
  expect([names.length, names[0], names.at(-1)]).toEqual([14, '封面', '表间校核'])
  expect(getSheet(workbook, '表7 党员入党时间').rows.slice(1, 3)).toMatchObject([
    { 0: '合计', 1: 9 },
    { 0: '东镇', 1: 5, 2: 0, 3: 1, 4: 1, 5: 3 },
  ])
})

test('locked tables do not change, and a late 转正 counts in the next year', async () => {
  const before = await read('甲县委')
  await lockYear(admin, testApp.node('甲县委'), 2026)
  const { params, body } = members.get('补录的') ?? expect.unreachable()
  await admin.call(putMember, { params, body: { ...body, work: '公务员', version: (await admin.call(getMember, { params })).version } })
  await runSql(sql`update organisations.organisation set sector = 'OTHER'`)
  await runSql(sql`update members.member set work = '司机' where id = ${idOf('入党后转走的')}`)
  await decide('补报转正的', 'MADE_FULL', '2026-07-01')
  expect(await read('甲县委')).toEqual(before)
  const next = await read('甲县委', 2027)
  expect([next.tables['probation']?.['东镇'], next.failed]).toEqual([{ 上年末预备党员: 1, 转为正式党员: 1 }, []])
})

test('a job counts a province with the same tables, also when an earlier release has counted only its summary', async () => {
  const params = paramsFor('省委')
  const direct = await read('省委')
  const grow = (by: number) => runSql(sql`update members.tally set all_members = all_members + ${by} where county = '530602'`)
  async function count(): Promise<void> {
    expect(await admin.call(getUnitTables, { params })).toMatchObject({ tables: null, counting: { total: 0 } })
    const { counting } = await admin.call(countStatistics, { params, body: {} })
    for (let n = 0; n < (counting?.total ?? 0); n += 1) await runJobBatch(testApp.app.jobsPool, countJob, params)
    expect(await read('省委')).toEqual(direct)
  }
  await grow(60_000)
  await count()
  expect(await listNames(admin, '省委', 'table.balance.UNIT_IN')).toEqual(['入党后转走的'])
  await lockYear(admin, testApp.node('省委'), 2026)
  const locking = (await admin.call(getStatistics, { params })).counting
  for (let n = 0; n < (locking?.total ?? 0); n += 1) await runJobBatch(testApp.app.jobsPool, countJob, params)
  await runSql(sql`update statistics.count set unit_parts = null`)
  await count()
  await grow(-60_000)
})

test('a year that an earlier release locked keeps its report, and shows what it did not store as unknown', async () => {
  const { figures } = await admin.call(getStatistics, { params: paramsFor('西镇') })
  const west = ['西镇', '西一', '东三'].map((name) => testApp.node(name).id)
  await runSql(sql`
    with leavers as (delete from statistics.person where organisation_id = any(${west}::uuid[]) and stage = 'LEFT'),
    tree as (update statistics.closed set sector = null where organisation_id = any(${west}::uuid[]))
    update statistics.person set occupation = null, joined_on = null, full_member_on = null
    where organisation_id = any(${west}::uuid[]) and stage <> 'LEFT'`)
  expect((await admin.call(getStatistics, { params: paramsFor('西镇') })).figures).toMatchObject({
    fingerprint: figures?.fingerprint,
    sentence: { zh: expect.stringContaining('比上年末增加3人：登记入册1人') },
  })
  const { tables, failed, unknown } = await read('甲县委')
  for (const key of ['members.occupation', 'members.sector', 'members.era', 'admitted.age'])
    for (const row of ['西镇', '合计']) expect(new Set(Object.values(tables[key]?.[row] ?? {}).slice(1)), key).toEqual(new Set([null]))
  expect(tables['members.occupation']?.['东镇']).toMatchObject({ 农牧渔民: 1 })
  expect(tables['members.education']?.['西镇']).toEqual({ 总数: 4, 大学本科: 1, 普通高中: 3 })
  expect(tables['probation']?.['西镇']).toMatchObject({ 发展党员: 2, 转为正式党员: null, 本年末预备党员: 1 })
  expect([failed, unknown]).toEqual([[], ['probation', 'members', 'admitted']])
  expect((await read('甲县委', 2027)).unknown).toEqual([])
})
