/** The station node's request handler. It serves its own offices' queues and parcels locally, and proxies everything else. */
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { buffer } from 'node:stream/consumers'
import { isDeepStrictEqual } from 'node:util'
import { signOut } from '#contract/portal/identity'
import { listParcels, nodeHeader, putParcel, removeParcel } from '#contract/node'
import { type BodyOf, type Operation, type ParamsOf, placeOf, type ReturnsOf } from '#contract/operation'
import { allTaken, callsOf, type Queue, withBrought, withCall, withNobodyLost, withTicket } from '#contract/public-services/queue'
import { callTicket, getCalls, getQueue, putQueue, putTicket } from '#contract/public-services/stations'
import { type ClerkSessions, sessionOf } from './authentication.ts'
import type { StationStore, StoredParcel } from './disk.ts'
import type { Upstream } from './upstream.ts'
import type { Settings } from './settings.ts'

/**
 * Storage limits, enough for weeks of a busy station with scans. Notes have their own limit, because they are rewritten with every ticket.
 */
const storageLimits = { parcels: 10_000, bytes: 4 * 1024 ** 3, noteBytes: 2 * 1024 ** 2 }

/**
 * Checks the storage limits. The clerk's own parcels count double, so that one clerk can use at most half of the space that the others
 * leave.
 */
function fitsQuota(parcels: readonly StoredParcel[], parcel: StoredParcel): boolean {
  const counted = [...parcels, parcel].flatMap((one) => (one.owner === parcel.owner ? [one, one] : one))
  return (
    counted.length <= storageLimits.parcels &&
    counted.reduce((sum, { bytes }) => sum + bytes, 0) <= storageLimits.bytes &&
    Buffer.byteLength(JSON.stringify(counted.map(({ note }) => note))) <= storageLimits.noteBytes
  )
}

const done = { done: true } as const

class HttpError extends Error {
  readonly status: number
  readonly body: object

  constructor(status: number, code: string, { zh, en }: { zh: string; en: string }, fields: { path: string; message: string }[] = []) {
    super(code)
    this.status = status
    this.body = { status, code, title: `${zh} / ${en}`, fields }
  }
}

const invalidError = (fields: { path: string; message: string }[]) =>
  new HttpError(400, 'INVALID', { zh: '提交内容无效', en: 'The submitted data is invalid' }, fields)
const diskFullError = () =>
  new HttpError(507, 'STORAGE_FULL', {
    zh: '站点主机存储空间不足，请清理磁盘',
    en: 'The station node’s storage is full. Free up disk space',
  })
const quotaExceededError = () =>
  new HttpError(507, 'STORAGE_FULL', {
    zh: '您在站点主机暂存的办件已达上限，请等待同步或清除已退回办件',
    en: 'Your quota on the station node is full. Wait for sync or remove rejected items',
  })
const unknownSessionError = () =>
  new HttpError(503, 'OFFLINE', {
    zh: '无法连接平台，站点主机暂不能验证登录状态，请等待网络恢复',
    en: 'The platform is unreachable, so the station node cannot verify your session. Wait for the connection to return',
  })
const unexpectedError = () =>
  new HttpError(500, 'UNEXPECTED', { zh: '站点主机异常，请查看运行日志', en: 'Station node error. Check its console output' })
const wrongOriginError = () => new HttpError(403, 'WRONG_ORIGIN', { zh: '请通过站点主机网址访问', en: 'Use the station node’s address' })

interface Call<O> {
  officeId: string
  params: ParamsOf<O>
  body: BodyOf<O>
  queue: Queue
  /** Hash of the clerk's account. */
  owner: string
}

interface LocalRoute {
  operation: Operation
  work: (call: Omit<Call<Operation>, 'body'> & { body: unknown }) => unknown
}

const localRoute = <O extends Operation>(operation: O, work: (call: Call<O>) => ReturnsOf<O>) =>
  ({ operation, work }) as unknown as LocalRoute

function createLocalRoutes(disk: StationStore, upstream: Upstream, sessions: ClerkSessions): LocalRoute[] {
  const saveQueue = (officeId: string, queue: Queue) => {
    sessions.keepQueue(officeId, queue)
    return queue
  }
  return [
    localRoute(getQueue, ({ queue }) => queue),
    localRoute(putQueue, ({ officeId, queue, body }) => saveQueue(officeId, withNobodyLost(queue, withBrought(queue, body)))),
    localRoute(callTicket, ({ officeId, queue, body }) => saveQueue(officeId, withCall(queue, body))),
    localRoute(putTicket, ({ officeId, queue, params, body }) => {
      const taken = withTicket(queue, params.ticketId, body.lane)
      if (taken === undefined) throw new HttpError(409, 'WRONG_STATE', allTaken)
      saveQueue(officeId, taken[0])
      return taken[1]
    }),
    localRoute(listParcels, ({ officeId }) => ({
      reached: upstream.isUp,
      items: disk.state.parcels.flatMap(({ id, note, stands, officeId: of }) => (of === officeId ? { id, note, stands } : [])),
    })),
    localRoute(putParcel, ({ officeId, owner, params: { parcelId: id }, body: { packageId, sealed, note } }) => {
      const { parcels } = disk.state
      if (parcels.some((one) => one.id === id)) return done
      const times = { cameAt: sessions.platformMs, since: Date.now(), triedAt: 0 }
      const parcel: StoredParcel = { id, officeId, owner, packageId, note, stands: 'waiting', bytes: sealed.length, ...times }
      if (!fitsQuota(parcels, parcel)) throw quotaExceededError()
      disk.keepParcel(parcel, sealed)
      return done
    }),
    localRoute(removeParcel, ({ officeId, params }) => {
      disk.keep({
        parcels: disk.state.parcels.filter((one) => !(one.id === params.parcelId && one.officeId === officeId && one.stands === 'refused')),
      })
      return done
    }),
  ]
}

