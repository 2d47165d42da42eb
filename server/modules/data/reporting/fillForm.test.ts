import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as contract from '#contract/data/reporting'
import type { BodyIn } from '#contract/operation'
import { readWorkbook } from '#modules/administration/imports'
import { setClock, sql, writeXlsx } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withFacts } from '../../../test/drivers/analytics.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { seedOffices } from '../../../test/fixtures/offices.ts'
import { buildWorkbook } from '../../../test/fixtures/workbook.ts'
import { cellAt, getSheet, loadWorkbook } from '../../../test/readers/workbook.ts'

const county = '532530'
const tree = [
  { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
  { name: '金平县委', kind: 'LOCAL_COMMITTEE', above: '省委', county },
  { name: '金水河镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '金平县委', county, areaCode: '532530102000' },
  { name: '铜厂乡党委', kind: 'GRASSROOTS_COMMITTEE', above: '金平县委', county, areaCode: '532530202000' },
  { name: '甲村党支部', kind: 'BRANCH', above: '铜厂乡党委', county, areaCode: '532530202201' },
  { name: '乙村党支部', kind: 'BRANCH', above: '金水河镇党委', county, areaCode: '532530102201' },
] as const
const duesInYuan = { '2024-06': 5, '2025-02': 900, '2025-05': 100, '2026-01': 2133.5, '2026-04': 112.5, '2026-05': 227 }
const [january, may] = [
  { from: '2026-01', until: '2026-01' },
  { from: '2026-05', until: '2026-05' },
]
const dues = { subject: 'dues', metric: 'paid', filters: [] }
let testApp: TestApp
let officer: Person

beforeAll(async () => {
  setClock(new Date('2026-07-20T10:00:00+08:00'))
  testApp = await createTestApp(tree)
  await seedOffices(testApp)
  officer = await testApp.signIn('ORG_DEPARTMENT', '金平县委')
  const [secretary, branch] = [await testApp.signIn('COMMITTEE_ADMIN', '铜厂乡党委'), testApp.node('甲村党支部')]
  await registerMembers(secretary, branch, 5, { branchSince: '2020-01-01' })
  for (const [month, yuan] of Object.entries(duesInYuan))
    await testApp.inside((ctx) =>
      ctx.query(sql`
        insert into dues.entry (county, id, organisation_id, path, organisation_name, kind, on_day, fen, member_id, account_id, by_name, content_hash)
        select county, gen_random_uuid(), organisation_id, path, '', 'DUES', ${`${month}-10`}, ${(yuan * 100) / 5}, id, id, '', '' from members.member`),
    )
  await registerMembers(secretary, branch, 2, { branchSince: '2026-05-01', gender: '2' })
})
afterAll(() => testApp.close())

const uploadBytes = (body: Buffer) =>
  officer.call(contract.uploadForm, { params: { formId: randomUUID() }, query: { name: '表.xlsx' }, body })

/** @param rows cells are separated by a bar, and formulas start with = */
async function upload(...rows: string[]) {
  const cells = rows.map((row) => row.split('|').map((text) => (text.startsWith('=') ? { formula: text.slice(1) } : text)))
  return uploadBytes(await buildWorkbook({ 表: cells }))
}
const save = ({ id: formId, title, level, columns, version }: contract.ReportForm, change: Partial<BodyIn<typeof contract.putForm>>) =>
  officer.call(contract.putForm, { params: { formId }, body: { title, level, columns, version, ...change } })
const changeColumns = (form: contract.ReportForm, change: Partial<contract.FormColumn>) =>
  save(form, { columns: form.columns.map((column, n) => (n === 0 ? column : { ...column, ...change })) })
const preview = ({ id: formId }: contract.ReportForm) =>
  withFacts<contract.FormPreview>(testApp.app, () => officer.ask(contract.previewForm, { params: { formId }, body: { period: may } }))

/** Returns the cells as Excel shows them. `figures` are those of 铜厂乡. */
async function fill({ id: formId }: contract.ReportForm, period = may) {
  const bytes = await withFacts<Buffer>(testApp.app, () => officer.ask(contract.fillForm, { params: { formId }, body: { period } }))
  const sheets = (await readWorkbook(bytes, '表.xlsx', { withShown: true })).sheets.map(({ rows }) =>
    rows.map(({ cells, shown }) => cells.map((text, n) => shown?.[n] ?? text).join('|')),
  )
  const [rows = []] = sheets
  return {
    bytes,
    rows,
    figures: rows
      .find((row) => row.includes('铜厂'))
      ?.split('|')
      .slice(1)
      .join('|'),
    notes: sheets.at(-1)?.join('\n'),
  }
}

test.each([
  [['|单位：万元', '乡镇|党费收入|党员数'], '0.21|5'],
  [['填报单位：万人村   金额单位：千元', '乡镇|党费收入|党员数'], '2.13|5'],
  [['单位：人、万元', '乡镇|党费收入|党员数'], '0.21|5'],
  [['乡镇|党费收入', '铜厂乡', '注：本表金额以万元为单位。'], '0.21'],
  [['单位：万元', '乡镇|党费收入（元）|党费收入/亿元|党员数（万人）'], '2,133.50|0.00002|0.001'],
  [['乡镇|党费收入（单位：万元）'], '0.21'],
  [['乡镇|党费收入|党员数', '|万元|人'], '0.21|5'],
  [['乡镇|党费收入', '|（万元）'], '0.21'],
])('figures are in the unit that the form names: %j', async (rows, expected) => {
  expect((await fill(await upload(...rows), january)).figures).toBe(expected)
})

test.each([
  [['乡镇|党费收入|', '|本月|本年累计'], '227.00|2,473.00'],
  [['|本月||上月|', '乡镇|党费|党员数|党费|党员数'], '227.00|7|112.50|5'],
  [['党费收缴情况月报表', '乡镇|本月|本年累计'], '227.00|2,473.00'],
  [['乡镇|本季度党费|1—4月党费|累计党费|历年累计党费|2025年2月党费|一季度党费'], '339.50|2,246.00|2,473.00|3,478.00|900.00|2,133.50'],
  [['乡镇|本月党费|上年同期|同比|本年累计|上年同期|同比增长（%）|同比增减额'], '227.00|100.00|127.0%|2,473.00|1,000.00|147.3|1,473.00'],
  [['乡镇|本月党员数|上月党员数|环比'], '7|5|40.0%'],
  [['填报单位|县委|填报时间', '乡镇|党员数|其中：女|占比|其中：男|党费千元'], '7|2||5|0.23'],
  [['乡镇|本月党费（千元）|本年累计'], '0.23|2.47'],
  [['乡镇|上年末党员数|本月末党员数|比上月增减|女党员占比（%）'], '5|7|2|28.6'],
  [['乡镇|本月党员数|其中：女|上月党员数|其中：女'], '7|2|5|0'],
  [['乡镇|发展党员数|其中女党员|少数民族'], '0|0|0'],
  [['乡镇|困难党员数|其中：女党员'], ''],
  [['乡镇|流动党员||', '|总数|女党员|正式党员'], '0|0'],
  [['乡镇|主题党日||', '|次数|人数|参会人次'], '0|0|0'],
  [['乡镇|党费收入||', '|一季度|二季度|合计'], '2,133.50|339.50|2,473.00'],
  [['乡镇|党费收入||', '|小计|3月|4月'], '112.50|0.00|112.50'],
  [['乡镇|党费收入||||||', '|1月|2月|小计|3月|4月|小计|合计'], '2,133.50|0.00|2,133.50|0.00|112.50|112.50|2,246.00'],
  [['乡镇|党费收入||', '|1月|4月|合计'], '2,133.50|112.50'],
  [['乡镇|党员数|性别||年龄结构|文化程度', '||男|女|18岁及以上|研究生'], '7|5|2|7|0'],
  [['乡镇|困难党员数|性别|', '||男|女'], ''],
  [['|2025年|2026年', '乡镇|党员数|党员数'], '5|7'],
  [['单位：万元', '乡镇|党费收入（元）|上年同期|党费收入上年同期'], '227.00|100.00|0.01'],
])('each column has its own period and conditions: %j', async (rows, expected) => {
  expect((await fill(await upload(...rows))).figures).toBe(expected)
})

test('a column that was bound by hand follows its heading, and stays empty if the heading cannot be followed', async () => {
  const form = await changeColumns(await upload('乡镇|本月|本年累计|其中：补交|本周|6月'), { kind: 'METRIC', binding: dues })
  const { figures, notes } = await fill(form)
  expect(figures).toBe('227.00|2,473.00')
  expect(notes).toMatch(/D 列.*未予填写[^]*E 列.*未予填写[^]*F 列.*未予填写/)
})

test('a row with a short name is filled, and no second row is added', async () => {
  const { rows } = await fill(await upload('乡镇|党员数', '金平县', '铜厂', '2. 金 水 河', '单位负责人  填表人'))
  expect(rows.slice(1)).toEqual(['金平县|7', '铜厂|7', '2. 金 水 河|0', '单位负责人  填表人'])
})

test.each(['乡镇', '所属党委'])('empty rows under a township take only its villages, and added rows name theirs: %s', async (heading) => {
  const file = await buildWorkbook({ 表: { rows: [[heading, '村', '党员数'], ['铜厂乡']], merges: ['A2:A4'] } })
  const { rows } = await preview(await uploadBytes(file))
  expect(rows.map(({ line, cells }) => `${line} ${cells.join()}`)).toEqual([
    '2 铜厂乡,甲村党支部,7',
    '5 金水河镇,乙村党支部,0',
    '6 ,合计,7',
  ])
})

test.each(['金水河镇', '金河镇', ''])('a village under another township gets a notice and no figure: %j', async (township) => {
  const { rows, notices } = await preview(await upload('乡镇|村|党员数', '金水河|乙村', `${township}|甲村`))
  expect(rows.map(({ cells }) => cells[2])).toEqual(['0', '', '7'])
  expect(notices).toMatchObject([{ line: 3, message: { zh: expect.stringContaining('铜厂乡') as string } }])
})

test.each([
  ['村（社区）|所属乡镇', 'UNIT,KEPT'],
  ['党支部名称|所在乡镇', 'UNIT,KEPT'],
  ['单位|所在乡镇', 'UNIT,KEPT'],
  ['村|所属党委', 'UNIT,KEPT'],
  ['乡镇|党组织名称', 'KEPT,UNIT'],
  ['序号|州|县|乡镇|村', 'SERIAL,KEPT,KEPT,KEPT,UNIT'],
])('the unit column is the finest level: %s', async (headings, kinds) => {
  expect((await upload(`${headings}|党员数`)).columns.map(({ kind }) => kind).join()).toBe(`${kinds},METRIC`)
})

test('a township to the right is a parent, and a form saved with it as the unit gets a notice', async () => {
  const form = await upload('村|所属乡镇|党员数', '甲村|铜厂乡')
  expect((await fill(form)).rows.slice(1)).toEqual(['甲村|铜厂乡|7', '乙村党支部|金水河镇|0', '合计||7'])
  const columns = form.columns.map((column, n): contract.FormColumn => (n < 2 ? { ...column, kind: n === 0 ? 'KEPT' : 'UNIT' } : column))
  expect((await fill(await save(form, { columns, level: 'township' }))).notes).toContain('不是“村”的数字')
})

test('only a total column that differs from the sum of its group gets a notice', async () => {
  const { notices } = await preview(await upload('乡镇|党员|||党组织||', '|合计|男|女|合计|党总支|党支部'))
  expect(notices).toMatchObject([{ column: 4, message: { zh: expect.stringContaining('F、G 列之和') as string } }])
})

test.each([
  ['|合计', '|合计', '总计'],
  ['铜厂乡合计', '金水河镇合计', '合计'],
  ['铜厂乡|合计', '金水河镇|合计', '合计'],
])('the last total is filled below the subtotals of townships: %s', async (first, second, last) => {
  const { rows, notices } = await preview(await upload('乡镇|村|党员数', '铜厂乡|甲村', first, '金水河镇|乙村', second, last))
  expect(rows.map(({ cells }) => cells[2])).toEqual(['7', '', '0', '', '7'])
  expect(JSON.stringify(notices)).toContain('第 3、5 行是小计')
})

test('the notice of an unknown unit suggests another level', async () => {
  expect((await fill(await upload('党组织名称|党员数', '甲村党支部'))).notes).toContain('统计到')
})

test('a total keeps its formula, and has its result', async () => {
  const { bytes } = await fill(await upload('乡镇|党员数', '铜厂乡', '合计：|=SUM(B2:B2)'))
  expect(cellAt(getSheet(await loadWorkbook(bytes)), 'B4')).toMatchObject({ formula: 'SUM(B2:B3)', formulaResult: 7 })
})

test('the units are told the unit of an amount that they are asked for', async () => {
  const { columns } = await upload('单位：万元', '乡镇|村集体经济收入|走访户数')
  expect(columns.map(({ kind, heading }) => `${kind} ${heading}`)).toEqual(['UNIT 乡镇', 'ASKED 村集体经济收入（万元）', 'ASKED 走访户数'])
})

test.each([['单位|党员数|单位|党员数'], ['序号|乡镇|党员数||序号|街道|党员数'], ['单位|党员数|单位|党费收入', '铜厂乡||金水河镇']])(
  'a form with tables side by side is refused: %s',
  async (...rows) => {
    await expect(upload(...rows)).rejects.toThrow('并排')
  },
)

test('a stored form with tables side by side stays empty', async () => {
  const form = await upload('名单|党员数|单位|女党员数')
  const rows = ['单位|党员数|单位|党员数', '金水河镇||铜厂乡']
  const workbook = await writeXlsx([{ name: '表', columns: [], rows: rows.map((row) => row.split('|')) }])
  await testApp.inside((ctx) => ctx.query(sql`update reporting.form set workbook = ${workbook} where id = ${form.id}`))
  expect(await fill(form)).toMatchObject({ rows, notes: expect.stringContaining('并排') as string })
  expect((await preview(form)).notices).toHaveLength(1)
})

describe('the preview', () => {
  test('names the filters of each column, and gives a shared age to the band that includes it', async () => {
    const { readings, notices } = await preview(await upload('乡镇|党员数|35岁及以下|35岁以上|60岁以下|60岁及以上|男党员数'))
    expect(JSON.stringify(readings)).toMatch(/35岁及以下.*36岁及以上.*59岁及以下.*60岁及以上.*男党员数/)
    expect(notices).toEqual([])
  })

  test.each(['35岁以下|35岁以上', '25-35岁|35-45岁'])('warns that %s count one age twice', async (bands) => {
    expect(JSON.stringify((await preview(await upload(`乡镇|党员数|${bands}`))).notices)).toContain('重复统计')
  })

  test('lists the notes that were not applied, but no units or signature fields', async () => {
    const above = ['附件1', '党员统计表', '填报单位（盖章）： 县委  单 位： 人、万元|填报日期：  年  月  日', '统计口径：农村']
    const below = ['注：党员数不含预备党员。', '2.金额以万元为单位，含补交。', '3.本表金额以万元为单位。', '填 表 人：|李明|联系电话：123']
    const { notices } = await preview(await upload(...above, '乡镇|党员数', ...below))
    expect(notices.map(({ message }) => message.zh)).toEqual(['农村', '不含预备', '含补交'].map((text) => expect.stringContaining(text)))
  })

  test('leaves a column with two possible units empty until one is chosen, and an older client keeps the choice', async () => {
    const form = await upload('单位：元、万元', '乡镇|党费收入', '铜厂乡', '金水河镇')
    expect(await preview(form)).toMatchObject({ notices: [{ column: 1 }], rows: [{ cells: ['铜厂乡', ''] }, {}, {}] })
    const chosen = await save(await changeColumns(form, { scale: 'THOUSAND', period: 'THIS_YEAR' }), { columns: form.columns, title: '新' })
    expect(await preview(chosen)).toMatchObject({ notices: [], rows: [{ cells: ['铜厂乡', '2.47'] }, {}, {}] })
    expect((await fill(await changeColumns(chosen, { scale: null }))).figures).toBe('')
  })

  test('lists a doubtful name, whose unit can be chosen', async () => {
    const form = await upload('乡镇|党员数', '铜厂村', '金水河镇')
    const { notices, rows, units } = await preview(form)
    expect([notices.map(({ line }) => line), rows.map(({ cells }) => cells.join())]).toEqual([[2], ['铜厂村,', '金水河镇,0', '合计,7']])
    await save(form, { rowUnits: [{ line: 2, unit: units.find(({ name }) => name === '铜厂乡党委')?.key ?? '' }] })
    expect([(await fill(form)).figures, (await preview(form)).notices]).toEqual(['7', []])
  })

  test('lists replaced entries, which can be kept, and a missing figure replaces none', async () => {
    const form = await upload('乡镇|党员数|参会率', '铜厂乡|9|95%')
    expect(await fill(form)).toMatchObject({ figures: '7|95%', notes: expect.stringContaining('9 → 7') as string })
    expect((await fill(await changeColumns(form, { keepsEntries: true }))).figures).toBe('9|95%')
  })

  test('lists the other sheets, each of which can become a form', async () => {
    const sheets = { 封面: ['项目', '内容'], 党员: ['乡镇', '党员数'], 党费: ['乡镇', '党费收入'] }
    const form = await uploadBytes(await writeXlsx(Object.entries(sheets).map(([name, row]) => ({ name, columns: [], rows: [row] }))))
    expect((await preview(form)).notices.map(({ sheet }) => sheet)).toEqual([undefined, '党费'])
    const input = (sheet: string) => ({ params: { formId: randomUUID() }, body: { sourceId: form.id, sheet } })
    expect((await officer.call(contract.copyFormSheet, input('党费'))).columns[1]?.binding).toEqual(dues)
    expect((await officer.refusal(contract.copyFormSheet, input('封面'))).status).toBe(400)
  })
})

test('a form for the year that has just ended is bound in January', async () => {
  setClock(new Date('2027-01-05T10:00:00+08:00'))
  officer = await testApp.signIn('ORG_DEPARTMENT', '金平县委')
  expect((await upload('乡镇|2026年党员数|2020年党员数')).columns.map(({ kind }) => kind)).toEqual(['UNIT', 'METRIC', 'ASKED'])
})
