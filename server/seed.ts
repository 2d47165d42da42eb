/** Seeds the demo: the tours' places in one transaction before the first page, then the province and its history in the background (ADR 0009). */
import { listDemoParts } from '#modules/directory/organisations'
import { type Context, insert, markEventsRead, type App, type Module, openPool, sql, transact, withHooks } from '#platform'

/** Receives the name of each finished step, and its duration. */
type OnProgress = (step: string, seconds: number) => void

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
 * @param extent `tours` leaves the rest of the province to `seedDemoProvince`
 * @returns false if the database already has data
 */
export async function seedDemo(
  url: string,
  app: App,
  modules: readonly Module[],
  onProgress: OnProgress,
  extent: 'tours' | 'province' = 'province',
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
        const [firstPart, ...laterParts] = extent === 'tours' ? await listDemoParts() : []
        const laterSteps =
          extent === 'tours'
            ? [...listTourSteps(app, modules), ...laterParts, ...modules.filter((module) => module.seedHistory !== undefined)]
            : []
        await ctx.query(
          insert(
            'identity.demo_history',
            laterSteps.map(({ name }) => ({ module: name, isDone: false })),
          ),
        )
        for (const module of modules) {
          if (module.seed === undefined) continue
          const startedAt = performance.now()
          await module.seed(ctx, app.services, firstPart)
          await analyzeTables(ctx, module)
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

/** Counts the background steps of the demo, as the pages' progress bar does. */
export const countDemoSteps = (app: App): Promise<{ done: number; total: number }> =>
  transact(
    app.jobsPool,
    (ctx) =>
      ctx.get(sql<{ done: number; total: number }>`
      select (count(*) filter (where is_done))::int as done, count(*)::int as total from identity.demo_history`),
    { reads: true },
  )

interface Step {
  name: string
  /** @returns false if the step was written before */
  write(ctx: Context): Promise<boolean>
}

/** While requests arrive, the seed sleeps as long as its last step took. */
const sleepRatio = 1

/** Writes each step in its own transaction, at low priority. @throws AggregateError naming the steps that failed, after trying all */
async function runSteps(url: string, app: App, steps: readonly Step[], onProgress: OnProgress, signal?: AbortSignal): Promise<void> {
  const pool = withHooks(openPool(url, 'owner', 2, 300_000), app.services.hooks)
  const failures: Error[] = []
  let backend: number | null = null
  const interrupt = () => void transact(pool, (ctx) => ctx.query(sql`select pg_terminate_backend(${backend})`)).catch(() => {})
  const runStep = app.lowPriority.giveWay(sleepRatio, (step: Step, pause) => {
    const work = async (ctx: Context) => {
      backend = (await ctx.get(sql<{ pid: number }>`select pg_backend_pid() as pid`)).pid
      signal?.throwIfAborted()
      return step.write(ctx)
    }
    return transact(pool, work, { alone: true, pause })
  })
  signal?.addEventListener('abort', interrupt)
  for (const step of steps) {
    const startedAt = performance.now()
    try {
      if (await runStep(step)) onProgress(step.name, (performance.now() - startedAt) / 1000)
    } catch (error) {
      if (signal?.aborted === true) break
      failures.push(new Error(`${step.name}: ${(error as Error).message}`, { cause: error }))
    }
  }
  signal?.removeEventListener('abort', interrupt)
  await pool.end()
  if (failures.length > 0) throw new AggregateError(failures, failures.map(({ message }) => message).join('; '))
}

async function analyzeTables(ctx: Context, { tables }: Module): Promise<void> {
  for (const { table } of tables) await ctx.query(sql`analyze (skip_locked) ${sql.table(table)}`)
}

/** A step that is written only if `seedDemo` has listed it as pending. */
const pendingStep = (name: string, write: (ctx: Context) => Promise<void>): Step => ({
  name,
  async write(ctx) {
    // A second process waits at this row until the first one commits or rolls back.
    const claim = sql`update identity.demo_history set is_done = true where module = ${name} and not is_done returning module`
    if ((await ctx.find(claim)) === undefined) return false
    await speedUpSeeding(ctx)
    await write(ctx)
    return true
  },
})

const listTourSteps = ({ services }: App, modules: readonly Module[]): Step[] =>
  modules
    .filter((module) => module.seedTour !== undefined)
    .map((module) => pendingStep(`${module.name}.tour`, async (ctx) => module.seedTour?.(ctx, services)))

/** Planner statistics are updated after this many parts, and after the last. */
const partsPerAnalyze = 16

/**
 * Adds the history of the tours, and then the parts of the province that `seedDemo` left out, while the app is in use.
 * @param signal rolls back the current part and returns; the next call continues with that part
 * @throws AggregateError naming the parts that failed, after trying all of them
 */
export async function seedDemoProvince(
  url: string,
  app: App,
  modules: readonly Module[],
  onProgress: OnProgress,
  signal?: AbortSignal,
): Promise<void> {
  const [, ...parts] = await listDemoParts()
  const seeding = modules.filter((module) => module.seedPart !== undefined)
  const steps = parts.map((part, n) =>
    pendingStep(part.name, async (ctx) => {
      for (const module of seeding) await module.seedPart?.(ctx, app.services, part)
      if ((parts.length - 1 - n) % partsPerAnalyze === 0) for (const module of seeding) await analyzeTables(ctx, module)
    }),
  )
  await runSteps(url, app, [...listTourSteps(app, modules), ...steps], onProgress, signal)
}

/** The module that counts the others' records. Its history runs last, and again after any other module's. */
const countingModule = 'overview'
/** `statistics` locks last year, into which other modules backdate their transfers. */
const lastModules = ['statistics', countingModule]

async function seedModuleHistory(ctx: Context, app: App, module: Module): Promise<boolean> {
  const claimed = await ctx.find(sql`
    insert into identity.demo_history as h values (${module.name})
    on conflict (module) do update set is_done = true where not h.is_done returning module`)
  if (claimed === undefined) return false
  await speedUpSeeding(ctx)
  await module.seedHistory?.(ctx, app.services)
  await analyzeTables(ctx, module)
  if (module.name !== countingModule)
    await ctx.query(sql`update identity.demo_history set is_done = false where module = ${countingModule}`)
  return true
}

/**
 * Writes the missing demo history while the app is in use, once the province is complete. Projections process its events as usual.
 * @param signal rolls back the current module and returns; the next call continues with that module
 * @throws AggregateError naming the modules that failed, after trying all of them
 */
export function seedDemoHistory(
  url: string,
  app: App,
  modules: readonly Module[],
  onProgress: OnProgress,
  signal?: AbortSignal,
): Promise<void> {
  const steps = modules
    .filter((module) => module.seedHistory !== undefined)
    .toSorted((a, b) => lastModules.indexOf(a.name) - lastModules.indexOf(b.name))
    .map((module): Step => ({ name: module.name, write: (ctx) => seedModuleHistory(ctx, app, module) }))
  return runSteps(url, app, steps, onProgress, signal)
}