/** Returns the path parameters if the request matches this operation. */
function paramsOf(operation: Operation, { method, url }: Http2ServerRequest): Record<string, string> | undefined {
  const found = new RegExp(`^${placeOf(operation).replaceAll(/:(\w+)/g, '(?<$1>[^/?]+)')}(\\?|$)`).exec(url)
  return method === operation.method && found !== null ? { ...found.groups } : undefined
}

function validate(part: 'params' | 'body', schema: Operation['body'], value: unknown): unknown {
  const parsed = schema?.safeParse(value)
  if (parsed?.success === false)
    throw invalidError(parsed.error.issues.slice(0, 10).map(({ path, message }) => ({ path: [part, ...path].join('.'), message })))
  return parsed?.data
}

async function bodyOf({ body, bodyLimit = 256 * 1024 }: Operation, request: Http2ServerRequest): Promise<unknown> {
  if (body === undefined) return undefined
  const badBodyError = invalidError([
    { path: 'body', message: `需要 ${bodyLimit} 字节以内的 JSON / must be JSON of a stated length, at most ${bodyLimit} bytes` },
  ])
  if (!(Number(request.headers['content-length']) <= bodyLimit)) throw badBodyError
  const sent = await buffer(request)
    .then((bytes) => JSON.parse(bytes.toString()) as unknown)
    .catch(() => Promise.reject(badBodyError))
  return validate('body', body, sent)
}

function send(response: Http2ServerResponse, status: number, body: unknown): void {
  const type = status < 400 ? 'application/json' : 'application/problem+json'
  const headers = { 'content-type': `${type}; charset=utf-8`, 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' }
  response.writeHead(status, { ...headers, [nodeHeader]: 'yes' }).end(JSON.stringify(body))
}

/**
 * Creates the request handler. It rejects requests from other origins, because the proxy replaces the Origin header with the platform's.
 */
export function createRequestHandler(
  { own: { origin }, offices }: Settings,
  disk: StationStore,
  upstream: Upstream,
  sessions: ClerkSessions,
) {
  const localRoutes = createLocalRoutes(disk, upstream, sessions)

  async function handleLocally({ operation, work }: LocalRoute, request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    const params = validate('params', operation.params, paramsOf(operation, request)) as { organisationId: string }
    const [officeId, session] = [params.organisationId, sessionOf(request)]
    const admission = await sessions.admit(session, officeId)
    if ('refusal' in admission) {
      if (admission.refusal === undefined) throw unknownSessionError()
      return send(response, admission.refusal.status, admission.refusal.body)
    }
    const body = await bodyOf(operation, request)
    // Read the queue again: another desk may have changed it while the body arrived.
    const latest = () => sessions.findQueue(officeId) ?? admission.queue
    send(response, 200, work({ officeId, params, body, queue: latest(), owner: admission.owner }))
    // Update the platform's copy, which residents' phones read. If this fails, the next request repeats it.
    if (admission.theirs !== undefined && !isDeepStrictEqual(admission.theirs.today, latest().today))
      await upstream.ask(putQueue, session, { params, body: latest().today })
  }

  async function serve(request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    if (!/^\/[!-~]*$/.test(request.url) || (request.headers.origin ?? origin) !== origin) throw wrongOriginError()
    const found = localRoutes.find(({ operation }) => offices.includes(paramsOf(operation, request)?.['organisationId'] ?? ''))
    if (found !== undefined) return handleLocally(found, request, response)
    const stationId = paramsOf(getCalls, request)?.['stationId'] ?? ''
    const queue = offices.includes(stationId) ? sessions.findQueue(stationId) : undefined
    if (queue !== undefined) return send(response, 200, callsOf(queue))
    if (paramsOf(signOut, request) !== undefined)
      response.on('finish', () => {
        try {
          if (response.headersSent && response.statusCode === 200) sessions.forget(sessionOf(request))
        } catch (error) {
          console.error(error)
        }
      })
    upstream.pass(request, response)
  }

  return (request: Http2ServerRequest, response: Http2ServerResponse): void =>
    void serve(request, response).catch((error: unknown) => {
      if (!(error instanceof HttpError)) console.error(error)
      const { status, body } = error instanceof HttpError ? error : 'syscall' in (error as Error) ? diskFullError() : unexpectedError()
      if (!response.headersSent) send(response, status, body)
    })
}
