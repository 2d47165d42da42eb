/** The typed API client. Turns a contract operation and its input into a request, and returns the response or throws a `Problem`. */
import type { z } from 'zod'
import type { Operation, ReturnsOf } from '#contract/operation'
import { deviceId, loadLocal } from './device.ts'
import { currentLanguage, translate } from './i18n.ts'
import { ForeignResponseError, idleTimeouts, isCancelled, sendHttpRequest } from './request.ts'
import { idempotencyKeyOf, keepIdempotencyKey, releaseIdempotencyKeys, releaseRequestIds } from './requestId.ts'

/** A page must say which version it replaces, although the API lets a program leave that out. It is undefined for a new record. */
type WithVersion<Body> = Body extends unknown
  ? string extends keyof Body
    ? Body
    : 'version' extends keyof Body
      ? Body & { version: Body['version'] }
      : Body
  : never

/** An operation's input. Only the parts that the operation declares are required. */
export type Input<O> =
  O extends Operation<infer P, infer Q, infer B, infer _R>
    ? (z.ZodType extends P ? unknown : { params: z.input<P> }) &
        (z.ZodType extends Q ? unknown : { query?: z.input<Q> }) &
        (z.ZodType extends B ? { body?: Blob } : { body: WithVersion<z.input<B>> }) & {
          /** The reason for accessing the data. It is stored in the audit log. */
          purpose?: string
          /** The secret that grants access to the requested record. */
          secret?: string
        }
    : never

/** An API error (RFC 9457) with a message in the user's language. The code `OFFLINE` means that no usable response arrived. */
export class Problem extends Error {
  readonly code: string
  readonly status: number
  readonly fields: { path: string; message: string }[]

  constructor(code: string, status: number, message: string, fields: { path: string; message: string }[] = []) {
    super(message)
    this.name = 'Problem'
    this.code = code
    this.status = status
    this.fields = fields
  }

  /** Returns the error message for a field such as `body.title`, or undefined if it has none. */
  of(path: string): string | undefined {
    return this.fields.find((field) => field.path === path || field.path.startsWith(`${path}.`))?.message
  }
}

const signedOutListeners = new Set<() => void>()

/**
 * Calls `listener` when the server responds with NOT_SIGNED_IN.
 * @returns a function that unsubscribes
 */
export function onSignedOut(listener: () => void): () => void {
  signedOutListeners.add(listener)
  return () => signedOutListeners.delete(listener)
}

const staffSignInListeners = new Set<(operation: Operation) => void>()

/**
 * Calls `listener` when the server responds with STAFF_SIGN_IN_NEEDED.
 * @returns a function that unsubscribes
 */
export function onStaffSignInNeeded(listener: (operation: Operation) => void): () => void {
  staffSignInListeners.add(listener)
  return () => staffSignInListeners.delete(listener)
}

let reauthPrompt: (() => Promise<boolean>) | undefined

/**
 * Registers the re-authentication prompt. A request that fails with PROOF_NEEDED is retried if the prompt succeeds.
 * @returns a function that unregisters it
 */
export function registerReauthPrompt(prompt: () => Promise<boolean>): () => void {
  reauthPrompt = prompt
  return () => {
    reauthPrompt = undefined
  }
}

/** Serves requests while the server is unreachable. Apps with offline support register one. */
export interface OfflineAdapter {
  /** Returns whether the operation is supported offline. */
  covers(operation: Operation): boolean
  /** Resolves to whether the offline store is available. */
  ready(): Promise<boolean>
  /** Returns whether the last request failed to reach the server. */
  isAway(): boolean
  /** Returns the cached response or a newer one that `ahead` was given, or undefined if none is cached. */
  answer(operation: Operation, input: AnyInput): Promise<unknown>
  /** Returns whether a pending command changes the record that these path parameters name. */
  isPending(params: Record<string, string>): boolean
  /** Remembers a server response, and applies pending commands to it (optimistic update). @param postId the request's post */
  ahead(operation: Operation, input: AnyInput, response: unknown, postId: string | null): unknown
  /** Returns the number of commands that the server has not acknowledged. */
  waiting(): number
  /** Deletes all offline data. Called on sign-out. */
  forget(): Promise<void>
  /**
   * Queues a command. Resolves once it is delivered, or once it is clear that it must be sent later.
   * @throws Problem
   */
  act(operation: Operation, input: AnyInput): Promise<unknown>
}

let offlineAdapter: OfflineAdapter | undefined

export function registerOfflineAdapter(adapter: OfflineAdapter): void {
  offlineAdapter = adapter
}

/** Returns the number of commands that the server has not acknowledged. */
export const countPendingCommands = (): number => offlineAdapter?.waiting() ?? 0

/** Deletes all offline data on this device, including unsent commands. */
export const clearOfflineData = async (): Promise<void> => offlineAdapter?.forget()

