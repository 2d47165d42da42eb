import { readFile } from 'node:fs/promises'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { DomainError } from '#platform'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { limits, readWorkbook } from './read.ts'
import { applyMapping, proposeMapping } from './tables.ts'

const cellsOf = async (bytes: Uint8Array) => (await readWorkbook(bytes, 'a.xls')).sheets[0]?.rows.map(({ cells }) => cells)
const refusalOf = (bytes: Uint8Array) =>
  readWorkbook(bytes, 'a.xlsx').then(
    () => 'read',
    (error: unknown) => (error instanceof DomainError ? error.sentence.en : String(error)),
  )

/** A workbook as other programs write it, with a namespace prefix and without cell references. Style 1 is 年月 of Chinese Excel. */
function rawXlsx(sheet: string, date1904 = '0'): Buffer {
  const relate = (...types: string[]) =>
    `<Relationships>${types.map((type) => `<Relationship Id="${type}" Type="x/${type}" Target="/${type}.xml"/>`).join('')}</Relationships>`
  const parts = {
    '_rels/.rels': relate('officeDocument'),
    '_rels/officeDocument.xml.rels': relate('worksheet', 'styles'),
    'officeDocument.xml': `<workbook><workbookPr date1904="${date1904}"/><sheet name="S" r:id="worksheet"/></workbook>`,
    'styles.xml': '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="57"/><xf numFmtId="31"/></cellXfs></styleSheet>',
    'worksheet.xml': `<x:worksheet><x:dimension ref="A1:XFD1048576"/>${sheet}</x:worksheet>`,
  }
  return Buffer.from(zipSync(Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)])), { level: 1 }))
}

describe('.xlsx', () => {
  test.each([
    ['0', '1985-03-12'],
    ['1', '1989-03-13'],
    ['true', '1989-03-13'],
  ])('date1904="%s" gives %s', async (flag, date) => {
    expect(await cellsOf(rawXlsx('<row><c s="2"><v>31118</v></c></row>', flag))).toEqual([[date]])
  })

  test('month formats, rare characters, errors and formulas without a result are kept apart', async () => {
    const row =
      '<c s="1"><v>31107</v></c><c t="inlineStr"><is><t>&#x20BB7;&amp;</t></is></c><c t="e"><v>#N/A</v></c><c><f>A1</f></c><c s="2"><v>19850312</v></c>'
    expect(await cellsOf(rawXlsx(`<row>${row}</row>`))).toEqual([['1985-03', '𠮷&', '#N/A', '#NO_RESULT!', '19850312']])
  })

  test('rich text, formula results and long numbers are read as text', async () => {
    const name = { richText: [{ text: '岩' }, { text: '温', font: { bold: true } }] }
    const row = [name, { formula: 'Z1', formulaResult: '53X' }, 532_530_196_003_129_000, 19_900_770_000, 0.1 + 0.2]
    expect(await cellsOf(await buildWorkbook({ 名册: [row] }))).toEqual([['岩温', '53X', '5.32530E+17', '19900770000', '0.3']])
  })
})

test('an .xls file gives its month formats, merged cells, hidden rows and hidden sheets', async () => {
  const { sheets } = await readWorkbook(await readFile(new URL('./sample.xls', import.meta.url)), 'a.csv')
  expect(sheets).toMatchObject([
    {
      name: '名册',
      hidden: false,
      rows: [
        { line: 1, cells: ['甲村', '1985-03', '1985-03-12', '1985.10', '1985.1', '-7'], ambiguous: [4] },
        { line: 2, cells: ['甲村', '岩温'], hidden: true },
      ],
    },
    { name: '代码', hidden: true },
  ])
})

