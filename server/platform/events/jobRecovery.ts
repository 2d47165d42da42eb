/**
 * Releases the jobs of dead workers, which the queue itself does only after four hours. A worker holds a session advisory lock for each job
 * that it runs, and PostgreSQL drops it with the connection. Unlike a heartbeat, the lock survives a blocked event loop.
 */
import { setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import type { Logger } from 'pino'

/** The first key of the advisory locks. The second is the job's id, cut to 31 bits. */
const lockClass = 74_001
/** Checks in a row that must find no lock. After a lost connection, a live worker takes its locks again within two checks. */
const missesBeforeRelease = 5
/** PostgreSQL ends the session of a machine that has been unreachable for 25 s. */
const keepAliveSql =
  'set tcp_keepalives_idle = 10; set tcp_keepalives_interval = 5; set tcp_keepalives_count = 3; set tcp_user_timeout = 25000'

const lockSql = `select pg_advisory_lock_shared(${lockClass}, (id & 2147483647)::int) from unnest($1::bigint[]) id`
const unlockSql = `select pg_advisory_unlock_shared(${lockClass}, ($1::bigint & 2147483647)::int)`
const orphansSql = `
  select concat_ws(' ', id, locked_at) as run from graphile_worker._private_jobs where locked_at is not null and id & 2147483647 not in (
    select objid::bigint from pg_locks where locktype = 'advisory' and classid = ${lockClass} and objsubid = 2
      and database = (select oid from pg_database where datname = current_database()))`
// A running job that was replaced through its key has no attempts left, and is no failure.
const releaseSql = `
  with released as (
    update graphile_worker._private_jobs
    set locked_at = null, locked_by = null, last_error = case when attempts < max_attempts then 'the worker died' else last_error end
    where concat_ws(' ', id, locked_at) = any($1) returning job_queue_id)
  update graphile_worker._private_job_queues set locked_at = null, locked_by = null where id in (select job_queue_id from released)`

export class JobRecovery {
  readonly #url: string
  readonly #log: Logger
  readonly #running = new Set<string>()
  readonly #stopping = new AbortController()
  readonly #watching: Promise<void>
  #client: pg.Client | undefined

  constructor(url: string, log: Logger, checkMilliseconds = 5000) {
    this.#url = url
    this.#log = log
    this.#watching = this.#watch(checkMilliseconds)
  }

  /** Marks the job as alive while `work` runs. If the connection is down, the next one takes the lock. */
  async hold(jobId: string, work: () => Promise<void>): Promise<void> {
    this.#running.add(jobId)
    try {
      await this.#client?.query(lockSql, [[jobId]]).catch(() => {})
      await work()
    } finally {
      this.#running.delete(jobId)
      void this.#client?.query(unlockSql, [jobId]).catch(() => {})
    }
  }

  stop(): Promise<void> {
    this.#stopping.abort()
    return this.#watching
  }

  async #watch(checkMilliseconds: number): Promise<void> {
    const { signal } = this.#stopping
    const rest = () => pause(checkMilliseconds, true, { signal }).catch(() => false)
    do {
      const timeouts = { connectionTimeoutMillis: 10_000, query_timeout: 20_000 }
      const client = new pg.Client({ connectionString: this.#url, pipeline: true, ...timeouts })
      this.#client = client.on('error', () => {})
      try {
        await Promise.all([client.connect(), client.query(keepAliveSql), client.query(lockSql, [[...this.#running]])])
        let misses = new Map<string, number>()
        while (await rest()) misses = await this.#releaseOrphans(client, misses)
      } catch (error) {
        this.#log.warn({ from: 'jobs', error }, 'cannot check for dead workers; reconnecting')
      }
      await client.end()
    } while (await rest())
  }

  /** @returns for each run without a lock, how many checks in a row found it so */
  async #releaseOrphans(client: pg.Client, before: ReadonlyMap<string, number>): Promise<Map<string, number>> {
    const { rows } = await client.query<{ run: string }>(orphansSql)
    const misses = new Map(rows.map(({ run }) => [run, (before.get(run) ?? 0) + 1]))
    const dead = [...misses].flatMap(([run, count]) => (count < missesBeforeRelease ? [] : [run]))
    if (dead.length > 0) {
      await client.query(releaseSql, [dead])
      this.#log.warn({ from: 'jobs', count: dead.length }, 'released the jobs of a dead worker')
    }
    return misses
  }
}
