/** Adds and deletes the captions and dubbed audio tracks of an asset. */
import { type Context, domainError, type Node, Scope, sql, validationError } from '#platform'
import { type AssetRecord, getAssetForUpdate, isReleasedFilmSql } from './access.ts'
import { getUnlockedAsset } from './assets.ts'
import { readCaptionFile, shiftCues } from './captions.ts'

interface TrackKey {
  assetId: string
  language: string
}

/** A dubbed track may be this much longer or shorter than the film, in seconds. */
const lengthTolerance = 5

/** Gets an asset that is unused or a released film. @throws DomainError NOT_FOUND, WRONG_STATE */
async function getAssetForCaptions(ctx: Context, node: Node, id: string): Promise<AssetRecord> {
  const asset = await getAssetForUpdate(ctx, node, id)
  const film = await ctx.find(sql`select from library.asset a where id = ${id} and ${isReleasedFilmSql}`)
  return film === undefined ? getUnlockedAsset(ctx, node, id) : asset
}

/** @throws DomainError NOT_FOUND, WRONG_STATE, FILE_NOT_READABLE */
export async function putCaptions(ctx: Context, node: Node, { assetId, language }: TrackKey, file: Buffer): Promise<void> {
  const { trimStart, durationSeconds } = await getAssetForCaptions(ctx, node, assetId)
  const { cues: parsed, notices, timeError } = readCaptionFile(file, durationSeconds ?? Infinity)
  // Editing programs often start their timeline at 01:00:00.
  if (durationSeconds !== null && parsed.every(({ start }) => start >= durationSeconds))
    throw domainError(
      'FILE_NOT_READABLE',
      '所有字幕都在片尾之后。请确认字幕与本片对应，且时间从00:00:00起算。',
      'All captions start after the end. Check that they belong to this file, and that their times count from 00:00:00.',
    )
  const fuller = sql`select from library.caption where asset_id = ${assetId} and language = ${language} and jsonb_array_length(cues) > ${parsed.length}`
  if (timeError !== undefined && (await ctx.find(fuller)) !== undefined)
    throw domainError(
      'FILE_NOT_READABLE',
      `原字幕未替换。${timeError.sentence.zh}`,
      `The captions were not replaced. ${timeError.sentence.en}`,
    )
  const cues = JSON.stringify(shiftCues(parsed, trimStart ?? 0))
  await ctx.query(sql`
    insert into library.caption values (${assetId}, ${language}, ${cues}::jsonb, ${JSON.stringify(notices)}::jsonb)
    on conflict (asset_id, language) do update set cues = excluded.cues, notices = excluded.notices, revision = excluded.revision`)
  ctx.happened('library.asset.changed', node, assetId)
}

/** @throws DomainError NOT_FOUND, WRONG_STATE, INVALID */
export async function putAudioTrack(ctx: Context, node: Node, { assetId, language }: TrackKey, audioAssetId: string): Promise<void> {
  const findSound = (id: string) =>
    ctx.find(sql<{ seconds: number }>`
      select a.duration_seconds as seconds from library.asset a join library.rendition r on r.asset_id = a.id and r.name = 'audio'
      where a.id = ${id} and ${new Scope(node.path).covers(sql`a.path`)} for share of a`)
  await getUnlockedAsset(ctx, node, assetId)
  const [original, dubbed] = [await findSound(assetId), await findSound(audioAssetId)]
  if (original === undefined)
    throw domainError(
      'WRONG_STATE',
      '只有已完成转码且带声音的文件才能添加配音。',
      'Only a transcoded file with sound can get a dubbed track.',
    )
  const invalid = (zh: string, en: string) => validationError('INVALID', 'body.audioAssetId', zh, en)
  if (dubbed === undefined || audioAssetId === assetId)
    throw invalid('请选择另一个已完成转码且带声音的文件。', 'Select another transcoded file with sound.')
  if (Math.abs(dubbed.seconds - original.seconds) > lengthTolerance) {
    const [have, need] = [Math.round(dubbed.seconds), Math.round(original.seconds)]
    throw invalid(
      `配音长${have}秒，原片长${need}秒，请剪辑到相同长度。`,
      `The track lasts ${have} s and the film ${need} s. Trim them to the same length.`,
    )
  }
  await ctx.query(sql`
    insert into library.audio_track values (${assetId}, ${language}, ${audioAssetId})
    on conflict (asset_id, language) do update set audio_asset_id = excluded.audio_asset_id`)
  ctx.happened('library.asset.changed', node, assetId)
}

/** @throws DomainError NOT_FOUND, WRONG_STATE */
export async function deleteTrack(
  ctx: Context,
  node: Node,
  table: 'library.caption' | 'library.audio_track',
  { assetId, language }: TrackKey,
): Promise<void> {
  await (table === 'library.caption' ? getAssetForCaptions : getUnlockedAsset)(ctx, node, assetId)
  await ctx.query(sql`delete from ${sql.table(table)} where asset_id = ${assetId} and language = ${language}`)
  ctx.happened('library.asset.changed', node, assetId)
}
