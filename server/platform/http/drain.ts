/** Graceful shutdown of the HTTP server, so that restarting one web process fails no request. */
import type { Server } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'

const maxDrainMilliseconds = 15_000
const pollMilliseconds = 50

/**
 * Stops accepting connections, and waits up to 15 seconds for running requests. It does not wait for event streams and downloads, which
 * clients resume.
 */
export async function drainServer(server: Server, countRunning: () => number): Promise<void> {
  if (!server.listening) return
  server.prependListener('request', (_request, response) => response.setHeader('connection', 'close'))
  server.close()
  for (const until = performance.now() + maxDrainMilliseconds; performance.now() < until;) {
    const isIdle = countRunning() === 0
    // Lets the last responses leave.
    await sleep(pollMilliseconds)
    if (isIdle && countRunning() === 0) return
  }
}
