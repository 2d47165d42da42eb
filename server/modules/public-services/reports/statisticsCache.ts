/** Keeps the monthly statistics of a large prefecture or province for a minute, because counting 137,000 reports takes about a second. */
import type { countReports } from '#contract/public-services/dispatch'
import type { ReturnsOf } from '#contract/operation'

export type ReportStatistics = ReturnsOf<typeof countReports>

/** Each process has its own cache, so two processes can give figures that differ by this much time. */
const maxAgeMilliseconds = 60_000
/** Fewer reports are counted in under 100 ms, so their figures are always current. */
const minReports = 10_000

export class StatisticsCache {
  readonly #entries = new Map<string, { countedAt: number; statistics: ReportStatistics }>()

  /** Returns the statistics that were counted for `key` less than a minute before `now`, or else calls `count`. */
  async get(key: string, now: Date, count: () => Promise<ReportStatistics>): Promise<ReportStatistics> {
    for (const [each, { countedAt }] of this.#entries)
      if (Math.abs(now.getTime() - countedAt) >= maxAgeMilliseconds) this.#entries.delete(each)
    const cached = this.#entries.get(key)
    if (cached !== undefined) return cached.statistics
    const statistics = await count()
    if (statistics.all.counts.received >= minReports) this.#entries.set(key, { countedAt: now.getTime(), statistics })
    return statistics
  }
}
