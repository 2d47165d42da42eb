/** Reads answers that are listed after their questions: `1.A 2.BC`, `1-3 ABA`, a table, or one per line with an explanation. */
import { compact } from '../spreadsheet/cells.ts'
import { keyByPosition, lineLeftOut, twoKeys, unmatchedKey } from './doubts.ts'
import type { Line } from './lines.ts'
import type { TextLine, TextQuestion } from './question.ts'
import { countBlanks, isClosedKey, isSameKey, joinLines, parseTypeHeading } from './syntax.ts'

interface ListedKey {
  number: number
  /** Empty if a range has too many or too few keys. */
  key: string
}

interface Entry extends ListedKey {
  source: TextLine
  /** The type in the heading above it. */
  type: string
  /** The lines after the key. */
  more: Line[]
}

const singleKey = /正确|错误|[A-JTXYN对错√×✓✔✗✘]/gi
const words = (text: string) => text.split(/[\s,，;；、。/|]+/).filter((word) => word !== '')

/** Reads a line that holds nothing but numbers with letters or true and false. */
function parseEntries(text: string): ListedKey[] | undefined {
  const [before = '', ...parts] = text.normalize('NFKC').split(/[第(]?(\d{1,5})(?: ?[-~—–至到]{1,3} ?(\d{1,5}))?[题)]? ?[.、:-]?/)
  if (parts.length === 0 || (before !== '' && parseTypeHeading(before) === undefined)) return undefined
  const entries: ListedKey[] = []
  for (let at = 0; at < parts.length; at += 3) {
    const [first, written] = [Number(parts[at]), (parts[at + 2] ?? '').trim()]
    const count = Number(parts[at + 1] ?? first) - first + 1
    const groups = words(written)
    if (count < 1 || count > 200 || groups.length === 0 || /[^.()]/.test(groups.join('').replaceAll(singleKey, ''))) return undefined
    // In `1-3 AB C` a key is missing, or the space means nothing.
    const isRun = groups.slice(0, -1).every((group) => group.length === 5)
    const keys = count === 1 ? [groups.join('')] : groups.length === count || !isRun ? groups : (written.match(singleKey) ?? [])
    for (let n = 0; n < count; n++) entries.push({ number: first + n, key: keys.length === count ? (keys[n] ?? '') : '' })
  }
  return entries
}

/** Reads a row of numbers above a row of keys. */
function parseTable(upper: Line | undefined, lower: Line | undefined): ListedKey[] | undefined {
  if (upper === undefined || lower === undefined || !/^(?:题号|序号|题目)?[:：]?[\s\d]+$/.test(upper.text)) return undefined
  const numbers = upper.text.match(/\d+/g) ?? []
  const keys = lower.text
    .replace(/^(?:正确|参考)?答案[:：]?|^选项/, '')
    .trim()
    .split(lower.text.includes('\t') ? '\t' : /\s+/)
  if (numbers.length < (/^\d/.test(upper.text) ? 2 : 1) || !keys.some(isClosedKey)) return undefined
  return numbers.map((number, n) => ({ number: Number(number), key: keys.length === numbers.length ? (keys[n] ?? '') : '' }))
}

/** Splits `1.月 2.党课` at each next number. */
function splitWordKeys(first: number, text: string): ListedKey[] {
  const entries: ListedKey[] = []
  let start = 0
  for (const match of text.matchAll(/[\s;；](\d{1,5})(?:、|[.．](?!\d))/g))
    if (Number(match[1]) === first + entries.length + 1) {
      entries.push({ number: first + entries.length, key: text.slice(start, match.index).trim() })
      start = match.index + match[0].length
    }
  return [...entries, { number: first + entries.length, key: text.slice(start).trim() }]
}

const headingEnd = /[【[(]?(?:参考|标准|正确)?答案(?:[与及和]?(?:解析|评分标准)|部分|汇总|速查|表|如下)?[】\])]?:?$|^answer(?:s|key):?$/i
const isHeading = ({ text, kind }: Line) =>
  text.length < 40 && kind !== 'number' && !kind.startsWith('option') && headingEnd.test(compact(text))
const typeOf = ({ text }: Line) =>
  parseTypeHeading(compact(text.slice(0, 60)).replace(headingEnd, '').replace(/\d.*/, '')) ?? parseTypeHeading(text)

/** Checks whether a list of answers starts at a line. @param waiting how many questions in a row have had no answer */
export function startsKeyList(lines: readonly Line[], index: number, waiting: number): boolean {
  const [line, next] = [lines[index], lines[index + 1]]
  if (line === undefined) return false
  if (line.kind === 'key' && line.rest !== '')
    return waiting > 1 && (parseEntries(line.rest) !== undefined || /^1[.．、].+\s2[.．、]/.test(line.rest))
  if (!isHeading(line)) return ((parseEntries(line.text) ?? parseTable(line, next))?.length ?? 0) > 1 && !line.leadsTo?.startsWith('option')
  if (next === undefined || next.kind.startsWith('option')) return false
  if (parseEntries(next.text) !== undefined) return true
  if (line.kind === 'key' || line.kind === 'explanation' || line.text === '正确答案') {
    const isBeforeHeading = next.kind === 'section' || next.kind === 'chapter' || next.text.startsWith('题号')
    return waiting > 1
      ? isBeforeHeading || next.isTitle || next.kind === 'number' || /^1[.． ]/.test(next.text)
      : isBeforeHeading && line.text.endsWith('答案')
  }
  return next.kind !== 'key'
}

