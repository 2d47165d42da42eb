/** Measures the installation, and compares each value with its limit. The limits are listed in docs/manual/status.md. */
import { statfs } from 'node:fs/promises'
import { setTimeout } from 'node:timers/promises'
import type { JobFailure, StatusCheck } from '#contract/administration/status'
import { type Context, projectionStatus, type Services, sql } from '#platform'

const maxJobLagSeconds = 600
const maxDataLagSeconds = 60
const minFreeBytes = 2 ** 30
/** A daily backup, with two hours to finish. */
const maxBackupAgeSeconds = 26 * 3600

function atMost(limit: number, key: StatusCheck['key'], value: number | null, unit: StatusCheck['unit']): StatusCheck {
  return { key, value, unit, ok: value !== null && value <= limit }
}

/** The checks that raise a task. Failing text messages and webhooks have tasks in their own modules. */
export async function runUrgentChecks(ctx: Context, dataDir: string): Promise<StatusCheck[]> {
  const { failed, lag, age } = await ctx.get(sql<{ failed: number; lag: number; age: number | null }>`
    select (select count(distinct job) from status.failures()) as failed, status.job_lag() as lag,
      (select extract(epoch from platform.now() - max(finished_at))::int from status.backup) as age`)
  const free = await statfs(dataDir).then(
    ({ bavail, bsize }) => bavail * bsize,
    () => null,
  )
  return [
    atMost(0, 'failedJobs', failed, 'count'),
    atMost(maxJobLagSeconds, 'jobLag', lag, 'seconds'),
    { key: 'diskFree', value: free, unit: 'bytes', ok: free !== null && free >= minFreeBytes },
    atMost(maxBackupAgeSeconds, 'backupAge', age, 'seconds'),
  ]
}

export async function runChecks(ctx: Context, { dataDir, projectionNames, zone }: Services): Promise<StatusCheck[]> {
  const projections = await Promise.all(projectionNames.map((name) => projectionStatus(ctx, name)))
  const dataLag = Math.round(Math.max(0, ...projections.map(({ lag }) => lag)))
  const checks = [...(await runUrgentChecks(ctx, dataDir)), atMost(maxDataLagSeconds, 'dataLag', dataLag, 'seconds')]
  // The intranet sends no messages.
  if (zone === 'intranet') return checks
  const { sms, webhooks } = await ctx.get(sql<{ sms: number; webhooks: number }>`
    select status.undelivered_sms() as sms, count(*) as webhooks from partners.delivery where state <> 'DELIVERED' and failure is not null`)
  return [...checks, atMost(0, 'undeliveredSms', sms, 'count'), atMost(0, 'undeliveredWebhooks', webhooks, 'count')]
}

/** 1 if the bucket refuses a request or takes more than 3 seconds; no check without a bucket. Call it outside any transaction. */
export async function checkObjectStore({ files: { bucket } }: Services): Promise<StatusCheck[]> {
  if (bucket === undefined) return []
  const isUp = await Promise.race([bucket.check().catch(() => false), setTimeout(3000, false, { ref: false })])
  return [atMost(0, 'objectStoreDown', isUp ? 0 : 1, 'count')]
}

/** The 100 most frequent failures. */
export const listFailures = (ctx: Context): Promise<JobFailure[]> =>
  ctx.query(
    sql<JobFailure>`select job, error, count(*), min(item) as item from status.failures() group by job, error order by count desc, job limit 100`,
  )

/** Counts the unfinished backfills, and the changes of the tree that are due to be applied again. */
export const countCatchUpWork = (ctx: Context): Promise<{ backfills: number; changes: number }> =>
  ctx.get(sql<{ backfills: number; changes: number }>`
    select (select count(*)::int from platform.backfill) as backfills, (select count(*)::int from cascades.pending where due_at <= ${ctx.now}) as changes`)
