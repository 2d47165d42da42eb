/** The meeting notice (会议通知) as a PDF. */
import { gatheringModes } from '#contract/party-life/meetings'
import { toChineseNumeral } from '#rules'
import { addLinkFooter, type ReaderOptions } from './verification.ts'
import { body, type PdfDocument } from './pdfDocument.ts'
import { formatDateWithWeekday, type Gathering, kindsOf, formatClockTime } from './format.ts'

/** Returns the salutation. */
function addressees({ segments, roster, aboveBranches }: Gathering): string {
  const kinds = new Set(segments.map(({ kind }) => kind))
  if (aboveBranches || kinds.has('COMMITTEE_MEETING')) return '各位委员：'
  if (kinds.has('GROUP_MEETING')) return '党小组全体党员：'
  return roster.some(({ capacity }) => capacity === 'OBSERVER' || capacity === 'LEADER') ? '全体党员、列席人员：' : '全体党员：'
}

const isMeeting = ({ segments }: Gathering) => segments.some(({ kind }) => kind.endsWith('MEETING'))

/** @param today the notice's date, formatted like `2026年11月5日` */
export function writeNotice(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions, today: string): void {
  const { plannedStart, place, mode, agenda, title } = gathering
  const verb = isMeeting(gathering) ? '召开' : '开展'
  const what = kindsOf(gathering)
  pdf.title(gathering.organisationName, `关于${verb}${what}的通知`)
  pdf.paragraph(addressees(gathering), undefined, 0)
  const when = `${formatDateWithWeekday(plannedStart)}${formatClockTime(plannedStart)}`
  pdf.paragraph(`定于${when}${place === '' ? '' : `在${place}`}${verb}${what}，请按时参加。现将有关事项通知如下。`)
  let n = 0
  const item = (name: string, text: string) => {
    n += 1
    pdf.paragraph([{ text: `${toChineseNumeral(n)}、${name}：`, bold: true }, { text }])
  }
  item('主题', title)
  item('时间', when)
  item('地点', place === '' ? '另行通知' : place)
  item('方式', gatheringModes.words[mode].zh)
  if (agenda.length > 0) {
    item('议程', '')
    agenda.forEach(({ title: name, note }, i) => {
      pdf.paragraph(`${i + 1}. ${name}${note === '' ? '' : `。${note}`}`)
    })
  }
  // Keep the last item with the sender and date, so that those are never alone on a page.
  pdf.keep(body.lead * 5)
  item('请假', '因故不能参加的，请于会前通过手机请假，或告知支部书记、组织委员。')
  pdf.gap(body.lead)
  pdf.right(gathering.organisationName)
  pdf.right(today)
  addLinkFooter(pdf, gathering, reader)
}
