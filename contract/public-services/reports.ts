/**
 * Reports (随手拍) for residents. No operation identifies the caller: a token (an id and a secret) generated on the phone tracks a report.
 */
import { z } from 'zod'
import { File } from '../portal/files.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { AreaCode, Day, Done, Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

/** The channel through which a report arrived. */
export const sources = vocabulary({
  PHONE: { zh: '随手拍', en: 'Mobile app' },
  HELPED: { zh: '经本人同意代报', en: 'Assisted, with consent' },
  HOTLINE: { zh: '12345热线', en: '12345 hotline' },
  PARTNER: { zh: '其他系统', en: 'Other system' },
})

export const satisfaction = vocabulary({
  GOOD: { zh: '满意', en: 'Satisfied' },
  FAIR: { zh: '基本满意', en: 'Fairly satisfied' },
  BAD: { zh: '不满意', en: 'Dissatisfied' },
})

export const mostPhotos = 6

/** [longitude, latitude] in degrees. */
export const ReportSpot = z.tuple([z.number().min(-180).max(180), z.number().min(-85).max(85)]).readonly()

const Secret = z.string().regex(/^[\w-]{20,64}$/, '查询码应为 20 至 64 位随机字符 / must be 20 to 64 random characters')

/** Stored encrypted; revealing it needs two people. The phone number gets a message at each step. */
const Reporter = z.strictObject({
  name: text(60).default(''),
  phone: z
    .string()
    .regex(/^(1\d{10})?$/, '请输入 11 位手机号（选填） / enter an 11-digit mobile number (optional)')
    .default(''),
})

const Photos = z
  .array(Id)
  .max(mostPhotos + 1, `最多 ${mostPhotos} 张照片和一段录音 / at most ${mostPhotos} photos and a voice note`)
  .default([])
const Attachment = z.object({ fileId: Id, name: z.string(), mediaType: z.string() })

/** The public view, without any person or house. Text and photos appear only after the dispatch centre has reviewed them. */
export const PublicReport = z.object({
  id: Id,
  number: z.string(),
  category: z.string(),
  state: z.string(),
  stateWords: Sentence,
  isOpen: z.boolean(),
  /** The community or village, or its township if the village has fewer than five reports. */
  areaName: z.string(),
  /** Rounded to about 200 metres. Given only in towns. */
  spot: ReportSpot.nullable(),
  summary: z.string(),
  photoIds: z.array(Id),
  unitName: z.string().nullable(),
  madeOn: Day,
  movedOn: Day,
  /** The handling office's deadline. */
  dueOn: Day.nullable(),
  /** Number of residents who joined the report (我也遇到). */
  others: z.int(),
})

const TimelineStep = z.object({
  id: Id,
  /** Residents who joined the report see only the date. */
  at: Moment.or(Day),
  words: Sentence,
  by: Sentence,
  note: Sentence,
  files: z.array(Attachment),
})

/** A report's content and its timeline (`line`), oldest first. */
export const ReportStory = z.object({
  what: z.string(),
  address: z.string(),
  called: z.string(),
  before: z.array(Attachment),
  /** Links to photos on a partner's site (Open311 `media_url`). */
  mediaUrls: z.array(z.string()).optional(),
  /** Photos of the latest fix. */
  after: z.array(Attachment),
  /** The current handler and the deadline with its calculation; null once the report is closed. */
  now: Sentence.nullable(),
  late: z.boolean(),
  line: z.array(TimelineStep),
  /** The latest step that has a note. */
  said: TimelineStep.nullable(),
})

export const FollowedReport = ReportStory.extend({
  id: Id,
  number: z.string(),
  /** `PERSON` for a complaint about a person. */
  category: z.string(),
  areaName: z.string(),
  stateWords: Sentence,
  isOpen: z.boolean(),
  /**
   * True if the caller joined another resident's report. They get every reply, but only the public part of that resident's text and photos.
   */
  joined: z.boolean(),
  others: z.int(),
  steps: z.array(z.string()),
  /** The handling office's phone number. */
  phone: z.string(),
  /** Each time that two officials revealed the reporter's identity. */
  unsealed: z.array(z.object({ on: Day, office: z.string(), purpose: z.string() })),
})

export const putReportFile = operation({
  id: 'reports.putReportFile',
  method: 'PUT',
  path: '/report-files/:fileId',
  summary: { zh: '上传随手拍的照片或录音', en: 'Upload a photo or voice note for a report' },
  access: { public: true },
  nameless: true,
  params: idParams('fileId'),
  bodyType: 'bytes',
  bodyLimit: 3 * 1024 * 1024,
  returns: File,
  fails: ['FILE_NOT_READABLE', 'FILE_TYPE_REFUSED', 'TOO_LARGE', 'QUOTA_FULL', 'ID_TAKEN'],
})

