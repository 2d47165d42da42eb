/**
 * Builds routes from the list of operations, so that every operation goes through the same steps:
 * limit → identify → validate the URL → authorize → validate the body → transact → handle → respond.
 * Authorization comes before body validation, so unauthorized callers learn nothing about an operation's input.
 */
import { Socket } from 'node:net'
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest, type onRequestHookHandler } from 'fastify'
import type { Logger } from 'pino'
import { z } from 'zod'
import { type Operation, placeOf } from '#contract/operation'
import { deviceOf, identify, networkOf, queryOf } from './requestIdentity.ts'
import { authorize } from '../operations/authorize.ts'
import { Batch } from '../load/groupCommit.ts'
import { JsonText } from '../operations/body.ts'
import type { Caller } from '../db/caller.ts'
import { carrier } from './response.ts'
import { clockAhead } from '../runtime/clock.ts'
import type { Context, Pause } from '../db/context.ts'
import { transact, transactWithRetry } from '../db/transact.ts'
import type { Pool } from '../db/database.ts'
import { DomainError } from '../runtime/errors.ts'
import type { Call, RouteHandler, Limit, RunInTransaction } from '../operations/handle.ts'
import type { CachedHierarchy } from '../db/hierarchy.ts'
import type { Metrics } from '../load/metrics.ts'
import { Origin } from '../runtime/origin.ts'
import { languageOf, pathOf, present, presentOften, presentToSocket, protectiveHeaders, toDomainError } from './errorResponse.ts'
import type { LowPriorityScheduler } from '../load/lowPriority.ts'
import { Quota } from '../load/quota.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { Sessions } from '../auth/sessions.ts'
import { openStream } from './sse.ts'
import { rateLimit, Budget } from '../load/rateLimit.ts'
import { FairQueue } from '../load/fairQueue.ts'
import { validateUrl, validateResponse, validateBody } from '../operations/validate.ts'

/** Default limit per public operation. It is below the size of the anonymous pool, and networks are served round-robin. */
const strangersLimit: Limit = { atOnce: 3, mostWaiting: 500 }

/** Connections that one person, or one anonymous network, may use at once. Their other requests wait. */
const mostOfOne = 3
/** Connections reserved for group commits and session lookups. */
const spare = 2
/** A request that waited this long for a connection is rejected, so that the queue drains while the database is stalled. */
const patienceMilliseconds = 30_000

const defaultBodyLimit = 1024 * 1024
/** Default body limit of public operations. */
const strangersBodyLimit = 64 * 1024
/**
 * In-flight request limits per class of caller: [total, per person or network]. Further requests get BUSY instead of slowing down all
 * others.
 */
const mostInWork = { staff: [3000, 1000], known: [300, 20], strangers: [1500, 150] } as const
type Side = 'staff' | 'strangers'
/** Bytes of large bodies in memory, reserved from before reading until the response: [total, per person or network]. */
const mostSent = { staff: [200 * 2 ** 20, 50 * 2 ** 20], strangers: [100 * 2 ** 20, 6 * 2 ** 20] } as const
/** Timeout for receiving a whole request. Three megabytes take five minutes on a poor connection. */
const requestMilliseconds = 600_000

/** Idle timeout while receiving a large body, because a stalled upload holds quota. */
const silentMilliseconds = 20_000

