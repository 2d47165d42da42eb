/** What the visitor has done in one step of a tour, and the status that follows from it. Times are in milliseconds. */
import type { Step } from './steps.ts'

/** A target is missing if it stays away or disabled this long, on a page that is not loading. */
const missingMilliseconds = 3000
/** After a click, the guide waits this long for its effect before it offers the step again. */
const clickMilliseconds = 1500
/** A click that has removed its control can need the server this long to show the next one. */
const resultMilliseconds = 20_000

/** `left`: the visitor has seen the target, and gone on without using it. */
export type StepStatus = 'waiting' | 'ready' | 'left' | 'missing'

export interface PageState {
  path: string
  target: 'usable' | 'disabled' | 'absent'
  isLoading: boolean
  /** The guide is entering an example. */
  isEntering: boolean
}

export class StepProgress {
  readonly #kind: Step['kind']
  /** The path of the page that has shown the target. */
  #seenOn: string | undefined
  #wasShown = false
  #clickedAt = -Infinity
  /** When the target was last usable, or there was a reason to wait for it. */
  #activeAt: number

  /** @param seenOn the path at which the target was shown before this page was loaded */
  constructor(kind: Step['kind'], now: number, seenOn?: string) {
    this.#seenOn = seenOn
    this.#kind = kind
    this.#activeAt = now
  }

  /** `away`: on another page than the target's, without the click that the step asks for. */
  phaseOn(path: string): 'unseen' | 'seen' | 'away' | 'clicked' {
    if (this.#kind === 'click' && this.hasClicked) return 'clicked'
    if (this.#seenOn === undefined) return 'unseen'
    return this.#seenOn === path ? 'seen' : 'away'
  }

  /** The target has been shown since the page was loaded. */
  get wasShown(): boolean {
    return this.#wasShown
  }

  /** In a `look` step, the click is on the control of a later step. */
  get hasClicked(): boolean {
    return this.#clickedAt > -Infinity
  }

  noteClick(now: number): void {
    this.#clickedAt = now
  }

  /** Records the state of the page, and returns the step's status. */
  update({ path, target, isLoading, isEntering }: PageState, now: number): StepStatus {
    if (target !== 'absent') [this.#seenOn, this.#wasShown] = [path, true]
    const phase = this.phaseOn(path)
    const sinceClick = now - this.#clickedAt
    const isSending = target === 'absent' ? phase === 'clicked' && sinceClick < resultMilliseconds : this.hasClicked
    if (target === 'usable' || isSending || isEntering || isLoading) this.#activeAt = now
    // A target can also be closed or covered on its own page. A control that a reload does not bring back can be skipped.
    const isClosed = phase === 'seen' && (this.#kind === 'look' || (target === 'absent' && this.#wasShown))
    if (now - this.#activeAt > missingMilliseconds) return phase === 'away' || isClosed ? 'left' : 'missing'
    return target === 'usable' && !isEntering && sinceClick > clickMilliseconds ? 'ready' : 'waiting'
  }
}
