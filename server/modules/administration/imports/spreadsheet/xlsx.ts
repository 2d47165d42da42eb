/**
 * Reads .xlsx (ECMA-376 part 1, §18) as a stream. The streaming readers of the spreadsheet libraries leave out merged cells, number formats
 * and hidden rows, and their other readers need over a gigabyte for a prefecture's roster.
 */
import { posix } from 'node:path'
import { generalFormat, type NumberFormat, numberFormat, setNumber } from './numbers.ts'
import { cleanText, damagedFile, limitExceeded, limits, missingResult, type Sheet, type WorkbookBuilder } from './workbook.ts'
import { decodeXml, parseXml } from './xml.ts'
import { listZipEntries, type ZipEntry } from './zip.ts'

type Entries = ReadonlyMap<string, ZipEntry>

interface Shared {
  builder: WorkbookBuilder
  strings: readonly string[]
  formats: readonly NumberFormat[]
  date1904: boolean
}

const isTrue = (value: string | undefined) => value === '1' || value === 'true'

/** Decodes a cell's text. Control characters are written as _x000D_. */
const cellText = (text: string) =>
  cleanText(text.includes('_x') ? text.replaceAll(/_x([\da-f]{4})_/gi, (_, hex: string) => String.fromCodePoint(parseInt(hex, 16))) : text)

/** Returns the column of a reference such as AB12, from 0. */
function columnOf(reference: string): number {
  let column = 0
  for (let at = 0; at < 3 && (reference.codePointAt(at) ?? 0) >= 65; at++) column = column * 26 + ((reference.codePointAt(at) ?? 0) & 31)
  return column - 1
}

function getEntry(entries: Entries, path: string | undefined): ZipEntry {
  const entry = entries.get(path?.toLowerCase() ?? '')
  if (entry === undefined) throw damagedFile()
  return entry
}

async function readRelationships(entries: Entries, part: string): Promise<{ id: string; type: string; path: string }[]> {
  const folder = posix.dirname(part)
  const found: { id: string; type: string; path: string }[] = []
  await parseXml(getEntry(entries, posix.join(folder, '_rels', `${posix.basename(part)}.rels`)).chunks(), {
    open(name, attributes) {
      if (name !== 'Relationship') return
      const { Id = '', Type = '', Target = '' } = attributes()
      found.push({ id: Id, type: posix.basename(Type), path: posix.resolve('/', folder, decodeXml(Target)).slice(1) })
      if (found.length > 2 * limits.sheets) throw limitExceeded('sheets')
    },
  })
  return found
}

async function readSharedStrings(entry: ZipEntry): Promise<string[]> {
  const strings: string[] = []
  let text = ''
  let inText = false
  let inPhonetic = false
  await parseXml(entry.chunks(), {
    open(name) {
      if (name === 'si') text = ''
      else if (name === 'rPh') inPhonetic = true
      inText = name === 't' && !inPhonetic
    },
    text(part) {
      if (inText) text += part
    },
    close(name) {
      inText = false
      if (name === 'rPh') inPhonetic = false
      else if (name === 'si' && strings.push(cellText(text)) > limits.cells) throw limitExceeded('cells')
    },
  })
  return strings
}

async function readFormats(entry: ZipEntry): Promise<NumberFormat[]> {
  const codes = new Map<number, string>()
  const ids: number[] = []
  let section = ''
  await parseXml(entry.chunks(), {
    open(name, attributes) {
      if (name === 'numFmts' || name === 'cellXfs') section = name
      else if (name === 'numFmt' && section === 'numFmts')
        codes.set(Number(attributes().numFmtId), decodeXml(attributes().formatCode ?? ''))
      else if (name === 'xf' && section === 'cellXfs' && ids.push(Number(attributes().numFmtId)) > 1_000_000) throw damagedFile()
    },
    close(name) {
      if (name === section) section = ''
    },
  })
  const formats = new Map([...new Set(ids)].map((id) => [id, numberFormat(id, codes.get(id))]))
  return ids.map((id) => formats.get(id) ?? generalFormat)
}

/** Counts rows that have a value without parsing, so that too long a file is refused at once. */
async function countRows(entry: ZipEntry, stopAfter: number): Promise<number> {
  const valueEnd = /[^>]<\/(?:\w{1,9}:)?[vt]>/g
  let count = 0
  let inCountedRow = false
  /** The unread end of the last chunk, in which a tag may have begun. */
  let rest = ''
  for await (const chunk of entry.chunks()) {
    const text = rest + chunk.toString('latin1')
    let read = 0
    for (let at = 0; at >= 0;) {
      read = at
      if (inCountedRow) at = text.indexOf('row>', at)
      else {
        valueEnd.lastIndex = at
        at = valueEnd.test(text) ? valueEnd.lastIndex : -1
        if (at >= 0) count++
      }
      if (at >= 0) inCountedRow = !inCountedRow
    }
    rest = text.slice(Math.max(read, text.length - 16))
    if (count > stopAfter) break
  }
  return count
}

