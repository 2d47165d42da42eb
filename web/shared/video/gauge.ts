/** Rates one direction of a connection once per second. As it gets worse, video is reduced and then dropped to protect the audio. */
import type { Line } from '#contract/video'

const qualityLevels: readonly Line[] = ['good', 'poor', 'sound']
/** `badSeconds` lower the level, and each good second cancels half a bad one. Samples are ignored for `settlingSeconds` after a change. */
const [badSeconds, settlingSeconds] = [3, 2]
/** Good seconds needed before trying a higher level. The wait doubles after each failed try. */
const calmSeconds = { first: 10, longest: 120 }

export const worseOf = (a: Line, b: Line): Line => (qualityLevels.indexOf(a) > qualityLevels.indexOf(b) ? a : b)

export class QualityGauge {
  #step = 0
  #bad = 0
  #calm = 0
  #sinceStep = 0
  #isTrying = false
  #wait = calmSeconds.first

  get line(): Line {
    return qualityLevels[this.#step] ?? 'sound'
  }

  /** Records one second's sample. */
  note(isBad: boolean): void {
    this.#sinceStep += 1
    if (this.#isTrying && this.#sinceStep > calmSeconds.longest) this.#wait = calmSeconds.first
    if (this.#sinceStep <= settlingSeconds) return
    this.#bad = isBad ? this.#bad + 1 : Math.max(0, this.#bad - 0.5)
    // Audio-only is the lowest level, and only a retry can show an improvement, so bad seconds do not reset the wait.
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
