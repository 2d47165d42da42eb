/** Seeds the demo module by module in one transaction, so that a partial demo is never visible. */
import { type Context, markEventsRead, type App, type Module, openPool, sql, transact, withHooks } from '#platform'

/**
 * Speeds up this transaction. ANALYZE uses a small sample (autovacuum takes a full one later), and a superuser skips foreign key checks.
 * `demo.test.ts` verifies all foreign keys of the demo.
 */
async function speedUpSeeding(ctx: Context): Promise<void> {
  await ctx.query(sql`set local default_statistics_target = 10`)
  const { may } = await ctx.get(sql<{ may: boolean }>`select rolsuper as may from pg_roles where rolname = current_user`)
  if (may) await ctx.query(sql`set local session_replication_role = replica`)
}

/**
 * Seeds an empty database with the demo, and reports each module's duration in seconds to the callback.
 * @returns false if the database already has data
 */
export async function seedDemo(
  url: string,
  app: App,
  modules: readonly Module[],
  onProgress: (module: string, seconds: number) => void,
): Promise<boolean> {
  // Connect as the owner, who alone may run ANALYZE. Each module needs statistics for the rows of the previous ones.
  const pool = withHooks(openPool(url, 'owner', 1, 300_000), app.services.hooks)
  try {
    return await transact(
      pool,
      async (ctx) => {
        await ctx.query(sql`select pg_advisory_xact_lock(7164041)`)
        await speedUpSeeding(ctx)
        const { there } = await ctx.get(sql<{ there: boolean }>`select exists (select from areas.area) as there`)
        if (there) return false
        // The seeds fill the projections directly, so their events must not be processed again.
        await markEventsRead(ctx, app.projections)
        for (const module of modules) {
          if (module.seed === undefined) continue
          const startedAt = performance.now()
          await module.seed(ctx, app.services)
          for (const { table } of module.tables) await ctx.query(sql`analyze ${sql.table(table)}`)
          onProgress(module.name, (performance.now() - startedAt) / 1000)
        }
        return true
      },
      { alone: true },
    )
  } finally {
    await pool.end()
  }
}
