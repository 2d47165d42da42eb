/** Moves register entries when their organisation moves or merges, or their agency closes. */
import { updatePathsAfterMove } from '#modules/directory/organisations'
import { type Projection, sql } from '#platform'

export const registerOwnersProjection: Projection = {
  name: 'registers.followOrganisations',
  listens: ['organisations.organisation.moved', 'organisations.organisation.merged', 'agencies.agency.closed'],
  async apply(ctx, events) {
    for (const event of events) {
      await updatePathsAfterMove(ctx, event, ['registers.entry'])
      if (event.type.endsWith('.moved')) continue
      // The entry that describes the closed agency itself ends and is not moved.
      await ctx.query(sql`
        update registers.entry e set until_on = g.closed_on - 1 from agencies.agency g where g.id = ${event.nodeId} and e.id = g.id and e.latest`)
      const { into, intoPath } = event.data as { into: string; intoPath: string }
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
