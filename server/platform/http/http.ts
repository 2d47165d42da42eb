/**
 * Builds routes from the list of operations, so that every operation goes through the same steps:
 * limit → identify → validate the URL → authorize → validate the body → transact → handle → respond.
 * Authorization comes before body validation, so unauthorized callers learn nothing about an operation's input.
 */
import { Socket } from 'node:net'
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest, type onRequestHookHandler } from 'fastify'
import type { Logger } from 'pino'
import { z } from 'zod'
import { acceptsIdempotencyKey, type Operation, placeOf } from '#contract/operation'
import { deviceOf, identifyCaller, networkOf, queryOf } from './requestIdentity.ts'
import { authorize } from '../operations/authorize.ts'
import { GroupCommit } from '../load/groupCommit.ts'
import { JsonText, StreamBody } from '../operations/body.ts'
import type { Caller } from '../db/caller.ts'
import { createResponseBuffer } from './response.ts'
import type { Context, Pause } from '../db/context.ts'
import { transact, transactWithRetry } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import type { StandbyReader } from '../db/standby.ts'
import { prepareDrain } from './drain.ts'
import { DomainError } from '../runtime/errors.ts'
import type { Call, RouteHandler, ConcurrencyLimit, RunInTransaction } from '../operations/handle.ts'
import type { CachedHierarchy } from '../db/hierarchy.ts'
import type { AccessLog } from '../logs/accessLog.ts'
import { logRequests } from '../logs/logRequests.ts'
import type { Metrics } from '../load/metrics.ts'
import { Origin } from '../runtime/origin.ts'
import {
  languageOf,
  pathOf,
  sendError,
  createCachedErrorSender,
  sendErrorToSocket,
  setStandardHeaders,
  toDomainError,
  toRequestError,
} from './errorResponse.ts'
import type { LowPriorityScheduler } from '../load/lowPriority.ts'
import { Quota } from '../load/quota.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { Sessions } from '../auth/sessions.ts'
import { runOnce } from './idempotencyKeys.ts'
import { publicPdfHook } from './publicPdfs.ts'
import { openStream } from './sse.ts'
import { rateLimit, AnonymousRateLimiter } from '../load/rateLimit.ts'
import { FairQueue } from '../load/fairQueue.ts'
import { validateUrl, validateResponse, validateBody } from '../operations/validate.ts'
import { runCheckingRefusals } from '../operations/refusalCheck.ts'

/** Default limit per public operation. It is below the size of the anonymous pool, and networks are served round-robin. */
const anonymousLimit: ConcurrencyLimit = { atOnce: 3, mostWaiting: 500 }

/** Connections that one person, or one anonymous network, may use at once. Their other requests wait. */
const maxConnectionsPerClient = 3
/** Connections reserved for group commits and session lookups. */
const reservedConnections = 2
/** A request that waited this long for a connection is rejected, so that the queue drains while the database is stalled. */
const queueTimeoutMilliseconds = 30_000

const defaultBodyLimit = 1024 * 1024
/** Default body limit of public operations. */
const anonymousBodyLimit = 64 * 1024
/**
 * In-flight request limits per class of caller: [total, per person or network]. Further requests get BUSY instead of slowing down all
 * others.
 */
const maxInFlight = { staff: [3000, 1000], known: [300, 20], strangers: [1500, 150] } as const
type TrafficClass = 'staff' | 'strangers'
/** Bytes of large bodies in memory, reserved from before reading until the response: [total, per person or network]. */
const maxUploadBytes = { staff: [250 * 2 ** 20, 50 * 2 ** 20], strangers: [100 * 2 ** 20, 6 * 2 ** 20] } as const
/** Timeout for receiving a whole request. Three megabytes take five minutes on a poor connection. */
const requestTimeoutMilliseconds = 600_000

/** Idle timeout while receiving a large body, because a stalled upload holds quota. */
const idleTimeoutMilliseconds = 20_000

