import type { Context } from './context.ts'
import { sql } from './database.ts'

/** Whoever does the same at the same moment waits here until this transaction has ended. @param what they do, and to what: `groups of ID` */
export const advisoryLock = (ctx: Context, what: string): Promise<unknown> =>
  ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${what}, 0))`)
