/**
 * The node's connection to the platform. It proxies browser requests and makes calls with a clerk's session. It never contacts another
 * server.
 */
import { type ClientRequest, type IncomingHttpHeaders, type IncomingMessage, request as overHttp } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { request as overHttps } from 'node:https'
import { text } from 'node:stream/consumers'
import { pipeline } from 'node:stream'
import { nodeCookie } from '#contract/node'
import { apiHeader, type Operation, placeOf } from '#contract/operation'

/** Cookie, device, post and language of a clerk, as their browser sent them. */
export type Session = Record<string, string>

export interface UpstreamResponse {
  status: number
  body: unknown
}

interface UpstreamRequest {
  params: Record<string, string>
  query?: Record<string, string>
  /** An object is sent as JSON, a string as raw bytes. */
  body?: object | string
  /** Idle timeout in milliseconds, after which the platform counts as unreachable. */
  patience?: number
}

const connectMilliseconds = 8000
/** The default idle timeout. Longer than any pause in a stream or a slow response. */
const idleTimeoutMs = 120_000

/** Hop-by-hop headers, and forwarding headers that would let a client fake its address. */
const strippedHeaders =
  /^(:.*|host|connection|keep-alive|upgrade|http2-settings|transfer-encoding|te|trailer|expect|proxy-.*|forwarded|x-forwarded-.*)$/
const forwardableHeaders = (headers: IncomingHttpHeaders) =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !strippedHeaders.test(name)))

const offlineMessage =
  '无法连接平台。已打开过窗口页面的电脑可继续收件、叫号；首次访问和登录须等待网络恢复。\n' +
  'The platform is not reached. Computers that have opened the counter go on working; a first visit and signing in need the line.\n'

export class Upstream {
  readonly #platform: URL
  /** Why the last call failed, or undefined if the platform responded. */
  trouble: string | undefined = 'not checked yet'
  /**
   * How far the platform's clock was ahead at the last response, in milliseconds (its time is rounded up to the second). Undefined before
   * the first response.
   */
  aheadMs: number | undefined

  constructor(platform: URL) {
    this.#platform = platform
  }

  get isUp(): boolean {
    return this.trouble === undefined
  }

  #open(method: string, path: string, headers: IncomingHttpHeaders, patience = idleTimeoutMs): ClientRequest {
    const outgoing = (this.#platform.protocol === 'https:' ? overHttps : overHttp)(this.#platform, {
      method,
      path,
      headers,
      timeout: patience,
    })
    const giveUp = () => outgoing.destroy(new Error('no answer'))
    const connecting = setTimeout(() => outgoing.socket?.connecting === true && giveUp(), connectMilliseconds)
    return outgoing.on('timeout', giveUp).on('close', () => clearTimeout(connecting))
  }

  /** Calls an operation. @returns undefined if the platform is unreachable or responds with 408, 429 or 5xx */
  async ask(
    operation: Operation,
    session: Session,
    { params, query, body, patience }: UpstreamRequest,
  ): Promise<UpstreamResponse | undefined> {
    const pathname = placeOf(operation).replaceAll(/:(\w+)/g, (_, name: string) => params[name] ?? '')
    const path = query === undefined ? pathname : `${pathname}?${new URLSearchParams(query).toString()}`
    const type = body === undefined ? {} : { 'content-type': typeof body === 'string' ? 'application/octet-stream' : 'application/json' }
    try {
      const incoming = await new Promise<IncomingMessage>((done, fail) => {
        const outgoing = this.#open(operation.method, path, { ...session, ...type }, patience)
        outgoing.on('response', done).on('error', fail)
        outgoing.end(typeof body === 'object' ? JSON.stringify(body) : body)
      })
      const { statusCode: status = 500, headers } = incoming
      const result = { status, body: JSON.parse(await text(incoming)) as unknown }
      if (headers[apiHeader] === undefined) throw new SyntaxError('a gateway has answered')
      if (headers.date !== undefined) this.aheadMs = Date.parse(headers.date) + 1000 - Date.now()
      this.trouble = undefined
      return status >= 500 || status === 429 || status === 408 ? undefined : result
    } catch (error) {
      this.trouble =
        error instanceof SyntaxError ? 'the response is not from the platform' : ((error as NodeJS.ErrnoException).code ?? 'no answer')
      return undefined
    }
  }

  /** Proxies a request. If the platform is unreachable, an API request is dropped without a response, which the pages treat as offline. */
  pass(request: Http2ServerRequest, response: Http2ServerResponse): void {
    const { method, url, headers } = request
    const { origin } = this.#platform
    const outgoing = this.#open(method, url, { ...forwardableHeaders(headers), ...(headers.origin !== undefined && { origin }) })
    outgoing.on('response', (incoming) => {
      const cookie = `${nodeCookie}=${encodeURIComponent(origin)}; Path=/; Secure; SameSite=Strict; Max-Age=${400 * 86_400}`
      const isPage = incoming.headers['content-type']?.startsWith('text/html') === true
      response.writeHead(incoming.statusCode ?? 502, { ...forwardableHeaders(incoming.headers), ...(isPage && { 'set-cookie': cookie }) })
      pipeline(incoming, response, () => {})
    })
    outgoing.on('error', (error) => {
      if (response.headersSent || url.startsWith('/api/')) response.destroy(error)
      else response.writeHead(503, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }).end(offlineMessage)
    })
    response.on('close', () => outgoing.destroy())
    // Drop a body without Content-Length, which could smuggle a second request. Browsers never send one.
    if (headers['content-length'] === undefined) outgoing.end()
    else request.pipe(outgoing)
  }
}
