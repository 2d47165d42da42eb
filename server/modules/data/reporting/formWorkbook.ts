/** Opens and saves an office's workbook with hucre, and restores the parts of the layout that its round trip loses. */
import { strFromU8, strToU8, type Unzipped, unzipSync, zipSync } from 'fflate'
import type { RoundtripWorkbook } from 'hucre'
import { numberFormat } from '#modules/administration/imports'
import { assertNoTransaction, loadHucre } from '#platform'
import { FormSheet } from './formSheet.ts'

export interface FormWorkbook {
  model: RoundtripWorkbook
  sheets: FormSheet[]
  /** The `<sheetFormatPr>` of each sheet, which holds its default row height and column width. */
  defaultSizes: (string | undefined)[]
}

const themePath = 'xl/theme/theme1.xml'
/** Built-in number formats that depend on Excel's language. hucre drops them or writes the American ones. */
const localFormatIds = [5, 6, 7, 8, 14, 22, 27, 28, 29, 30, 31, 32, 33, 34, 35, 36, 41, 42, 43, 44, 50, 51, 52, 53, 54, 55, 56, 57, 58]

const readPart = (parts: Unzipped, path: string) => strFromU8(parts[path] ?? new Uint8Array())
const tagsOf = (xml: string, name: string) => xml.match(new RegExp(`<${name}\\s[^<>]*>`, 'g')) ?? []
const attributeOf = (tag: string, name: string) => new RegExp(`[\\s:]${name}="([^"]*)"`).exec(tag)?.[1]

/** Returns the XML of each sheet, in the order of the tabs. */
function readSheetParts(parts: Unzipped): string[] {
  const relationships = tagsOf(readPart(parts, 'xl/_rels/workbook.xml.rels'), 'Relationship')
  const targets = new Map(relationships.map((tag) => [attributeOf(tag, 'Id'), attributeOf(tag, 'Target')]))
  const paths = tagsOf(readPart(parts, 'xl/workbook.xml'), 'sheet').map((tag) => targets.get(attributeOf(tag, 'id')) ?? '')
  return paths.map((path) => readPart(parts, path.replace(/^(\/xl\/)?/, 'xl/')))
}

function readDefaultSizes(sheetXml: string): string | undefined {
  const [tag] = tagsOf(sheetXml, 'sheetFormatPr')
  // Attributes with a prefix are left out, because the saved sheet does not declare their namespace.
  return tag && `<sheetFormatPr${tag.match(/\s\w+="[\w.]+"/g)?.join('') ?? ''}/>`
}

/** Defines the local formats as Chinese Excel shows them. The file's own definitions come later, so they win. */
function defineLocalFormats(styles: string): string {
  const formats = localFormatIds.map((id) => `<numFmt numFmtId="${id}" formatCode='${numberFormat(id).code}'/>`)
  return styles.replace(/<styleSheet\s[^<>]*>/, (tag) => `${tag}<numFmts>${formats.join('')}</numFmts>`)
}

/** Opens an .xlsx file without its macros. Dates stay numbers. @throws Error if the file is damaged */
export async function openWorkbook(bytes: Uint8Array): Promise<FormWorkbook> {
  assertNoTransaction('a workbook')
  const { openXlsx, writeXlsx } = loadHucre()
  const parts = unzipSync(bytes, { filter: ({ name }) => !/vbaProject/i.test(name) })
  if (parts['xl/styles.xml']) parts['xl/styles.xml'] = strToU8(defineLocalFormats(readPart(parts, 'xl/styles.xml')))
  // A saved workbook always refers to a theme.
  parts[themePath] ??= strToU8(readPart(unzipSync(await writeXlsx({ sheets: [{ name: 'Sheet1' }] })), themePath))
  const model = await openXlsx(zipSync(parts, { level: 0 }), { readStyles: true, sparse: true, dates: 'serial' })
  const sheetParts = readSheetParts(parts)
  // hucre takes a number of pages as "fit to page", although most programs also write one while that is off.
  for (const [n, { pageSetup }] of model.sheets.entries())
    if (pageSetup && sheetParts[n]) pageSetup.fitToPage = /\sfitToPage="(1|true)"/.test(sheetParts[n])
  return { model, sheets: model.sheets.map((sheet) => new FormSheet(sheet)), defaultSizes: sheetParts.map(readDefaultSizes) }
}

/** Returns the bytes of the workbook. Its formulas are computed when the file is opened. */
export async function saveWorkbook({ model, defaultSizes }: FormWorkbook): Promise<Buffer> {
  assertNoTransaction('a workbook')
  // hucre names the sheet only in the first range of a print area.
  for (const { name, pageSetup } of model.sheets)
    if (pageSetup?.printArea) pageSetup.printArea = pageSetup.printArea.replaceAll(/,(?!')/g, () => `,'${name.replaceAll("'", "''")}'!`)
  const parts = unzipSync(await loadHucre().saveXlsx(model))
  for (const [n, tag] of defaultSizes.entries()) {
    const path = `xl/worksheets/sheet${n + 1}.xml`
    if (tag && parts[path]) parts[path] = strToU8(readPart(parts, path).replace(/<sheetFormatPr[^>]*>/, tag))
  }
  return Buffer.from(zipSync(parts))
}

/** Adds a last sheet with one line of text in each row. */
export function addNotes({ model }: FormWorkbook, lines: readonly string[]): void {
  const names = ['填报说明', '平台填报说明', `填报说明${model.sheets.length + 1}`]
  model.sheets.push({
    name: names.find((name) => model.sheets.every((sheet) => sheet.name !== name)) ?? '',
    columns: [{ width: 110, style: { numFmt: '@', alignment: { wrapText: true, vertical: 'top' } } }],
    rows: lines.map((line) => [line]),
  })
}
