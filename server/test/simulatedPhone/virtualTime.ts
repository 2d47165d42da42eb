/** Time that passes only when the test says so, for the simulated phone's timers and for the server's clock. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { setClock } from '#platform/clock'

export class VirtualTime {
  /** The true time, in epoch milliseconds. */
  now = Date.now()
  readonly #timers = new Map<number, { at: number; run: () => void }>()
  readonly #work = new Set<Promise<unknown>>()
  #lastId = 0

  setTimeout = (run: () => void, milliseconds = 0): number => {
    this.#lastId += 1
    this.#timers.set(this.#lastId, { at: this.now + milliseconds, run })
    return this.#lastId
  }

  clearTimeout = (id: number): void => void this.#timers.delete(id)

  sleep = (milliseconds: number): Promise<void> => new Promise((resolve) => void this.setTimeout(resolve, milliseconds))

  /** Runs real work, such as a request to the server, while time stands still. */
  instantly<T>(work: () => Promise<T>): Promise<T> {
    setClock(new Date(this.now))
    const running = work()
    this.#work.add(running)
    return running.finally(() => this.#work.delete(running))
  }

  /**
   * Runs the timers in order.
   * @returns whether `isDone` became true before the time was up
   */
  async pass(milliseconds: number, isDone = (): boolean => false): Promise<boolean> {
    const end = this.now + milliseconds
    for (;;) {
      await this.#settle()
      if (isDone()) return true
      const [id, timer] = [...this.#timers].sort(([, a], [, b]) => a.at - b.at)[0] ?? []
      this.now = Math.min(end, timer?.at ?? end)
      if (id === undefined || timer === undefined || timer.at > end) return false
      this.#timers.delete(id)
      timer.run()
    }
  }

  /** Lets time pass until the promise settles. @throws Error if that takes longer */
  async waitFor<T>(promise: Promise<T>, milliseconds: number): Promise<T> {
    let isSettled = false
    void Promise.allSettled([promise]).then(() => (isSettled = true))
    if (!(await this.pass(milliseconds, () => isSettled))) throw new Error(`no result after ${milliseconds} ms`)
    return promise
  }

  /** Streams and blobs need a few turns of the event loop. */
  async #settle(): Promise<void> {
    for (let quietTurns = 0; quietTurns < 4; quietTurns += 1) {
      if (this.#work.size > 0) quietTurns = 0
      await Promise.allSettled(this.#work)
      await nextTurn()
    }
  }
}
