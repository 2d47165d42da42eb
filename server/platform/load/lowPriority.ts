/**
 * The request queue limits connections, not CPU. Low-priority work runs one statement at a time while no other request is active, and
 * sleeps while requests keep arriving. The projections it triggers yield too, since they cost more than the work itself (ADR 0044).
 */
import type { Pause } from '../db/context.ts'

/** The server counts as idle when no normal request has arrived for this long. */
const idleMilliseconds = 100
/** Calls run back to back for this long before sleeping, so that projections process them in one batch. */
const burstMilliseconds = 100
const maxSleepMilliseconds = 2000
/**
 * Work pauses only within this time from its start, since an open transaction blocks projections. Also the longest wait for one request.
 */
const maxPauseMilliseconds = 300
/** Projections are expected to have read the work's events within this time. */
const projectionCatchUpMilliseconds = 1500

export class LowPriorityScheduler {
  #claimedUntil = 0
  #followedUntil = 0
  readonly #inWork = new Set<() => void>()
  readonly #waiting = new Set<() => void>()

  /** Registers a normal-priority request. @returns a function to call when it is done */
  claim(): () => void {
    this.#claimedUntil = performance.now() + idleMilliseconds
    const release = () => {
      clearTimeout(timer)
      this.#inWork.delete(release)
      // Deferred, so that the response is sent and new requests are registered first.
      if (this.#inWork.size === 0 && this.#waiting.size > 0) setImmediate(this.#goOn)
    }
    const timer = setTimeout(release, maxPauseMilliseconds)
    this.#inWork.add(release)
    return release
  }

  readonly #goOn = (): void => {
    if (this.#inWork.size === 0) for (const resume of this.#waiting) resume()
  }

  /**
   * Wraps work to run at low priority.
   * @param sleepRatio ratio of sleep time to work time
   * @param work called one at a time; it must pass `pause` to its transactions
   */
  giveWay<Input, T>(sleepRatio: number, work: (input: Input, pause: Pause) => Promise<T>): (input: Input) => Promise<T> {
    let [sleepUntil, worked, ended] = [0, 0, 0]
    const remainingSleep = () => Math.min(sleepUntil, this.#claimedUntil) - performance.now()
    return async (input) => {
      for (let left = remainingSleep(); left > 0; left = remainingSleep()) await new Promise((resolve) => setTimeout(resolve, left))
      const startedAt = performance.now()
      // Idle time counts as sleep.
      worked = Math.max(0, worked - (startedAt - ended) / sleepRatio)
      const { pause, waited } = this.#pauses()
      try {
        await pause()
        return await work(input, pause)
      } finally {
        ended = performance.now()
        this.#followedUntil = ended + projectionCatchUpMilliseconds
        worked += ended - startedAt - waited()
        if (worked >= burstMilliseconds) [sleepUntil, worked] = [ended + Math.min(maxSleepMilliseconds, worked * sleepRatio), 0]
      }
    }
  }

  /** The pause function for one projection transaction; undefined unless low-priority work ran recently. */
  following(): Pause | undefined {
    return performance.now() < this.#followedUntil ? this.#pauses().pause : undefined
  }

  /** A pause function for work that starts now, and the milliseconds spent paused so far. */
  #pauses(): { pause: Pause; waited: () => number } {
    const startedAt = performance.now()
    let waited = 0
    // Statements that were sent together pause together.
    let pausing: Promise<void> | undefined
    const pause = () => {
      const now = performance.now()
      const left = startedAt + maxPauseMilliseconds - now
      if (this.#inWork.size === 0 || left <= 0) return undefined
      return (pausing ??= new Promise((resolve) => {
        const resume = () => {
          clearTimeout(timer)
          this.#waiting.delete(resume)
          waited += performance.now() - now
          pausing = undefined
          resolve()
        }
        const timer = setTimeout(resume, left)
        this.#waiting.add(resume)
      }))
    }
    return { pause, waited: () => waited }
  }
}
