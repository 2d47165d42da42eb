/** Server-sent events to one subscriber. The client reconnects automatically and sends the id of its last event. */
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Channel } from '../operations/handle.ts'

/** A comment every 20 s keeps proxies from closing a quiet stream. */
const heartbeatMilliseconds = 20_000
/** Interval for rechecking the subscriber's access. A change in this process triggers an immediate check. */
const accessCheckMilliseconds = 10_000
/** A slow subscriber is disconnected when this much is buffered; it reconnects and resumes. */
const maxBufferedBytes = 256 * 1024

/** Access check that ends the stream when the subscriber signs out or loses their post. */
interface StreamAccess {
  /** @throws when the subscriber is no longer authorized */
  isStillLetIn(): Promise<void>
  /** Calls `recheck` after sessions or posts have changed in this process. @returns an unsubscribe function */
  onChange(recheck: () => void): () => void
}

/** Takes over the response and opens the stream; `work` sends events until the subscriber disconnects. */
export function openStream(request: FastifyRequest, reply: FastifyReply, access: StreamAccess, work: (channel: Channel) => void): void {
  reply.hijack()
  const disconnected = new AbortController()
  const { raw } = reply
  // Set separately, so that drain.ts can read it.
  raw.setHeader('content-type', 'text/event-stream').writeHead(200, {
    'cache-control': 'no-store',
    'x-accel-buffering': 'no',
    'x-content-type-options': 'nosniff',
  })
  raw.write('retry: 2000\n\n')
  const recheck = () => void access.isStillLetIn().catch(() => raw.end())
  const heartbeat = setInterval(() => raw.write(': here\n\n'), heartbeatMilliseconds)
  const recheckTimer = setInterval(recheck, accessCheckMilliseconds)
  const stopListening = access.onChange(recheck)
  const end = () => {
    clearInterval(heartbeat)
    clearInterval(recheckTimer)
    stopListening()
    disconnected.abort()
  }
  request.raw.on('close', end)
  raw.on('close', end)
  const lastId = request.headers['last-event-id']
  try {
    work({
      lastId: typeof lastId === 'string' ? lastId : null,
      closed: disconnected.signal,
      close: () => void raw.end(),
      send: (id, event, data) => {
        if (disconnected.signal.aborted) return
        if (raw.writableLength > maxBufferedBytes) return void raw.destroy()
        raw.write(`id: ${id}\nevent: ${event}\ndata: ${JSON.stringify(data)}\n\n`)
      },
    })
  } catch (error) {
    raw.destroy()
    throw error
  }
}
