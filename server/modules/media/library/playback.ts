/** Serves an asset's playlists, segments, captions, poster and download, after checking the caller's access. */
import type * as contract from '#contract/media/playback'
import type { Operation, ReturnsOf } from '#contract/operation'
import {
  type Call,
  type Context,
  domainError,
  DomainError,
  type FileOnDisk,
  type LocalizedText,
  type Services,
  sql,
  type TableRow,
} from '#platform'
import { languages } from '#procedures'
import { type AssetRecord, getPlayableAsset } from './access.ts'
import { type Cue, shiftCues, toWebVtt } from './captions.ts'

export type Viewer = Pick<Call<Operation>, 'caller' | 'device'>

/** A dubbed track has a `language`, and is named `audio-<language>`. */
type Rendition = Omit<TableRow<'library.rendition'>, 'assetId' | 'playlist'> & { sourceId: string; language: string | null }

const playlistType = 'application/vnd.apple.mpegurl'

/** Media elements send the session cookie but no headers, so the device and post go into the address. */
const queryOf = ({ caller: { account, post }, device }: Viewer): string =>
  account === null ? '' : `?device=${device.id}${post === null ? '' : `&post=${post.id}`}`

/** The address of one of an asset's files, such as `poster.jpg`, for this caller. */
export const mediaFileUrl = (assetId: string, name: string, viewer: Viewer): string =>
  `/api/media/${assetId}/files/${name}${queryOf(viewer)}`

function languageName(tag: string): LocalizedText {
  const inLocale = (locale: string) => {
    try {
      return new Intl.DisplayNames(locale, { type: 'language' }).of(tag) ?? tag
    } catch {
      return tag
    }
  }
  return Object.hasOwn(languages, tag) ? languages[tag as keyof typeof languages] : { zh: inLocale('zh'), en: inLocale('en') }
}

/** The pictures from small to large, then the original sound, then the dubbed tracks whose licence lasts. */
const listRenditions = (ctx: Context, id: string): Promise<Rendition[]> =>
  ctx.query(sql<Rendition>`
    select name, file_id, bandwidth, width, height, asset_id as source_id, null as language from library.rendition where asset_id = ${id}
    union all select 'audio-' || t.language, r.file_id, r.bandwidth, null, null, r.asset_id, t.language
    from library.audio_track t join library.rendition r on r.asset_id = t.audio_asset_id and r.name = 'audio' join library.asset s on s.id = r.asset_id
    where t.asset_id = ${id} and coalesce(s.licence_ends_on, 'infinity') >= platform.today()
    order by height nulls last, language nulls first`)

/** @throws DomainError NOT_FOUND, WRONG_STATE if it is not playable yet */
export async function getPlayback(ctx: Context, id: string, viewer: Viewer): Promise<ReturnsOf<typeof contract.getPlayback>> {
  const { title, kind, durationSeconds, downloadFileId, posterFileId } = await getPlayableAsset(ctx, id)
  if (downloadFileId === null || kind === null)
    throw domainError('WRONG_STATE', '该文件尚未完成转码，请稍后再试。', 'The file is not transcoded yet. Try again later.')
  const [renditions, captions, download] = await Promise.all([
    listRenditions(ctx, id),
    ctx.query(sql<{ language: string }>`select language from library.caption where asset_id = ${id} order by language <> 'zh', language`),
    ctx.get(sql<{ bytes: number; mediaType: string; sha256: string }>`
      select bytes, media_type, encode(sha256, 'hex') as sha256 from platform.file where id = ${downloadFileId}`),
  ])
  const url = (name: string) => mediaFileUrl(id, name, viewer)
  return {
    id,
    title,
    kind: kind === 'AUDIO' ? 'AUDIO' : 'VIDEO',
    durationSeconds: durationSeconds ?? 0,
    hlsUrl: renditions.length === 0 ? null : url('master.m3u8'),
    audioOnlyUrl: renditions.some(({ name }) => name === 'audio') ? url('listen.m3u8') : null,
    posterUrl: posterFileId === null ? null : url('poster.jpg'),
    download: { ...download, url: url('download') },
    captions: captions.map(({ language }) => ({ language, label: languageName(language), url: url(`${language}.vtt`) })),
    audioTracks: renditions.flatMap(({ language }) => (language === null ? [] : { language, label: languageName(language) })),
  }
}

/** Builds the multivariant playlist (RFC 8216, 4.3.4). The smallest picture comes first, because players start with it. */
function buildMasterPlaylist(renditions: readonly Rendition[], withPicture: boolean, query: string): string {
  const sounds = renditions.filter(({ height }) => height === null)
  const pictures = withPicture ? renditions.filter(({ height }) => height !== null) : []
  const soundBandwidth = Math.max(0, ...sounds.map(({ bandwidth }) => bandwidth))
  // A single sound without a picture is the variant itself.
  const grouped = pictures.length === 0 && sounds.length === 1 ? [] : sounds
  const group = grouped.length === 0 ? '' : ',AUDIO="sound"'
  const media = grouped.map(({ name, language }) => {
    const role = language === null ? 'NAME="original",DEFAULT=YES' : `NAME="${language}",LANGUAGE="${language}",DEFAULT=NO`
    return `#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID="sound",${role},URI="${name}.m3u8${query}"`
  })
  // Main profile, level 3.1, as ladder.ts encodes it; AAC-LC.
  const codecs = sounds.length === 0 ? 'avc1.4d401f' : 'avc1.4d401f,mp4a.40.2'
  const variants = pictures.map(
    ({ name, bandwidth, width, height }) =>
      `#EXT-X-STREAM-INF:BANDWIDTH=${bandwidth + soundBandwidth},RESOLUTION=${width}x${height},CODECS="${codecs}"${group}\n${name}.m3u8${query}`,
  )
  const soundOnly = `#EXT-X-STREAM-INF:BANDWIDTH=${soundBandwidth},CODECS="mp4a.40.2"${group}\naudio.m3u8${query}`
  return [
    '#EXTM3U',
    '#EXT-X-VERSION:7',
    '#EXT-X-INDEPENDENT-SEGMENTS',
    ...media,
    ...(pictures.length > 0 ? variants : [soundOnly]),
    '',
  ].join('\n')
}