export interface HttpDependencies {
  pool: Pool
  /** A separate pool for public operations, so that signed-in users never wait behind anonymous traffic. */
  strangersPool: Pool
  /** For handlers marked with `preferStandby`. */
  standby?: StandbyReader
  sessions: Sessions
  secrets: Secrets
  hierarchy: CachedHierarchy
  log: Logger
  accessLog?: AccessLog
  metrics: Metrics
  lowPriority: LowPriorityScheduler
  /** Scheme and host people use; undefined: this machine only. */
  publicUrl: string | undefined
  /** Reverse proxies whose forwarded client address is trusted. */
  proxies: readonly string[]
  /** Check every response against its schema (tests). */
  checkAnswers: boolean
}

/** Builds the server from the modules' handlers. @throws Error when an operation has no handler or two */
export function buildHttp(deps: HttpDependencies, operations: readonly Operation[], handlers: readonly RouteHandler[]): FastifyInstance {
  const { log } = deps
  const app = fastify({
    logger: false,
    bodyLimit: defaultBodyLimit,
    routerOptions: { maxParamLength: 200 },
    forceCloseConnections: true,
    // Requests that arrive during shutdown are still served (drain.ts).
    return503OnClosing: false,
    // Also limits the `preClose` hook.
    pluginTimeout: 30_000,
    requestTimeout: requestTimeoutMilliseconds,
    trustProxy: [...deps.proxies],
    clientErrorHandler: sendErrorToSocket,
    frameworkErrors: (error, request, reply) => sendError(reply, toDomainError(error), languageOf(request), log, ''),
  })
  app.decorateRequest('caller')
  if (deps.accessLog !== undefined) logRequests(app, deps.accessLog)
  // Bodies stay raw here; they are parsed and validated after authorization.
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body))
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, body: Buffer, done) =>
    done(null, body.length === 0 ? undefined : new JsonText(body, request.headers)),
  )
  // The media type of the tus upload protocol.
  app.addContentTypeParser('application/offset+octet-stream', (request, content, done) =>
    done(null, new StreamBody(content, request.headers)),
  )
  const routeDeps: RouteDependencies = {
    ...deps,
    origin: new Origin(app, deps.publicUrl),
    budget: new AnonymousRateLimiter(),
    inWork: {
      staff: new Quota(...maxInFlight.staff),
      known: new Quota(...maxInFlight.known),
      strangers: new Quota(...maxInFlight.strangers),
    },
    sent: { staff: new Quota(...maxUploadBytes.staff), strangers: new Quota(...maxUploadBytes.strangers) },
    turns: {
      staff: new FairQueue(Math.max(1, deps.pool.size - reservedConnections), maxInFlight.staff[0], maxConnectionsPerClient),
      strangers: new FairQueue(deps.strangersPool.size, maxInFlight.strangers[0], maxConnectionsPerClient),
    },
  }
  app.addHook('preClose', prepareDrain(app.server, deps.proxies.length > 0))
  const byId = new Map(handlers.map((h) => [h.operation.id, h]))
  if (byId.size !== handlers.length) throw new Error('two handlers for one operation')
  for (const operation of operations) {
    const h = byId.get(operation.id)
    if (h === undefined) throw new Error(`operation ${operation.id} has no handler`)
    addRoute(app, routeDeps, h)
  }
  app.setNotFoundHandler((request, reply) => sendError(reply, new DomainError('NOT_FOUND'), languageOf(request), log, pathOf(request)))
  app.setErrorHandler((error, request, reply) =>
    sendError(reply, toRequestError(error, request), languageOf(request), log, pathOf(request)),
  )
  return app
}

interface RouteDependencies extends HttpDependencies {
  origin: Origin
  budget: AnonymousRateLimiter
  /** `known`: anonymous requests from a device with an earlier sign-in. Other anonymous traffic cannot use up their quota. */
  inWork: Record<keyof typeof maxInFlight, Quota>
  sent: Record<TrafficClass, Quota>
  /** Queues for the connections of each pool. */
  turns: Record<TrafficClass, FairQueue>
}

const trafficClassOf = ({ access }: Operation): TrafficClass => ('public' in access || 'secret' in access ? 'strangers' : 'staff')

