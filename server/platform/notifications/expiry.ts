/** Deletes old notifications. Action requests (kinds named `module.toVerb`) stay until their task is done. */
import { sql } from '../db/database.ts'
import type { Job } from '../events/jobs.ts'

/**
 * A year and a margin, so that last year's notice of an annual task is still there when the task returns. No rule requires a longer time:
 * a notification only points to a record, which has its own retention.
 */
const retentionDays = 400

const batchSize = 5000

export const expireNotificationsJob: Job = {
  name: 'platform.expireNotifications',
  // 03:50 in Asia/Shanghai.
  cron: '50 19 * * *',
  async work(ctx) {
    // The condition on `kind` must equal that of the index `notification_expiry`.
    const { count } = await ctx.get(sql<{ count: number }>`
      with expired as (
        delete from platform.notification where ctid = any(array(
          select ctid from platform.notification
          where kind !~ '[.]to[A-Z]' and at < ${ctx.now}::timestamptz - make_interval(days => ${retentionDays})
          order by at limit ${batchSize} for update skip locked))
        returning account_id, once),
      keys as (insert into platform.expired_notification (account_id, once) select * from expired on conflict do nothing)
      select count(*)::int as count from expired`)
    return count === batchSize ? 'again' : undefined
  },
}
