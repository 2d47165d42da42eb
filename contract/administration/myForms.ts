/** A respondent's side of the forms (自定义表单): the forms to fill in, and the replies to them. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, Moment, page, PageQuery, Sentence, text, Version } from '../schemas.ts'
import { Design } from './formDesign.ts'
import { Answers, ReplyRow } from './formSchemas.ts'

const FormVersion = z.int().min(1).max(1000)

const Reply = ReplyRow.extend({
  design: Design,
  answers: Answers,
  revision: Version,
  mayEdit: z.boolean(),
  mayWithdraw: z.boolean(),
  /**
   * The newer version in which the sender corrects it, with the known values of its new fields, and the fields whose meaning has changed.
   * Null if its approvals differ.
   */
  upgrade: z.object({ version: z.int(), design: Design, prefilled: Answers, changedKeys: z.array(z.string()) }).nullable(),
  /** Who returned, rejected or finally approved it. */
  decision: z.object({ by: z.string(), on: Day, opinion: z.string() }).nullable(),
  /** The approval is a `form-approval` case with the id of the reply. */
  approval: z
    .object({
      waitsFor: z.string().nullable(),
      history: z.array(z.object({ words: Sentence, by: z.string(), on: Day, opinion: z.string() })),
    })
    .nullable(),
})

const FillableForm = z.object({
  id: Id,
  version: z.int(),
  design: Design,
  ownerName: z.string(),
  /** The organisation for which the caller answers; null for a personal reply. */
  organisationId: Id.nullable(),
  organisationName: z.string().nullable(),
  isOpen: z.boolean(),
  closesOn: Day.nullable(),
  /** The current due date of a collection. */
  dueOn: Day.nullable(),
  prefilled: Answers,
  /** The sender's latest reply in this period, unless it was rejected or withdrawn. */
  replyId: Id.nullable(),
  /** Admits an anonymous reply. It is the same for every respondent. */
  ticket: z.string().nullable(),
})

export const listMyForms = operation({
  id: 'forms.listMyForms',
  method: 'GET',
  path: '/me/forms',
  summary: { zh: '查询本人各岗位可填写的表单（每岗位最近 100 个）', en: 'List the open forms of all my posts (the latest 100 for each)' },
  access: { self: true },
  returns: z.object({ items: z.array(FillableForm) }),
})

export const getMyForm = operation({
  id: 'forms.getMyForm',
  method: 'GET',
  path: '/me/forms/:formId',
  summary: { zh: '查询待填写的表单', en: 'Get a form to fill in' },
  access: { self: true },
  params: idParams('formId'),
  query: z.strictObject({ organisationId: Id.optional() }),
  returns: FillableForm,
  fails: ['NOT_FOUND'],
})

export const listMyReplies = operation({
  id: 'forms.listMyReplies',
  method: 'GET',
  path: '/me/form-replies',
  summary: { zh: '查询本人及本单位的填写记录', en: 'List my replies and those of my offices' },
  access: { self: true },
  query: PageQuery,
  returns: page(ReplyRow),
})

const replyPath = '/me/form-replies/:replyId'

export const putReply = operation({
  id: 'forms.putReply',
  method: 'PUT',
  path: replyPath,
  summary: { zh: '提交或修改填写内容', en: 'Submit or correct a reply' },
  access: { self: true },
  offline: true,
  params: idParams('replyId'),
  body: z.strictObject({
    formId: Id,
    version: FormVersion,
    organisationId: Id.nullable().default(null),
    answers: Answers,
    /** 0 for a new reply; for a correction, the revision that the sender saw. */
    revision: Version.default(0),
    /** When the sender submitted it. A reply written before the form closed is accepted for 14 days. */
    deviceAt: Moment.optional(),
  }),
  returns: Reply,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN', 'STALE_VERSION'],
})

export const getReply = operation({
  id: 'forms.getReply',
  method: 'GET',
  path: replyPath,
  summary: { zh: '查询填写详情（填写人、审批人或发布单位）', en: 'Get a reply as its sender, an approver or the publishing office' },
  access: { self: true },
  params: idParams('replyId'),
  returns: Reply,
  fails: ['NOT_FOUND'],
})

export const getReplyFile = operation({
  id: 'forms.getReplyFile',
  method: 'GET',
  path: `${replyPath}/files/:fileId`,
  summary: { zh: '下载填写记录的附件', en: 'Download an attachment of a reply' },
  access: { self: true },
  params: idParams('replyId', 'fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const withdrawReply = operation({
  id: 'forms.withdrawReply',
  method: 'PUT',
  path: `${replyPath}/withdrawal`,
  summary: { zh: '撤回填写记录', en: 'Withdraw a reply' },
  access: { self: true },
  params: idParams('replyId'),
  returns: Reply,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** It is not an offline command, because a command's receipt names its author. */
export const putAnonymousReply = operation({
  id: 'forms.putAnonymousReply',
  method: 'POST',
  path: '/forms/:formId/anonymous-replies',
  summary: { zh: '提交匿名问卷', en: 'Submit an anonymous reply' },
  access: { public: true },
  nameless: true,
  params: idParams('formId'),
  /** `replyId` makes a retry count once. It is in the body, so that no access log holds it. */
  body: z.strictObject({ replyId: Id, ticket: text(64), version: FormVersion, answers: Answers, deviceAt: Moment.optional() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'ID_TAKEN'],
})