async function openFile(ctx: Context, { files }: Services, fileId: string | null | undefined): Promise<FileOnDisk> {
  if (typeof fileId !== 'string') throw new DomainError('NOT_FOUND')
  return files.openHeld(ctx, fileId)
}

/** Opens an asset's small file. The caller checks access. @throws DomainError NOT_FOUND */
export async function openDownload(ctx: Context, services: Services, assetId: string): Promise<FileOnDisk> {
  const asset = await ctx.get(sql<Pick<AssetRecord, 'downloadFileId'>>`select download_file_id from library.asset where id = ${assetId}`)
  return openFile(ctx, services, asset.downloadFileId)
}

/** Returns an asset's captions as WebVTT, Chinese first. The caller checks access. */
export async function readCaptions(
  ctx: Context,
  assetId: string,
  language?: string,
): Promise<{ language: string; label: LocalizedText; vtt: string }[]> {
  const rows = await ctx.query(sql<{ language: string; cues: Cue[]; trimStart: number | null }>`
    select c.language, c.cues, a.trim_start from library.caption c join library.asset a on a.id = c.asset_id
    where c.asset_id = ${assetId} and c.language = coalesce(${language ?? null}, c.language) order by c.language <> 'zh', c.language`)
  return rows.map((row) => ({
    language: row.language,
    label: languageName(row.language),
    vtt: toWebVtt(shiftCues(row.cues, -(row.trimStart ?? 0))),
  }))
}

/** An asset's small file, and its captions as WebVTT. */
export interface AssetDownload {
  fileId: string
  mediaType: string
  bytes: number
  sha256: string
  captions: Awaited<ReturnType<typeof readCaptions>>
}

/** Describes the downloads of those assets that have one, by asset id. The caller checks access. */
export async function describeDownloads(ctx: Context, assetIds: readonly string[]): Promise<Map<string, AssetDownload>> {
  const downloads = new Map<string, AssetDownload>()
  if (assetIds.length === 0) return downloads
  const rows = await ctx.query(sql<Omit<AssetDownload, 'captions'> & { id: string }>`
    select a.id, f.id as file_id, f.media_type, f.bytes, encode(f.sha256, 'hex') as sha256
    from library.asset a join platform.file f on f.id = a.download_file_id where a.id = any(${assetIds}::uuid[])`)
  for (const { id, ...file } of rows) downloads.set(id, { ...file, captions: await readCaptions(ctx, id) })
  return downloads
}

const downloadExtensions: Record<string, string> = { 'audio/mp4': 'm4a', 'audio/mpeg': 'mp3' }

/** Responds with one of an asset's files. @throws DomainError NOT_FOUND */
export async function sendMediaFile(ctx: Context, services: Services, call: Call<typeof contract.getMediaFile>): Promise<void> {
  const { params, answer } = call
  const asset = await getPlayableAsset(ctx, params.assetId)
  const [name = '', extension] = params.name.split('.')
  if (name === 'download') {
    const file = await openFile(ctx, services, asset.downloadFileId)
    return answer.kept(file, `${asset.title}.${downloadExtensions[file.mediaType] ?? 'mp4'}`)
  }
  if (name === 'poster') {
    answer.headers({ 'cache-control': 'private, max-age=600' })
    return answer.kept(await openFile(ctx, services, asset.posterFileId))
  }
  if (extension === 'vtt') {
    const [captions] = await readCaptions(ctx, asset.id, name)
    if (captions === undefined) throw new DomainError('NOT_FOUND')
    return answer.bytes(Buffer.from(captions.vtt), 'text/vtt; charset=utf-8')
  }
  const renditions = await listRenditions(ctx, asset.id)
  const rendition = renditions.find((each) => each.name === name)
  if (extension === 'mp4') return answer.kept(await openFile(ctx, services, rendition?.fileId))
  if (['master', 'listen'].includes(name) && renditions.length > 0)
    return answer.bytes(Buffer.from(buildMasterPlaylist(renditions, name === 'master', queryOf(call))), playlistType)
  const { playlist } = await ctx.get(sql<{ playlist: string }>`
    select playlist from library.rendition where asset_id = ${rendition?.sourceId ?? null} and file_id = ${rendition?.fileId ?? null}`)
  answer.bytes(Buffer.from(playlist.replaceAll(/\w+\.mp4/g, `${name}.mp4${queryOf(call)}`)), playlistType)
}
