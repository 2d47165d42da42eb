/** Seeds the demo: its base in one transaction before the first page, then its history in the background (ADR 0009). */
import { type Context, markEventsRead, type App, type Module, openPool, sql, transact, withHooks } from '#platform'

/**
 * Speeds up this transaction. ANALYZE uses a small sample (autovacuum takes a full one later), and a superuser skips foreign key checks.
 * `seed.history.test.ts` verifies all foreign keys of the demo.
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

/** The module that counts the others' records. Its history runs last, and again after any other module's. */
const countingModule = 'overview'

/** @returns false if the module's history was written before */
async function seedModuleHistory(ctx: Context, app: App, module: Module): Promise<boolean> {
  // A second process waits at this row until the first one commits or rolls back.
  const claimed = await ctx.find(sql`insert into identity.demo_history values (${module.name}) on conflict do nothing returning module`)
  if (claimed === undefined) return false
  await speedUpSeeding(ctx)
  await module.seedHistory?.(ctx, app.services)
  for (const { table } of module.tables) await ctx.query(sql`analyze (skip_locked) ${sql.table(table)}`)
  if (module.name !== countingModule) await ctx.query(sql`delete from identity.demo_history where module = ${countingModule}`)
  return true
}

/**
 * Writes the missing demo history while the app is in use. Each module has its own transaction, which keeps locks short. Projections
 * process its events as usual.
 * @param signal rolls back the current module and returns; the next call continues with that module
 * @throws AggregateError naming the modules that failed, after trying all of them
 */
export async function seedDemoHistory(
  url: string,
  app: App,
  modules: readonly Module[],
  onProgress: (module: string, seconds: number) => void,
  signal?: AbortSignal,
): Promise<void> {
  const pool = withHooks(openPool(url, 'owner', 2, 300_000), app.services.hooks)
  const ordered = modules
    .filter((module) => module.seedHistory !== undefined)
    .toSorted((a, b) => Number(a.name === countingModule) - Number(b.name === countingModule))
  const failures: Error[] = []
  let backend: number | null = null
  const interrupt = () => void transact(pool, (ctx) => ctx.query(sql`select pg_terminate_backend(${backend})`)).catch(() => {})
  signal?.addEventListener('abort', interrupt)
  for (const module of ordered) {
    const startedAt = performance.now()
    const work = async (ctx: Context) => {
      backend = (await ctx.get(sql<{ pid: number }>`select pg_backend_pid() as pid`)).pid
      signal?.throwIfAborted()
      return seedModuleHistory(ctx, app, module)
    }
    try {
      if (await transact(pool, work, { alone: true })) onProgress(module.name, (performance.now() - startedAt) / 1000)
    } catch (error) {
      if (signal?.aborted === true) break
      failures.push(new Error(`${module.name}: ${(error as Error).message}`, { cause: error }))
    }
  }
  signal?.removeEventListener('abort', interrupt)
  await pool.end()
  if (failures.length > 0) throw new AggregateError(failures, failures.map(({ message }) => message).join('; '))
}
