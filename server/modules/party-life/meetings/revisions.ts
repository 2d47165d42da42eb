/** How often what stands in calendars was changed, and when last: a program that has an older one replaces it (RFC 5545, 3.8.7). */
import { type Context, sql } from '#platform'

export interface Revision {
  id: string
  /** 0 as it was first planned; rises with each new time, place or title, and when it is called off. */
  number: number
  at: string
}

/** SQL: beside each change of time, place, title or whether it takes place. */
export const revised = sql`revision = meetings.gathering.revision + 1, revised_at = platform.now()`

export async function revisionsOf(ctx: Context, gatherings: readonly { county: string; id: string }[]): Promise<Map<string, Revision>> {
  const rows = await ctx.query(sql<Revision>`
    select g.id, g.revision as number, g.revised_at as at
    from unnest(${gatherings.map(({ county }) => county)}::text[], ${gatherings.map(({ id }) => id)}::uuid[]) as x(county, id)
    join meetings.gathering g on g.county = x.county and g.id = x.id`)
  return new Map(rows.map((row) => [row.id, row]))
}
