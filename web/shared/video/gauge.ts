/** Sound before picture before nothing: what one direction of the line carries, judged once a second. */
import type { Line } from '#contract/video'

const steps: readonly Line[] = ['good', 'poor', 'sound']
/** Seconds that must be bad, a good one taking back half of one; and those after a step in which nothing is judged. */
const [badSeconds, settlingSeconds] = [3, 2]
/** Before more is tried; twice as long after each try that failed. */
const calmSeconds = { first: 10, longest: 120 }

export const worseOf = (a: Line, b: Line): Line => (steps.indexOf(a) > steps.indexOf(b) ? a : b)

export class Gauge {
  #step = 0
  #bad = 0
  #calm = 0
  #sinceStep = 0
  #isTrying = false
  #wait = calmSeconds.first

  get line(): Line {
    return steps[this.#step] ?? 'sound'
  }

  /** A second has passed. */
  note(isBad: boolean): void {
    this.#sinceStep += 1
    if (this.#isTrying && this.#sinceStep > calmSeconds.longest) this.#wait = calmSeconds.first
    if (this.#sinceStep <= settlingSeconds) return
    this.#bad = isBad ? this.#bad + 1 : Math.max(0, this.#bad - 0.5)
    // With sound alone there is nothing more to give up, and nothing to learn but by trying.
    this.#calm = isBad && this.line !== 'sound' ? 0 : this.#calm + 1
    if (this.#bad >= badSeconds && this.line !== 'sound') this.#move(1)
    else if (this.#calm >= this.#wait && this.line !== 'good') this.#move(-1)
  }

  #move(by: 1 | -1): void {
    if (by === 1 && this.#isTrying) this.#wait = Math.min(2 * this.#wait, calmSeconds.longest)
    this.#isTrying = by === -1
    this.#step += by
    this.#bad = this.#calm = this.#sinceStep = 0
  }
}
