/** Moves register entries when their organisation is merged or their agency closes. */
import { type Context, type NodeChange, nodeReference, type Projection, type Reference, sql } from '#platform'

/** The entry that describes an agency is valid for as long as the agency is open. */
const syncOwnEntry = (ctx: Context, agencyId: string): Promise<unknown> =>
  ctx.query(
    sql`update registers.entry e set until_on = g.closed_on - 1 from agencies.agency g where g.id = ${agencyId} and e.id = g.id and e.latest`,
  )

async function handOverEntries(ctx: Context, { from, into, details }: NodeChange): Promise<void> {
  await syncOwnEntry(ctx, from.id)
  const { areaName } = details as { areaName?: string }
  // Most villages have a 第一网格, so a grid whose name is taken is called after its retired village.
  if (areaName !== undefined)
    await ctx.query(sql`
      with grid as (select id, organisation_id, name from registers.entry
        where register = 'grids' and latest and not gone and organisation_id in (${from.id}, ${into.id}))
      update registers.entry e set name = ${areaName} || e.name, found_by = ${areaName} || e.found_by,
        answers = e.answers || jsonb_build_object('name', ${areaName} || e.name)
      where e.latest and e.id in (select id from grid where organisation_id = ${from.id})
        and e.name in (select name from grid where organisation_id = ${into.id}) and ${areaName} || e.name not in (select name from grid)`)
  // An entry stays if the successor has one of the same name. A user must decide whether they are the same thing.
  await ctx.query(sql`
    update registers.entry e set organisation_id = ${into.id}, path = ${into.path} where e.organisation_id = ${from.id} and e.id <> ${from.id} and not exists (
      select from registers.entry own join registers.entry o on o.register = own.register and o.name = own.name and o.latest and not o.gone
      where own.id = e.id and own.latest and o.organisation_id = ${into.id})`)
}

export const ownerReference: Reference = nodeReference({
  on: ['merged', 'closed'],
  policy: 'follow',
  isLive: () => sql`t.latest and not t.gone and t.id <> t.organisation_id`,
  what: { zh: '条台账记录（同名的除外）', en: 'register entries, except those whose name it has' },
  run: handOverEntries,
  undo: {
    policy: 'custom',
    // An entry comes back with the versions that the successor has added.
    run: (ctx, { from, into }, rows) =>
      ctx.query(sql`
        update registers.entry e set organisation_id = ${from.id}, path = ${from.path}
        where organisation_id = ${into.id} and id = any(${rows.map(({ record }) => record['id'])}::uuid[])`),
  },
})

export const reopenedAgenciesProjection: Projection = {
  name: 'registers.followOrganisations',
  listens: ['agencies.agency.reopened'],
  async apply(ctx, events) {
    for (const { nodeId } of events) await syncOwnEntry(ctx, nodeId)
  },
  // Nothing to clear: entries are updated in place, and a replay changes nothing.
  async reset() {},
}
