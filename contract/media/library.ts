/** Media library (媒体库): videos and audio files, their resumable upload, transcoding, captions, dubbed tracks and review comments. */
import { z } from 'zod'
import { editing, handling } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, optionalVersion, page, PageQuery, Sentence, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

/** The largest upload, in bytes. */
export const maxUploadBytes = 8 * 1024 ** 3
/** The longest recording, in seconds. */
export const maxDurationSeconds = 10 * 3600

export const assetStates = vocabulary({
  UPLOADING: { zh: '上传中', en: 'Uploading' },
  QUEUED: { zh: '等待转码', en: 'Waiting for transcoding' },
  TRANSCODING: { zh: '转码中', en: 'Transcoding' },
  READY: { zh: '可播放', en: 'Ready to play' },
  FAILED: { zh: '转码失败', en: 'Transcoding failed' },
  CANCELLED: { zh: '已取消转码', en: 'Transcoding cancelled' },
})

export const assetKinds = vocabulary({ VIDEO: { zh: '视频', en: 'Video' }, AUDIO: { zh: '音频', en: 'Audio' } })

/** A BCP 47 language tag, such as `zh`, `en` or `lis`. */
export const LanguageTag = z
  .string()
  .regex(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/, '请使用语言代码，如 zh、lis / must be a language tag such as zh or lis')

/** A position in a recording. */
const Seconds = z.number().min(0).max(maxDurationSeconds)

export const AssetRow = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  title: z.string(),
  fileName: z.string(),
  /** Null until the file has been examined. */
  kind: z.enum(assetKinds).nullable(),
  state: z.enum(assetStates),
  /** Size of the original file. */
  bytes: z.int(),
  /** Progress of the transcoding, 0 to 100. */
  percent: z.int(),
  /** Why the transcoding failed. */
  failure: Sentence.nullable(),
  /** Playing time, after trimming. */
  durationSeconds: z.number().nullable(),
  /** The last day on which readers can play it; null if the licence does not end. */
  licenceEndsOn: Day.nullable(),
  /** True while a publication uses it, also one under review. Its content then cannot change. */
  isLocked: z.boolean(),
  /** Address of the poster, for this caller's device. */
  posterUrl: z.string().nullable(),
  createdAt: Moment,
})

export const Asset = AssetRow.extend({
  /** Where to send the file with the tus protocol, version 1.0.0. */
  uploadUrl: z.string(),
  uploadedBytes: z.int(),
  /** Hash of the original file in hex, once it is complete. */
  sha256: z.string().nullable(),
  originalSeconds: z.number().nullable(),
  /** The part of the original that is kept. */
  trim: z.object({ start: z.number(), end: z.number() }).nullable(),
  /** The `version` for `trimAsset`. */
  trimVersion: Version,
  /** The `version` for `updateAsset`. */
  detailsVersion: Version,
  /** Heights of the picture in pixels. Empty if the file is played as it is. */
  qualities: z.array(z.int()),
  /** What the transcoding left out, such as a second sound track, or could only approximate. */
  notices: z.array(Sentence),
  /** True if the asset is not locked, or is a released film. */
  canEditCaptions: z.boolean(),
  /** `notices` name the lines of the file that are unused or doubtful. */
  captions: z.array(z.object({ language: z.string(), cues: z.int(), notices: z.array(Sentence) })),
  audioTracks: z.array(z.object({ language: z.string(), audioAssetId: Id, title: z.string() })),
})

export const AssetComment = z.object({
  id: Id,
  atSeconds: z.number(),
  text: z.string(),
  authorName: z.string(),
  isMine: z.boolean(),
  createdAt: Moment,
})

const assetPath = '/organisations/:organisationId/media/:assetId'
const assetParams = idParams('organisationId', 'assetId')
const languageParams = assetParams.extend({ language: LanguageTag })

export const listAssets = operation({
  id: 'library.listAssets',
  method: 'GET',
  path: '/organisations/:organisationId/media',
  summary: { zh: '查询本级的音视频', en: 'List the videos and audio files of an organisation' },
  access: handling,
  params: idParams('organisationId'),
  query: PageQuery.extend({ q: line(60).optional(), kind: z.enum(assetKinds).optional(), state: z.enum(assetStates).optional() }),
  /** Without FFmpeg, only H.264 MP4, M4A and MP3 files are accepted, and they are played as they are. */
  returns: page(AssetRow).extend({ hasFfmpeg: z.boolean() }),
})

/** Also finds the assets of subordinate organisations, for reviewers. */
export const getAsset = operation({
  id: 'library.getAsset',
  method: 'GET',
  path: assetPath,
  summary: { zh: '查询音视频详情', en: 'Get a video or audio file' },
  access: handling,
  params: assetParams,
  returns: Asset,
  fails: ['NOT_FOUND'],
})

/** Send the file to the response's `uploadUrl` afterwards. Transcoding starts when the last byte has arrived. */
export const putAsset = operation({
  id: 'library.putAsset',
  method: 'PUT',
  path: assetPath,
  summary: { zh: '登记待上传的音视频', en: 'Register a video or audio file for upload' },
  access: editing,
  params: assetParams,
  body: z.strictObject({
    title: line(80),
    fileName: line(200),
    bytes: z
      .int()
      .min(1, '文件为空，请重新选择 / the file is empty; choose another')
      .max(maxUploadBytes, '文件不能超过 8 GB，请压缩或分段后上传 / the file must not exceed 8 GB; compress or split it'),
  }),
  returns: Asset,
  fails: ['ID_TAKEN', 'QUOTA_FULL'],
})

