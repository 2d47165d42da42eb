import type { Context } from './context.ts'
import { type RawBuilder, sql } from './database.ts'

const maxIds = 2000

/**
 * Finds the rows of a list's filter if they are few. A list that is read in index order fills its page quickly if many rows match, but
 * reads everything to find a few, unless it gets their ids.
 * @param selectIds selects the ids of at least all rows that match
 * @returns undefined if there are more than 2,000
 */
export async function findFewIds(ctx: Context, selectIds: RawBuilder<unknown>): Promise<string[] | undefined> {
  const { ids } = await ctx.get(sql<{ ids: string[] }>`select array(select * from (${selectIds}) ids limit ${maxIds + 1}) as ids`)
  return ids.length > maxIds ? undefined : ids
}