type Requester = Pick<Call<Operation>, 'caller' | 'network' | 'device'>

/** The client's key in queues and quotas. */
const clientKeyOf = ({ caller, network, device }: Requester): string => caller.account?.id ?? (device.isKnown ? device.id : network)

const maxDiscardedBytes = 1024 ** 3

function addRoute(app: FastifyInstance, deps: RouteDependencies, handler: RouteHandler): void {
  const { operation } = handler
  const trafficClass = trafficClassOf(operation)
  const { run, flooded } = createRunner(deps, handler)
  const bodyLimit = operation.bodyLimit ?? (trafficClass === 'strangers' ? anonymousBodyLimit : defaultBodyLimit)
  app.route({
    method: operation.method,
    url: placeOf(operation),
    config: { operation },
    bodyLimit,
    onRequest: flooded === undefined ? reserveUploadQuota : [rejectWhenQueueFull(deps, operation, flooded, bodyLimit), reserveUploadQuota],
    // A HEAD request for a stream would never end.
    exposeHeadRoute: handler.kind !== 'stream',
    errorHandler(error, request, reply) {
      // A browser that is cut off during an upload reports a network failure instead of the limit, so the rest is read and discarded.
      if (error.statusCode === 413 && trafficClass === 'staff' && declaredBodyBytes(request) <= maxDiscardedBytes)
        reply.removeHeader('connection')
      sendError(reply, toRequestError(error, request), languageOf(request), deps.log, pathOf(request), handler.refusal)
    },
    handler: async (request, reply) => {
      const started = process.hrtime.bigint()
      try {
        await serve(request, reply)
      } catch (error) {
        sendError(reply, toDomainError(error), languageOf(request), deps.log, operation.id, handler.refusal)
      } finally {
        deps.metrics.request(operation.id, reply.statusCode, Number(process.hrtime.bigint() - started) / 1e9)
      }
      return reply
    },
  })

  async function reserveUploadQuota(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const bytes = Math.min(bodyLimit, declaredBodyBytes(request))
    if (bytes <= anonymousBodyLimit) return
    // Check authentication and the upload quota before reading a large body.
    const { account } = await identifyCaller(deps, operation, request, 'zh')
    if (account === null && trafficClass === 'staff') throw new DomainError('NOT_SIGNED_IN')
    // Reject pipelined requests, which browsers never send: the `close` event that frees the quota might not fire.
    if (reply.raw.socket === null || reply.raw.destroyed) throw new DomainError('BAD_REQUEST')
    reply.raw.once('close', deps.sent[trafficClass].take(account?.id ?? networkOf(request.ip), bytes))
    const { socket } = request.raw
    // A request that a test injects has no real socket.
    if (!(socket instanceof Socket)) return
    const cutOff = () => socket.destroy()
    socket.setTimeout(idleTimeoutMilliseconds, cutOff)
    request.raw.once('end', () => socket.setTimeout(0, cutOff))
  }

  async function serve(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const language = languageOf(request)
    assertSameOrigin(deps, request)
    const caller = await identifyCaller(deps, operation, request, language)
    request.caller = caller
    const requester = { caller, network: networkOf(request.ip), device: deviceOf(deps.secrets, request) }
    const quotaName = trafficClass === 'strangers' && caller.account === null && requester.device.isKnown ? 'known' : trafficClass
    const release = deps.inWork[quotaName].take(clientKeyOf(requester), 1)
    try {
      await respond(request, reply, requester, language)
    } finally {
      release()
    }
  }

  async function respond(request: FastifyRequest, reply: FastifyReply, requester: Requester, language: 'zh' | 'en'): Promise<void> {
    const { caller } = requester
    if (trafficClass === 'strangers' && caller.account === null) deps.budget.take(`${operation.id} ${clientKeyOf(requester)}`)
    const urlInput = validateUrl(operation, request.params, queryOf(request), language)
    const authorizeCaller = (who: Caller) =>
      authorize(operation, who, urlInput, (id) => findNode(deps, clientKeyOf({ ...requester, caller: who }), id))
    const node = await authorizeCaller(caller).catch((error: unknown) => auditOutOfScopeAndThrow(deps, operation, caller, urlInput, error))
    const extras = createResponseBuffer(deps.origin.isSecure, request, reply)
    const call = {
      ...urlInput,
      body: validateBody(operation, request.body, language),
      node,
      ...requester,
      origin: String(deps.origin),
      answer: extras.answer,
    } as unknown as Call<Operation>
    if (handler.kind === 'stream') {
      const isStillLetIn = async () => void (await authorizeCaller(await identifyCaller(deps, operation, request, language)))
      return openStream(
        request,
        reply,
        {
          isStillLetIn,
          onChange: (recheck) =>
            deps.sessions.onChange((accountId) => (accountId ?? caller.account?.id) === caller.account?.id && recheck()),
        },
        (channel) => handler.work(call, channel),
      )
    }
    const markDone = operation.nameless === true ? undefined : deps.lowPriority.claim()
    const result = await runUnlessRepeated(request, call, extras.isPlainJson).finally(markDone)
    if (trafficClass === 'strangers') await reportPublicPdf(deps, operation, clientKeyOf(requester), extras.findPdfHash())
    setStandardHeaders(reply)
    if (operation.anySite === true) reply.headers({ 'access-control-allow-origin': '*', 'cross-origin-resource-policy': 'cross-origin' })
    if (extras.send()) return
    if (deps.checkAnswers) validateResponse(operation, result)
    reply.type('application/json; charset=utf-8').send(JSON.stringify(result))
  }

  function runUnlessRepeated({ headers }: FastifyRequest, call: Call<Operation>, isPlainJson: () => boolean): Promise<unknown> {
    const key = headers['idempotency-key']
    if (typeof key !== 'string' || !acceptsIdempotencyKey(operation)) return run(call)
    const within: RunInTransaction = (work) => deps.turns.staff.run(clientKeyOf(call), () => transactWithRetry(deps.pool, work))
    return runOnce({ secrets: deps.secrets, within }, { key, operation, call, isPlainJson }, () => run(call))
  }
}

