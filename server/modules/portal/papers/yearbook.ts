/** The yearbook (年度档案) as one PDF: cover, table of contents, duty summary, and each record starting on a new page. */
import { dutyStates } from '#contract/party-life/duties'
import { gatheringStates } from '#contract/party-life/meetings'
import { particulars } from '#contract/directory/particulars'
import type { getOrganisation } from '#modules/directory/organisations'
import { toChineseNumeral } from '#rules'
import type { Fonts } from './fonts.ts'
import type { RecordPhotos } from './recordPhotos.ts'
import { writeMinutes } from './minutes.ts'
import type { ReaderOptions } from './verification.ts'
import { centred, note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay, type Gathering, isConfirmedRecord, removeDigitSpacing } from './format.ts'
import type { Duty, GatheringSummary } from './year.ts'

/** Table-of-contents lines per page. */
const linesOnPage = 24

interface ContentsEntry {
  /** The date shown before the title, such as 3月5日. Empty for undated sections. */
  day: string
  text: string
  target: string
  /** Index of its first page. */
  page: number
}

/** 3月, 第一季度, 全年. */
function formatPeriod(period: string): string {
  const month = /^\d{4}-(\d\d)$/.exec(period)?.[1]
  if (month !== undefined) return `${Number(month)}月`
  const quarter = /^\d{4}-Q(\d)$/.exec(period)?.[1]
  if (quarter !== undefined) return `第${toChineseNumeral(Number(quarter))}季度`
  return period === '-' ? '—' : '全年'
}

/** The organisation details for the cover. */
type CoverOrganisation = Pick<Awaited<ReturnType<typeof getOrganisation>>, 'shortName' | 'particulars'>

export class Yearbook {
  readonly #sheet: PdfDocument
  readonly #name: string
  readonly #year: number
  readonly #reader: ReaderOptions
  readonly #contents: number[]
  readonly #entries: ContentsEntry[] = []

  /** @param held the year's gatherings, used to reserve enough pages for the table of contents */
  constructor(
    fonts: Fonts,
    { shortName: name, particulars: details }: CoverOrganisation,
    year: number,
    held: readonly GatheringSummary[],
    reader: ReaderOptions,
  ) {
    this.#name = name
    this.#year = year
    this.#reader = reader
    this.#sheet = new PdfDocument(fonts, {
      title: `${name}${year}年度组织生活档案`,
      foot: `${name}　${year}年度组织生活档案`,
      at: new Date(`${year}-12-31T16:00:00Z`),
    })
    this.#cover(details)
    const recorded = held.filter(isConfirmedRecord).length
    const entries = recorded + (recorded < held.length ? 2 : 1)
    this.#contents = Array.from({ length: Math.ceil((entries + 2) / linesOnPage) }, () => {
      this.#sheet.newPage()
      return this.#sheet.pages - 1
    })
  }

  #cover(details: CoverOrganisation['particulars']): void {
    const pdf = this.#sheet
    pdf.goDown(170)
    pdf.title(this.#name, `${this.#year}年度组织生活档案`)
    pdf.goDown(290)
    for (const name of particulars) if (details[name] !== undefined) pdf.centred(`${particulars.words[name].zh}：${details[name]}`, small)
    pdf.goDown(556)
    pdf.centred('本册根据平台已确认的记录编制，', small)
    pdf.centred('每份记录末页附校验码，可扫码核对。', small)
  }

  #begin(text: string, target: string, day = ''): void {
    this.#sheet.newPage()
    this.#entries.push({ day, text, target, page: this.#sheet.pages - 1 })
    this.#sheet.mark(target, `${day} ${text}`.trim())
  }

  /** Adds the table of required and completed duties. */
  duties(rows: readonly Duty[]): void {
    this.#begin('应办事项一览', 'duties')
    const pdf = this.#sheet
    pdf.title('应办事项一览')
    if (rows.length === 0) pdf.paragraph('本年度暂无应办事项记录', small)
    pdf.table(
      [206, 74, 54, 54, 60],
      rows.map((row) => [
        { text: row.ruleName },
        centred(formatPeriod(row.period)),
        centred(`${row.required}`),
        centred(`${row.done}`),
        centred((row.stateName ?? dutyStates.words[row.state]).zh),
      ]),
      { head: ['事项', '周期', '应完成', '已完成', '状态'].map((text) => centred(text, true)) },
    )
    const open = rows.filter(({ state }) => state !== 'MET' && state !== 'UPCOMING')
    if (open.length === 0) return
    pdf.gap(small.lead / 2)
    pdf.heading('说明', small)
    open.forEach((row, i) => pdf.paragraph(`${i + 1}. ${row.ruleName}：${removeDigitSpacing(row.why.zh)}`, note, note.size * 2))
  }

  record(gathering: Gathering, day: string, photos?: RecordPhotos): void {
    this.#begin(gathering.title, `record-${gathering.id}`, formatDay(day).slice(5))
    writeMinutes(this.#sheet, gathering, this.#reader, photos)
  }

  /** Adds the list of planned gatherings that have no confirmed record. */
  without(rows: readonly GatheringSummary[]): void {
    if (rows.length === 0) return
    this.#begin('未形成记录的安排', 'without')
    this.#sheet.title('未形成记录的安排')
    this.#sheet.table(
      [96, 262, 90],
      rows.map((row) => [centred(row.day), { text: row.title }, centred(gatheringStates.words[row.state].zh)]),
      { head: ['日期', '名称', '状态'].map((text) => centred(text, true)) },
    )
  }

  /** Fills in the table of contents and returns the PDF. The cover and contents have no page numbers. */
  finish(): Promise<Buffer> {
    const pdf = this.#sheet
    const frontPages = (this.#contents.at(-1) ?? 0) + 1
    let rest = this.#entries
    this.#contents.forEach((index, i) => {
      pdf.onPage(index, () => {
        if (i === 0) pdf.centred('目　　录', { size: 22, lead: 50 }, true)
        const count = i === 0 ? linesOnPage - 2 : linesOnPage
        for (const { day, text, target, page } of rest.slice(0, count)) pdf.contentsLine(day, text, `${page + 1 - frontPages}`, target)
        rest = rest.slice(count)
      })
    })
    return pdf.finish(frontPages)
  }
}
