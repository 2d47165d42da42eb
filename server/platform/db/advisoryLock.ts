import type { Context } from './context.ts'
import { sql } from './database.ts'

/** Takes an advisory lock until this transaction ends. @param name the lock's name, such as `groups of ID` */
export const advisoryLock = (ctx: Context, name: string): Promise<unknown> =>
  ctx.query(sql`select pg_advisory_xact_lock(hashtextextended(${name}, 0))`)
