import { type Context, sql } from '#platform'

/** The share of the demo's background steps that are written, 0–99; undefined if none is left. */
export async function findDemoPercent(ctx: Context): Promise<number | undefined> {
  const row = await ctx.find(sql<{ percent: number }>`
    select 100 * count(*) filter (where is_done) / count(*) as percent from identity.demo_history having not bool_and(is_done)`)
  return row?.percent
}