export interface HttpParts {
  pool: Pool
  /** A separate pool for public operations, so that signed-in users never wait behind anonymous traffic. */
  strangersPool: Pool
  sessions: Sessions
  secrets: Secrets
  hierarchy: CachedHierarchy
  log: Logger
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
export function buildHttp(parts: HttpParts, operations: readonly Operation[], handled: readonly RouteHandler[]): FastifyInstance {
  const { log } = parts
  const app = fastify({
    logger: false,
    bodyLimit: defaultBodyLimit,
    routerOptions: { maxParamLength: 200 },
    forceCloseConnections: true,
    requestTimeout: requestMilliseconds,
    trustProxy: [...parts.proxies],
    clientErrorHandler: presentToSocket,
    frameworkErrors: (error, request, reply) => present(reply, toDomainError(error), languageOf(request), log, ''),
  })
  // Bodies stay raw here; they are parsed and validated after authorization.
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body))
  app.addContentTypeParser('application/json', { parseAs: 'buffer' }, (_request, body: Buffer, done) =>
    done(null, body.length === 0 ? undefined : new JsonText(body)),
  )
  const door: Door = {
    ...parts,
    origin: new Origin(app, parts.publicUrl),
    budget: new Budget(),
    inWork: { staff: new Quota(...mostInWork.staff), known: new Quota(...mostInWork.known), strangers: new Quota(...mostInWork.strangers) },
    sent: { staff: new Quota(...mostSent.staff), strangers: new Quota(...mostSent.strangers) },
    turns: {
      staff: new FairQueue(Math.max(1, parts.pool.size - spare), mostInWork.staff[0], mostOfOne),
      strangers: new FairQueue(parts.strangersPool.size, mostInWork.strangers[0], mostOfOne),
    },
  }
  const byId = new Map(handled.map((h) => [h.operation.id, h]))
  if (byId.size !== handled.length) throw new Error('two handlers for one operation')
  for (const operation of operations) {
    const h = byId.get(operation.id)
    if (h === undefined) throw new Error(`operation ${operation.id} has no handler`)
    route(app, door, h)
  }
  app.setNotFoundHandler((request, reply) => present(reply, new DomainError('NOT_FOUND'), languageOf(request), log, pathOf(request)))
  app.setErrorHandler((error, request, reply) => present(reply, toDomainError(error), languageOf(request), log, pathOf(request)))
  return app
}

interface Door extends HttpParts {
  origin: Origin
  budget: Budget
  /** `known`: anonymous requests from a device with an earlier sign-in. Other anonymous traffic cannot use up their quota. */
  inWork: Record<keyof typeof mostInWork, Quota>
  sent: Record<Side, Quota>
  /** Queues for the connections of each pool. */
  turns: Record<Side, FairQueue>
}

const sideOf = ({ access }: Operation): Side => ('public' in access || 'secret' in access ? 'strangers' : 'staff')

type Asker = Pick<Call<Operation>, 'caller' | 'network' | 'device'>

/** The client's key in queues and quotas. */
const whoOf = ({ caller, network, device }: Asker): string => caller.account?.id ?? (device.isKnown ? device.id : network)

