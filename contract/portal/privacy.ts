/** A person's rights over their data 个人信息权利: copy, correction, erasure, withdrawal of consent and account closure. Source: PIPL-RIGHTS. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Id, idParams, line, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'

export const privacyRequestKinds = vocabulary({
  CORRECT: { zh: '更正信息', en: 'Correct data' },
  ERASE: { zh: '删除信息', en: 'Erase data' },
  WITHDRAW_CONSENT: { zh: '撤回同意', en: 'Withdraw consent' },
  CLOSE_ACCOUNT: { zh: '注销账号', en: 'Close account' },
})

export const privacyRequestStates = vocabulary({
  OPEN: { zh: '待处理', en: 'Pending' },
  DONE: { zh: '已办结', en: 'Completed' },
  REFUSED: { zh: '已驳回', en: 'Rejected' },
  CANCELLED: { zh: '已撤销', en: 'Cancelled' },
})

/** The data that can be erased while the account stays open. */
export const erasableCategories = vocabulary({
  CASES: { zh: '办件及材料', en: 'Applications and attachments' },
  FORMS: { zh: '表单填写记录', en: 'Form replies' },
  QUESTIONS: { zh: '提问记录', en: 'Questions' },
  READING: { zh: '收藏和自学进度', en: 'Favourites and study progress' },
  MESSAGES: { zh: '通知消息', en: 'Notifications' },
})
export type ErasableCategory = (typeof erasableCategories)[number]

const ErasureOutcome = z.object({
  /** `count` is the number of records. */
  erased: z.array(z.object({ what: Sentence, count: z.int() })),
  kept: z.array(z.object({ what: Sentence, why: Sentence })),
})
export type ErasureOutcome = z.output<typeof ErasureOutcome>

const PrivacyRequest = z.object({
  id: Id,
  kind: z.enum(privacyRequestKinds),
  state: z.enum(privacyRequestStates),
  applicantName: z.string(),
  /** Empty once the account is closed. */
  details: z.string(),
  category: z.enum(erasableCategories).nullable(),
  /** The organisation that must answer. */
  officeName: z.string(),
  createdAt: Moment,
  dueOn: Day,
  isOverdue: z.boolean(),
  closedAt: Moment.nullable(),
  handlerName: z.string().nullable(),
  reply: z.string().nullable(),
  /** For an erasure or closure: the result, or while the request is open, the result expected when it was made. Handlers get no case numbers. */
  outcome: ErasureOutcome.nullable(),
})
export type PrivacyRequest = z.output<typeof PrivacyRequest>

const params = idParams('requestId')

export const exportMyData = operation({
  id: 'privacy.exportMyData',
  method: 'GET',
  path: '/me/personal-data',
  summary: { zh: '下载本人的个人信息（Excel）', en: 'Download my personal data (Excel)' },
  access: { self: true, fresh: true },
  returns: z.unknown(),
})

export const listMyFiles = operation({
  id: 'privacy.listMyFiles',
  method: 'GET',
  path: '/me/personal-files',
  summary: { zh: '查询本人上传的文件（不含工作文件）', en: 'List the files that I uploaded, except as staff' },
  access: { self: true, fresh: true },
  query: PageQuery,
  /** Newest first. `files.getFile` returns the content of each, at most 20 MB as uploaded. */
  returns: page(z.object({ id: Id, name: z.string(), mediaType: z.string(), bytes: z.int(), createdAt: Moment })),
})

export const listMyPrivacyRequests = operation({
  id: 'privacy.listMyPrivacyRequests',
  method: 'GET',
  path: '/me/privacy-requests',
  summary: { zh: '查询本人的个人信息申请', en: 'List my privacy requests' },
  access: { self: true },
  query: PageQuery,
  returns: page(PrivacyRequest),
})

export const putPrivacyRequest = operation({
  id: 'privacy.putPrivacyRequest',
  method: 'PUT',
  path: '/me/privacy-requests/:requestId',
  summary: { zh: '申请更正、删除、撤回同意或注销账号', en: 'Request a correction, erasure, withdrawal of consent or account closure' },
  access: { self: true, fresh: true },
  params,
  body: z.strictObject({
    kind: z.enum(privacyRequestKinds),
    /** Required for CORRECT and WITHDRAW_CONSENT. */
    details: text(1000).default(''),
    /** Only for ERASE. Default: all categories. */
    category: z.enum(erasableCategories).optional(),
  }),
  returns: PrivacyRequest,
  fails: ['ID_TAKEN', 'WRONG_STATE'],
})

export const cancelPrivacyRequest = operation({
  id: 'privacy.cancelPrivacyRequest',
  method: 'DELETE',
  path: '/me/privacy-requests/:requestId',
  summary: { zh: '撤销本人待处理的个人信息申请', en: 'Cancel my pending privacy request' },
  access: { self: true },
  params,
  returns: PrivacyRequest,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

const handlers = {
  may: 'handle:privacy',
  within: 'post',
  expect: { ORG_DEPARTMENT: ['own'], COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own'], SECURITY_ADMIN: ['own'] },
} as const

export const listPrivacyRequests = listOperation({
  id: 'privacy.listPrivacyRequests',
  method: 'GET',
  path: '/privacy-requests',
  summary: { zh: '查询本单位受理的个人信息申请', en: 'List the privacy requests that my organisation handles' },
  access: handlers,
  query: PageQuery,
  sorts: ['applicantName', 'dueOn'],
  /** Open requests come first, by deadline. Only they have the applicant's `phone`. */
  returns: page(
    PrivacyRequest.extend({
      phone: z.string().nullable(),
      /** The handler types any `correctedName`. A member's comes from the roster, and a closed account has none. */
      takesName: z.boolean(),
    }),
  ),
})

export const answerPrivacyRequest = operation({
  id: 'privacy.answerPrivacyRequest',
  method: 'PUT',
  path: '/privacy-requests/:requestId/answer',
  summary: { zh: '答复个人信息申请，并执行删除或注销', en: 'Answer a privacy request, and carry out its erasure or closure' },
  access: { ...handlers, fresh: true },
  params,
  body: z.strictObject({
    state: z.enum(['DONE', 'REFUSED'], '请选择处理结果 / choose DONE or REFUSED'),
    reply: line(1000),
    /** Only for a granted correction: the account's new name. For a member, it must be the name in the roster, which is the default. */
    correctedName: line(60).optional(),
  }),
  returns: PrivacyRequest,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {
  'privacy.request.submitted': { zh: '提交个人信息申请', en: 'Submit a privacy request' },
  'privacy.request.cancelled': { zh: '撤销个人信息申请', en: 'Cancel a privacy request' },
  'privacy.request.answered': { zh: '答复个人信息申请', en: 'Answer a privacy request' },
  'privacy.name.corrected': { zh: '更正账号姓名', en: 'Correct an account’s name' },
  'privacy.data.erased': { zh: '删除个人信息', en: 'Erase personal data' },
  'privacy.account.closed': { zh: '注销账号', en: 'Close an account' },
}

export const apiTag = { name: 'privacy', description: '个人信息权利 / Privacy requests' }
