/** Ledgers with a column for each month or quarter, from the file to 党费交至 and the monthly amount. */
import { expect, test } from 'vitest'
import type { RowProblem } from '#contract/administration/imports'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { allocatePayments } from './duesAmounts.ts'
import { duesFormat } from './duesFormat.ts'
import { findPaidUntil } from './duesLedger.ts'

type Rows = (string | number | Date)[][]

/** @param file the rows of a workbook with these merged ranges, or the text of a CSV file */
async function read(file: Rows | string, merges: string[] = [], member = {}) {
  const bytes = typeof file === 'string' ? Buffer.from(file) : await buildWorkbook({ Sheet1: { rows: file, merges } })
  const { rows, problems } = await checkFile(duesFormat, bytes, '台账', '2027-01-15')
  const warnings: RowProblem[] = []
  const months = { joinedIn: '2005-07', arrivedIn: '', thisMonth: '2027-01', ...member }
  return {
    rows: rows.flatMap(({ values, ledger = [], ledgerMonthly = null }) => {
      const periods = allocatePayments(ledger, ledgerMonthly, months, warnings)
      if ('severity' in periods) warnings.push(periods)
      return 'severity' in periods ? [] : [[findPaidUntil(periods, months, warnings), values.monthly]]
    }),
    errors: problems.filter(({ severity }) => severity === 'error').length,
    messages: [...problems, ...warnings].map(({ message }) => message.zh).join('\n'),
  }
}

const twelve = <Cell>(cell: (month: number) => Cell) => Array.from({ length: 12 }, (_, n) => cell(n + 1))
const numerals = '一 二 三 四 五 六 七 八 九 十 十一 十二'.split(' ')
const untilOctober = twelve((month) => (month <= 10 ? 5 : ''))
const title = ['2026年度党费收缴台账']

test.each<[string, (month: number) => string | number | Date]>([
  ['1月', (month) => `${month}月`],
  ['一月份', (month) => `${numerals[month - 1]}月份`],
  ['1月党费（元）', (month) => `${month}月党费（元）`],
  ['1', (month) => month],
  ['2026年1月', (month) => `2026年${month}月`],
  ['the number 2026.01', (month) => Number(`2026.${String(month).padStart(2, '0')}`)],
  ['a date', (month) => new Date(Date.UTC(2026, month - 1, 1))],
])('months headed like %s are read, without the totals and the repeated header', async (_name, heading) => {
  const header = ['序号', '姓名', ...twelve(heading), '合计']
  const rows = [
    title,
    header,
    [1, '张三', ...untilOctober, 50],
    header,
    [2, '李四', ...twelve(() => '√')],
    ['', '本页合计', ...untilOctober],
  ]
  expect(await read(rows)).toMatchObject({
    errors: 0,
    rows: [
      ['2026-10', 500],
      ['2026-12', null],
    ],
  })
})

test.each([
  '第一季度,第二季度,第三季度,第四季度',
  '一季度,二季度,三季度,四季度',
  '1-3月,4-6月,7-9月,10-12月',
  '一季度（1-3月）,二季度（4-6月）,三季度（7-9月）,四季度（10-12月）',
  'Q1,Q2,Q3,Q4',
])('quarters headed %s are divided into months', async (headings) => {
  expect(await read(`2026年党费台账\n姓名,${headings}\n张三,15,15,15,×`)).toMatchObject({ errors: 0, rows: [['2026-09', 500]] })
})

test('the year comes from the row above the months, merged or not', async () => {
  const rows = [
    ['序号', '姓名', '2026年', '', '2027年', '', '备注'],
    ['', '', '11月', '12月', '1月', '2月', ''],
    [1, '张三', 5, 5, 5, ''],
  ]
  const expected = { errors: 0, rows: [['2027-01', 500]] }
  expect(await read(rows, ['A1:A2', 'B1:B2', 'C1:D1', 'E1:F1', 'G1:G2'])).toMatchObject(expected)
  expect(await read(rows.join('\n'))).toMatchObject(expected)
  expect(await read('姓名,2027.01,2026.12\n张三,5,5')).toMatchObject(expected)
  expect(await read(',2026年,,2027年,\n姓名,11月,12月,1月,2月\n张三,5,5,5,')).toMatchObject(expected)
})

test('signatures, subtotals and amounts due are no payments, and a merged cell covers its months', async () => {
  const signed = [title, ['姓名', '1月', '', '2月', ''], ['', '金额', '签名', '金额', '签名'], ['张三', 5, '张三', 5, '张三']]
  expect(await read(signed, ['A2:A3', 'B2:C2', 'D2:E2'])).toMatchObject({ errors: 0, rows: [['2026-02', 500]] })
  const merged = [title, ['姓名', '1月', '2月', '3月', '一季度', '4月'], ['张三', 15, '', '', 15]]
  expect(await read(merged, ['B3:D3'])).toMatchObject({ errors: 0, rows: [['2026-03', 500]] })
  expect(await read('2026年\n姓名,每月党费,1月应交,2月应交\n张三,5,5,5')).toMatchObject({ rows: [[null, 500]] })
})

test('a first record with months in it is not taken for a header', async () => {
  expect((await read('姓名,身份证号,备注,党费交至,起始月份\n张三,,,2026.12,2027.01')).rows).toHaveLength(1)
})