export interface AnyInput {
  params?: Record<string, string>
  query?: Record<string, unknown>
  body?: unknown
  purpose?: string
  secret?: string
}

/** Builds an operation's URL from its path parameters and query. */
export function buildApiUrl(operation: Operation, { params = {}, query = {} }: AnyInput): string {
  const path = operation.path.replaceAll(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''))
  const entries = Object.entries(query).filter(([, value]) => value !== undefined && value !== null && value !== '')
  const search = new URLSearchParams(entries.map(([name, value]) => [name, String(value)])).toString()
  return `/api${path}${search === '' ? '' : `?${search}`}`
}

interface CallOptions<O> {
  /** Overrides the current post for this request. */
  post?: string
  /** Fails with PROOF_NEEDED instead of asking the user, who did not start this request. */
  isBackground?: boolean
  /** How long the request may make no progress, in milliseconds. Default: by the operation, from `idleTimeouts`. */
  idleTimeout?: number
  /** Receives the server's response if a cached one was returned first. */
  late?: (response: ReturnsOf<O>) => void
}

/**
 * Calls an operation, falling back to offline data if the server is unreachable.
 * @throws Problem
 */
export async function call<O extends Operation>(
  operation: O,
  input: Input<O>,
  signal?: AbortSignal,
  { late, ...options }: CallOptions<O> = {},
): Promise<ReturnsOf<O>> {
  if (operation.offline === true && offlineAdapter?.covers(operation) === true && (await offlineAdapter.ready())) {
    // The outbox keeps the IDs from here on.
    releaseRequestIds((input as AnyInput).params)
    return (await offlineAdapter.act(operation, input)) as ReturnsOf<O>
  }
  const fetchFromServer = async () => {
    const postId = options.post ?? currentPostId()
    const result = (await sendRequest(operation, input, (response) => response.json(), { ...options, signal })) as ReturnsOf<O>
    return (offlineAdapter === undefined ? result : offlineAdapter.ahead(operation, input, result, postId)) as ReturnsOf<O>
  }
  if (offlineAdapter?.covers(operation) !== true || operation.method !== 'GET' || options.post !== undefined) return fetchFromServer()
  return withCacheFallback(offlineAdapter, operation, input, fetchFromServer, late)
}

/** How long to wait for a slow network before returning cached data. The server's response is delivered later. */
const cacheFallbackMilliseconds = 1200

/**
 * Returns the server's response, or the cached one if the server is slow or unavailable, or has not received the record yet.
 * @throws Problem
 */
async function withCacheFallback<O>(
  adapter: OfflineAdapter,
  operation: Operation,
  input: AnyInput,
  fetchFromServer: () => Promise<O>,
  late: (response: O) => void = () => {},
): Promise<O> {
  // When offline, return cached data immediately and try the server in the background.
  const cached = adapter.isAway() ? await adapter.answer(operation, input) : undefined
  if (cached !== undefined) {
    setTimeout(() => void fetchFromServer().then(late, () => {}), 0)
    return cached as O
  }
  const request = fetchFromServer()
  const slow = new Promise<'slow'>((resolve) => {
    setTimeout(() => resolve('slow'), cacheFallbackMilliseconds)
  })
  try {
    const first = await Promise.race([request, slow])
    if (first !== 'slow') return first
    const stored = await adapter.answer(operation, input)
    if (stored === undefined) return await request
    request.then(late, () => {})
    return stored as O
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    const isUnsent = error.code === 'NOT_FOUND' && adapter.isPending(input.params ?? {})
    if (error.code !== 'OFFLINE' && error.status < 500 && !isUnsent) throw error
    const stored = await adapter.answer(operation, input)
    if (stored === undefined) throw error
    return stored as O
  }
}

/**
 * Calls an operation that returns a file.
 * @throws Problem
 */
export async function callForFile<O extends Operation>(operation: O, input: Input<O>): Promise<File> {
  async function read(response: Response): Promise<File> {
    const content = await response.blob()
    return new File([content], parseFileName(response.headers.get('content-disposition')), { type: content.type })
  }
  return sendRequest(operation, input, read, { idleTimeout: idleTimeouts.slow })
}

/** Parses the file name from a Content-Disposition header (RFC 5987). Returns an empty string if there is none. */
function parseFileName(disposition: string | null): string {
  try {
    return decodeURIComponent(/filename\*=UTF-8''([^;]+)/.exec(disposition ?? '')?.[1] ?? '')
  } catch {
    return ''
  }
}

let postOverride: string | undefined

/** Sends all further requests under this post. Pass undefined to return to the user's selected post. */
export function setPostOverride(postId: string | undefined): void {
  postOverride = postId
}

