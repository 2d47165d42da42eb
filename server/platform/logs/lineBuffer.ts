/** Collects log lines for one destination. No request waits for it: lines that do not fit or cannot be written are dropped and counted. */
import { type LogLine, syslogBatchLines } from './syslog.ts'

/** About 20 MB. */
const maxLines = 50_000
const flushMilliseconds = 2000

export class LineBuffer {
  /** Since the process started. */
  droppedLines = 0
  /** False while the latest batch has failed. */
  isWorking = true
  readonly #write: (lines: readonly LogLine[]) => Promise<void>
  readonly #onOutage: (error: unknown) => void
  readonly #retries: boolean
  readonly #lines: LogLine[] = []
  #timer: NodeJS.Timeout | undefined
  #written: Promise<void> = Promise.resolve()

  /**
   * @param onOutage called for the first of consecutive failures
   * @param options with `retries`, lines are written in small batches, and those of a failed batch wait for the next flush
   */
  constructor(write: (lines: readonly LogLine[]) => Promise<void>, onOutage: (error: unknown) => void, { retries = false } = {}) {
    this.#write = write
    this.#onOutage = onOutage
    this.#retries = retries
  }

  add(line: LogLine): void {
    if (this.#lines.length < maxLines) this.#lines.push(line)
    else this.droppedLines++
    this.#scheduleFlush()
  }

  /** Resolves when every line added so far is written, or a batch has failed. Never rejects. */
  flush(): Promise<void> {
    this.#written = this.#written.then(() => this.#writeQueued())
    return this.#written
  }

  #scheduleFlush(): void {
    this.#timer ??= setTimeout(() => void this.flush(), flushMilliseconds).unref()
  }

  async #writeQueued(): Promise<void> {
    clearTimeout(this.#timer)
    this.#timer = undefined
    for (let left = this.#lines.length; left > 0;) {
      const batch = this.#lines.slice(0, this.#retries ? Math.min(left, syslogBatchLines) : left)
      try {
        await this.#write(batch)
        this.isWorking = true
      } catch (error) {
        if (this.isWorking) this.#onOutage(error)
        this.isWorking = false
        if (this.#retries) return this.#scheduleFlush()
        this.droppedLines += batch.length
      }
      this.#lines.splice(0, batch.length)
      left -= batch.length
    }
  }
}
