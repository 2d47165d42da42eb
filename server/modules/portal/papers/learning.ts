/** The study ledger (学习台账): a PDF of a member's collective study in one year. */
import type { z } from 'zod'
import type { Ledger } from '#contract/party-life/study'
import type { Node } from '#platform'
import { nationalDefault, formatStudyHours, toStudyHourTenths } from '#rules'
import { fonts } from './fonts.ts'
import { centred, note, PdfDocument, small } from './pdfDocument.ts'

/**
 * @param home the member's branch, if any
 * @param today the print date
 */
export async function writeStudyLedger(
  { year, learning, items, classes, imported = [], online, onlineTenths }: z.output<typeof Ledger>,
  { name, home, today }: { name: string; home: Node | undefined; today: string },
): Promise<Buffer> {
  const title = `${year}年党员学习台账`
  const pdf = new PdfDocument(await fonts(), { title: `${name} ${title}`, foot: `${name}　${title}`, at: new Date(today) })
  pdf.title(title)
  pdf.centred([name, home?.name ?? ''].join('　').trim(), small)
  pdf.gap(12)
  pdf.paragraph(learning.sentence.zh, small, 0)
  pdf.gap(12)
  const ruleContext = { on: `${year}-01-01`, at: home?.county ?? nationalDefault.at }
  const gatheringRows = items.map(({ heldOn: on, title: gatheringTitle, studied, training, minutes }) => {
    return { on, what: [gatheringTitle, studied.join('、')].filter((part) => part !== '').join('：'), training, minutes }
  })
  const classRows = classes.map(({ lastDay: on, title: what, minutes }) => ({ on, what, training: true, minutes }))
  const importedRows = imported.map(({ period: on, title: what, ...row }) => ({ ...row, on, what: `${what || '累计学时'}（台账导入）` }))
  const rows = [...gatheringRows, ...classRows, ...importedRows]
    .toSorted((a, b) => (a.on < b.on ? 1 : a.on > b.on ? -1 : 0))
    .map(({ on, what, training, minutes }) => [
      centred(on),
      { text: `${what}${training ? '（集中培训）' : ''}` },
      centred(formatStudyHours(toStudyHourTenths(minutes, ruleContext))),
    ])
  if (rows.length === 0) pdf.paragraph('本年度暂无集体学习记录', small, 0)
  else pdf.table([84, 300, 64], rows, { head: ['日期', '活动与学习内容', '学时'].map((text) => centred(text, true)) })
  if (online.length > 0) {
    pdf.heading(`网络学习（${formatStudyHours(onlineTenths)}学时）`, small)
    const courseRows = online.map(({ completedOn, title: text, minutes }) => [
      centred(completedOn),
      { text },
      centred(formatStudyHours(toStudyHourTenths(minutes, ruleContext))),
    ])
    pdf.table([84, 300, 64], courseRows, { head: ['完成日期', '课程', '学时'].map((text) => centred(text, true)) })
  }
  pdf.gap(14)
  pdf.paragraph(`根据已确认的会议记录和参训记录生成，网络学习单列，不计入集体学习和集中培训学时。${today}`, note, 0)
  return pdf.finish()
}
