/** Formats a case's form answers for PDFs. */
import type { getMyCase } from '#contract/core/cases'
import type { ReturnsOf } from '#contract/operation'
import type { getProcedure } from '#contract/core/procedures'
import {
  type Answers,
  type Attached,
  getVisibleFields,
  type CompiledCondition,
  type Field,
  type Form,
  formatCoordinates,
  isChosen,
  isDerivedField,
  isMember,
  isPerson,
  isLocalizedText,
  mergeSubmissions,
  list,
  type Person,
} from '#procedures'
import type { Cell, PdfDocument } from './pdfDocument.ts'
import { formatDay } from './format.ts'

export type Case = ReturnsOf<typeof getMyCase>
export type Entry = Case['entries'][number]
export type Guide = ReturnsOf<typeof getProcedure>

export const formOf = (guide: Guide, name: string | null) => (guide.forms[name ?? ''] ?? {}) as unknown as Form<CompiledCondition>

export const systemActorName = '系统自动办理'

/** The notice of the right to appeal, required with a refusal. Source: 行政复议法 20, 行政诉讼法 46. */
export const appealNotice = '如对本决定不服，可以自收到之日起六十日内依法申请行政复议，或者六个月内向人民法院提起行政诉讼。'

export const withFullStop = (text: string): string => text.replace(/[^。！？]$/u, '$&。')

/** The paragraphs of a ruling; undefined for any other decision. */
export const rulingParagraphs = ({ established, ordered }: Answers): string[] | undefined =>
  typeof established === 'string' && typeof ordered === 'string'
    ? [`经查明：${withFullStop(established)}`, '决定如下：', withFullStop(ordered)]
    : undefined

/** @param fen whole 分 */
export const formatYuan = (fen: number): string => `${(fen / 100).toFixed(2)}元`

/** Describes attachments. Images count as pages; other files count as files, because their length is unknown. */
function describeAttachments(files: readonly Attached[]): string {
  const pages = files.filter(({ mediaType }) => mediaType.startsWith('image/')).length
  const others = files.length - pages
  return [...(pages > 0 ? [`照片或扫描件${pages}页`] : []), ...(others > 0 ? [`电子文件${others}份`] : [])].join('，')
}

/** Finishes the PDF, with page numbers only if it has several pages. */
export const finishPdf = (pdf: PdfDocument): Promise<Buffer> => pdf.finish(pdf.pages === 1 ? 1 : 0)

/** Formats a field as on a paper form: check boxes (■是 □否), the answer, or a blank to fill in. */
export function formatFormField({ type, options = {} }: Field<CompiledCondition>, value: unknown): string {
  const boxes = type === 'yes/no' ? { true: { zh: '是' }, false: { zh: '否' } } : options
  if (Object.keys(boxes).length > 0) {
    const chosen = (Array.isArray(value) ? value : [value]).map(String)
    const all = Object.entries(boxes).map(([key, { zh }]) => `${chosen.includes(key) ? '■' : '□'}${zh}`)
    // Put long lists one option per line, so that a line break never separates a box from its label.
    return all.join(all.join(' ').length > 20 ? '\n' : '\u3000')
  }
  if (type === 'person') {
    const { name = '', identityNumber = '', phone = '' } = (value ?? {}) as Partial<Person>
    return `姓名：${name}\n身份证号：${identityNumber}\n手机号：${phone}`
  }
  if (isMember(value) || isChosen(value)) return value.name
  if (isLocalizedText(value)) return value.zh
  if (value === undefined) return ''
  if (type === 'files') return describeAttachments(value as Attached[])
  if (type === 'spot' || type === 'outline') return `经纬度：${formatCoordinates(value)}`
  if (type === 'day') return formatDay(value as string)
  if (typeof value === 'number') return type === 'money' ? formatYuan(value) : String(value)
  return typeof value === 'string' ? value : ''
}

export const formTableRows = (form: Form<CompiledCondition>, answers: Answers | undefined): Cell[][] =>
  (answers === undefined ? Object.entries(form).filter(([, field]) => !isDerivedField(field)) : getVisibleFields(form, answers)).map(
    ([key, field]) => [
      { text: (answers === undefined ? field.words : (field.short ?? field.words)).zh, bold: true },
      { text: formatFormField(field, answers?.[key]) },
    ],
  )

/** Formats an answer briefly: only the selected options, and only a person's known details. */
function formatAnswer(field: Field<CompiledCondition>, answer: unknown): string {
  if (typeof answer === 'boolean') return answer ? '是' : '否'
  if (isPerson(answer)) return [answer.name, answer.identityNumber, answer.phone].filter(Boolean).join('\u3000')
  const { options } = field
  if (options === undefined) return formatFormField(field, answer)
  return list(answer as string)
    .map((one) => options[one]?.zh)
    .join('、')
}

/** Returns [question, answer] pairs, skipping empty answers. @param keys limits the result to these fields */
export const formatAnswers = (
  form: Form<CompiledCondition>,
  answers: Answers,
  keys?: readonly string[],
): [question: string, answer: string][] =>
  getVisibleFields(form, answers).flatMap(([key, field]): [string, string][] => {
    const text = answers[key] === undefined || keys?.includes(key) === false ? '' : formatAnswer(field, answers[key])
    return text === '' ? [] : [[(field.short ?? field.words).zh, text]]
  })

/** Returns the latest value of each answer, up to and including this entry. */
export const answersAtEntry = (guide: Guide, { entries }: Case, until: Entry): Answers =>
  mergeSubmissions(entries.slice(0, entries.indexOf(until) + 1).map(({ form, answers }) => ({ form: formOf(guide, form), answers })))
