/** Graceful shutdown of the HTTP server, so that restarting one web process fails no request. */
import type { Server } from 'node:http'
import { Server as TcpServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

const maxDrainMilliseconds = 15_000
const pollMilliseconds = 50
/** A proxy may be sending a request on an idle connection at any moment. Within this time it uses them up, or notices the stop. */
const proxyGraceMilliseconds = 5000

/**
 * Stops accepting connections, and waits up to 15 seconds for running requests. It does not wait for event streams and downloads, which
 * clients resume.
 */
export async function drainServer(server: Server, countRunning: () => number, isBehindProxy: boolean): Promise<void> {
  if (!server.listening) return
  server.prependListener('request', (_request, response) => response.setHeader('connection', 'close'))
  // The HTTP server's own `close` would also cut its idle connections.
  const closed = new Promise((resolve) => TcpServer.prototype.close.call(server, resolve))
  if (isBehindProxy) await Promise.race([closed, sleep(proxyGraceMilliseconds, undefined, { ref: false })])
  for (const until = performance.now() + maxDrainMilliseconds; performance.now() < until;) {
    const isIdle = countRunning() === 0
    // Lets the last responses leave.
    await sleep(pollMilliseconds)
    if (isIdle && countRunning() === 0) return
  }
}
