/**
 * Work on existing rows that is too large for a migration. The migration only inserts the backfill's name into `platform.backfill`. Each
 * batch commits with its position, so the work resumes after a crash or a restore.
 */
import type { Context } from '../db/context.ts'
import { type RawBuilder, sql } from '../db/database.ts'
import type { Job } from './jobs.ts'
import { getKeyset } from '../db/keyset.ts'

export interface Backfill {
  /** `module.thing`. It is stored, so never rename it. */
  name: string
  /**
   * Does one batch, in well under a second. Requests write meanwhile, so it must skip what is already right.
   * @param position what the previous batch returned; null for the first
   * @returns any JSON, or undefined when the work is finished
   */
  step(ctx: Context, position: unknown): Promise<unknown>
}

const rowsPerBatch = 2000

/** Creates a backfill that walks a table by its primary key. @param work gets an SQL condition for the batch's rows, without a table alias */
export const tableBackfill = (
  name: string,
  table: string,
  work: (ctx: Context, isInBatch: RawBuilder<boolean>) => Promise<unknown>,
): Backfill => ({
  name,
  async step(ctx, position) {
    const keyset = await getKeyset(ctx, table)
    const isAfter = keyset.isAfter(position as string[] | null)
    const last = await ctx.find(sql<{ cursor: string[] }>`
      select ${keyset.cursor} as cursor from ${sql.table(table)} where ${isAfter} order by ${keyset.columns} offset ${rowsPerBatch - 1} limit 1`)
    await work(ctx, last === undefined ? isAfter : sql`${isAfter} and ${keyset.isUpTo(last.cursor)}`)
    return last?.cursor
  },
})

/** SQL: is this backfill unfinished? */
export const isBackfillPendingSql = (name: string): RawBuilder<boolean> => sql`exists (select from platform.backfill where name = ${name})`

/** Starts a backfill from the beginning, also if it is under way. */
export async function startBackfill(ctx: Context, name: string): Promise<void> {
  await ctx.query(sql`insert into platform.backfill (name) values (${name}) on conflict (name) do update set position = null, batches = 0`)
}

/** Runs the unfinished backfills in turns, so that a long one does not delay a short one. */
export const backfillJob = (backfills: readonly Backfill[]): Job => ({
  name: 'platform.backfill',
  cron: '*/5 * * * *',
  async work(ctx) {
    const pending = await ctx.find(sql<{ name: string; position: unknown }>`
      select name, position from platform.backfill where name = any(${backfills.map(({ name }) => name)}::text[])
      order by batches, name limit 1 for update`)
    const backfill = backfills.find(({ name }) => name === pending?.name)
    if (pending === undefined || backfill === undefined) return
    const next = await backfill.step(ctx, pending.position)
    await ctx.query(
      next === undefined
        ? sql`delete from platform.backfill where name = ${pending.name}`
        : sql`update platform.backfill set position = ${JSON.stringify(next)}::jsonb, batches = batches + 1 where name = ${pending.name}`,
    )
    return 'again'
  },
})
