/** Graceful shutdown of the HTTP server, so that restarting one web process fails no request. */
import type { Server, ServerResponse } from 'node:http'
import { type Socket, Server as TcpServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

const maxDrainMilliseconds = 15_000
const pollMilliseconds = 50
/** A proxy may be sending a request on an idle connection at any moment. Within this time it uses them up, or notices the stop. */
const proxyGraceMilliseconds = 5000

/** Node keeps the response on its socket, from the request's headers until the last byte is sent. */
type HttpSocket = Socket & { _httpMessage?: ServerResponse | null }

const isBusy = ({ _httpMessage: response }: HttpSocket): boolean =>
  response !== undefined && response !== null && response.getHeader('content-type') !== 'text/event-stream'

/**
 * Call it before the server listens.
 * @returns a function that stops accepting connections, and waits up to 15 seconds for running requests, uploads and downloads. It does
 * not wait for event streams, which clients resume.
 */
export function prepareDrain(server: Server, isBehindProxy: boolean): () => Promise<void> {
  const sockets = new Set<HttpSocket>()
  server.on('connection', (socket) => sockets.add(socket.once('close', () => sockets.delete(socket))))
  return async () => {
    if (!server.listening) return
    server.prependListener('request', (_request, response) => response.setHeader('connection', 'close'))
    // The HTTP server's own `close` would also cut its idle connections.
    const closed = new Promise((resolve) => TcpServer.prototype.close.call(server, resolve))
    if (isBehindProxy) await Promise.race([closed, sleep(proxyGraceMilliseconds, undefined, { ref: false })])
    const until = performance.now() + maxDrainMilliseconds
    while ([...sockets].some(isBusy) && performance.now() < until) await sleep(pollMilliseconds)
  }
}
