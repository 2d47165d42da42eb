import { expect, test } from 'vitest'
import { checkCharacter } from '#rules'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { parseAmount, parseDate } from '../spreadsheet/cells.ts'
import { checkFile } from '../spreadsheet/check.ts'
import { parseRow } from '../spreadsheet/tables.ts'
import { parseTitles } from './postsTitles.ts'
import { rosterFormat } from './rosterFormat.ts'

const today = '2026-06-01'
const [first, second, third] = ['532530196003129036', '532530196103129025', '532530196203129014']
const parse = (cells: Record<string, string>) =>
  parseRow(rosterFormat, { sheet: 'S', line: 2, cells: { name: '测甲', identityNumber: first, ...cells } }, today)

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

test.each([
  ['¥1,200.50', 120_050],
  ['-￥30.00', -3000],
  ['(30.00)', -3000],
  ['30元整', 3000],
  ['.5', 50],
  ['10,50', undefined],
  ['0.005', undefined],
  ['1.5万元', undefined],
  ['-', undefined],
])('the amount %s is read as %s 分', (text, fen) => {
  expect(parseAmount(text)).toBe(fen)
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
  [{ name: '张三、李四' }, 'warning', 'name'],
  [{ stage: '入党积极分子' }, 'warning', 'stage'],
  [{ address: '#REF!' }, 'error', 'address'],
  [{ phone: '1990077' }, 'error', 'phone'],
])('%j gives one %s about %s', (cells, severity, field) => {
  expect(parse(cells).problems).toMatchObject([{ severity, field }])
})

test('an untidy workbook gives all its members, and names everything that is left out', async () => {
  const header = [
    ['党员姓名', '身份证', '联系电话', null, '入党时间', '爱好'],
    [null, null, '手机号', '固定电话'],
  ]
  const village = [
    ['2026年隔界村党支部党员花名册'],
    ...header,
    ['测一', first, 19_900_770_000, '0873-5220000', 1985.3, '象棋'],
    ...header,
    ['测二', second, null, null, 1985.1],
    ['合计', 2],
  ]
  const file = await buildWorkbook({
    封面: [['填表说明']],
    Sheet2: { rows: village, merges: ['A1:F1', 'A2:A3', 'B2:B3', 'C2:D2'] },
    龙骨村党支部: [
      ['身份证号', '姓名', '联系方式'],
      [third, '测三', '8735220000'],
      [first, '测一'],
    ],
    旧表: {
      rows: [
        ['身份证号', '姓名'],
        [second, '测二'],
      ],
      hidden: true,
    },
  })

  const { rows, problems } = await checkFile(rosterFormat, file, 'a.xlsx', today)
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

const checkCsv = (lines: string[], name = 'a.csv') => checkFile(rosterFormat, Buffer.from(lines.join('\n')), name, today)

test('a valid number that ends in 000 is read, unless the column shows that Excel rounded it', async () => {
  const real = '433124197509256000'
  expect(checkCharacter(real.slice(0, 17))).toBe('0')
  const read = async (...numbers: string[]) =>
    (await checkCsv(['姓名,身份证号', ...numbers.map((number) => `测甲,${number}`)])).rows.map((row) => row.identityNumber)
  expect(await read(first, second, real)).toEqual([first, second, real])
  expect(await read(first, second, third, real, '532530196003129000')).toEqual([first, second, third])
  expect(await read(real)).toEqual([])
})

test('the name and number of a sponsor or relative are not taken for those of the member', async () => {
  const table = [
    ['入党介绍人', null, '党员信息', null, '联系电话（家属）'],
    ['姓名', '手机号', '姓名', '身份证号'],
    ['介绍甲', '19900770001', '测一', first, '19900770002'],
  ]
  const file = await buildWorkbook({ 名册: { rows: table, merges: ['A1:B1', 'C1:D1', 'E1:E2'] } })
  const { rows } = await checkFile(rosterFormat, file, 'a.xlsx', today)
  expect(rows).toEqual([{ name: '测一', identityNumber: first, gender: '1', bornOn: '1960-03-12' }])
})

test('no row is lost below a repeated first header row, or between stray quotation marks', async () => {
  const top = '姓名,身份证号,联系电话,'
  const { rows } = await checkCsv([top, ',,手机号,固定电话', `测一,${first}`, top, `测二,${second}`])
  expect(rows.map(({ name }) => name)).toEqual(['测一', '测二'])
  const stray = await checkCsv(['姓名,身份证号,备注', `测一,${first},"在外`, `测二,${second},`, `测三,${third},务工"`])
  expect(stray.rows.map(({ name }) => name)).toEqual(['测二', '测三'])
  expect(stray.problems).toContainEqual(expect.objectContaining({ line: 2, severity: 'error' }))
})

test.each([
  ['an unclosed quotation mark', `"测一,${first},`, ''],
  ['a quotation mark that a later cell closes', `"测一,${first},`, '"在外"'],
  ['half a character', Buffer.concat([Buffer.from('测一').subarray(0, 5), Buffer.from(`,${first},`)]), '长期在外'.repeat(20)],
])('a row with %s fails alone', async (_, broken, remark) => {
  const file = Buffer.concat(
    ['姓名,身份证号,备注\n', broken, `\n测二,${second},${remark}\n测三,${third},`].map((part) => Buffer.from(part)),
  )
  const { rows, problems } = await checkFile(rosterFormat, file, 'a.csv', today)
  expect(rows.map(({ name }) => name)).toEqual(['测二', '测三'])
  expect(problems).toContainEqual(expect.objectContaining({ line: 2, severity: 'error' }))
})

test('a sheet of deceased members is left out with the reason', async () => {
  const { rows, problems } = await checkCsv(['姓名,身份证号', `测一,${first}`], '已故党员.csv')
  expect(rows).toEqual([])
  expect(problems[0]?.message.en).toContain('not the current list')
})

test.each(['副书记（已免）', '（原）支部书记', '书记，已离任', '书记(拟任)'])('the title %s gives no post', (cell) => {
  expect(parseTitles(cell).map(({ meaning }) => meaning)).toEqual([undefined])
})
