import { expect, test } from 'vitest'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { readNationalFile } from './rosterFormatNational.ts'

test('the national roster is read from every visible sheet, under a title and with the dates of a Mac', async () => {
  const sheets = {
    代码: { rows: [['01', '汉族']], hidden: true },
    一: [['党员名册'], ['姓 名', '身份证号\n（必填）', '出生日期'], [], ['岩温', '53X', new Date('1950-01-01')]],
    二: [
      ['姓名', '身份证', '出生日期'],
      ['玉香', '54X', '1951.2.3'],
    ],
  }
  expect(await readNationalFile(await buildWorkbook(sheets, { dateSystem: '1904' }))).toMatchObject({
    items: ['name', 'identityNumber', 'bornOn'],
    rows: [
      { line: 4, cells: '岩温\t53X\t1950-01-01' },
      { line: 5, cells: '玉香\t54X\t1951.2.3' },
    ],
  })
})