/** Returns the post used for requests: a page's override, or else the selected post. */
export const currentPostId = (): string | null => postOverride ?? loadLocal('post')

/** Returns the request headers for the device, language and post. */
export function callerHeaders(postId = currentPostId()): Record<string, string> {
  const post: Record<string, string> = postId === null || postId === '' ? {} : { 'x-post': postId }
  return { 'x-device-id': deviceId(), 'accept-language': currentLanguage(), ...post }
}

interface SendOptions extends Omit<CallOptions<Operation>, 'late'> {
  signal?: AbortSignal | undefined
}

/**
 * Sends one HTTP request.
 * @param read reads the whole body. A body that is cut off counts as OFFLINE.
 * @throws Problem; the browser's `AbortError` if the caller cancelled the request
 */
async function sendRequest<O extends Operation, T>(
  operation: O,
  input: Input<O>,
  read: (response: Response) => Promise<T>,
  options: SendOptions,
): Promise<T> {
  const { signal, post, isBackground, idleTimeout = operation.slow && idleTimeouts.slow } = options
  const { body, purpose, secret, ...where } = input as AnyInput
  const headers: Record<string, string> = operation.nameless === true ? { 'accept-language': currentLanguage() } : callerHeaders(post)
  if (purpose !== undefined) headers['x-purpose'] = encodeURIComponent(purpose)
  if (secret !== undefined) headers['x-secret'] = secret
  if (body !== undefined) headers['content-type'] = body instanceof Blob ? 'application/octet-stream' : 'application/json'
  const url = buildApiUrl(operation, where)
  const isWrite = operation.method !== 'GET' && operation.onlyReads !== true
  const key = isWrite && operation.method === 'POST' && operation.nameless !== true ? idempotencyKeyOf(url, body) : undefined
  if (key !== undefined) headers['idempotency-key'] = key
  const wasOnline = navigator.onLine
  let problem: Problem | undefined
  let status = 0
  try {
    const response = await sendHttpRequest(url, {
      method: operation.method,
      headers,
      body: body === undefined ? null : body instanceof Blob ? body : JSON.stringify(body),
      signal: signal ?? null,
      idleTimeout,
      ...(operation.nameless === true && { credentials: 'omit', referrerPolicy: 'no-referrer' }),
    })
    if (response.ok) {
      const result = await read(response)
      releaseRequestIds(where.params)
      // Re-authentication comes between an attempt and its retry.
      if (isWrite && isBackground !== true && !url.includes('/proof')) releaseIdempotencyKeys()
      return result
    }
    status = response.status
    problem = parseProblem(status, await response.text())
  } catch (error) {
    if (isCancelled(signal)) throw new DOMException('', 'AbortError')
    if (error instanceof ForeignResponseError) status = 200
  }
  if (key !== undefined && (problem === undefined || problem.status >= 500)) keepIdempotencyKey(url, body, key)
  if (problem === undefined) throw new Problem('OFFLINE', status, describeMissingResponse(operation, status, wasOnline))
  if (problem.status < 500) releaseRequestIds(where.params)
  if (problem.code === 'NOT_SIGNED_IN') for (const listener of signedOutListeners) listener()
  if (problem.code === 'STAFF_SIGN_IN_NEEDED') for (const listener of staffSignInListeners) listener(operation)
  if (problem.code === 'PROOF_NEEDED' && isBackground !== true && (await reauthPrompt?.()) === true)
    return sendRequest(operation, input, read, options)
  throw problem
}

/**
 * A write without a response may have taken effect. Only an anonymous POST can then be repeated with another effect.
 * @param status of the response that came instead, or 0
 */
function describeMissingResponse({ method, onlyReads, nameless }: Operation, status: number, wasOnline: boolean): string {
  if (status !== 0 && status < 500) return translate('shared.intercepted')
  if (method === 'GET' || onlyReads === true || !wasOnline) return translate('shared.notReached')
  return translate(method === 'POST' && nameless === true ? 'shared.unconfirmedAction' : 'shared.unconfirmed')
}

/**
 * Calls an operation without cookies, device ID or post, so that the server cannot identify the caller.
 * @throws Problem
 */
export const callAnonymously = <O extends Operation>(operation: O, input: Input<O>): Promise<ReturnsOf<O>> =>
  sendRequest({ ...operation, nameless: true }, input, (response) => response.json() as Promise<ReturnsOf<O>>, {})

/**
 * @returns undefined for JSON that is not the platform's
 * @throws SyntaxError for other text, such as a proxy's error page
 */
function parseProblem(status: number, text: string): Problem | undefined {
  const { code, title, fields } = JSON.parse(text) as { code?: unknown; title?: unknown; fields?: Problem['fields'] }
  return typeof code === 'string' && typeof title === 'string' ? new Problem(code, status, title, fields) : undefined
}
