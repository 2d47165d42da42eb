/** The sign-in sheet (签到表) as a PDF. It shows known leave and phone sign-ins, so that those members need not sign again. */
import { capacities, leaveReasons } from '#contract/party-life/meetings'
import { addLinkFooter, type ReaderOptions } from './verification.ts'
import { centred, type PdfDocument } from './pdfDocument.ts'
import { type Gathering, kindsOf, formatRosterName, formatTimeRange } from './format.ts'

const rowHeight = 30
/** Blank rows for unexpected attendees, if they fit on the page. */
const maxSpareRows = 3

function attendanceRemark(row: Gathering['roster'][number], reader: ReaderOptions): string {
  switch (row.state) {
    case 'PRESENT_ONLINE':
      return '线上参加'
    case 'PRESENT_ONSITE':
      return row.confirmedBy === 'SELF' ? '已扫码签到' : ''
    case 'LEAVE':
      return row.leaveReason !== null && reader.tellsReasons ? `请假（${leaveReasons.words[row.leaveReason].zh}）` : '请假'
    case 'EXCUSED_LONG_TERM':
      return '长期免到'
    case 'ABSENT':
      return '缺席'
    case 'EXPECTED':
      return ''
  }
}

export function writeSignInSheet(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  const { roster, plannedStart, actualStart, actualEnd, plannedEnd } = gathering
  pdf.title(gathering.organisationName, `${kindsOf(gathering)}签到表`)
  pdf.table(
    [70, 154, 70, 154],
    [
      [centred('名称', true), { text: gathering.title }],
      [centred('时间', true), { text: formatTimeRange(actualStart ?? plannedStart, actualStart === null ? plannedEnd : actualEnd) }],
      [
        centred('地点', true),
        { text: gathering.place },
        centred('应到', true),
        { text: `${roster.filter((row) => row.expected).length}人` },
      ],
      [centred('主持人', true), { text: gathering.hostName }, centred('记录人', true), { text: gathering.recorderName }],
    ],
  )
  pdf.gap(12)
  const columns = [44, 92, 84, 138, 90]
  pdf.table(
    columns,
    roster.map((row, i) => [
      centred(`${i + 1}`),
      centred(formatRosterName(row)),
      centred(capacities.words[row.capacity].zh),
      centred(''),
      centred(attendanceRemark(row, reader)),
    ]),
    { head: ['序号', '姓名', '身份', '签名', '备注'].map((text) => centred(text, true)), height: rowHeight },
  )
  const spare = Math.min(maxSpareRows, Math.floor(pdf.room / rowHeight))
  const empty = columns.map(() => centred(''))
  pdf.table(
    columns,
    Array.from({ length: spare }, () => empty),
    { height: rowHeight },
  )
  addLinkFooter(pdf, gathering, reader)
}
