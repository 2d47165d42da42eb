/** Reads broadcasts as the caller may see them. */
import type { z } from 'zod'
import type { Broadcast, listBroadcasts } from '#contract/media/live'
import type { QueryOf } from '#contract/operation'
import { type Context, listPage, type ListPage, newestFirst, type RawBuilder, sql } from '#platform'
import { broadcastsWithOrganisation, isInsider, isManager, isViewer } from './audience.ts'

export type BroadcastView = z.output<typeof Broadcast>

/** The query string that lets a media element use the caller's session. @param deviceId empty if the request named no device */
export const deviceQuery = (deviceId: string): string => (deviceId === '' ? '' : `?device=${deviceId}`)

/** After eight seconds without a segment, the players have used up their buffer. */
export const hasSignal = sql`b.state = 'LIVE' and b.last_segment_at > platform.now() - interval '8 seconds'`

const viewColumns = (ctx: Context, deviceId: string): RawBuilder<unknown> => sql`
  b.id, b.organisation_id, o.short_name as organisation_name, b.title, b.speaker, b.announcement, b.audience, b.starts_at, b.ends_at,
  b.standby_file_id, b.state,
  '/api/broadcasts/' || b.id || '/standby/' || b.standby_file_id || ${deviceQuery(deviceId)} as standby_url,
  case when ${hasSignal} then '/api/broadcasts/' || b.id || '/playlists/master.m3u8' || ${deviceQuery(deviceId)} end as hls_url,
  b.state = 'ENDED' and b.is_replay_shown as has_replay, case when b.is_replay_shown then b.replay_asset_id end as replay_asset_id,
  case when ${isManager(ctx)} then jsonb_build_object(
    'version', b.version, 'hasStreamKey', b.stream_key_hash is not null, 'hasSourceFailed', b.has_source_failed,
    'cutOffReason', b.cut_off_reason) end as control`

/** @throws DomainError NOT_FOUND, also for a caller outside the audience */
export const getView = (ctx: Context, id: string, deviceId: string): Promise<BroadcastView> =>
  ctx.get(
    sql<BroadcastView>`select ${viewColumns(ctx, deviceId)} from ${broadcastsWithOrganisation} where b.id = ${id} and ${isViewer(ctx)}`,
  )

/** Cancelled and cut-off broadcasts are listed only for their managers. */
export function listViews(ctx: Context, query: QueryOf<typeof listBroadcasts>, deviceId: string): Promise<ListPage<BroadcastView>> {
  const { county } = query
  const isLocal =
    county === undefined ? sql`true` : sql`o.county in (${county}, ${`${county.slice(0, 4)}00`}, ${`${county.slice(0, 2)}0000`})`
  return listPage(ctx, query, {
    columns: sql`${viewColumns(ctx, deviceId)}`,
    from: broadcastsWithOrganisation,
    where: sql`(${isInsider(ctx)} or (b.audience = 'PUBLIC' and ${isLocal})) and (b.state not in ('CANCELLED', 'CUT_OFF') or ${isManager(ctx)})`,
    filters: { state: sql`b.state` },
    search: { names: [sql`b.speaker`], texts: [sql`b.title`] },
    order: newestFirst(sql`b.starts_at`, sql`b.id`),
    sorts: { title: ['text', sql`b.title`], startsAt: ['moment', sql`b.starts_at`], speaker: ['text', sql`b.speaker`] },
  })
}
