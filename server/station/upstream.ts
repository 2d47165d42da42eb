/** The line to the platform: what browsers ask is passed on, and the node asks in the name of a clerk. It leads to this one server and nowhere else. */
import { type ClientRequest, type IncomingHttpHeaders, type IncomingMessage, request as overHttp } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { request as overHttps } from 'node:https'
import { text } from 'node:stream/consumers'
import { pipeline } from 'node:stream'
import { nodeCookie } from '#contract/node'
import { type Operation, placeOf } from '#contract/operation'

/** Cookie, device, post and language of a clerk, as their browser sent them. */
export type Session = Record<string, string>

export interface Answer {
  status: number
  body: unknown
}

interface Asked {
  params: Record<string, string>
  query?: Record<string, string>
  /** JSON, or as a string the bytes themselves. */
  body?: object | string
  /** Milliseconds of silence after which the platform counts as away. */
  patience?: number
}

const connectMilliseconds = 8000
/** Longer than a stream or the slowest answer is silent. */
const silentMilliseconds = 120_000

/** Headers of one connection, and those by which a proxy says for whom it asks: nobody chooses their address through a node. */
const notPassed =
  /^(:.*|host|connection|keep-alive|upgrade|http2-settings|transfer-encoding|te|trailer|expect|proxy-.*|forwarded|x-forwarded-.*)$/
const passed = (headers: IncomingHttpHeaders) => Object.fromEntries(Object.entries(headers).filter(([name]) => !notPassed.test(name)))

const away =
  '连不上平台。打开过“窗口”的电脑照常收件、叫号；第一次打开和登录要等网络恢复。\n' +
  'The platform is not reached. Computers that have opened the counter go on working; a first visit and signing in need the line.\n'

export class Line {
  readonly #platform: URL
  /** Why the platform did not answer when it was last asked; undefined: it did. */
  trouble: string | undefined = 'not asked yet'
  /** Milliseconds by which its clock was ahead of this computer's at the last answer, rounded up to its second; undefined before the first. */
  aheadMs: number | undefined

  constructor(platform: URL) {
    this.#platform = platform
  }

  get isUp(): boolean {
    return this.trouble === undefined
  }

  #open(method: string, path: string, headers: IncomingHttpHeaders, patience = silentMilliseconds): ClientRequest {
    const asking = (this.#platform.protocol === 'https:' ? overHttps : overHttp)(this.#platform, {
      method,
      path,
      headers,
      timeout: patience,
    })
    const giveUp = () => asking.destroy(new Error('no answer'))
    const connecting = setTimeout(() => asking.socket?.connecting === true && giveUp(), connectMilliseconds)
    return asking.on('timeout', giveUp).on('close', () => clearTimeout(connecting))
  }

  /** @returns undefined when the platform was not reached, or asks to come back later */
  async ask(operation: Operation, session: Session, { params, query, body, patience }: Asked): Promise<Answer | undefined> {
    const place = placeOf(operation).replaceAll(/:(\w+)/g, (_, name: string) => params[name] ?? '')
    const path = query === undefined ? place : `${place}?${new URLSearchParams(query).toString()}`
    const type = body === undefined ? {} : { 'content-type': typeof body === 'string' ? 'application/octet-stream' : 'application/json' }
    try {
      const answer = await new Promise<IncomingMessage>((done, fail) => {
        const asking = this.#open(operation.method, path, { ...session, ...type }, patience)
        asking.on('response', done).on('error', fail)
        asking.end(typeof body === 'object' ? JSON.stringify(body) : body)
      })
      const { statusCode: status = 500, headers } = answer
      const said = { status, body: JSON.parse(await text(answer)) as unknown }
      if (headers.date !== undefined) this.aheadMs = Date.parse(headers.date) + 1000 - Date.now()
      this.trouble = undefined
      return status >= 500 || status === 429 || status === 408 ? undefined : said
    } catch (error) {
      this.trouble = error instanceof SyntaxError ? 'no platform answers there' : ((error as NodeJS.ErrnoException).code ?? 'no answer')
      return undefined
    }
  }

  /** Where the platform is not reached a call gets no answer at all, which is what pages know as having no network. */
  pass(request: Http2ServerRequest, response: Http2ServerResponse): void {
    const { method, url, headers } = request
    const { origin } = this.#platform
    const asking = this.#open(method, url, { ...passed(headers), ...(headers.origin !== undefined && { origin }) })
    asking.on('response', (answer) => {
      const mark = `${nodeCookie}=${encodeURIComponent(origin)}; Path=/; Secure; SameSite=Strict; Max-Age=${400 * 86_400}`
      const isPage = answer.headers['content-type']?.startsWith('text/html') === true
      response.writeHead(answer.statusCode ?? 502, { ...passed(answer.headers), ...(isPage && { 'set-cookie': mark }) })
      pipeline(answer, response, () => {})
    })
    asking.on('error', (error) => {
      if (response.headersSent || url.startsWith('/api/')) response.destroy(error)
      else response.writeHead(503, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }).end(away)
    })
    response.on('close', () => asking.destroy())
    // A body of no stated length could be read as a second request. No browser sends one.
    if (headers['content-length'] === undefined) asking.end()
    else request.pipe(asking)
  }
}
