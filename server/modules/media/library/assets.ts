/** Lists, reads and changes the assets of the media library. */
import type * as contract from '#contract/media/library'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { placeName } from '#modules/directory/agencies'
import {
  addJob,
  assertUnchanged,
  type Context,
  deleteFiles,
  domainError,
  listPage,
  newestFirst,
  type Node,
  Scope,
  sql,
  update,
  validationError,
  versionOf,
} from '#platform'
import { type AssetRecord, getAssetForUpdate, isLockedSql, isReleasedFilmSql } from './access.ts'
import { mediaFileUrl, type Viewer } from './playback.ts'
import { hasFfmpeg } from './transcoding/ffmpeg.ts'
import { deleteUploadParts, getUploadedBytes } from './uploadParts.ts'

type Asset = ReturnsOf<typeof contract.getAsset>
type AssetRow = ReturnsOf<typeof contract.listAssets>['items'][number]
type Stored<T> = Omit<T, 'posterUrl'> & { hasPoster: boolean }

const rowColumns = sql<
  Stored<AssetRow>
>`a.id, a.organisation_id, ${placeName(sql`a.organisation_id`)} as organisation_name, a.title, a.file_name, a.kind, a.state,
  a.bytes, a.percent, a.failure, a.duration_seconds, a.licence_ends_on, ${isLockedSql} as is_locked, a.poster_file_id is not null as has_poster, a.created_at`

const serialize = <Row extends Stored<AssetRow>>({ hasPoster, ...row }: Row, viewer: Viewer) => ({
  ...row,
  posterUrl: hasPoster ? mediaFileUrl(row.id, 'poster.jpg', viewer) : null,
})

const detailsOf = ({ title, licenceEndsOn }: Pick<Asset, 'title' | 'licenceEndsOn'>) => ({ title, licenceEndsOn })

export async function listAssets(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listAssets>,
  viewer: Viewer,
): Promise<ReturnsOf<typeof contract.listAssets>> {
  const { items, next } = await listPage(ctx, query, {
    columns: rowColumns,
    from: sql`library.asset a`,
    where: sql`a.organisation_id = ${node.id}`,
    filters: { kind: sql`a.kind`, state: sql`a.state` },
    search: { texts: [sql`a.title`, sql`a.file_name`] },
    order: newestFirst(sql`a.created_at`, sql`a.id`),
  })
  return { items: items.map((row) => serialize(row, viewer)), next, hasFfmpeg: hasFfmpeg() }
}

/** Gets an asset at or below `node`. @throws DomainError NOT_FOUND */
export async function getAsset(ctx: Context, node: Node, id: string, viewer: Viewer): Promise<Asset> {
  const row = await ctx.get(sql<Stored<Omit<Asset, 'uploadUrl' | 'uploadedBytes' | 'detailsVersion' | 'trimVersion'>>>`
    select ${rowColumns}, a.original_seconds, a.notices, not ${isLockedSql} or ${isReleasedFilmSql} as can_edit_captions,
      (select encode(sha256, 'hex') from platform.file where id = a.original_file_id) as sha256,
      case when a.trim_start is not null then json_build_object('start', a.trim_start, 'end', a.trim_end) end as trim,
      array(select rtrim(name, 'p')::int from library.rendition where asset_id = a.id and height is not null order by height) as qualities,
      coalesce((select json_agg(json_build_object('language', language, 'cues', jsonb_array_length(cues), 'notices', notices) order by language)
        from library.caption where asset_id = a.id), '[]') as captions,
      coalesce((select json_agg(json_build_object('language', t.language, 'audioAssetId', s.id, 'title', s.title) order by t.language)
        from library.audio_track t join library.asset s on s.id = t.audio_asset_id where t.asset_id = a.id), '[]') as audio_tracks
    from library.asset a where a.id = ${id} and ${new Scope(node.path).covers(sql`a.path`)}`)
  const uploadedBytes = row.state === 'UPLOADING' ? await getUploadedBytes(ctx, id) : row.bytes
  return {
    ...serialize(row, viewer),
    uploadUrl: `/api/organisations/${node.id}/media/${id}/upload`,
    uploadedBytes,
    detailsVersion: versionOf(detailsOf(row)),
    trimVersion: versionOf(row.trim),
  }
}

/** Gets an asset whose content may change. @throws DomainError NOT_FOUND, WRONG_STATE if it is in use */
export async function getUnlockedAsset(ctx: Context, node: Node, id: string): Promise<AssetRecord> {
  const asset = await getAssetForUpdate(ctx, node, id)
  if (!asset.isLocked) return asset
  throw domainError(
    'WRONG_STATE',
    '该文件正在审核、已经发布或被用作配音，不能修改或删除。请先退回、撤下或移除配音。',
    'The file is under review, published or used as an audio track. Return, recall or remove that first.',
  )
}

/** @throws DomainError NOT_FOUND, STALE_VERSION */
export async function updateAsset(
  ctx: Context,
  node: Node,
  id: string,
  { version, ...details }: BodyOf<typeof contract.updateAsset>,
): Promise<void> {
  const asset = await getAssetForUpdate(ctx, node, id)
  await assertUnchanged(ctx, { key: `asset ${id}`, version, read: async () => detailsOf(asset), next: details })
  await ctx.query(update('library.asset', { id }, details))
  ctx.happened('library.asset.changed', node, id)
}