async function readSheet(entry: ZipEntry, sheet: Sheet, { builder, strings, formats, date1904 }: Shared): Promise<void> {
  let line = 0
  let column = -1
  let hidden = false
  let type: string | undefined
  let style = 0
  let value: string | undefined
  let hasFormula = false
  let inValue = false
  let inPhonetic = false

  function writeCell() {
    if (!value)
      return hasFormula && (value === undefined || type !== 'str') ? builder.setCell(sheet, line, column, missingResult) : undefined
    if ((type ?? 'n') === 'n' && value.trim() !== '' && Number.isFinite(Number(value)))
      return setNumber(builder, sheet, { line, column, value: Number(value), format: formats[style] ?? generalFormat, date1904 })
    const text = type === 's' ? strings[Number(value)] : type === 'b' ? (isTrue(value) ? 'TRUE' : 'FALSE') : cellText(value)
    if (text === undefined) throw damagedFile()
    return builder.setCell(sheet, line, column, type === 'd' ? text.slice(0, 10) : text)
  }

  await parseXml(entry.chunks(), {
    open(name, attributes) {
      if (name === 'c') {
        const { r, t, s } = attributes()
        column = r === undefined ? column + 1 : columnOf(r)
        type = t
        style = Number(s ?? 0)
        value = undefined
        hasFormula = false
      } else if (name === 'v' || (name === 't' && !inPhonetic)) {
        inValue = true
        value ??= ''
      } else if (name === 'row') {
        const row = attributes()
        line = row.r === undefined ? line + 1 : Number(row.r)
        column = -1
        hidden = isTrue(row.hidden)
      } else if (name === 'f') hasFormula = true
      else if (name === 'rPh') inPhonetic = true
      else if (name === 'mergeCell') {
        const [, left = '', top, right = '', bottom] = /^([A-Z]+)(\d+):([A-Z]+)(\d+)$/.exec(attributes().ref ?? '') ?? []
        if (top !== undefined) sheet.merges.push({ top: Number(top), bottom: Number(bottom), left: columnOf(left), right: columnOf(right) })
        if (sheet.merges.length > limits.cells / 4) throw limitExceeded('cells')
      }
    },
    text(part) {
      if (inValue) value += part
    },
    close(name) {
      inValue = false
      if (name === 'rPh') inPhonetic = false
      if (name !== 'c') return
      const row = writeCell()
      if (hidden && row !== undefined) row.hidden = true
    },
  })
}

export async function readXlsx(bytes: Buffer, builder: WorkbookBuilder): Promise<void> {
  const entries = listZipEntries(bytes)
  const main = (await readRelationships(checkSize(entries), '')).find(({ type }) => type === 'officeDocument')?.path ?? ''
  if (!main.endsWith('.xml')) throw damagedFile()
  const related = await readRelationships(entries, main)
  const sheets: { sheet: Sheet; entry: ZipEntry }[] = []
  let date1904 = false
  await parseXml(getEntry(entries, main).chunks(), {
    open(name, attributes) {
      if (name === 'workbookPr') date1904 ||= isTrue(attributes().date1904)
      if (name !== 'sheet') return
      const { name: title = '', state = 'visible', ...others } = attributes()
      const id = Object.entries(others).find(([key]) => key.endsWith(':id'))?.[1]
      const entry = getEntry(entries, related.find((part) => part.id === id)?.path)
      if (sheets.some((other) => other.entry === entry)) throw damagedFile()
      sheets.push({ sheet: builder.addSheet(decodeXml(title), state !== 'visible'), entry })
    },
  })
  if (sheets.length === 0) throw damagedFile()

  let room: number = limits.rows
  for (const { entry } of sheets) {
    room -= await countRows(entry, room)
    if (room < 0) throw limitExceeded('rows')
  }

  const findPart = (type: string) => entries.get(related.find((part) => part.type === type)?.path.toLowerCase() ?? '')
  const [stringsPart, stylesPart] = [findPart('sharedStrings'), findPart('styles')]
  const strings = stringsPart === undefined ? [] : await readSharedStrings(stringsPart)
  const formats = stylesPart === undefined ? [] : await readFormats(stylesPart)
  for (const { sheet, entry } of sheets) await readSheet(entry, sheet, { builder, strings, formats, date1904 })
}

function checkSize(entries: Entries): Entries {
  if ([...entries.values()].reduce((sum, { size }) => sum + size, 0) > limits.unpackedBytes) throw limitExceeded('unpackedBytes')
  return entries
}
