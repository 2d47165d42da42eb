/** Reads the key of a question, and infers a missing type from it. */
import type { RowProblem } from '#contract/administration/imports'
import { isChoice, optionLetters, type QuestionType } from '#contract/party-life/quiz'
import { parseList, splitOptions } from '../questionText/options.ts'
import { countBlanks, countFillInBlanks, parseKeyLetters, parseTruth } from '../questionText/syntax.ts'
import { compact, rowWarning } from '../spreadsheet/cells.ts'

interface ParsedKey {
  key: string[]
  warning?: RowProblem
}

const readAs = (text: string, reading: string) =>
  rowWarning('key', `答案“${text}”已识别为“${reading}”，请核对。`, `The answer “${text}” was read as “${reading}”. Check it.`)

const comparable = (text: string) => compact(text).replace(/[。;,]$/, '')

/** Finds the option that a text names: `一年`, `B.一年`, `B（一年）`, or `√` for the option 正确. @returns its letter, or '' */
function findOption(text: string, options: readonly string[]): string {
  const [wanted, truth] = [comparable(text), parseTruth(text)]
  const exact = options.findIndex((option) => comparable(option) === wanted)
  const isNamed = (option: string, n: number) =>
    (truth !== undefined && parseTruth(option) === truth) ||
    wanted === `${optionLetters.charAt(n)}(${comparable(option)})` ||
    wanted.replace(/(?<=^.)[.、:)]/, '') === optionLetters.charAt(n) + comparable(option)
  return optionLetters.charAt(exact >= 0 ? exact : options.findIndex(isNamed))
}

/** Reads letters, the texts of options, or their numbers from 1. Other text is returned as it is, and then names no option. */
function parseChoice(text: string, options: readonly string[]): ParsedKey {
  const [, from = '', to = ''] = /^([A-J])[-~—–至到]{1,2}([A-J])。?$/.exec(compact(text)) ?? []
  if (from < to && findOption(text, options) === '') {
    const range = optionLetters.slice(optionLetters.indexOf(from), optionLetters.indexOf(to) + 1)
    // The dash may also separate two letters.
    return { key: range.split(''), warning: readAs(text, range) }
  }
  const letters = parseKeyLetters(compact(text).replaceAll(/选项?|option/gi, ''))?.split('')
  if (letters?.every((letter) => optionLetters.indexOf(letter) < options.length)) return { key: letters }
  const digits = compact(text).replaceAll(/[,、;|[\]]/g, '')
  const numbered = /^[1-9]+$/.test(digits)
    ? digits.split('').map((digit) => optionLetters.slice(0, options.length).charAt(Number(digit) - 1))
    : ['']
  const named = [
    [text],
    parseList(text) ?? [],
    ...[/[;；|\n]/, /[、,，]/, /\s/, /(?<=[)）])[、,，和 ]?(?=[A-J])/].map((separator) => text.split(separator)),
    splitOptions(text).options,
  ]
    .map((parts) => parts.filter((part) => part.trim() !== '').map((part) => findOption(part, options)))
    .find((found) => found.length > 0 && !found.includes(''))
  if (numbered.includes('') || named?.join('') === numbered.join('')) return { key: named?.toSorted() ?? letters ?? [text] }
  const key = (named ?? numbered).toSorted()
  return { key, warning: readAs(text, key.join('')) }
}

function parseBlanks(text: string, stem: string): string[] {
  const split = (separator: RegExp) =>
    text.split(separator).flatMap(
      (part) =>
        part
          .trim()
          .replace(/[;；]$/, '')
          .replaceAll('｜', '|') || [],
    )
  const count = countFillInBlanks(stem)
  if (/^(?:第[一1]空|[(（]1[)）]|①[^②-⑩])/.test(text)) return split(/第.空[:：]?|[(（]\d[)）]|[①-⑩]/)
  const list = /^\[["']/.test(text) ? parseList(text) : undefined
  return (
    list ??
    [/[;；\n]/, /[、,，]/, /\s+/].map(split).find((parts) => parts.length === count) ??
    (countBlanks(stem) === 1 ? [text] : split(/[;；\n]/))
  )
}

/** Unwraps an exported list that is empty or has one text, such as `['对']`. */
export function unwrapKey(text: string): string {
  const list = /^\[ ?["'\]]/.test(text) ? parseList(text) : undefined
  return list !== undefined && list.length < 2 ? (list[0] ?? '') : text
}

/** Infers the type of a question that names none. */
export function inferType(stem: string, options: readonly string[], key: string): QuestionType {
  if (options.length > 0) return parseChoice(key, options).key.length > 1 ? 'MULTIPLE' : 'SINGLE'
  if (parseTruth(key) !== undefined && !/[_＿]{2}/.test(stem)) return 'TRUE_FALSE'
  if (/[_＿]{2} ?[型级类档]|(?:维生素|字母|血型)[是为]? ?[_＿]{2}/.test(stem)) return 'FILL_IN'
  // Other letters without options are a choice question that lost its options.
  if ((parseKeyLetters(key) !== undefined && !/[a-j]{3}/.test(key)) || /^[A-J][.．、]/.test(key)) return 'SINGLE'
  return countBlanks(stem) > 0 ? 'FILL_IN' : 'ESSAY'
}

/** Returns the key as `QuestionContent` holds it, with a warning if the text has another reading. */
export function parseKey(type: QuestionType, text: string, stem: string, options: readonly string[]): ParsedKey {
  if (text === '') return { key: [] }
  if (isChoice(type)) return parseChoice(text, options)
  if (type !== 'TRUE_FALSE')
    return {
      key: type === 'FILL_IN' ? parseBlanks(text, stem) : [(/^\[["']/.test(text) ? parseList(text)?.join('；') : undefined) ?? text],
    }
  if (text === '0' || (text === '1' && options.length === 0))
    return { key: [text === '1' ? 'A' : 'B'], warning: readAs(text, text === '1' ? '对' : '错') }
  // A sheet may list 对 and 错 as options, in either order, and give a letter.
  const choice = parseChoice(text, options.length > 0 ? options : ['对', '错'])
  const letter = choice.key.join('')
  return { ...choice, key: [parseTruth(text) ?? parseTruth(options[optionLetters.split('').indexOf(letter)] ?? '') ?? letter] }
}
