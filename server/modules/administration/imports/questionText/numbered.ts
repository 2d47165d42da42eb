/** Reads numbered questions as pasted from Word, and Moodle's Aiken format, which is the same without numbers. */
import { fileError } from '../spreadsheet/workbook.ts'
import { newQuestion, type TextQuestion } from './question.ts'

const typeNames = '单选|单项选择|多选|多项选择|不定项选择|选择|判断|是非|填空|简答|问答|论述'
const headingPattern = new RegExp(`^(?:第?[一二三四五六七八九十]+(?:部分)?\\s*[、.．:：]?\\s*)?(${typeNames})题\\s*(?:$|[(（:：,，。共])`)
const typeLabelPattern = new RegExp(`^[(（【\\[](${typeNames})题?[)）】\\]]\\s*`)
const numberPattern = /^(?:第\s*(?=[\d０-９]+\s*题))?([\d０-９]{1,5})\s*(?:(?<=第.+)题\s*[.．、:：]?|题\s*[.．、:：]|[.．、)）\t])\s*/
const labelPattern =
  /^(?:[【[]((?:正确|参考|标准)?答案|(?:答案|试题)?解析)[】\]]\s*[:：]?|((?:正确|参考|标准)?答案|答|ANSWER|(?:答案|试题)?解析)\s*[:：])\s*/i
const optionPattern = /(?:^|(?<![A-Za-z]))[(（]?([A-JＡ-Ｊ])\s?[.．、)）:：]/g
const inlineKeyPattern = /[(（]\s*([A-JＡ-Ｊ][A-JＡ-Ｊ,，、 ]{0,20}|[对错√×✓✔✗✘Xx]|正确|错误)\s*[)）]/

/** Splits a line such as `A.1个月 B.3个月`. Only the letter that comes next starts an option. @param count the options read so far */
function splitOptions(text: string, count: number): { before: string; options: string[] } {
  const starts: RegExpExecArray[] = []
  for (const match of text.matchAll(optionPattern))
    if ((match[1] ?? '').normalize('NFKC').codePointAt(0) === 65 + count + starts.length) starts.push(match)
  const options = starts.map((match, n) => text.slice(match.index + match[0].length, starts[n + 1]?.index).trim())
  return { before: text.slice(0, starts[0]?.index).trim(), options }
}

/** Moves a key that is written into the stem's brackets, as in （B）, to its place. */
function withInlineKey(question: TextQuestion): TextQuestion {
  const key = inlineKeyPattern.exec(question.stem)?.[1]?.trim()
  if (key === undefined || (question.key !== '' && question.options.length === 0)) return question
  const lettersOf = (text: string) =>
    text
      .normalize('NFKC')
      .toUpperCase()
      .replaceAll(/[^A-J]/g, '')
  if (question.key !== '' && lettersOf(question.key) !== lettersOf(key))
    throw fileError(
      `第${question.line}行的试题有两个不同的答案：括号内为“${key}”，另写有“${question.key}”，请只保留一个。`,
      `The question on line ${question.line} has two answers, “${key}” and “${question.key}”. Keep one.`,
    )
  return { ...question, key: question.key || key, stem: question.stem.replace(inlineKeyPattern, '（　）') }
}

/** @throws DomainError INVALID if an option's text contains a later option, as happens with two columns or a skipped letter */
function assertOptionsInOrder({ line, options }: TextQuestion): void {
  const hasLaterLetter = (option: string, n: number) =>
    [...option.matchAll(/\s[(（]?([A-J])[.．、)）]/g)].some(([, letter = '']) => letter.charCodeAt(0) > 65 + n)
  if (options.some(hasLaterLetter))
    throw fileError(
      `第${line}行的试题，选项未按 A、B、C 的顺序排列，请调整。`,
      `Put the options of the question on line ${line} in the order A, B, C.`,
    )
}

const keyListPattern = /\d{1,5}\s*[.．、:：]\s*([A-JＡ-Ｊ]+|[对错√×✓✔✗✘X]|正确|错误)[\s,，;；]*/g

/** Finds a list such as `1.A 2.BC 3.对` under a last heading 答案. @returns the index of that heading, and the keys in order */
function findKeyList(lines: readonly string[]): { start: number; keys: string[] } | undefined {
  const start = lines.findLastIndex((text) => /^(参考|标准)?答案[:：]?$/.test(text))
  const rest = lines
    .slice(start + 1)
    .filter((text) => !headingPattern.test(text))
    .join(' ')
  const keys = [...rest.matchAll(keyListPattern)].map(([, key = '']) => key)
  return start >= 0 && keys.length > 0 && rest.replaceAll(keyListPattern, '').trim() === '' ? { start, keys } : undefined
}

const append = (text: string, more: string): string => (text === '' ? more : `${text}\n${more}`)

class Reader {
  readonly questions: TextQuestion[] = []
  readonly #isNumbered: boolean
  #current: TextQuestion | undefined
  /** The part of the current question that a further line continues. */
  #part: 'stem' | 'options' | 'key' | 'explanation' = 'stem'
  #sectionType = ''
  #number = 0
  #isAfterBlank = false

