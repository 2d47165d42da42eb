/** Reads questions as people write them, with or without numbers. This covers Moodle's Aiken format. */
import * as doubts from './doubts.ts'
import { Draft } from './draft.ts'
import { parseChapter, parseTopic } from './headings.ts'
import { takeInlineKey } from './inlineKey.ts'
import { readKeyList, startsKeyList } from './keyList.ts'
import { classifyLines, type Line } from './lines.ts'
import { splitOptions } from './options.ts'
import { findForeignText } from './plausibility.ts'
import { newQuestion, type TextLine, type TextQuestion } from './question.ts'
import { countBlanks, endsSentence, type ItemNumber, joinLines, parseTruth, parseTypeHeading } from './syntax.ts'

const passagePattern =
  /^(?:[(（]?[一二三四五六七八九十]{1,2}[、)）])?[【[(（]?(?:(?:材料|案例|背景资料|背景材料)[\d一二三四五六七八九十]{0,2}(?:[】\]:： ]|$)|请?(?:阅读|根据)(?:以下|下列|下面的?)?(?:材料|案例|资料|短文))|共用题干|(?:回答|完成)第? ?\d{1,5} ?[-~～—至、] ?\d{1,5} ?题/
const endsWithTruth = (text: string) => /[(（]\s*(?:[对错√×✓✔✗✘X]|正确|错误)\s*[)）]。?$/.test(text.slice(-20))

/** A text that the questions after it share. */
interface Passage {
  lines: TextLine[]
  /** The number of its last question, if it names one. */
  last?: number | undefined
  /** It is a numbered item, and its questions are (1), (2) and so on. */
  hasSubQuestions?: boolean
  /** Set by its first question. */
  text?: string
}

class Reader {
  readonly #drafts: Draft[] = []
  readonly #unused: TextLine[]
  readonly #lines: readonly Line[]
  #current: Draft | undefined
  #passage: Passage | undefined
  #section = { type: '', isInChapter: false }
  #topic = ''
  #topicLine = 0
  #previous: Line | undefined
  /** How many questions stand before the last list of answers. */
  #listed = 0
  /** How many questions in a row have had no line with an answer. */
  #waiting = 0
  /** Numbers have no dot after them, as in `1党员……`. */
  readonly #hasBareNumbers: boolean

  constructor(source: readonly TextLine[]) {
    const { lines, unused } = classifyLines(source)
    this.#lines = lines
    this.#unused = unused
    const stems = lines.filter(
      ({ kind, leadsTo }) => (kind === 'plain' || kind === 'number') && (leadsTo === 'options' || leadsTo === 'key'),
    )
    const bare = stems.flatMap(({ number }) => (number?.style === 'weak' ? [number.value] : []))
    this.#hasBareNumbers = 4 * bare.filter((value, n) => value - 1 === bare[n - 1]).length > stems.length
  }

  read(): { questions: TextQuestion[]; unused: TextLine[] } {
    const lines = this.#lines
    for (let index = 0, line = lines[0]; line !== undefined; line = lines[index]) {
      if (this.#drafts.length > this.#listed && startsKeyList(lines, index, this.#waiting)) {
        this.#close()
        const questions = this.#drafts.slice(this.#listed).map(({ question }) => question)
        index = readKeyList(lines, index, questions, this.#unused)
        this.#listed = this.#drafts.length
        this.#waiting = 0
      } else this.#readLine(line, lines[++index])
      this.#previous = line
    }
    this.#close()
    this.#setPassage(undefined)
    this.#closeTopic()
    return { questions: this.#drafts.map(complete), unused: this.#unused }
  }

  #close(): void {
    this.#current?.finish()
    this.#current = undefined
  }

  #closeTopic(): void {
    if ((this.#drafts.at(-1)?.question.line ?? 0) < this.#topicLine) this.#unused.push({ line: this.#topicLine, text: this.#topic })
  }

  #setTopic(topic: string, { line }: Line): void {
    if (topic === this.#topic) return
    this.#closeTopic()
    this.#topic = topic
    this.#topicLine = line
  }

  /** A line such as 二、防火 is a heading only if no question took it, and a question or a section starts right below it. */
  #takeTopicAbove(): void {
    const line = this.#previous
    if (line?.kind !== 'plain' || line !== this.#unused.at(-1)) return
    const topic = parseTopic(line.text, line.isHeading)
    if (topic === undefined) return
    this.#unused.pop()
    this.#setTopic(topic, line)
  }

  #setPassage(passage: Passage | undefined): void {
    if (this.#passage?.text === undefined) for (const line of this.#passage?.lines ?? []) this.#unused.push(line)
    this.#passage = passage
  }

  #readLine(line: Line, next: Line | undefined): void {
    const current = this.#current
    const { kind } = line
    if (kind === 'key') this.#waiting = 0
    if (kind === 'section' || kind === 'chapter' || kind === 'type') this.#readHeading(line, next)
    else if (kind === 'topic' && current !== undefined && line.rest.length <= 40) current.question.topic = line.rest
    else if (kind === 'topic') this.#unused.push(line)
    else if (this.#startsPassage(line)) {
      this.#close()
      const last = /[-~～—至、] ?(\d{1,5}) ?题/.exec(line.text)?.[1]
      this.#setPassage({ lines: [line], last: last === undefined ? undefined : Number(last) })
    } else if (
      current?.part === 'stem' &&
      current.style === 'plain' &&
      /^[(（]1[)）]/.test(line.text) &&
      !/[(（]2[)）]/.test(line.text) &&
      line.leadsTo === 'options'
    ) {
      this.#drafts.pop()
      this.#setPassage({ lines: [{ line: current.question.line, text: joinLines(current.body) }], hasSubQuestions: true })
      this.#start(line)
    } else if (this.#startsQuestion(line, next)) this.#start(line)
    else if (this.#passage !== undefined && this.#passage.text === undefined) this.#passage.lines.push(line)
    else if (current?.add(line) !== true) this.#unused.push(line)
  }

  #readHeading(line: Line, next: Line | undefined): void {
    const current = this.#current
    const type = line.kind === 'type' ? line.rest : parseTypeHeading(line.text)
    const isUnfinished = current?.part === 'stem' && !endsSentence(current.previous.text)
    const isInside = ['options', 'option', 'key', 'explanation'].includes((isUnfinished ? line.leadsTo : next?.kind) ?? '')
    if (
      current !== undefined &&
      type !== undefined &&
      (line.kind === 'type' ? isInside || (this.#section.type === '' && !line.isAfterBlank) : current.body.length === 0)
    )
      current.question.type = type
    else if (isInside) {
      // A page header has a space after 第二章; a sentence has none.
      const isTitle = /题|\s/.test(line.text)
      this.#readLine({ ...line, kind: 'plain', isTitle }, next)
    } else if (line.kind !== 'chapter' || current?.addChapter(line) !== true) {
      const topic = parseChapter(line.text) ?? line.text
      if (type !== undefined) this.#takeTopicAbove()
      this.#close()
      this.#setPassage(undefined)
      if (type !== undefined) this.#section = { type, isInChapter: this.#topic !== '' }
      else if (topic !== this.#topic) {
        if (this.#section.isInChapter) this.#section.type = ''
        this.#setTopic(topic, line)
      }
    }
  }

  #startsPassage(line: Line): boolean {
    if (line.kind !== 'plain' || line.leadsTo !== 'number' || !passagePattern.test(line.text)) return false
    if (this.#current === undefined) return this.#passage === undefined || this.#passage.text !== undefined
    return this.#current.part !== 'stem' || endsWithTruth(this.#current.previous.text)
  }

  /** Returns a line's number, unless its digits start the sentence. */
  #numberOf({ number, text }: Line): ItemNumber | undefined {
    if (number?.style !== 'weak') return number
    const previous = this.#drafts.at(-1)?.question.number
    const expected = [
      ...(previous === undefined ? [] : [previous + 1]),
      ...(this.#current === undefined || this.#hasBareNumbers ? [1] : []),
    ]
    if (!this.#hasBareNumbers)
      return expected.includes(number.value) && (previous !== undefined || /^1[.． ]/.test(text)) ? number : undefined
    // `71921年……` is question 7.
    const value = number.value > 99 ? expected.find((each) => each !== number.value && text.startsWith(String(each))) : undefined
    return value === undefined || expected.includes(number.value)
      ? number
      : { value, style: 'weak', rest: text.slice(String(value).length) }
  }

  #startsQuestion(line: Line, next: Line | undefined): boolean {
    const current = this.#current
    if (line.kind === 'stem') return current?.part !== 'stem' || current.previous.kind === 'stem'
    if (line.kind !== 'number' && line.kind !== 'plain') return false
    const hasOwnParts =
      line.leadsTo === 'options' ||
      (line.leadsTo === 'key' && current?.hasKey !== false) ||
      (line.text.length > 6 && endsWithTruth(line.text)) ||
      (current?.isInProse !== true && splitOptions(line.text).options.length > 1)
    const number = this.#numberOf(line)
    if (number?.rest === '' && line.remaining === 'none' && (line.leadsTo === 'number' || next === undefined)) return false
    // A point in a list has no blank of its own.
    const whole = next?.kind === 'plain' ? line.text + next.text : line.text
    const isRestart = number?.value === 1 && number.style === current?.style && current.part === 'stem' && countBlanks(whole) > 0
    if (isRestart && countBlanks(current.previous.text) > 0) return true
    if (number !== undefined) return current === undefined || startsAtNumber(current, line, number, hasOwnParts)
    // The key was left empty, and the options or key below belong to this line.
    if (current?.part === 'key' && current.isWaiting && (next?.kind === 'options' || next?.kind === 'key') && line.text.length > 6)
      return true
    if (
      (current?.isWaiting && current.part !== 'explanation') ||
      (line.isTitle && (line.remaining !== 'none' || current?.hasKey === false))
    )
      return false
    if (current?.part === 'stem') {
      const { text } = current.previous
      const isAnswered = endsWithTruth(text) || (parseTruth(text) !== undefined && parseTruth(line.text) === undefined)
      return isAnswered && (hasOwnParts || current.style === undefined)
    }
    if (line.text.length > 6 && (endsWithTruth(line.text) || (next?.kind === 'plain' && parseTruth(next.text) !== undefined))) return true
    if (!hasOwnParts)
      return (
        current?.style === undefined &&
        !current?.isInProse &&
        countBlanks(line.text) > 0 &&
        line.leadsTo !== 'number' &&
        line.leadsTo !== 'section' &&
        line.leadsTo !== 'option'
      )
    if (next?.kind === 'plain' && this.#numberOf(next) !== undefined) return false
    if (line.remaining === 'none' || countBlanks(line.text) > 0 || /[？?]$/.test(line.text)) return true
    // The explanation above is complete, and this line runs on into the last one before the options.
    if (line.remaining === 'lines' && next?.remaining === 'none' && current?.previous.text.endsWith('。') && !endsSentence(line.text))
      return true
    return line.remaining === 'lines' && (line.isAfterBlank || current === undefined || (current.part === 'key' && !current.isInProse))
  }

  /** Finds the next question's number inside a line. The text before it probably ends the current question. @returns -1 if there is none */
  #findNextNumber({ text }: Line): number {
    const recent = this.#drafts.slice(-10).map(({ question }) => question.number)
    const expected = new Set(recent.flatMap((value, n) => (value === undefined ? [] : [value + recent.length - n])))
    return [...text.matchAll(/(?<!\d)(\d{1,5}) ?(?:、|[.．](?!\d))/g)].find((match) => expected.has(Number(match[1])))?.index ?? -1
  }

  #start(line: Line): void {
    this.#takeTopicAbove()
    const number = this.#numberOf(line)
    const question = newQuestion(line.line, { type: this.#section.type, topic: this.#topic, number: number?.value })
    if (number === undefined && line.kind === 'plain') {
      const numberIndex = this.#findNextNumber(line)
      if (numberIndex > 0) {
        this.#current?.question.problems.push(doubts.lineLeftOut({ ...line, text: line.text.slice(0, numberIndex).trim() }))
        question.problems.push(doubts.tangledText)
      }
      // Without a number, a title and the first line of a stem look alike.
      const before = this.#current?.previous
      const loose = line.isAfterBlank && !this.#current?.looseLine?.isAfterBlank ? undefined : this.#current?.looseLine
      if (loose !== undefined) {
        this.#current?.question.problems.push(doubts.lineJoined(loose))
        question.problems.push(doubts.lineLeftOut(loose))
      }
      if (line.remaining !== 'none' && line.text.length < 20 && !endsSentence(line.text)) question.problems.push(doubts.lineJoined(line))
      else if (before?.kind === 'plain' && before !== loose && !line.isAfterBlank && !endsSentence(before.text))
        question.problems.push(doubts.lineLeftOut(before))
    }
    this.#close()
    this.#current = new Draft(question, line, number?.rest ?? line.rest)
    this.#drafts.push(this.#current)
    this.#waiting++
    if (this.#passage?.hasSubQuestions && number?.style !== 'bracket') this.#setPassage(undefined)
    const passage = this.#passage
    if (passage === undefined) return
    this.#current.passage = passage.text ??= joinLines(passage.lines.map(({ text }) => text)).slice(0, maxPassageLength)
    if (passage.last === undefined && !passage.hasSubQuestions) question.problems.push(doubts.passageAdded)
    if ((number?.value ?? 0) >= (passage.last ?? Infinity)) this.#setPassage(undefined)
  }
}

/** Longer than a stem may be, so a passage that is cut here fails its rows. */
const maxPassageLength = 2500
const maxStemLines = 12

/** Tells a new question from a numbered point or a wrapped line. @param hasOwnParts options or a key follow that `current` cannot own */
function startsAtNumber(current: Draft, line: Line, number: ItemNumber, hasOwnParts: boolean): boolean {
  const isSameStyle = (number.style === 'bracket') === (current.style === 'bracket')
  const isNext = isSameStyle && number.value - 1 === current.question.number
  const isPoint = number.value === current.point + 1
  if (current.part === 'stem') {
    if (number.style === 'weak' || (/^\d+、\d/.test(line.text) && /[第、，]$/.test(current.previous.text)))
      return isNext && endsSentence(current.previous.text)
    if (!isSameStyle || !isPoint) return isSameStyle
    return endsWithTruth(current.previous.text) || (number.value === 1 && hasOwnParts && !/2[.．、]/.test(line.text))
  }
  if (hasOwnParts) return true
  if (current.part === 'options')
    return (
      number.style === 'plain' ||
      ((isNext || (isSameStyle && number.style === 'bracket')) &&
        line.leadsTo !== 'option' &&
        (line.leadsTo !== 'key' || countBlanks(line.text) > 0))
    )
  if (!current.isInProse && !current.isWaiting) return isSameStyle || !isPoint
  return (
    isSameStyle &&
    ((isNext && !isPoint && number.style !== 'weak') ||
      countBlanks(line.text) > 0 ||
      ((isNext || !isPoint) && /[？?]$/.test(line.text)) ||
      splitOptions(line.text).options.length > 2)
  )
}

function complete({ question: read, emphasized, underlined, passage, body }: Draft): TextQuestion {
  const question = { ...read, ...takeInlineKey(read, emphasized, underlined) }
  const [, asked, answer = ''] = /^(.{2,200}?(?:[？?]|。(?=\s)|(?=\n)))(.{10,})$/s.exec(question.stem) ?? []
  // A model answer without a label would otherwise be shown to learners.
  if (/^[简问论名]/.test(question.type) && question.key === '' && asked !== undefined && !/[？?]$/.test(answer))
    Object.assign(question, { stem: asked, key: answer.trim(), problems: [...question.problems, doubts.keyFromText] })
  if (/^[简问论名案材辨计]/.test(question.type) && question.key === '' && question.options.length === 0)
    question.problems.push(doubts.noModelAnswer)
  const hasSeveralStems =
    question.options.length === 0 && parseTruth(question.key) !== undefined && body.filter((text) => countBlanks(text) > 0).length > 1
  // Only a reader's error can be confirmed by the user, so the row is held back here.
  if (
    (hasSeveralStems || findForeignText(question, question.key) !== undefined) &&
    question.problems.every(({ severity }) => severity !== 'error')
  )
    question.problems.push(doubts.tangledText)
  // The stem has no line breaks where its lines were taken to be wrapped.
  const stemLines = question.options.length === 0 ? body.length : question.stem.split('\n').length
  if (stemLines > maxStemLines) question.problems.push(doubts.manyLines(stemLines))
  if (passage !== '') question.stem = `${passage}\n${question.stem}`
  else if (/^.{0,6}(?:上述|以上|上面的?)(?:材料|案例|资料)|^.?[接承]上题/.test(question.stem)) question.problems.push(doubts.passageMissing)
  if (question.key === '' && question.type === '' && question.options.length === 0) question.problems.push(doubts.noKey)
  return question
}

/** Returns the questions of a text, and every line that is no part of one. A doubtful question has `problems`. */
export const readNumbered = (source: readonly TextLine[]): { questions: TextQuestion[]; unused: TextLine[] } => new Reader(source).read()
