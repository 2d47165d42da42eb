/** Finds a key that is written inside a question, and takes it out so that learners do not see it. */
import { compact } from '../spreadsheet/cells.ts'
import { keyFromBrackets, keyFromEmphasis, twoKeys } from './doubts.ts'
import type { TextQuestion } from './question.ts'
import { countBlanks, isSameKey, joinLines, parseKeyLetters, parseTruth } from './syntax.ts'

type Question = Pick<TextQuestion, 'type' | 'stem' | 'options' | 'key' | 'explanation' | 'problems'>

const bracketPattern = /[(（【[]([^()（）【】[\]]{1,200})[)）】\]]|(?<![_a-z])_+([^_，。]{1,40})_+/g
const trailingKey = /(?<=[。？?)）\t\n：]|\s\s) ?([A-J]{1,10}|[对错√×✓✔✗✘TX]|正确|错误)$|([√×✓✔✗✘])$/
const tickPattern = /(?<=.)(?:[(（【[](?:正确答案|答案|√)[)）】\]]|[√✓✔✅])$/

const contentOf = (match: RegExpExecArray) => (match[1] ?? match[2] ?? '').trim()
const isAtEnd = (match: RegExpExecArray) => /^[\s。.？?]{0,9}$/.test(match.input.slice(match.index + match[0].length))
const textBefore = (match: RegExpExecArray) => match.input.slice(Math.max(0, match.index - 9), match.index).trim()

function findKeyBrackets({ stem, options, key }: Question): RegExpExecArray[] {
  const brackets = [...stem.matchAll(bracketPattern)]
  const isTrueFalse = options.every((option) => parseTruth(option) !== undefined)
  const hasBlank = countBlanks(stem) > 0
  const found = brackets.filter((match) => {
    const content = contentOf(match)
    // A unit or a function, as in dB（A） and f(x).
    if (/(?:dB|分贝|安培|(?:[是为]|\d)安|\b[fgP])$/i.test(textBefore(match))) return false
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
 * @returns the parts of the question that change
 */
export function takeInlineKey(question: Question, emphasized: readonly string[] = []): Partial<Question> {
  const { type, stem, options, key, problems } = question
  // A correction follows the key, as in `错误，应为一年`.
  const [, truth, correction] = /^(正确|错误|[对错√×])[，。,\s(（](.+)$/s.exec(key) ?? []
  if (truth !== undefined && (type === '' || type.startsWith('判断')) && !stem.includes('__'))
    return {
      key: truth,
      explanation: joinLines([/^.{1,2}[(（]/.test(key) ? key.slice(truth.length) : (correction ?? ''), question.explanation]),
    }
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
  const filled = [...stem.matchAll(bracketPattern)].filter((match) => !/^(\d+分)?$/.test(contentOf(match)))
  if (!type.startsWith('填空') || filled.length === 0 || countBlanks(blankOut(stem, filled, '')) > 0) return {}
  // `____和____` is two empty blanks.
  if (filled.some(([text]) => text.startsWith('___'))) return {}
  return { key: filled.map(contentOf).join('；'), stem: blankOut(stem, filled, '____'), problems: [...problems, keyFromBrackets] }
}
