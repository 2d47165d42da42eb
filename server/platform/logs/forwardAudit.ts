/** Sends committed audit rows to syslog, in commit order. The cursor is in the database, so an outage or a restart loses none. */
import type { Logger } from 'pino'
import { afterPositionSql, type AuditPosition, startPosition } from '../audit/audit.ts'
import type { Context } from '../db/context.ts'
import { sql } from '../db/database.ts'
import type { Job } from '../events/jobs.ts'
import type { SyslogSettings } from '../runtime/config.ts'
import { toShanghaiTime } from '../runtime/shanghaiTime.ts'
import { type LogLine, sendToSyslog, syslogBatchLines } from './syslog.ts'

/** With further columns, which are sent as they are. */
type AuditRow = AuditPosition & { at: string }

/** Sets the cursor to the present, unless there is one. Years of earlier rows would hold back the new ones. */
export async function startAuditForwarding(ctx: Context): Promise<void> {
  await ctx.query(sql`
    insert into platform.syslog_cursor (transaction, id) values (pg_snapshot_xmin(pg_current_snapshot()), ${startPosition.id})
    on conflict do nothing`)
}

export const isAuditForwardingFailing = async (ctx: Context): Promise<boolean> =>
  (await ctx.find(sql`select from platform.syslog_cursor where is_failing`)) !== undefined

/** Leaves out the actor's name, and shortens the purpose so that a message fits into a datagram. */
async function listUnsent(ctx: Context): Promise<AuditRow[]> {
  await startAuditForwarding(ctx)
  const cursor = await ctx.get(sql<AuditPosition>`select transaction::text, id from platform.syslog_cursor`)
  return ctx.query(sql<AuditRow>`
    select a.transaction::text, a.at, a.id, a.operation, a.account_id, a.post_role, a.post_node_id, a.county, a.subject_id,
      a.row_count as rows, left(a.purpose, 300) as purpose
    from platform.audit a where ${afterPositionSql(cursor)} and a.transaction < pg_snapshot_xmin(pg_current_snapshot())
    order by a.transaction, a.id limit ${syslogBatchLines}`)
}

function toLine({ transaction: _transaction, at, ...row }: AuditRow): LogLine {
  const time = toShanghaiTime(new Date(at))
  return { time, text: JSON.stringify({ time, ...row }) }
}

/** Runs every minute if there is a syslog server. A failed batch is sent again by the next run. */
export const forwardAuditJob = (syslog: SyslogSettings | undefined, log: Logger): Job => ({
  name: 'platform.forwardAudit',
  ...(syslog !== undefined && { cron: '* * * * *' }),
  async steps(within) {
    if (syslog === undefined) return undefined
    const rows = await within(listUnsent)
    const last = rows.at(-1)
    if (last === undefined) return undefined
    try {
      await sendToSyslog(syslog, rows.map(toLine), 'audit')
    } catch (error) {
      const changed = await within((ctx) =>
        ctx.query(sql`update platform.syslog_cursor set is_failing = true where not is_failing returning id`),
      )
      if (changed.length > 0) log.warn({ error }, 'the audit log cannot be sent; check SYSLOG_URL')
      return undefined
    }
    await within((ctx) =>
      ctx.query(sql`update platform.syslog_cursor set transaction = ${last.transaction}::xid8, id = ${last.id}, is_failing = false`),
    )
    return rows.length === syslogBatchLines ? 'again' : undefined
  },
})
