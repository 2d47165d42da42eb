/**
 * Adds partitions to the event and audit tables ahead of time (docs/adr/0049-partitions.md). The last partition has no upper bound, so
 * writes never depend on this job.
 */
import { sql } from '../db/database.ts'
import type { Job } from './jobs.ts'

export const addPartitionsJob: Job = {
  name: 'platform.addPartitions',
  // Hourly, because a run gives up when a backup or a long query is using the table.
  cron: '45 * * * *',
  async steps(within) {
    // One transaction per table: holding both locks could deadlock with a write.
    for (const table of ['event', 'audit']) await within((ctx) => ctx.query(sql`select platform.add_partition(${table})`))
  },
}