function route(app: FastifyInstance, parts: Door, handled: RouteHandler): void {
  const { operation } = handled
  const side = sideOf(operation)
  const { run, flooded } = runner(parts, handled)
  const bodyLimit = operation.bodyLimit ?? (side === 'strangers' ? strangersBodyLimit : defaultBodyLimit)
  app.route({
    method: operation.method,
    url: placeOf(operation),
    bodyLimit,
    onRequest: flooded === undefined ? makeRoom : [turnAway(parts, operation, flooded, bodyLimit), makeRoom],
    // A HEAD request for a stream would never end.
    exposeHeadRoute: handled.kind !== 'stream',
    errorHandler: (error, request, reply) =>
      present(reply, toDomainError(error), languageOf(request), parts.log, pathOf(request), handled.refusal),
    handler: async (request, reply) => {
      const started = process.hrtime.bigint()
      try {
        await serve(request, reply)
      } catch (error) {
        present(reply, toDomainError(error), languageOf(request), parts.log, operation.id, handled.refusal)
      } finally {
        parts.metrics.request(operation.id, reply.statusCode, Number(process.hrtime.bigint() - started) / 1e9)
      }
      return reply
    },
  })

  async function makeRoom(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const bytes = Math.min(bodyLimit, announced(request))
    if (bytes <= strangersBodyLimit) return
    // Check authentication and the upload quota before reading a large body.
    const { account } = await identify(parts, operation, request, 'zh')
    if (account === null && side === 'staff') throw new DomainError('NOT_SIGNED_IN')
    // Reject pipelined requests, which browsers never send: the `close` event that frees the quota might not fire.
    if (reply.raw.socket === null || reply.raw.destroyed) throw new DomainError('BAD_REQUEST')
    reply.raw.once('close', parts.sent[side].take(account?.id ?? networkOf(request.ip), bytes))
    const { socket } = request.raw
    // A request that a test injects has no real socket.
    if (!(socket instanceof Socket)) return
    const cutOff = () => socket.destroy()
    socket.setTimeout(silentMilliseconds, cutOff)
    request.raw.once('end', () => socket.setTimeout(0, cutOff))
  }

  async function serve(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const language = languageOf(request)
    sameOrigin(parts, request)
    const caller = await identify(parts, operation, request, language)
    const asker = { caller, network: networkOf(request.ip), device: deviceOf(parts.secrets, request) }
    const room = side === 'strangers' && caller.account === null && asker.device.isKnown ? 'known' : side
    const leave = parts.inWork[room].take(whoOf(asker), 1)
    try {
      await answer(request, reply, asker, language)
    } finally {
      leave()
    }
  }

  async function answer(request: FastifyRequest, reply: FastifyReply, asker: Asker, language: 'zh' | 'en'): Promise<void> {
    const { caller } = asker
    if (side === 'strangers' && caller.account === null) parts.budget.take(`${operation.id} ${whoOf(asker)}`)
    const address = validateUrl(operation, request.params, queryOf(request), language)
    const mayStill = (who: Caller) => authorize(operation, who, address, (id) => find(parts, whoOf({ ...asker, caller: who }), id))
    const node = await mayStill(caller).catch((error: unknown) => refuseBeyond(parts, operation, caller, address, error))
    const carried = carrier(parts.origin.isSecure, request, reply)
    const call = {
      ...address,
      body: validateBody(operation, request.body, language),
      node,
      ...asker,
      origin: String(parts.origin),
      answer: carried.answer,
    } as unknown as Call<Operation>
    if (handled.kind === 'stream') {
      const isStillLetIn = async () => void (await mayStill(await identify(parts, operation, request, language)))
      return openStream(
        request,
        reply,
        {
          isStillLetIn,
          onChange: (look) => parts.sessions.onChange((whose) => (whose ?? caller.account?.id) === caller.account?.id && look()),
        },
        (channel) => handled.work(call, channel),
      )
    }
    const isDone = operation.nameless === true ? undefined : parts.lowPriority.claim()
    const result = await run(call).finally(isDone)
    reply.headers(protectiveHeaders)
    // Phones set their clocks from this header, and Node's default ignores the test clock.
    if (clockAhead() !== 0) reply.header('date', new Date().toUTCString())
    if (operation.anySite === true) reply.headers({ 'access-control-allow-origin': '*', 'cross-origin-resource-policy': 'cross-origin' })
    if (carried.send()) return
    if (parts.checkAnswers) validateResponse(operation, result)
    reply.type('application/json; charset=utf-8').send(JSON.stringify(result))
  }
}

/** Bytes of the body, as far as the headers tell. */
const announced = ({ headers }: FastifyRequest): number =>
  headers['transfer-encoding'] === undefined ? Number(headers['content-length'] ?? 0) : Infinity

/** Rejects a request before reading its body when the queue is full. */
function turnAway({ metrics }: Door, { id }: Operation, line: FairQueue, bodyLimit: number): onRequestHookHandler {
  const refuse = presentOften(id)
  return (request, reply, goOn) => {
    const refusal = line.refusalOf(networkOf(request.ip))
    if (refusal === undefined) return goOn()
    // Keeping the connection open would require reading the whole oversized body.
    if (announced(request) > bodyLimit) reply.raw.setHeader('connection', 'close')
    refuse(reply, refusal, languageOf(request))
    metrics.request(id, refusal.status, 0)
  }
}

