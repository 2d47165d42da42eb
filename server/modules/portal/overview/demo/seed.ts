/** Demo data has no events, so this fills the rollups from the records and adds the latest gatherings to the feed. */
import { lastConfirmed } from '#modules/party-life/meetings'
import type { Context } from '#platform'
import { recordHappenings } from '../activityFeed.ts'
import { fill } from '../rollups.ts'

const told = 100

export async function seed(ctx: Context): Promise<void> {
  await fill(ctx)
  const confirmed = await lastConfirmed(ctx, told)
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
