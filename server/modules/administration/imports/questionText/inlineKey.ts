/** Finds a key that is written inside a question, and takes it out so that learners do not see it. */
import { compact } from '../spreadsheet/cells.ts'
import { keyFromBrackets, keyFromEmphasis, twoKeys } from './doubts.ts'
import { splitKeyNote } from './keyNote.ts'
import type { TextQuestion } from './question.ts'
import { countBlanks, isSameKey, parseKeyLetters, parseTruth } from './syntax.ts'

type Question = Pick<TextQuestion, 'type' | 'stem' | 'options' | 'key' | 'explanation' | 'problems'>

const bracketPattern = /[(（【[]([^()（）【】[\]]{1,200})[)）】\]]|(?<![_a-z])_+([^_，。]{1,40})_+/g
const trailingKey = /(?<=[。？?)）\t\n：]|\s\s) ?([A-J]{1,10}|[对错√×✓✔✗✘TX]|正确|错误)$|([√×✓✔✗✘])$/
const tickPattern = /(?<=.)(?:[(（【[](?:正确答案|答案|√)[)）】\]]|[√✓✔✅])$/

const contentOf = (match: RegExpExecArray) => (match[1] ?? match[2] ?? '').trim()
const isAtEnd = (match: RegExpExecArray) => /^[\s。.？?]{0,9}$/.test(match.input.slice(match.index + match[0].length))
const textBefore = (match: RegExpExecArray) => match.input.slice(Math.max(0, match.index - 9), match.index).trim()

const asidePattern =
  /^(?:试行|暂行|草案|可调|(?:\d{4}年?)?修[订正][版稿]?|\d{4}年?版|不?含|\d+分|)$|^(?:以下简称|简称|下同|不含|含\d|含本|包括)/
const divisions = '省|自治区|直辖市|市|州|盟|地|县|区|旗|乡|镇|街道|村|社区|居|党委|党组'
const divisionPattern = new RegExp(`(?:${divisions})[(（](?:(?:${divisions})、?){1,5}[)）]$`)

/** Checks for brackets that belong to the wording, as in 《条例（试行）》, 县（市、区） and MPa(G). */
function isAside(match: RegExpExecArray): boolean {
  const text = textBefore(match) + match[0]
  return (
    asidePattern.test(contentOf(match)) || divisionPattern.test(text) || /(?:Pa|bar|dB|\b[fg])[(（](?:[a-z]|[表绝]压)[)）]$/i.test(text)
  )
}

function findKeyBrackets({ stem, options, key }: Question): RegExpExecArray[] {
  const brackets = [...stem.matchAll(bracketPattern)]
  const isTrueFalse = options.every((option) => parseTruth(option) !== undefined)
  const hasBlank = countBlanks(stem) > 0
  const found = brackets.filter((match) => {
    const content = contentOf(match)
    // A unit or a function, as in dB（A） and f(x).
    if (/(?:dB|[kM]Pa|分贝|安培|(?:[是为]|\d)安|\b[fgP])$/i.test(textBefore(match))) return false
    if (hasBlank && !(isAtEnd(match) && /[。？?.)）_]$/.test(textBefore(match)))) return false
    if (isTrueFalse && parseTruth(content) !== undefined) return match.index === 0 || isAtEnd(match) || /[√×对错]/.test(content)
    const letters = parseKeyLetters(content) ?? ''
    // An abbreviation, such as （DBA）.
    if (/^[A-J]+$/.test(content) && content !== letters && !isAtEnd(match)) return false
    return options.length > 0 && letters !== '' && (isAtEnd(match) || letters.charCodeAt(letters.length - 1) < 65 + options.length)
  })
  if (found.length > 0 || key !== '') return found
  const texts = options.map(compact)
  return brackets.filter((match) => contentOf(match) !== '' && texts.includes(compact(contentOf(match)))).slice(-1)
}

function blankOut(stem: string, found: readonly RegExpExecArray[], blank: string): string {
  const starts = new Set(found.map(({ index }) => index))
  return stem.replaceAll(bracketPattern, (all, _inBrackets, _onLine, index: number) => (starts.has(index) ? blank : all)).trim()
}

const lettersWhere = (flags: readonly boolean[]) => flags.map((flag, n) => (flag ? String.fromCodePoint(65 + n) : '')).join('')

