/** Reads the text of a career history (简历) into its entries. */
import { parseDate } from '#modules/administration/imports'
import { datePattern } from '../datesInText.ts'
import { type CareerLine, isMonth } from './content.ts'

const periodPattern = String.raw`(${datePattern})\s{0,9}(?:[-—–－―─~～〜]{1,4}|起?[至到]|迄)\s{0,9}(?:(${datePattern}|\d\d?月)|至?今|现在)?`
const leadingPeriod = new RegExp(`^[自从]?${periodPattern}[\\s，,：:]*(.*)$`, 's')
const trailingPeriod = new RegExp(`^([^（(\\d]+)[（(]${periodPattern}[）)]$`)
const leadingStart = new RegExp(`^[自从]?(${datePattern})(?:起|以来)?[\\s，,：:]*([^\\d\\s].*)$`, 's')
/** Brackets, and the start of an entry that follows another on the same line. */
const lineToken = new RegExp(
  `[（()）]|[其期]间|(?<=[；;。，,\\s长记员])(?=${periodPattern})|(?<=[；;。]|(?![年月日至到自从])[一-鿿）)][，,\\s]{1,3})(?=${datePattern})`,
  'g',
)

/** Parses a date, or 1975.03（预备）, as `1975-03`. Returns other text unchanged. */
export const parseMonth = (text: string): string => parseDate(text.replace(/[（(]预备.*/s, ''))?.slice(0, 7) ?? text

/** `hasNoEnd` marks an entry such as 2016.01任副镇长, which does not say whether it lasts. */
type Entry = CareerLine & { hasNoEnd?: true }

function parseLine(line: string): Entry {
  const plain = line.replace(/^(?:\d\d?[.、．)）]|[（(]\d\d?[）)])\s*(?=\d{4})/, '').replace(trailingPeriod, '$2--$3 $1')
  const [period, first = '', last = '', text = ''] = leadingPeriod.exec(plain) ?? []
  const from = parseMonth(first)
  const until = parseMonth(/^\d\d?月$/.test(last) ? `${from.slice(0, 4)}年${last}` : last)
  // In 2016.01--2019 the end is unreadable, not open.
  if (isMonth(from) && (until === '' ? !/^\d{1,4}(?!\d)/.test(text) : isMonth(until))) return { from, until, text: text.trim() }
  const [, start = '', event = ''] = (period === undefined ? leadingStart.exec(plain) : null) ?? []
  return isMonth(parseMonth(start))
    ? { from: parseMonth(start), until: '', text: event, hasNoEnd: true }
    : { from: '', until: '', text: line }
}

/** Splits a line that holds several entries. The periods inside a note stay with it. */
function splitLine(line: string): string[] {
  const starts = [0]
  let depth = /^[^（(]*[）)]/.test(line) ? 1 : 0
  let noteAt = -Infinity
  const firstWord = line.search(/(?![年月日至到])\p{Script=Han}/u)
  for (const { 0: token, index } of line.matchAll(lineToken)) {
    if (token.endsWith('间')) noteAt = index
    else if (token !== '') depth = Math.max(0, depth + ('（('.includes(token) ? 1 : -1))
    else if (depth === 0 && index > firstWord && index > noteAt + 4) starts.push(index)
  }
  return starts.map((start, n) => line.slice(start, starts[n + 1]))
}

/** Checks whether an entry is a note on the previous one, such as （其间：……）. */
export const isCareerNote = (text: string): boolean => /^[（(]/.test(text)

const countOpenBrackets = (text: string): number => text.split(/[（(]/).length - text.split(/[）)]/).length

/**
 * Splits a career history into entries. The editor wraps long entries by hand, so a line without a period continues the previous entry. So
 * does an indented line inside a bracket, even if it starts with a period.
 */
export function parseCareer(text: string): CareerLine[] {
  const entries: Entry[] = []
  let openBrackets = 0
  for (const raw of text
    .split(/[\r\n]/)
    .flatMap(splitLine)
    .filter((line) => line.trim() !== '')) {
    const [line, previous] = [parseLine(raw.trim()), entries.at(-1)]
    const continues =
      previous !== undefined &&
      (line.from === ''
        ? openBrackets > 0 || !/^([（(]|(19|20)\d\d(?![\d级届])|\d\d[.年]\d)/.test(line.text)
        : openBrackets > 0 && (/^\s/.test(raw) || /^[^（(]*[）)]/.test(line.text)))
    openBrackets = (continues ? openBrackets : 0) + countOpenBrackets(raw)
    if (continues) previous.text += raw.trim()
    else entries.push(line)
  }
  // An entry without an end lasts until the next one, unless that only adds a post or reports an event.
  let nextStart = ''
  return entries
    .toReversed()
    .map(({ from, until, text: written, hasNoEnd }) => {
      const end = isCareerEvent(written) && !written.includes('级') ? from : nextStart >= from && !written.includes('至今') ? nextStart : ''
      const entry = { from, until: hasNoEnd ? end : until, text: written.replace(/[；;，,。]$/, '').replace(/至今$/, '') }
      if (from !== '' && !/^(兼|挂职)/.test(written) && !isCareerEvent(written)) nextStart = from
      return entry
    })
    .toReversed()
}

/** Checks whether an entry reports an event that changes no post, such as 加入中国共产党. */
export const isCareerEvent = (text: string): boolean => /^(加入|入党|参加|获|被|取得|套转|晋升为?.级|免去|退休)/.test(text)

/** Finds the last period that a text names before `index`, such as the dates of a course inside a note. */
export function findPeriodBefore(text: string, index: number): Pick<CareerLine, 'from' | 'until'> | undefined {
  const [, first = '', last = ''] = [...text.slice(0, index).matchAll(new RegExp(periodPattern, 'g'))].at(-1) ?? []
  const [from, until] = [parseMonth(first), parseMonth(last)]
  return isMonth(from) ? { from, until: isMonth(until) ? until : '' } : undefined
}

/** Returns the name of the school at the start of a 毕业院校系及专业, or all of the text. */
export const schoolNameOf = (text: string): string => /^.+?(大学|学院|学校|党校|中学|师专|电大)/.exec(text)?.[0] ?? text
