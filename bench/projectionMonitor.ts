/** Waits for projections to catch up, and records their lag. */
import { setTimeout as pause } from 'node:timers/promises'
import { projectionLag, openPool } from '#platform'

export class ProjectionMonitor {
  readonly #pool
  readonly #names: readonly string[]
  /** Lag of the slowest projection at the start of each `settle` call, in seconds. */
  readonly behind: number[] = []

  constructor(url: string, names: readonly string[]) {
    this.#pool = openPool(url, 'owner', 4, 60_000)
    this.#names = names
  }

  /** Returns the lag of the slowest projection, in seconds. */
  async lag(): Promise<number> {
    return Math.max(0, ...(await Promise.all(this.#names.map((name) => projectionLag(this.#pool, name)))))
  }

  /** Resolves when every projection has processed all events. */
  async settle(): Promise<void> {
    for (let first = true; ; first = false) {
      const worst = await this.lag()
      if (first) this.behind.push(worst)
      if (worst === 0) return
      await pause(50)
    }
  }

  close(): Promise<void> {
    return this.#pool.end()
  }
}
