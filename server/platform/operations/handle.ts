/** Functions that bind a module's handlers to operations. */
import type { BodyOf, Operation, ParamsOf, QueryOf, ReturnsOf } from '#contract/operation'
import { type Guards, enforceGuards, assertGuardsProvided } from './guards.ts'
import type { Caller, Node } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { DomainError } from '../runtime/errors.ts'
import type { KnownDevice } from '../auth/knownDevices.ts'
import type { FileOnDisk } from './ranges.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { rateLimit, assertWithinRateLimit } from '../load/rateLimit.ts'

/** Response content besides JSON; sent only after commit. */
export interface ResponseExtras {
  /** Sets a cookie for `seconds`; 0 removes it. Always HttpOnly, SameSite=Strict. */
  cookie(name: string, value: string, seconds: number): void
  /** Responds with bytes instead of JSON. @param name the download name; any characters (RFC 6266) */
  bytes(content: Buffer, mediaType: string, name?: string): void
  /** Responds with a stored file, or with the part of it that `Range` asks for. */
  kept(file: FileOnDisk, name?: string): void
  /** Adds response headers, or replaces default ones such as `cache-control`. */
  headers(values: Record<string, string | number>): void
  /** Responds with 204 and no body. */
  noContent(): void
}

export interface Call<O> {
  params: ParamsOf<O>
  query: QueryOf<O>
  body: BodyOf<O>
  /** Where it acts: the node named by `access.within`, inside the caller's scope. For `post` and `self`, the post's node. */
  node: Node
  caller: Caller
  /** The caller's network, an IPv4 address or the first half of an IPv6 one, for throttling only; never stored in clear. */
  network: string
  /** The calling device, and the phone numbers that have signed in on it. */
  device: KnownDevice
  /** The configured scheme and host. It is never taken from the request, because it is signed and printed. */
  origin: string
  answer: ResponseExtras
}

/** A stream of server-sent events to one subscriber. */
export interface Channel {
  /** Sends one event; `id` comes back as `lastId` when the subscriber reconnects. */
  send(id: string, event: string, data: unknown): void
  lastId: string | null
  /** Ends the stream; the subscriber reconnects with `lastId` and is authenticated and authorized again. */
  close(): void
  /** Fires when the subscriber disconnects. */
  closed: AbortSignal
}

/** Concurrency limit of one operation. Up to `mostWaiting` more calls wait without holding a connection. */
export interface ConcurrencyLimit {
  atOnce: number
  mostWaiting: number
  /** Runs at low priority (`LowPriorityScheduler`). For requests that a phone retries or can do without. */
  givesWay?: { restPerWork: number }
}

/** Awaits the work and returns the response of an operation that has no result. */
export async function done(work: Promise<unknown>): Promise<{ done: true }> {
  await work
  return { done: true }
}

/** Runs one transaction with the caller's scope and own records. The work may be retried after a conflict. */
export type RunInTransaction = <T>(work: (ctx: Context) => Promise<T>) => Promise<T>

/** Formats an error as an external standard requires (`Operation.refuses`). @param path the request path without the query */
export type ErrorFormatter = (
  error: DomainError,
  language: 'zh' | 'en',
  path: string,
) => { status: number; mediaType: string; text: string }

export type RouteHandler = HandlerVariant & { refusal?: ErrorFormatter; prefersStandby?: true }

/** Lets a heavy read run on the standby, if one is configured. Its transactions are read-only, and must not audit. */
export const preferStandby = (handler: RouteHandler): RouteHandler => ({ ...handler, prefersStandby: true })

type HandlerVariant =
  | { kind: 'one'; operation: Operation; work: (ctx: Context, call: Call<Operation>) => Promise<unknown>; limit?: ConcurrencyLimit }
  | {
      kind: 'steps'
      operation: Operation
      work: (call: Call<Operation>, within: RunInTransaction) => Promise<unknown>
      limit?: ConcurrencyLimit
    }
  | { kind: 'batch'; operation: Operation; most: number; work: (ctx: Context, calls: Call<Operation>[]) => Promise<unknown[]> }
  | { kind: 'stream'; operation: Operation; work: (call: Call<Operation>, channel: Channel) => void }

/**
 * Handles an operation with one transaction per call. The work may be retried after a conflict.
 * @param limit for expensive queries, so that they cannot take all connections
 */
