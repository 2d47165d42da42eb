/**
 * Detects disk stalls: periods in which I/O requests are pending and none completes. No commit can finish during a stall, so this shows
 * whether the disk caused a slow second. Reads /proc/diskstats, and detects nothing on other systems.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'

const pollIntervalMs = 20
const diskStatsFile = '/proc/diskstats'

export class DiskStallMonitor {
  readonly #device: string
  readonly #still: { from: number; to: number }[] = []
  readonly #timer: NodeJS.Timeout | undefined
  #before: { at: number; done: number; underWay: number } | undefined

  /** @param folder its disk is monitored until `stop` is called */
  constructor(folder: string) {
    const { dev } = statSync(folder)
    // The kernel's device number has twelve bits of the major number above eight bits of the minor number.
    this.#device = `${Math.floor(dev / 256) % 4096}:${dev % 256}`
    if (existsSync(diskStatsFile)) this.#timer = setInterval(() => this.#look(), pollIntervalMs)
  }

  stop(): void {
    clearInterval(this.#timer)
  }

  /** Returns the stall time in milliseconds between two moments (ms since 1970). */
  stillIn(from: number, to: number): number {
    return this.#still.reduce((sum, stall) => sum + Math.max(0, Math.min(to, stall.to) - Math.max(from, stall.from)), 0)
  }

  #look(): void {
    const line = readFileSync(diskStatsFile, 'utf8')
      .split('\n')
      .map((text) => text.trim().split(/\s+/))
      .find(([major, minor]) => `${major}:${minor}` === this.#device)
    if (line === undefined) return
    const [reads, writes, underWay, flushes] = [3, 7, 11, 18].map((column) => Number(line[column] ?? 0))
    const now = { at: Date.now(), done: (reads ?? 0) + (writes ?? 0) + (flushes ?? 0), underWay: underWay ?? 0 }
    const { at, done, underWay: waiting } = this.#before ?? now
    if (now.done === done && now.underWay > 0 && waiting > 0) this.#still.push({ from: at, to: now.at })
    this.#before = now
  }
}
