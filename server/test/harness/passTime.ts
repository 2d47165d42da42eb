/** Advances the test clock and runs background jobs without a worker. */
import { parseCronItems } from 'graphile-worker'
import { catchUp, runJobBatch, type App, type Job, setClock, sql, transact } from '#platform'

const minute = 60_000
const day = 1440 * minute
/** A job scheduled more often than this runs only once per simulated day, because a year has half a million minutes. */
const maxRunsPerDay = 24

/** Lists the cron runs of the UTC day that begins at `start`, in order. */
export function listCronRuns(start: number, jobs: readonly Job[]): { at: number; job: Job }[] {
  return jobs
    .flatMap((job) => {
      if (job.cron === undefined) return []
      const [pattern] = parseCronItems([{ task: job.name, match: job.cron }])
      const times = Array.from({ length: 1440 }, (_, n) => start + n * minute).filter((at) => {
        const date = new Date(at)
        return pattern?.match({
          min: date.getUTCMinutes(),
          hour: date.getUTCHours(),
          date: date.getUTCDate(),
          month: date.getUTCMonth() + 1,
          dow: date.getUTCDay(),
        })
      })
      return (times.length > maxRunsPerDay ? times.slice(-1) : times).map((at) => ({ at, job }))
    })
    .toSorted((a, b) => a.at - b.at)
}

/** Runs all batches of a job. @param name `module.verb` */
export async function runJobToEnd({ jobs, jobsPool }: App, name: string): Promise<void> {
  for (const job of jobs) if (job.name === name) while ((await runJobBatch(jobsPool, job)) === 'again');
}

/** Removes the queued jobs with this name and runs one batch of each. */
export async function runQueuedJobs({ jobs, jobsPool }: App, name: string): Promise<void> {
  const added = await transact(jobsPool, (ctx) =>
    ctx.query(sql<{ payload: Record<string, unknown> }>`
      delete from graphile_worker._private_jobs where task_id in (select id from graphile_worker._private_tasks where identifier = ${name}) returning payload`),
  )
  for (const job of jobs) if (job.name === name) for (const { payload } of added) await runJobBatch(jobsPool, job, payload)
}

/** Advances the clock to `until`, running cron jobs at their scheduled times. Projections catch up after each day. */
export async function passTime(app: App, until: Date): Promise<void> {
  const { jobs, jobsPool, projections } = app
  const from = Date.now()
  for (let start = Math.floor(from / day) * day; start <= until.getTime(); start += day) {
    for (const { at, job } of listCronRuns(start, jobs)) {
      if (at <= from || at > until.getTime()) continue
      setClock(new Date(at))
      await runJobToEnd(app, job.name)
    }
    await catchUp(jobsPool, projections)
  }
  setClock(until)
}
