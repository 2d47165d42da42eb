/** What is laid down is held in memory by every process, so that judging asks no database. */
import { type Context, type Services, sql, transact } from '#platform'
import { holdWordings, type LocalWording, setCitingProvince } from '#rules'
import { getProvince } from './region.ts'

export interface Stored extends LocalWording {
  id: string
}

/** SQL: provisions as `#rules` reads them: of two for the same day the later one holds, so it stands first. */
export const laidDown = sql<Stored>`
  select id, rule_id, county as at, from_day as "from", params, source, article from provisions.provision
  order by rule_id, county, from_day, made_at desc, id`

/** Whose provisions are held: what a house reads while it closes is not held for the next one in this process. */
let holder: Services['pool'] | undefined

async function read({ pool }: Pick<Services, 'pool'>): Promise<void> {
  const [all, province] = await transact(pool, async (ctx) => [await ctx.query(laidDown), await getProvince(ctx)] as const, { reads: true })
  if (holder !== pool) return
  holdWordings(all)
  setCitingProvince(province.code)
}

let reading = Promise.resolve()

/** Each reading begins after the one before, so that the latest holds, however many write at the same time. */
function readAgain(services: Pick<Services, 'log' | 'pool'>): void {
  reading = reading.then(() => read(services)).catch((error: unknown) => services.log.warn({ error }, 'provisions were not read'))
}

/** This process soon knows of what it writes. */
export const holdAgain = (ctx: Context, services: Services): void => ctx.after(() => readAgain(services))

/** They begin tomorrow at the earliest, and the day is turned two minutes after midnight: by then every process has heard of them. */
const everyMilliseconds = 60_000

/** Reads them before anything is judged, and now and then again. @returns stops it */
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