test.each<[string, object, string | null, number | null, string]>([
  ['✓,是,已交,×', {}, '2026-03', null, ''],
  ['5,,5,5', {}, '2026-01', 500, '2026年2月没有交费记录，党费交至只算到此前，2026年3月至4月'],
  ['5,5,6,6', {}, '2026-04', 600, '最近一次（2026年4月）'],
  ['5,免,5,0', {}, '2026-03', 500, '2026年2月按无需交纳'],
  ['5,5,5,免', { thisMonth: '2026-04' }, '2026-03', 500, '党费减免'],
  [',,5,5', {}, '2025-12', 500, '2026年1月没有交费记录'],
  [',,5,5', { joinedIn: '2026-03' }, '2026-04', 500, ''],
  [',,5,5', { arrivedIn: '2026-02' }, '2026-04', 500, ''],
  ['/,/,5,5', {}, '2026-04', 500, '2026年1月至2月按无需交纳'],
  ['5,/,5,5', {}, '2026-01', 500, '2026年2月没有交费记录'],
  [',,,', {}, '2025-12', null, '本行没有交费记录'],
  [',,,', { thisMonth: '2025-12' }, null, null, ''],
  [',,,', { joinedIn: '2026-09' }, null, null, ''],
])('the cells %s of a member with %j are paid until %s', async (cells, member, paidUntil, monthly, message) => {
  expect(await read(`2026年党费\n姓名,1月,2月,3月,4月\n张三,${cells}`, [], member)).toMatchObject({
    rows: [[paidUntil, monthly]],
    messages: expect.stringContaining(message),
  })
})

test.each([
  ['姓名,1月,2月\n张三,5,5', '填写年度'],
  ['2025-2026年党费\n姓名,1月,2月\n张三,5,5', '填写年度'],
  ['2026年党费\n姓名,11月,12月,1月\n张三,5,5,5', '不连续'],
  ['2026年党费\n姓名,3月,6月\n张三,15,15', '不连续'],
  ['2026年党费\n姓名,1月,2月\n张三,5,转出', '无法识别2月的“转出”'],
  ['2062年党费\n姓名,1月,2月\n张三,5,5', '核对年份'],
])('the ledger %j fails with %s', async (file, message) => {
  expect(await read(file)).toMatchObject({ rows: [], messages: expect.stringContaining(message) })
})

test.each<[string, object, string, number | null]>([
  ['10,120', {}, '2026-12', 1000],
  ['10,,,30,,,30', {}, '2026-06', 1000],
  ['10,30,,,30', {}, '2026-06', 1000],
  ['10,,,30,,,30', { joinedIn: '2026-03' }, '2026-08', 1000],
  [',10,10,30', {}, '2026-05', 1000],
  [',10,10,,,30', {}, '2026-05', 1000],
  ['6,5,6,6', {}, '2026-03', 600],
  ['10,10,15', {}, '2026-02', 1000],
])('the monthly dues and amounts %s of a member with %j are paid until %s', async (cells, member, paidUntil, monthly) => {
  const file = `2026年党费\n姓名,每月党费,${twelve((month) => `${month}月`).join()}\n张三,${cells}`
  expect((await read(file, [], member)).rows).toEqual([[paidUntil, monthly]])
})

test.each([
  ['10,10,10,4', '2026年3月的金额少于'],
  ['10,2,2,2', '2026年1月的金额少于'],
  [',10,10,4', '2026年3月的金额少于'],
  [',10,10,1010', '2026年3月的金额像是一次交了几个月'],
  [',120', '无法确定每月党费'],
  [',,,30,,,30', '无法确定每月党费'],
])('the monthly dues and amounts %s fail with %s', async (cells, message) => {
  const file = `2026年党费\n姓名,每月党费,${twelve((month) => `${month}月`).join()}\n张三,${cells}`
  expect(await read(file)).toMatchObject({ rows: [], messages: expect.stringContaining(message) })
})

test('a short 实交 beside 应交 is no new rate, and the quarter of admission is paid from that month', async () => {
  const rows = [title, ['姓名', '一季度', '', '二季度', ''], ['', '应交', '实交', '应交', '实交'], ['张三', 30, 30, 30, 15]]
  expect(await read(rows, ['A2:A3', 'B2:C2', 'D2:E2'])).toMatchObject({ rows: [], messages: expect.stringContaining('4月至6月的金额少于') })
  const quarters = '2026年党费\n姓名,一季度,二季度,三季度,四季度\n张三,,20,30,30'
  expect((await read(quarters, [], { joinedIn: '2026-05' })).rows).toEqual([['2026-12', 1000]])
})

test.each([
  ['2027年党费应交明细表', null, ''],
  ['2027年度党费测算表', null, ''],
  ['2027年党费应交实交台账', '2027-12', '按已预交至 2027-12 导入'],
])('twelve amounts under the title %s pay until %s', async (name, paidUntil, warning) => {
  const { rows, errors, messages } = await read([[name], ['姓名', ...twelve((month) => `${month}月`)], ['张三', ...twelve(() => 10)]])
  expect({ rows, errors }).toEqual({ rows: [[paidUntil, 1000]], errors: 0 })
  expect(messages).toContain(warning)
})

test.each([
  '姓名,交纳类别,交纳基数（调整前）,交纳基数（调整后）',
  '姓名,交纳类别,交纳基数,调整后基数',
  '姓名,交纳类别,交纳基数,新基数',
  '姓名,交纳类别,调整前党费基数,调整后党费基数',
  '姓名,交纳类别,调整前月党费,调整后基数',
])('a sheet headed %s gives the new base', async (headings) => {
  const { rows } = await checkFile(duesFormat, Buffer.from(`${headings}\n张三,在职,2000,3200`), '调整表', '2027-01-15')
  expect(rows).toMatchObject([{ values: { base: 320_000, monthly: null } }])
})

test.each(['党组织关系转出时间', '转出年月日', '转出时间及去向', '何时转出', '迁出时间'])('a row with a %s fails', async (heading) => {
  expect(await read(`姓名,每月党费,${heading}\n张三,10,2025.04`)).toMatchObject({ errors: 1, messages: expect.stringContaining('已转出') })
})
