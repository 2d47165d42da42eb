/** Jobs commit with the data: a job is a row, run by graphile-worker after the transaction that added it. */
import { setTimeout as pause } from 'node:timers/promises'
import { type JobHelpers, Logger as WorkerLogger, parseCronItems, run, type Runner } from 'graphile-worker'
import pg from 'pg'
import type { Logger } from 'pino'
import { clockAhead } from '../runtime/clock.ts'
import type { Context } from '../db/context.ts'
import { transact } from '../db/transact.ts'
import { isDatabaseUnavailable, type Pool, sql } from '../db/database.ts'
import type { RunInTransaction } from '../operations/handle.ts'
import { summarizeError } from '../runtime/log.ts'
import { loginUrl } from '../db/roles.ts'
import { currentRun, type JobRun } from './jobItems.ts'
import { JobRecovery } from './jobRecovery.ts'
import { queueMissedRuns } from './missedRuns.ts'

export type Job = {
  /** `module.verb`. */
  name: string
  /** Schedule as a crontab pattern in UTC (Asia/Shanghai is UTC+8); runs never overlap. Absent: runs only when added. */
  cron?: string
  /** Scheduled runs in one queue keep their order, also when they catch up. Default: the job's name. */
  queue?: string
  /** Takes many seconds, so it runs in a separate worker and never blocks quick jobs. */
  slow?: true
  /** Can take hours, so it runs in a third worker and does not block slow jobs either. */
  long?: true
  /**
   * Runs on reserved workers and connections. Each `timer` has a worker to itself. A `message` waits for an outside server, so messages
   * share other workers.
   */
  urgent?: 'timer' | 'message'
} & (
  | {
      /**
       * Keep it short: an open write transaction blocks all projections. Split large work into batches: returning `'again'` commits this
       * batch and runs the next one soon.
       */
      work(ctx: Context, payload: Record<string, unknown>): Promise<void | 'again'>
    }
  /** For jobs with slow work: open transactions with `within` only where needed. */
  | { steps(within: RunInTransaction, payload: Record<string, unknown>): Promise<void | 'again'> }
)

interface AddJobOptions {
  /** The same key replaces a job that has not run yet. If the key is the job's name, its runs never overlap. */
  key?: string
  /** Priority; lower runs first. Pass the requester's number of pending jobs, so that other users do not wait behind them all. */
  behind?: number
}

/** Adds a job inside the transaction. */
export async function addJob(
  ctx: Context,
  name: string,
  payload: Record<string, unknown>,
  { key, behind = 0 }: AddJobOptions = {},
): Promise<void> {
  await ctx.query(sql`select platform.add_job(${name}, ${JSON.stringify(payload)}::json, ${key ?? null}, ${behind})`)
}

/** Runs one batch of a job. */
export const runJobBatch = (
  pool: Pool,
  job: Job,
  payload: Record<string, unknown> = {},
  jobRun: JobRun = { name: job.name },
): Promise<void | 'again'> =>
  currentRun.run(jobRun, () =>
    'steps' in job ? job.steps((work) => transact(pool, work), payload) : transact(pool, (ctx) => job.work(ctx, payload)),
  )

const restartMilliseconds = 2000

/**
 * Returns the milliseconds to sleep after a batch: four times as long as it took, which gives requests priority and spreads the load. It is
 * limited, because the job's next runs wait meanwhile.
 */
export const sleepAfterBatch = ({ urgent }: Pick<Job, 'urgent'>, batchMilliseconds: number): number =>
  Math.min(4 * batchMilliseconds, urgent === undefined ? 30_000 : 1000)

type WorkerName = 'quick' | 'slow' | 'long' | NonNullable<Job['urgent']>
const workerConcurrency = { quick: 3, slow: 1, long: 1, message: 4 }
const workerOf = ({ urgent, slow, long }: Job): WorkerName => urgent ?? (long === true ? 'long' : slow === true ? 'slow' : 'quick')

const schedulesOf = (jobs: readonly Job[]) =>
  parseCronItems(
    jobs.flatMap(({ name, cron, queue = name }) =>
      cron === undefined ? [] : [{ task: name, match: cron, options: { queueName: queue } }],
    ),
  )

interface RunJobsOptions {
  /** The connections of urgent jobs. Default: the same as for the others. */
  urgentPool?: Pool
  /** How often to look for dead workers. */
  checkMilliseconds?: number
}