function fill(question: TextQuestion, entry: Entry, unused: TextLine[]): void {
  const isChoice = question.options.length > 0 || question.type.startsWith('判断')
  const remark =
    isChoice && !isClosedKey(entry.key) ? /^([A-J](?:[、, ]?[A-J]){0,9}|[对错√×]|正确|错误)[\s。.，]+(.+)/.exec(entry.key) : null
  const parts = { key: [remark?.[1] ?? entry.key], explanation: [question.explanation, remark?.[2] ?? ''] }
  const isEssay = !isChoice && countBlanks(question.stem) === 0 && !isClosedKey(entry.key)
  let part: keyof typeof parts | undefined = remark === null ? (isEssay ? 'key' : undefined) : 'explanation'
  for (const line of entry.more) {
    if (line.kind === 'explanation') part = 'explanation'
    if (line.kind === 'key' && part !== 'explanation') parts.key.push(line.rest)
    else if (part !== undefined && !line.isTitle) parts[part].push(line.rest)
    else {
      unused.push(line)
      if (!isChoice) question.problems.push(lineLeftOut(line))
    }
  }
  const key = joinLines(parts.key)
  if (key === '') question.problems.push(unmatchedKey)
  else if (question.key !== '' && !isSameKey(question.key, key)) question.problems.push(twoKeys(question.key, key))
  question.key ||= key
  question.explanation = joinLines(parts.explanation)
}

/** Matches by number, and by type and order where the numbering restarts. */
function assign(questions: readonly TextQuestion[], entries: readonly Entry[], unused: TextLine[]): void {
  // 单选题 and 单项选择题 are one type.
  const types = new Set(questions.map(({ type }) => type.charAt(0)))
  const hasTypes = entries.every(({ type }) => type !== '' && types.has(type.charAt(0)))
  const idOf = ({ type, number }: Entry | TextQuestion, index: number) => `${hasTypes ? type.charAt(0) : ''}${number ?? index + 1}`
  const [asked, listed] = [Map.groupBy(questions, idOf), Map.groupBy(entries, idOf)]
  if (questions.length === entries.length && [...listed].some(([id, group]) => asked.get(id)?.length !== group.length)) {
    for (const [n, question] of questions.entries()) {
      const entry = entries[n]
      if (entry !== undefined) fill(question, entry, unused)
      if (entry?.number !== question.number && entry?.number !== n + 1) question.problems.push(keyByPosition)
    }
    return
  }
  for (const [id, group] of listed) {
    const all = asked.get(id) ?? []
    const targets = all.length === group.length ? all : all.filter(({ key }) => key === '')
    const isMatch = targets.length === group.length
    if (!isMatch) for (const question of targets) question.problems.push(unmatchedKey)
    for (const [n, entry] of group.entries()) {
      const question = isMatch ? targets[n] : undefined
      if (question !== undefined) fill(question, entry, unused)
      else for (const line of [{ line: entry.source.line, text: `${entry.number}. ${entry.key}` }, ...entry.more]) unused.push(line)
    }
  }
}

/**
 * Reads the list that starts at `start` into the questions before it, and adds to `unused` the lines that fit none.
 * @returns the index of the first line after the list
 */
export function readKeyList(lines: readonly Line[], start: number, questions: readonly TextQuestion[], unused: TextLine[]): number {
  const entries: Entry[] = []
  const skipped = new Map<number, Line>()
  let [type, end, point] = ['', start + 1, 0]
  let last: Entry | undefined
  for (let index = start, line = lines[index]; line !== undefined; line = lines[++index]) {
    const { number, kind, text } = line
    const table = parseTable(line, lines[index + 1])
    let found = table ?? parseEntries(line.rest)
    type = kind === 'number' ? type : (typeOf(line) ?? type)
    if (found === undefined) {
      if (kind === 'section' || kind === 'chapter' || (isHeading(line) && (line.rest !== '' || index === start))) {
        if (kind === 'chapter' || /\d[.．、]/.test(text)) skipped.set(index, line)
        last = undefined
        continue
      }
      const isNumbered = number !== undefined && (number.style === 'plain' || /^\d+[.．]/.test(text) || last === undefined)
      const isQuestion =
        (line.leadsTo === 'options' && kind !== 'explanation') || (isNumbered && (countBlanks(text) > 0 || /[？?]$/.test(text)))
      const isOpen = last !== undefined && (last.more.length > 0 || !isClosedKey(last.key))
      const isPoint = isNumbered && isOpen && number.value === point + 1 && number.rest !== ''
      if (index > start && (isQuestion || (isNumbered && !isPoint && entries.length >= questions.length))) break
      if (isPoint) point++
      else if (isNumbered) found = splitWordKeys(number.value, number.rest)
      else if (index === start) found = splitWordKeys(1, line.rest.slice(2))
    }
    for (const entry of found ?? []) entries.push({ ...entry, type, source: line, more: [] })
    if (found !== undefined) [last, point] = [entries.at(-1), 0]
    else if (last === undefined) skipped.set(index, line)
    else last.more.push(line)
    if (table !== undefined) index++
    if (last !== undefined) end = index + 1
  }
  for (const [index, line] of skipped) if (index < end) unused.push(line)
  if (entries.length === 0) unused.push(...lines.slice(start, end))
  assign(questions, entries, unused)
  return end
}
