import exceljs from 'exceljs'
import { expect, test } from 'vitest'
import { parseDate } from '../spreadsheet/cells.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { parseRow } from '../spreadsheet/tables.ts'
import { rosterFormat } from './rosterFormat.ts'

const today = '2026-06-01'
const [first, second, third] = ['532530196003129036', '532530196103129025', '532530196203129014']
const parse = (cells: Record<string, string>) =>
  parseRow(rosterFormat, { sheet: 'S', line: 2, cells: { name: '测甲', identityNumber: first, ...cells } }, today)
const bytesOf = async (book: exceljs.Workbook) => Buffer.from(await book.xlsx.writeBuffer())

test.each([
  ['1985.3.12', '1985-03-12'],
  ['1985/3/12 0:00:00', '1985-03-12'],
  ['一九八五年十二月二十一日', '1985-12-21'],
  ['31118', '1985-03-12'],
  ['1985.10', '1985-10'],
  ['１９８５年３月', '1985-03'],
  ['198503', '1985-03'],
  ['19853', undefined],
  ['85.3.12', undefined],
  ['03/04/1985', undefined],
  ['1985-02-30', undefined],
])('the date %s is read as %s', (text, date) => {
  expect(parseDate(text)).toBe(date)
})

test.each<[Record<string, string>, object]>([
  [{ name: '测　甲' }, { name: '测甲', gender: '1', bornOn: '1960-03-12' }],
  [
    { bornOn: '1960.3', joinedOn: '1985年3月' },
    { bornOn: '1960-03-12', joinedOn: '1985-03' },
  ],
  [{ phone: '0873-5220000 / 199 0077 0000' }, { phone: '19900770000', landline: '0873-5220000' }],
  [
    { education: '省（区、市）委党校大专', ethnicity: '哈尼' },
    { education: '31', ethnicity: '16' },
  ],
  [{ branch: '中国共产党金平苗族瑶族傣族自治县金水河镇隔界村支部委员会' }, { branch: '隔界村党支部' }],
  [{ identityNumber: '532530***********6', phone: '199****0000' }, { identityNumber: '532530***********6' }],
])('%j is stored as %j', (cells, value) => {
  expect(parse(cells)).toMatchObject({ value, problems: [] })
})

test.each<[Record<string, string>, string, string]>([
  [{ gender: '女' }, 'warning', 'gender'],
  [{ bornOn: '1961-03-12' }, 'warning', 'bornOn'],
  [{ joinedOn: '1964-07' }, 'warning', 'joinedOn'],
  [{ joinedOn: '1985-07', fullMemberOn: '1984-07-01' }, 'warning', 'fullMemberOn'],
  [{ identityNumber: '532530196003129000' }, 'error', 'identityNumber'],
  [{ address: '#REF!' }, 'error', 'address'],
  [{ phone: '1990077' }, 'error', 'phone'],
])('%j gives one %s about %s', (cells, severity, field) => {
  expect(parse(cells).problems).toMatchObject([{ severity, field }])
})

test('an untidy workbook gives all its members, and names everything that is left out', async () => {
  const book = new exceljs.Workbook()
  book.addWorksheet('封面').addRow(['填表说明'])
  const village = book.addWorksheet('Sheet2')
  const header = [
    ['党员姓名', '身份证', '联系电话', null, '入党时间', '爱好'],
    [null, null, '手机号', '固定电话'],
  ]
  village.addRows([
    ['2026年隔界村党支部党员花名册'],
    ...header,
    ['测一', first, 19_900_770_000, '0873-5220000', 1985.3, '象棋'],
    ...header,
    ['测二', second, null, null, 1985.1],
    ['合计', 2],
  ])
  for (const range of ['A1:F1', 'A2:A3', 'B2:B3', 'C2:D2']) village.mergeCells(range)
  book.addWorksheet('龙骨村党支部').addRows([
    ['身份证号', '姓名', '联系方式'],
    [third, '测三', '8735220000'],
    [first, '测一'],
  ])
  book.addWorksheet('旧表', { state: 'hidden' }).addRows([
    ['身份证号', '姓名'],
    [second, '测二'],
  ])

  const { rows, problems } = await checkFile(rosterFormat, await bytesOf(book), 'a.xlsx', today)
  expect(rows).toMatchObject([
    { name: '测一', branch: '隔界村党支部', phone: '19900770000', landline: '0873-5220000', joinedOn: '1985-03' },
    { name: '测三', branch: '龙骨村党支部', landline: '08735220000' },
  ])
  const messages = problems.map(({ message }) => message.en).join('\n')
  for (const part of [
    '"封面": its 1 rows',
    'column F "爱好"',
    'row 5 is not',
    'row 8 is not',
    'it is hidden',
    'January or October',
    'Duplicate of row 4',
  ])
    expect(messages).toContain(part)
})
