/** Station terminals (远程教育站点): televisions that follow a weekly schedule, and the pages from which officers run them. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, optionalVersion, page, PageQuery, Sentence, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { maxDurationSeconds } from './library.ts'
import { Broadcast, getLivePlaylist, getLiveSegment } from './live.ts'

/** How often a terminal reports. */
export const heartbeatSeconds = 300
/** The most plays in one report. */
export const maxPlaysPerReport = 200

/** A terminal has the first state that applies. */
export const terminalStates = vocabulary({
  FAILING: { zh: '故障', en: 'Failing' },
  OFFLINE: { zh: '离线', en: 'Offline' },
  OUTDATED: { zh: '待更新', en: 'Out of date' },
  ONLINE: { zh: '在线', en: 'Online' },
})

export const reportedFaults = ['STORAGE_FULL', 'DOWNLOAD', 'PLAYBACK'] as const

export const terminalFaults = vocabulary({
  STORAGE_FULL: { zh: '存储空间不足，请清理设备或减少排播节目', en: 'Storage is full. Free space on the device or schedule fewer films.' },
  DOWNLOAD: { zh: '节目下载失败，请检查网络和设备存储', en: 'A download failed. Check the network and the storage of the device.' },
  PLAYBACK: { zh: '节目无法播放，请重启设备或升级浏览器', en: 'A film did not play. Restart the device or update its browser.' },
  SILENT: { zh: '超过7天未联网，请检查电源和网络', en: 'No contact for over 7 days. Check the power and the network.' },
})

/** 1 is Monday. */
const Weekday = z.int().min(1).max(7)
/** In Asia/Shanghai. */
const Time = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, '时间格式应为 19:30 / must be a time like 19:30')
const Bytes = z.int().min(0)

const TerminalFilm = z.object({
  /** The id of the film's case. */
  id: Id,
  title: z.string(),
  durationSeconds: z.number(),
  bytes: z.int(),
  sha256: z.string(),
  /** When it changes, fetch the captions again. A lineup that an earlier release stored lacks it. */
  captionsVersion: z.string().optional(),
  /** The last day on which it may be played. */
  endsOn: Day,
})

/** All that a terminal needs without a network. `films` has the scheduled films and the newest others; it must delete any other film. */
const Lineup = z.object({
  version: z.string(),
  name: z.string(),
  organisationName: z.string(),
  slots: z.array(z.object({ weekday: Weekday, time: Time, filmId: Id })),
  films: z.array(TerminalFilm),
})

/** A terminal makes its own secret, 64 random hex digits, and sends it as `x-secret`. */
const byTerminal = { secret: true } as const

export const requestPairingCode = operation({
  id: 'terminals.requestPairingCode',
  method: 'PUT',
  path: '/terminal/pairing-code',
  summary: { zh: '终端获取配对码', en: 'Get the pairing code of this terminal' },
  access: byTerminal,
  nameless: true,
  /** The same code until it expires, then a new one. Null once an officer has entered it. */
  returns: z.object({ code: z.string().nullable() }),
  fails: ['TOO_MANY_ATTEMPTS'],
})

export const reportStatus = operation({
  id: 'terminals.reportStatus',
  method: 'POST',
  path: '/terminal/status',
  summary: { zh: '终端上报状态并获取节目单', en: 'Report the status of this terminal and get its line-up' },
  access: byTerminal,
  nameless: true,
  body: z.strictObject({
    /** The line-up that the terminal holds. */
    version: z.string().max(64).nullable(),
    /** Whether it has stored every scheduled film of that line-up. */
    isReady: z.boolean(),
    usedBytes: Bytes,
    /** Null if the browser does not tell. */
    freeBytes: Bytes.nullable(),
    fault: z.strictObject({ kind: z.enum(reportedFaults), at: Moment }).nullable(),
    /** A play may be sent again, also with more seconds. It counts once. `filmId` may be the id of a broadcast. */
    plays: z
      .array(z.strictObject({ id: Id, filmId: Id, startedAt: Moment, seconds: z.int().min(0).max(maxDurationSeconds) }))
      .max(maxPlaysPerReport),
  }),
  /** `lineup` is null if the terminal's version is the current one. */
  returns: z.object({ now: Moment, lineup: Lineup.nullable() }),
  fails: ['NOT_PAIRED'],
})

export const downloadFilm = operation({
  id: 'terminals.downloadFilm',
  method: 'GET',
  path: '/terminal/films/:filmId/file',
  summary: { zh: '终端下载节目（支持断点续传）', en: 'Download a film to this terminal; supports Range' },
  access: byTerminal,
  nameless: true,
  params: idParams('filmId'),
  returns: z.unknown(),
  fails: ['NOT_PAIRED', 'NOT_FOUND'],
})

