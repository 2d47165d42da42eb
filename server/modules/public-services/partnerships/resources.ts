/** 资源清单: the current entries of the register `resources` that an office can draw on or oversees. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/public-services/partnerships'
import { placeName, placesWithin } from '#modules/directory/agencies'
import { type Context, listPage, type Node, sql } from '#platform'

type Page = ReturnsOf<typeof contract.listResources>

/** Lists the resources of the office's county and of its lower levels, its own first. */
export function listResources(ctx: Context, node: Node, query: QueryOf<typeof contract.listResources>): Promise<Page> {
  const [isWithin, unitName] = [sql`e.organisation_id in (${placesWithin(node)})`, placeName(sql`e.organisation_id`)]
  return listPage(ctx, query, {
    columns: sql`e.id, e.name, e.answers ->> 'kind' as category, e.answers -> 'times' as times, ${unitName} as unit_name, ${isWithin} as is_within`,
    from: sql`registers.entry e`,
    where: sql`e.register = 'resources' and e.latest and not e.gone and coalesce(e.until_on >= platform.today(), true)
      and (e.county = ${node.county} or ${isWithin})`,
    filters: { category: sql`e.answers ->> 'kind'`, time: (time) => sql`jsonb_exists(e.answers -> 'times', ${time})` },
    search: { names: [sql`e.name`, unitName], texts: [sql`e.found_by`] },
    order: sql`e.organisation_id = ${node.id} desc, unit_name, e.name, e.id`,
    sorts: { name: ['text', sql`e.name`], unitName: ['text', unitName] },
  })
}
