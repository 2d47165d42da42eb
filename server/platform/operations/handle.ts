/** How a module answers an operation: a handler beside the operation it serves. */
import type { BodyOf, Operation, ParamsOf, QueryOf, ReturnsOf } from '#contract/operation'
import { type Guards, keep, mustKeep } from './guards.ts'
import type { Caller, Node } from '../db/caller.ts'
import type { Context } from '../db/context.ts'
import { DomainError } from '../runtime/errors.ts'
import type { KnownDevice } from '../auth/knownDevices.ts'
import type { FileOnDisk } from './ranges.ts'
import type { Secrets } from '../runtime/secrets.ts'
import { rateLimit, assertWithinRateLimit } from '../load/rateLimit.ts'

/** Things an answer may carry beside its JSON; sent only when the transaction is committed. */
export interface ResponseExtras {
  /** Sets a cookie for `seconds`; 0 removes it. Always HttpOnly, SameSite=Strict. */
  cookie(name: string, value: string, seconds: number): void
  /** Answers with bytes instead of JSON. @param name under which they are kept; any characters (RFC 6266) */
  bytes(content: Buffer, mediaType: string, name?: string): void
  /** Answers with a stored file, or with the part of it that `Range` asks for. */
  kept(file: FileOnDisk, name?: string): void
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
  /** The device that calls, and whose numbers it has proved before. */
  device: KnownDevice
  /** Scheme and host of this platform as it is configured, never as a request says: it is signed and printed. */
  origin: string
  answer: ResponseExtras
}

/** A stream of server-sent events to one follower. */
export interface Channel {
  /** Sends one event; `id` comes back as `lastId` when the follower reconnects. */
  send(id: string, event: string, data: unknown): void
  lastId: string | null
  /** Ends the stream; the follower comes back with `lastId` and is identified and authorised afresh. */
  close(): void
  /** Fires when the follower has gone. */
  closed: AbortSignal
}

/** How many calls of one operation are worked on at a time; the next `mostWaiting` wait without holding a connection. */
export interface Limit {
  atOnce: number
  mostWaiting: number
  /** For what a phone sends again or can do without: it gives way to everybody else (`LowPriorityScheduler`). */
  givesWay?: { restPerWork: number }
}

/** The answer of an operation that has nothing to say, once the work is done. */
export async function done(work: Promise<unknown>): Promise<{ done: true }> {
  await work
  return { done: true }
}

/** One transaction, with the caller's scope and own records. The work may run again when another transaction came between. */
export type RunInTransaction = <T>(work: (ctx: Context) => Promise<T>) => Promise<T>

/** Writes a refusal in the form of a standard (`Operation.refuses`). @param path as it was asked, without the query */
export type Refusal = (error: DomainError, language: 'zh' | 'en', path: string) => { status: number; mediaType: string; text: string }

export type RouteHandler = Work & { refusal?: Refusal }

type Work =
  | { kind: 'one'; operation: Operation; work: (ctx: Context, call: Call<Operation>) => Promise<unknown>; limit?: Limit }
  | { kind: 'steps'; operation: Operation; work: (call: Call<Operation>, within: RunInTransaction) => Promise<unknown>; limit?: Limit }
  | { kind: 'batch'; operation: Operation; most: number; work: (ctx: Context, calls: Call<Operation>[]) => Promise<unknown[]> }
  | { kind: 'stream'; operation: Operation; work: (call: Call<Operation>, channel: Channel) => void }

/**
 * Answers an operation, one transaction a call. The work may run again when another transaction came between.
 * @param limit for large questions, so that they never take the connections of everything else
 */
export function handle<O extends Operation>(
  operation: O,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
  limit?: Limit,
): RouteHandler {
  mustKeep(operation)
  return { kind: 'one', operation, work: work, ...(limit === undefined ? {} : { limit }) }
}

