/** Live broadcasts (直播): their announcement, the signal from a browser or an RTMP encoder, HLS playback and the replay. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { County, Done, Id, idParams, line, Moment, page, PageQuery, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'

export const broadcastStates = vocabulary({
  SCHEDULED: { zh: '未开始', en: 'Upcoming' },
  LIVE: { zh: '直播中', en: 'Live' },
  ENDED: { zh: '已结束', en: 'Ended' },
  CUT_OFF: { zh: '已切断', en: 'Cut off' },
  CANCELLED: { zh: '已取消', en: 'Cancelled' },
})

export const broadcastAudiences = vocabulary({
  MEMBERS: { zh: '本级及下级党员', en: 'Members of this organisation and below' },
  PUBLIC: { zh: '公开', en: 'Everyone' },
})

const content = {
  title: line(80),
  speaker: line(60),
  /** Viewers see it beforehand. */
  announcement: text(1000),
  audience: z.enum(broadcastAudiences),
  /** The planned times, at most six hours apart. A signal is accepted from one hour before the start. */
  startsAt: Moment,
  endsAt: Moment,
  /** An uploaded picture that viewers see while there is no signal. */
  standbyFileId: Id.nullable(),
}

/** The addresses name the caller's device, because a media element cannot send headers. */
export const Broadcast = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  ...content,
  state: z.enum(broadcastStates),
  standbyUrl: z.string().nullable(),
  /** Null while no signal arrives. Viewers then see the stand-by picture. */
  hlsUrl: z.string().nullable(),
  /** True from the end on, unless the replay is withdrawn. */
  hasReplay: z.boolean(),
  /** The replay in the media library; null until it has been imported. */
  replayAssetId: Id.nullable(),
  /** Only for a post that may publish at the organisation. */
  control: z
    .object({
      version: Version,
      hasStreamKey: z.boolean(),
      /** The latest source sent nothing that could be decoded as picture and sound. */
      hasSourceFailed: z.boolean(),
      cutOffReason: z.string().nullable(),
    })
    .nullable(),
})

export const listBroadcasts = listOperation({
  id: 'live.listBroadcasts',
  method: 'GET',
  path: '/broadcasts',
  summary: { zh: '查询直播', en: 'List the broadcasts that I may watch or manage, latest first' },
  access: { public: true },
  /** `county` keeps other places' public broadcasts out. `q` searches the title and the speaker. */
  query: PageQuery.extend({ county: County.optional(), q: line(60).optional(), state: z.enum(broadcastStates).optional() }),
  sorts: ['title', 'startsAt', 'speaker'],
  /** Without FFmpeg, broadcasts can be announced but not sent. */
  returns: page(Broadcast).extend({ hasFfmpeg: z.boolean() }),
})

export const getBroadcast = operation({
  id: 'live.getBroadcast',
  method: 'GET',
  path: '/broadcasts/:broadcastId',
  summary: { zh: '查询直播详情', en: 'Get a broadcast' },
  access: { public: true },
  params: idParams('broadcastId'),
  returns: Broadcast,
  fails: ['NOT_FOUND'],
})

