/** Documents that a branch files, prints or exports: A4 papers, ledgers, the annual archive and calendars. */
import { z } from 'zod'
import { dutyReaders } from '../party-life/duties.ts'
import { gatheringReaders, gatheringWriters } from '../party-life/meetings.ts'
import { floatingReaders, floatingWriters } from '../party-life/floating.ts'
import { operation } from '../operation.ts'
import { registerReading } from '../directory/registers.ts'
import { exportJobFor } from './exports.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence } from '../schemas.ts'

export const paperKinds = vocabulary({
  NOTICE: { zh: '会议通知', en: 'Notice' },
  SIGN_IN_SHEET: { zh: '签到表', en: 'Sign-in sheet' },
  MINUTES: { zh: '会议记录', en: 'Minutes' },
  RESOLUTIONS: { zh: '决议摘录', en: 'Resolutions' },
})
export const yearbookForms = ['PDF', 'ZIP'] as const
export const yearbookStates = ['WAITING', 'WORKING', 'READY', 'FAILED'] as const

const Year = z.coerce.number().int().min(1990, '年份应在 1990 到 2199 之间 / between 1990 and 2199').max(2199)

/** Returns a PDF. Leave reasons are included only for callers who manage the record. */
export const getPaper = operation({
  id: 'papers.getPaper',
  method: 'GET',
  path: '/organisations/:organisationId/gatherings/:gatheringId/paper',
  summary: {
    zh: '下载会议通知、签到表、会议记录或决议摘录（A4 PDF）',
    en: 'Download a notice, sign-in sheet, minutes or resolutions (A4 PDF)',
  },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: idParams('organisationId', 'gatheringId'),
  query: z.strictObject({ kind: z.enum(paperKinds).default('MINUTES') }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'NOTHING_ON_RECORD', 'BUSY'],
})

/** Default: the current year. */
const yearQuery = z.strictObject({ year: Year.optional() })

export const getGatheringLedger = operation({
  id: 'papers.getGatheringLedger',
  method: 'GET',
  path: '/organisations/:organisationId/gathering-ledger',
  summary: { zh: '导出年度会议和活动台账（Excel）', en: "Export a year's gathering ledger (Excel)" },
  access: { may: 'read:gathering', within: 'organisationId', expect: gatheringReaders },
  params: idParams('organisationId'),
  query: yearQuery,
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'BUSY'],
})

export const getDutyLedger = operation({
  id: 'papers.getDutyLedger',
  method: 'GET',
  path: '/organisations/:organisationId/duty-ledger',
  summary: { zh: '导出年度应办事项台账（Excel）', en: "Export a year's duty ledger (Excel)" },
  access: { may: 'read:duty', within: 'organisationId', expect: dutyReaders },
  params: idParams('organisationId'),
  /** `own`: each duty of this organisation; `below`: one row for each organisation below it. */
  query: yearQuery.extend({ reach: z.enum(['own', 'below']).default('own') }),
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'BUSY'],
})

/** Returns the current register as a workbook whose columns can be imported again. */
export const getRegisterBook = operation({
  id: 'papers.getRegisterBook',
  method: 'GET',
  path: '/organisations/:organisationId/registers/:register/book',
  summary: { zh: '导出名册（Excel）', en: 'Export a register (Excel)' },
  access: registerReading,
  params: idParams('organisationId').extend({ register: z.string().max(60) }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'TOO_MANY_RECORDS', 'BUSY'],
})

const registrationPath = '/organisations/:organisationId/floating/:registrationId' as const