export const putReport = operation({
  id: 'reports.putReport',
  method: 'PUT',
  path: '/report-tokens/:tokenId',
  summary: { zh: '提交随手拍', en: 'Submit a report' },
  access: { public: true },
  nameless: true,
  params: idParams('tokenId'),
  body: z.strictObject({
    secret: Secret,
    /** Default: inferred from the description. */
    category: line(10).optional(),
    what: text(1000).default(''),
    fileIds: Photos,
    /** A village, community or township. Default: the area of the grid that contains `spot`. */
    areaCode: AreaCode.optional(),
    spot: ReportSpot.optional(),
    address: text(100).default(''),
    /** A pseudonym, which offices read. */
    called: text(20).default(''),
    reporter: Reporter.optional(),
    /** True if submitted for another person, with their consent. */
    helped: z.boolean().default(false),
  }),
  returns: z.object({ number: z.string() }),
  fails: ['ID_TAKEN', 'FILE_MISSING', 'NO_OFFICE'],
})

export const joinReport = operation({
  id: 'reports.joinReport',
  method: 'PUT',
  path: '/reports/:caseId/others/:tokenId',
  summary: { zh: '加入已有的随手拍（我也遇到）', en: 'Join an existing report (“me too”)' },
  access: { public: true },
  nameless: true,
  params: idParams('caseId', 'tokenId'),
  body: z.strictObject({ secret: Secret, reporter: Reporter.optional() }),
  returns: z.object({ number: z.string() }),
  fails: ['NOT_FOUND', 'ID_TAKEN', 'WRONG_STATE'],
})

export const followReport = operation({
  id: 'reports.followReport',
  method: 'GET',
  path: '/report-tokens/:tokenId',
  summary: { zh: '查询本人随手拍的进度', en: 'Track my report' },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId'),
  returns: FollowedReport,
  fails: ['NOT_FOUND'],
})

export const getFollowedFile = operation({
  id: 'reports.getFollowedFile',
  method: 'GET',
  path: '/report-tokens/:tokenId/files/:fileId',
  summary: { zh: '下载本人随手拍的照片', en: 'Download a photo of my report' },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const answerReport = operation({
  id: 'reports.answerReport',
  method: 'PUT',
  path: '/report-tokens/:tokenId/steps/:entryId',
  summary: { zh: '反馈是否解决或提出异议', en: "Confirm, reopen or object to a report's outcome" },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId', 'entryId'),
  body: z.strictObject({
    /** `apart` separates the caller's report from the one that it was merged into. */
    step: z.enum(['confirm', 'reopen', 'dispute', 'object', 'apart']),
    verdict: z.enum(satisfaction).optional(),
    note: text(1000).default(''),
    fileIds: Photos,
  }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION', 'ID_TAKEN', 'FILE_MISSING'],
})

export const replaceReportSecret = operation({
  id: 'reports.replaceReportSecret',
  method: 'PUT',
  path: '/report-tokens/:tokenId/secret',
  summary: { zh: '更换查询链接（原链接作废）', en: "Replace a report's secret and invalidate the old one" },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId'),
  body: z.strictObject({ secret: Secret }),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const withdrawReport = operation({
  id: 'reports.withdrawReport',
  method: 'DELETE',
  path: '/report-tokens/:tokenId',
  summary: { zh: '撤回随手拍并删除本人姓名和电话', en: 'Withdraw my report and erase my name and phone number' },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId'),
  /**
   * `erased` is true if text and photos were deleted too. They are kept while other residents follow the report, while it is being checked,
   * and for a complaint.
   */
  returns: z.object({ erased: z.boolean() }),
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

export const getSurroundings = operation({
  id: 'reports.getSurroundings',
  // Uses POST so that the location does not appear in URLs or proxy logs.
  method: 'POST',
  path: '/report-surroundings',
  summary: { zh: '查询所在位置及附近的随手拍', en: "Get a location's area and nearby reports" },
  access: { public: true },
  nameless: true,
  body: z.strictObject({ areaCode: AreaCode.optional(), spot: ReportSpot.optional() }),
  returns: z.object({
    /** Null if no grid contains the spot. */
    area: z.object({ code: z.string(), name: z.string() }).nullable(),
    grid: z.string().nullable(),
    /** Open reports, nearest first. */
    near: z.array(PublicReport),
    /** How often each category was reported here lately. */
    before: z.record(z.string(), z.int()),
    ended: z.array(z.string()),
  }),
})

export const listPublicReports = operation({
  id: 'reports.listPublicReports',
  method: 'GET',
  path: '/reports',
  summary: { zh: '查询指定地区公开的随手拍及办理情况', en: "List an area's public reports with their status" },
  access: { public: true },
  nameless: true,
  /** `area`: a county, township, village or community. */
  query: PageQuery.extend({ area: AreaCode, category: line(10).optional(), open: z.enum(['true', 'false']).optional() }),
  /** `stationId` is the station whose register contains the area's grids. */
  returns: page(PublicReport).extend({ stationId: Id }),
})

export const getPublicPhoto = operation({
  id: 'reports.getPublicPhoto',
  anySite: true,
  method: 'GET',
  path: '/reports/:caseId/photos/:fileId',
  summary: { zh: '下载已公开的随手拍照片', en: 'Download a published photo' },
  access: { public: true },
  nameless: true,
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'reports', description: '随手拍 / Issue reports' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'reports.book.published': { zh: '发布派单规则', en: 'Publish routing rules' },
  'reports.getReport': { zh: '查看随手拍', en: 'View report' },
  'reports.report.published': { zh: '公开或撤下随手拍内容', en: 'Publish or unpublish report content' },
}
