/** The typed API client. Turns a contract operation and its input into a request, and returns the response or throws a `Problem`. */
import type { z } from 'zod'
import { nodeHeader } from '#contract/node'
import type { Operation, ReturnsOf } from '#contract/operation'
import { deviceId, loadLocal } from './device.ts'
import { currentLanguage, translate } from './i18n.ts'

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

/** A response's `Date` header, and the device times at which the request was sent (`asked`) and the response arrived (`answered`). */
export interface ResponseTiming {
  date: string | null
  asked: number
  answered: number
}

const timingListeners = new Set<(timing: ResponseTiming | undefined) => void>()

/** Calls `listener` after every request with its timing, or with undefined if the server was unreachable. */
export function onResponseTiming(listener: (timing: ResponseTiming | undefined) => void): void {
  timingListeners.add(listener)
}

const emitTiming = (timing: ResponseTiming | undefined) => {
  for (const listener of timingListeners) listener(timing)
}

/** Serves requests while the server is unreachable. Apps with offline support register one. */
export interface OfflineAdapter {
  /** Returns whether the operation is supported offline. */
  covers(operation: Operation): boolean
  /** Resolves to whether the offline store is available. */
  ready(): Promise<boolean>
  /** Returns whether the last request failed to reach the server. */
  isAway(): boolean
  /** Returns the cached response, or undefined if there is none. */
  answer(operation: Operation, input: AnyInput): Promise<unknown>
  /** Applies pending commands to a server response (optimistic update). */
  ahead(operation: Operation, input: AnyInput, response: unknown): unknown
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
  { post, late, isBackground }: CallOptions<O> = {},
): Promise<ReturnsOf<O>> {
  if (operation.offline === true && offlineAdapter?.covers(operation) === true && (await offlineAdapter.ready())) {
    return (await offlineAdapter.act(operation, input)) as ReturnsOf<O>
  }
  const fetchFromServer = async () => {
    const result = (await sendRequest(operation, input, (response) => response.json(), signal, post, isBackground)) as ReturnsOf<O>
    return (offlineAdapter === undefined ? result : offlineAdapter.ahead(operation, input, result)) as ReturnsOf<O>
  }
  if (offlineAdapter?.covers(operation) !== true || operation.method !== 'GET' || post !== undefined) return fetchFromServer()
  return withCacheFallback(offlineAdapter, operation, input, fetchFromServer, late)
}

/** How long to wait for a slow network before returning cached data. The server's response is delivered later. */
const cacheFallbackMilliseconds = 1200

/**
 * Returns the server's response, or the cached one if the server is slow or unavailable.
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
    if (!(error instanceof Problem) || (error.code !== 'OFFLINE' && error.status < 500)) throw error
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
  return sendRequest(operation, input, async (response) => {
    const content = await response.blob()
    return new File([content], parseFileName(response.headers.get('content-disposition')), { type: content.type })
  })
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

/**
 * Sends one HTTP request.
 * @param read reads the whole body. A body that is cut off counts as OFFLINE.
 * @throws Problem
 */
async function sendRequest<O extends Operation, T>(
  operation: O,
  input: Input<O>,
  read: (response: Response) => Promise<T>,
  signal?: AbortSignal,
  postId?: string,
  isBackground = false,
): Promise<T> {
  const { body, purpose, secret, ...where } = input as AnyInput
  const headers: Record<string, string> = operation.nameless === true ? { 'accept-language': currentLanguage() } : callerHeaders(postId)
  if (purpose !== undefined) headers['x-purpose'] = encodeURIComponent(purpose)
  if (secret !== undefined) headers['x-secret'] = secret
  if (body !== undefined) headers['content-type'] = body instanceof Blob ? 'application/octet-stream' : 'application/json'
  const asked = Date.now()
  let timing: ResponseTiming | undefined
  let result: T | Problem
  try {
    const response = await fetch(buildApiUrl(operation, where), {
      method: operation.method,
      headers,
      body: body === undefined ? null : body instanceof Blob ? body : JSON.stringify(body),
      signal: signal ?? null,
      ...(operation.nameless === true && { credentials: 'omit', referrerPolicy: 'no-referrer' }),
    })
    if (!response.headers.has(nodeHeader)) timing = { date: response.headers.get('date'), asked, answered: Date.now() }
    result = response.ok ? await read(response) : await parseProblem(response)
  } catch (error) {
    if ((error as Error).name === 'AbortError') throw error
    emitTiming(undefined)
    throw new Problem('OFFLINE', 0, translate('shared.notReached'))
  }
  // A proxy's own error page means that the server behind it did not answer.
  if (timing !== undefined) emitTiming(result instanceof Problem && result.code === 'OFFLINE' && result.status > 500 ? undefined : timing)
  if (!(result instanceof Problem)) return result
  if (result.code === 'NOT_SIGNED_IN') for (const listener of signedOutListeners) listener()
  if (result.code === 'STAFF_SIGN_IN_NEEDED') for (const listener of staffSignInListeners) listener(operation)
  if (result.code === 'PROOF_NEEDED' && !isBackground && (await reauthPrompt?.()) === true)
    return sendRequest(operation, input, read, signal, postId)
  throw result
}

/**
 * Calls an operation without cookies, device ID or post, so that the server cannot identify the caller.
 * @throws Problem
 */
export async function callAnonymously<O extends Operation>(operation: O, input: Input<O>): Promise<ReturnsOf<O>> {
  const { body, ...where } = input as AnyInput
  const response = await fetch(buildApiUrl(operation, where), {
    method: operation.method,
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    headers: { 'accept-language': currentLanguage(), ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
    body: body === undefined ? null : JSON.stringify(body),
  }).catch(() => {
    throw new Problem('OFFLINE', 0, translate('shared.notReached'))
  })
  if (!response.ok) throw await parseProblem(response)
  return (await response.json()) as ReturnsOf<O>
}

async function parseProblem(response: Response): Promise<Problem> {
  try {
    const result = (await response.json()) as { code: string; title: string; fields?: { path: string; message: string }[] }
    return new Problem(result.code, response.status, result.title, result.fields ?? [])
  } catch {
    return new Problem('OFFLINE', response.status, translate('shared.notReached'))
  }
}
