/** 资源清单: the current entries of the register `resources` that an office can draw on or oversees. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partnerships'
import { placeName, placesWithin } from '#modules/directory/agencies'
import { type Context, type Node, pageByOffset, sql } from '#platform'

type Page = ReturnsOf<typeof contract.listResources>

/** Lists the resources of the office's county and of its lower levels, its own first. */
export async function listResources(ctx: Context, node: Node, query: QueryOf<typeof contract.listResources>): Promise<Page> {
  const { category, time, q = '' } = query
  const { clause, toPage } = pageByOffset(query)
  const [isWithin, unitName] = [sql`e.organisation_id in (${placesWithin(node)})`, placeName(sql`e.organisation_id`)]
  return toPage(
    await ctx.query(sql<Page['items'][number]>`
      select e.id, e.name, e.answers ->> 'kind' as category, e.answers -> 'times' as times, ${unitName} as unit_name, ${isWithin} as is_within
      from registers.entry e
      where e.register = 'resources' and e.latest and not e.gone and coalesce(e.until_on >= platform.today(), true)
        and (e.county = ${node.county} or ${isWithin})
        and ${category === undefined ? sql`true` : sql`e.answers ->> 'kind' = ${category}`}
        and ${time === undefined ? sql`true` : sql`jsonb_exists(e.answers -> 'times', ${time})`}
        and position(${q.toLowerCase()} in lower(e.found_by || ${unitName})) > 0
      order by e.organisation_id = ${node.id} desc, unit_name, e.name, e.id ${clause}`),
  )
}
