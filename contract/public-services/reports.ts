/** 随手拍 for residents. Nothing here asks who calls: a token made on the phone, an id and a secret, follows a report. */
import { z } from 'zod'
import { File } from '../portal/files.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { AreaCode, Day, Done, Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

/** How a report came. */
export const sources = vocabulary({
  PHONE: { zh: '随手拍', en: 'From a phone' },
  HELPED: { zh: '经本人同意代报', en: 'For somebody, with their consent' },
  HOTLINE: { zh: '12345热线', en: 'The 12345 hotline' },
  PARTNER: { zh: '其他系统', en: 'Another system' },
})

export const satisfaction = vocabulary({
  GOOD: { zh: '满意', en: 'Satisfied' },
  FAIR: { zh: '基本满意', en: 'More or less' },
  BAD: { zh: '不满意', en: 'Not satisfied' },
})

export const mostPhotos = 6

/** Degrees east and north. */
export const ReportSpot = z.tuple([z.number().min(-180).max(180), z.number().min(-85).max(85)]).readonly()

const Secret = z.string().regex(/^[\w-]{20,64}$/, '查询码是 20 到 64 位随机字符 / 20 to 64 random characters')

/** Sealed: two people together open it. Messages go to the telephone at each step. */
const Reporter = z.strictObject({
  name: text(60).default(''),
  phone: z
    .string()
    .regex(/^(1\d{10})?$/, '手机号是 11 位数字，也可以不填 / a mobile number has 11 digits; it may be left empty')
    .default(''),
})

const Photos = z
  .array(Id)
  .max(mostPhotos + 1, `最多 ${mostPhotos} 张照片和一段录音 / at most ${mostPhotos} photos and a voice note`)
  .default([])
const Attached = z.object({ fileId: Id, name: z.string(), mediaType: z.string() })

/** What everybody may know: no person, no house. Words and photos only after somebody at the centre has read them. */
export const PublicReport = z.object({
  id: Id,
  number: z.string(),
  category: z.string(),
  state: z.string(),
  stateWords: Sentence,
  isOpen: z.boolean(),
  /** The community; of a village with fewer than five reports, its township. */
  areaName: z.string(),
  /** To about 200 metres, and in towns only. */
  spot: ReportSpot.nullable(),
  summary: z.string(),
  photoIds: z.array(Id),
  unitName: z.string().nullable(),
  madeOn: Day,
  movedOn: Day,
  /** By when the office that has it is to act. */
  dueOn: Day.nullable(),
  /** How many said 我也遇到. */
  others: z.int(),
})

const Step = z.object({
  id: Id,
  /** The day alone for those who joined. */
  at: Moment.or(Day),
  words: Sentence,
  by: Sentence,
  note: Sentence,
  files: z.array(Attached),
})

/** What was told, and what became of it, the oldest first. */
export const ReportStory = z.object({
  what: z.string(),
  address: z.string(),
  called: z.string(),
  before: z.array(Attached),
  /** Of the last time it was done. */
  after: z.array(Attached),
  /** Who has it now and until when, with the arithmetic; null once it has ended. */
  now: Sentence.nullable(),
  late: z.boolean(),
  line: z.array(Step),
  /** The last step at which somebody wrote something. */
  said: Step.nullable(),
})

export const FollowedReport = ReportStory.extend({
  id: Id,
  number: z.string(),
  /** `PERSON` for a complaint about somebody. */
  category: z.string(),
  areaName: z.string(),
  stateWords: Sentence,
  isOpen: z.boolean(),
  /** Somebody else reported it: the holder gets every answer, and reads of their words and photos what is public. */
  joined: z.boolean(),
  others: z.int(),
  steps: z.array(z.string()),
  /** Of the office that has it. */
  phone: z.string(),
  /** Each time that two people opened who reported it. */
  unsealed: z.array(z.object({ on: Day, office: z.string(), purpose: z.string() })),
})

