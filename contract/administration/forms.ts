/** An office's own forms (自定义表单): drafts, published versions, replies and totals. */
import { z } from 'zod'
import { acting, browsing } from '../core/cases.ts'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, Moment, page, PageQuery, Sentence, text, Version, optionalVersion, line } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { Collection, Design, designFieldTypes, formAudiences } from './formDesign.ts'
import { Answers, ReplyRow, replyStates } from './formSchemas.ts'

export { replyStates }
export * from './myForms.ts'

export const formStates = vocabulary({
  DRAFT: { zh: '草稿', en: 'Draft' },
  IN_REVIEW: { zh: '待审核', en: 'Awaiting approval' },
  OPEN: { zh: '收集中', en: 'Open' },
  CLOSED: { zh: '已停止', en: 'Closed' },
})

const FormRow = z.object({
  id: Id,
  title: z.string(),
  audience: z.enum(formAudiences),
  anonymous: z.boolean(),
  state: z.enum(formStates),
  /** The version that new replies use; null until one is released. */
  liveVersion: z.int().nullable(),
  closesOn: Day.nullable(),
  /** Counted replies: submitted, awaiting approval or approved. */
  replies: z.int(),
  updatedAt: Moment,
})

const OfficeForm = FormRow.extend({
  /** The draft. Respondents see it only after it is published. */
  design: Design,
  revision: Version,
  /** For `putFormStatus`. */
  statusVersion: Version,
  hasUnpublishedChanges: z.boolean(),
  mayReadReplies: z.boolean(),
  /** Oldest first. `request` is the burden approval of a collection, an `info-request` case. */
  versions: z.array(
    z.object({
      version: z.int(),
      design: Design,
      publishedAt: Moment,
      collection: Collection.nullable(),
      /** As given to `publishForm`. Null if the version is older than that question. */
      sameMeaning: z.array(z.string()).nullable(),
      request: z.object({ caseId: Id, state: z.string(), stateWords: Sentence }).nullable(),
    }),
  ),
})

const formPath = '/organisations/:organisationId/forms/:formId'
const formParams = idParams('organisationId', 'formId')
const existing = { ...acting, afterEnd: true } as const
const Search = text(60).optional()

export const listForms = listOperation({
  id: 'forms.listForms',
  method: 'GET',
  path: '/organisations/:organisationId/forms',
  summary: { zh: '查询本单位的表单', en: 'List an office’s forms' },
  access: existing,
  params: idParams('organisationId'),
  query: PageQuery.extend({ q: Search, state: z.enum(formStates).optional() }),
  sorts: ['title', 'closesOn', 'updatedAt'],
  returns: page(FormRow),
})

export const getForm = operation({
  id: 'forms.getForm',
  method: 'GET',
  path: formPath,
  summary: { zh: '查询表单草稿及版本', en: 'Get a form’s draft and versions' },
  access: existing,
  params: formParams,
  returns: OfficeForm,
  fails: ['NOT_FOUND'],
})

export const putForm = operation({
  id: 'forms.putForm',
  method: 'PUT',
  path: formPath,
  summary: { zh: '保存表单草稿', en: 'Save a form’s draft' },
  access: acting,
  params: formParams,
  body: z.strictObject({ design: Design, revision: Version.default(0) }),
  returns: OfficeForm,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION'],
})

export const deleteForm = operation({
  id: 'forms.deleteForm',
  method: 'DELETE',
  path: formPath,
  summary: { zh: '删除未发布的表单', en: 'Delete a form that was never released' },
  access: existing,
  params: formParams,
  returns: Done,
  fails: ['WRONG_STATE'],
})

/** Faults of the draft are reported under `body.design`. A collection is released only when its burden approval is given. */
export const publishForm = operation({
  id: 'forms.publishForm',
  method: 'POST',
  path: `${formPath}/versions`,
  summary: { zh: '发布表单新版本', en: 'Publish the draft as a new version' },
  access: acting,
  params: formParams,
  body: z.strictObject({
    revision: Version,
    closesOn: Day.nullable().optional(),
    collection: Collection.optional(),
    sameMeaning: z
      .array(line(130))
      .max(5000)
      .optional()
      .describe(
        'The reworded fields, columns and options whose meaning is unchanged, as keys joined by dots, such as `gifts.rice`. Earlier answers to any other reworded item are totalled apart.',
      ),
  }),
  returns: OfficeForm,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'WRONG_STATE'],
})

