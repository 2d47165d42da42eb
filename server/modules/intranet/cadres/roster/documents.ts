/** Writes the roster as Excel, Word or PDF, on A4 in landscape. */
import { buffer } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { type RosterColumn, rosterColumns, type RosterRow } from '#contract/intranet/roster'
import { wordMediaType, writeDocument } from '#modules/data/reporting'
import { excel, fonts, naturalWidth, Pen, workbook } from '#modules/portal/papers'
import { assertNoTransaction, loadPdfkit } from '#platform'

export interface Roster {
  title: string
  /** The date and the number of people. */
  subtitle: string
  columns: readonly RosterColumn[]
  rows: readonly RosterRow[]
  watermark: string
}

/** Column widths in Chinese characters. */
const widths: Partial<Record<RosterColumn, number>> = {
  post: 14,
  sex: 2.5,
  age: 2.5,
  ethnicity: 4.5,
  fullTimeSchool: 14,
  inServiceSchool: 14,
  fullTime: 7,
  inService: 7,
  expertise: 8,
  assessments: 12,
  rewards: 16,
  training: 14,
  career: 30,
  family: 20,
}
const widthsOf = ({ columns }: Roster): number[] => [2.5, 4.5, ...columns.map((column) => widths[column] ?? 5)]
const headingsOf = ({ columns }: Roster): string[] => ['序号', '姓名', ...columns.map((column) => rosterColumns.words[column].zh)]

/** Groups the rows by unit, numbered within each. */
const groupsOf = ({ rows, columns }: Roster): { unit: string; rows: string[][] }[] =>
  [...Map.groupBy(rows, ({ unit }) => unit)].map(([unit, members]) => ({
    unit: `${unit || '其他'}（${members.length}人）`,
    rows: members.map(({ name, cells }, n) => [String(n + 1), name, ...columns.map((column) => cells[column] ?? '')]),
  }))

function asExcel({ title, subtitle, columns, rows, watermark }: Roster): Promise<Buffer> {
  const numbered = rows.map((row, n) => ({ ...row, number: n + 1 }))
  type Row = (typeof numbered)[number]
  const chosen = columns.map((column) => ({
    head: rosterColumns.words[column].zh,
    width: Math.max(rosterColumns.words[column].zh.length + 2, (widths[column] ?? 5) * 1.15) * 2,
    ...(column === 'age' && { format: '0' as const }),
    value: ({ cells: { [column]: text = '' } }: Row) => (column === 'age' && text !== '' ? Number(text) : text),
  }))
  return workbook<Row>(
    '干部名册',
    [
      { head: '序号', width: 7, format: '0', value: ({ number }) => number },
      { head: '单位', width: 26, value: ({ unit }) => unit },
      { head: '姓名', width: 12, value: ({ name }) => name },
      ...chosen,
    ],
    numbered,
    [title, subtitle, watermark],
  )
}

const asWord = (roster: Roster): Promise<Buffer> =>
  writeDocument(
    roster.title,
    [
      { note: roster.subtitle },
      ...groupsOf(roster).flatMap(({ unit, rows }) => [
        { heading: unit },
        { table: [headingsOf(roster), ...rows], isText: true as const, widths: widthsOf(roster) },
      ]),
    ],
    { isLandscape: true, footer: roster.watermark },
  )

const page = { width: 841.89, height: 595.28, margin: 40 } as const
const textWidth = page.width - 2 * page.margin
const textBottom = page.height - page.margin - 8
const cellPadding = 3

async function asPdf(roster: Roster): Promise<Buffer> {
  assertNoTransaction('a paper')
  const info = { Title: roster.title, Producer: 'Yigongli', Creator: 'Yigongli' }
  const PDFDocument = loadPdfkit()
  const doc = new PDFDocument({ size: [page.width, page.height], margin: 0, autoFirstPage: false, lang: 'zh-CN', info })
  const content = buffer(doc)
  const pen = new Pen(doc, await fonts())
  const characters = widthsOf(roster).reduce((sum, width) => sum + width, 0)
  const columnWidths = widthsOf(roster).map((width) => (width / characters) * textWidth)
  const size = Math.max(5, Math.min(10.5, (0.95 * textWidth) / characters))
  const lead = size * 1.45
  let [y, pageNumber] = [0, 0]

  function writeCentred(text: string, fontSize: number, top: number, bold = false): void {
    for (const line of pen.lines([{ text, bold }], fontSize, textWidth).slice(0, 1))
      pen.draw({ ...line, spacing: 0 }, (page.width - naturalWidth(line, pen.measure(fontSize))) / 2, fontSize, fontSize * 1.5, top)
  }

  function startPage(): void {
    doc.addPage()
    pageNumber += 1
    y = page.margin
    writeCentred(`— ${pageNumber} —　　${roster.watermark}`, 8, page.height - page.margin)
    doc
      .save()
      .fillOpacity(0.07)
      .rotate(-20, { origin: [page.width / 2, page.height / 2] })
    for (const top of [150, 400]) writeCentred(roster.watermark, 20, top)
    doc.restore()
    if (pageNumber === 1) {
      writeCentred(roster.title, 20, y, true)
      writeCentred(roster.subtitle, 10.5, y + 32)
      y += 56
    }
    writeRow(headingsOf(roster), true)
  }

  /** A row that is taller than a page continues on the next one. @param keep the height that must be free below it */
  function writeRow(cells: readonly string[], bold = false, keep = 0): void {
    const cellWidths = cells.length === 1 ? [textWidth] : columnWidths
    const lines = cells.map((text, n) =>
      text.split('\n').flatMap((line) => pen.lines([{ text: line, bold }], size, (cellWidths[n] ?? 0) - 2 * cellPadding)),
    )
    const count = Math.max(1, ...lines.map(({ length }) => length))
    const fitting = () => Math.floor((textBottom - y - 2 * cellPadding - keep) / lead)
    for (let from = 0; from < count;) {
      if (from > 0 || fitting() < Math.min(count, 12)) startPage()
      const taken = Math.min(count - from, fitting())
      const height = taken * lead + 2 * cellPadding
      let x: number = page.margin
      for (const [n, width] of cellWidths.entries()) {
        const part = lines[n]?.slice(from, from + taken) ?? []
        pen.rectangle(x, y, width, height)
        for (const [i, line] of part.entries())
          pen.draw({ ...line, spacing: 0 }, x + cellPadding, size, lead, y + (height - part.length * lead) / 2 + i * lead)
        x += width
      }
      y += height
      from += taken
    }
  }

  startPage()
  for (const { unit, rows } of groupsOf(roster)) {
    writeRow([unit], true, 3 * lead)
    for (const cells of rows) {
      writeRow(cells)
      await setImmediate()
    }
  }
  doc.end()
  return content
}

export const rosterWriters = { xlsx: [asExcel, excel], docx: [asWord, wordMediaType], pdf: [asPdf, 'application/pdf'] } as const