export const putReportFile = operation({
  id: 'reports.putReportFile',
  method: 'PUT',
  path: '/report-files/:fileId',
  summary: { zh: '上传随手拍的照片或录音', en: 'Send a photo or a voice note for a report' },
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
  summary: { zh: '反映一个问题', en: 'Report something' },
  access: { public: true },
  nameless: true,
  params: idParams('tokenId'),
  body: z.strictObject({
    secret: Secret,
    /** Proposed from the words unless told. */
    category: line(10).optional(),
    what: text(1000).default(''),
    fileIds: Photos,
    /** A village, community or township; without it, the grid in which the spot lies says where it is. */
    areaCode: AreaCode.optional(),
    spot: ReportSpot.optional(),
    address: text(100).default(''),
    /** A pseudonym, which offices read. */
    called: text(20).default(''),
    reporter: Reporter.optional(),
    /** Sent for somebody else, who has consented. */
    helped: z.boolean().default(false),
  }),
  returns: z.object({ number: z.string() }),
  fails: ['ID_TAKEN', 'FILE_MISSING', 'NO_OFFICE'],
})

export const joinReport = operation({
  id: 'reports.joinReport',
  method: 'PUT',
  path: '/reports/:caseId/others/:tokenId',
  summary: { zh: '我也遇到', en: 'Me too' },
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
  summary: { zh: '我反映的事办到哪一步', en: 'Where my report stands' },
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
  summary: { zh: '我反映的事里的一张照片', en: 'A photo in my report' },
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
  summary: { zh: '确认解决、说没解决或提出异议', en: 'Confirm it, say that it is not solved, or object' },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId', 'entryId'),
  body: z.strictObject({
    /** `apart`: their report is not the same as the one it was joined to, and goes on by itself. */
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
  summary: { zh: '换一个查询链接，旧的作废', en: 'Another secret; the old one opens nothing any more' },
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
  summary: { zh: '撤回，并删除我的姓名和电话', en: 'Withdraw, and erase my name and telephone' },
  access: { secret: true },
  nameless: true,
  params: idParams('tokenId'),
  /** `erased`: words and photos are gone too. Offices keep them while others wait for the same, while it is checked, and of a complaint. */
  returns: z.object({ erased: z.boolean() }),
  fails: ['NOT_FOUND', 'STALE_VERSION'],
})

export const getSurroundings = operation({
  id: 'reports.getSurroundings',
  // A place stands in no address, and so in no log of a proxy.
  method: 'POST',
  path: '/report-surroundings',
  summary: { zh: '这是哪里，附近已经反映了什么', en: 'Where this is, and what has been reported near it' },
  access: { public: true },
  nameless: true,
  body: z.strictObject({ areaCode: AreaCode.optional(), spot: ReportSpot.optional() }),
  returns: z.object({
    /** Null where no grid holds the spot. */
    area: z.object({ code: z.string(), name: z.string() }).nullable(),
    grid: z.string().nullable(),
    /** Those still open, the nearest first. */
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
  summary: { zh: '一个地方反映了什么，办得怎样', en: 'What was reported in a place, and what became of it' },
  access: { public: true },
  nameless: true,
  /** `area`: a county, township, village or community. */
  query: PageQuery.extend({ area: AreaCode, category: line(10).optional(), open: z.enum(['true', 'false']).optional() }),
  /** `stationId`: whose register holds the grids of that place. */
  returns: page(PublicReport).extend({ stationId: Id }),
})

export const getPublicPhoto = operation({
  id: 'reports.getPublicPhoto',
  anySite: true,
  method: 'GET',
  path: '/reports/:caseId/photos/:fileId',
  summary: { zh: '公开的一张照片', en: 'A photo that was published' },
  access: { public: true },
  nameless: true,
  params: idParams('caseId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'reports', description: '随手拍 / Issue reports' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'reports.book.published': { zh: '发布派单规则', en: 'Publish the rules for assigning reports' },
  'reports.getReport': { zh: '查看随手拍', en: 'Read a report' },
  'reports.report.published': { zh: '公开或撤下随手拍的文字和照片', en: 'Publish words and photos of a report, or take them down' },
}
