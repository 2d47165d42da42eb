/** The log of HTTP requests: daily files, and a copy to syslog if configured (docs/operations/logs.md). */
import type { Logger } from 'pino'
import type { SyslogSettings } from '../runtime/config.ts'
import { toShanghaiTime } from '../runtime/shanghaiTime.ts'
import { accessLogDays, DailyFiles } from './dailyFiles.ts'
import { LineBuffer } from './lineBuffer.ts'
import { type LogLine, sendToSyslog } from './syslog.ts'

interface AccessEntry {
  method: string
  /** The route's pattern, such as `/feeds/:token.ics`; never the requested path. */
  route: string
  status: number
  milliseconds: number
  address: string | undefined
  accountId: string | undefined
}

interface AccessLogStatus {
  retentionDays: number
  oldestDay: string | null
  isWriting: boolean
  droppedLines: number
  /** `isConnected` is false while the latest batch has failed. UDP cannot confirm delivery. */
  syslog: { protocol: SyslogSettings['protocol']; isConnected: boolean; droppedLines: number } | null
}

export class AccessLog {
  readonly #files: DailyFiles
  readonly #disk: LineBuffer
  readonly #syslog: { protocol: SyslogSettings['protocol']; buffer: LineBuffer } | undefined

  constructor(folder: string, syslog: SyslogSettings | undefined, log: Logger) {
    this.#files = new DailyFiles(folder)
    this.#disk = new LineBuffer(
      (lines) => this.#append(lines),
      (error) => log.warn({ error }, 'the access log cannot be written; check the space and permissions of DATA_DIR/logs'),
    )
    this.#syslog = syslog && {
      protocol: syslog.protocol,
      buffer: new LineBuffer(
        (lines) => sendToSyslog(syslog, lines),
        (error) => log.warn({ error }, 'the access log cannot be sent; check SYSLOG_URL'),
        { retries: true },
      ),
    }
  }

  async #append(lines: readonly LogLine[]): Promise<void> {
    for (const [day, ofDay] of Map.groupBy(lines, ({ time }) => time.slice(0, 10))) {
      const texts = ofDay.map(({ text }) => text)
      await this.#files.append(day, texts)
    }
  }

  /** Adds the time in Asia/Shanghai and queues the line. */
  add(entry: AccessEntry): void {
    const time = toShanghaiTime(new Date())
    const line = { time, text: JSON.stringify({ time, ...entry }) }
    this.#disk.add(line)
    this.#syslog?.buffer.add(line)
  }

  /** Writes the queued lines. Never rejects. */
  async flush(): Promise<void> {
    await Promise.all([this.#disk.flush(), this.#syslog?.buffer.flush()])
  }

  /** The state in this process, as of its latest batch. */
  async status(): Promise<AccessLogStatus> {
    const syslog = this.#syslog
    return {
      retentionDays: accessLogDays,
      oldestDay: (await this.#files.list())[0]?.day ?? null,
      isWriting: this.#disk.isWorking,
      droppedLines: this.#disk.droppedLines,
      syslog:
        syslog === undefined
          ? null
          : { protocol: syslog.protocol, isConnected: syslog.buffer.isWorking, droppedLines: syslog.buffer.droppedLines },
    }
  }
}
