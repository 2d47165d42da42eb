/** Jobs commit with the data: a job is a row, run by graphile-worker after the transaction that added it. */
import { setTimeout as pause } from 'node:timers/promises'
import { Logger as WorkerLogger, parseCronItems, run, type Runner } from 'graphile-worker'
import pg from 'pg'
import type { Logger } from 'pino'
import { clockAhead } from '../runtime/clock.ts'
import type { Context } from '../db/context.ts'
import { transact } from '../db/transact.ts'
import { isDatabaseAway, type Pool, sql } from '../db/database.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { summaryOf } from '../runtime/log.ts'
import { loginUrl } from '../db/roles.ts'

export type Job = {
  /** `module.verb`. */
  name: string
  /** When it runs by itself, one at a time, as a crontab pattern in UTC (Asia/Shanghai is eight hours ahead); absent: only when added. */
  cron?: string
  /** Takes many seconds: it runs beside the others, never in their place. */
  slow?: true
} & (
  | {
      /**
       * Keep it short: while a transaction that has written is open, no projection moves. Much work is done in portions: the answer
       * `'again'` commits this one and calls it again soon.
       */
      work(ctx: Context, payload: Record<string, unknown>): Promise<void | 'again'>
    }
  /** With slow work in it: transactions are opened by `within` where they are needed. */
  | { steps(within: RunInTransaction, payload: Record<string, unknown>): Promise<void | 'again'> }
)

interface Added {
  /** The same key replaces a job that has not run yet. */
  key?: string
  /** Jobs with a lower number run first; how many others the same person waits for, so that nobody is behind all of them. */
  behind?: number
}

/** Adds a job inside the transaction. */
export async function addJob(ctx: Context, name: string, payload: Record<string, unknown>, { key, behind = 0 }: Added = {}): Promise<void> {
  await ctx.query(sql`select platform.add_job(${name}, ${JSON.stringify(payload)}::json, ${key ?? null}, ${behind})`)
}

/** Does one portion of a job. */
export const runJobBatch = (pool: Pool, job: Job, payload: Record<string, unknown> = {}): Promise<void | 'again'> =>
  'steps' in job ? job.steps((work) => transact(pool, work), payload) : transact(pool, (ctx) => job.work(ctx, payload))

const restartMilliseconds = 2000
const restsAsLong = 4

/** Jobs at a time: those that everybody waits for, and slow ones beside them. */
const atOnce = { quick: 3, slow: 1 }

/** Runs jobs until stopped; when the database goes away and comes back, it goes on. */
export async function runJobs(url: string, pool: Pool, jobs: readonly Job[], log: Logger): Promise<{ stop(): Promise<void> }> {
  // Ours, so that it hears of a connection that breaks until the last one is given back: what the worker opens itself it forgets too early.
  const connections = new pg.Pool({ connectionString: loginUrl(url, 'jobs'), max: 4 })
  connections.on('error', () => {})
  connections.on('connect', (client) => client.on('error', () => {}))
  process.on('unhandledRejection', endUnlessAway)
  const workers = [
    await keepRunning(
      connections,
      pool,
      jobs.filter(({ slow }) => slow !== true),
      atOnce.quick,
      log,
    ),
    await keepRunning(
      connections,
      pool,
      jobs.filter(({ slow }) => slow === true),
      atOnce.slow,
      log,
    ),
  ]
  return {
    async stop() {
      await Promise.all(workers.map((stop) => stop()))
      await connections.end()
      process.off('unhandledRejection', endUnlessAway)
    },
  }
}

/** @returns stops it */
async function keepRunning(
  connections: pg.Pool,
  pool: Pool,
  jobs: readonly Job[],
  concurrency: number,
  log: Logger,
): Promise<() => Promise<void>> {
  if (jobs.length === 0) return () => Promise.resolve()
  const start = () =>
    run({
      pgPool: connections,
      concurrency,
      noHandleSignals: true,
      pollInterval: 1000,
      // Its own tables know only the real time; a clock that a test has set is Node's.
      useNodeTime: clockAhead() !== 0,
      parsedCronItems: parseCronItems(
        jobs.flatMap(({ name, cron }) => (cron === undefined ? [] : [{ task: name, match: cron, options: { queueName: name } }])),
      ),
      logger: quietLogger(log),
      taskList: Object.fromEntries(
        jobs.map((job) => [job.name, (payload: unknown) => doJob(pool, job, (payload ?? {}) as Record<string, unknown>, log)]),
      ),
    })
  const stopping = new AbortController()
  let runner: Runner | undefined = await start()
  const running = (async () => {
    while (!stopping.signal.aborted) {
      await runner?.promise.catch((error: unknown) => log.error({ from: 'jobs', error }, 'the worker ended and is started again'))
      await pause(restartMilliseconds, undefined, { signal: stopping.signal }).catch(() => {})
      if (!stopping.signal.aborted) runner = await start().catch(() => undefined)
    }
  })()
  return async () => {
    stopping.abort()
    await runner?.stop().catch(() => {})
    await running
  }
}

/**
 * graphile-worker waits for nobody when it writes down that a job failed; if the database is away then, that promise is lost, and Node
 * would end the process. The job itself stays in its table and is done later. Anything else unhandled ends the process as always.
 */
function endUnlessAway(error: unknown): void {
  if (!isDatabaseAway(error)) throw error
}

/**
 * Does a job, portion by portion, and between two of them waits four times as long as one took: those who wait for an answer go first, and
 * a minute's work is spread over the minute. What the worker writes down of a failure is without the values that PostgreSQL quotes.
 */
async function doJob(pool: Pool, job: Job, payload: Record<string, unknown>, log: Logger): Promise<void> {
  try {
    for (let began = performance.now(); (await runJobBatch(pool, job, payload)) === 'again'; began = performance.now()) {
      await pause((performance.now() - began) * restsAsLong)
    }
  } catch (error) {
    log.error({ job: job.name, error }, 'job failed and will be tried again')
    throw new Error(summaryOf(error), { cause: error })
  }
}

/** Only warnings and errors of the worker reach our log. */
function quietLogger(log: Logger): WorkerLogger {
  return new WorkerLogger(() => (level, message) => {
    if (level === 'error') log.error({ from: 'jobs' }, message)
    else if (level === 'warning') log.warn({ from: 'jobs' }, message)
  })
}