export const listFilmCaptions = operation({
  id: 'terminals.listFilmCaptions',
  method: 'GET',
  path: '/terminal/films/:filmId/captions',
  summary: { zh: '终端下载节目字幕', en: 'Download the captions of a film to this terminal' },
  access: byTerminal,
  nameless: true,
  params: idParams('filmId'),
  returns: z.object({ items: z.array(z.object({ language: z.string(), label: Sentence, vtt: z.string() })) }),
  fails: ['NOT_PAIRED', 'NOT_FOUND'],
})

export const listTerminalBroadcasts = operation({
  id: 'terminals.listBroadcasts',
  method: 'GET',
  path: '/terminal/broadcasts',
  summary: { zh: '终端查询本级和上级的直播', en: 'List the running and announced broadcasts for this terminal' },
  access: byTerminal,
  nameless: true,
  /** At most ten: the running ones, the nearest level first, and then the others by their start. `isLive` stays true during a break. */
  returns: z.object({
    items: z.array(Broadcast.pick({ id: true, title: true, speaker: true, startsAt: true, hlsUrl: true }).extend({ isLive: z.boolean() })),
  }),
  fails: ['NOT_PAIRED'],
})

/** A media element cannot send headers, so `hlsUrl` has a ticket for one terminal and one broadcast. */
const TicketQuery = z.strictObject({ ticket: z.string().max(100).default('') })

export const getTerminalPlaylist = operation({
  id: 'terminals.getLivePlaylist',
  method: 'GET',
  path: '/terminal/broadcasts/:broadcastId/playlists/:name',
  summary: { zh: '终端下载直播的播放列表', en: 'Download an HLS playlist of a broadcast to a terminal' },
  access: { public: true },
  params: getLivePlaylist.params,
  query: TicketQuery,
  returns: z.unknown(),
  fails: ['NOT_PAIRED', 'NOT_FOUND'],
})

export const getTerminalSegment = operation({
  id: 'terminals.getLiveSegment',
  method: 'GET',
  path: '/terminal/broadcasts/:broadcastId/segments/:name',
  summary: { zh: '终端下载直播的分片', en: 'Download an HLS segment of a broadcast to a terminal' },
  access: { public: true },
  params: getLiveSegment.params,
  query: TicketQuery,
  returns: z.unknown(),
  fails: ['NOT_PAIRED', 'NOT_FOUND'],
})

const below = ['own', 'child'] as const
const managing = {
  may: 'manage:terminal',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: below, COMMITTEE_ADMIN: below, BRANCH_SECRETARY: below, RECORDER: below },
} as const

const terminalsPath = '/organisations/:organisationId/terminals'
const terminalParams = idParams('organisationId', 'terminalId')

export const Terminal = z.object({
  id: Id,
  name: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  state: z.enum(terminalStates),
  fault: z.enum(terminalFaults).nullable(),
  /** Whether it has the current schedule and all its films. */
  isCurrent: z.boolean(),
  usedBytes: z.number(),
  freeBytes: z.number().nullable(),
  pairedAt: Moment,
  seenAt: Moment,
  repairedAt: Moment.nullable(),
  repairNote: z.string().nullable(),
  /** The `version` for `renameTerminal`. */
  nameVersion: Version,
})

export const listTerminals = listOperation({
  id: 'terminals.listTerminals',
  method: 'GET',
  path: terminalsPath,
  summary: { zh: '查询本级及下级的远程教育终端', en: 'List the terminals at and below an organisation' },
  access: managing,
  params: idParams('organisationId'),
  /** `q` searches the names of the terminal and its organisation. */
  query: PageQuery.extend({ q: line(60).optional(), state: z.enum(terminalStates).optional() }),
  sorts: ['organisationName', 'name', 'seenAt', 'usedBytes'],
  returns: page(Terminal),
})

export const countTerminals = operation({
  id: 'terminals.countTerminals',
  method: 'GET',
  path: '/organisations/:organisationId/terminal-counts',
  summary: { zh: '按状态统计远程教育终端', en: 'Count the terminals in each state' },
  access: managing,
  params: idParams('organisationId'),
  returns: z.record(z.enum(terminalStates), z.int()),
})

export const pairTerminal = operation({
  id: 'terminals.pairTerminal',
  method: 'POST',
  path: terminalsPath,
  summary: { zh: '凭配对码绑定终端', en: 'Pair a terminal by the code that it shows' },
  access: managing,
  params: idParams('organisationId'),
  body: z.strictObject({
    code: z.string().regex(/^\d{8}$/, '请输入电视上显示的 8 位配对码 / enter the 8 digits that the television shows'),
    name: line(40),
  }),
  returns: Terminal,
  fails: ['TOO_MANY_ATTEMPTS'],
})

