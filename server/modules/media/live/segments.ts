/** Stored segments, and the HLS playlists that are built from their rows. Any web process can serve them, also after a restart. */
import { buffer } from 'node:stream/consumers'
import {
  type Context,
  DomainError,
  insert,
  isMissingContent,
  type RawBuilder,
  type RunInTransaction,
  type Services,
  sql,
  type TableRow,
} from '#platform'
import { broadcastsWithOrganisation, isViewer } from './audience.ts'
import { qualities, type Quality, qualityNames, segmentSeconds } from './encoder.ts'

export type Segment = TableRow<'live.segment'>

/** Twenty seconds let a player on a weak network fall behind without losing its place. */
const segmentsPerPlaylist = 10

export const segmentKey = (broadcastId: string, quality: Quality, sequence: number): string =>
  `live/${broadcastId}-${quality}-${sequence}.ts`

/** The latest segments, oldest first. */
export const listLatestSegments = async (ctx: Context, broadcastId: string, count: number): Promise<Segment[]> =>
  (
    await ctx.query(sql<Segment>`select * from live.segment where broadcast_id = ${broadcastId} order by sequence desc limit ${count}`)
  ).toReversed()

export const removeSegmentFiles = (
  { files }: Services,
  { broadcastId, sequence }: Pick<Segment, 'broadcastId' | 'sequence'>,
): Promise<unknown> => Promise.all(qualityNames.map((quality) => files.encrypted.remove(segmentKey(broadcastId, quality, sequence))))

/** Stores a segment. The first one puts the broadcast on air. @throws DomainError WRONG_STATE once the broadcast is over */
export async function addSegment(
  within: RunInTransaction,
  services: Services,
  segment: Segment,
  content: Record<Quality, Buffer>,
): Promise<void> {
  const { broadcastId, sequence } = segment
  await Promise.all(
    qualityNames.map((quality) => services.files.encrypted.write(segmentKey(broadcastId, quality, sequence), content[quality])),
  )
  const isAdded = await within(async (ctx) => {
    const open = await ctx.find(sql`
      update live.broadcast set state = 'LIVE', last_segment_at = ${ctx.now}, has_source_failed = false
      where id = ${broadcastId} and state in ('SCHEDULED', 'LIVE') returning id`)
    if (open !== undefined) await ctx.query(insert('live.segment', { ...segment }))
    return open !== undefined
  })
  if (isAdded) return
  await removeSegmentFiles(services, segment)
  throw new DomainError('WRONG_STATE')
}

/** After a normal end, viewers may finish the last seconds. @throws DomainError NOT_FOUND */
const getWatchable = (ctx: Context, id: string, mayWatch = isViewer(ctx)): Promise<{ isEnded: boolean }> =>
  ctx.get(sql<{ isEnded: boolean }>`
    select b.state = 'ENDED' as is_ended from ${broadcastsWithOrganisation}
    where b.id = ${id} and b.state in ('LIVE', 'ENDED') and b.is_replay_shown and ${mayWatch}`)

/**
 * Builds a playlist.
 * @param name `master` or a quality
 * @param query appended to every address
 * @param mayWatch SQL that replaces the check of the caller
 * @throws DomainError NOT_FOUND, also for a caller outside the audience
 */
export async function getPlaylist(
  ctx: Context,
  id: string,
  name: Quality | 'master',
  query: string,
  mayWatch?: RawBuilder<boolean>,
): Promise<string> {
  const { isEnded } = await getWatchable(ctx, id, mayWatch)
  const header = ['#EXTM3U', '#EXT-X-VERSION:3', '#EXT-X-INDEPENDENT-SEGMENTS']
  if (name === 'master') {
    const variants = Object.entries(qualities).flatMap(([quality, { width, height, video, audio }]) => [
      // The container adds about a fifth.
      `#EXT-X-STREAM-INF:BANDWIDTH=${(video + audio) * 1200},RESOLUTION=${width}x${height},CODECS="avc1.4d401f,mp4a.40.2"`,
      `${quality}.m3u8${query}`,
    ])
    return [...header, ...variants, ''].join('\n')
  }
  const segments = await listLatestSegments(ctx, id, segmentsPerPlaylist)
  const [first] = segments
  if (first === undefined) throw new DomainError('NOT_FOUND')
  return [
    ...header,
    `#EXT-X-TARGETDURATION:${segmentSeconds}`,
    `#EXT-X-MEDIA-SEQUENCE:${first.sequence}`,
    `#EXT-X-DISCONTINUITY-SEQUENCE:${first.part}`,
    ...segments.flatMap(({ sequence, part, seconds }, n) => [
      ...(part === (segments[n - 1] ?? first).part ? [] : ['#EXT-X-DISCONTINUITY']),
      `#EXTINF:${seconds.toFixed(3)},`,
      `../segments/${name}-${sequence}.ts${query}`,
    ]),
    ...(isEnded ? ['#EXT-X-ENDLIST'] : []),
    '',
  ].join('\n')
}

/**
 * @param name such as `low-12.ts`
 * @param mayWatch SQL that replaces the check of the caller
 * @throws DomainError NOT_FOUND, also for a caller outside the audience
 */
export async function readSegment(
  within: RunInTransaction,
  { files }: Services,
  id: string,
  name: string,
  mayWatch?: RawBuilder<boolean>,
): Promise<Buffer> {
  await within((ctx) => getWatchable(ctx, id, mayWatch))
  const [quality, sequence] = name.split(/[-.]/)
  const key = segmentKey(id, quality as Quality, Number(sequence))
  return buffer(files.encrypted.read(within, key)).catch((error: unknown) =>
    Promise.reject(isMissingContent(error) ? new DomainError('NOT_FOUND') : error),
  )
}
