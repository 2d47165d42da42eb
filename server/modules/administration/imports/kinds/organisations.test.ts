/** A county loads its organisations from an untidy list, corrects the list, and takes it back. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putAreas } from '#modules/directory/areas'
import { listDuties } from '#contract/party-life/duties'
import { getOrganisation, putGoLiveDay, searchOrganisations } from '#contract/directory/organisations'
import { listHappenings } from '#contract/portal/overview'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { findNode } from '#modules/directory/organisations'
import { sql } from '#platform'
import { dayOf } from '#rules'
import { importFile, type ImportWithRows, previewFile, undoFile } from '../../../../test/drivers/importFile.ts'

let testApp: TestApp
let department: Person

beforeAll(async () => {
  testApp = await createTestApp([{ name: '金平县委', kind: 'LOCAL_COMMITTEE', above: null, county: '532530' }])
  await testApp.inside((ctx) => putAreas(ctx, ['532530']))
  department = await testApp.signIn('ORG_DEPARTMENT', '金平县委')
  await department.call(putGoLiveDay, { params: { organisationId: top().id }, body: { day: dayOf(new Date()) } })
})
afterAll(() => testApp.close())

const top = () => testApp.node('金平县委')
const input = (file: string[][]) => ({ kind: 'organisations' as const, into: top(), file })
const load = (file: string[][]) => importFile(testApp, department, input(file))
const read = (organisationId: string) => department.call(getOrganisation, { params: { organisationId }, query: {} })
const errors = ({ rows }: ImportWithRows) => rows.map(({ problems }) => problems.find(({ severity }) => severity === 'error')?.message.zh)

async function find(shortName: string) {
  const { items } = await department.call(searchOrganisations, { query: { q: shortName } })
  return read(items.find((item) => item.shortName === shortName)?.id ?? '')
}

/** Everything that is stored or computed about organisations other than the top. */
const traces = () =>
  testApp.inside((ctx) =>
    ctx.query(sql`
      select 'organisation' as what from organisations.organisation where id <> ${top().id}
      union all select 'duty' from duties.duty union all select 'outlook' from duties.outlook
      union all select 'place' from overview.place where organisation_id <> ${top().id}
      union all select 'own' from overview.own where numbers <> '{}' union all select 'sum' from overview.rollup where value <> 0`),
  )

const list = [
  ['组织名称', '上级组织', '成立时间', '换届时间', '届满时间', '联系方式'],
  ['第一党支部', '金水河镇党委/新寨村党总支', '', '', '', ''],
  ['中共金平县金水河镇南科村支部委员会', '金水河镇党委', '1952年3月', '2015-01-20', '', '0873-5221234'],
  ['新寨村党总支', '中共金水河镇委员会', '1985', '', '', ''],
  ['新寨村党总支', '勐拉镇党委', '不详', '', '', ''],
  ['中共金平苗族瑶族傣族自治县金水河镇委员会', '金平县委', '1988.6.1', '', '2099年6月', ''],
  ['勐拉镇党委', '', '', '', '', ''],
  ['中共金平苗族瑶族傣族自治县委员会', '红河州委', '1950-01-27', '', '', ''],
]
let first: ImportWithRows

test('the preview shows inferred kinds, sectors and areas, and stores nothing', async () => {
  const preview = await previewFile(testApp, department, input(list))
  expect(errors(preview)).toEqual(Array.from({ length: 7 }))
  expect(preview.rows[1]?.display).toMatchObject({
    shortName: '南科村党支部',
    superior: '金水河镇党委',
    kind: '党支部',
    sector: '农村',
    area: '金平县/金水河镇/南科村',
    establishedOn: '1952-03',
    termEndOn: '2020-01-20',
  })
  expect(await traces()).toEqual([])
})

test('rows in any order become a tree with their own areas, past dates and terms', async () => {
  first = await load(list)
  expect(first.outcomes).toEqual(['added', 'added', 'added', 'added', 'added', 'added', 'changed'])
  expect(await read(top().id)).toMatchObject({ children: 2, below: 6, establishedOn: '1950-01-27' })
  expect(await find('金水河镇党委')).toMatchObject({ kind: 'GRASSROOTS_COMMITTEE', sector: 'GOV', areaCode: '532530102000' })
  expect(await find('南科村党支部')).toMatchObject({
    nameFull: '中共金平县金水河镇南科村支部委员会',
    establishedOn: '1952-03-01',
    establishedPrecision: 'MONTH',
    particulars: { contactPhone: '0873-5221234' },
    term: { startOn: '2015-01-20', nominalEndOn: '2020-01-20' },
  })
  const branch = await find('第一党支部')
  expect(branch.trail.map(({ name }) => name)).toEqual(['金平县委', '金水河镇党委', '新寨村党总支'])
  expect(branch).toMatchObject({ establishedPrecision: 'UNKNOWN', sector: 'RURAL' })
})