/** Returns a signed copy of the pass as an A4 PDF, for a member without a phone. The same id returns the same copy. */
export const printPass = operation({
  id: 'papers.printPass',
  method: 'PUT',
  path: `${registrationPath}/paper-copies/:copyId`,
  summary: { zh: '打印纸质活动证（含可核验的二维码）', en: 'Print a pass with a verifiable QR code' },
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: idParams('organisationId', 'registrationId', 'copyId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'ISSUER_KEY_NEEDED', 'BUSY'],
})

/** Returns the letter of membership (党员证明信) for a short absence, as a PDF. */
export const getLetter = operation({
  id: 'papers.getLetter',
  method: 'GET',
  path: `${registrationPath}/letter`,
  summary: { zh: '下载党员证明信', en: 'Download a letter of membership' },
  access: { may: 'write:floating', within: 'organisationId', side: 'HOME', expect: floatingWriters },
  params: idParams('organisationId', 'registrationId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'BUSY'],
})

/** Returns the letter that the branch issued for the caller's absence, as a PDF. */
export const getMyLetter = operation({
  id: 'papers.getMyLetter',
  method: 'GET',
  path: '/me/floating/letter',
  summary: { zh: '下载本人的党员证明信', en: 'Download my letter of membership' },
  access: { self: true },
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'BUSY'],
})

const floatingListQuery = z.strictObject({ side: z.enum(['OUT', 'IN']).default('OUT') })

export const getFloatingList = operation({
  id: 'papers.getFloatingList',
  method: 'GET',
  path: '/organisations/:organisationId/floating-list',
  summary: { zh: '导出流动党员名册（Excel）', en: 'Export the list of floating members (Excel)' },
  access: { may: 'read:floating', within: 'organisationId', expect: floatingReaders },
  params: idParams('organisationId'),
  query: floatingListQuery,
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'BUSY'],
})

export const putFloatingListExport = operation({
  ...exportJobFor(getFloatingList),
  id: 'papers.putFloatingListExport',
  summary: { zh: '在后台导出流动党员名册', en: 'Export the list of floating members in the background' },
  params: idParams('organisationId', 'exportId'),
  query: floatingListQuery,
})

/** Exports the duty ledger with one row for each organisation below. */
export const putDutySummaryExport = operation({
  ...exportJobFor(getDutyLedger),
  id: 'papers.putDutySummaryExport',
  summary: { zh: '在后台导出各支部年度汇总表', en: "Export a year's summary of all branches in the background" },
  params: idParams('organisationId', 'exportId'),
  query: z.strictObject({ year: Year }),
})

/** One zip with a PDF for each branch, without leave reasons. Progress counts branches. It is always a job, even with `onlyIfLarge`. */
export const putYearbooksExport = operation({
  ...exportJobFor({
    path: '/organisations/:organisationId/branch-yearbooks',
    access: {
      may: 'read:overview',
      within: 'organisationId',
      expect: {
        ORG_DEPARTMENT: ['own', 'child'],
        COMMITTEE_ADMIN: ['own', 'child'],
        BRANCH_SECRETARY: ['own', 'child'],
        RECORDER: ['own', 'child'],
      },
    },
  }),
  id: 'papers.putYearbooksExport',
  summary: { zh: '在后台导出各支部年度档案', en: 'Export the yearbooks of all branches in the background' },
  params: idParams('organisationId', 'exportId'),
  query: z.strictObject({ year: Year }),
  fails: ['ID_TAKEN', 'TOO_MANY_EXPORTS', 'TOO_MANY_RECORDS', 'BUSY'],
})

export const putRegisterExport = operation({
  ...exportJobFor(getRegisterBook),
  id: 'papers.putRegisterExport',
  summary: { zh: '在后台导出基础台账', en: 'Export a register in the background' },
  params: idParams('organisationId', 'exportId').extend({ register: z.string().max(60) }),
})

export const Yearbook = z.object({
  id: Id,
  organisationId: Id,
  year: z.int(),
  form: z.enum(yearbookForms),
  state: z.enum(yearbookStates),
  /** Records processed so far, and in total. Both are 0 before the job starts. */
  done: z.int(),
  total: z.int(),
  /** Size and hash of the finished file. */
  bytes: z.int().nullable(),
  sha256: z.string().nullable(),
  /** Why it failed. */
  failure: Sentence.nullable(),
  askedAt: Moment,
  finishedAt: Moment.nullable(),
})

const yearbookPath = '/organisations/:organisationId/yearbooks/:yearbookId' as const
const yearbookParams = idParams('organisationId', 'yearbookId')

export const putYearbook = operation({
  id: 'papers.putYearbook',
  method: 'PUT',
  path: yearbookPath,
  summary: { zh: '生成年度档案（PDF 合订本或 ZIP 全套）', en: "Generate a year's archive as one PDF or a complete ZIP" },
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: yearbookParams,
  body: z.strictObject({ year: z.int().min(1990).max(2199), form: z.enum(yearbookForms) }),
  returns: Yearbook,
  fails: ['ID_TAKEN'],
})

