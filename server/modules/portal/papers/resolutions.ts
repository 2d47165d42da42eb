/** The extract of resolutions (决议摘录): a PDF of the decisions without the discussion. */
import { toChineseNumeral } from '#rules'
import { addVerificationFooter, type ReaderOptions } from './verification.ts'
import { note, type PdfDocument } from './pdfDocument.ts'
import { formatVote } from './votes.ts'
import { formatDateWithWeekday, type Gathering, kindsOf, removeDigitSpacing } from './format.ts'

export function writeResolutions(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  const { organisationName, resolutions, actualStart, plannedStart, place, hostName, verdicts } = gathering
  pdf.title(organisationName, `${kindsOf(gathering)}决议（摘录）`)
  // Mention the quorum only if a rule requires one.
  const first = verdicts.find(({ ruleId }) => ruleId !== null)
  const quorumText =
    first === undefined ? '' : `应到会有表决权党员${first.eligible}人，实到${first.present}人，${first.valid ? '符合' : '未达到'}到会要求。`
  pdf.paragraph(
    `${formatDateWithWeekday(actualStart ?? plannedStart)}，${organisationName}${place === '' ? '' : `在${place}`}召开${kindsOf(gathering)}。${quorumText}` +
      `${hostName === '' ? '' : `会议由${hostName}主持。`}会议${resolutions.length > 1 ? '逐项' : ''}表决，结果如下。`,
  )
  resolutions.forEach((vote, i) => {
    pdf.heading(`${toChineseNumeral(i + 1)}、${vote.title}`)
    pdf.paragraph(formatVote(vote))
    pdf.paragraph(`依据：${removeDigitSpacing(vote.sentence.zh)}`, note, 32)
  })
  pdf.gap(14)
  pdf.paragraph('本摘录出自会议记录，与原记录一致。')
  pdf.signatures(['支部书记', '记录人'], { size: 16, lead: 29 })
  pdf.gap(14)
  pdf.right(`${organisationName}（盖章）`)
  pdf.right('年　　月　　日')
  addVerificationFooter(pdf, gathering, reader)
}
