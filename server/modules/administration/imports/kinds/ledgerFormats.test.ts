/** Headings, titles and neighbouring columns that change the meaning of a cell. */
import { expect, test } from 'vitest'
import { buildWorkbook } from '../../../../test/drivers/importFile.ts'
import type { ImportFormat } from '../definition.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { areasFormat } from './areasFormat.ts'
import { duesFormat } from './duesFormat.ts'
import { meetingsFormat } from './meetingsFormat.ts'
import { studyHoursFormat } from './studyHoursFormat.ts'

type Cells = Record<string, string | number>
/** Title, cells by heading, the value or null for a failed row, and a part of a message. */
type Case = [string, Cells, object | null, string]

async function readRow<Value>(format: ImportFormat<Value>, title: string, cells: Cells) {
  const file = await buildWorkbook([...title.split('\n').map((line) => [line]), Object.keys(cells), Object.values(cells)])
  const { rows, problems } = await checkFile(format, file, '台账.xlsx', '2026-07-20')
  return { value: rows[0] ?? null, messages: problems.map(({ message }) => message.zh).join('\n') }
}

test.each<Case>([
  ['党费', { '党费标准（元/年）': 12 }, { monthly: 100 }, '折算'],
  ['党费', { '应交党费（元/季）': '15元' }, { monthly: 500 }, '折算'],
  ['单位：元/半年', { 应交党费: 12 }, { monthly: 200 }, '折算'],
  ['党费', { '党费标准（元/年）': 10 }, null, '平均'],
  ['党费', { '党费标准（2026年）': 12 }, { monthly: 1200 }, '按每月金额导入'],
  ['2026年第二季度党费收缴表', { 应交党费: 15 }, null, '每月金额还是合计'],
  ['2026年度党费收缴表', { 应交党费: 60 }, null, '每月金额还是合计'],
  ['党费', { '应交党费（1-6月）': 30 }, null, '每月金额还是合计'],
  ['2026年第二季度党费收缴表', { 月应交: 5, 应交党费: 15, 交纳基数: 1000 }, { monthly: 500, base: 100_000 }, ''],
  ['党费', { '交纳基数（万元/年）': 3.9 }, { base: 325_000 }, '折算'],
  ['党费', { '交纳基数（万元）': 0.325 }, { base: 325_000 }, ''],
  ['党费', { 每月党费: 14.365 }, { monthly: 1437 }, '四舍五入'],
  ['党费', { 每月党费: 'n/a', 交纳基数: 3250 }, { monthly: null }, '交纳类别'],
  ['2025年党费台账', { 党费交至: '6月' }, { paidUntil: '2025-06' }, '未写年份'],
  ['2025年党费台账', { 党费交至: '全年' }, { paidUntil: '2025-12' }, '未写年份'],
  ['党费', { 党费交至: '全年' }, { paidUntil: '2026-12' }, '未写年份'],
  ['党费', { 党费交至: 2026.1 }, null, '1月和10月'],
])('dues titled %j with %j give %j', async (title, cells, values, message) => {
  const result = await readRow(duesFormat, title, { 姓名: '张三', ...cells })
  expect(result).toMatchObject({ value: values && { values }, messages: expect.stringContaining(message) })
})

test.each<Case>([
  ['2025年度党员学时统计表\n填表日期：2026年1月5日', { 学时: 40 }, { period: '2025' }, '按“2025”导入'],
  ['2024-2025年学时统计表', { 学时: 40 }, null, '4位年份'],
  ['统计表', { 集中学习: 12, 网络学习: 20, 合计学时: 32 }, { hours: 12 }, ''],
  ['统计表', { 合计学时: 32, 其中网络学习: 20 }, null, '不计入'],
  ['网络学习统计表', { 学时: 20 }, null, '不计入'],
  ['统计表', { '学时（分钟）': 90 }, null, '折算'],
  ['统计表', { '培训学时（天）': 3 }, null, '折算'],
  ['统计表', { '学时（每学时45分钟）': 100 / 45 }, { hours: 2.22 }, ''],
  ['统计表', { 学时: 24, 学习日期: '2026年3月2日-4日' }, { period: '2026-03-04' }, ''],
  ['统计表', { 学时: 24, 学习日期: '2026年3月30日至4月2日' }, { period: '2026-04-02' }, ''],
  ['统计表', { 学时: 24, 学习日期: '2026年3月30日-2日' }, null, '无法识别日期'],
])('study hours titled %j with %j give %j', async (title, cells, value, message) => {
  const result = await readRow(studyHoursFormat, title, { 姓名: '张三', ...cells })
  expect(result).toMatchObject({ value, messages: expect.stringContaining(message) })
})

test.each<Case>([
  ['2025年三会一课台账', { 日期: '3月5日' }, { heldOn: '2025-03-05' }, '按“2025”导入'],
  ['2025年三会一课台账', { 日期: '2026-03-05' }, { heldOn: '2026-03-05' }, '不在2025年'],
  ['台账', { 日期: '2026-03-05', 实到人数: '5.0' }, { present: 5 }, ''],
])('meetings titled %j with %j give %j', async (title, cells, value, message) => {
  const result = await readRow(meetingsFormat, title, { 会议类型: '党课', ...cells })
  expect(result).toMatchObject({ value, messages: expect.stringContaining(message) })
})

test.each([
  ['[32m新民村[0m', false],
  ['<b>新民村</b>', false],
  ['新?村', false],
  ['五·七农场（A区）1社区', true],
])('the area name %s is valid: %s', async (name, isValid) => {
  const { value } = await readRow(areasFormat, '区划', { 代码: '532530101201', 名称: name })
  expect(value !== null).toBe(isValid)
})
