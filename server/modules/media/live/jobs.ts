/** Notifies members, ends forgotten broadcasts, and moves recordings to the media library. */
import { Readable } from 'node:stream'
import { findNode } from '#modules/directory/organisations'
import { holdAssets, importAsset } from '#modules/media/library'
import { type Context, forEachItem, hashOf, type Job, type Node, type RunInTransaction, type Services, sql, uuidFromHash } from '#platform'
import { type BroadcastRow, end } from './broadcasts.ts'
import { notifyMembers } from './notifications.ts'
import { removeSegmentFiles, type Segment, segmentKey } from './segments.ts'

const listSegments = (ctx: Context, id: string): Promise<Segment[]> =>
  ctx.query(sql<Segment>`select * from live.segment where broadcast_id = ${id} order by sequence`)

async function getNode(ctx: Context, organisationId: string): Promise<Node> {
  const node = await findNode(ctx, organisationId)
  if (node === undefined) throw new Error('a broadcast has no organisation')
  return node
}

async function giveUpReplay(within: RunInTransaction, services: Services, id: string, segments: readonly Segment[]): Promise<void> {
  for (const segment of segments) await removeSegmentFiles(services, segment)
  await within(async (ctx) => {
    await ctx.query(sql`delete from live.segment where broadcast_id = ${id}`)
    await ctx.query(sql`update live.broadcast set is_replay_shown = false where id = ${id} and replay_asset_id is null`)
  })
}

/** Joins all parts into one asset. MPEG-TS segments are joined by appending them. */
async function importRecording(within: RunInTransaction, services: Services, id: string): Promise<void> {
  const { title, organisationId, replayAssetId } = await within((ctx) =>
    ctx.get(sql<BroadcastRow>`select * from live.broadcast where id = ${id}`),
  )
  if (replayAssetId !== null) return
  const [node, recorded] = await within((ctx) => Promise.all([getNode(ctx, organisationId), listSegments(ctx, id)]))
  // A restored database can name segments that were deleted meanwhile.
  const segments: Segment[] = []
  for (const segment of recorded)
    if ((await services.files.storage.stat(segmentKey(id, 'high', segment.sequence))) !== undefined) segments.push(segment)
  if (segments.length === 0) return giveUpReplay(within, services, id, recorded)
  async function* readAll(): AsyncGenerator<Buffer> {
    for (const { sequence } of segments) yield* services.files.encrypted.read(within, segmentKey(id, 'high', sequence))
  }
  const assetId = uuidFromHash(hashOf(['replay', id]))
  await importAsset(within, services, { id: assetId, node, title, fileName: 'live.ts', content: Readable.from(readAll()) })
  await within(async (ctx) => {
    const { isReplayShown } = await ctx.get(sql<{ isReplayShown: boolean }>`
      update live.broadcast set replay_asset_id = ${assetId} where id = ${id} returning is_replay_shown`)
    if (isReplayShown) await holdAssets(ctx, id, [assetId], 'replay')
  })
}

/** Ends broadcasts that have had no signal for 30 minutes, or that are two hours past their planned end. */
async function endForgotten(within: RunInTransaction): Promise<void> {
  const forgotten = await within((ctx) =>
    ctx.query(sql<Pick<BroadcastRow, 'id' | 'organisationId'>>`
      select id, organisation_id from live.broadcast
      where state in ('SCHEDULED', 'LIVE') and (ends_at < platform.now() - interval '2 hours'
        or (last_segment_at is not null and greatest(last_segment_at, starts_at) < platform.now() - interval '30 minutes'))`),
  )
  await forEachItem(within, forgotten, ({ id, organisationId }) => within(async (ctx) => end(ctx, await getNode(ctx, organisationId), id)))
}

/** Deletes the segments of imported recordings, once the last viewers have finished them. */
async function deleteSegments(within: RunInTransaction, services: Services): Promise<void> {
  const imported = await within((ctx) =>
    ctx.query(sql<{ id: string }>`
      select b.id from live.broadcast b join live.segment s on s.broadcast_id = b.id and s.sequence = 0
      where b.replay_asset_id is not null and b.last_segment_at < platform.now() - interval '5 minutes'`),
  )
  await forEachItem(within, imported, async ({ id }) => {
    const segments = await within((ctx) => listSegments(ctx, id))
    // A process that died while it stored the next segment left files without a row.
    for (const segment of [...segments, { broadcastId: id, sequence: (segments.at(-1)?.sequence ?? -1) + 1 }])
      await removeSegmentFiles(services, segment)
    await within((ctx) => ctx.query(sql`delete from live.segment where broadcast_id = ${id}`))
  })
}

export const jobs = (services: Services): Job[] => [
  { name: 'live.notifyMembers', work: (ctx, { id, after }) => notifyMembers(ctx, String(id), String(after)) },
  { name: 'live.importRecording', slow: true, steps: (within, { id }) => importRecording(within, services, String(id)) },
  {
    name: 'live.cleanUp',
    cron: '*/10 * * * *',
    async steps(within) {
      await endForgotten(within)
      await deleteSegments(within, services)
    },
  },
]