export const renameTerminal = operation({
  id: 'terminals.renameTerminal',
  method: 'PUT',
  path: `${terminalsPath}/:terminalId/name`,
  summary: { zh: '修改终端名称', en: 'Rename a terminal' },
  access: managing,
  params: terminalParams,
  body: z.strictObject({ name: line(40), ...optionalVersion }),
  returns: Terminal,
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

/** Ends the repair task. A fault that the terminal has after this moment starts a new one. */
export const recordRepair = operation({
  id: 'terminals.recordRepair',
  method: 'PUT',
  path: `${terminalsPath}/:terminalId/repair`,
  summary: { zh: '登记终端维修结果', en: 'Record that a terminal was repaired' },
  access: managing,
  params: terminalParams,
  body: z.strictObject({ note: line(200) }),
  returns: Terminal,
  fails: ['NOT_FOUND'],
})

/** The terminal deletes its films at its next contact. Its plays stay in the statistics. */
export const unpairTerminal = operation({
  id: 'terminals.unpairTerminal',
  method: 'DELETE',
  path: `${terminalsPath}/:terminalId`,
  summary: { zh: '解除终端绑定', en: 'Unpair a terminal' },
  access: managing,
  params: terminalParams,
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const slotStates = vocabulary({
  ACTIVE: { zh: '生效中', en: 'Active' },
  OVERRIDDEN: { zh: '已被下级排播替代', en: 'Replaced by a lower level' },
  UNAVAILABLE: { zh: '节目已下线', en: 'Film withdrawn' },
})

export const Slot = z.object({
  id: Id,
  organisationId: Id,
  organisationName: z.string(),
  weekday: Weekday,
  time: Time,
  filmId: Id,
  title: z.string(),
  durationSeconds: z.number(),
  state: z.enum(slotStates),
  version: Version,
})

const schedulePath = '/organisations/:organisationId/terminal-schedule'

export const listSlots = operation({
  id: 'terminals.listSlots',
  method: 'GET',
  path: schedulePath,
  summary: { zh: '查询本级和上级的每周排播', en: 'List the weekly schedule of an organisation and its superiors' },
  access: managing,
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(Slot) }),
})

export const listSchedulableFilms = operation({
  id: 'terminals.listSchedulableFilms',
  method: 'GET',
  path: `${schedulePath}/films`,
  summary: { zh: '查询可排播的教育片', en: 'List the 50 newest films that an organisation can schedule' },
  access: managing,
  params: idParams('organisationId'),
  query: z.strictObject({ q: line(60).optional() }),
  returns: z.object({ items: z.array(TerminalFilm) }),
})

/** Applies to the terminals at and below the organisation. Where slots of two levels overlap, the lower level's is played. */
export const putSlot = operation({
  id: 'terminals.putSlot',
  method: 'PUT',
  path: `${schedulePath}/:slotId`,
  summary: { zh: '添加或修改排播', en: 'Add or change a slot of the weekly schedule' },
  access: managing,
  params: idParams('organisationId', 'slotId'),
  body: z.strictObject({ weekday: Weekday, time: Time, filmId: z.uuid('请选择节目 / choose a film'), ...optionalVersion }),
  returns: Done,
  fails: ['ID_TAKEN', 'QUOTA_FULL', 'STALE_VERSION'],
})

export const deleteSlot = operation({
  id: 'terminals.deleteSlot',
  method: 'DELETE',
  path: `${schedulePath}/:slotId`,
  summary: { zh: '删除排播', en: 'Delete a slot of the weekly schedule' },
  access: managing,
  params: idParams('organisationId', 'slotId'),
  returns: Done,
})

export const playGroupings = vocabulary({
  FILM: { zh: '按节目', en: 'By programme' },
  TERMINAL: { zh: '按终端', en: 'By terminal' },
})

export const PlayTotal = z.object({
  /** The film or the terminal. */
  id: Id,
  name: z.string(),
  /** The terminal's organisation; null for a film. */
  organisationName: z.string().nullable(),
  plays: z.int(),
  minutes: z.int(),
})

export const listPlayTotals = operation({
  id: 'terminals.listPlayTotals',
  method: 'GET',
  path: '/organisations/:organisationId/terminal-plays',
  summary: { zh: '按节目或终端统计播放次数和时长', en: 'Count plays and minutes per programme or per terminal' },
  access: managing,
  params: idParams('organisationId'),
  /** Both days are included. Default: the 30 days that end with `until`, or today. */
  query: PageQuery.extend({
    by: z.enum(playGroupings).default('FILM'),
    from: Day.optional(),
    until: Day.optional(),
    q: line(60).optional(),
  }),
  returns: page(PlayTotal),
})

export const apiTag = { name: 'terminals', description: '远程教育站点 / Station terminals' }

export const auditNames = {
  'terminals.terminal.paired': { zh: '绑定远程教育终端', en: 'Pair a terminal' },
  'terminals.terminal.renamed': { zh: '修改终端名称', en: 'Rename a terminal' },
  'terminals.terminal.repaired': { zh: '登记终端维修结果', en: 'Record the repair of a terminal' },
  'terminals.terminal.unpaired': { zh: '解除终端绑定', en: 'Unpair a terminal' },
  'terminals.schedule.changed': { zh: '修改每周排播', en: 'Change the weekly schedule' },
}
