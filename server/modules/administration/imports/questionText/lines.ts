/** Classifies the lines of a text, and sets aside rules, page numbers and page headers. */
import { compact } from '../spreadsheet/cells.ts'
import { isPageHeader, parseChapter } from './headings.ts'
import { splitOptions } from './options.ts'
import type { TextLine } from './question.ts'
import {
  countBlanks,
  endsSentence,
  isClosedKey,
  type ItemNumber,
  type Label,
  parseLabel,
  parseNumber,
  parseTypeHeading,
  splitAtLabels,
  takeTypeLabel,
} from './syntax.ts'

/** `options` is the line with option A, and `section` a heading that names a type. */
type LineKind = Label | 'option' | 'number' | 'section' | 'chapter' | 'plain'

export interface Line extends TextLine {
  kind: LineKind
  /** The text without its label. */
  rest: string
  number: ItemNumber | undefined
  isAfterBlank: boolean
  /** Looks like a title, though it may be a part of a sentence. */
  isTitle: boolean
  /** A page number that was cut off the end, though it may be a part of the text. */
  cutOff: string | undefined
  /** The text is wrapped at a fixed width, and this line reaches it. */
  isFull?: boolean
  /** The kind of the next line that is not plain text. */
  leadsTo: LineKind | undefined
  /** The plain text between this line and that one: none, more of this paragraph, or a further paragraph. */
  remaining: 'none' | 'lines' | 'paragraph'
}

const rulePattern = /^[-=*~_—–－─━═＝·•#+@★☆|: ]{3,}$|^[—–─━]{2}$|^```\w*$/
const pagePattern =
  /^(?:[^。]{0,40}第\d+页[,/(]?共\d+页\)?|(?:共\d+页,?)?[-—]*第\d+(?:\/\d+)?页[-—]*|[-—·]+\d+[-—·]+|page\d+(?:(?:of|\/)\d+)?)$/i
const titlePattern =
  /^[(（]?[一二三四五六七八九十]{1,3}[、.．)）]|^【.*】$|^[-=*—]{2}.*[-=*—]{2}$|^[-=]{4}|^附件|题库|试卷|(?:试|习|竞赛)题|(?:测试|测验)$|内部资料|版权所有/
const optionStart = /^[(（【[]?([A-KＡ-Ｋ]|[a-j](?!\.[a-z]\.)) ?[.．、)）】\]:：]/

function removeMarkdown(source: TextLine): TextLine {
  const emphasized = [...(source.emphasized ?? [])]
  const text = source.text
    .replaceAll(/(?<![\w*)])\*\*([^\s*][^*]*)\*\*/g, (_all, bold: string) => {
      emphasized.push(bold)
      return bold
    })
    .replace(/^#{1,6} +/, '')
    .replace(/^(\d+)\\\./, '$1.')
    .replace(/^\|(.*)\|$/, (_all, row: string) =>
      row
        .split('|')
        .map((cell) => cell.trim())
        .join('\t'),
    )
    .trim()
  const item = text.replace(/^[-*+>•○●] +(?:\[[ x]\] )?/, '')
  if (!optionStart.test(item) && parseLabel(item) === undefined) return { ...source, text, emphasized }
  return { ...source, text: /^. \[x\]/.test(text) ? `${item}√` : item, emphasized }
}

/** Moves a type or an answer's brackets behind the number, as in `（√）1.……`. */
function putNumberFirst(text: string): string {
  const prefix = /^[(（【[]([^()（）【】[\]]{0,12})[)）】\]]/.exec(text)
  const number = prefix === null ? undefined : parseNumber(text.slice(prefix[0].length).trim())
  if (prefix === null || number?.style !== 'plain') return text
  if (takeTypeLabel(prefix[0]).type !== undefined) return `${number.value}. ${prefix[0]}${number.rest}`
  return /^\s*[√×对错✓✔✗✘X]?\s*$/.test(prefix[1] ?? '') ? `${number.value}. ${number.rest}${prefix[0]}` : text
}

/** Finds a rule or a page number after a key, an option or an explanation on the same line. */
function findTrailingLayout(text: string): string | undefined {
  const tail = /\s([-=—─━]{4,}|[-—] ?\d{1,4} ?[-—]|第 ?\d{1,4} ?页(?:[ ，,/]{0,3}共 ?\d{1,4} ?页)?)$/.exec(text.slice(-120))?.[1]
  if (tail === undefined) return undefined
  const before = splitAtLabels(text.slice(0, -tail.length)).at(-1) ?? ''
  const { label, rest } = parseLabel(before) ?? {}
  if (label === 'key') return rest === '' ? undefined : tail
  const hasText = label === undefined ? optionStart.test(before) && !/[A-J][.．、)）]$/.test(before) : rest !== ''
  // An explanation or an option may cite a page.
  return hasText && /^\D+$|共/.test(tail) ? tail : undefined
}

