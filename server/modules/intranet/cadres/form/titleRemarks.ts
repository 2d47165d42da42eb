/** Finds the remarks in a job title that leave open whether the person holds the post. */
import { datePattern, listDates } from '../datesInText.ts'
import { parseLevel, splitGrade } from './titles.ts'
import { isUnitOnly, namesPost } from './titleText.ts'

const notHeld =
  /[已拟][免任]|免[职去]|提名|人选|候选人|停职|(?:[退离]休|去世|[病已]故|死亡|调[出离]|辞[职退去]|开除)(?:人员|干部|公职)?(?!\p{Script=Han})/u
const heldRemark =
  /^(?:[兼挂专][任职]?|挂职锻炼|代理?|常务|任|起|至今|晋升为?|套转为?|新录用.*|未定级|试用.*|选调生|参公|主持.*|[分协]管.*|负责.*|)$/
const dates = new RegExp(`${datePattern}|[-—–~～]`, 'g')

function isUnderstood(clause: string): boolean {
  const text = splitGrade(clause.replaceAll(dates, '')).title
  const isLevel = /^(..级?|..级.职)$/.test(text) && parseLevel(text) !== undefined
  const hasEnd = text === '' && listDates(clause).length > 1
  return !hasEnd && (heldRemark.test(text) || isLevel || (/^[兼挂]/.test(text) && namesPost(text)))
}

/** Returns the first such remark: any bracket that is not understood, or a word such as 拟任 or 退休. */
export function findDoubtfulRemark(title: string): string | undefined {
  // A note with its own period (其间：……) is about something else than the post.
  const text = title
    .replaceAll(/\s/g, '')
    .replace(/[（(]?[其期]间.*|[（(]\d{4}[\d.年月]{2,7}[-—–－~～至]{1,4}\d{4}[\d.年月]{2,7}[，,]?\p{Script=Han}{4}.*/u, '')
  for (const { 0: all, 1: remark = '', index } of text.matchAll(/[（(【[]([^（()）【】[\]]*)[）)】\]]?/g)) {
    // 财政局（国资局）局长 gives the unit's second name.
    const isAlias = isUnitOnly(remark) && isUnitOnly(text.slice(Math.max(0, index - 3), index)) && index + all.length < text.length
    if (!isAlias && !remark.split(/[，,；;]|(?<=[级职兼])、/).every(isUnderstood)) return remark
  }
  return notHeld.exec(text)?.[0]
}