export function handle<O extends Operation>(
  operation: O,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
  limit?: ConcurrencyLimit,
): RouteHandler {
  assertGuardsProvided(operation)
  return { kind: 'one', operation, work: work, ...(limit === undefined ? {} : { limit }) }
}

/**
 * Handles an operation with slow work (password hashing, images, documents). Open transactions with `within` where needed, and do the slow
 * work between them without holding a connection.
 * @param guards see `handleGuarded`
 */
export function handleInSteps<O extends Operation>(
  operation: O,
  work: (call: Call<O>, within: RunInTransaction) => Promise<ReturnsOf<O>>,
  limit?: ConcurrencyLimit,
  guards: Guards<Call<O>> = {},
): RouteHandler {
  assertGuardsProvided(operation, guards)
  // Check the guards in every transaction: their data may have changed during the slow work.
  const guarded = (call: Call<O>, within: RunInTransaction) =>
    work(call, (part) =>
      within(async (ctx) => {
        await enforceGuards(ctx, operation, guards, call)
        return part(ctx)
      }),
    )
  return { kind: 'steps', operation, work: guarded, ...(limit === undefined ? {} : { limit }) }
}

/**
 * Handles an operation with access rules beyond role and scope: the two-person rule, or one side of a shared record.
 * @param guards load the data that the platform needs to enforce those rules
 * @throws Error when a required guard is missing
 */
export function handleGuarded<O extends Operation>(
  operation: O,
  guards: Guards<Call<O>>,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
): RouteHandler {
  assertGuardsProvided(operation, guards)
  const guarded = async (ctx: Context, call: Call<O>) => {
    await enforceGuards(ctx, operation, guards, call)
    return work(ctx, call)
  }
  return { kind: 'one', operation, work: guarded }
}

const wrongSecretMessage = {
  zh: '编号或查询码错误，请核对回执后重新输入。',
  en: 'Incorrect number or tracking code. Check your receipt.',
}

/** Wrong secrets allowed per hour: per record and network, and per network in total, which many people may share. */
const wrongSecretLimits = { record: 20, network: 600 }

/**
 * Handles an operation authorized by one record's secret (`access.secret`). The work sees only that record and runs anonymously, even if a
 * user is signed in on the device.
 * @param find returns the id of the record in the URL if the secret matches. To pass more to `work`, it returns an object with that
 * id as `record`: a second lookup could find another record than the one that `work` may see.
 * @throws DomainError NOT_FOUND, identical for a missing record and a wrong secret; TOO_MANY_ATTEMPTS
 */
export function handleWithSecret<O extends Operation, Found extends string | { record: string } = string>(
  operation: O,
  { secrets }: { secrets: Secrets },
  find: (ctx: Context, call: Call<O>, secret: string) => Promise<Found | undefined>,
  work: (ctx: Context, call: Call<O>, found: Found) => Promise<ReturnsOf<O>>,
): RouteHandler {
  return handle(operation, async (ctx, call) => {
    // Only the first path parameter identifies the record; the caller could vary the others freely.
    const recordKey = `${call.network} ${String(Object.values(call.params as object)[0])}`
    const limits = [
      ['secret', secrets.passing('record', recordKey), wrongSecretLimits.record, 3600],
      ['secret', secrets.passing('network', call.network), wrongSecretLimits.network, 3600],
    ] as const
    for (const each of limits) await assertWithinRateLimit(ctx, ...each)
    const found = await find(ctx, call, call.caller.secret ?? '')
    if (found === undefined) {
      for (const each of limits) await rateLimit(ctx, ...each)
      throw new DomainError('NOT_FOUND', { sentence: wrongSecretMessage })
    }
    const record = typeof found === 'string' ? found : found.record
    return ctx.as({ ...call.caller, account: null, post: null, purpose: null, record }, (part) => work(part, call, found))
  })
}

/**
 * Handles an operation with group commit: concurrent calls share a transaction, and each gets its own response.
 * @param most maximum calls per batch
 */
export function handleInBatches<O extends Operation>(
  operation: O,
  most: number,
  work: (ctx: Context, calls: Call<O>[]) => Promise<(ReturnsOf<O> | DomainError)[]>,
): RouteHandler {
  assertGuardsProvided(operation)
  return { kind: 'batch', operation, most, work: work }
}

/** Responds with a stream of server-sent events. */
export function handleStream<O extends Operation>(operation: O, work: (call: Call<O>, channel: Channel) => void): RouteHandler {
  assertGuardsProvided(operation)
  return { kind: 'stream', operation, work: work }
}