/** Reads answers that are written on the stem's blanks. Underlining that only stresses a word gives undefined. */
function readUnderlined({ type, stem, options, key }: Question, underlined: readonly string[]): Partial<Question> | undefined {
  if (countBlanks(stem) > 0 || /^[判简问论名]/.test(type)) return undefined
  const isAnswer = (text: string) =>
    options.length === 0 ? !/^[单多选不]/.test(type) && !/[？?]$/.test(stem) : parseKeyLetters(text) !== undefined || options.includes(text)
  const answers: string[] = []
  let rest = stem
  for (const text of underlined.filter(isAnswer)) {
    // Padding tells the answer from the same text elsewhere in the stem.
    const parts = [text, ` ${text} `].map((each) => rest.split(each)).find(({ length }) => length === 2)
    if (parts === undefined) continue
    answers.push(text)
    rest = parts.map((part) => part.trim()).join(/^[对错√×]$/.test(text) ? '（　）' : '____')
  }
  const written = answers.join('；')
  return written !== '' && /\p{L}/u.test(rest) && (key === '' || isSameKey(key, written)) ? { stem: rest, key: written } : undefined
}

function readEmphasis({ type, stem, options }: Question, emphasized: readonly string[]): Partial<Question> {
  if (type.startsWith('填空')) {
    const parts = emphasized.filter((text) => text.length < stem.length / 2 && stem.split(text).length === 2)
    return { key: parts.join('；'), stem: parts.reduce((text, part) => text.replace(part, '____'), stem) }
  }
  const marked = emphasized.map((text) => compact(text).replaceAll(/[.、():]/g, ''))
  const flags = options.map((option, n) => {
    const [letter, text] = [String.fromCodePoint(65 + n), compact(option).replaceAll(/[.、():]/g, '')]
    return marked.some((each) => each === text || each === letter || each.includes(letter + text))
  })
  return flags.every(Boolean) ? {} : { key: lettersWhere(flags) }
}

/**
 * Reads a key in the stem's brackets, after the stem, or as a tick or emphasis on options.
 * @param emphasized the bold, underlined or coloured passages of the question
 * @param underlined the underlined passages of its stem
 * @returns the parts of the question that change
 */
export function takeInlineKey(
  question: Question,
  emphasized: readonly string[] = [],
  underlined: readonly string[] = [],
): Partial<Question> {
  const split = splitKeyNote(question)
  const noted = split && { key: split.key, explanation: [split.note, question.explanation].join('\n').trim() }
  return { ...noted, ...readKey({ ...question, ...noted }, emphasized, underlined) }
}

function readKey(question: Question, emphasized: readonly string[], underlined: readonly string[]): Partial<Question> {
  const { type, stem, options, key, problems } = question
  const ticked = lettersWhere(options.map((option) => tickPattern.test(option) && parseTruth(option) === undefined))
  if (ticked !== '') {
    const conflict = key === '' || isSameKey(key, ticked) ? [] : [twoKeys(ticked, key)]
    return {
      key: key || ticked,
      options: options.map((text) => text.replace(tickPattern, '').trim()),
      problems: [...problems, ...conflict],
    }
  }
  const found = findKeyBrackets(question)
  const onBlanks =
    found.length === 0 && (options.length > 0 || !trailingKey.test(stem)) ? readUnderlined(question, underlined.slice(0, 50)) : undefined
  if (onBlanks !== undefined) return { ...onBlanks, problems: key === '' ? [...problems, keyFromEmphasis] : problems }
  const written = found.map(contentOf).join('')
  const blank = countBlanks(stem) > 0 ? '' : '（　）'
  if (key !== '') {
    const same = isSameKey(written, key) ? found : found.filter((match) => isSameKey(contentOf(match), key)).slice(-1)
    if (same.length > 0 || found.length === 0) return { stem: blankOut(stem, same, blank) }
    return { problems: [...problems, { ...twoKeys(written, key), severity: found.some(isAtEnd) ? 'error' : 'warning' }] }
  }
  if (found.length > 0)
    return { key: written, stem: blankOut(stem, found, blank), problems: found.length > 1 ? [...problems, keyFromBrackets] : problems }
  const trailing = trailingKey.exec(stem)
  if (trailing !== null) return { key: contentOf(trailing), stem: stem.slice(0, trailing.index).trim() }
  const marked = readEmphasis(question, emphasized.slice(0, 50))
  if (marked.key) return { ...marked, problems: [...problems, keyFromEmphasis] }
  const filled = [...stem.matchAll(bracketPattern)].filter((match) => !isAside(match))
  if (!type.startsWith('填空') || filled.length === 0 || countBlanks(blankOut(stem, filled, '')) > 0) return {}
  // `____和____` is two empty blanks.
  if (filled.some(([text]) => text.startsWith('___'))) return {}
  return { key: filled.map(contentOf).join('；'), stem: blankOut(stem, filled, '____'), problems: [...problems, keyFromBrackets] }
}
