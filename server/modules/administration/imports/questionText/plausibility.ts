/** The last check on a question from any source: does one of its parts hold text that belongs to another? */
import type { RowProblem } from '#contract/administration/imports'
import { optionLetters, type QuestionContent } from '#contract/party-life/quiz'
import * as doubts from './doubts.ts'
import { splitOptions } from './options.ts'
import { countBlanks, parseKeyLetters } from './syntax.ts'

const keyLabel = /答案[:：】\] ]{0,3}(?:[A-J]{1,10}(?![\w.．、])|[对错√×](?!\p{L}))|【解析】/u
const typeLabel = /(?:[\d/]{0,9}\d|[\n【[]|[\d一二三四五六][.．、] ?)(?:单选|多选|[单多]项选择|判断|填空|简答)题/
const numberedQuestion = /(?<=[\s。])\d{1,4}[.．、] ?\p{sc=Han}[^。\n]{2,80}[？?]$/u
/** After Latin letters, empty brackets are a function call. */
const blankInSentence = /\p{sc=Han}{3}[ ，：]?[(（]\s{0,20}[)）]/u

interface StrayText {
  field: string
  /** From the suspicious place to the end of the field. */
  text: string
}

function search(field: string, text: string, patterns: readonly RegExp[]): StrayText[] {
  const index = patterns.map((pattern) => text.search(pattern)).find((each) => each >= 0)
  return index === undefined ? [] : [{ field, text: text.slice(index).trim() }]
}

/** Finds a label, or a piece of another question, inside the stem, an option or the key. */
export function findForeignText({ stem, options }: Pick<QuestionContent, 'stem' | 'options'>, key: string): StrayText | undefined {
  // An exercise may have a blank in every option.
  const blanks = options.every((text) => countBlanks(text) > 0) ? [] : [blankInSentence]
  return [
    ...search('stem', stem, [keyLabel, typeLabel]),
    ...options.flatMap((text, n) => search(`option${optionLetters.charAt(n)}`, text, [keyLabel, typeLabel, numberedQuestion, ...blanks])),
    ...search('key', key, [typeLabel, blankInSentence]),
  ][0]
}

const laterLetters = optionLetters.split('').map((_, n) => {
  const letter = `[${optionLetters.slice(n + 1, n + 3)}]`
  return new RegExp(
    String.raw`(?<=[^\d\s]\s{1,9}|[。；])${letter}\s?[\p{sc=Han}\d]|(?<=[\s\p{sc=Han}])${letter}(?:[.．、]\s?[^\sA-Za-z])|(?<=\n)${letter}$`,
    'u',
  )
})

/** Finds options that were left in the stem or in an earlier option. */
function findUnsplitOption({ stem, options }: QuestionContent): StrayText | undefined {
  const inStem = splitOptions(stem)
  if (inStem.options.filter((text) => text.length > 1).length > 2) return { field: 'stem', text: stem.slice(inStem.before.length).trim() }
  // The question speaks of things that are named by letters, such as A类 and B类.
  if ([stem, ...options].some((text) => /\bA\b/.test(text))) return undefined
  const found = options.flatMap((text, n) => search(`option${optionLetters.charAt(n)}`, text, laterLetters.slice(n, n + 1)))
  return found.find(({ text }) => !stem.includes(text.charAt(0)))
}

function findIdenticalOptions({ options }: QuestionContent): RowProblem | undefined {
  const text = options.find((option, n) => options.indexOf(option) < n)
  if (text === undefined) return undefined
  return doubts.identicalOptions(optionLetters.charAt(options.indexOf(text)), optionLetters.charAt(options.lastIndexOf(text)), text)
}

function findKeyDoubt({ type, stem, key }: QuestionContent, isTypeInferred: boolean): RowProblem | undefined {
  const [first = ''] = key
  if (type === 'ESSAY' && isTypeInferred && first === '') return doubts.essayAssumed
  if (/^\[["'‘“]/.test(first)) return doubts.bracketsInKey
  if (type !== 'FILL_IN') return undefined
  if (key.length > Math.max(1, countBlanks(stem))) return doubts.moreKeysThanBlanks(key.length, countBlanks(stem))
  if (isTypeInferred && parseKeyLetters(first) !== undefined) return doubts.lettersAsText
  return key.some((text) => /[)）\]】]。?$/.test(text)) ? doubts.bracketsInKey : undefined
}

/** Returns warnings about a question that is valid, but may have been misread. */
export function checkPlausibility(question: QuestionContent, isTypeInferred: boolean): RowProblem[] {
  const stray = findForeignText(question, question.key.join('；')) ?? findUnsplitOption(question)
  return [
    stray && doubts.strayText(stray.field, stray.text),
    findIdenticalOptions(question),
    findKeyDoubt(question, isTypeInferred),
  ].filter((each) => each !== undefined)
}
