/** Routes for load balancers and Prometheus. */
import { createHash, timingSafeEqual } from 'node:crypto'
import type { FastifyInstance } from 'fastify'
import { type Pool, sql } from '../db/database.ts'
import { transact } from '../db/transact.ts'
import { type Projection, projectionLag } from '../events/projections.ts'
import type { Metrics } from '../load/metrics.ts'
import { setStandardHeaders } from './errorResponse.ts'

interface HealthDependencies {
  pool: Pool
  metrics: Metrics
  projections: readonly Projection[]
  /** Undefined disables `/metrics`. */
  metricsToken: string | undefined
}

const digest = (text: string): Buffer => createHash('sha256').update(text).digest()

/**
 * `/health`: the process responds. `/ready`: the database responds and accepts writes. `/metrics` needs the token, because it reveals how
 * busy the installation is, and also answers while the database is down.
 */
export function addHealthRoutes(http: FastifyInstance, { pool, metrics, projections, metricsToken }: HealthDependencies): void {
  const isReady = (): Promise<boolean> =>
    transact(pool, (ctx) => ctx.get(sql<{ ready: boolean }>`select not pg_is_in_recovery() as ready`), { reads: true }).then(
      ({ ready }) => ready,
      () => false,
    )
  // Pages tell the platform's answer from a gateway's by these headers, and set their clocks by it.
  http.get('/health', (_request, reply) => setStandardHeaders(reply).send({ alive: true }))
  http.get('/ready', async (_request, reply) => ((await isReady()) ? { ready: true } : reply.status(503).send({ ready: false })))
  http.get('/metrics', async (request, reply) => {
    const { authorization = '' } = request.headers
    if (metricsToken === undefined || !timingSafeEqual(digest(authorization), digest(`Bearer ${metricsToken}`))) return reply.callNotFound()
    const isUp = await isReady()
    metrics.setGauge('yigongli_database_up', '1 if this process can reach a database that accepts writes', Number(isUp))
    if (isUp) for (const { name } of projections) metrics.lag(name, await projectionLag(pool, name))
    return reply.type(metrics.registry.contentType).send(await (isUp ? metrics.scrape() : metrics.registry.metrics()))
  })
}
