/** Later versions of items are held in memory by every process, beside those that came with the platform, so that finding a procedure asks no database. */
import { findServedArea } from '#modules/directory/agencies'
import { type Context, type Services, sql, transact } from '#platform'
import { addHeldItems, holdItems } from '#procedures/definitions'
import type { Item } from '#procedures/services'

/** Whose versions are held, how many, and for which province: rows are only ever added. What a house reads while it closes is not held for the next one in this process. */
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

/** Each reading begins after the one before, so that the latest holds, however many write at the same time. */
function readAgain(services: Pick<Services, 'log' | 'pool'>): void {
  reading = reading.then(() => read(services)).catch((error: unknown) => services.log.warn({ error }, 'versions of items were not read'))
}

/** Holds new versions the moment they are committed, so that the writer's next request sees them. */
export function holdWritten(ctx: Context, services: Services, items: readonly Item[]): void {
  ctx.after(() => addHeldItems(items))
  holdAgain(ctx, services)
}

/** This process soon knows of what it writes. */
export const holdAgain = (ctx: Context, services: Services): void => ctx.after(() => readAgain(services))

/** A top administrator's change holds at once, so the other processes must learn of it soon. */
const everyMilliseconds = 5000

/** Reads them before any case is opened, and now and then again. @returns stops it */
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
