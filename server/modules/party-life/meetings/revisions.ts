/** Revision number and time of a gathering for calendar feeds. Calendar apps use them to replace older entries (RFC 5545, 3.8.7). */
import { type Context, sql } from '#platform'

export interface Revision {
  id: string
  /** Starts at 0. Increases with each change of time, place or title, and on cancellation. */
  number: number
  at: string
}

/** SQL assignments to include in every update of time, place, title or cancellation. */
export const incrementRevision = sql`revision = meetings.gathering.revision + 1, revised_at = platform.now()`

export async function revisionsOf(ctx: Context, gatherings: readonly { county: string; id: string }[]): Promise<Map<string, Revision>> {
  const rows = await ctx.query(sql<Revision>`
    select g.id, g.revision as number, g.revised_at as at
    from unnest(${gatherings.map(({ county }) => county)}::text[], ${gatherings.map(({ id }) => id)}::uuid[]) as x(county, id)
    join meetings.gathering g on g.county = x.county and g.id = x.id`)
  return new Map(rows.map((row) => [row.id, row]))
}
