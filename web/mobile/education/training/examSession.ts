/**
 * Keeps an attempt's answers safe. Each edit is stored on the device at once, and stays there until the server has it. All tabs share that
 * store, so any of them sends what another could not.
 */
import { type AttemptState, type SavedResponse, saveResponses } from '#contract/education/exams'
import { call } from '../../../shared/client.ts'
import { loadLocal, saveLocal } from '../../../shared/device.ts'

export interface ExamSnapshot {
  state: AttemptState
  /** The latest answer to each question, by its index. */
  answers: ReadonlyMap<number, string[]>
  hasUnsent: boolean
  isOffline: boolean
}

/** What the server has acknowledged, and the time that has passed. */
type Progress = Pick<AttemptState, 'responses' | 'elapsed' | 'remaining'>

const saveDelayMilliseconds = 800
const retryMilliseconds = 3000
/** How often an idle page corrects its clock and takes over the answers of other devices. */
const refreshMilliseconds = 20_000

const latestOf = (responses: readonly SavedResponse[]): Map<number, SavedResponse> =>
  new Map([...responses].sort((a, b) => a.editedAt - b.editedAt).map((response) => [response.index, response]))

export class ExamSession {
  readonly #listeners = new Set<() => void>()
  #state: AttemptState
  /** `performance.now()` when `#state` arrived. Unlike the date, the user cannot change it. */
  #receivedAt = performance.now()
  /** This tab's unsent edits, in case the device's storage is full or blocked. */
  #unsent: SavedResponse[] = []
  #isOffline = false
  /** `elapsed` of the latest response. */
  #serverElapsed = 0
  #timer: ReturnType<typeof setTimeout> | undefined
  #snapshot: ExamSnapshot

  constructor(state: AttemptState) {
    // After a reload without a network, `state` is the one from the start of the exam.
    const stored = JSON.parse(loadLocal(`exam.${state.id}.progress`) ?? 'null') as Progress | null
    this.#state = stored !== null && stored.elapsed > state.elapsed && state.submittedAt === null ? { ...state, ...stored } : state
    this.#snapshot = this.#takeSnapshot()
  }

  readonly getSnapshot = (): ExamSnapshot => this.#snapshot

  /** The session talks to the server while it has a subscriber. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const refresh = () => this.#schedule(0)
    this.#listeners.add(listener)
    window.addEventListener('focus', refresh)
    refresh()
    return () => {
      window.removeEventListener('focus', refresh)
      this.#listeners.delete(listener)
      this.#schedule(0)
    }
  }

  /** In milliseconds. For display only: the server ends the attempt. */
  get remaining(): number {
    return Math.max(0, this.#state.remaining - (performance.now() - this.#receivedAt))
  }

  /** @param hasBlanks only the blanks that differ are then saved, so that another tab's text in the others stays */
  answer(index: number, value: string[], hasBlanks: boolean): void {
    const [shown = [], edited = []] = [this.#snapshot.answers.get(index), latestOf(this.#readUnsent()).get(index)?.blanks]
    const blanks = hasBlanks ? value.flatMap((text, n) => (text !== (shown[n] ?? '') || edited.includes(n) ? n : [])) : undefined
    const known = latestOf([...this.#state.responses, ...this.#readUnsent()]).get(index)?.editedAt ?? 0
    // After a reload without a network, the last known time is too early.
    const editedAt = Math.max(known + 1, Math.round(this.#state.elapsed + performance.now() - this.#receivedAt))
    this.#writeUnsent([...this.#readUnsent(), { index, value, editedAt, blanks }])
    this.#publish()
    this.#schedule(saveDelayMilliseconds)
  }

  /** Sends the unsent answers, and hands in if asked or if the time is over. @throws Problem */
  async send(handsIn = false): Promise<void> {
    const responses = this.#readUnsent()
    try {
      const body = { responses, handsIn: handsIn || this.remaining === 0 }
      const state = await call(saveResponses, { params: { attemptId: this.#state.id }, body })
      // Responses can overtake each other.
      if (state.elapsed >= this.#serverElapsed)
        [this.#state, this.#serverElapsed, this.#receivedAt] = [state, state.elapsed, performance.now()]
      this.#writeUnsent(
        this.#readUnsent().filter(({ index, editedAt }) => !responses.some((sent) => sent.index === index && sent.editedAt === editedAt)),
      )
      this.#isOffline = false
    } catch (error) {
      this.#isOffline = true
      throw error
    } finally {
      this.#publish()
      const isSettled = this.#state.submittedAt !== null && !this.#snapshot.hasUnsent
      const idle = Math.min(refreshMilliseconds, this.remaining + 100)
      if (!isSettled && this.#listeners.size > 0)
        this.#schedule(this.#isOffline ? retryMilliseconds : this.#snapshot.hasUnsent ? saveDelayMilliseconds : idle)
    }
  }

  #schedule(milliseconds: number): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.send().catch(() => {}), milliseconds)
  }

  #readUnsent(): SavedResponse[] {
    const stored = JSON.parse(loadLocal(`exam.${this.#state.id}`) ?? '[]') as SavedResponse[]
    return [...latestOf([...stored, ...this.#unsent]).values()]
  }

  #writeUnsent(responses: readonly SavedResponse[]): void {
    this.#unsent = [...latestOf(responses).values()]
    saveLocal(`exam.${this.#state.id}`, this.#unsent.length === 0 ? null : JSON.stringify(this.#unsent))
  }

  #takeSnapshot(): ExamSnapshot {
    const unsent = this.#readUnsent()
    const answers = new Map([...latestOf([...this.#state.responses, ...unsent])].map(([index, { value }]) => [index, value]))
    return { state: this.#state, answers, hasUnsent: unsent.length > 0, isOffline: this.#isOffline }
  }

  #publish(): void {
    const { id, responses, elapsed, submittedAt } = this.#state
    const progress: Progress = { responses, elapsed: Math.round(elapsed + performance.now() - this.#receivedAt), remaining: this.remaining }
    saveLocal(`exam.${id}.progress`, submittedAt === null ? JSON.stringify(progress) : null)
    this.#snapshot = this.#takeSnapshot()
    for (const listener of this.#listeners) listener()
  }
}
