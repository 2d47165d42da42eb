/**
 * Reads .xls (Excel 97 to 2003) from its records. Source: [MS-XLS] §2.4. The spreadsheet libraries do not report number formats, fonts,
 * hidden sheets and rows, or passwords.
 */
import { listStreams } from './compoundFile.ts'
import { type CellStyle, defaultStyle, numberFormat, setNumber } from './numbers.ts'
import { annotate, flattenCell, type Font, type RichText } from './richText.ts'
import { damagedFile, limitExceeded, limits, passwordProtected, type Sheet, type WorkbookBuilder } from './workbook.ts'
import { readSharedStrings, RecordReader } from './xlsStrings.ts'

const record = {
  formula: 0x6,
  end: 0xa,
  comment: 0x1c,
  date1904: 0x22,
  password: 0x2f,
  font: 0x31,
  continued: 0x3c,
  object: 0x5d,
  sheet: 0x85,
  packedNumbers: 0xbd,
  formattedText: 0xd6,
  style: 0xe0,
  merges: 0xe5,
  drawing: 0xec,
  sharedStrings: 0xfc,
  sharedText: 0xfd,
  number: 0x203,
  text: 0x204,
  booleanOrError: 0x205,
  formulaText: 0x207,
  row: 0x208,
  packedNumber: 0x27e,
  format: 0x41e,
  start: 0x809,
} as const

/** Reads the records of the part that starts the stream, each with its Continue records. A chart is a nested part, and is skipped. */
function* readRecords(stream: Buffer): Generator<[type: number, data: Buffer, ...continued: Buffer[]]> {
  let at = 0
  let depth = 0
  const next = (): Buffer => stream.subarray(at + 4, (at += 4 + stream.readUInt16LE(at + 2)))
  do {
    const found: [number, Buffer, ...Buffer[]] = [stream.readUInt16LE(at), next()]
    depth += found[0] === record.start ? 1 : found[0] === record.end ? -1 : 0
    if (depth === 0) return
    while (stream.readUInt16LE(at) === record.continued) found.push(next())
    if (depth === 1) yield found
  } while (depth > 0)
}

/** Reads characters after their flag, which says whether each takes two bytes. */
const readCharacters = (data: Buffer, length: number): string =>
  data.readUInt8(0) & 1 ? data.toString('utf16le', 1, 1 + 2 * length) : data.toString('latin1', 1, 1 + length)

const float = new DataView(new ArrayBuffer(8))

/** Decodes an RkNumber: 30 bits of an integer or of a float, perhaps times 100. */
function unpackNumber(packed: number): number {
  float.setInt32(0, packed & ~3)
  return (packed & 2 ? packed >> 2 : float.getFloat64(0)) / (packed & 1 ? 100 : 1)
}

const errorNames: Readonly<Record<number, string>> = { 0: '#NULL!', 7: '#DIV/0!', 15: '#VALUE!', 23: '#REF!', 29: '#NAME?', 36: '#NUM!' }
const booleanOrError = (value: number, isError: boolean): string => (isError ? (errorNames[value] ?? '#N/A') : value ? 'TRUE' : 'FALSE')

interface Globals {
  sheets: { name: string; start: number; hidden: boolean }[]
  strings: RichText[]
  styles: CellStyle[]
  date1904: boolean
}

function readGlobals(stream: Buffer): Globals {
  const globals: Globals = { sheets: [], strings: [], styles: [], date1904: false }
  const codes = new Map<number, string>()
  const fonts: Font[] = []
  const styles: Buffer[] = []
  for (const [type, data, ...continued] of readRecords(stream)) {
    if (type === record.password) throw passwordProtected()
    // Excel 95 and older write text in another way.
    if (type === record.start && data.readUInt16LE(0) !== 0x600) throw damagedFile()
    if (type === record.date1904) globals.date1904 = data.readUInt16LE(0) === 1
    else if (type === record.format) codes.set(data.readUInt16LE(0), readCharacters(data.subarray(4), data.readUInt16LE(2)))
    else if (type === record.style) styles.push(data)
    else if (type === record.sharedStrings) globals.strings = readSharedStrings([data, ...continued], fonts)
    else if (type === record.sheet && data.readUInt8(5) === 0) {
      const name = readCharacters(data.subarray(7), data.readUInt8(6))
      globals.sheets.push({ name, start: data.readUInt32LE(0), hidden: (data.readUInt8(4) & 3) !== 0 })
    } else if (type === record.font) {
      // No font has the index 4.
      if (fonts.length === 4) fonts.push({})
      fonts.push({ struck: (data.readUInt8(2) & 8) !== 0, script: ([undefined, 'superscript', 'subscript'] as const)[data.readUInt8(8)] })
    }
  }
  if (globals.sheets.length > limits.sheets) throw limitExceeded('sheets')
  if (globals.sheets.length === 0 || new Set(globals.sheets.map(({ start }) => start)).size < globals.sheets.length) throw damagedFile()
  globals.styles = styles.map((data) => ({
    font: fonts[data.readUInt16LE(0)],
    format: numberFormat(data.readUInt16LE(2), codes.get(data.readUInt16LE(2))),
  }))
  return globals
}

