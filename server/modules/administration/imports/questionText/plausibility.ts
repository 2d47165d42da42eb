/** The last check on a question from any source: does one of its parts hold text that belongs to another? */
import type { RowProblem } from '#contract/administration/imports'
import { optionLetters, type QuestionContent } from '#contract/party-life/quiz'
import * as doubts from './doubts.ts'
import { splitOptions } from './options.ts'
import { countBlanks, countFillInBlanks, parseKeyLetters, parseTruth } from './syntax.ts'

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

/** Finds the next letter in the last option, either without a text or joined to a Latin one. */
function findLeftoverLetter({ options }: QuestionContent): StrayText | undefined {
  const next = optionLetters.charAt(options.length)
  // Capitals are ordinary text if other options have them in the same place.
  const patterns = [String.raw`^#\s?(?:[.．、]|$)`, String.raw`\s#\s?[.．、]?$`, ...(options.length < 4 ? [String.raw`\s#`] : [])]
    .filter((source) => next !== '' && !options.slice(0, -1).some((text) => new RegExp(source.replace('#', '[A-Z]')).test(text)))
    .map((source) => new RegExp(source.replace('#', next)))
  return search(`option${optionLetters.charAt(options.length - 1)}`, options.at(-1) ?? '', patterns)[0]
}

/** Finds a question's number inside the stem. The points of a list start at 1 instead. */
function findNumberInStem({ stem }: QuestionContent): StrayText | undefined {
  if (/(?<!\d)1 ?[.．、]/.test(stem)) return undefined
  return search('stem', stem, [/(?<=[\p{sc=Han})）]\s{1,9}|[。？]\s{0,9})\d{1,4} ?[.．、] ?\p{sc=Han}{2}/u])[0]
}

const questionWord = /[？?]|[:：是为有]$|什么|哪|多少|谁|写出|列举|默写/

/** Spaces at the start or end of a line are lost, and with them a blank that was typed so. */
function findBlankDoubt({ type, stem, key }: QuestionContent): RowProblem | undefined {
  if (type !== 'FILL_IN') return undefined
  if (countBlanks(stem) > 0)
    return /\p{sc=Han}\s+[\p{sc=Han}，、。]/u.test(stem) && /[;；、]/.test(key.join('')) ? doubts.unclearBlanks : undefined
  const blanks = countFillInBlanks(stem)
  if (blanks === 0) return questionWord.test(stem) ? undefined : doubts.noBlank
  return blanks !== key.length || key.some((text) => /[、，,]|\p{sc=Han}\s+\p{sc=Han}/u.test(text)) ? doubts.unclearBlanks : undefined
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
  const isTruth = key.length === 1 && parseTruth(first) !== undefined && (/^[对错√×]。?$/.test(first) || !/[_＿]{2}/.test(stem))
  if (isTruth && (type === 'FILL_IN' || (type === 'ESSAY' && !questionWord.test(stem)))) return doubts.truthAsText
  if (type !== 'FILL_IN') return undefined
  const blanks = countFillInBlanks(stem)
  if (key.length > Math.max(1, blanks)) return doubts.moreKeysThanBlanks(key.length, blanks)
  if (isTypeInferred && parseKeyLetters(first) !== undefined) return doubts.lettersAsText
  return key.some((text) => /[)）\]】]。?$/.test(text)) ? doubts.bracketsInKey : undefined
}

/** Returns warnings about a question that is valid, but may have been misread. */
export function checkPlausibility(question: QuestionContent, isTypeInferred: boolean): RowProblem[] {
  const stray =
    findForeignText(question, question.key.join('；')) ??
    findUnsplitOption(question) ??
    findLeftoverLetter(question) ??
    findNumberInStem(question)
  return [
    stray && doubts.strayText(stray.field, stray.text),
    findIdenticalOptions(question),
    findKeyDoubt(question, isTypeInferred) ?? findBlankDoubt(question),
  ].filter((each) => each !== undefined)
}
