/** Versions of the roster's order. Each covers the places of one list that is sorted as a whole. */
import type { listUnits } from '#contract/intranet/cadres'
import type { ReturnsOf } from '#contract/operation'
import { type Context, type Node, sql, versionOf } from '#platform'

export interface Place {
  id: string
  sortOrder: number | null
}

export const placesById = (rows: readonly Place[]): Record<string, number | null> =>
  Object.fromEntries(rows.map(({ id, sortOrder }) => [id, sortOrder]))

export const orderVersionsByList = (rows: readonly (Place & { list: string })[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(rows, ({ list }) => list)].map(([list, places]) => [list, versionOf(placesById(places))]))

export async function readOrderVersions(ctx: Context, office: Node): Promise<ReturnsOf<typeof listUnits>['orderVersions']> {
  const units = await ctx.query(sql<Place>`select id, sort_order from cadres.unit where node_id = ${office.id}`)
  const positions = await ctx.query(sql<Place & { list: string }>`
    select id, sort_order, unit_id as list from cadres.position where node_id = ${office.id} and abolished_on is null`)
  return { units: versionOf(placesById(units)), positions: orderVersionsByList(positions) }
}