/** Deletes an asset's renditions, poster and small file. The original stays. */
export async function deleteOutputs(ctx: Context, { id, originalFileId, downloadFileId, posterFileId }: AssetRecord): Promise<void> {
  const renditions = await ctx.query(sql<{ fileId: string }>`delete from library.rendition where asset_id = ${id} returning file_id`)
  const fileIds = [downloadFileId, posterFileId, ...renditions.map(({ fileId }) => fileId)].filter((each) => each !== originalFileId)
  await deleteFiles(ctx, sql`id = any(${fileIds}::uuid[])`)
  await ctx.query(update('library.asset', { id }, { downloadFileId: null, posterFileId: null }))
}

/** A running job notices the missing row and stops. The nightly sweep removes the bytes. */
export async function deleteAsset(ctx: Context, node: Node, id: string): Promise<void> {
  const asset = await getUnlockedAsset(ctx, node, id)
  await deleteOutputs(ctx, asset)
  await deleteFiles(ctx, sql`id = ${asset.originalFileId}`)
  await deleteUploadParts(ctx, [id])
  await ctx.query(sql`delete from library.asset where id = ${id}`)
  ctx.happened('library.asset.deleted', node, id)
}

/** Starts a new run, which also stops a running one. Organisations with fewer waiting files go first. */
export async function queueTranscoding(ctx: Context, id: string): Promise<void> {
  const { run, waiting } = await ctx.get(sql<{ run: number; waiting: number }>`
    update library.asset a set state = 'QUEUED', run = run + 1, starts = 0, percent = 0, failure = null where id = ${id}
    returning run, (select count(*)::int from library.asset where organisation_id = a.organisation_id and state = 'QUEUED') as waiting`)
  await addJob(ctx, 'library.transcode', { id, run }, { behind: Math.min(waiting, 1000) })
}

/** @throws DomainError NOT_FOUND, WRONG_STATE */
export async function cancelTranscoding(ctx: Context, node: Node, id: string): Promise<void> {
  const { state, run } = await getAssetForUpdate(ctx, node, id)
  if (state === 'CANCELLED') return
  if (state !== 'QUEUED' && state !== 'TRANSCODING')
    throw domainError('WRONG_STATE', '该文件没有进行中的转码，请刷新查看。', 'The file is not being transcoded. Refresh the page.')
  await ctx.query(update('library.asset', { id }, { state: 'CANCELLED', run: run + 1, percent: 0 }))
  ctx.happened('library.asset.changed', node, id)
}

const uploadIncompleteError = (): Error =>
  domainError('WRONG_STATE', '文件尚未上传完成，请先继续上传。', 'The upload is not complete. Resume it first.')

/** A playable asset stays playable meanwhile. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function retryTranscoding(ctx: Context, node: Node, id: string): Promise<void> {
  const { state } = await getAssetForUpdate(ctx, node, id)
  if (state === 'UPLOADING') throw uploadIncompleteError()
  if (state === 'QUEUED' || state === 'TRANSCODING') return
  await queueTranscoding(ctx, id)
  ctx.happened('library.asset.changed', node, id)
}

/** @throws DomainError NOT_FOUND, WRONG_STATE, INVALID, STALE_VERSION */
export async function trimAsset(ctx: Context, node: Node, id: string, { trim, version }: BodyOf<typeof contract.trimAsset>): Promise<void> {
  const asset = await getUnlockedAsset(ctx, node, id)
  const { originalSeconds } = asset
  if (originalSeconds === null)
    throw domainError('WRONG_STATE', '请等待转码完成后再剪辑。', 'Wait until the file is transcoded, then trim it.')
  if (trim !== null && (trim.end > originalSeconds + 0.5 || Math.min(trim.end, originalSeconds) - trim.start < 1))
    throw validationError(
      'INVALID',
      'body.trim.end',
      `结束时间应比开始时间晚至少1秒，且不超过原片长度（${originalSeconds.toFixed(1)}秒）。`,
      `The end must be at least 1 second after the start, and within the original's ${originalSeconds.toFixed(1)} seconds.`,
    )
  const [trimStart, trimEnd] = trim === null ? [null, null] : [trim.start, Math.min(trim.end, originalSeconds)]
  if (trimStart === asset.trimStart && trimEnd === asset.trimEnd) return
  const stored = asset.trimStart === null ? null : { start: asset.trimStart, end: asset.trimEnd }
  await assertUnchanged(ctx, { key: `asset ${id}`, version, read: async () => stored })
  if (!hasFfmpeg())
    throw domainError(
      'WRONG_STATE',
      '剪辑需要FFmpeg，请联系系统管理员安装。',
      'Trimming needs FFmpeg. Ask the system administrator to install it.',
    )
  if ((await ctx.find(sql`select from library.audio_track where asset_id = ${id}`)) !== undefined)
    throw domainError('WRONG_STATE', '剪辑后配音将无法对齐，请先删除配音。', 'The dubbed tracks would no longer fit. Delete them first.')
  await deleteOutputs(ctx, asset)
  await ctx.query(update('library.asset', { id }, { trimStart, trimEnd }))
  // A mark before the new start is stored as negative, so that undoing the cut restores it.
  const shift = (asset.trimStart ?? 0) - (trimStart ?? 0)
  await ctx.query(sql`update library.comment set at_seconds = round((at_seconds + ${shift})::numeric, 3) where asset_id = ${id}`)
  await queueTranscoding(ctx, id)
  ctx.happened('library.asset.changed', node, id)
}
