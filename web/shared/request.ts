/**
 * Sends the HTTP requests of all pages. A request ends when nothing has moved for a while, however long a slow transfer takes in all, and
 * a response counts only if the platform made it. Design: docs/adr/0013.
 */
import { nodeHeader } from '#contract/node'
import { apiHeader } from '#contract/operation'

/** A fresh response's `Date` header, and the device times at which the request was sent (`asked`) and the response arrived (`answered`). */
export interface ResponseTiming {
  date: string | null
  asked: number
  answered: number
}

type TimingListener = (timing: ResponseTiming | undefined) => void

const timingListeners = new Set<TimingListener>()

/** Calls `listener` after a request with its timing, or with undefined if the server was unreachable. Cached responses are left out. */
export function onResponseTiming(listener: TimingListener): void {
  timingListeners.add(listener)
}

const emitTiming: TimingListener = (timing) => {
  for (const listener of timingListeners) listener(timing)
}

/** How long a request may make no progress, in milliseconds. */
export const idleTimeouts = {
  /** For requests that are retried without the user. */
  background: 15_000,
  default: 30_000,
  /** For operations that are marked `slow`, and for documents that the server creates on request. */
  slow: 120_000,
} as const

/** The server's own limit for receiving a request. */
const maxIdleMilliseconds = 600_000

/**
 * The idle timeout for the next attempt, by request. A browser reports no progress while the system sends its buffer, or while the server
 * works, so a request that timed out may only have been slow.
 */
const extendedTimeouts = new Map<string, number>()

export interface RequestOptions extends Omit<RequestInit, 'headers' | 'body'> {
  headers?: Record<string, string>
  body?: string | Blob | null
  /** Milliseconds. Default: `idleTimeouts.default`. */
  idleTimeout?: number | undefined
}

/** A gateway or a Wi-Fi sign-in page has answered in place of the platform. */
export class ForeignResponseError extends Error {}

/**
 * Like `fetch`, for the API. The body must be read promptly, because the idle timeout also covers it.
 * @returns a response of the platform or of a station node, or an error response of any origin
 * @throws ForeignResponseError for a success that is not the platform's; otherwise as `fetch`, also after a timeout
 */
export async function sendHttpRequest(url: string, { idleTimeout, ...options }: RequestOptions = {}): Promise<Response> {
  const key = `${options.method} ${url}`
  const extended = extendedTimeouts.get(key)
  // The longer timeout must not be spent on a dead line. An error shows life too: a station node sends one while the platform is away.
  if (extended !== undefined && (await checkHealth()) === undefined) throw new TypeError('unreachable')
  const timeout = extended ?? idleTimeout ?? idleTimeouts.default
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  let timer: ReturnType<typeof setTimeout> | undefined

  function onProgress(): void {
    clearTimeout(timer)
    timer = setTimeout(() => {
      if (url !== healthPath) extendedTimeouts.set(key, Math.min(timeout * 3, maxIdleMilliseconds))
      abort()
    }, timeout)
  }

  function finish(): void {
    clearTimeout(timer)
    options.signal?.removeEventListener('abort', abort)
  }

  function fail(error: unknown): never {
    finish()
    if (!isCancelled(options.signal)) emitTiming(undefined)
    throw error
  }

  options.signal?.addEventListener('abort', abort)
  if (options.signal?.aborted === true) abort()
  onProgress()
  const asked = Date.now()
  const init = { ...options, signal: controller.signal }
  const response = await (isLargeUpload(init) ? upload(url, init, onProgress) : fetch(url, init)).catch(fail)
  const { headers, status } = response
  if (!headers.has(nodeHeader)) {
    if (!headers.has(apiHeader)) {
      if (response.ok) fail(new ForeignResponseError())
      emitTiming(undefined)
    } else if (isFresh(headers)) emitTiming({ date: headers.get('date'), asked, answered: Date.now() })
  }
  extendedTimeouts.delete(key)
  const reader = status === 204 || status === 304 ? undefined : response.body?.getReader()
  if (reader === undefined) {
    finish()
    return response
  }
  const body = new ReadableStream<Uint8Array>({
    async pull(output) {
      onProgress()
      const { done, value } = await reader.read().catch(fail)
      clearTimeout(timer)
      if (!done) return output.enqueue(value)
      finish()
      output.close()
    },
    cancel: () => reader.cancel(),
  })
  return new Response(body, { headers, status })
}

/** Did the response come from the server just now? A proxy may add its own directives, and `Age: 0`. */
const isFresh = (headers: Headers): boolean =>
  /no-(store|cache)/.test(headers.get('cache-control') ?? '') && !(Number(headers.get('age')) > 0)

/** Did the caller cancel its request? A signal from `timeoutSignal` does not count: it means that the server did not answer. */
export const isCancelled = (signal: AbortSignal | null | undefined): boolean => signal?.aborted === true && !timeoutSignals.has(signal)

/** Chrome before 98 does not pass a reason to `abort`. */
const timeoutSignals = new WeakSet<AbortSignal>()

/** Returns a signal that limits a request's total time. The client reports this as OFFLINE. */
export function timeoutSignal(milliseconds: number): AbortSignal {
  const controller = new AbortController()
  timeoutSignals.add(controller.signal)
  setTimeout(() => controller.abort(), milliseconds)
  return controller.signal
}

const largeBodyBytes = 50_000

/** `XMLHttpRequest` always sends cookies, so an anonymous request cannot use it. */
const isLargeUpload = ({ body, credentials }: RequestOptions): boolean =>
  (body instanceof Blob ? body.size : (body?.length ?? 0)) > largeBodyBytes &&
  credentials !== 'omit' &&
  typeof XMLHttpRequest !== 'undefined'

/** Like `fetch`, which cannot report the progress of an upload. */
async function upload(
  url: string,
  { method = 'PUT', headers = {}, body, signal }: RequestOptions,
  onProgress: () => void,
): Promise<Response> {
  const request = new XMLHttpRequest()
  await new Promise((resolve) => {
    request.open(method, url)
    request.responseType = 'blob'
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value)
    for (const direction of [request, request.upload]) direction.addEventListener('progress', onProgress)
    request.addEventListener('loadend', resolve)
    signal?.addEventListener('abort', () => request.abort())
    request.send(body)
    if (signal?.aborted === true) request.abort()
  })
  const { status } = request
  if (status === 0) throw new TypeError('upload failed')
  const received = [...request.getAllResponseHeaders().matchAll(/(.+?): (.*)/g)].map(([, name, value]) => [name, value])
  return new Response(status === 204 ? null : (request.response as Blob), { status, headers: received as [string, string][] })
}

const healthPath = '/health'

/** @returns undefined if no response arrives, or a gateway's page */
async function checkHealth(): Promise<Response | undefined> {
  try {
    const response = await sendHttpRequest(healthPath, { cache: 'no-store', credentials: 'omit', idleTimeout: idleTimeouts.background })
    await response.text()
    return response
  } catch {
    return undefined
  }
}

/** Asks whether the platform answers, because devices often misreport their network. The answer also updates the clock offset. */
export const isReachable = async (): Promise<boolean> => (await checkHealth())?.ok === true
