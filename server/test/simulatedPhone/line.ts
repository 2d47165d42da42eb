/** A simulated network between a phone and the real server. */
import type { App } from '#platform'
import type { VirtualTime } from './virtualTime.ts'

/** What happens to one request. */
export const faults = ['refused', 'hang', 'lostReply', 'resetAfter', 'stalledBody', 'htmlPage', 'jsonPage', 'forbiddenPage'] as const
export type Fault = (typeof faults)[number]

const latencyMilliseconds = 100
/** Gateways have wrong clocks too. */
const gatewayHeaders = { date: 'Sat, 01 Jan 2000 00:00:00 GMT', 'cache-control': 'no-store' }

const gatewayPages: Partial<Record<Fault, () => Response>> = {
  htmlPage: () => new Response('<h1>上网认证</h1>', { headers: gatewayHeaders }),
  jsonPage: () => Response.json({ code: 0, msg: '请先认证' }, { headers: gatewayHeaders }),
  forbiddenPage: () => Response.json({ code: 403, message: '访问被拦截' }, { status: 403, headers: gatewayHeaders }),
}

export class Line {
  /** Decides each request's fate. */
  faultOf: (url: string) => Fault | undefined = () => undefined
  /** The speed of uploads. The phone learns nothing of their progress, as when the system has buffered them. */
  bytesPerSecond = Infinity
  /** The browser's HTTP cache, by URL. */
  readonly cache = new Map<string, Response>()
  readonly #http: App['http']
  readonly #time: VirtualTime
  readonly #cookie: string

  constructor(http: App['http'], time: VirtualTime, cookie: string) {
    this.#http = http
    this.#time = time
    this.#cookie = cookie
  }

  fetch = async (url: string, { method = 'GET', headers, body, signal }: RequestInit): Promise<Response> => {
    const cached = this.cache.get(url)
    if (cached !== undefined) return cached.clone()
    const aborted = new Promise<never>((_resolve, reject) => signal?.addEventListener('abort', () => reject(signal.reason)))
    aborted.catch(() => {})
    const fault = this.faultOf(url)
    const payload = Buffer.from(await this.#time.instantly(() => new Response(body).arrayBuffer()))
    await Promise.race([aborted, this.#time.sleep(latencyMilliseconds + (1000 * payload.length) / this.bytesPerSecond)])
    if (fault === 'refused') throw new TypeError('Failed to fetch')
    if (fault === 'hang') return aborted
    const page = fault && gatewayPages[fault]
    if (page !== undefined) return page()
    const sent = { method: method as 'GET', url, headers: { ...(headers as object), cookie: this.#cookie } }
    const reply = await this.#time.instantly(() => this.#http.inject(payload.length === 0 ? sent : { ...sent, payload }))
    // The server's clock runs on while it works, which takes seconds on a busy machine.
    if (reply.headers.date !== undefined) reply.headers.date = new Date(this.#time.now).toUTCString()
    await Promise.race([aborted, this.#time.sleep(latencyMilliseconds)])
    if (fault === 'lostReply') return aborted
    if (fault === 'resetAfter') throw new TypeError('Failed to fetch')
    const content = fault === 'stalledBody' ? new ReadableStream({ pull: () => aborted }) : new Uint8Array(reply.rawPayload)
    return new Response(content, { status: reply.statusCode, headers: reply.headers as Record<string, string> })
  }
}
