/** Workbooks of Excel, read and written in the browser. What does it comes only then. */
import type { Cell } from '#procedures'

/** Its sheets in their order; undefined when it is no workbook. */
export async function readWorkbook(file: File): Promise<{ sheet: string; data: Cell[][] }[] | undefined> {
  const [{ default: read }, { unzipSync, zipSync }] = await Promise.all([import('read-excel-file/universal'), import('fflate')])
  try {
    // The reader inflates a sheet of more than 512 KB in a worker made from a blob. Our content security policy forbids that, and it would wait for ever.
    const inflated = zipSync(unzipSync(new Uint8Array(await file.arrayBuffer())), { level: 0 })
    return (await read(new Blob([inflated]))) as { sheet: string; data: Cell[][] }[]
  } catch {
    return undefined
  }
}

const inXml = (text: string) => text.replaceAll(/[^\P{Cc}\n\t]/gu, '').replaceAll(/[&<>]/g, (sign) => `&#${sign.codePointAt(0)};`)

/**
 * A workbook of one sheet that is to be filled in or mended, written in the browser: what it holds need not travel. Every column is text, also where it is
 * still empty, since Excel keeps only 15 digits of a number. Source: ECMA-376 part 1, §18.
 * @param rows the heads first @param widths of the columns, in characters
 */
export async function writeWorkbook(name: string, rows: readonly (readonly string[])[], widths: readonly number[]): Promise<File> {
  const { strToU8, zipSync } = await import('fflate')
  const [schemas, type] = ['http://schemas.openxmlformats.org', 'application/vnd.openxmlformats-officedocument.spreadsheetml']
  const main = `xmlns="${schemas}/spreadsheetml/2006/main"`
  const related = (...to: [kind: string, target: string][]) =>
    `<Relationships xmlns="${schemas}/package/2006/relationships">${to
      .map(
        ([kind, target]) => `<Relationship Id="${kind}" Type="${schemas}/officeDocument/2006/relationships/${kind}" Target="${target}"/>`,
      )
      .join('')}</Relationships>`
  const cell = (text: string, column: number, row: number) =>
    `<c r="${String.fromCodePoint(65 + column)}${row}" s="${row === 1 ? 2 : 1}" t="inlineStr"><is><t>${inXml(text)}</t></is></c>`
  const parts = {
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types">
      <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
      <Override PartName="/xl/workbook.xml" ContentType="${type}.sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="${type}.styles+xml"/>
      <Override PartName="/xl/worksheets/sheet1.xml" ContentType="${type}.worksheet+xml"/></Types>`,
    '_rels/.rels': related(['officeDocument', 'xl/workbook.xml']),
    'xl/_rels/workbook.xml.rels': related(['worksheet', 'worksheets/sheet1.xml'], ['styles', 'styles.xml']),
    'xl/workbook.xml': `<workbook ${main} xmlns:r="${schemas}/officeDocument/2006/relationships">
      <sheets><sheet name="Sheet1" sheetId="1" r:id="worksheet"/></sheets></workbook>`,
    'xl/styles.xml': `<styleSheet ${main}><fonts><font><sz val="11"/></font><font><b/><sz val="11"/></font></fonts>
      <fills><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills><borders><border/></borders>
      <cellStyleXfs><xf/></cellStyleXfs>
      <cellXfs><xf/><xf numFmtId="49" applyNumberFormat="1"/><xf numFmtId="49" fontId="1" applyNumberFormat="1" applyFont="1"/></cellXfs></styleSheet>`,
    'xl/worksheets/sheet1.xml': `<worksheet ${main}>
      <cols>${widths.map((width, n) => `<col min="${n + 1}" max="${n + 1}" width="${width}" style="1" customWidth="1"/>`).join('')}</cols>
      <sheetData>${rows.map((row, n) => `<row r="${n + 1}">${row.map((text, column) => cell(text, column, n + 1)).join('')}</row>`).join('')}</sheetData></worksheet>`,
  }
  const zipped = zipSync(Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)])))
  return new File([zipped], `${name}.xlsx`, { type: `${type}.sheet` })
}