/** Bytes of the body, as far as the headers tell. */
const declaredBodyBytes = ({ headers }: FastifyRequest): number =>
  headers['transfer-encoding'] === undefined ? Number(headers['content-length'] ?? 0) : Infinity

/** Rejects a request before reading its body when the queue is full. */
function rejectWhenQueueFull({ metrics }: RouteDependencies, { id }: Operation, queue: FairQueue, bodyLimit: number): onRequestHookHandler {
  const sendRejection = createCachedErrorSender(id)
  return (request, reply, next) => {
    const error = queue.refusalOf(networkOf(request.ip))
    if (error === undefined) return next()
    // Keeping the connection open would require reading the whole oversized body.
    if (declaredBodyBytes(request) > bodyLimit) reply.raw.setHeader('connection', 'close')
    sendRejection(reply, error, languageOf(request))
    metrics.request(id, error.status, 0)
  }
}

interface Runner {
  run: (call: Call<Operation>) => Promise<unknown>
  /** The queue of a low-priority operation, which a flood keeps full. */
  flooded?: FairQueue
}

const runUnchecked: typeof runCheckingRefusals = (work, within) => work(within)

function createRunner(deps: RouteDependencies, handler: RouteHandler): Runner {
  const trafficClass = trafficClassOf(handler.operation)
  const pool = trafficClass === 'strangers' ? deps.strangersPool : deps.pool
  if (handler.kind === 'batch') {
    const selfOf = (call: Call<Operation>) => call.caller.account?.subjectId ?? null
    const batch = new GroupCommit<Call<Operation>, unknown>(pool, handler.most, handler.work, selfOf)
    return { run: (call) => batch.add(clientKeyOf(call), call) }
  }
  if (handler.kind === 'stream') return { run: () => Promise.resolve() }
  const reads = ['GET', 'HEAD'].includes(handler.operation.method)
  const options = {
    reads,
    snapshot: reads || handler.operation.onlyReads === true,
    ...(isListInScope(handler.operation) ? { planned: 'each' as const } : {}),
  }
  const within =
    (call: Call<Operation>, pause?: Pause): RunInTransaction =>
    (work) => {
      const until = Date.now() + queueTimeoutMilliseconds
      return deps.turns[trafficClass].run(clientKeyOf(call), async () => {
        if (Date.now() > until) throw new DomainError('BUSY', { retryAfter: 5 })
        const callOptions = { caller: call.caller, pause, ...options }
        const standby = handler.prefersStandby === true ? deps.standby : undefined
        return standby === undefined ? transactWithRetry(pool, work, callOptions) : standby.read(work, callOptions)
      })
    }
  const runSteps = deps.checkAnswers ? runCheckingRefusals : runUnchecked
  const run =
    handler.kind === 'steps'
      ? (call: Call<Operation>, pause?: Pause) => runSteps((each) => handler.work(call, each), within(call, pause))
      : (call: Call<Operation>, pause?: Pause) => within(call, pause)((ctx) => handler.work(ctx, call))
  const limit = handler.limit ?? (trafficClass === 'strangers' ? anonymousLimit : undefined)
  if (limit === undefined) return { run }
  const queue = new FairQueue(limit.atOnce, limit.mostWaiting)
  if (limit.givesWay !== undefined) {
    const paced = deps.lowPriority.giveWay(limit.givesWay.restPerWork, run)
    return { run: (call) => queue.run(call.network, () => paced(call)), flooded: queue }
  }
  const knownDeviceQueue = new FairQueue(limit.atOnce, limit.mostWaiting)
  return {
    run: (call) => (trafficClass === 'strangers' && call.device.isKnown ? knownDeviceQueue : queue).run(clientKeyOf(call), () => run(call)),
  }
}

