import exceljs from 'exceljs'
import { expect, test } from 'vitest'
import { readNationalFile } from './rosterFormatNational.ts'

test('the national roster is read from every visible sheet, under a title and with the dates of a Mac', async () => {
  const book = new exceljs.Workbook()
  book.properties.date1904 = true
  book.addWorksheet('代码', { state: 'hidden' }).addRow(['01', '汉族'])
  book.addWorksheet('一').addRows([['党员名册'], ['姓 名', '身份证号\n（必填）', '出生日期'], [], ['岩温', '53X', new Date('1950-01-01')]])
  book.addWorksheet('二').addRows([
    ['姓名', '身份证', '出生日期'],
    ['玉香', '54X', '1951.2.3'],
  ])
  expect(await readNationalFile(Buffer.from(await book.xlsx.writeBuffer()))).toMatchObject({
    items: ['name', 'identityNumber', 'bornOn'],
    rows: [
      { line: 4, cells: '岩温\t53X\t1950-01-01' },
      { line: 5, cells: '玉香\t54X\t1951.2.3' },
    ],
  })
})
