/**
 * Streams an Excel workbook with the layout of `workbook` (../ledgers.ts). It writes the XML itself, because the streaming writer of exceljs
 * does not wait for a slow destination and so buffers without limit.
 */
import { PassThrough, type Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { ZipFile } from 'yazl'
import { assertNoTransaction } from '#platform'
import type { SheetLayout } from '../ledgers.ts'

/** Excel's limit of 1,048,576 rows, less the header. */
const maxRowsPerSheet = 1_048_575
/** Excel counts days from 1899-12-30. */
const excelDayOf1970 = 25_569

const schemas = 'http://schemas.openxmlformats.org'
const declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
const mainNamespace = `xmlns="${schemas}/spreadsheetml/2006/main"`

/** Positions in `cellXfs` below. */
const styleIds = { text: 1, wrappedText: 2, 'yyyy-mm-dd': 3, '0': 4, '0.00': 5, header: 6 }
const cellFormat = (numberFormat: number, alignment = 'vertical="top"', font = 0, fill = 0): string =>
  `<xf numFmtId="${numberFormat}" fontId="${font}" fillId="${fill}" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1" applyFill="1" applyAlignment="1"><alignment ${alignment}/></xf>`
const stylesXml = `<styleSheet ${mainNamespace}><numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy-mm-dd"/></numFmts>
<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>
<fills count="3"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>
<fill><patternFill patternType="solid"><fgColor rgb="FFEDF2F0"/></patternFill></fill></fills>
<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
<cellXfs count="7">${cellFormat(0)}${cellFormat(49)}${cellFormat(49, 'vertical="top" wrapText="1"')}${cellFormat(164)}${cellFormat(1)}${cellFormat(2)}
${cellFormat(49, 'horizontal="center" vertical="center"', 1, 2)}</cellXfs></styleSheet>`

// oxlint-disable-next-line no-control-regex -- XML does not allow these characters
const specialCharacters = /[&<>"\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]|_(?=x[\da-f]{4}_)/gi

/** Escapes markup and Excel's own `_x0041_` notation, and drops the characters that XML does not allow. */
const escapeXml = (text: string): string =>
  text.replaceAll(specialCharacters, (found) => (found === '_' ? '_x005F_' : '&<>"'.includes(found) ? `&#${found.charCodeAt(0)};` : ''))

/** 0 is A, and 26 is AA. */
const columnLetters = (index: number): string =>
  (index < 26 ? '' : columnLetters(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26))

/** Text is an inline string, which Excel never reads as a formula. */
function cellXml(address: string, style: number, value: string | number | Date | null): string {
  if (value === null || value === '') return ''
  if (typeof value === 'string')
    return `<c r="${address}" s="${style}" t="inlineStr"><is><t xml:space="preserve">${escapeXml(value)}</t></is></c>`
  return `<c r="${address}" s="${style}"><v>${typeof value === 'number' ? value : value.getTime() / 86_400_000 + excelDayOf1970}</v></c>`
}

const columnWidthsXml = (widths: readonly number[]): string =>
  `<cols>${widths.map((width, n) => `<col min="${n + 1}" max="${n + 1}" width="${width}" customWidth="1"/>`).join('')}</cols>`

/** Yields one sheet. @param take returns at most that many further rows, and none at the end */
async function* sheetXml<Row>(
  { columns }: SheetLayout<Row>,
  take: (limit: number) => Promise<Row[]>,
  maxRows: number,
): AsyncGenerator<string> {
  const cells = columns.map((column, n) => ({
    column,
    letters: columnLetters(n),
    style: styleIds[column.format ?? (column.width > 30 ? 'wrappedText' : 'text')],
  }))
  yield `${declaration}<worksheet ${mainNamespace}><sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>
<sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>
${columnWidthsXml(columns.map(({ width }) => width))}
<sheetData><row r="1">${cells.map(({ column, letters }) => cellXml(`${letters}1`, styleIds.header, column.head)).join('')}</row>`
  let line = 1
  for (let rows = await take(maxRows); rows.length > 0; rows = await take(maxRows + 1 - line)) {
    let xml = ''
    for (const row of rows) {
      line += 1
      xml += `<row r="${line}">`
      for (const { column, letters, style } of cells) xml += cellXml(`${letters}${line}`, style, column.value(row))
      xml += '</row>'
    }
    yield xml
  }
  yield `</sheetData><autoFilter ref="A1:${columnLetters(columns.length - 1)}${line}"/>
<pageSetup paperSize="9" orientation="landscape" fitToHeight="0"/></worksheet>`
}

const notesXml = (lines: readonly string[]): string =>
  `<worksheet ${mainNamespace}>${columnWidthsXml([90])}<sheetData>${lines
    .map((line, n) => `<row r="${n + 1}">${cellXml(`A${n + 1}`, styleIds.text, line)}</row>`)
    .join('')}</sheetData></worksheet>`

/** The files that list the sheets, by their path in the zip. */
function indexFiles(sheetNames: readonly string[]): Record<string, string> {
  const perSheet = (xml: (number: number, name: string) => string) => sheetNames.map((name, n) => xml(n + 1, name)).join('')
  const relationships = (xml: string) => `<Relationships xmlns="${schemas}/package/2006/relationships">${xml}</Relationships>`
  const relationship = (id: string, type: string, target: string) =>
    `<Relationship Id="${id}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`
  const contentType = (path: string, type: string) =>
    `<Override PartName="/xl/${path}.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`
  return {
    'xl/workbook.xml': `<workbook ${mainNamespace} xmlns:r="${schemas}/officeDocument/2006/relationships"><bookViews><workbookView/></bookViews>
<sheets>${perSheet((n, name) => `<sheet name="${escapeXml(name)}" sheetId="${n}" r:id="rId${n}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': relationships(
      perSheet((n) => relationship(`rId${n}`, 'worksheet', `worksheets/sheet${n}.xml`)) + relationship('styles', 'styles', 'styles.xml'),
    ),
    '_rels/.rels': relationships(relationship('rId1', 'officeDocument', 'xl/workbook.xml')),
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>
${contentType('workbook', 'sheet.main')}${contentType('styles', 'styles')}${perSheet((n) => contentType(`worksheets/sheet${n}`, 'worksheet'))}</Types>`,
  }
}

async function fillZip<Row>(
  zip: ZipFile,
  layout: SheetLayout<Row>,
  batches: AsyncIterator<readonly Row[]>,
  maxRows: number,
  signal: AbortSignal,
): Promise<void> {
  let pending: Row[] = []
  let total = 0
  async function hasRows(): Promise<boolean> {
    while (pending.length === 0) {
      const batch = await batches.next()
      if (batch.done === true) return false
      pending = [...batch.value]
      total += pending.length
    }
    return true
  }
  const take = async (limit: number) => ((await hasRows()) ? pending.splice(0, limit) : [])
  const names: string[] = []
  do {
    names.push(names.length === 0 ? layout.sheetName : `${layout.sheetName}（${names.length + 1}）`)
    const sheet = new PassThrough()
    zip.addReadStream(sheet, `xl/worksheets/sheet${names.length}.xml`)
    await pipeline(sheetXml(layout, take, maxRows), sheet, { signal })
  } while (await hasRows())
  const files = {
    [`xl/worksheets/sheet${names.length + 1}.xml`]: notesXml(layout.about(total)),
    'xl/styles.xml': stylesXml,
    ...indexFiles([...names, '说明']),
  }
  for (const [path, xml] of Object.entries(files)) zip.addBuffer(Buffer.from(declaration + xml), path)
  zip.end()
}

/**
 * Returns the bytes of an .xlsx file. Batches are read only as fast as the stream is, and an error in them fails the stream.
 * @param maxRows data rows per sheet; further rows continue on the next sheet
 */
export function streamWorkbook<Row>(layout: SheetLayout<Row>, batches: AsyncIterator<readonly Row[]>, maxRows = maxRowsPerSheet): Readable {
  assertNoTransaction('an export')
  const zip = new ZipFile()
  const output = zip.outputStream as Readable
  const closed = new AbortController()
  output.once('close', () => closed.abort())
  zip.on('error', (error: Error) => output.destroy(error))
  fillZip(zip, layout, batches, maxRows, closed.signal).catch((error: Error) => output.destroy(error))
  return output
}