/** Is this a paged list within a scope? A scope may hold all rows or almost none. */
const isListInScope = ({ access, query }: Operation): boolean =>
  'within' in access && query instanceof z.ZodObject && 'limit' in query.shape

/** Out-of-scope requests allowed per person and hour. A stale page causes a few. */
const maxOutOfScopePerHour = 1000

/** Audits an out-of-scope request, which the caller sees as NOT_FOUND. @throws the given error, or TOO_MANY_ATTEMPTS */
async function auditOutOfScopeAndThrow(
  { pool, secrets, turns }: RouteDependencies,
  { id, access }: Operation,
  caller: Caller,
  { params }: { params: unknown },
  error: unknown,
): Promise<never> {
  const { account, post } = caller
  if (account !== null && post !== null && 'within' in access && error instanceof DomainError && error.code === 'NOT_FOUND') {
    const requestedId = (params as Record<string, string>)[access.within]
    const record = async (ctx: Context) => {
      await rateLimit(ctx, 'beyond', secrets.passing('account', account.id), maxOutOfScopePerHour, 3600)
      ctx.audit({ operation: id, county: post.node.county, subjectId: requestedId ?? null, rows: 0 })
    }
    await turns.staff.run(account.id, () => transactWithRetry(pool, record, { caller }))
  }
  throw error
}

const findNode = async ({ pool, hierarchy, turns }: RouteDependencies, clientKey: string, id: string) =>
  hierarchy.peek(id) ?? turns.staff.run(clientKey, () => transact(pool, (ctx) => hierarchy.find(ctx, id), { reads: true }))

async function reportPublicPdf(
  { strangersPool, turns }: RouteDependencies,
  { id }: Operation,
  clientKey: string,
  sha256: string | undefined,
): Promise<void> {
  if (sha256 === undefined) return
  await turns.strangers.run(clientKey, () => transact(strangersPool, async (ctx) => ctx.hooks.find(publicPdfHook)?.(ctx, sha256, id)))
}

function assertSameOrigin(deps: RouteDependencies, request: FastifyRequest): void {
  if (request.method === 'GET' || request.method === 'HEAD') return
  const { origin } = request.headers
  if (origin !== undefined && !deps.origin.includes(origin, request.host)) throw new DomainError('WRONG_ORIGIN')
}
