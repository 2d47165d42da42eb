/** Demo data has no events, so this fills the rollups from the records and adds the latest gatherings to the feed. */
import { listRecentlyConfirmed } from '#modules/party-life/meetings'
import { type Context, type DemoPart, lockProjection, type Services, sql } from '#platform'
import { recordHappenings } from '../activityFeed.ts'
import { rollupsProjection } from '../projection.ts'
import { expectedCounts } from '../records.ts'
import { rebuildRollups, syncAncestors } from '../rollups.ts'

const feedSize = 100

export async function seed(ctx: Context): Promise<void> {
  await rebuildRollups(ctx)
  await fillFeed(ctx)
}

export async function seedPart(ctx: Context, _services: Services, part: DemoPart): Promise<void> {
  const nodes = sql`select county, id as organisation_id from organisations.organisation where id = any(${part.nodeIds}::uuid[])`
  await ctx.query(sql`
    insert into overview.own (county, organisation_id, period, numbers)
    select county, organisation_id, period, numbers from (${expectedCounts(ctx, ['now', 'month', 'day'], nodes)}) n`)
  await lockProjection(ctx, rollupsProjection.name)
  await syncAncestors(ctx, sql`select unnest(${part.nodeIds}::uuid[])`)
  await fillFeed(ctx, part)
}

async function fillFeed(ctx: Context, part?: DemoPart): Promise<void> {
  const confirmed = (await listRecentlyConfirmed(ctx, feedSize)).filter(
    ({ organisationId }) => part?.nodeIds.includes(organisationId) ?? true,
  )
  await recordHappenings(
    ctx,
    confirmed.map(({ id, county, organisationId, path, confirmedAt, expected, present }) => ({
      id,
      type: 'meetings.gathering.confirmed',
      county,
      nodeId: organisationId,
      path,
      subjectId: id,
      data: { expected, present },
      at: confirmedAt,
    })),
  )
}

/** Counts the history that the other modules inserted without events. */
export async function seedHistory(ctx: Context): Promise<void> {
  await lockProjection(ctx, rollupsProjection.name)
  await rebuildRollups(ctx)
}