export const getStandbyPicture = operation({
  id: 'live.getStandbyPicture',
  method: 'GET',
  path: '/broadcasts/:broadcastId/standby/:fileId',
  summary: { zh: '下载直播的垫片图片', en: 'Download the stand-by picture of a broadcast' },
  access: { public: true },
  params: idParams('broadcastId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

/** Playlists and segments are separate operations, so that each has its own rate limit for visitors. */
export const getLivePlaylist = operation({
  id: 'live.getLivePlaylist',
  method: 'GET',
  path: '/broadcasts/:broadcastId/playlists/:name',
  summary: { zh: '下载直播的播放列表', en: 'Download an HLS playlist of a broadcast' },
  access: { public: true },
  params: z.strictObject({ broadcastId: Id, name: z.enum(['master.m3u8', 'low.m3u8', 'high.m3u8']) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const getLiveSegment = operation({
  id: 'live.getLiveSegment',
  method: 'GET',
  path: '/broadcasts/:broadcastId/segments/:name',
  summary: { zh: '下载直播的分片', en: 'Download an HLS segment of a broadcast' },
  access: { public: true },
  params: z.strictObject({ broadcastId: Id, name: z.string().regex(/^(low|high)-\d{1,6}\.ts$/) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

const path = '/organisations/:organisationId/broadcasts/:broadcastId'
const params = idParams('organisationId', 'broadcastId')
const organisers = {
  may: 'publish:study',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
} as const

/** Notifies the members of the organisation and below, and again when the start changes. */
export const putBroadcast = operation({
  id: 'live.putBroadcast',
  method: 'PUT',
  path,
  summary: { zh: '发布或修改直播预告', en: 'Announce or change a broadcast' },
  access: organisers,
  params,
  body: z.strictObject({
    ...content,
    announcement: content.announcement.default(''),
    standbyFileId: content.standbyFileId.default(null),
    version: Version.optional(),
  }),
  returns: Broadcast,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'WRONG_STATE'],
})

/** The key is shown only in this response. The previous key stops working, and its encoder is disconnected. */
export const renewStreamKey = operation({
  id: 'live.renewStreamKey',
  method: 'POST',
  path: `${path}/stream-key`,
  summary: { zh: '生成推流码', en: 'Create a new RTMP stream key' },
  access: organisers,
  params,
  body: z.strictObject({}),
  returns: z.object({ serverUrl: z.string(), streamKey: z.string() }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_AVAILABLE'],
})

/**
 * The body continues a WebM stream with picture and sound. Send the chunks of a source in order; a repeated one is ignored. Sequence 0
 * starts a new stream, which is also the remedy for SOURCE_CLOSED.
 */
export const putLiveChunk = operation({
  id: 'live.putLiveChunk',
  method: 'PUT',
  path: `${path}/sources/:sourceId`,
  summary: { zh: '从浏览器发送直播信号', en: 'Send the next chunk of the signal from a browser' },
  access: organisers,
  params: idParams('organisationId', 'broadcastId', 'sourceId'),
  query: z.strictObject({ sequence: z.coerce.number().int().min(0).default(0) }),
  bodyType: 'bytes',
  bodyLimit: 8 * 1024 * 1024,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_AVAILABLE', 'SOURCE_CLOSED', 'TOO_LARGE'],
})

/** A broadcast that has not started is cancelled. */
export const endBroadcast = operation({
  id: 'live.endBroadcast',
  method: 'POST',
  path: `${path}/end`,
  summary: { zh: '结束或取消直播', en: 'End or cancel a broadcast' },
  access: { ...organisers, afterEnd: true },
  params,
  body: z.strictObject({}),
  returns: Broadcast,
  fails: ['NOT_FOUND'],
})

/** Nothing more is served to viewers, and there is no replay. The recording stays in the media library. */
export const cutOffBroadcast = operation({
  id: 'live.cutOffBroadcast',
  method: 'POST',
  path: `${path}/cut-off`,
  summary: { zh: '紧急切断直播', en: 'Cut off a broadcast at once' },
  access: { ...organisers, afterEnd: true },
  params,
  body: z.strictObject({ reason: text(200).default('') }),
  returns: Broadcast,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** While the replay is withdrawn, its asset can be trimmed or deleted in the media library. */
export const putReplay = operation({
  id: 'live.putReplay',
  method: 'PUT',
  path: `${path}/replay`,
  summary: { zh: '撤回或恢复直播回放', en: 'Withdraw or restore the replay' },
  access: { ...organisers, afterEnd: true },
  params,
  body: z.strictObject({ isShown: z.boolean() }),
  returns: Broadcast,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const apiTag = { name: 'live', description: '直播 / Live broadcasts' }

export const auditNames = {
  'live.broadcast.saved': { zh: '发布或修改直播预告', en: 'Announce or change a broadcast' },
  'live.key.renewed': { zh: '生成推流码', en: 'Create a stream key' },
  'live.source.opened': { zh: '开始发送直播信号', en: 'Start sending a live signal' },
  'live.broadcast.ended': { zh: '结束或取消直播', en: 'End or cancel a broadcast' },
  'live.broadcast.cutOff': { zh: '紧急切断直播', en: 'Cut off a broadcast' },
  'live.replay.changed': { zh: '撤回或恢复直播回放', en: 'Withdraw or restore a replay' },
}
