/** Every process caches the provisions (local rule overrides) in memory, so that evaluating a rule needs no query. */
import { type Context, type Services, sql, transact } from '#platform'
import { setRuleOverrides, type RuleOverride, setCitingProvince } from '#rules'
import { getProvince } from './region.ts'

export interface StoredProvision extends RuleOverride {
  id: string
}

/** SQL: provisions in the order that `#rules` expects. Of two with the same start day, the newer one applies and comes first. */
export const selectProvisions = sql<StoredProvision>`
  select id, rule_id, county as at, from_day as "from", params, source, article from provisions.provision
  order by rule_id, county, from_day, made_at desc, id`

/** The app that owns the cache. A load that finishes while an app closes must not overwrite the next app's cache in the same process. */
let owner: Services['pool'] | undefined

async function loadCache({ pool }: Pick<Services, 'pool'>): Promise<void> {
  const [all, province] = await transact(pool, async (ctx) => [await ctx.query(selectProvisions), await getProvince(ctx)] as const, {
    reads: true,
  })
  if (owner !== pool) return
  setRuleOverrides(all)
  setCitingProvince(province.code)
}

let pendingReload = Promise.resolve()

/** Reloads run in sequence, so that the newest data wins after concurrent writes. */
function queueReload(services: Pick<Services, 'log' | 'pool'>): void {
  pendingReload = pendingReload
    .then(() => loadCache(services))
    .catch((error: unknown) => services.log.warn({ error }, 'provisions were not read'))
}

/** Reloads this process's cache after the transaction commits. */
export const reloadProvisionsAfterCommit = (ctx: Context, services: Services): void => ctx.after(() => queueReload(services))

/**
 * A provision starts tomorrow at the earliest, and the daily job runs two minutes after midnight, so every process has reloaded by then.
 */
const reloadMilliseconds = 60_000

/**
 * Loads the provisions at start-up and then every minute.
 * @returns a function that stops the reloading
 */
export async function startProvisionCache(services: Services): Promise<() => void> {
  owner = services.pool
  await loadCache(services)
  const timer = setInterval(() => queueReload(services), reloadMilliseconds)
  timer.unref()
  return () => {
    clearInterval(timer)
    if (owner !== services.pool) return
    owner = undefined
    setRuleOverrides([])
    setCitingProvince(undefined)
  }
}
