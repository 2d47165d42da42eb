/** Whose numbers an office reads, and the counters that hold them: a few index look-ups however many cases there are. */
import { findPlaces, reachOf } from '#modules/directory/agencies'
import type { QueryOf } from '#contract/operation'
import type { countRatings } from '#contract/public-services/ratings'
import { countsOf } from '#modules/portal/overview'
import { type Context, DomainError, type Node, type RawBuilder, sql } from '#platform'
import { dayOf } from '#rules'

export type Place = Pick<Node, 'id' | 'county' | 'name' | 'path' | 'kind' | 'parentId'>
export type Asked = QueryOf<typeof countRatings>

/** SQL: the cases `k` that the places `p` received and that ended on this day or later. @param among see `Counted` */
export const endedAt = (among: RawBuilder<unknown> | undefined, since: string): RawBuilder<unknown> => sql`
  cases.case k join (${among ?? sql`select county, id from agencies.agency`}) p(county, id) on p.id = k.received_by and k.closed_on >= ${since}::date`

const agencies = (ctx: Context, which: RawBuilder<unknown>) =>
  ctx.query(sql<Place>`select id, county, name, path, kind, parent_id from agencies.agency where ${which} order by area_code, path`)

/** The place that is asked for, with the line from the province down to it and the reader's part of that. @throws DomainError NOT_FOUND beyond the reader's area */
export async function placeAsked(ctx: Context, node: Node, { at, month = dayOf(ctx.now).slice(0, 7) }: Asked) {
  const reach = reachOf(node.path)
  const [asked] = at === undefined ? [] : await findPlaces(ctx, [at])
  if (at !== undefined && asked?.path.startsWith(reach) !== true) throw new DomainError('NOT_FOUND')
  const path = asked?.path ?? reach
  const line = await agencies(ctx, sql`path = any(${[...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))}::text[])`)
  const trail = line.filter((each) => each.path.startsWith(reach)).map(({ id, name }) => ({ id, name }))
  return { place: line.at(-1) ?? node, line, trail, month }
}

/** Those directly below any of these, in the order of their codes. */
export const placesBelow = (ctx: Context, above: readonly Place[]): Promise<Place[]> =>
  agencies(ctx, sql`parent_id = any(${above.map(({ id }) => id)}::uuid[])`)

/** The counters of these places in a month, each with all below it. */
export async function numbersOf(ctx: Context, places: readonly Place[], month: string) {
  const counts = await countsOf(ctx, places, [month])
  return ({ id }: Place): Readonly<Record<string, number>> => counts.get(`${id} ${month}`) ?? {}
}
