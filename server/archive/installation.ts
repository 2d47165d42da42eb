/** The installation that an archive leaves or enters. */
import { type App, type Context, openPool, sql, transact, withHooks } from '#platform'

export interface Installation {
  app: App
  /** The database owner's URL. */
  url: string
}

/** Runs one long transaction. Only the owner sees the stubs of members who left, which past statistics need, and may run ANALYZE. */
export async function transactAsOwner<T>(
  { app, url }: Installation,
  mode: 'snapshot' | 'write',
  work: (ctx: Context) => Promise<T>,
): Promise<T> {
  const pool = withHooks(openPool(url, 'owner', 1, 3_600_000), app.services.hooks)
  async function run(ctx: Context): Promise<T> {
    if (mode === 'snapshot') {
      await ctx.query(sql`set transaction isolation level repeatable read, read only`)
      // Copying a video can take minutes, and every cursor is read to its end.
      await ctx.query(
        sql`select set_config('idle_in_transaction_session_timeout', '0', true), set_config('cursor_tuple_fraction', '1', true)`,
      )
    }
    return work(ctx)
  }
  return transact(pool, run, { planned: 'each', alone: true }).finally(() => pool.end())
}
