/** Moves register entries when their organisation moves or merges, or their agency closes. */
import { updatePathsAfterMove } from '#modules/directory/organisations'
import { type Projection, sql } from '#platform'

export const registerOwnersProjection: Projection = {
  name: 'registers.followOrganisations',
  listens: ['organisations.organisation.moved', 'organisations.organisation.merged', 'agencies.agency.closed', 'agencies.agency.reopened'],
  async apply(ctx, events) {
    for (const event of events) {
      await updatePathsAfterMove(ctx, event, ['registers.entry'])
      if (event.type.endsWith('.moved')) continue
      // The entry that describes the closed agency itself ends and is not moved.
      await ctx.query(sql`
        update registers.entry e set until_on = g.closed_on - 1 from agencies.agency g where g.id = ${event.nodeId} and e.id = g.id and e.latest`)
      if (event.type.endsWith('.reopened')) continue
      const { into, intoPath, areaName } = event.data as { into: string; intoPath: string; areaName?: string }
      // Most villages have a 第一网格, so a grid whose name is taken is called after its retired village.
      if (areaName !== undefined)
        await ctx.query(sql`
          with grid as (select id, organisation_id, name from registers.entry
            where register = 'grids' and latest and not gone and organisation_id in (${event.nodeId}, ${into}))
          update registers.entry e set name = ${areaName} || e.name, found_by = ${areaName} || e.found_by,
            answers = e.answers || jsonb_build_object('name', ${areaName} || e.name)
          where e.latest and e.id in (select id from grid where organisation_id = ${event.nodeId})
            and e.name in (select name from grid where organisation_id = ${into}) and ${areaName} || e.name not in (select name from grid)`)
      // An entry stays if the successor has one of the same name. A user must decide whether they are the same thing.
      await ctx.query(sql`
        update registers.entry e set organisation_id = ${into}, path = ${intoPath} where e.organisation_id = ${event.nodeId} and e.id <> ${event.nodeId} and not exists (
          select from registers.entry own join registers.entry o on o.register = own.register and o.name = own.name and o.latest and not o.gone
          where own.id = e.id and own.latest and o.organisation_id = ${into})`)
    }
  },
  // Nothing to clear: entries are updated in place, and a replay changes nothing.
  async reset() {},
}
