import { expect, test } from 'vitest'
import { applyMapping, proposeMapping } from '../spreadsheet/tables.ts'
import { itemsFormat } from './itemsFormat.ts'

/** Reads a header and one row, with `|` between cells. */
function read(...lines: string[]) {
  const workbook = {
    sheets: [{ name: 'a', hidden: false, merges: [], rows: lines.map((text, n) => ({ line: n + 1, cells: text.split('|') })) }],
  }
  const { rows } = applyMapping(workbook, itemsFormat.fields, proposeMapping(workbook, itemsFormat.fields))
  const [parsed] = rows.map((row) => itemsFormat.parse(row, '2026-03-02'))
  return { ...parsed?.value, problems: parsed?.problems.map(({ severity }) => severity).join() }
}

const days = (n: number) => ({ n, unit: 'days' })
const workingDays = (n: number) => ({ n, unit: 'workingDays' })

test.each([
  ['法定时限（月）', '3', { statutory: days(90), problems: 'warning' }],
  ['法定时限（自然日）', '三十', { statutory: days(30) }],
  ['法定时限（自然日）', '5个工作日', { statutory: workingDays(5) }],
  ['法定时限（工作日/自然日）', '5', { problems: 'error' }],
  ['承诺时限（小时）', '24', { promised: days(1), problems: 'warning' }],
  ['承诺时限（小时）', '2', { problems: 'error' }],
  ['法定时限|承诺时限|时限单位', '30|10|自然日', { statutory: days(30), promised: days(10) }],
  ['承诺时限|时限单位|法定时限|时限单位', '5|工作日|30|自然日', { statutory: days(30), promised: workingDays(5) }],
  ['法定时限（工作日）|法定时限单位', '30|自然日', { problems: 'error' }],
  ['承诺时限', '20个工作日（不含公示7天）', { promised: workingDays(20), problems: 'warning' }],
  ['承诺时限', '20（自然日，不含公示）', { problems: 'error' }],
  [
    '设定依据',
    '《甲法》第十二条；某省乙条例第五条、某政发〔2020〕5号',
    { basis: ['甲法 第十二条', '某省乙条例 第五条', '某政发〔2020〕5号'] },
  ],
  ['设定依据', '《甲通知》（某政发〔2020〕5号）', { basis: ['甲通知 （某政发〔2020〕5号）'] }],
  ['设定依据', '《甲法》第九条：养犬应当登记；遵守防疫规定。', { basis: ['甲法 第九条'], problems: 'warning' }],
  ['申请材料', '1.身份证\n2.2寸照片\n3.1.5寸照片', { papers: ['身份证', '2寸照片', '1.5寸照片'] }],
  ['申请材料', '1、2寸照片；2、申请表', { papers: ['2寸照片', '申请表'] }],
  ['申请材料', '1.5寸照片\n2.5亩以上的证明', { papers: ['1.5寸照片', '2.5亩以上的证明'] }],
  ['事项类型', '其他', { type: 'OTHER_POWER' }],
])('the columns %s with %j are read rightly or refused', (headings, cells, expected) => {
  expect(read(`事项名称|${headings}`, `试验|${cells}`)).toMatchObject({ problems: '', ...expected })
})

test.each([
  ['主项名称|子项名称', '食品许可|新办', '食品许可（新办）'],
  ['事项名称|子项名称', '食品许可|新办', '食品许可（新办）'],
  ['主项名称|子项名称', '食品许可|食品许可变更', '食品许可变更'],
  ['主项名称|子项名称', '食品许可|/', '食品许可'],
  ['主项名称|子项名称', '|变更', undefined],
  ['子项名称|部门', '犬只登记|公安局', '犬只登记'],
  ['业务办理项|部门', '犬只登记|公安局', '犬只登记'],
])('the columns %s with %s name the item %s', (headings, cells, name) => {
  expect(read(headings, cells).name).toBe(name)
})