/** A collection can only be closed here. To reopen or extend it, publish it again. */
export const putFormStatus = operation({
  id: 'forms.putFormStatus',
  method: 'PUT',
  path: `${formPath}/status`,
  summary: { zh: '停止或恢复收集，设置截止日期', en: 'Close or reopen a form, or set its closing date' },
  access: acting,
  params: formParams,
  body: z.strictObject({ open: z.boolean(), closesOn: Day.nullable().optional(), ...optionalVersion }),
  returns: OfficeForm,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const getRequestedForm = operation({
  id: 'forms.getRequestedForm',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/requested-form',
  summary: { zh: '查询报表任务所附的表单', en: 'Get the form of a report request, if it has one' },
  access: browsing,
  params: idParams('organisationId', 'caseId'),
  returns: z.object({ form: z.object({ id: Id, version: z.int(), design: Design }).nullable() }),
  fails: ['NOT_FOUND'],
})

const PeriodQuery = z.strictObject({ period: Day.optional() })
const TotalsQuery = PeriodQuery.extend({ approvedOnly: z.enum(['true']).optional() })

export const listReplies = operation({
  id: 'forms.listReplies',
  method: 'GET',
  path: `${formPath}/replies`,
  summary: { zh: '查询表单的填写记录', en: 'List the replies to a form' },
  access: existing,
  params: formParams,
  query: PageQuery.extend({ ...PeriodQuery.shape, q: Search, state: z.enum(replyStates).optional() }),
  returns: page(
    ReplyRow.extend({
      answers: Answers,
      earlierMeaningKeys: z.array(z.string()).describe('The fields that had another meaning in this reply’s version than they have now.'),
    }),
  ),
  fails: ['NOT_FOUND'],
})

const ColumnTotal = z.object({
  key: z.string(),
  label: z.string(),
  /** Marks a field, column or option that only some versions have. */
  versionNote: Sentence.nullable(),
  type: z.enum(designFieldTypes),
  /** Replies, or rows of a table, that have a value. */
  answered: z.int(),
  numbers: z.object({ sum: z.number(), average: z.number(), min: z.number(), max: z.number() }).nullable(),
  options: z.array(z.object({ key: z.string(), label: z.string(), versionNote: Sentence.nullable(), count: z.int() })),
})

export const getTotals = operation({
  id: 'forms.getTotals',
  method: 'GET',
  path: `${formPath}/totals`,
  summary: { zh: '汇总各版本的填写结果', en: 'Add up the replies of all versions' },
  access: existing,
  params: formParams,
  query: TotalsQuery,
  returns: z.object({
    /** Replies that are submitted, awaiting approval or approved. Only these are added up. */
    counted: z.int(),
    states: z.array(z.object({ state: z.enum(replyStates), count: z.int() })),
    /** True while an anonymous survey has fewer than three replies. No answers are shown until then. */
    withheld: z.boolean(),
    /** The due dates of a periodic collection so far, newest first. */
    periods: z.array(Day),
    /** The live schedule's period; for a closed form, its last one. */
    currentPeriod: Day.nullable(),
    /** For a collection, in the given or else the current period. */
    units: z.object({ expected: z.int(), missing: z.int() }).nullable(),
    fields: z.array(ColumnTotal.extend({ columns: z.array(ColumnTotal) })),
  }),
  fails: ['NOT_FOUND'],
})

export const listMissingUnits = operation({
  id: 'forms.listMissingUnits',
  method: 'GET',
  path: `${formPath}/missing-units`,
  summary: { zh: '查询未报送单位', en: 'List the units that have not answered a collection' },
  access: existing,
  params: formParams,
  query: PageQuery.extend({ ...PeriodQuery.shape, q: Search }),
  returns: page(z.object({ id: Id, name: z.string(), hasAccount: z.boolean(), canSignIn: z.boolean(), remindedOn: Day.nullable() })),
  fails: ['NOT_FOUND'],
})

export const exportReplies = operation({
  id: 'forms.exportReplies',
  method: 'GET',
  path: `${formPath}/workbook`,
  summary: { zh: '导出汇总和明细（Excel）', en: 'Export totals and replies to Excel' },
  access: existing,
  params: formParams,
  query: TotalsQuery.extend({ only: z.enum(['totals']).optional() }),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'AGREEMENT_NEEDED'],
})

export const apiTag = { name: 'forms', description: '表单 / Forms' }

export const auditNames = {
  'forms.form.saved': { zh: '保存表单草稿', en: 'Save form draft' },
  'forms.form.deleted': { zh: '删除表单', en: 'Delete form' },
  'forms.form.published': { zh: '发布表单', en: 'Publish form' },
  'forms.form.closed': { zh: '停止表单收集', en: 'Close form' },
  'forms.form.reopened': { zh: '恢复表单收集或调整截止日期', en: 'Reopen form or change its closing date' },
  'forms.reply.submitted': { zh: '提交表单', en: 'Submit reply' },
  'forms.reply.withdrawn': { zh: '撤回填写记录', en: 'Withdraw reply' },
  'forms.reply.returned': { zh: '退回填写记录', en: 'Return reply' },
  'forms.remindMissingUnits': { zh: '提醒报送', en: 'Remind units to report' },
  'forms.getReply': { zh: '查看表单填写详情', en: 'View reply' },
  'forms.listReplies': { zh: '查看表单填写记录', en: 'List replies' },
  'forms.exportReplies': { zh: '导出表单数据', en: 'Export replies' },
}
