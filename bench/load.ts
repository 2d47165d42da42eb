/** Controls the load generator process: send it the rows once, then request runs. */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'

/** Values for the placeholders `{0}`, `{1}` … of a request template, one row per caller. */
export type TemplateRows = string[][]

export interface LoadOptions {
  port: number
  /** Default: 127.0.0.1. */
  host?: string
  /** The raw HTTP request. `{0}` … are filled from the row. `{r}` is the round, which increases after each pass through all rows. */
  template: string
  connections: number
  seconds: number
  /** First position in the rows. */
  from: number
  /** Round at position 0. */
  round: number
  /** A fixed request rate. If absent, each connection sends as soon as it has a response. */
  perSecond?: number
  /** With `perSecond`: each request's send time in ms from the start. If absent, requests are evenly spaced. */
  moments?: number[]
}

export interface LoadResult {
  /** Position after the last request. */
  next: number
  /** Number of 2xx responses. */
  ok: number
  /** Number of responses that reported a duplicate request. */
  repeated: number
  /** Start time, in ms since 1970. */
  began: number
  seconds: number
  perSecond: number
  slowestSecond: number
  /** Number of responses in each complete second. */
  eachSecond: number[]
  p50: number
  p95: number
  p99: number
  worst: number
  statuses: Record<string, number>
  /** The first three responses that were not 2xx. */
  strange: string[]
}

/** Length of the value of each placeholder that may occur in a body, needed for `content-length`. See `callers.ts` for the columns. */
const placeholderLengths: Record<string, number> = { '{0}': 36, '{1}': 12, '{2}': 36, '{5}': 12, '{7}': 18, '{8}': 12, '{r}': 3 }

/** Builds a raw HTTP/1.1 request. */
export function buildRequest(method: string, path: string, headers: Record<string, string> = {}, body?: unknown): string {
  const text = body === undefined ? '' : JSON.stringify(body)
  const length = Buffer.byteLength(text.replaceAll(/\{\w\}/g, (placeholder) => '0'.repeat(placeholderLengths[placeholder] ?? 0)))
  const all = {
    host: 'localhost',
    ...headers,
    ...(body === undefined ? {} : { 'content-type': 'application/json', 'content-length': String(length) }),
  }
  return `${method} ${path} HTTP/1.1\r\n${Object.entries(all)
    .map(([name, value]) => `${name}: ${value}\r\n`)
    .join('')}\r\n${text}`
}

export class LoadGenerator {
  readonly #child: ChildProcess = fork(fileURLToPath(new URL('generator.ts', import.meta.url)), { serialization: 'advanced' })

  get pid(): number {
    return this.#child.pid ?? 0
  }

  async give(rows: TemplateRows): Promise<void> {
    await this.#ask({ rows })
  }

  async run(load: LoadOptions): Promise<LoadResult> {
    return (await this.#ask({ load })).measured as LoadResult
  }

  stop(): void {
    this.#child.disconnect()
  }

  #ask(message: object): Promise<{ measured?: LoadResult }> {
    return new Promise((resolve, reject) => {
      this.#child.once('message', (answer) => {
        this.#child.off('exit', onExit)
        resolve(answer as { measured?: LoadResult })
      })
      const onExit = () => reject(new Error('the load generator ended'))
      this.#child.once('exit', onExit)
      this.#child.send(message)
    })
  }
}
