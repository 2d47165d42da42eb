/** Demo data has no events, so this fills the rollups from the records and adds the latest gatherings to the feed. */
import { listRecentlyConfirmed } from '#modules/party-life/meetings'
import { type Context, lockProjection } from '#platform'
import { recordHappenings } from '../activityFeed.ts'
import { rollupsProjection } from '../projection.ts'
import { rebuildRollups } from '../rollups.ts'

const feedSize = 100

export async function seed(ctx: Context): Promise<void> {
  await rebuildRollups(ctx)
  const confirmed = await listRecentlyConfirmed(ctx, feedSize)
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
