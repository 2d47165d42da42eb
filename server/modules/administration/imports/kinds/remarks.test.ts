import { expect, test } from 'vitest'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import type { ImportFormat } from '../definition.ts'
import { updateFormat } from '../rosterUpdate/format.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { candidatesFormat } from './candidatesFormat.ts'
import { floatingFormat } from './floatingFormat.ts'
import { floatingInFormat } from './floatingInFormat.ts'

/** Reads a file with one row. A heading such as 流向/省 has two levels. */
async function read<Value>(format: ImportFormat<Value>, cells: Record<string, string>) {
  const row = { 姓名: '张三', 身份证号: '610722199501012407', ...cells }
  const levels = [0, 1].map((level) => Object.keys(row).map((heading) => heading.split('/')[level] ?? ''))
  const file = await buildWorkbook({ 台账: { rows: [...levels, Object.values(row)], merges: ['A1:A2'] } })
  return (await checkFile(format, file, '台账.xlsx', '2026-08-10')).rows[0]
}

const guest = { 原党支部: '甲村党支部', 报到日期: '2026-01-05' }

test.each([
  {
    kind: 'floating',
    format: floatingFormat,
    cells: { 去向: '深圳', 外出日期: '2026-01-05' },
    ended: '是否返回:是 是否返乡:已返 备注:5月已返乡 备注:已于5月3日返回 备注:2026年5月返乡，未就业 状态:已回 状态:返乡',
    current:
      '是否返回:否 备注:计划返乡 备注:未返乡 备注:预计5月返乡 备注:12月返乡 备注:妻子已返乡 备注:已回电话 备注:每年春节返乡 备注:已返回深圳 备注:2月已返乡，3月再次外出',
  },
  {
    kind: 'floating-in',
    format: floatingInFormat,
    cells: { ...guest, 流出地: '义乌' },
    ended: '是否离开:是 是否返回:是 备注:5月已离开 备注:已返回原籍',
    current: '是否离开:否 备注:计划返乡 备注:尚未离开 备注:已离婚',
  },
  {
    kind: 'candidates',
    format: candidatesFormat,
    cells: { 申请入党日期: '2026-01-05' },
    ended: '状态:已取消 备注:已转出至西安 备注:7月已入党 备注:取消积极分子资格 备注:考察不合格，不再培养 备注:已放弃 备注:已接收为预备党员',
    current: '状态:培养中 备注:拟转出 备注:其父已入党 备注:已递交入党申请书 备注:入党积极分子 备注:培训已取消',
  },
])('$kind imports only the people who still belong in the ledger', async ({ format, cells, ended, current }) => {
  const imported: string[] = []
  for (const cell of `${ended} ${current}`.split(' ')) {
    const [heading = '', text = ''] = cell.split(':')
    if (await read<unknown>(format, { ...(cells as object), [heading]: text })) imported.push(cell)
  }
  expect(imported).toEqual(current.split(' '))
})

test('an area that is split into province, city and county is joined', async () => {
  const away = { 外出日期: '2026-01-05', '流向/省': '广东省', '流向/市': '深圳市', '流向/县': '宝安区' }
  expect(await read(floatingFormat, away)).toMatchObject({ destination: '广东省深圳市宝安区' })
  const home = { ...guest, '流出地/省': '北京市', '流出地/市': '北京市', '流出地/县（区）': '朝阳区' }
  expect(await read(floatingInFormat, home)).toMatchObject({ area: '北京市朝阳区' })
})

test.each([
  ['7月22日转出至西安', 'MOVED_OUT', '2026-07-22'],
  ['12月3日去世', 'DIED', '2025-12-03'],
  ['去年7月去世', 'DIED', '2025-07'],
  ['3月1日住院，7月2日去世', 'DIED', '2026-07-02'],
  ['去世（2026.7.2）', 'DIED', '2026-07-02'],
  ['拟9月1日转出', 'MOVED_OUT', undefined],
  ['其父7月去世', undefined, undefined],
  ['配偶已转出', undefined, undefined],
  ['母亲6月病故，本人7月2日转出', 'MOVED_OUT', '2026-07-02'],
  ['随其子女转出', 'MOVED_OUT', undefined],
  ['家属告知已去世', 'DIED', undefined],
])('a roster update reads %s as %s on %s', async (remark, action, day) => {
  const value = await read(updateFormat, { 入党日期: '2020-07-01', 备注: remark })
  expect([value?.row.name, value?.departure?.action, value?.changedOn]).toEqual(['张三', action, day])
})
