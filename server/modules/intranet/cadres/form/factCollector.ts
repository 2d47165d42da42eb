/** Collects the valid facts of an imported form, and a note for each assumption. */
import type { FactKind } from '#contract/intranet/personnel'
import type { LocalizedText } from '#platform'
import { type Answers, pickVisibleAnswers, validateAnswer } from '#procedures'
import { factForms } from '#procedures/intranet'
import { isDay } from '#rules'
import type { Fact } from '../file.ts'
import { isMonth } from './content.ts'

export interface ImportedFact extends Pick<Fact, 'kind' | 'from' | 'until' | 'answers' | 'unitId' | 'positionId'> {
  /** The answers, or `from`, that the source does not state itself. They replace no stored value. */
  assumed?: readonly string[]
}

/** The answer of a fact whose source gives no start. */
export const undated = { undated: 'UNKNOWN' }

/** Converts a month to its first day. Returns a day unchanged, and an empty string for other text. */
export const firstDayOf = (date: string): string => (isMonth(date) ? `${date}-01` : isDay(date) ? date : '')

export class FactCollector {
  readonly facts: ImportedFact[] = []
  readonly notes: LocalizedText[] = []
  /** The notes that say that an office fills no place, each with the title of that office. */
  readonly seatNotes = new Map<LocalizedText, string>()
  readonly today: string

  constructor(today: string) {
    this.today = today
  }

  /** Adds a note for the preview. */
  note(zh: string, en: string): void {
    this.notes.push({ zh, en })
  }

  /** Adds a note that the office with this title fills no place. */
  noteUnseated(title: string, zh: string, en: string): void {
    const note = { zh, en }
    this.notes.push(note)
    this.seatNotes.set(note, title)
  }

  /** Adds a fact if it is valid. @returns the reason why it is not */
  tryAdd(kind: FactKind, answers: Answers, more: Partial<ImportedFact> = {}): LocalizedText | undefined {
    const { from = this.today, until = null, unitId = null, positionId = null, assumed = [] } = more
    const fault = Object.entries(factForms[kind])
      .map(([key, field]) => validateAnswer(key, field, answers, { today: this.today }))
      .find(Boolean)
    if (fault !== undefined) return fault
    if (!isDay(from) || (until ?? from) < from) return { zh: '起止时间有误', en: 'The dates are not valid' }
    if (from > this.today && kind !== 'ASSESSMENT') return { zh: '起始时间晚于今天', en: 'It starts after today' }
    this.facts.push({ kind, from, until, unitId, positionId, assumed, answers: pickVisibleAnswers(factForms[kind], answers) })
    return undefined
  }

  /** Adds a fact if it is valid, or else a note. @param text the form's own text, quoted in the note */
  add(kind: FactKind, text: string, answers: Answers, more: Partial<ImportedFact> = {}): void {
    const fault = this.tryAdd(kind, answers, more)
    if (fault !== undefined)
      this.notes.push({ zh: `未导入，请手工补录：“${text}”。${fault.zh}。`, en: `Not imported; enter manually: “${text}”. ${fault.en}.` })
  }

  /** Converts a date in the past to a day. Other text produces a note. */
  day(date: string): string {
    const day = firstDayOf(date)
    if (day <= this.today && (date === '' || day !== '')) return day
    this.notes.push({ zh: `无法识别日期“${date}”，请手工补录。`, en: `“${date}” is not a date in the past. Enter it manually.` })
    return ''
  }
}
