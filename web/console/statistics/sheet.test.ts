import exceljs from 'exceljs'
import { expect, test } from 'vitest'
import { readRoster } from './sheet.ts'

test('a roster is found behind a hidden sheet and under a title, with coloured names, formulas and the days of a Mac', async () => {
  const book = new exceljs.Workbook()
  book.properties.date1904 = true
  book.addWorksheet('代码', { state: 'hidden' }).addRow(['01', '汉族'])
  const name = { richText: [{ text: '岩' }, { text: '温', font: { bold: true } }] }
  book
    .addWorksheet('名册')
    .addRows([
      ['党员名册'],
      ['姓 名', '身份证号\n（必填）', '出生日期'],
      [],
      [name, { formula: 'Z1', result: '53X' }, new Date('1950-01-01')],
    ])
  expect(await readRoster(new File([await book.xlsx.writeBuffer()], '名册.xlsx'))).toEqual({
    items: ['name', 'identityNumber', 'bornOn'],
    rows: [{ line: 4, cells: '岩温\t53X\t1950-01-01' }],
  })
})