interface Cell {
  line: number
  column: number
  style: number
  value: number | RichText
}

/** Returns the cells of a record. The text result of a formula follows in a record of its own. */
function readCells(type: number, data: Buffer, continued: readonly Buffer[], strings: readonly RichText[]): Cell[] {
  function cell(value: Cell['value'] | undefined, n = 0): Cell {
    if (value === undefined) throw damagedFile()
    return { line: data.readUInt16LE(0) + 1, column: data.readUInt16LE(2) + n, style: data.readUInt16LE(4 + 6 * n), value }
  }
  if (type === record.sharedText) return [cell(strings[data.readUInt32LE(6)])]
  if (type === record.number || (type === record.formula && data.readUInt16LE(12) !== 0xffff)) return [cell(data.readDoubleLE(6))]
  if (type === record.formula) return [cell(data[6] === 1 || data[6] === 2 ? booleanOrError(data.readUInt8(8), data[6] === 2) : '')]
  if (type === record.booleanOrError) return [cell(booleanOrError(data.readUInt8(6), data[7] === 1))]
  if (type === record.text || type === record.formattedText) return [cell(new RecordReader([data.subarray(6), ...continued]).string())]
  if (type !== record.packedNumber && type !== record.packedNumbers) return []
  return Array.from({ length: (data.length - 4) / 6 }, (_, n) => cell(unpackNumber(data.readInt32LE(6 + 6 * n)), n))
}

/** The header of an OfficeArtClientAnchorSheet, which places the object that follows. */
const anchorHeader = Buffer.from('000010f012000000', 'hex')
const [textBox, picture] = [6, 8]

function readSheet(stream: Buffer, sheet: Sheet, { strings, styles, date1904 }: Globals, builder: WorkbookBuilder): void {
  const cells: Cell[] = []
  const hiddenLines = new Set<number>()
  let anchor = { line: 1, column: 0 }
  if (stream.readUInt16LE(0) !== record.start) throw damagedFile()
  for (const [type, data, ...continued] of readRecords(stream)) {
    const word = (at: number): number => data.readUInt16LE(at)
    cells.push(...readCells(type, data, continued, strings))
    if (type === record.formulaText) Object.assign(cells.at(-1) ?? {}, { value: new RecordReader([data, ...continued]).string() })
    else if (type === record.row && word(12) & 0x20) hiddenLines.add(word(0) + 1)
    else if (type === record.comment) annotate(sheet, { kind: 'comment', line: word(0) + 1, column: word(2) })
    else if (type === record.object && (data[4] === textBox || data[4] === picture)) annotate(sheet, { kind: 'picture', ...anchor })
    else if (type === record.merges)
      for (let at = 2; at + 8 <= data.length; at += 8)
        sheet.merges.push({ top: word(at) + 1, bottom: word(at + 2) + 1, left: word(at + 4), right: word(at + 6) })
    // After 8 kB of drawings, Excel writes each further one in a Continue record.
    for (const drawing of type === record.drawing ? [data, ...continued] : continued) {
      const at = drawing.lastIndexOf(anchorHeader)
      if (at >= 0 && at + 16 <= drawing.length) anchor = { line: drawing.readUInt16LE(at + 14) + 1, column: drawing.readUInt16LE(at + 10) }
    }
  }
  for (const { line, column, style, value } of cells.toSorted((a, b) => a.line - b.line)) {
    const { format, font } = styles[style] ?? defaultStyle
    if (typeof value === 'number' && font?.struck) annotate(sheet, { kind: 'struck', line, column })
    const row =
      typeof value === 'number'
        ? setNumber(builder, sheet, { line, column, value, format, date1904 })
        : builder.setCell(sheet, line, column, flattenCell(sheet, line, column, value, font))
    if (row !== undefined && hiddenLines.has(line)) row.hidden = true
  }
}

export function readXls(bytes: Buffer, builder: WorkbookBuilder): void {
  const streams = listStreams(bytes)
  if (streams.has('EncryptedPackage')) throw passwordProtected()
  const stream = streams.get('Workbook')?.()
  if (stream === undefined) throw damagedFile()
  const globals = readGlobals(stream)
  const starts = globals.sheets.map(({ start }) => start).toSorted((a, b) => a - b)
  for (const { name, start, hidden } of globals.sheets)
    readSheet(stream.subarray(start, starts[starts.indexOf(start) + 1]), builder.addSheet(name, hidden), globals, builder)
}
