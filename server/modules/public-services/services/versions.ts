/** Every process caches the stored item versions alongside the built-in ones, so that looking up a procedure needs no database query. */
import { findServedArea } from '#modules/directory/agencies'
import { type Context, type Services, sql, transact } from '#platform'
import { addCachedItems, setCachedItems } from '#procedures/definitions'
import type { Item } from '#procedures/services'

/**
 * The pool, row count and province of the cached versions. The table is append-only, so the count detects changes. The pool stops a read by
 * a closing app from filling the cache of the next app in this process.
 */
let cacheState: { pool: Services['pool']; count: number; province: string | undefined } | undefined

async function refreshCache({ pool }: Pick<Services, 'pool'>): Promise<void> {
  const changed = await transact(
    pool,
    async (ctx) => {
      const province = (await findServedArea(ctx))?.code.slice(0, 2)
      const { count } = await ctx.get(sql<{ count: number }>`select count(*)::int as count from services.version`)
      if (count === cacheState?.count && province === cacheState.province) return undefined
      return { province, rows: await ctx.query(sql<{ item: Item }>`select item from services.version order by code, version`) }
    },
    { reads: true },
  )
  if (cacheState?.pool !== pool || changed === undefined) return
  const { province, rows } = changed
  setCachedItems(
    rows.map(({ item }) => item),
    province,
  )
  cacheState = { pool, count: rows.length, province }
}

let pendingRefresh = Promise.resolve()

/** Queues a cache refresh. Refreshes run in sequence, so the newest data wins after concurrent writes. */
function queueRefresh(services: Pick<Services, 'log' | 'pool'>): void {
  pendingRefresh = pendingRefresh
    .then(() => refreshCache(services))
    .catch((error: unknown) => services.log.warn({ error }, 'failed to refresh the cache of item versions'))
}

/** Caches new versions on commit, so that the writer's next request sees them. */
export function cacheItemsOnCommit(ctx: Context, services: Services, items: readonly Item[]): void {
  ctx.after(() => addCachedItems(items))
  refreshCacheOnCommit(ctx, services)
}

/** Refreshes this process's cache after the transaction commits. */
export const refreshCacheOnCommit = (ctx: Context, services: Services): void => ctx.after(() => queueRefresh(services))

/** A top administrator's change takes effect immediately, so other processes must poll often. */
const refreshMilliseconds = 5000

/** Loads the cache at start-up and refreshes it periodically. @returns a function that stops it */
export async function startItemCache(services: Services): Promise<() => void> {
  cacheState = { pool: services.pool, count: 0, province: undefined }
  await refreshCache(services)
  const timer = setInterval(() => queueRefresh(services), refreshMilliseconds)
  timer.unref()
  return () => {
    clearInterval(timer)
    if (cacheState?.pool !== services.pool) return
    cacheState = undefined
    setCachedItems([])
  }
}
