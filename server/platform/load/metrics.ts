/** Operator metrics in the Prometheus text format. They contain no personal data. */
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client'
import type { Pool } from '../db/database.ts'
import type { SmsOutcome } from '../notifications/sms.ts'

let processMetrics: Registry | undefined

/** Their monitors cannot be stopped, so all apps of a process share one set. */
function getProcessMetrics(): Registry {
  if (processMetrics === undefined) collectDefaultMetrics({ register: (processMetrics = new Registry()) })
  return processMetrics
}

export class Metrics {
  readonly registry = Registry.merge([getProcessMetrics()])
  readonly #requests = new Histogram({
    name: 'yigongli_request_seconds',
    help: 'Time to answer, by operation and status class',
    labelNames: ['operation', 'status'],
    buckets: [0.005, 0.01, 0.025, 0.05, 0.1, 0.2, 0.3, 0.5, 1, 2.5, 5],
    registers: [this.registry],
  })
  readonly #lag = new Gauge({
    name: 'yigongli_projection_lag_seconds',
    help: 'Age of the oldest event a projection has not read',
    labelNames: ['projection'],
    registers: [this.registry],
  })
  readonly #drift = new Counter({
    name: 'yigongli_rollup_drift_total',
    help: 'Rollup rows that differed from the records at reconciliation',
    registers: [this.registry],
  })
  readonly #witnessed = new Gauge({
    name: 'yigongli_audit_witnessed_seconds',
    help: 'Unix time at which the witness last had everything that was in the audit',
    registers: [this.registry],
  })

  readonly #sms = new Counter({
    name: 'yigongli_sms_total',
    help: 'Tries to send a text message, by outcome: accepted, retry, refused, broken, unknown',
    labelNames: ['outcome'],
    registers: [this.registry],
  })
  readonly #internalErrors = new Counter({
    name: 'yigongli_internal_errors_total',
    help: 'Responses with status 500. Each is a bug, unlike a 503',
    registers: [this.registry],
  })
  readonly #heavyReads = new Counter({
    name: 'yigongli_heavy_reads_total',
    help: 'Reads that may use the standby, by the server that ran them; counted only if a standby is configured',
    labelNames: ['server'],
    registers: [this.registry],
  })
  readonly #collectors = new Set<() => Promise<void>>()

  constructor(pool: Pool) {
    // An alert on the rate misses the first increase of a series that did not exist before.
    for (const outcome of ['accepted', 'retry', 'refused', 'broken', 'unknown']) this.#sms.inc({ outcome }, 0)
    for (const server of ['standby', 'primary']) this.#heavyReads.inc({ server }, 0)
    new Gauge({
      name: 'yigongli_database_connections',
      help: 'Connections of the web pool',
      labelNames: ['state'],
      registers: [this.registry],
      collect() {
        const { total, idle, waiting } = pool.load()
        this.set({ state: 'total' }, total)
        this.set({ state: 'idle' }, idle)
        this.set({ state: 'waiting' }, waiting)
      },
    })
  }

  /** Calls `collect` before each scrape. @returns a stop function */
  onScrape(collect: () => Promise<void>): () => void {
    this.#collectors.add(collect)
    return () => void this.#collectors.delete(collect)
  }

  async scrape(): Promise<string> {
    for (const collect of this.#collectors) await collect()
    return this.registry.metrics()
  }

  /** Sets a module's own gauge, and registers it on first use. */
  setGauge(name: string, help: string, value: number): void {
    const known = this.registry.getSingleMetric(name)
    const gauge = known instanceof Gauge ? known : new Gauge({ name, help, registers: [this.registry] })
    gauge.set(value)
  }

  request(operation: string, status: number, seconds: number): void {
    this.#requests.observe({ operation, status: `${Math.floor(status / 100)}xx` }, seconds)
    if (status === 500) this.#internalErrors.inc()
  }

  heavyRead(server: 'standby' | 'primary'): void {
    this.#heavyReads.inc({ server })
  }

  lag(projection: string, seconds: number): void {
    this.#lag.set({ projection }, seconds)
  }

  sms(outcome: SmsOutcome): void {
    this.#sms.inc({ outcome: outcome.toLowerCase() })
  }

  witnessed(): void {
    this.#witnessed.setToCurrentTime()
  }

  drift(rows: number): void {
    this.#drift.inc(rows)
  }
}
