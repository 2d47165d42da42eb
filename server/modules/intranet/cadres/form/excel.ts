/**
 * Renders the form as one worksheet that prints on two A4 pages. Columns and rows follow the edges of the layout's boxes. Values are always
 * text, never formulas.
 */
import type { BorderStyle, Cell, MergeRange, SheetImage, WriteSheet } from 'hucre'
import { assertNoTransaction, loadHucre } from '#platform'
import type { ApprovalForm } from './content.ts'
import { type Area, layOutForm, photoArea, formSize } from './layout.ts'

const edgesOf = (positions: number[]) => [...new Set(positions)].toSorted((a, b) => a - b)
/** Excel measures column widths in digits of the workbook's font. One digit is seven pixels. */
const pointsInDigit = 5.25
/** Rounds to whole pixels. Spreadsheet programs round each row down, which would lose a line of text over thirty rows. */
const roundToPixel = (points: number) => Math.round(points / 0.75) * 0.75
const thin = { style: 'thin' } as const
/** Not Calibri: where that is missing, columns become a third wider and the form prints too small. */
const defaultFont = { name: '宋体', size: 10, charset: 134 }

/** @throws FORM_TOO_FULL */
export async function formAsExcel(form: ApprovalForm, watermark: string): Promise<Buffer> {
  assertNoTransaction('a paper')
  const sides = layOutForm(form, watermark)
  const offsetToPage = <A extends Area>(areas: A[], n: number) => areas.map((area) => ({ ...area, y: area.y + n * formSize.height }))
  const boxes = sides.flatMap((one, n) => offsetToPage(one.boxes, n))
  const frames = sides.flatMap((one, n) => offsetToPage(one.frames, n))
  const xs = edgesOf([...boxes, ...frames].flatMap(({ x, width }) => [x, x + width]))
  const ys = edgesOf([...boxes, ...frames].flatMap(({ y, height }) => [y, y + height]))
  const rangeOf = ({ x, y, width, height }: Area): MergeRange => ({
    startRow: ys.indexOf(y),
    startCol: xs.indexOf(x),
    endRow: ys.indexOf(y + height) - 1,
    endCol: xs.indexOf(x + width) - 1,
  })

  const cells = new Map<string, Partial<Cell>>()
  for (const box of boxes) {
    const { startRow, startCol } = rangeOf(box)
    cells.set(`${startRow},${startCol}`, {
      value: box.text === '' ? null : box.text,
      // hucre writes a plain text such as #N/A as an error.
      ...(box.text.startsWith('#') && { richText: [{ text: box.text }] }),
      style: {
        numFmt: '@',
        font: { ...defaultFont, family: 1, size: box.size, bold: box.bold === true },
        alignment: { horizontal: box.align, vertical: 'center', wrapText: true },
      },
    })
  }
  function rule(row: number, column: number, edge: keyof BorderStyle): void {
    const { style, ...cell } = cells.get(`${row},${column}`) ?? {}
    cells.set(`${row},${column}`, { ...cell, style: { ...style, border: { ...style?.border, [edge]: thin } } })
  }
  for (const { startRow, startCol, endRow, endCol } of frames.map(rangeOf)) {
    for (let row = startRow; row <= endRow; row += 1) {
      rule(row, startCol, 'left')
      rule(row, endCol, 'right')
    }
    for (let column = startCol; column <= endCol; column += 1) {
      rule(startRow, column, 'top')
      rule(endRow, column, 'bottom')
    }
  }
  // Offsets and sizes are in pixels. The photo is 35 × 49 mm minus a margin, centred in its cell.
  const from = { row: ys.indexOf(photoArea.y), col: xs.indexOf(photoArea.x), rowOff: 8 / 0.75, colOff: 4 / 0.75 }
  const images: SheetImage[] = form.photo ? [{ data: form.photo, type: 'jpeg', anchor: { from }, width: 123, height: 171 }] : []
  const sheet: WriteSheet = {
    name: '干部任免审批表',
    cells,
    images,
    merges: boxes.map(rangeOf).filter(({ startRow, startCol, endRow, endCol }) => endRow > startRow || endCol > startCol),
    columns: xs.slice(1).map((x, i) => ({ width: (x - (xs[i] ?? 0)) / pointsInDigit })),
    rowDefs: new Map(ys.slice(1).map((y, i) => [i, { height: roundToPixel(y) - roundToPixel(ys[i] ?? 0) }])),
    rowBreaks: [ys.indexOf(formSize.height) - 1],
    view: { showGridLines: false },
    pageSetup: {
      paperSize: 'a4',
      orientation: 'portrait',
      horizontalCentered: true,
      // Digit width varies between programs, so fit to the page width to avoid a third page.
      fitToPage: true,
      fitToWidth: 1,
      fitToHeight: 0,
      margins: { left: 0.6, right: 0.6, top: 0.5, bottom: 0.4, header: 0.2, footer: 0.2 },
    },
  }
  return Buffer.from(await loadHucre().writeXlsx({ sheets: [sheet], defaultFont, properties: { creator: 'Yigongli' } }))
}
