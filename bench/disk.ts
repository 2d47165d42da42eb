/**
 * Detects disk stalls: periods in which I/O requests are pending and none completes. No commit can finish during a stall, so this shows
 * whether the disk caused a slow second. Reads /proc/diskstats, and detects nothing on other systems.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'

const everyMilliseconds = 20
const file = '/proc/diskstats'

export class DiskWatch {
  readonly #device: string
  readonly #still: { from: number; to: number }[] = []
  readonly #timer: NodeJS.Timeout | undefined
  #before: { at: number; done: number; underWay: number } | undefined

  /** @param folder its disk is monitored until `stop` is called */
  constructor(folder: string) {
    const { dev } = statSync(folder)
    // The kernel's device number has twelve bits of the major number above eight bits of the minor number.
    this.#device = `${Math.floor(dev / 256) % 4096}:${dev % 256}`
    if (existsSync(file)) this.#timer = setInterval(() => this.#look(), everyMilliseconds)
  }

  stop(): void {
    clearInterval(this.#timer)
  }

  /** Returns the stall time in milliseconds between two moments (ms since 1970). */
  stillIn(from: number, to: number): number {
    return this.#still.reduce((sum, still) => sum + Math.max(0, Math.min(to, still.to) - Math.max(from, still.from)), 0)
  }

  #look(): void {
    const line = readFileSync(file, 'utf8')
      .split('\n')
      .map((text) => text.trim().split(/\s+/))
      .find(([major, minor]) => `${major}:${minor}` === this.#device)
    if (line === undefined) return
    const [reads, writes, underWay, flushes] = [3, 7, 11, 18].map((place) => Number(line[place] ?? 0))
    const now = { at: Date.now(), done: (reads ?? 0) + (writes ?? 0) + (flushes ?? 0), underWay: underWay ?? 0 }
    const { at, done, underWay: waiting } = this.#before ?? now
    if (now.done === done && now.underWay > 0 && waiting > 0) this.#still.push({ from: at, to: now.at })
    this.#before = now
  }
}
