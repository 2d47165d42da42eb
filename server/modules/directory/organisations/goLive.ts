/** The go-live day (上线日期). Duties that were due before it do not apply. */
import { type Context, type Node, put, sql } from '#platform'
import { assertTopOrganisation } from './top.ts'

/** @returns YYYY-MM-DD, or null when the installation has never set one */
export async function findGoLiveDay(ctx: Context): Promise<string | null> {
  return (await ctx.get(sql<{ day: string | null }>`select min(day) as day from organisations.go_live`)).day
}

/**
 * Sets the go-live day. Duties are recomputed in the background; setting the same day again changes nothing.
 * @param day YYYY-MM-DD in Asia/Shanghai, in the past or the future
 * @throws DomainError KIND_NOT_APPLICABLE when `top` has a superior
 */
export async function setGoLiveDay(ctx: Context, top: Pick<Node, 'id' | 'county' | 'path' | 'parentId'>, day: string): Promise<void> {
  assertTopOrganisation(top)
  const previous = await findGoLiveDay(ctx)
  if (previous === day) return
  await ctx.query(put('organisations.go_live', ['organisationId'], { organisationId: top.id, day }))
  ctx.happened('organisations.goLiveDay.set', top, top.id, { data: { day, previous } })
}