test('imported organisations have missed nothing, an expired term is due, and no founding is announced', async () => {
  await testApp.catchUp()
  const params = { organisationId: (await find('南科村党支部')).id }
  const { items } = await department.call(listDuties, { params, query: { limit: 200 } })
  expect(items.filter(({ state, periodEnd }) => state === 'MISSED' || periodEnd < dayOf(new Date()))).toEqual([])
  expect(items.find(({ ruleId }) => ruleId === 'ORG-TERM-REMIND')?.state).toBe('DUE_SOON')
  expect((await department.call(listHappenings, { params: { organisationId: top().id }, query: {} })).items).toEqual([])
})

test('a year alone does not replace a stored founding month', async () => {
  const again = await load([
    ['党组织名称', '上级党组织', '成立日期'],
    ['南科村党支部', '金水河镇党委', '1952年'],
  ])
  expect(again.rows).toMatchObject([{ outcome: 'unchanged', display: { establishedOn: '1952-03' } }])
})

test('the same rows again change nothing, also in another order', async () => {
  const again = await load([...list.slice(0, 1), ...list.slice(1).toReversed()])
  expect(again.outcomes).toEqual(Array.from({ length: 7 }, () => 'unchanged'))
})

test('a changed area or particular is updated, and undo restores it', async () => {
  const before = await find('南科村党支部')
  const changed = await load([
    ['名称', '上级党组织', '行政区划', '地址'],
    ['南科村党支部', '金水河镇党委', '金水河村', '口岸路1号'],
  ])
  expect(changed.outcomes).toEqual(['changed'])
  const after = await read(before.id)
  expect(after.areaCode).not.toBe(before.areaCode)
  expect(after.particulars).toEqual({ ...before.particulars, postalAddress: '口岸路1号' })
  expect((await undoFile(testApp, department, changed.id)).outcomes).toEqual(['undone'])
  expect(await read(before.id)).toMatchObject({ areaCode: before.areaCode, particulars: before.particulars })
})

test.each([
  ['an ambiguous superior', [['第二党支部', '新寨村党总支']], '有2个党组织名为'],
  ['an unknown superior', [['第二党支部', '无名镇党委']], '没有找到“无名镇党委”'],
  ['a committee under a branch', [['某公司党委', '南科村党支部']], '不能设在'],
  ['its own superior', [['某公司党委', '某公司党委']], '循环'],
  [
    'a cycle',
    [
      ['甲公司党委', '乙公司党委'],
      ['乙公司党委', '甲公司党委'],
    ],
    '循环',
  ],
  [
    'a second row for one organisation',
    [
      ['某局党支部', '金平县委'],
      ['中共某局支部委员会', ''],
    ],
    '在本表中重复',
  ],
  ['a name that shows no kind', [['某单位', '']], '组织类别'],
  ['an area outside the county', [['某局党支部', '', '530102']], '没有找到“530102”'],
  ['a founding date in the future', [['某局党支部', '', '', '2150-01-01']], '晚于'],
])('a row with %s fails with the reason', async (_, rows, reason) => {
  const preview = await previewFile(testApp, department, input([['名称', '上级党组织', '行政区划', '成立日期'], ...rows]))
  expect(errors(preview).at(-1)).toContain(reason)
})

test('undo leaves no trace, and the same file can be imported again', async () => {
  await testApp.catchUp()
  expect((await undoFile(testApp, department, first.id)).outcomes).toEqual(Array.from({ length: 7 }, () => 'undone'))
  await testApp.catchUp()
  expect(await traces()).toEqual([])
  expect(await read(top().id)).toMatchObject({ children: 0, below: 0, establishedOn: '2010-07-01' })
  first = await load(list)
  expect(first.outcomes.filter((outcome) => outcome === 'added')).toHaveLength(6)
})

test('undo keeps an organisation that has members, and its superiors', async () => {
  const { id } = await find('南科村党支部')
  await testApp.addMembers((await testApp.inside((ctx) => findNode(ctx, id))) ?? '', 1)
  const { outcomes } = await undoFile(testApp, department, first.id)
  expect(outcomes).toEqual(['undone', 'kept', 'undone', 'undone', 'kept', 'undone', 'undone'])
  expect(await read(top().id)).toMatchObject({ children: 1, below: 2 })
})

test('organisations whose roster was undone can be undone too', async () => {
  const organisations = await load([
    ['名称', '上级党组织'],
    ['某校党支部', '金平县委'],
  ])
  const file = [
    ['姓名', '身份证号', '性别', '民族', '出生日期', '入党日期', '转正日期', '学历', '所在党支部'],
    ['李阿普', '532530198001010014', '男', '汉族', '1980-01-01', '2005-07-01', '2006-07-01', '大专', '某校党支部'],
  ]
  const roster = await importFile(testApp, department, { kind: 'roster', into: top(), file })
  expect(errors(roster)).toEqual([undefined])
  await testApp.catchUp()
  await undoFile(testApp, department, roster.id)
  expect((await undoFile(testApp, department, organisations.id)).outcomes).toEqual(['undone'])
})
