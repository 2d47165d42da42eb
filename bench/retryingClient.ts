/** An HTTP client that retries a request with the same ids until it gets a final response. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Journal } from './journal.ts'

export interface Credentials {
  token: string
  device: string
}

export interface ClientResponse {
  status: number
  code: string | undefined
  body: Record<string, unknown>
}

export class RetryingClient {
  readonly #journal: Journal
  readonly #base: string
  readonly #stopping: AbortSignal

  /** @param origin such as `http://127.0.0.1:8080` */
  constructor(journal: Journal, origin: string, stopping: AbortSignal) {
    this.#journal = journal
    this.#base = `${origin}/api`
    this.#stopping = stopping
  }

  /**
   * Sends the request, and retries after a network error, 429 or 5xx.
   * @param body JSON, or a file's bytes
   * @returns undefined if the test ends first; the outcome is then unknown
   */
  async ask(person: Credentials, method: 'GET' | 'PUT', path: string, body?: unknown): Promise<ClientResponse | undefined> {
    for (let attempt = 0; !this.#stopping.aborted; attempt += 1) {
      if (attempt > 0) this.#journal.retries += 1
      const response = await this.#once(person, method, path, body)
      if (response !== undefined && response.status < 500 && response.status !== 429) {
        if (response.status < 300) this.#journal.acknowledge()
        return response
      }
      if (response?.status === 503) this.#journal.unavailable += 1
      // 503 is expected while a service is down. Any other 5xx is a bug, whichever process was killed.
      if (response !== undefined && response.status !== 503 && response.status !== 429)
        this.#journal.wrong.push(`${method} ${path}: ${response.status} ${response.code ?? ''}`)
      await pause(Math.min(1000, 50 * 2 ** attempt) * (0.5 + Math.random()))
    }
    return undefined
  }

  async #once({ token, device }: Credentials, method: string, path: string, body: unknown): Promise<ClientResponse | undefined> {
    const isFile = Buffer.isBuffer(body)
    try {
      const response = await fetch(`${this.#base}${path}`, {
        method,
        headers: {
          cookie: `yigongli=${token}`,
          'x-device-id': device,
          ...(body === undefined ? {} : { 'content-type': isFile ? 'application/octet-stream' : 'application/json' }),
        },
        ...(body === undefined ? {} : { body: isFile ? new Uint8Array(body) : JSON.stringify(body) }),
        signal: AbortSignal.timeout(40_000),
      })
      const json = (await response.json()) as Record<string, unknown>
      return { status: response.status, code: typeof json['code'] === 'string' ? json['code'] : undefined, body: json }
    } catch {
      // Connection refused, reset or timed out: the request may or may not have taken effect.
      return undefined
    }
  }
}
