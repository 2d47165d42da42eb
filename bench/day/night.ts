/**
 * Runs every scheduled job once, from the evening of 31 December, each at its own time. It is a process of its own, so that its memory
 * is a worker's. Arguments: the data folder and the database's URL.
 */
import { catchUp, type Job, runJobBatch, setClock, sleepAfterBatch, sql, transact } from '#platform'
import { dayOf } from '#rules'
import { listCronRuns } from '../../server/test/harness/passTime.ts'
import { secondsSince } from '../api.ts'
import { openApp } from '../installation.ts'

export interface JobTiming {
  name: string
  /** When it began, in ms since 1970. */
  at: number
  seconds: number
  /** The time that a worker would rest between the batches. It is calculated, not waited for. */
  restSeconds: number
  /** The time that the projections needed for its events. */
  projectionSeconds: number
  failure?: string
}

export type NightMessage = JobTiming | { megabytes: number }

const [dataDir = '', url = ''] = process.argv.slice(2)
const report = (message: NightMessage): Promise<unknown> => new Promise((resolve) => process.send?.(message, resolve))
setClock(process.env['CLOCK'])
const app = await openApp({ dataDir, url })

async function timeJob(job: Job, at: number): Promise<JobTiming> {
  const timing: JobTiming = { name: job.name, at, seconds: 0, restSeconds: 0, projectionSeconds: 0 }
  for (let isDone = false; !isDone;) {
    const start = performance.now()
    const result = await runJobBatch(app.jobsPool, job).catch((error: Error) => void (timing.failure = error.message))
    isDone = result !== 'again'
    timing.seconds += secondsSince(start)
    if (!isDone) timing.restSeconds += sleepAfterBatch(job, performance.now() - start) / 1000
  }
  const failed = await transact(app.jobsPool, (ctx) => ctx.find(sql`select from platform.job_failure where job = ${job.name} limit 1`))
  if (failed !== undefined) timing.failure ??= 'some items failed'
  const start = performance.now()
  await catchUp(app.jobsPool, app.projections)
  return { ...timing, projectionSeconds: secondsSince(start) }
}

const today = Date.parse(`${dayOf(new Date())}T00:00:00Z`)
const midnight = today + 16 * 3_600_000
const runs = [today, today + 86_400_000].flatMap((start) => listCronRuns(start, app.jobs)).filter(({ at }) => at >= midnight)
try {
  await catchUp(app.jobsPool, app.projections)
  for (const { job, at } of runs.filter((run) => runs.find(({ job: other }) => other === run.job) === run)) {
    setClock(new Date(Math.max(at, Date.now())))
    await report(await timeJob(job, at))
  }
  await report({ megabytes: Math.round(process.resourceUsage().maxRSS / 1024) })
} finally {
  await app.close()
  process.disconnect?.()
}
