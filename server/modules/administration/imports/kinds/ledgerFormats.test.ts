/** Headings, titles and neighbouring columns that change the meaning of a cell. */
import { expect, test } from 'vitest'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import type { ImportFormat } from '../definition.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { areasFormat } from './areasFormat.ts'
import { candidatesFormat } from './candidatesFormat.ts'
import { duesFormat } from './duesFormat.ts'
import { floatingFormat } from './floatingFormat.ts'
import { floatingInFormat } from './floatingInFormat.ts'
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
  ['党费', { 党费交至: '3月' }, null, '填写年度'],
  ['2026年党费收缴表', { 月交纳标准: 5, 党费交至: 2025.04 }, { monthly: 500, paidUntil: '2025-04' }, ''],
  ['党费', { 党费交至: 2026.1 }, null, '1月和10月'],
  ['2026年党费', { 每月党费: '2角', 已交至: 6, 月工资基数: 40 }, { monthly: 20, paidUntil: '2026-06', base: 4000 }, ''],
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
  ['2025年度学时统计（2026年1月填报）', { 学时: 8 }, { period: '2025', title: '' }, ''],
  ['2026年上半年学时', { 学时: 8 }, { period: '2026', title: '合计（1-6月）' }, ''],
  ['2026年前三季度学时', { 学时: 8 }, { title: '合计（1-9月）' }, ''],
  ['2026年三月份学时', { 学时: 8 }, { title: '合计（3月）' }, ''],
  ['2026年学时（截至6月）', { 学时: 8 }, { title: '' }, ''],
  ['2026年1-12月学时', { 学时: 8 }, { title: '' }, ''],
  ['2026年上半年学时', { 学时: 8, 日期: '3月2日' }, { period: '2026-03-02', title: '' }, ''],
])('study hours titled %j with %j give %j', async (title, cells, value, message) => {
  const result = await readRow(studyHoursFormat, title, { 姓名: '张三', ...cells })
  expect(result).toMatchObject({ value, messages: expect.stringContaining(message) })
})

test.each<Case>([
  ['2025年三会一课台账', { 日期: '3月5日' }, { heldOn: '2025-03-05' }, '按“2025”导入'],
  ['2025年三会一课台账', { 日期: '2026-03-05' }, { heldOn: '2026-03-05' }, '不在2025年'],
  ['台账', { 日期: '2026-03-05', 实到人数: '5.0' }, { present: 5 }, ''],
  ['2026年上半年党支部会议台账', { 实际召开时间: '3月9日' }, { heldOn: '2026-03-09', branch: '' }, ''],
  ['台账', { 日期: '3月5日', 备注: '因故未召开' }, null, '实际召开'],
  ['台账', { 日期: '3月5日', 备注: '延期至6月2日' }, null, '实际召开'],
  ['台账', { 日期: '3月5日', 备注: '讨论延期转正' }, {}, '请核对本行'],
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

const person = { 姓名: '张三', 身份证号: '610722199501012407' }

test.each<Case>([
  ['入党积极分子名册', {}, null, '请填写确定积极分子日期'],
  [
    '入党积极分子名册',
    { 确定时间: '2025.3.5', 培养联系人1: '李四', 培养联系人2: '王五' },
    { stage: 'ACTIVIST', dates: { activistOn: '2025-03-05' }, mentors: ['李四', '王五'] },
    '',
  ],
  ['申请人名册', { 确定积极分子日期: '2025.3.5' }, { stage: 'ACTIVIST' }, ''],
  ['申请人名册', { 申请日期: 2025.04 }, { dates: { appliedOn: '2025-04-30' } }, '只有年月'],
  ['申请人名册', { 申请日期: 2025.04, 谈话日期: '2025.4.10' }, { dates: { appliedOn: '2025-04-10' } }, '只有年月'],
  ['申请人名册', { 申请日期: 2025.04, 谈话日期: 2025.1 }, { dates: { talkedOn: '2025-10-31' } }, '按10月导入'],
  ['申请人名册', { 申请日期: 2025.4, 谈话日期: 2025.1 }, null, '1月和10月'],
  ['申请人名册', { 申请日期: '2026年7月' }, { dates: { appliedOn: '2026-07-20' } }, '只有年月'],
  ['申请人名册', { 转出时间: 2026.03 }, null, '已转出'],
  ['拟确定积极分子名单', {}, { stage: 'APPLICANT' }, ''],
  ['积极分子和发展对象名册', { 确定时间: '2025.3.5' }, null, '哪个阶段'],
])('candidates titled %j with %j give %j', async (title, cells, value, message) => {
  const result = await readRow(candidatesFormat, title, { ...person, 申请日期: '2024.3.1', ...cells })
  expect(result).toMatchObject({ value, messages: expect.stringContaining(message) })
})

const branch = '东关村党支部'

test.each<[string, ImportFormat<unknown>, Cells, object]>([
  ['党费', duesFormat, { 每月党费: 5 }, { member: { branch } }],
  ['学时', studyHoursFormat, { 学时: 5 }, { member: { branch } }],
  ['申请人', candidatesFormat, { 申请日期: '2024.3.1' }, { branch }],
  ['“三会一课”', meetingsFormat, { 日期: '3月1日', 类型: '党课' }, { branch }],
  [
    '流出党员',
    floatingFormat,
    { 流入省: '广东', 流入市: '深圳', 外出日期: '3月1日' },
    { member: { branch }, outOn: '2025-03-01', destination: '广东深圳', note: '另有情况' },
  ],
  [
    '流入党员',
    floatingInFormat,
    { 姓名: '钱多\n（女）', 原党组织: '某党委', 流出省: '广东', 流出市: '深圳', 报到日期: '3月1日' },
    { branch, arrivedOn: '2025-03-01', area: '广东深圳', person: { name: '钱多' } },
  ],
])('a ledger of %s uses its title, and stores or reports a remark', async (name, format, cells, value) => {
  for (const title of [`${branch}2025年${name}台账`, `2025年第一季度${branch}${name}台账`]) {
    const result = await readRow(format, title, { ...person, ...cells, 备注: '另有情况' })
    expect(result.value).toMatchObject(value)
    expect(result.messages.includes('备注“另有情况”')).toBe(!('note' in value))
  }
})