function kindOf(text: string, next: string, previous: Line | undefined): LineKind {
  if (parseTypeHeading(text) !== undefined) return 'section'
  if (/^\d{1,3}\.\d ?分$/.test(text) && !previous?.kind.startsWith('option') && previous?.kind !== 'key') return 'other'
  if (parseChapter(text) !== undefined) return 'chapter'
  if ((parseNumber(text)?.style ?? 'weak') !== 'weak') return 'number'
  const letter = optionStart.exec(text)?.[1]
  const isBeforeOptions = /^[(（]?A[.．、)）]/.test(next)
  if (isBeforeOptions && previous?.kind !== 'options') return 'plain'
  if (letter !== undefined) return /[AＡa]/.test(letter) ? 'options' : 'option'
  if (text.startsWith('A') && splitOptions(`${text}\n${next}`).before === '') return 'options'
  return /^[B-J](?![A-Za-z])./.test(text) && previous?.kind.startsWith('option') ? 'option' : 'plain'
}

/** Finds page numbers without words: 1, 2, 3 or 1/9, 2/9, on lines of their own and far apart. */
function findPageNumbers(lines: readonly Line[]): Line[] {
  const seen = new Map<number, Line>()
  return lines.flatMap((line, index) => {
    if (!/^\d{1,4}(?: ?\/ ?\d{1,4})?$/.test(line.text) || lines[index - 1]?.rest === '' || /^.[.．、]$/.test(lines[index - 1]?.text ?? ''))
      return []
    const page = Number.parseInt(line.text)
    const previous = seen.get(page - 1)
    seen.set(page, line)
    return previous !== undefined && line.line - previous.line > 10 ? [previous, line] : []
  })
}

/** Finds a text that recurs, and that stands between two questions at least once or beside a page number twice. */
function findPageHeaders(lines: readonly Line[], pageLines: ReadonlySet<number>): Line[] {
  const groups = new Map<string, { members: Line[]; evidence: number }>()
  for (const [index, line] of lines.entries()) {
    if (
      line.kind !== 'plain' ||
      line.isHeading ||
      line.text.length < 4 ||
      /[。？?：:]$/.test(line.text) ||
      countBlanks(line.text) > 0 ||
      isClosedKey(line.text)
    )
      continue
    if (line.text.includes('答案') || line.text.includes('\t') || !/\p{sc=Han}{3}|www|http/u.test(line.text)) continue
    const [previous, next] = [lines[index - 1], lines[index + 1]]
    const group = groups.get(compact(line.text)) ?? { members: [], evidence: 0 }
    const isAfterQuestion = previous === undefined || (previous.kind === 'key' && isClosedKey(previous.rest))
    if (isAfterQuestion && ['number', 'section', 'chapter', undefined].includes(next?.kind)) group.evidence += 2
    if (pageLines.has(line.line - 1) || pageLines.has(line.line + 1)) group.evidence++
    group.members.push(line)
    groups.set(compact(line.text), group)
  }
  return [...groups.values()].flatMap(({ members, evidence }) => (members.length > 1 && evidence > 1 ? members : []))
}

