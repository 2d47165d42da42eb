/** The lines of one question while it is read. Decides which part a line continues. */
import * as doubts from './doubts.ts'
import { isCitation, isFragment, parseChapter } from './headings.ts'
import type { Line } from './lines.ts'
import { splitOptions } from './options.ts'
import type { TextQuestion } from './question.ts'
import {
  countBlanks,
  endsSentence,
  isClosedKey,
  isSameKey,
  type ItemNumber,
  joinLines,
  parseKeyLetters,
  parseTruth,
  takeTypeLabel,
} from './syntax.ts'

/** A shorter line is unlikely to have been wrapped. */
const wrappedLength = 20

export class Draft {
  readonly question: TextQuestion
  readonly style: ItemNumber['style'] | undefined
  /** The stem and the options. */
  readonly body: string[] = []
  readonly emphasized: string[] = []
  /** The underlined passages of the stem. */
  readonly underlined: string[] = []
  /** Lines of the body that follow a blank line, unless the text is double-spaced. */
  readonly #paragraphStarts: string[] = []
  readonly #key: string[] = []
  readonly #explanation: string[] = []
  /** The part that a further line continues. */
  part: 'stem' | 'options' | 'key' | 'explanation' = 'stem'
  /** The number of the last point of a list in this part. */
  point = 0
  /** A text that several questions share. */
  passage = ''
  previous: Line
  /** The last line of prose that starts a sentence of its own, and so may start the next stem instead. */
  looseLine: Line | undefined
  #hasOptions = false
  #blanks = 0
  #hasOutline = false

  /** @param text the first line without its number */
  constructor(question: TextQuestion, first: Line, text: string) {
    this.question = question
    this.style = question.number === undefined ? undefined : first.number?.style
    this.previous = first
    this.#addBody(first, text)
  }

  get hasKey(): boolean {
    return this.#key.length > 0
  }

  /** The last label or number has no text yet. */
  get isWaiting(): boolean {
    return this.#lines.length === 0
  }

