/** The feedback letter (反馈意见书): one version of a result as an A4 PDF. A version always produces the same file. */
import { bands, indicatorKinds } from '#contract/appraisal/assessments'
import { centred, formatDay, fileName, fonts, PdfDocument, small } from '#modules/portal/papers'
import { dayOf, formatPoints, type ToldLine } from '#rules'
import type { Sitting } from '../sessions/lifecycle.ts'
import { lineInWords } from './rectification.ts'
import { appealEnds, type Told } from './result.ts'

export const letterName = ({ session, assessment }: Sitting, { feedback: { number } }: Told): string =>
  fileName([session.unitName, assessment.title, number === 1 ? '反馈意见书' : `反馈意见书（第${number}版）`], 'pdf')

/** The table starts on a new page if less than this height (in PDF points) is left. */
const tableBegins = 300

function rowOf(line: ToldLine) {
  const { code, name, kind, weight, points, byAppeal } = line
  const most =
    kind === 'RECORDS' || kind === 'RUBRIC' ? formatPoints(weight) : indicatorKinds.words[kind].zh.replace('一票', '').replace('项', '')
  const given = points === null || kind === 'VETO' ? '—' : formatPoints(points)
  return [{ text: `${code} ${name}` }, centred(most), centred(given), { text: `${byAppeal ? '经申诉更正：' : ''}${lineInWords(line).zh}` }]
}

export async function writeLetter({ session, assessment }: Sitting, { feedback, toldAt }: Told): Promise<Buffer> {
  const at = new Date(toldAt)
  const { number, lines, total, band, sentence, strengths, help, causes, changes } = feedback
  const { title, organisationName, scheme } = assessment
  const sheet = new PdfDocument(await fonts(), { title: `${title}反馈意见书`, foot: `${session.unitName}　第${number}版`, at })
  const numerals = ['一', '二', '三', '四']
  const part = (heading: string, paragraphs: readonly string[]) => {
    const said = paragraphs.filter((each) => each.trim() !== '')
    if (said.length > 0) sheet.heading(`${numerals.shift()}、${heading}`, small)
    for (const each of said) sheet.paragraph(each, small)
  }
  const edges = (['GOOD', 'FAIRLY_GOOD', 'AVERAGE'] as const).map(
    (each) => `${formatPoints(scheme.bands[each])}分起为${bands.words[each].zh}`,
  )
  sheet.title(title, '反馈意见书')
  sheet.paragraph(`${session.unitName}：`, small, 0)
  sheet.paragraph(`你单位的考核等次为“${bands.words[band].zh}”，总分${formatPoints(total)}分（${edges.join('，')}）。`, small)
  part(
    `本版（第${number}版）更正了什么`,
    [...causes, ...changes].map(({ zh }) => zh),
  )
  part('做得好的', strengths.split('\n'))
  part('改进建议', help.split('\n'))
  const toMend = (byRecords: boolean, how: string) => {
    const names = lines.flatMap((line) => (line.toMend && line.fromRecords === byRecords ? [line.name] : []))
    return names.length === 0 ? '' : `${names.join('、')}：${how}。`
  }
  part('整改事项', [toMend(true, '以后的记录会显示，不用报告'), toMend(false, '改好后在平台上写一两句话')])
  sheet.gap(8)
  const until = formatDay(appealEnds(session, dayOf(at)))
  sheet.paragraph(`逐项得分见附表。对哪一项有异议，可在${until}前在平台上申诉，由没有参加评分、认定和反馈的人复核。考核不排名次。`, small)
  sheet.closing(organisationName, formatDay(dayOf(at)))
  sheet.gap(20)
  sheet.keep(tableBegins)
  sheet.heading('附表：逐项得分', small)
  sheet.paragraph(sentence.zh, small)
  sheet.gap(6)
  sheet.table([136, 48, 52, 212], lines.map(rowOf), { head: ['指标', '分值', '得分', '怎么算的'].map((text) => centred(text, true)) })
  return sheet.finish()
}