/** Text from a PDF has many wrapped options, whose first lines show the width of the page. */
function markFullLines(lines: readonly Line[]): void {
  const widths = lines
    .filter(
      ({ kind, text, remaining, leadsTo }) =>
        kind.startsWith('option') && text.length >= 20 && remaining !== 'none' && leadsTo === 'option',
    )
    .map(({ text }) => text.length)
    .toSorted((a, b) => a - b)
  if (widths.length < 10) return
  const median = widths[Math.floor(widths.length / 2)] ?? 0
  for (const line of lines) line.isFull = line.text.length >= 0.85 * median
}

function lookAhead(lines: readonly Line[]): void {
  let next: Line | undefined
  for (const line of lines.toReversed()) {
    if (next?.kind === 'plain') {
      line.leadsTo = next.leadsTo
      line.remaining = next.isAfterBlank || next.remaining === 'paragraph' ? 'paragraph' : 'lines'
    } else line.leadsTo = next?.kind === 'topic' || next?.kind === 'type' || next?.kind === 'chapter' ? next.leadsTo : next?.kind
    next = line
  }
}

/** Returns the lines with content, cut at their labels, and those that only lay out the page. */
export function classifyLines(source: readonly TextLine[]): { lines: Line[]; unused: TextLine[] } {
  const unused: TextLine[] = []
  const pageLines = new Set<number>()
  const parts: Pick<Line, keyof TextLine | 'isAfterBlank' | 'isTitle' | 'cutOff'>[] = []
  let isAfterBlank = false
  for (const original of source) {
    const line = removeMarkdown(original)
    const isHeading = original.isHeading === true || /^#+ /.test(original.text)
    const tail = findTrailingLayout(line.text)
    if (tail !== undefined) {
      unused.push({ line: line.line, text: tail })
      line.text = line.text.slice(0, -tail.length).trim()
    }
    const last = parts.at(-1)?.text ?? ''
    const isWrappedBlank = /^_{3,12}$/.test(line.text) && parseNumber(last) !== undefined && !endsSentence(last)
    const isRule = rulePattern.test(original.text) && !isWrappedBlank
    const isPage = line.text.length < 80 && pagePattern.test(compact(line.text)) && !optionStart.test(line.text)
    if (isPage) pageLines.add(line.line)
    if (isRule || isPage) unused.push(original)
    else if (line.text !== '')
      for (const text of splitAtLabels(putNumberFirst(line.text))) {
        const isTitle =
          text.length <= 60 &&
          !/[。？?；]/.test(text) &&
          countBlanks(text) === 0 &&
          (isHeading || (!text.includes('，') && titlePattern.test(text)))
        const cutOff = /\d/.test(tail ?? '') && line.text.endsWith(text) ? tail : undefined
        parts.push({ ...line, text, isAfterBlank, isHeading, isTitle: isTitle || isPageHeader(text), cutOff })
      }
    if (!isPage) isAfterBlank = isRule || line.text === ''
  }
  const all: Line[] = []
  for (const [index, part] of parts.entries()) {
    const isBareLabel = /^(?:正确|参考)?答案$/.test(part.text) && isClosedKey(parts[index + 1]?.text ?? '')
    const { label, rest = part.text } = parseLabel(isBareLabel ? '答案：' : part.text) ?? {}
    const kind = label ?? kindOf(part.text, parts[index + 1]?.text ?? '', all.at(-1))
    if (kind === 'other') unused.push(part)
    else all.push({ ...part, kind, rest, number: parseNumber(part.text), leadsTo: undefined, remaining: 'none' })
  }
  const pageNumbers = findPageNumbers(all)
  for (const { line } of pageNumbers) pageLines.add(line)
  const layout = new Set([...pageNumbers, ...findPageHeaders(all, pageLines)])
  const lines = all.filter((line) => !layout.has(line))
  lookAhead(lines)
  markFullLines(lines)
  return { lines, unused: [...unused, ...layout] }
}
