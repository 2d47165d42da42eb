/** An office's form keeps its layout. The form is XML as Excel writes it, so that hucre does not produce its own input. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { afterAll, expect, test } from 'vitest'
import { hasLibreOffice } from '../../../test/services/libreOffice.ts'
import { openWorkbook, saveWorkbook } from './formWorkbook.ts'
import { insertRows } from './insertRows.ts'

const schemas = 'http://schemas.openxmlformats.org'
const namespaces = `xmlns="${schemas}/spreadsheetml/2006/main" xmlns:r="${schemas}/officeDocument/2006/relationships"`
const relationships = (targets: Record<string, string>) =>
  `<Relationships xmlns="${schemas}/package/2006/relationships">${Object.entries(targets)
    .map(([type, target]) => `<Relationship Id="${type}" Type="${schemas}/officeDocument/2006/relationships/${type}" Target="${target}"/>`)
    .join('')}</Relationships>`
const contentType = (path: string, type: string) =>
  `<Override PartName="/xl/${path}.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.${type}+xml"/>`
const text = (address: string, style: number, value: string) => `<c r="${address}" s="${style}" t="inlineStr"><is><t>${value}</t></is></c>`

/** The cell styles are: 0 plain, 1 title, 2 heading, 3 figure, 4 Excel's built-in Chinese date. */
const styles = `<styleSheet ${namespaces}><numFmts><numFmt numFmtId="176" formatCode="0.00&quot;元&quot;"/></numFmts>
<fonts><font><sz val="12"/><name val="宋体"/></font><font><b/><sz val="20"/><color rgb="FFC00000"/><name val="黑体"/></font></fonts>
<fills><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill>
<fill><patternFill patternType="solid"><fgColor indexed="22"/></patternFill></fill></fills>
<borders><border/><border><left style="thin"/><right style="thin"/><top style="thin"/><bottom style="double"/></border></borders>
<cellStyleXfs><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs><cellXfs><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>
<xf fontId="1" xfId="0" applyFont="1" applyAlignment="1"><alignment horizontal="center"/></xf>
<xf fillId="2" borderId="1" xfId="0" applyFill="1" applyBorder="1" applyAlignment="1"><alignment vertical="center" wrapText="1"/></xf>
<xf numFmtId="176" borderId="1" xfId="0" applyNumberFormat="1" applyBorder="1"/><xf numFmtId="31" xfId="0" applyNumberFormat="1"/></cellXfs>
<cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`

/** Returns a form whose rows for units are 3 to `last`, followed by a total and a footer. */
function drawForm(last: number): Buffer {
  const [total, footer] = [last + 1, last + 2]
  const lines = Array.from({ length: last - 2 }, (_, n) => n + 3)
  const formula = (line: number) => (line === 3 ? `<f t="shared" si="0" ref="D3:D${last}">C3+ROW(C3)</f>` : '<f t="shared" si="0"/>')
  const unitRow = (line: number) =>
    `<row r="${line}" ht="33" customHeight="1"><c r="A${line}" s="3"/><c r="B${line}" s="3"/><c r="C${line}" s="3"/><c r="D${line}" s="3">${formula(line)}</c></row>`
  const merges = ['A1:D1', ...[2, ...lines, total].map((line) => `A${line}:B${line}`)]
  const parts = {
    '[Content_Types].xml': `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
${contentType('workbook', 'sheet.main')}${contentType('styles', 'styles')}${contentType('worksheets/sheet7', 'worksheet')}</Types>`,
    '_rels/.rels': relationships({ officeDocument: 'xl/workbook.xml' }),
    'xl/_rels/workbook.xml.rels': relationships({ worksheet: 'worksheets/sheet7.xml', styles: 'styles.xml' }),
    'xl/workbook.xml': `<workbook ${namespaces}><sheets><sheet name="表 1" sheetId="1" r:id="worksheet"/></sheets><definedNames>
<definedName name="_xlnm.Print_Area" localSheetId="0">'表 1'!$A$1:$D$${footer},'表 1'!$F$1:$F$1</definedName>
<definedName name="_xlnm.Print_Titles" localSheetId="0">'表 1'!$2:$2</definedName><definedName name="金额">'表 1'!$D$3:$D$${last}</definedName></definedNames></workbook>`,
    'xl/styles.xml': styles,
    'xl/worksheets/sheet7.xml': `<worksheet ${namespaces}><sheetFormatPr defaultColWidth="21" defaultRowHeight="40" customHeight="1"/>
<cols><col min="1" max="2" width="7.5" customWidth="1"/></cols><sheetData>
<row r="1" ht="60" customHeight="1">${text('A1', 1, '党费统计表')}${text('F1', 0, '#N/A')}</row>
<row r="2">${text('A2', 2, '单位')}<c r="B2" s="2"/>${text('C2', 2, '党费')}${text('D2', 2, '金额')}</row>${lines.map(unitRow).join('')}
<row r="${total}">${text(`A${total}`, 2, '合计')}<c r="B${total}" s="2"/><c r="C${total}" s="3"><f>SUM(金额)</f></c><c r="D${total}" s="3"><f>SUM(D3:D${last})</f></c></row>
<row r="${footer}">${text(`A${footer}`, 0, '填表人：')}<c r="D${footer}" s="4"><v>46204</v></c></row></sheetData>
<mergeCells>${merges.map((range) => `<mergeCell ref="${range}"/>`).join('')}</mergeCells>
<dataValidations><dataValidation type="decimal" operator="greaterThan" sqref="C3:C${last}"><formula1>0</formula1></dataValidation></dataValidations>
<printOptions horizontalCentered="1"/><pageMargins left="0.4" right="0.9" top="1.2" bottom="0.6" header="0.5" footer="0.3"/>
<pageSetup paperSize="9" orientation="landscape" scale="90" fitToWidth="1" fitToHeight="1"/><headerFooter><oddFooter>&amp;C第 &amp;P 页</oddFooter></headerFooter>
<rowBreaks count="1" manualBreakCount="1"><brk id="${total}" max="16383" man="1"/></rowBreaks></worksheet>`,
  }
  return Buffer.from(zipSync(Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)]))))
}