  constructor(isNumbered: boolean) {
    this.#isNumbered = isNumbered
  }

  /** @param isBeforeOptions the next line starts with option A */
  read(text: string, line: number, isBeforeOptions: boolean): void {
    const heading = headingPattern.exec(text)?.[1]
    if (heading !== undefined) [this.#sectionType, this.#current] = [`${heading}题`, undefined]
    else if (text !== '') this.#readContent(text, line, isBeforeOptions)
    this.#isAfterBlank = text === ''
  }

  #readContent(text: string, line: number, isBeforeOptions: boolean): void {
    const label = labelPattern.exec(text)
    // Word leaves out automatic numbers when it copies.
    const isUnnumberedStem = isBeforeOptions && this.#part !== 'stem'
    if (label === null && (isUnnumberedStem || this.#startsQuestion(text))) return this.#start(text, line)
    const question = this.#current
    // The title of the paper.
    if (question === undefined) return
    if (label !== null) {
      this.#part = label[0].includes('解析') ? 'explanation' : 'key'
      if (this.#part === 'key' && question.key !== '')
        throw fileError(
          `第${line}行是同一道题的第二个答案，请以“1.”“2.”的形式给每道题编号。`,
          `Line ${line} is a second answer to one question. Number each question as 1., 2. and so on.`,
        )
      const [first = '', explanation] = text.slice(label[0].length).split(/\s*(?:【解析】|解析[:：])\s*/)
      question[this.#part] = append(question[this.#part], first)
      if (explanation !== undefined) [question.explanation, this.#part] = [explanation, 'explanation']
    } else if (this.#part === 'key' || this.#part === 'explanation') question[this.#part] = append(question[this.#part], text)
    else this.#readStemOrOptions(question, text)
  }

  #startsQuestion(text: string): boolean {
    const number = this.#numberOf(text)
    const hasLongText = this.#part === 'explanation' || (this.#part === 'key' && this.#current?.options.length === 0)
    // A model answer or an explanation can have numbered points of its own.
    if (this.#isNumbered)
      return number !== undefined && (this.#current === undefined || !hasLongText || number === this.#number + 1 || this.#isAfterBlank)
    if (this.#current === undefined || this.#part === 'key') return true
    return this.#isAfterBlank && this.#part !== 'stem' && splitOptions(text, this.#current.options.length).before !== ''
  }

  #numberOf(text: string): number | undefined {
    const digits = numberPattern.exec(text)?.[1]
    return digits === undefined ? undefined : Number(digits.normalize('NFKC'))
  }

  #start(text: string, line: number): void {
    this.#number = this.#numberOf(text) ?? 0
    const rest = this.#isNumbered ? text.replace(numberPattern, '') : text
    const label = typeLabelPattern.exec(rest)?.[1]
    this.#current = newQuestion(line, { type: label === undefined ? this.#sectionType : `${label}题` })
    this.#part = 'stem'
    this.questions.push(this.#current)
    this.#readStemOrOptions(this.#current, rest.replace(typeLabelPattern, ''))
  }

  #readStemOrOptions(question: TextQuestion, text: string): void {
    const [content = '', key] = text.split(/\s*(?:正确|参考)?答案[:：]\s*/)
    const split = splitOptions(content, question.options.length)
    // A single letter inside a sentence is not an option.
    const { before, options } = split.before !== '' && split.options.length < 2 ? { before: content, options: [] } : split
    if (before !== '' && this.#part === 'stem') question.stem = append(question.stem, before)
    else if (before !== '') question.options.push(append(question.options.pop() ?? '', before))
    question.options.push(...options)
    if (options.length > 0) this.#part = 'options'
    if (key !== undefined) [question.key, this.#part] = [key, 'key']
  }
}

/** @throws DomainError INVALID with the line, where the text could be misread */
export function readNumbered(source: readonly string[]): TextQuestion[] {
  const keyList = findKeyList(source)
  const lines = source
    .slice(0, keyList?.start)
    .map((text) => text.replace(/^[a-j](?=[.．、)）]\s*\S(?!\.))/, (letter) => letter.toUpperCase()))
  const count = (pattern: RegExp) => lines.filter((text) => pattern.test(text)).length
  const reader = new Reader(count(numberPattern) * 2 > count(/^(ANSWER|答案)\s*[:：]/i))
  for (const [index, text] of lines.entries()) reader.read(text, index + 1, /^[(（]?[AＡ]\s?[.．、)）]/.test(lines[index + 1] ?? ''))
  const { questions } = reader
  questions.forEach(assertOptionsInOrder)
  if (keyList !== undefined && keyList.keys.length !== questions.length)
    throw fileError(
      `共${questions.length}道题，文末却有${keyList.keys.length}个答案，请核对。`,
      `There are ${questions.length} questions, but ${keyList.keys.length} answers at the end.`,
    )
  return questions.map((question, n) => withInlineKey({ ...question, key: keyList?.keys[n] ?? question.key }))
}
