/**
 * Renders the form as one worksheet that prints on two A4 pages. Columns and rows follow the edges of the layout's boxes. Values are always
 * text, never formulas.
 */
import type exceljs from 'exceljs'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { assertNoTransaction, loadExceljs } from '#platform'
import type { ApprovalForm } from './content.ts'
import { type Area, layOutForm, photoArea, formSize } from './layout.ts'

const edgesOf = (positions: number[]) => [...new Set(positions)].toSorted((a, b) => a - b)
/** Excel measures column widths in digits of the workbook's font. One digit is seven pixels. */
const pointsInDigit = 5.25
/** Rounds to whole pixels. Spreadsheet programs round each row down, which would lose a line of text over thirty rows. */
const roundToPixel = (points: number) => Math.round(points / 0.75) * 0.75
const thin = { style: 'thin' } as const

/** @throws FORM_TOO_FULL */
export async function formAsExcel(form: ApprovalForm, watermark: string): Promise<Buffer> {
  assertNoTransaction('a paper')
  const sides = layOutForm(form, watermark)
  const offsetToPage = <A extends Area>(areas: A[], n: number) => areas.map((area) => ({ ...area, y: area.y + n * formSize.height }))
  const boxes = sides.flatMap((one, n) => offsetToPage(one.boxes, n))
  const frames = sides.flatMap((one, n) => offsetToPage(one.frames, n))
  const xs = edgesOf([...boxes, ...frames].flatMap(({ x, width }) => [x, x + width]))
  const ys = edgesOf([...boxes, ...frames].flatMap(({ y, height }) => [y, y + height]))
  const cellsOf = ({ x, y, width, height }: Area) =>
    [ys.indexOf(y) + 1, xs.indexOf(x) + 1, ys.indexOf(y + height), xs.indexOf(x + width)] as const

  const { Workbook } = loadExceljs()
  const workbook = new Workbook()
  workbook.creator = 'Yigongli'
  const sheet = workbook.addWorksheet('干部任免审批表', {
    views: [{ showGridLines: false }],
    pageSetup: {
      paperSize: 9,
      orientation: 'portrait',
      horizontalCentered: true,
      // Digit width varies between programs, so fit to the page width to avoid a third page.
      fitToPage: true,
      fitToWidth: 1,
      fitToHeight: 0,
      margins: { left: 0.6, right: 0.6, top: 0.5, bottom: 0.4, header: 0.2, footer: 0.2 },
    },
  })
  for (const [i, x] of xs.slice(1).entries()) sheet.getColumn(i + 1).width = (x - (xs[i] ?? 0)) / pointsInDigit
  for (const [i, y] of ys.slice(1).entries()) sheet.getRow(i + 1).height = roundToPixel(y) - roundToPixel(ys[i] ?? 0)
  sheet.getRow(ys.indexOf(formSize.height)).addPageBreak()

  for (const box of boxes) {
    const [top, left, bottom, right] = cellsOf(box)
    if (bottom > top || right > left) sheet.mergeCellsWithoutStyle(top, left, bottom, right)
    const cell = sheet.getCell(top, left)
    cell.value = box.text === '' ? null : box.text
    cell.numFmt = '@'
    cell.font = { name: '宋体', family: 1, charset: 134, size: box.size, bold: box.bold === true }
    cell.alignment = { horizontal: box.align, vertical: 'middle', wrapText: true }
  }
  for (const frame of frames) {
    const [top, left, bottom, right] = cellsOf(frame)
    const rule = (row: number, column: number, edge: keyof exceljs.Borders) => {
      const cell = sheet.getCell(row, column)
      cell.border = { ...cell.border, [edge]: thin }
    }
    for (let row = top; row <= bottom; row += 1) {
      rule(row, left, 'left')
      rule(row, right, 'right')
    }
    for (let column = left; column <= right; column += 1) {
      rule(top, column, 'top')
      rule(bottom, column, 'bottom')
    }
  }
  if (form.photo !== undefined) {
    const [top, left] = cellsOf(photoArea)
    // Offsets are in English Metric Units (12,700 per point). The photo is 35 × 49 mm minus a margin, centred in its cell.
    const tl = { nativeCol: left - 1, nativeColOff: 4 * 12_700, nativeRow: top - 1, nativeRowOff: 8 * 12_700 }
    sheet.addImage(workbook.addImage({ base64: form.photo.toString('base64'), extension: 'jpeg' }), {
      tl: tl as unknown as { col: number; row: number },
      ext: { width: 123, height: 171 },
    })
  }
  return replaceDefaultFont(new Uint8Array(await workbook.xlsx.writeBuffer()))
}

/** Replaces ExcelJS's default font, Calibri. Where Calibri is missing, columns become a third wider and the form prints too small. */
function replaceDefaultFont(excel: Uint8Array): Buffer {
  const parts = unzipSync(excel)
  const styles = strFromU8(parts['xl/styles.xml'] ?? new Uint8Array())
  const font = '<font><sz val="10"/><name val="宋体"/><charset val="134"/></font>'
  return Buffer.from(zipSync({ ...parts, 'xl/styles.xml': strToU8(styles.replace(/<font>.*?<\/font>/, font)) }))
}
