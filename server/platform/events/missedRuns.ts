/**
 * Catches up scheduled jobs after downtime, or after the clock was set back. The queue's own backfill would add every missed run, but the
 * latest does all the work.
 */
import type { ParsedCronItem } from 'graphile-worker'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'

const minuteMilliseconds = 60_000

function findLatestRun(item: ParsedCronItem, after: number, now: number): Date | undefined {
  for (let time = now - (now % minuteMilliseconds); time > after; time -= minuteMilliseconds) {
    const at = new Date(time)
    if (
      item.match({
        min: at.getUTCMinutes(),
        hour: at.getUTCHours(),
        date: at.getUTCDate(),
        month: at.getUTCMonth() + 1,
        dow: at.getUTCDay(),
      })
    )
      return at
  }
  return undefined
}

/** Queues the latest missed run of each schedule. Like the queue's scheduler it advances `last_execution`, so no run is added twice. */
export async function queueMissedRuns(ctx: Context, schedules: readonly ParsedCronItem[]): Promise<void> {
  // A clock that was ahead has left times in the future, and no schedule would run until then. The margin is for a cluster's clocks.
  await ctx.query(sql`
    update graphile_worker._private_known_crontabs set last_execution = ${ctx.now}, known_since = least(known_since, ${ctx.now})
    where coalesce(last_execution, known_since) > ${ctx.now}::timestamptz + interval '2 minutes'`)
  const known = await ctx.query(sql<{ identifier: string; since: string }>`
    select identifier, coalesce(last_execution, known_since) as since from graphile_worker._private_known_crontabs`)
  for (const item of schedules) {
    const since = known.find(({ identifier }) => identifier === item.identifier)?.since
    const at = since === undefined ? undefined : findLatestRun(item, Date.parse(since), ctx.now.getTime())
    if (at === undefined) continue
    await ctx.query(sql`
      with missed as (
        update graphile_worker._private_known_crontabs set last_execution = ${at}
        where identifier = ${item.identifier} and coalesce(last_execution, known_since) < ${at} returning last_execution)
      select graphile_worker.add_job(${item.task}, queue_name := ${item.options.queueName}, run_at := last_execution) from missed`)
  }
}