export const updateAsset = operation({
  id: 'library.updateAsset',
  method: 'PUT',
  path: `${assetPath}/details`,
  summary: { zh: '修改音视频的名称和授权期限', en: 'Change the title and licence end of a video or audio file' },
  access: editing,
  params: assetParams,
  body: z.strictObject({ title: line(80), licenceEndsOn: Day.nullable(), ...optionalVersion }),
  returns: Asset,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

export const deleteAsset = operation({
  id: 'library.deleteAsset',
  method: 'DELETE',
  path: assetPath,
  summary: { zh: '删除未被使用的音视频', en: 'Delete an unused video or audio file' },
  access: editing,
  params: assetParams,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** tus: the response has the headers `Upload-Offset` and `Upload-Length`. */
export const getUploadOffset = operation({
  id: 'library.getUploadOffset',
  method: 'HEAD',
  path: `${assetPath}/upload`,
  summary: { zh: '查询上传进度（tus 协议）', en: 'Get the offset of an upload (tus protocol)' },
  access: editing,
  params: assetParams,
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** tus: appends the body at the header `Upload-Offset`. Bytes that arrived before a broken connection are kept. */
export const appendUpload = operation({
  id: 'library.appendUpload',
  method: 'PATCH',
  path: `${assetPath}/upload`,
  summary: { zh: '续传文件内容（tus 协议）', en: 'Append to an upload (tus protocol)' },
  access: editing,
  params: assetParams,
  bodyType: 'stream',
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_OFFSET', 'TOO_LARGE'],
})

export const cancelTranscoding = operation({
  id: 'library.cancelTranscoding',
  method: 'POST',
  path: `${assetPath}/cancel`,
  summary: { zh: '取消转码', en: 'Cancel the transcoding' },
  access: editing,
  params: assetParams,
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Also transcodes a file that was stored while FFmpeg was missing. */
export const retryTranscoding = operation({
  id: 'library.retryTranscoding',
  method: 'POST',
  path: `${assetPath}/retry`,
  summary: { zh: '重新转码', en: 'Transcode again' },
  access: editing,
  params: assetParams,
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** The original is kept, so `null` restores the full length. */
export const trimAsset = operation({
  id: 'library.trimAsset',
  method: 'PUT',
  path: `${assetPath}/trim`,
  summary: { zh: '剪去片头片尾', en: 'Trim the start and the end' },
  access: editing,
  params: assetParams,
  body: z.strictObject({ trim: z.strictObject({ start: Seconds, end: Seconds }).nullable(), ...optionalVersion }),
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

/** The body is an SRT or WebVTT file in UTF-8, UTF-16 or GBK. Its times refer to the recording as it plays now. */
export const putCaptions = operation({
  id: 'library.putCaptions',
  method: 'PUT',
  path: `${assetPath}/captions/:language`,
  summary: { zh: '上传字幕', en: 'Upload captions' },
  access: editing,
  params: languageParams,
  bodyType: 'bytes',
  bodyLimit: 2 * 1024 * 1024,
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'FILE_NOT_READABLE', 'TOO_LARGE'],
})

export const deleteCaptions = operation({
  id: 'library.deleteCaptions',
  method: 'DELETE',
  path: `${assetPath}/captions/:language`,
  summary: { zh: '删除字幕', en: 'Delete captions' },
  access: editing,
  params: languageParams,
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** The track is the sound of another asset, of about the same length. */
export const putAudioTrack = operation({
  id: 'library.putAudioTrack',
  method: 'PUT',
  path: `${assetPath}/audio-tracks/:language`,
  summary: { zh: '添加配音', en: 'Add a dubbed audio track' },
  access: editing,
  params: languageParams,
  body: z.strictObject({ audioAssetId: Id }),
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const deleteAudioTrack = operation({
  id: 'library.deleteAudioTrack',
  method: 'DELETE',
  path: `${assetPath}/audio-tracks/:language`,
  summary: { zh: '删除配音', en: 'Delete a dubbed audio track' },
  access: editing,
  params: languageParams,
  returns: Asset,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const listAssetComments = operation({
  id: 'library.listAssetComments',
  method: 'GET',
  path: `${assetPath}/comments`,
  summary: { zh: '查询审片意见', en: 'List the review comments, in playing order' },
  access: handling,
  params: assetParams,
  returns: z.object({ items: z.array(AssetComment) }),
  fails: ['NOT_FOUND'],
})

export const putAssetComment = operation({
  id: 'library.putAssetComment',
  method: 'PUT',
  path: `${assetPath}/comments/:commentId`,
  summary: { zh: '在时间点添加审片意见', en: 'Add a review comment at a time mark' },
  access: handling,
  params: idParams('organisationId', 'assetId', 'commentId'),
  body: z.strictObject({ atSeconds: Seconds, text: line(500) }),
  returns: AssetComment,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'WRONG_STATE'],
})

export const deleteAssetComment = operation({
  id: 'library.deleteAssetComment',
  method: 'DELETE',
  path: `${assetPath}/comments/:commentId`,
  summary: { zh: '删除本人的审片意见', en: 'Delete my review comment' },
  access: handling,
  params: idParams('organisationId', 'assetId', 'commentId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'library', description: '媒体库 / Media library' }

export const auditNames = {
  'library.asset.added': { zh: '上传音视频', en: 'Upload a video or audio file' },
  'library.asset.changed': { zh: '修改音视频', en: 'Change a video or audio file' },
  'library.asset.deleted': { zh: '删除音视频', en: 'Delete a video or audio file' },
  'library.comment.changed': { zh: '填写或删除审片意见', en: 'Add or delete a review comment' },
}