/** Runs jobs until stopped, and resumes after a database outage. */
export async function runJobs(
  url: string,
  pool: Pool,
  jobs: readonly Job[],
  log: Logger,
  { urgentPool = pool, checkMilliseconds }: RunJobsOptions = {},
): Promise<{ stop(): Promise<void> }> {
  const schedules = schedulesOf(jobs)
  const catchUp = () =>
    transact(pool, (ctx) => queueMissedRuns(ctx, schedules)).catch((error: unknown) =>
      log.warn({ from: 'jobs', error }, 'cannot queue missed runs'),
    )
  await catchUp()
  // The scheduler also skips the runs that fall into a database outage.
  const catchUpTimer = setInterval(() => void catchUp(), 60_000).unref()
  const recovery = new JobRecovery(loginUrl(url, 'jobs'), log, checkMilliseconds)
  const jobsByWorker = Map.groupBy(jobs, workerOf)
  // Our own pool handles connection errors until the last one is released; graphile-worker removes its own listeners too early.
  // Each worker holds one connection to listen for new jobs.
  const connections = new pg.Pool({ connectionString: loginUrl(url, 'jobs'), max: jobsByWorker.size + 2 })
  connections.on('error', () => {})
  connections.on('connect', (client) => client.on('error', () => {}))
  process.on('unhandledRejection', rethrowUnlessOutage)
  const workers: (() => Promise<void>)[] = []
  for (const [name, own] of jobsByWorker) {
    const concurrency = name === 'timer' ? own.length : workerConcurrency[name]
    const isUrgent = name === 'timer' || name === 'message'
    workers.push(await superviseWorker(connections, isUrgent ? urgentPool : pool, own, concurrency, recovery, log))
  }
  return {
    async stop() {
      clearInterval(catchUpTimer)
      await Promise.all(workers.map((stop) => stop()))
      await recovery.stop()
      await connections.end()
      process.off('unhandledRejection', rethrowUnlessOutage)
    },
  }
}

/** @returns a stop function */
async function superviseWorker(
  connections: pg.Pool,
  pool: Pool,
  jobs: readonly Job[],
  concurrency: number,
  recovery: JobRecovery,
  log: Logger,
): Promise<() => Promise<void>> {
  const stopping = new AbortController()
  const start = () =>
    run({
      pgPool: connections,
      concurrency,
      noHandleSignals: true,
      pollInterval: 1000,
      // The queue's SQL uses real time, also for retries, so a worker reads the later of that and the app's clock.
      useNodeTime: clockAhead() > 0,
      parsedCronItems: schedulesOf(jobs),
      logger: quietLogger(log),
      taskList: Object.fromEntries(
        jobs.map((job) => [
          job.name,
          (payload: unknown, helpers: JobHelpers) =>
            recovery.hold(helpers.job.id, async () => {
              const isDone = await runJob(pool, job, (payload ?? {}) as Record<string, unknown>, log, stopping.signal)
              // Another worker, or this one after its restart, runs the remaining batches.
              if (!isDone) await helpers.addJob(job.name, payload, { queueName: (await helpers.getQueueName()) ?? undefined })
            }),
        ]),
      ),
    })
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
 * graphile-worker does not await the write that records a failed job. During a database outage that unhandled rejection would end the
 * process, so it is ignored; the job stays queued and runs later. Any other unhandled rejection still ends the process.
 */
function rethrowUnlessOutage(error: unknown): void {
  if (!isDatabaseUnavailable(error)) throw error
}

/**
 * Runs a job in batches, sleeping between them. The error that the worker stores omits the values that PostgreSQL quotes.
 * @returns false if it ended between two batches, because the worker is stopping
 */
async function runJob(pool: Pool, job: Job, payload: Record<string, unknown>, log: Logger, stopping: AbortSignal): Promise<boolean> {
  const jobRun: JobRun = { name: job.name, log }
  try {
    let isDone = false
    do {
      const startedAt = performance.now()
      isDone = (await runJobBatch(pool, job, payload, jobRun)) !== 'again'
      if (!isDone) await pause(sleepAfterBatch(job, performance.now() - startedAt), undefined, { signal: stopping }).catch(() => {})
    } while (!isDone && !stopping.aborted)
    // No later run would pick these items up.
    if (jobRun.hasFailedItems === true && job.cron === undefined && 'steps' in job) throw new Error('some items failed')
    return isDone
  } catch (error) {
    log.error({ job: job.name, error }, 'job failed and will be tried again')
    throw new Error(summarizeError(error), { cause: error })
  }
}

/** Only warnings and errors of the worker reach our log. */
function quietLogger(log: Logger): WorkerLogger {
  return new WorkerLogger(() => (level, message) => {
    if (level === 'error') log.error({ from: 'jobs' }, message)
    else if (level === 'warning') log.warn({ from: 'jobs' }, message)
  })
}
