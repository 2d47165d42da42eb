/** Reads the HTML tables and "XML Spreadsheet 2003" files that older systems export under the name .xls. */
import { fromHtml } from 'hucre'
import { generalFormat, type NumberFormat, numberFormat, setNumber, toDayCount } from './numbers.ts'
import { cleanText, damagedFile, limitExceeded, limits, type Sheet, type WorkbookBuilder } from './workbook.ts'
import { decodeXml, parseXml } from './xml.ts'

function countMatches(text: string, pattern: RegExp): number {
  let count = 0
  while (pattern.test(text)) count++
  return count
}

/** The library decodes only XML's entities. These others occur in names and addresses. */
const htmlEntities = new Map(
  Object.entries({
    nbsp: ' ',
    ensp: ' ',
    emsp: ' ',
    middot: '·',
    bull: '•',
    mdash: '—',
    ndash: '–',
    ldquo: '“',
    rdquo: '”',
    lsquo: '‘',
    rsquo: '’',
    hellip: '…',
    yen: '¥',
  }),
)

/** Reads each HTML table as a sheet. */
export function readHtml(html: string, name: string, builder: WorkbookBuilder): void {
  if (countMatches(html, /<tr[\s>]/gi) > limits.rows) throw limitExceeded('rows')
  const tables = html.split(/(?=<table[\s>])/i).filter((part) => /^<table/i.test(part))
  if (tables.length === 0) throw damagedFile()
  for (const [index, table] of tables.entries()) {
    const sheet = builder.addSheet(tables.length === 1 ? name : `${name} ${index + 1}`)
    const decoded = table.replaceAll(/&([a-z]{3,6});/g, (entity, entityName: string) => htmlEntities.get(entityName) ?? entity)
    const { rows, merges = [] } = fromHtml(decoded, { typeInference: false, classes: false })
    // The library stops without an error at markup that it cannot read.
    if (rows.length < countMatches(table, /<tr(\s[^<>]*)?>\s*<t[dh]/gi)) throw damagedFile()
    sheet.merges = merges.map((merge) => ({ top: merge.startRow + 1, bottom: merge.endRow + 1, left: merge.startCol, right: merge.endCol }))
    for (const [row, cells] of rows.entries())
      for (const [column, value] of cells.entries()) builder.setCell(sheet, row + 1, column, cleanText(String(value ?? '')))
  }
}

/** The ids of the built-in number formats that this format writes by name. */
const namedFormats = new Map(
  Object.entries({
    'General Number': 0,
    Fixed: 2,
    Standard: 4,
    Currency: 7,
    Percent: 10,
    Scientific: 11,
    'Short Date': 14,
    'Medium Date': 15,
    'Long Date': 31,
    'General Date': 22,
    'Short Time': 20,
    'Medium Time': 18,
    'Long Time': 21,
  }),
)

export async function readXmlSpreadsheet(xml: string, builder: WorkbookBuilder): Promise<void> {
  if (countMatches(xml, /<\/(ss:)?Row>/g) > limits.rows) throw limitExceeded('rows')
  let sheet: Sheet | undefined
  let line = 0
  let column = 0
  let nextColumn = 0
  let hidden = false
  let inComment = false
  let type: string | undefined
  let value = ''
  let styleId: string | undefined
  const formats = new Map<string | undefined, NumberFormat>()
  const bytes = Buffer.from(xml)
  const chunks = Array.from({ length: Math.ceil(bytes.length / 65_536) }, (_, n) => bytes.subarray(n * 65_536, (n + 1) * 65_536))
  await parseXml(chunks, {
    open(name, attributes) {
      const get = (key: string) => attributes()[`ss:${key}`] ?? attributes()[key]
      if (name === 'Style') styleId = get('ID')
      else if (name === 'NumberFormat') {
        const code = decodeXml(get('Format') ?? '')
        formats.set(styleId, numberFormat(namedFormats.get(code) ?? 0, namedFormats.has(code) ? undefined : code))
      } else if (name === 'Worksheet') {
        sheet = builder.addSheet(decodeXml(get('Name') ?? ''))
        line = 0
      } else if (name === 'Row') {
        line = Number(get('Index') ?? line + 1)
        nextColumn = 0
        hidden = get('Hidden') === '1'
      } else if (name === 'Cell') {
        styleId = get('StyleID')
        column = Number(get('Index') ?? nextColumn + 1) - 1
        const merge = {
          top: line,
          bottom: line + Number(get('MergeDown') ?? 0),
          left: column,
          right: column + Number(get('MergeAcross') ?? 0),
        }
        if (merge.bottom > line || merge.right > column) sheet?.merges.push(merge)
        nextColumn = merge.right + 1
      } else if (name === 'Comment') inComment = true
      else if (name === 'Visible' || (name === 'Data' && !inComment)) {
        type = get('Type')
        value = ''
      }
    },
    text(part) {
      value += part
    },
    close(name) {
      if (name === 'Comment') inComment = false
      if (sheet === undefined) return
      if (name === 'Visible') sheet.hidden = value.includes('Hidden')
      if (name !== 'Data' || inComment) return
      const number = type === 'DateTime' ? toDayCount(value) : type === 'Number' && value.trim() !== '' ? Number(value) : NaN
      const styled = formats.get(styleId) ?? generalFormat
      const format = type === 'DateTime' && styled.kind === 'number' ? numberFormat(14) : styled
      const row = Number.isFinite(number)
        ? setNumber(builder, sheet, { line, column, value: number, format, date1904: false })
        : builder.setCell(sheet, line, column, cleanText(value))
      if (hidden && row !== undefined) row.hidden = true
    },
  })
}
