/** The background loop that polls for events, and steps each projection that has unread ones. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Logger } from 'pino'
import { cut } from '#contract/characters'
import { type Context, onCommit } from '../db/context.ts'
import { transact } from '../db/transact.ts'
import { type Pool, runQuery, sql } from '../db/database.ts'
import { summarizeError } from '../runtime/log.ts'
import type { Metrics } from '../load/metrics.ts'
import type { LowPriorityScheduler } from '../load/lowPriority.ts'
import {
  type Projection,
  withUnreadEventsSql,
  skipIrrelevantEventsSql,
  filterByName,
  stepProjection,
  projectionStatus,
} from './projections.ts'

/** The wait between polls for events of other processes. It doubles after each empty poll, up to the maximum. */
const minPollMilliseconds = 100
const maxPollMilliseconds = 400
/** Delay after a step, to collect events. Under load, one step per commit would cost more than the writes themselves. */
const batchDelayMilliseconds = 250
/** After a slow step the delay is four times its duration, up to this limit, because much of a step's cost is fixed. */
const maxBatchDelayMilliseconds = 750
const retryMilliseconds = 2000

/** Runs several times a second on an idle server, where a transaction around it would cost as much as the query. */
async function pollUnread(pool: Pool, names: readonly string[]): Promise<{ name: string }[]> {
  const client = await pool.connect()
  try {
    const rows = await runQuery(client, withUnreadEventsSql(names))
    client.release()
    return rows
  } catch (error) {
    client.release(true)
    throw error
  }
}

/** Runs all projections until stopped: at once after a commit in this process, otherwise every 100 to 400 ms. */
export function runProjections(
  pool: Pool,
  projections: readonly Projection[],
  log: Logger,
  metrics: Metrics,
  scheduler?: LowPriorityScheduler,
): { stop(): Promise<void> } {
  const runners = projections.map((projection) => new ProjectionRunner(pool, projection, log, scheduler))
  const sleeper = new InterruptibleSleep()
  let pollMilliseconds = minPollMilliseconds
  const unsubscribe = onCommit(() => {
    pollMilliseconds = minPollMilliseconds
    sleeper.end()
  })
  const measureLags = async (ctx: Context) => {
    const behind = filterByName(
      projections,
      await ctx.query(
        withUnreadEventsSql(
          projections.map(({ name }) => name),
          true,
        ),
      ),
    )
    for (const each of projections) metrics.lag(each.name, behind.includes(each) ? (await projectionStatus(ctx, each.name)).lag : 0)
  }
  const clock = setInterval(() => void transact(pool, measureLags, { reads: true }).catch(() => {}), 5000)
  /** @returns whether any had unread events */
  const wake = async (idle: readonly ProjectionRunner[]) => {
    const behind = filterByName(
      idle,
      await pollUnread(
        pool,
        idle.map(({ name }) => name),
      ),
    )
    if (behind.length === 0) return false
    const advanced = filterByName(
      behind,
      await transact(pool, (ctx) => ctx.query(skipIrrelevantEventsSql(behind.map(({ projection }) => projection)))),
    )
    for (const runner of behind) if (!advanced.includes(runner)) runner.wake()
    return true
  }
  let stopped = false
  const poll = async () => {
    while (!stopped) {
      // Started before the query, so that a commit during the query triggers another poll.
      const slept = sleeper.begin(pollMilliseconds)
      pollMilliseconds = Math.min(maxPollMilliseconds, 2 * pollMilliseconds)
      const idle = runners.filter((runner) => runner.idle)
      // If the query fails, wake every runner so that each reports the error itself.
      const hadEvents = idle.length > 0 && (await wake(idle).catch(() => idle.forEach((runner) => runner.wake())))
      if (hadEvents === true) {
        pollMilliseconds = minPollMilliseconds
        await sleep(batchDelayMilliseconds)
      }
      await slept
    }
  }
  const polling = poll()
  return {
    async stop() {
      stopped = true
      unsubscribe()
      clearInterval(clock)
      sleeper.end()
      await Promise.all([polling, ...runners.map((runner) => runner.stop())])
    },
  }
}

/** An interruptible sleep. */
class InterruptibleSleep {
  end = () => {}

  /** @param milliseconds the timeout; without it, sleeps until `end` is called */
  begin(milliseconds?: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = milliseconds === undefined ? undefined : setTimeout(resolve, milliseconds)
      this.end = () => {
        clearTimeout(timer)
        resolve()
      }
    })
  }
}

/** Runs one projection independently, so that a slow or failing one does not delay the others. */
class ProjectionRunner {
  /** It has read everything it listens to, and waits to be woken. */
  idle = false
  readonly projection: Projection
  readonly #pool: Pool
  readonly #log: Logger
  readonly #way: LowPriorityScheduler | undefined
  readonly #rest = new InterruptibleSleep()
  readonly #running: Promise<void>
  #stopped = false

  constructor(pool: Pool, projection: Projection, log: Logger, scheduler?: LowPriorityScheduler) {
    this.#pool = pool
    this.projection = projection
    this.#log = log
    this.#way = scheduler
    this.#running = this.#run()
  }

  get name(): string {
    return this.projection.name
  }

  wake(): void {
    this.#rest.end()
  }

  stop(): Promise<void> {
    this.#stopped = true
    this.wake()
    return this.#running
  }

  async #run(): Promise<void> {
    while (!this.#stopped) {
      try {
        const startedAt = performance.now()
        const { wanted, more } = await stepProjection(this.#pool, this.projection, this.#way?.following())
        if (more || this.#stopped) continue
        this.idle = wanted === 0
        const delay = Math.min(maxBatchDelayMilliseconds, 4 * (performance.now() - startedAt))
        await this.#rest.begin(this.idle ? undefined : Math.max(batchDelayMilliseconds, delay))
        this.idle = false
      } catch (error) {
        if (this.#stopped) return
        this.#log.error({ projection: this.name, error }, 'projection is held up')
        await this.#tell(error)
        if (!this.#stopped) await this.#rest.begin(retryMilliseconds)
      }
    }
  }

  /** Stores the error for the operator, without the values that PostgreSQL quotes. */
  async #tell(error: unknown): Promise<void> {
    const failure = cut(summarizeError(error), 400)
    const write = sql`update platform.projection set failure = ${failure} where name = ${this.name}`
    try {
      await transact(this.#pool, (ctx) => ctx.query(write))
    } catch {
      // The database is unavailable; the error is already logged.
    }
  }
}