async function addThreeRows(): Promise<Buffer> {
  const book = await openWorkbook(drawForm(4))
  insertRows(book, book.sheets[0] ?? expect.unreachable(), 4, 3, true)
  return saveWorkbook(book)
}

const folder = mkdtempSync(join(tmpdir(), 'yigongli-form-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Returns a hash of the pixels of each printed page. */
function print(name: string, content: Buffer): string[] {
  writeFileSync(join(folder, `${name}.xlsx`), content)
  // Excel's built-in date formats follow the language of the program.
  const options = { cwd: folder, stdio: 'ignore', env: { ...process.env, LC_ALL: 'zh_CN.UTF-8' } } as const
  execFileSync(
    'soffice',
    [`-env:UserInstallation=${pathToFileURL(folder).href}`, '--headless', '--convert-to', 'pdf', `${name}.xlsx`],
    options,
  )
  execFileSync('pdftoppm', ['-r', '72', `${name}.pdf`, name], options)
  const pages = readdirSync(folder).filter((file) => file.startsWith(`${name}-`))
  return pages.toSorted().map((file) =>
    createHash('sha256')
      .update(readFileSync(join(folder, file)))
      .digest('hex'),
  )
}

test.skipIf(!hasLibreOffice)(
  'a form with inserted rows prints exactly like one that had them from the start',
  { timeout: 180_000 },
  async () => {
    const expected = print('expected', drawForm(7))
    expect(expected).toHaveLength(3)
    expect(print('grown', await addThreeRows())).toEqual(expected)
  },
)

test('a saved form keeps its default sizes, date format, print areas, validations and texts, and has a theme', async () => {
  const parts = unzipSync(await addThreeRows())
  const read = (path: string) => strFromU8(parts[`xl/${path}.xml`] ?? new Uint8Array())
  const sheet = read('worksheets/sheet1')
  expect(sheet).toContain('<sheetFormatPr defaultColWidth="21" defaultRowHeight="40" customHeight="1"/>')
  expect(sheet).toContain('sqref="C3:C7"')
  expect(sheet).toContain('<f>C7+ROW(C7)</f>')
  expect(sheet).not.toMatch(/t="e"|fitToPage/)
  expect(read('styles')).toContain('yyyy&quot;年&quot;m&quot;月&quot;d&quot;日&quot;')
  expect(read('workbook')).toContain("'表 1'!$A$1:$D$9,'表 1'!$F$1:$F$1")
  expect(read('theme/theme1')).toContain('<a:theme')
})