interface Runner {
  run: (call: Call<Operation>) => Promise<unknown>
  /** The queue of a low-priority operation, which a flood keeps full. */
  flooded?: FairQueue
}

function runner(parts: Door, handled: RouteHandler): Runner {
  const side = sideOf(handled.operation)
  const pool = side === 'strangers' ? parts.strangersPool : parts.pool
  if (handled.kind === 'batch') {
    const selfOf = (call: Call<Operation>) => call.caller.account?.subjectId ?? null
    const batch = new Batch<Call<Operation>, unknown>(pool, handled.most, handled.work, selfOf)
    return { run: (call) => batch.add(whoOf(call), call) }
  }
  if (handled.kind === 'stream') return { run: () => Promise.resolve() }
  const options = {
    reads: handled.operation.method === 'GET',
    ...(isListInScope(handled.operation) ? { planned: 'each' as const } : {}),
  }
  const within =
    (call: Call<Operation>, pause?: Pause): RunInTransaction =>
    (work) => {
      const until = Date.now() + patienceMilliseconds
      return parts.turns[side].run(whoOf(call), async () => {
        if (Date.now() > until) throw new DomainError('BUSY', { retryAfter: 5 })
        return transactWithRetry(pool, work, { caller: call.caller, pause, ...options })
      })
    }
  const run =
    handled.kind === 'steps'
      ? (call: Call<Operation>, pause?: Pause) => handled.work(call, within(call, pause))
      : (call: Call<Operation>, pause?: Pause) => within(call, pause)((ctx) => handled.work(ctx, call))
  const limit = handled.limit ?? (side === 'strangers' ? strangersLimit : undefined)
  if (limit === undefined) return { run }
  const turns = new FairQueue(limit.atOnce, limit.mostWaiting)
  if (limit.givesWay !== undefined) {
    const paced = parts.lowPriority.giveWay(limit.givesWay.restPerWork, run)
    return { run: (call) => turns.run(call.network, () => paced(call)), flooded: turns }
  }
  const ofKnown = new FairQueue(limit.atOnce, limit.mostWaiting)
  return { run: (call) => (side === 'strangers' && call.device.isKnown ? ofKnown : turns).run(whoOf(call), () => run(call)) }
}

/** Is this a paged list within a scope? A scope may hold all rows or almost none. */
const isListInScope = ({ access, query }: Operation): boolean =>
  'within' in access && query instanceof z.ZodObject && 'limit' in query.shape

/** Out-of-scope requests allowed per person and hour. A stale page causes a few. */
const beyondAnHour = 1000

/** Audits an out-of-scope request, which the caller sees as NOT_FOUND. @throws the given error, or TOO_MANY_ATTEMPTS */
async function refuseBeyond(
  { pool, secrets, turns }: Door,
  { id, access }: Operation,
  caller: Caller,
  { params }: { params: unknown },
  error: unknown,
): Promise<never> {
  const { account, post } = caller
  if (account !== null && post !== null && 'within' in access && error instanceof DomainError && error.code === 'NOT_FOUND') {
    const asked = (params as Record<string, string>)[access.within]
    const record = async (ctx: Context) => {
      await rateLimit(ctx, 'beyond', secrets.passing('account', account.id), beyondAnHour, 3600)
      ctx.audit({ operation: id, county: post.node.county, subjectId: asked ?? null, rows: 0 })
    }
    await turns.staff.run(account.id, () => transactWithRetry(pool, record, { caller }))
  }
  throw error
}

const find = async ({ pool, hierarchy, turns }: Door, who: string, id: string) =>
  hierarchy.peek(id) ?? turns.staff.run(who, () => transact(pool, (ctx) => hierarchy.find(ctx, id), { reads: true }))

function sameOrigin(parts: Door, request: FastifyRequest): void {
  if (request.method === 'GET' || request.method === 'HEAD') return
  const { origin } = request.headers
  if (origin !== undefined && !parts.origin.includes(origin, request.host)) throw new DomainError('WRONG_ORIGIN')
}