/** Newest first. Shared by all officers who manage the organisation's records. */
export const listYearbooks = operation({
  id: 'papers.listYearbooks',
  method: 'GET',
  path: '/organisations/:organisationId/yearbooks',
  summary: { zh: '查询年度档案列表', en: 'List the requested yearly archives' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(Yearbook) }),
})

/** Returns the file. Supports `Range`. */
export const getYearbookFile = operation({
  id: 'papers.getYearbookFile',
  method: 'GET',
  path: `${yearbookPath}/content`,
  summary: { zh: '下载年度档案', en: 'Download a yearly archive' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: yearbookParams,
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'NOT_READY'],
})

/** Also cancels an unfinished archive. */
export const dropYearbook = operation({
  id: 'papers.dropYearbook',
  method: 'DELETE',
  path: yearbookPath,
  summary: { zh: '取消生成或移除年度档案', en: 'Cancel or remove a yearly archive' },
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: yearbookParams,
  returns: Done,
})

export const Feed = z.object({
  id: Id,
  /** The organisation whose calendar this is; null for the caller's personal calendar. */
  organisationId: Id.nullable(),
  organisationName: z.string(),
  label: z.string(),
  createdAt: Moment,
  /** The day on which a calendar client last fetched the feed. */
  readOn: Day.nullable(),
})

/** The secret part of the URL. The device generates it, so the server never has to return it later and stores only its hash. */
const Token = z.string().regex(/^[A-Za-z0-9_-]{43}$/, '需要 32 个随机字节的 base64url / 32 random bytes as base64url')

export const putFeed = operation({
  id: 'papers.putFeed',
  method: 'PUT',
  path: '/me/feeds/:feedId',
  summary: { zh: '新建日历订阅（私有地址，可停用）', en: 'Create a calendar feed with a private, revocable URL' },
  access: { self: true, fresh: true },
  params: idParams('feedId'),
  body: z.strictObject({
    token: Token,
    organisationId: Id.nullable().default(null),
    /** A name by which the user recognises the feed, such as “我的手机”. */
    label: line(40),
  }),
  /** The full URL is returned only here and cannot be retrieved later. */
  returns: Feed.extend({ url: z.string() }),
  fails: ['NOT_FOUND', 'NOT_ALLOWED', 'ID_TAKEN', 'TOO_MANY_FEEDS'],
})

export const listFeeds = operation({
  id: 'papers.listFeeds',
  method: 'GET',
  path: '/me/feeds',
  summary: { zh: '查询本人的日历订阅', en: 'List my calendar feeds' },
  access: { self: true },
  returns: z.object({ items: z.array(Feed) }),
})

export const revokeFeed = operation({
  id: 'papers.revokeFeed',
  method: 'DELETE',
  path: '/me/feeds/:feedId',
  summary: { zh: '停用日历订阅', en: 'Revoke a calendar feed' },
  access: { self: true },
  params: idParams('feedId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})

/** Returns iCalendar (RFC 5545) with title, time and place, and no personal data. The URL alone grants access until it is revoked. */
export const readFeed = operation({
  id: 'papers.readFeed',
  method: 'GET',
  path: '/feeds/:token.ics',
  root: true,
  summary: { zh: '读取日历订阅（iCalendar）', en: 'Read a calendar feed (iCalendar)' },
  access: { public: true },
  params: z.strictObject({ token: Token }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'BUSY'],
})

export const apiTag = { name: 'papers', description: '文书、台账、年度档案、日历 / Documents, ledgers, annual archives and calendars' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'papers.getRegisterBook': { zh: '导出基础台账', en: 'Export a register' },
  'papers.bindYearbook': { zh: '生成年度档案', en: 'Generate an annual archive' },
  'papers.putYearbooksExport': { zh: '导出各支部年度档案', en: 'Export the branch yearbooks' },
  'papers.getDutyLedger': { zh: '导出应办事项台账', en: 'Export the task ledger' },
  'papers.getFloatingList': { zh: '导出流动党员名册', en: 'Export the list of floating members' },
  'papers.getGatheringLedger': { zh: '导出会议活动台账', en: 'Export the meeting ledger' },
  'papers.getLetter': { zh: '开具党员证明信', en: 'Issue a membership letter' },
  'papers.getPaper': { zh: '查看会议文书', en: 'View a meeting document' },
}
