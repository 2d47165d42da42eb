/**
 * Reads .xlsx (ECMA-376 part 1, §18) as a stream. The streaming readers of the spreadsheet libraries leave out merged cells, number formats
 * and hidden rows, and their other readers need over a gigabyte for a prefecture's roster.
 */
import { posix } from 'node:path'
import { type CellStyle, defaultStyle, numberFormat, setNumber, toDayCount } from './numbers.ts'
import { annotate, flattenCell, type RichText } from './richText.ts'
import { cleanText, damagedFile, limitExceeded, limits, missingResult, type Sheet, type WorkbookBuilder } from './workbook.ts'
import { isTrue, readSharedStrings, readStyles, StringReader, unescapeCell } from './xlsxStyles.ts'
import { decodeXml, parseXml } from './xml.ts'
import { listZipEntries, type ZipEntry } from './zip.ts'

type Entries = ReadonlyMap<string, ZipEntry>

interface Shared {
  builder: WorkbookBuilder
  strings: readonly RichText[]
  styles: readonly CellStyle[]
  date1904: boolean
}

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
  const entry = entries.get(posix.join(folder, '_rels', `${posix.basename(part)}.rels`).toLowerCase())
  if (entry === undefined) return []
  await parseXml(entry.chunks(), {
    open(name, attributes) {
      if (name !== 'Relationship') return
      const { Id = '', Type = '', Target = '' } = attributes()
      // A sheet can have a link in every row.
      if (/\/(hyperlink|image|ctrlProp|control)$/.test(Type)) return
      found.push({ id: Id, type: posix.basename(Type), path: posix.resolve('/', folder, decodeXml(Target)).slice(1) })
      if (found.length > 2 * limits.sheets) throw limitExceeded('sheets')
    },
  })
  return found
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

async function readSheet(entry: ZipEntry, sheet: Sheet, { builder, strings, styles, date1904 }: Shared): Promise<void> {
  let line = 0
  let column = -1
  let hidden = false
  let type: string | undefined
  let style = 0
  let value: string | undefined
  let hasFormula = false
  let inValue = false
  let inline: RichText | undefined
  const inlineReader = new StringReader()

  function writeCell() {
    const { format, font } = styles[style] ?? defaultStyle
    if (!value && inline === undefined)
      return hasFormula && (value === undefined || type !== 'str') ? builder.setCell(sheet, line, column, missingResult) : undefined
    const number = !value?.trim() ? NaN : type === 'd' ? toDayCount(value) : (type ?? 'n') === 'n' ? Number(value) : NaN
    if (Number.isFinite(number)) {
      if (font?.struck) annotate(sheet, { kind: 'struck', line, column })
      const asDate = type === 'd' && { format: format.kind === 'number' ? numberFormat(14) : format, date1904: false }
      return setNumber(builder, sheet, { line, column, value: number, format, date1904, ...asDate })
    }
    const content =
      inline ??
      (type === 's' ? strings[Number(value)] : type === 'b' ? (isTrue(value) ? 'TRUE' : 'FALSE') : cleanText(unescapeCell(value ?? '')))
    if (content === undefined) throw damagedFile()
    return builder.setCell(sheet, line, column, flattenCell(sheet, line, column, content, font))
  }

  await parseXml(entry.chunks(), {
    open(name, attributes) {
      if (name === 'c') {
        const { r, t, s } = attributes()
        column = r === undefined ? column + 1 : columnOf(r)
        type = t
        style = Number(s ?? 0)
        value = inline = undefined
        hasFormula = false
      } else if (name === 'v') {
        inValue = true
        value ??= ''
      } else if (name === 'row') {
        const row = attributes()
        line = row.r === undefined ? line + 1 : Number(row.r)
        column = -1
        hidden = isTrue(row.hidden)
      } else if (name === 'f') hasFormula = true
      else if (name === 'mergeCell') {
        const [, left = '', top, right = '', bottom] = /^([A-Z]+)(\d+):([A-Z]+)(\d+)$/.exec(attributes().ref ?? '') ?? []
        if (top !== undefined) sheet.merges.push({ top: Number(top), bottom: Number(bottom), left: columnOf(left), right: columnOf(right) })
        if (sheet.merges.length > limits.cells / 4) throw limitExceeded('cells')
      } else inlineReader.open(name, attributes)
    },
    text(part) {
      if (inValue) value += part
      else inlineReader.text(part)
    },
    close(name) {
      inValue = false
      inlineReader.close(name)
      if (name === 'is') inline = inlineReader.take()
      if (name !== 'c') return
      const row = writeCell()
      if (hidden && row !== undefined) row.hidden = true
    },
  })
}

/** Annotates the cells that have a comment, or in which a picture or a text box starts. @param unread parts that no sheet has used yet */
async function readAnnotations(unread: Map<string, ZipEntry>, sheetPath: string, sheet: Sheet): Promise<void> {
  for (const { type, path } of await readRelationships(unread, sheetPath)) {
    const entry = type === 'comments' || type === 'drawing' ? unread.get(path.toLowerCase()) : undefined
    if (entry === undefined) continue
    unread.delete(path.toLowerCase())
    const anchor = { line: 1, column: 0 }
    let inStart = false
    let value = ''
    await parseXml(entry.chunks(), {
      open(name, attributes) {
        value = ''
        inStart ||= name === 'from'
        if (name !== 'comment') return
        const { ref = '' } = attributes()
        annotate(sheet, { kind: 'comment', line: Number(ref.replace(/^\D+/, '')), column: columnOf(ref) })
      },
      text: (part) => void (value += part),
      close(name) {
        if (name === 'from') inStart = false
        else if (inStart && name === 'col') anchor.column = Number(value)
        else if (inStart && name === 'row') anchor.line = Number(value) + 1
        else if (type === 'drawing' && (name === 'pic' || (name === 't' && value.trim() !== '')))
          annotate(sheet, { kind: 'picture', ...anchor })
      },
    })
  }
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
  const styles = stylesPart === undefined ? [] : await readStyles(stylesPart)
  const unread = new Map(entries)
  for (const { sheet, entry } of sheets) {
    await readSheet(entry, sheet, { builder, strings, styles, date1904 })
    await readAnnotations(unread, entry.path, sheet)
  }
}

function checkSize(entries: Entries): Entries {
  if ([...entries.values()].reduce((sum, { size }) => sum + size, 0) > limits.unpackedBytes) throw limitExceeded('unpackedBytes')
  return entries
}
