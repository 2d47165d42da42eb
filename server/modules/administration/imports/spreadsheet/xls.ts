/**
 * Reads .xls (Excel 97 to 2003). hucre reads the cells. It does not report number formats, hidden sheets and rows, passwords or the
 * text results of shared formulas, so those come from a pass over the records. Source: [MS-XLS] §2.4.
 */
import { listStreams } from './compoundFile.ts'
import { generalFormat, type NumberFormat, numberFormat, setNumber } from './numbers.ts'
import { cleanText, damagedFile, limitExceeded, limits, passwordProtected, type WorkbookBuilder } from './workbook.ts'

const record = {
  formula: 0x6,
  end: 0xa,
  date1904: 0x22,
  password: 0x2f,
  sheet: 0x85,
  packedNumbers: 0xbd,
  style: 0xe0,
  sharedText: 0xfd,
  number: 0x203,
  text: 0x204,
  formulaText: 0x207,
  row: 0x208,
  packedNumber: 0x27e,
  format: 0x41e,
} as const

/** Reads the records from `start` to the end of that part of the stream. */
function* recordsFrom(stream: Buffer, start: number): Generator<[type: number, data: Buffer]> {
  for (let at = start; stream.readUInt16LE(at) !== record.end; at += 4 + stream.readUInt16LE(at + 2))
    yield [stream.readUInt16LE(at), stream.subarray(at + 4, at + 4 + stream.readUInt16LE(at + 2))]
}

/** Reads an XLUnicodeString: a length, a flag for two-byte characters, and the characters. */
function readString(data: Buffer): string {
  const isWide = (data.readUInt8(2) & 1) === 1
  return data.toString(isWide ? 'utf16le' : 'latin1', 3, 3 + data.readUInt16LE(0) * (isWide ? 2 : 1))
}

const float = new DataView(new ArrayBuffer(8))

/** Decodes an RkNumber: 30 bits of an integer or of a float, perhaps times 100. */
function unpackNumber(packed: number): number {
  float.setInt32(0, packed & ~3)
  return (packed & 2 ? packed >> 2 : float.getFloat64(0)) / (packed & 1 ? 100 : 1)
}

function readGlobals(stream: Buffer) {
  const sheets: { start: number; hidden: boolean }[] = []
  const codes = new Map<number, string>()
  const formatIds: number[] = []
  let date1904 = false
  for (const [type, data] of recordsFrom(stream, 0)) {
    if (type === record.password) throw passwordProtected()
    if (type === record.date1904) date1904 = data.readUInt16LE(0) === 1
    else if (type === record.sheet) sheets.push({ start: data.readUInt32LE(0), hidden: (data.readUInt8(4) & 3) !== 0 })
    else if (type === record.format) codes.set(data.readUInt16LE(0), readString(data.subarray(2)))
    else if (type === record.style) formatIds.push(data.readUInt16LE(2))
  }
  if (sheets.length > limits.sheets) throw limitExceeded('sheets')
  if (new Set(sheets.map(({ start }) => start)).size < sheets.length) throw damagedFile()
  return { sheets, date1904, formats: formatIds.map((id) => numberFormat(id, codes.get(id))) }
}

const cellRecords: ReadonlySet<number> = new Set([
  record.formula,
  record.packedNumbers,
  record.sharedText,
  record.number,
  record.text,
  record.packedNumber,
])

/** Counts the rows with a cell, and checks what the library would allocate, before any cell is read. */
function checkSize(stream: Buffer, starts: readonly number[]): void {
  let rows = 0
  let cells = 0
  for (const start of starts) {
    const widths = new Map<number, number>()
    for (const [type, data] of recordsFrom(stream, start))
      if (cellRecords.has(type)) widths.set(data.readUInt16LE(0), Math.max(widths.get(data.readUInt16LE(0)) ?? 0, data.readUInt16LE(2) + 1))
    rows += widths.size
    for (const width of widths.values()) cells += width
    if (rows > limits.rows) throw limitExceeded('rows')
    if (cells > limits.cells) throw limitExceeded('cells')
  }
}

/** Reads the sheet details that the library omits. A cell's key is its row times 65,536 plus its column, both from 0. */
function readDetails(stream: Buffer, start: number, formats: readonly NumberFormat[]) {
  const numbers = new Map<number, { value: number; format: NumberFormat }>()
  const texts = new Map<number, string>()
  const hiddenRows = new Set<number>()
  const addNumber = (key: number, style: number, value: number) => numbers.set(key, { value, format: formats[style] ?? generalFormat })
  let key = 0
  for (const [type, data] of recordsFrom(stream, start)) {
    if (cellRecords.has(type)) key = data.readUInt16LE(0) * 65_536 + data.readUInt16LE(2)
    if (type === record.number || (type === record.formula && data.readUInt16LE(12) !== 0xffff))
      addNumber(key, data.readUInt16LE(4), data.readDoubleLE(6))
    else if (type === record.packedNumber || type === record.packedNumbers)
      for (let at = 4; at + 6 <= data.length; at += 6)
        addNumber(key + (at - 4) / 6, data.readUInt16LE(at), unpackNumber(data.readInt32LE(at + 2)))
    else if (type === record.formulaText) texts.set(key, readString(data))
    else if (type === record.row && data.readUInt8(12) & 0x20) hiddenRows.add(data.readUInt16LE(0))
  }
  return { numbers, texts, hiddenRows }
}

export async function readXls(bytes: Buffer, builder: WorkbookBuilder): Promise<void> {
  const streams = listStreams(bytes)
  if (streams.has('EncryptedPackage')) throw passwordProtected()
  const stream = streams.get('Workbook')?.()
  if (stream === undefined) throw damagedFile()
  const { sheets, formats, date1904 } = readGlobals(stream)
  checkSize(
    stream,
    sheets.map(({ start }) => start),
  )
  const { readXls: readCells } = await import('hucre')
  for (const [index, { name, rows, merges = [] }] of (await readCells(bytes)).sheets.entries()) {
    const sheet = builder.addSheet(name, sheets[index]?.hidden)
    sheet.merges = merges.map((merge) => ({ top: merge.startRow + 1, bottom: merge.endRow + 1, left: merge.startCol, right: merge.endCol }))
    const { numbers, texts, hiddenRows } = readDetails(stream, sheets[index]?.start ?? 0, formats)
    for (const [key, text] of texts) (rows[Math.floor(key / 65_536)] ??= [])[key % 65_536] = text
    // The arrays have holes, which `forEach` skips.
    rows.forEach((cells, row) => {
      cells.forEach((value, column) => {
        const number = numbers.get(row * 65_536 + column)
        const written =
          number === undefined
            ? builder.setCell(
                sheet,
                row + 1,
                column,
                typeof value === 'boolean' ? String(value).toUpperCase() : cleanText(String(value ?? '')),
              )
            : setNumber(builder, sheet, { line: row + 1, column, date1904, ...number })
        if (written !== undefined && hiddenRows.has(row)) written.hidden = true
      })
    })
  }
}