  get #lines(): string[] {
    return this.part === 'key' ? this.#key : this.part === 'explanation' ? this.#explanation : this.body
  }

  /** In a model answer or an explanation, which may have paragraphs and numbered points. */
  get isInProse(): boolean {
    if (this.part !== 'key') return this.part === 'explanation'
    return /^[简问论名辨]/.test(this.question.type) || (!this.#hasOptions && !this.#isFillIn && !isClosedKey(this.#key[0] ?? ''))
  }

  get #isFillIn(): boolean {
    return !this.#hasOptions && (this.question.type.startsWith('填空') || this.#blanks > 0) && parseTruth(this.#key[0] ?? '') === undefined
  }

  /** Adds a line that looks like a chapter heading if it continues the last part, and warns if it might. @returns whether it was added */
  addChapter(line: Line): boolean {
    if (line.isHeading || line.isAfterBlank || parseChapter(line.text) !== line.text) return false
    const { rest } = this.previous
    const isOpen = this.isInProse || this.part === 'options' || (this.part === 'key' && this.#isFillIn)
    if (isOpen && ((this.isInProse && parseChapter(rest) !== undefined) || /(?:[，、]|[参详]见)$/.test(rest))) {
      this.#lines.push(line.text)
      this.previous = line
      this.question.problems.push(doubts.lineJoined(line))
      return true
    }
    if (!endsSentence(rest) && (this.isInProse || this.isWaiting || rest.length >= wrappedLength || /[》章程例法见]$/.test(rest)))
      this.#leaveOut(line)
    return false
  }

  /** Adds a line. @returns false if it is no part of this question */
  add(line: Line): boolean {
    const isUsed = line.kind === 'key' || line.kind === 'explanation' ? this.#addLabelled(line, line.kind) : this.#addText(line)
    if (isUsed) this.previous = line
    if (isUsed && line.kind !== 'plain') this.looseLine = undefined
    if (line.cutOff !== undefined) this.#leaveOut({ ...line, text: line.cutOff })
    if (isUsed && line.kind === 'number') this.point = line.number?.value ?? 0
    this.#hasOutline ||= isUsed && /^[(（]?一[、)）]/.test(line.rest)
    return isUsed
  }

  #addBody(line: Line, text: string): true {
    if (text !== '') this.body.push(text)
    this.emphasized.push(...(line.emphasized ?? []))
    if (this.part === 'stem' && !line.kind.startsWith('option')) this.underlined.push(...(line.underlined ?? []))
    if (line.isAfterBlank && !this.previous.isAfterBlank && !line.kind.startsWith('option')) this.#paragraphStarts.push(text)
    this.#blanks += countBlanks(text)
    if (line.kind.startsWith('option') || splitOptions(text).options.length > 0) [this.part, this.#hasOptions] = ['options', true]
    return true
  }

  #addLabelled(line: Line, part: 'key' | 'explanation'): true {
    const [key] = this.#key
    if (part === 'key' && key !== undefined) {
      if (!isSameKey(key, line.rest)) this.question.problems.push(doubts.twoKeys(key, line.rest))
      if (line.line === this.previous.line && this.part === 'explanation') this.#explanation.push(line.text)
      return true
    }
    this.part = part
    this.point = /^[(（]?1[.．、)）]/.test(line.rest) ? 1 : 0
    if (line.rest !== '') (part === 'key' ? this.#key : this.#explanation).push(line.rest)
    return true
  }

  /** Checks for a wrapped line whose letters start no option: the rest of a key, or of 维生素A、维生素C. */
  #continuesWithLetter(line: Line): boolean {
    if (line.isAfterBlank || this.isWaiting) return false
    const { rest } = this.previous
    if (this.part === 'stem') return line.kind === 'plain' && /^[A-J]、/.test(line.text) && !endsSentence(rest)
    if (this.part !== 'key' || !this.#hasOptions || /[.．]./.test(line.text)) return false
    const [before, after] = [rest, line.text].map(parseKeyLetters)
    return before !== undefined && after !== undefined && before.slice(-1) < after.charAt(0)
  }

  #addText(line: Line): boolean {
    if (this.#continuesWithLetter(line)) {
      if (!/[、，,]$/.test(this.previous.text)) this.question.problems.push(doubts.lineJoined(line))
      this.#lines.push(`${this.#lines.pop()}${line.text}`)
      return true
    }
    const isOption = line.kind.startsWith('option')
    const isInBody = this.part === 'stem' || this.part === 'options'
    // The key may stand before the options.
    if (isOption && (isInBody || (this.part === 'key' && isClosedKey(this.#key[0] ?? '')))) return this.#addBody(line, line.rest)
    const isWrapped = !line.isAfterBlank && this.previous.text.length >= wrappedLength && !this.previous.text.endsWith('。')
    const isInside = ['options', 'option', 'key', 'explanation'].includes(line.leadsTo ?? '')
    if (line.isTitle && line.isHeading && line.kind === 'plain' && !isInside && line.remaining === 'none') return false
    if (line.isTitle && line.kind === 'plain' && !this.isWaiting && !this.#hasOutline) {
      const startsOutline = /^[(（]?一[、)）]/.test(line.text) && line.remaining !== 'none' && (this.isInProse || this.part === 'stem')
      if (!startsOutline) return isInside || (!line.isAfterBlank && this.isInProse) ? this.#leaveOut(line) : false
    }
    if (!isInBody) return this.#addToAnswer(line, isWrapped)
    if (this.part === 'stem') {
      const isStray =
        !isInside && line.kind === 'plain' && endsSentence(this.previous.text) && !endsSentence(line.text) && !isClosedKey(line.text)
      if (isStray && !this.isWaiting) return this.#leaveOut(line)
      if (this.#mayBeHeading(line)) this.question.problems.push(doubts.lineJoined(line))
      return this.#addBody(line, line.text)
    }
    if (/^.[.．、]?$/.test(this.previous.text)) return this.#addBody(line, line.text)
    if (!isInside && !isWrapped && !isCitation(line.text)) return this.#leaveOut(line)
    if (!isWrapped || !isInside || this.#mayBeHeading(line)) this.question.problems.push(doubts.lineJoined(line))
    return this.#addBody(line, line.text)
  }

  #mayBeHeading(line: Line): boolean {
    if (this.previous.isFull && !endsSentence(this.previous.text)) return false
    return line.kind === 'plain' && !this.isWaiting && !line.isTitle && isFragment(line.text)
  }

  #addToAnswer(line: Line, isWrapped: boolean): boolean {
    const lines = this.#lines
    if (this.isInProse && !this.isWaiting) {
      const isStray = line.kind === 'plain' && line.remaining === 'none' && (!isWrapped || line.isTitle) && !endsSentence(line.text)
      if (isStray && line.isAfterBlank && lines.length === 1) return this.#leaveOut(line)
      if (isStray || this.#mayBeHeading(line)) this.question.problems.push(doubts.lineJoined(line))
      else if (!isWrapped || (!this.previous.text.endsWith('，') && this.previous.kind !== 'plain')) this.looseLine = line
    } else if (!this.isWaiting) {
      if (!this.#isFillIn && !isClosedKey(line.text) && line.kind !== 'option') return false
      const isNextBlank = /[；;、，,|]$/.test(this.previous.text) || /^(?:第.空|[(（]\d[)）]|[②-⑩])/.test(line.text)
      // The line may be the rest of a wrapped key, without which every learner would be marked wrong.
      if (!isNextBlank) return this.#leaveOut(line, line.isAfterBlank || this.previous.rest.length < 3 ? 'warning' : 'error')
    }
    lines.push(line.text)
    return true
  }

  #leaveOut(line: Line, severity: 'warning' | 'error' = 'warning'): false {
    this.question.problems.push({ ...doubts.lineLeftOut(line), severity })
    return false
  }

  /** Writes the lines into `question`. */
  finish(): void {
    const { question } = this
    question.key = joinLines(this.#key)
    question.explanation = joinLines(this.#explanation)
    const lastTwo = this.body
      .slice(1)
      .slice(-2)
      .map((text) => parseTruth(text.replace(/^(?:true|false)\. /i, '')))
    const listsTruth = lastTwo.join('') === 'AB'
    const text = this.body.slice(0, listsTruth ? -2 : undefined).join('\n')
    const split = splitOptions(text)
    // A statement or an essay may speak of A and B.
    const isSentence =
      (/^[判填简问论]/.test(question.type) || /^[对错√×正]/.test(question.key)) &&
      !/\n[(（]?A/.test(text) &&
      !split.options.every(parseTruth)
    const { type, rest } = takeTypeLabel(joinLines((isSentence ? text : split.before).split('\n')))
    question.type = type ?? (listsTruth ? '判断题' : question.type)
    question.stem = rest.replace(/^(?:题目|题干|问)[:：]\s*/, '')
    question.options = isSentence ? [] : split.options
    // A section ends without a heading, or with one that names no known type.
    if (type === undefined && question.options.length > 2 && /^[判填]/.test(question.type)) question.type = ''
    if (split.hasRepeat && !isSentence) question.problems.push(doubts.repeatedOption)
    else if (question.options.some((option) => this.#isTangled(option))) question.problems.push(doubts.tangledText)
  }

  #isTangled(option: string): boolean {
    if (this.#paragraphStarts.slice(-20).some((text) => option.indexOf(text) > 0)) return true
    return option.includes('\n') && (countBlanks(option) > 0 || /答案|\n[^\p{L}\p{N}]{1,9}$/u.test(option))
  }
}
