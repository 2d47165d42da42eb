import { type Context, sql } from '#platform'
import { addMonths, dayOf } from '#rules'

/** The share of the demo's background steps that are written, 0–99; undefined if none is left. */
export async function findDemoPercent(ctx: Context): Promise<number | undefined> {
  const row = await ctx.find(sql<{ percent: number }>`
    select 100 * count(*) filter (where is_done) / count(*) as percent from identity.demo_history having not bool_and(is_done)`)
  return row?.percent
}

/** Returns the day on which the demo was written, if that is more than a month ago. Its dates are relative to that day. */
export async function findOldDemoDay(ctx: Context): Promise<string | undefined> {
  const row = await ctx.find(sql<{ createdAt: string }>`
    select a.created_at from identity.demo_person d join platform.account a on a.name = d.name order by d.place, a.created_at limit 1`)
  const createdOn = row && dayOf(new Date(row.createdAt))
  return createdOn !== undefined && addMonths(createdOn, 1) < dayOf(ctx.now) ? createdOn : undefined
}
