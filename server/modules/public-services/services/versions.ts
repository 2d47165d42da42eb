/** Every process caches the stored item versions alongside the built-in ones, so that looking up a procedure needs no database query. */
import { findServedArea } from '#modules/directory/agencies'
import { type Context, type Services, sql, transact } from '#platform'
import { addHeldItems, holdItems } from '#procedures/definitions'
import type { Item } from '#procedures/services'

/**
 * The pool, row count and province of the cached versions. The table is append-only, so the count detects changes. The pool stops a read by
 * a closing app from filling the cache of the next app in this process.
 */
let held: { pool: Services['pool']; count: number; province: string | undefined } | undefined

async function read({ pool }: Pick<Services, 'pool'>): Promise<void> {
  const changed = await transact(
    pool,
    async (ctx) => {
      const province = (await findServedArea(ctx))?.code.slice(0, 2)
      const { count } = await ctx.get(sql<{ count: number }>`select count(*)::int as count from services.version`)
      if (count === held?.count && province === held.province) return undefined
      return { province, rows: await ctx.query(sql<{ item: Item }>`select item from services.version order by code, version`) }
    },
    { reads: true },
  )
  if (held?.pool !== pool || changed === undefined) return
  const { province, rows } = changed
  holdItems(
    rows.map(({ item }) => item),
    province,
  )
  held = { pool, count: rows.length, province }
}

let reading = Promise.resolve()

/** Queues a cache refresh. Refreshes run in sequence, so the newest data wins after concurrent writes. */
function readAgain(services: Pick<Services, 'log' | 'pool'>): void {
  reading = reading
    .then(() => read(services))
    .catch((error: unknown) => services.log.warn({ error }, 'failed to refresh the cache of item versions'))
}

/** Caches new versions on commit, so that the writer's next request sees them. */
export function holdWritten(ctx: Context, services: Services, items: readonly Item[]): void {
  ctx.after(() => addHeldItems(items))
  holdAgain(ctx, services)
}

/** Refreshes this process's cache after the transaction commits. */
export const holdAgain = (ctx: Context, services: Services): void => ctx.after(() => readAgain(services))

/** A top administrator's change takes effect immediately, so other processes must poll often. */
const everyMilliseconds = 5000

/** Loads the cache at start-up and refreshes it periodically. @returns a function that stops it */
export async function keepHeld(services: Services): Promise<() => void> {
  held = { pool: services.pool, count: 0, province: undefined }
  await read(services)
  const timer = setInterval(() => readAgain(services), everyMilliseconds)
  timer.unref()
  return () => {
    clearInterval(timer)
    if (held?.pool !== services.pool) return
    held = undefined
    holdItems([])
  }
}
