/** Known records in random layouts, and random damage to valid files. */
import { readFile } from 'node:fs/promises'
import * as fc from 'fast-check'
import { unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { DomainError } from '#platform/errors'
import { checkCharacter } from '#rules'
import { buildWorkbook } from '../../../../test/fixtures/workbook.ts'
import { rosterFormat } from '../kinds/rosterFormat.ts'
import { checkFile } from './check.ts'
import { readWorkbook } from './read.ts'

type Table = (string | Date)[][]

const textOf = (cell: string | Date) => (cell instanceof Date ? cell.toISOString().slice(0, 10) : cell)
const delimited = (table: Table, delimiter: string, end: string) =>
  table
    .map((row) =>
      row.map((cell) => (/[",;\n]/.test(textOf(cell)) ? `"${textOf(cell).replaceAll('"', '""')}"` : textOf(cell))).join(delimiter),
    )
    .join(end)
const xmlCell = (cell: string | Date) =>
  cell instanceof Date
    ? `<Cell><Data ss:Type="DateTime">${cell.toISOString().slice(0, -1)}</Data></Cell>`
    : `<Cell><Data>${cell}</Data></Cell>`

const writers = {
  csv: (table: Table) => Buffer.from(delimited(table, ',', '\r\n')),
  semicolons: (table: Table) => Buffer.from(`\uFEFF${delimited(table, ';', '\n')}`),
  tabs: (table: Table) => Buffer.from(`\uFEFF${delimited(table, '\t', '\r\n')}`, 'utf16le'),
  html: (table: Table) =>
    Buffer.from(`<table>${table.map((row) => `<tr>${row.map((cell) => `<td>${textOf(cell)}</td>`).join('')}</tr>`).join('')}</table>`),
  xml: (table: Table) =>
    Buffer.from(
      `<Workbook xmlns="x"><Worksheet ss:Name="S">${table.map((row) => `<Row>${row.map(xmlCell).join('')}</Row>`).join('')}</Worksheet></Workbook>`,
    ),
  xlsx: (table: Table) => buildWorkbook({ 名册: table }),
}

const member = fc.record({
  name: fc.constantFrom('岩温', '李阿普', '阿依·木呷', '王𠮷祥'),
  joinedOn: fc.date({ min: new Date('1985-01-01'), max: new Date('2020-12-31'), noInvalidDate: true }).map(textOf),
  address: fc.constantFrom('隔界村1组', '金河路3号,2单元', '"幸福"小区;5栋'),
})
const layout = fc.record({
  write: fc.constantFrom(...Object.values(writers)),
  order: fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 5 }),
  headings: fc.constantFrom(
    ['姓名', '公民身份号码', '入党日期', '家庭住址', '序号'],
    ['姓 名*', '身份证号（必填）', '入党\n时间', '家庭住址', '爱好'],
  ),
  writeDate: fc.constantFrom<(day: string) => string | Date>(
    (day) => new Date(day),
    (day) => day.replaceAll('-', ''),
    (day) => day.replaceAll(/-0?/g, '/'),
    (day) => day.replace(/-0?(\d+)-0?(\d+)/, '年$1月$2日'),
  ),
  above: fc.subarray([['附件1'], ['党员花名册'], [], ['填报人：李四', '', '填报日期：2026年3月']]),
  below: fc.subarray([[], ['合计', '3人'], ['注：不含流动党员']]),
  margin: fc.constantFrom<string[]>([], ['']),
  rowsPerPage: fc.integer({ min: 1, max: 9 }),
})

test('members are read back from any ordinary layout and file format', { timeout: 60_000 }, async () => {
  await fc.assert(
    fc.property(fc.array(member, { minLength: 1, maxLength: 8 }), layout, async (people, { write, order, margin, ...style }) => {
      const members = people.map((person, n) => ({
        ...person,
        identityNumber: `5325301960031291${n}${checkCharacter(`5325301960031291${n}`)}`,
      }))
      const body = members.flatMap(({ name, identityNumber, joinedOn, address }, n) => [
        ...(n % style.rowsPerPage === 0 ? [style.headings] : []),
        [name, identityNumber, style.writeDate(joinedOn), address, String(n + 1)],
      ])
      const table = [...style.above, ...body.map((row) => [...margin, ...order.map((column) => row[column] ?? '')]), ...style.below]
      const { rows, problems } = await checkFile(rosterFormat, await write(table), '名册.xls', '2026-06-01')
      expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
      expect(rows).toMatchObject(members)
    }),
    { numRuns: 200 },
  )
})

const edits = fc.array(fc.tuple(fc.noBias(fc.nat()), fc.constantFrom(0, 1, 255, ...Buffer.from('"<>,\n9-'))), {
  minLength: 1,
  maxLength: 12,
})

function damage(bytes: Uint8Array, changes: [number, number][]): Buffer {
  const copy = Buffer.from(bytes)
  for (const [at, byte] of changes) copy[at % copy.length] = byte
  return copy
}

test('a damaged file is read or refused with a message', { timeout: 60_000 }, async () => {
  const table = [
    ['姓名', '身份证号', '入党时间'],
    ['岩温', '532530196003129036', new Date('1990-07-01')],
  ]
  const files = [
    await readFile(new URL('./sample.xls', import.meta.url)),
    ...(await Promise.all(Object.values(writers).map(async (write) => write(table)))),
  ]
  const parts = unzipSync(await writers.xlsx(table))
  const damaged = fc.oneof(
    fc.tuple(fc.constantFrom(...files), edits).map(([file, changes]) => damage(file, changes)),
    fc
      .tuple(fc.constantFrom(...Object.entries(parts).filter(([path]) => /sheet1|styles|Strings|workbook/.test(path))), edits)
      .map(([[path, part], changes]) => zipSync({ ...parts, [path]: damage(part, changes.slice(0, 2)) }, { level: 0 })),
  )
  await fc.assert(
    fc.property(damaged, async (bytes) => {
      const results = await Promise.allSettled([
        checkFile(rosterFormat, bytes, 'a.xls', '2026-06-01'),
        readWorkbook(bytes, 'a.xls', { withShown: true }),
      ])
      expect(results.filter((result) => result.status === 'rejected' && !(result.reason instanceof DomainError))).toEqual([])
    }),
    { numRuns: 600 },
  )
})
