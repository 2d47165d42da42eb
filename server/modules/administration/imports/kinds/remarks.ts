/** Finds events in free text, such as 5月已返乡 or 7月22日转出至西安. */
import { compact, parseDate, withArabicDigits } from '../spreadsheet/cells.ts'

const relative =
  /[父母妻]|丈夫|配偶|爱人|老伴|儿子|女儿|儿媳|女婿|子女|孙[子女]|[其长次][夫子女兄弟姐妹]|公公|婆婆|爷爷|奶奶|[哥弟姐妹爸妈]{2}|[家亲][属人]/
/** The relative only accompanies or reports: 随子女转出, 家属告知已去世. */
const aboutMember = /本人|[随陪与据后]|投靠|照顾|告知|反映|报告|确认|称|说/
const plannedOrDenied = /[未不没拟将待]|计划|预计|准备|打算|申请|正在|每|明年/
const datePattern = /\d{4}[-/.]\d\d?([-/.]\d\d?)?|\d{8}|\d{6}|((\d+|.)年)?\d\d?月份?(\d\d?[日号]?)?/g

interface RemarkEvent {
  /** YYYY-MM-DD or YYYY-MM. Undefined if the event is only planned. */
  on: string | undefined
  /** The remark holds only the event and its date. */
  isPlain: boolean
  hasHappened: boolean
}

/** A date without a year is the latest such date that is not in the future. */
function readDate(text: string, today: string): string | undefined {
  const year = Number(today.slice(0, 4))
  if (!/^\d\d?月/.test(text)) return parseDate(text.replace('今', `${year}`).replace('去', `${year - 1}`))
  return [year, year - 1].map((each) => parseDate(`${each}年${text}`)).find((date) => date !== undefined && date <= today)
}

/** Finds the first clause in which `word` is about the row's own person and not about a relative. */
export function findEvent(text: string | undefined, word: RegExp, today: string): RemarkEvent | undefined {
  const remark = withArabicDigits(compact(text?.slice(0, 500) ?? ''))
  for (const clause of remark.split(/[,;。]/)) {
    const index = clause.search(word)
    const before = clause.slice(0, index)
    if (index < 0 || (relative.test(before) && !aboutMember.test(before))) continue
    if (plannedOrDenied.test(before.replace('不幸', ''))) return { on: undefined, isPlain: false, hasHappened: false }
    const rest = remark.replace(word, '').replaceAll(/已经?|[于(),。]|因病/g, '')
    const isPlain = rest === '' || readDate(rest, today) !== undefined
    const written = isPlain ? rest : (before.match(datePattern)?.at(-1) ?? clause.match(datePattern)?.[0] ?? '')
    const on = readDate(written, today)
    // In August, 12月返乡 may be a plan.
    const isPast = on !== undefined && on <= today && (!/^\d\d?月/.test(written) || on > today.slice(0, 4))
    return { on, isPlain, hasHappened: isPast || before.includes('已') || clause.replace(word, '') === '' }
  }
  return undefined
}

/** Checks whether a remark says that the event has happened to the row's own person. */
export const hasHappened = (text: string | undefined, word: RegExp, today: string): boolean =>
  findEvent(text, word, today)?.hasHappened === true
