/** Terminals follow their organisation when it moves. They go to its successor after a merger, and to its superior after a dissolution. */
import { findNode, updatePathsAfterMove } from '#modules/directory/organisations'
import { type Projection, sql } from '#platform'

export const organisationsProjection: Projection = {
  name: 'terminals.followOrganisations',
  listens: ['organisations.organisation.moved', 'organisations.organisation.merged', 'organisations.organisation.dissolved'],
  async apply(ctx, events) {
    for (const event of events) {
      await updatePathsAfterMove(ctx, event, ['terminals.terminal', 'terminals.slot'])
      if (event.type.endsWith('.moved')) continue
      const { nodeId, data } = event
      await ctx.query(sql`delete from terminals.slot where organisation_id = ${nodeId}`)
      const heirId = typeof data.into === 'string' ? data.into : (await findNode(ctx, nodeId))?.parentId
      await ctx.query(sql`
        update terminals.terminal t set organisation_id = heir.id, path = heir.path, is_current = false
        from organisations.organisation heir where heir.id = ${heirId ?? null} and t.organisation_id = ${nodeId}`)
    }
  },
  // Nothing to clear: rows are updated in place, and a replay changes nothing.
  async reset() {},
}
