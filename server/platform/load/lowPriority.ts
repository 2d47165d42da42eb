/**
 * The request queue limits connections, not CPU. Low-priority work runs one statement at a time while no other request is active, and
 * sleeps while requests keep arriving. The projections it triggers yield too, since they cost more than the work itself (ADR 0044).
 */
import type { Pause } from '../db/context.ts'

/** The server counts as idle when no normal request has arrived for this long. */
const quietMilliseconds = 100
/** Calls run back to back for this long before sleeping, so that projections process them in one batch. */
const stretchMilliseconds = 100
const mostRestMilliseconds = 2000
/**
 * Work pauses only within this time from its start, since an open transaction blocks projections. Also the longest wait for one request.
 */
const patienceMilliseconds = 300
/** Projections are expected to have read the work's events within this time. */
const followedMilliseconds = 1500

export class LowPriorityScheduler {
  #claimedUntil = 0
  #followedUntil = 0
  readonly #inWork = new Set<() => void>()
  readonly #waiting = new Set<() => void>()

  /** Registers a normal-priority request. @returns a function to call when it is done */
  claim(): () => void {
    this.#claimedUntil = performance.now() + quietMilliseconds
    const leave = () => {
      clearTimeout(timer)
      this.#inWork.delete(leave)
      // Deferred, so that the response is sent and new requests are registered first.
      if (this.#inWork.size === 0 && this.#waiting.size > 0) setImmediate(this.#goOn)
    }
    const timer = setTimeout(leave, patienceMilliseconds)
    this.#inWork.add(leave)
    return leave
  }

  readonly #goOn = (): void => {
    if (this.#inWork.size === 0) for (const go of this.#waiting) go()
  }

  /**
   * Wraps work to run at low priority.
   * @param restPerWork ratio of sleep time to work time
   * @param work called one at a time; it must pass `pause` to its transactions
   */
  giveWay<Asked, T>(restPerWork: number, work: (asked: Asked, pause: Pause) => Promise<T>): (asked: Asked) => Promise<T> {
    let [restsUntil, worked, ended] = [0, 0, 0]
    const rest = () => Math.min(restsUntil, this.#claimedUntil) - performance.now()
    return async (asked) => {
      for (let left = rest(); left > 0; left = rest()) await new Promise((resolve) => setTimeout(resolve, left))
      const began = performance.now()
      // Idle time counts as sleep.
      worked = Math.max(0, worked - (began - ended) / restPerWork)
      const { pause, waited } = this.#pauses()
      try {
        await pause()
        return await work(asked, pause)
      } finally {
        ended = performance.now()
        this.#followedUntil = ended + followedMilliseconds
        worked += ended - began - waited()
        if (worked >= stretchMilliseconds) [restsUntil, worked] = [ended + Math.min(mostRestMilliseconds, worked * restPerWork), 0]
      }
    }
  }

  /** The pause function for one projection transaction; undefined unless low-priority work ran recently. */
  following(): Pause | undefined {
    return performance.now() < this.#followedUntil ? this.#pauses().pause : undefined
  }

  /** A pause function for work that starts now, and the milliseconds spent paused so far. */
  #pauses(): { pause: Pause; waited: () => number } {
    const began = performance.now()
    let waited = 0
    // Statements that were sent together pause together.
    let pausing: Promise<void> | undefined
    const pause = () => {
      const now = performance.now()
      const left = began + patienceMilliseconds - now
      if (this.#inWork.size === 0 || left <= 0) return undefined
      return (pausing ??= new Promise((resolve) => {
        const go = () => {
          clearTimeout(timer)
          this.#waiting.delete(go)
          waited += performance.now() - now
          pausing = undefined
          resolve()
        }
        const timer = setTimeout(go, left)
        this.#waiting.add(go)
      }))
    }
    return { pause, waited: () => waited }
  }
}