test.each([
  ['GBK', Buffer.from('d0d5c3fb2c610d0a312c32', 'hex')],
  ['UTF-8 with semicolons', Buffer.from('\uFEFF姓名;a\n"1";="2"\n;\n')],
  ['UTF-16 with tabs', Buffer.from('\uFEFF姓名\ta\r\n1\t2', 'utf16le')],
  ['HTML', Buffer.from('<html><table><tr><th>姓名</th><th>a</th></tr><tr><td>1</td><td>2</td></tr></table></html>')],
  [
    'XML',
    Buffer.from(
      '<?xml version="1.0"?><Workbook xmlns="x"><Worksheet ss:Name="S"><Row><Cell><Data>姓名</Data></Cell><Cell><Data>a</Data></Cell></Row><Row><Cell><Data>1</Data></Cell><Cell><Data ss:Type="Number">2</Data></Cell></Row></Worksheet></Workbook>',
    ),
  ],
])('%s is recognised by its content', async (_, bytes) => {
  expect(await cellsOf(bytes)).toEqual([
    ['姓名', 'a'],
    ['1', '2'],
  ])
})

test('the numbers of a column in 万元 keep that unit', async () => {
  const fields = ['名称', '收费'].map((key) => ({ key, heading: { zh: key, en: key } }))
  const workbook = await readWorkbook(Buffer.from('名称,收费（万元）\n甲,1.5\n乙,免费'), 'a.csv')
  expect(applyMapping(workbook, fields, proposeMapping(workbook, fields)).rows.map(({ cells }) => cells['收费'])).toEqual([
    '1.5万元',
    '免费',
  ])
})

test('a first row that repeats the headings A to D is data', async () => {
  const fields = ['题干', 'A', 'B', 'C', 'D', '答案'].map((key) => ({ key, heading: { zh: key, en: key } }))
  const workbook = await readWorkbook(Buffer.from('题干,A,B,C,D,答案\n夜盲缺哪种维生素,A,B,C,D,A'), 'a.csv')
  expect(applyMapping(workbook, fields, proposeMapping(workbook, fields)).rows).toMatchObject([{ line: 2 }])
})

describe('refusals', () => {
  test('a file past a limit is refused with that limit', { timeout: 60_000 }, async () => {
    expect(await refusalOf(Buffer.alloc(limits.fileBytes + 1))).toContain('larger than 30 MB')
    expect(await refusalOf(Buffer.from('a,b\n'.repeat(limits.rows + 1)))).toContain('more than 200000 rows')
    expect(await refusalOf(rawXlsx('<row><c><v>1</v></c></row>'.repeat(limits.rows + 1)))).toContain('more than 200000 rows')
    expect(await refusalOf(rawXlsx('<row r="3"><c r="XFD3"><v>1</v></c></row>'))).toContain('cell XFD3')
  })

  test('the declared unpacked size is checked first, and a part may not exceed it', async () => {
    const zip = rawXlsx('<row><c><v>1</v></c></row>')
    const sizeAt = zip.lastIndexOf('PK\u0001\u0002') + 24
    zip.writeUInt32LE(limits.unpackedBytes, sizeAt)
    expect(await refusalOf(zip)).toContain('unpacks to more than 256 MB')
    zip.writeUInt32LE(10, sizeAt)
    expect(await refusalOf(zip)).toContain('damaged')
  })

  test('an empty, cut, unclosed or protected file is refused with the cause', async () => {
    expect(await refusalOf(Buffer.alloc(0))).toContain('empty')
    expect(await refusalOf(rawXlsx('').subarray(0, 200))).toContain('damaged')
    expect(await refusalOf(Buffer.from(`a,b,c\n${'1,2,"3\n1,2,3"\n'.repeat(21)}`))).toContain('Row 42 has an unmatched quotation mark')
    const xls = await readFile(new URL('./sample.xls', import.meta.url))
    // The record after the first becomes FilePass.
    xls.writeUInt16LE(0x2f, xls.indexOf(Buffer.from('090810000006', 'hex')) + 20)
    expect(await refusalOf(xls)).toContain('password')
  })
})
