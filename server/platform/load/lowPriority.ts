/**
 * Turns share connections, not the processor. Work that gives way goes on in the gaps between the requests of others, statement by statement, and
 * rests while they keep coming. The projections that follow it go in the gaps too: they cost more than the work itself (ADR 0044).
 */
import type { Pause } from '../db/context.ts'

/** Others count as gone when none has come for so long. */
const quietMilliseconds = 100
/** Calls follow each other for so long before they rest, so that the projections follow them together. */
const stretchMilliseconds = 100
const mostRestMilliseconds = 2000
/** Work pauses only so long after it began, since an open transaction holds back every projection; and no request is waited for longer. */
const patienceMilliseconds = 300
/** Projections have read what happened by then. */
const followedMilliseconds = 1500

export class LowPriorityScheduler {
  #claimedUntil = 0
  #followedUntil = 0
  readonly #inWork = new Set<() => void>()
  readonly #waiting = new Set<() => void>()

  /** Somebody has come who goes first. @returns says that they are done */
  claim(): () => void {
    this.#claimedUntil = performance.now() + quietMilliseconds
    const leave = () => {
      clearTimeout(timer)
      this.#inWork.delete(leave)
      // Their answer leaves first, and what has come meanwhile is seen.
      if (this.#inWork.size === 0 && this.#waiting.size > 0) setImmediate(this.#goOn)
    }
    const timer = setTimeout(leave, patienceMilliseconds)
    this.#inWork.add(leave)
    return leave
  }

  readonly #goOn = (): void => {
    if (this.#inWork.size === 0) for (const go of this.#waiting) go()
  }

  /** @param restPerWork it rests so many times as long as it has worked @param work called one at a time; it hands the pause to its transactions */
  giveWay<Asked, T>(restPerWork: number, work: (asked: Asked, pause: Pause) => Promise<T>): (asked: Asked) => Promise<T> {
    let [restsUntil, worked, ended] = [0, 0, 0]
    const rest = () => Math.min(restsUntil, this.#claimedUntil) - performance.now()
    return async (asked) => {
      for (let left = rest(); left > 0; left = rest()) await new Promise((resolve) => setTimeout(resolve, left))
      const began = performance.now()
      // The time in which nobody asked was rest too.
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

  /** For one transaction of a projection; undefined unless work that gives way was done a moment ago. */
  following(): Pause | undefined {
    return performance.now() < this.#followedUntil ? this.#pauses().pause : undefined
  }

  /** The pause of work that begins now, and the milliseconds it has taken so far. */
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