/**
 * Answers an operation that has slow work in it (a password, a picture, a paper): transactions are opened by `within` where they are needed, and
 * the slow work stands between them, holding no connection.
 * @param guards see `handleGuarded`
 */
export function handleInSteps<O extends Operation>(
  operation: O,
  work: (call: Call<O>, within: RunInTransaction) => Promise<ReturnsOf<O>>,
  limit?: Limit,
  guards: Guards<Call<O>> = {},
): RouteHandler {
  mustKeep(operation, guards)
  // Each transaction begins with the check: what it asks may have changed while the slow work went on.
  const guarded = (call: Call<O>, within: RunInTransaction) =>
    work(call, (part) =>
      within(async (ctx) => {
        await keep(ctx, operation, guards, call)
        return part(ctx)
      }),
    )
  return { kind: 'steps', operation, work: guarded, ...(limit === undefined ? {} : { limit }) }
}

/**
 * Answers an operation whose contract promises more than a role and a place: another person, or one side of a shared record.
 * @param guards what the platform needs to know to keep that
 * @throws Error when it does not say all of it
 */
export function handleGuarded<O extends Operation>(
  operation: O,
  guards: Guards<Call<O>>,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
): RouteHandler {
  mustKeep(operation, guards)
  const guarded = async (ctx: Context, call: Call<O>) => {
    await keep(ctx, operation, guards, call)
    return work(ctx, call)
  }
  return { kind: 'one', operation, work: guarded }
}

const wrongSecret = {
  zh: '编号或查询码不对，请对照回执再填一次。',
  en: 'The number or the code is not right; compare them with the receipt.',
}

/** Wrong secrets in an hour: for one record from one network, and of one network in all, which many people may share. */
const wrongSecrets = { record: 20, network: 600 }

/**
 * Answers an operation whose caller holds the secret of one record (`access.secret`); the work sees this record and nothing else, and
 * is done as nobody, whoever is signed in on that device.
 * @param find the record of this address, if the secret is its own
 * @throws DomainError NOT_FOUND in the same words for a record that is not there and for a wrong secret, TOO_MANY_ATTEMPTS
 */
export function handleWithSecret<O extends Operation>(
  operation: O,
  { secrets }: { secrets: Secrets },
  find: (ctx: Context, call: Call<O>, secret: string) => Promise<string | undefined>,
  work: (ctx: Context, call: Call<O>) => Promise<ReturnsOf<O>>,
): RouteHandler {
  return handle(operation, async (ctx, call) => {
    // The first part of the address names the record; the rest is up to whoever asks.
    const about = `${call.network} ${String(Object.values(call.params as object)[0])}`
    const tries = [
      ['secret', secrets.passing('record', about), wrongSecrets.record, 3600],
      ['secret', secrets.passing('network', call.network), wrongSecrets.network, 3600],
    ] as const
    for (const each of tries) await assertWithinRateLimit(ctx, ...each)
    const record = await find(ctx, call, call.caller.secret ?? '')
    if (record === undefined) {
      for (const each of tries) await rateLimit(ctx, ...each)
      throw new DomainError('NOT_FOUND', { sentence: wrongSecret })
    }
    return ctx.as({ ...call.caller, account: null, post: null, purpose: null, record }, (part) => work(part, call))
  })
}

/**
 * Answers an operation in groups: calls that arrive together commit together, and each still gets its own answer.
 * @param most calls in one group at most
 */
export function handleInBatches<O extends Operation>(
  operation: O,
  most: number,
  work: (ctx: Context, calls: Call<O>[]) => Promise<(ReturnsOf<O> | DomainError)[]>,
): RouteHandler {
  mustKeep(operation)
  return { kind: 'batch', operation, most, work: work }
}

/** Answers with a stream of server-sent events. */
export function handleStream<O extends Operation>(operation: O, work: (call: Call<O>, channel: Channel) => void): RouteHandler {
  mustKeep(operation)
  return { kind: 'stream', operation, work: work }
}
