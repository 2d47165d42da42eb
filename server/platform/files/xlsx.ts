/** Writes tables as .xlsx. It writes the XML itself, because hucre's streaming writer has no drop-down lists, prompts or print setup. */
import { PassThrough, type Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import { ZipFile } from 'yazl'
import { columnName } from '#contract/columnName'
import { assertNoTransaction } from '../db/transact.ts'

/** A date is read in UTC. */
export type CellValue = string | number | Date | null

interface CellStyle {
  /** The Excel number format. Defaults to text. */
  format?: string | undefined
  horizontal?: 'left' | 'center' | 'right'
  vertical?: 'top' | 'center'
  wraps?: boolean
  isBold?: boolean
  /** Colours are RRGGBB. */
  colour?: string
  fill?: string
}

export interface TableColumn extends CellStyle {
  /** A sheet without headings has no header row. */
  heading?: string
  headingStyle?: CellStyle
  /** In characters. */
  width: number
  /** Shown when a cell of the column is selected. */
  prompt?: string
  /** Formula of a drop-down list, which offers values and refuses none. */
  list?: string
}

export interface TableSheet {
  name: string
  columns: readonly TableColumn[]
  /** Read after the rows of the sheets before it. */
  rows: Iterable<readonly CellValue[]> | AsyncIterable<readonly CellValue[]>
  isBoldRow?: (index: number) => boolean
  frozenColumns?: number
  hasFilter?: boolean
  /** Prints on A4, one page wide, with the header on each page. */
  orientation?: 'portrait' | 'landscape'
}

/** Drop-down lists and prompts reach down to this row. */
const lastValidatedLine = 5000
/** Excel's limit of 1,048,576 rows, less the header. */
const maxRowsPerSheet = 1_048_575
/** Excel counts days from 1899-12-30. */
const excelDayOf1970 = 25_569

const schemas = 'http://schemas.openxmlformats.org'
const declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
const mainNamespace = `xmlns="${schemas}/spreadsheetml/2006/main"`

// oxlint-disable-next-line no-control-regex -- XML does not allow these characters
const specialCharacters = /[&<>"\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]|_(?=x[\da-f]{4}_)/gi

/** Escapes markup and Excel's own `_x0041_` notation, and drops the characters that XML does not allow. */
const escapeXml = (text: string): string =>
  text.replaceAll(specialCharacters, (found) => (found === '_' ? '_x005F_' : '&<>"'.includes(found) ? `&#${found.charCodeAt(0)};` : ''))

/** Text is an inline string, which Excel never reads as a formula. */
function cellXml(address: string, style: number, value: CellValue): string {
  if (value === null || value === '') return ''
  if (typeof value === 'string')
    return `<c r="${address}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${escapeXml(value)}</t></is></c>`
  const number = typeof value === 'number' ? value : value.getTime() / 86_400_000 + excelDayOf1970
  return Number.isFinite(number) ? `<c r="${address}" s="${style}"><v>${number}</v></c>` : ''
}

const listXml = (tag: string, items: readonly string[]): string => (items.length === 0 ? '' : `<${tag}>${items.join('')}</${tag}>`)

/** Returns the position of an item, and appends it if it is new. */
const intern = (list: string[], item: string): number => (list.includes(item) ? list.indexOf(item) : list.push(item) - 1)

const builtInFormats: Record<string, number> = { General: 0, '0': 1, '0.00': 2, '#,##0': 3, '#,##0.00': 4, '@': 49 }
const firstCustomFormat = 164

function createStyles(): { idOf: (style: CellStyle) => number; toXml: () => string } {
  const [formats, fonts, cells]: [string[], string[], string[]] = [[], [], []]
  // Excel reserves the first two fills.
  const fills = ['none', 'gray125'].map((type) => `<fill><patternFill patternType="${type}"/></fill>`)
  function idOf({ format = '@', horizontal, vertical, wraps, isBold, colour, fill }: CellStyle): number {
    const formatId = builtInFormats[format] ?? firstCustomFormat + intern(formats, format)
    const font = `<font>${isBold ? '<b/>' : ''}<sz val="11"/>${colour ? `<color rgb="FF${colour}"/>` : ''}<name val="Calibri"/></font>`
    const fillId = fill ? intern(fills, `<fill><patternFill patternType="solid"><fgColor rgb="FF${fill}"/></patternFill></fill>`) : 0
    const xml = `<xf numFmtId="${formatId}" fontId="${intern(fonts, font)}" fillId="${fillId}" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1" applyFill="1"
applyAlignment="1"><alignment${horizontal ? ` horizontal="${horizontal}"` : ''}${vertical ? ` vertical="${vertical}"` : ''}${wraps ? ' wrapText="1"' : ''}/></xf>`
    return intern(cells, xml)
  }
  idOf({ format: 'General' })
  const formatXml = (code: string, n: number) => `<numFmt numFmtId="${firstCustomFormat + n}" formatCode="${escapeXml(code)}"/>`
  const counted = (tag: string, items: string[]) => listXml(tag, items).replace('>', ` count="${items.length}">`)
  const toXml = () => `<styleSheet ${mainNamespace}>${counted('numFmts', formats.map(formatXml))}${counted('fonts', fonts)}
${counted('fills', fills)}<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>${counted('cellXfs', cells)}</styleSheet>`
  return { idOf, toXml }
}

function validationXml({ prompt, list }: TableColumn, index: number): string[] {
  if (prompt === undefined && list === undefined) return []
  const message = prompt === undefined ? '' : ` showInputMessage="1" prompt="${escapeXml(prompt.slice(0, 255))}"`
  const rule = list === undefined ? '>' : ` type="list" allowBlank="1"><formula1>${escapeXml(list)}</formula1>`
  return [`<dataValidation sqref="${columnName(index)}2:${columnName(index)}${lastValidatedLine}"${message}${rule}</dataValidation>`]
}

async function* sheetXml(sheet: TableSheet, idOf: (style: CellStyle) => number): AsyncGenerator<string> {
  const { columns, rows, isBoldRow, frozenColumns = 0, hasFilter, orientation } = sheet
  const [plain, bold] = [columns.map(idOf), columns.map((column) => idOf({ ...column, isBold: true }))]
  const headings = columns.flatMap(({ heading }) => heading ?? [])
  const headingStyles = columns.map((column) => idOf({ ...column, isBold: true, ...column.headingStyle }))
  let [line, index] = [0, 0]
  const rowXml = (cells: readonly CellValue[], styles: number[]) =>
    `<row r="${++line}">${cells.map((value, n) => cellXml(`${columnName(n)}${line}`, styles[n] ?? 0, value)).join('')}</row>`
  const split = frozenColumns > 0 ? `xSplit="${frozenColumns}" activePane="bottomRight"` : 'activePane="bottomLeft"'
  const pane = `<pane ${split} ySplit="1" topLeftCell="${columnName(frozenColumns)}2" state="frozen"/>`
  const widths = columns.map(({ width }, n) => `<col min="${n + 1}" max="${n + 1}" width="${width}" style="${plain[n]}" customWidth="1"/>`)
  let xml = `${declaration}<worksheet ${mainNamespace}>${orientation ? '<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>' : ''}
<sheetViews><sheetView workbookViewId="0">${headings.length > 0 ? pane : ''}</sheetView></sheetViews>
${listXml('cols', widths)}<sheetData>${headings.length > 0 ? rowXml(headings, headingStyles) : ''}`
  for await (const cells of rows) {
    xml += rowXml(cells, isBoldRow?.(index++) ? bold : plain)
    if (xml.length < 65_536) continue
    yield xml
    xml = ''
  }
  yield `${xml}</sheetData>${hasFilter ? `<autoFilter ref="A1:${columnName(columns.length - 1)}${line}"/>` : ''}
${listXml('dataValidations', columns.flatMap(validationXml))}
${orientation ? `<pageSetup paperSize="9" orientation="${orientation}" fitToHeight="0"/>` : ''}</worksheet>`
}

/** The files that list the sheets, by their path in the zip. */
function indexFiles(sheets: readonly TableSheet[]): Record<string, string> {
  const perSheet = (xml: (number: number, name: string) => string) => sheets.map(({ name }, n) => xml(n + 1, name)).join('')
  const relationships = (xml: string) => `<Relationships xmlns="${schemas}/package/2006/relationships">${xml}</Relationships>`
  const relationship = (id: string, type: string, target: string) =>
    `<Relationship Id="${id}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`
  const contentType = (path: string, type: string) =>
    `<Override PartName="/xl/${path}.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`
  const printTitles = sheets.flatMap(({ name, orientation }, n) =>
    orientation
      ? `<definedName name="_xlnm.Print_Titles" localSheetId="${n}">'${escapeXml(name.replaceAll("'", "''"))}'!$1:$1</definedName>`
      : [],
  )
  return {
    'xl/workbook.xml': `<workbook ${mainNamespace} xmlns:r="${schemas}/officeDocument/2006/relationships"><bookViews><workbookView/></bookViews>
<sheets>${perSheet((n, name) => `<sheet name="${escapeXml(name)}" sheetId="${n}" r:id="rId${n}"/>`)}</sheets>${listXml('definedNames', printTitles)}</workbook>`,
    'xl/_rels/workbook.xml.rels': relationships(
      perSheet((n) => relationship(`rId${n}`, 'worksheet', `worksheets/sheet${n}.xml`)) + relationship('styles', 'styles', 'styles.xml'),
    ),
    '_rels/.rels': relationships(relationship('rId1', 'officeDocument', 'xl/workbook.xml')),
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>
${contentType('workbook', 'sheet.main')}${contentType('styles', 'styles')}${perSheet((n) => contentType(`worksheets/sheet${n}`, 'worksheet'))}</Types>`,
  }
}

/** Excel needs sheet names to be unique, of at most 31 characters, and without `* ? : \ / [ ]`. */
function toSheetName(wanted: string, taken: readonly TableSheet[], number = 1): string {
  const suffix = number === 1 ? '' : `（${number}）`
  const name = (wanted.slice(0, 31 - suffix.length).replaceAll(/[*?:\\/[\]\p{Cc}\p{Cs}]|^'|'$/gu, '_') || 'Sheet1') + suffix
  return taken.some((each) => each.name.toLowerCase() === name.toLowerCase()) ? toSheetName(wanted, taken, number + 1) : name
}

async function fillZip(zip: ZipFile, sheets: readonly TableSheet[], maxRows: number, signal: AbortSignal): Promise<void> {
  const styles = createStyles()
  const written: TableSheet[] = []
  for (const sheet of sheets) {
    const rows = Symbol.asyncIterator in sheet.rows ? sheet.rows[Symbol.asyncIterator]() : sheet.rows[Symbol.iterator]()
    let next = await rows.next()
    async function* takeRows() {
      for (let count = 0; count < maxRows && next.done !== true; count += 1, next = await rows.next()) yield next.value
    }
    do {
      written.push({ ...sheet, name: toSheetName(sheet.name, written) })
      const entry = new PassThrough()
      zip.addReadStream(entry, `xl/worksheets/sheet${written.length}.xml`)
      await pipeline(sheetXml({ ...sheet, rows: takeRows() }, styles.idOf), entry, { signal })
    } while (next.done !== true)
  }
  const files = { 'xl/styles.xml': styles.toXml(), ...indexFiles(written) }
  for (const [path, xml] of Object.entries(files)) zip.addBuffer(Buffer.from(declaration + xml), path)
  zip.end()
}

/**
 * Returns the bytes of an .xlsx file. Rows are read only as fast as the stream is, and an error in them fails the stream.
 * @param maxRows data rows per sheet; further rows continue on the next sheet
 */
export function streamXlsx(sheets: readonly TableSheet[], maxRows = maxRowsPerSheet): Readable {
  assertNoTransaction('a workbook')
  const zip = new ZipFile()
  const output = zip.outputStream as Readable
  const closed = new AbortController()
  output.once('close', () => closed.abort())
  zip.on('error', (error: Error) => output.destroy(error))
  fillZip(zip, sheets, maxRows, closed.signal).catch((error: Error) => output.destroy(error))
  return output
}

/** Like `streamXlsx`, for a file that fits in memory. */
export const writeXlsx = (sheets: readonly TableSheet[]): Promise<Buffer> => buffer(streamXlsx(sheets))
