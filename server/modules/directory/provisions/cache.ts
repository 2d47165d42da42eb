/** Every process caches the provisions (local rule overrides) in memory, so that evaluating a rule needs no query. */
import { type Context, type Services, sql, transact } from '#platform'
import { holdWordings, type LocalWording, setCitingProvince } from '#rules'
import { getProvince } from './region.ts'

export interface Stored extends LocalWording {
  id: string
}

/** SQL: provisions in the order that `#rules` expects. Of two with the same start day, the newer one applies and comes first. */
export const laidDown = sql<Stored>`
  select id, rule_id, county as at, from_day as "from", params, source, article from provisions.provision
  order by rule_id, county, from_day, made_at desc, id`

/** The app that owns the cache. A load that finishes while an app closes must not overwrite the next app's cache in the same process. */
let holder: Services['pool'] | undefined

async function read({ pool }: Pick<Services, 'pool'>): Promise<void> {
  const [all, province] = await transact(pool, async (ctx) => [await ctx.query(laidDown), await getProvince(ctx)] as const, { reads: true })
  if (holder !== pool) return
  holdWordings(all)
  setCitingProvince(province.code)
}

let reading = Promise.resolve()

/** Reloads run in sequence, so that the newest data wins after concurrent writes. */
function readAgain(services: Pick<Services, 'log' | 'pool'>): void {
  reading = reading.then(() => read(services)).catch((error: unknown) => services.log.warn({ error }, 'provisions were not read'))
}

/** Reloads this process's cache after the transaction commits. */
export const holdAgain = (ctx: Context, services: Services): void => ctx.after(() => readAgain(services))

/**
 * A provision starts tomorrow at the earliest, and the daily job runs two minutes after midnight, so every process has reloaded by then.
 */
const everyMilliseconds = 60_000

/**
 * Loads the provisions at start-up and then every minute.
 * @returns a function that stops the reloading
 */
export async function keepHeld(services: Services): Promise<() => void> {
  holder = services.pool
  await read(services)
  const timer = setInterval(() => readAgain(services), everyMilliseconds)
  timer.unref()
  return () => {
    clearInterval(timer)
    if (holder !== services.pool) return
    holder = undefined
    holdWordings([])
    setCitingProvince(undefined)
  }
}
