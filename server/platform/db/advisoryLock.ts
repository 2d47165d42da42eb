import type { Context } from './context.ts'
import { sql } from './database.ts'

/**
 * Takes an advisory lock until this transaction ends. A read gives up its snapshot, so that it sees what the previous holder wrote.
 * @param name the lock's name, such as `groups of ID`
 */
export const advisoryLock = (ctx: Context, name: string): Promise<unknown> =>
  Promise.all([ctx.endSnapshot(), ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${name}, 0))`)])
