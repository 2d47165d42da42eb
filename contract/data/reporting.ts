/** Reports that fill themselves (智能报表): the monthly briefing, an office's own Excel forms, and requests for the columns that remain. */
import { z } from 'zod'
import { acting } from '../core/cases.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, line, Moment, Month, optionalVersion, Sentence, text, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { analystAccess as access, questionErrors } from './analytics.ts'
import { Filter, Key, MonthRange, questionLimits, unitDimensions } from './question.ts'

export const formLimits = {
  bytes: 1024 * 1024,
  unpackedBytes: 10 * 1024 * 1024,
  columns: 60,
  rows: 2000,
  perUnit: 100,
  previewedRows: 200,
} as const

export const getBriefing = operation({
  id: 'reporting.getBriefing',
  method: 'GET',
  path: '/reporting/briefings/:month',
  summary: { zh: '下载月度数据简报（Word）', en: 'Download the monthly briefing as .docx' },
  access,
  params: z.strictObject({ month: Month }),
  /** Extends the briefing to the months from this one to `month`. */
  query: z.strictObject({ fromMonth: Month.optional() }),
  returns: z.unknown(),
  fails: questionErrors,
})

const yearMessage = '年份应在 2000 到 2199 之间 / between 2000 and 2199'

export const getWorkSummary = operation({
  id: 'reporting.getWorkSummary',
  method: 'GET',
  path: '/reporting/work-summaries/:year',
  summary: { zh: '下载本单位年度工作总结草稿（Word）', en: 'Download a draft of the organisation’s annual work summary as .docx' },
  /** The draft counts the grades of the democratic review. */
  access: { may: 'read:review', within: 'post', expect: { COMMITTEE_ADMIN: ['own'], BRANCH_SECRETARY: ['own'], RECORDER: ['own'] } },
  params: z.strictObject({ year: z.coerce.number().int().min(2000, yearMessage).max(2199, yearMessage) }),
  returns: z.unknown(),
  fails: [...questionErrors, 'TOO_MANY_RECORDS'],
})

export const columnKinds = vocabulary({
  UNIT: { zh: '单位名称', en: 'Unit name' },
  SERIAL: { zh: '序号', en: 'Serial number' },
  METRIC: { zh: '平台指标（自动填写）', en: 'Metric (filled automatically)' },
  ASKED: { zh: '下级填报（数字）', en: 'Number asked from the units' },
  KEPT: { zh: '保持原样（含公式）', en: 'Left as it is (formulas too)' },
})

/** These refer to the last month of the report's period. */
export const columnPeriods = vocabulary({
  SELECTED: { zh: '所选月份', en: 'The chosen months' },
  THIS_MONTH: { zh: '本月', en: 'This month' },
  LAST_MONTH: { zh: '上月', en: 'Last month' },
  THIS_QUARTER: { zh: '本季度', en: 'This quarter' },
  LAST_QUARTER: { zh: '上季度', en: 'Last quarter' },
  THIS_YEAR: { zh: '本年累计', en: 'Year to date' },
  LAST_YEAR: { zh: '上年全年（上年末）', en: 'Last year (or its end)' },
  ALL_TIME: { zh: '历年累计（近10年）', en: 'Last 10 years' },
})
export type ColumnPeriod = (typeof columnPeriods)[number]

export const columnFigures = vocabulary({
  VALUE: { zh: '本期数', en: 'Value' },
  YEAR_EARLIER: { zh: '上年同期', en: 'A year earlier' },
  YEAR_CHANGE: { zh: '同比增幅', en: 'Growth on a year earlier' },
  YEAR_DIFFERENCE: { zh: '同比增减数', en: 'Difference from a year earlier' },
  PREVIOUS_CHANGE: { zh: '环比增幅', en: 'Growth on the previous period' },
  PREVIOUS_DIFFERENCE: { zh: '环比增减数', en: 'Difference from the previous period' },
})
export type ColumnFigure = (typeof columnFigures)[number]

export const columnScales = vocabulary({
  ONE: { zh: '不换算', en: 'Not scaled' },
  THOUSAND: { zh: '千', en: 'Thousands' },
  TEN_THOUSAND: { zh: '万', en: 'Ten thousands' },
  MILLION: { zh: '百万', en: 'Millions' },
  HUNDRED_MILLION: { zh: '亿', en: 'Hundred millions' },
})

/** An omitted option keeps its stored value. Without `period`, `figure` or `scale`, the form's own words decide; null returns to them. */
export const FormColumn = z.strictObject({
  heading: text(200),
  kind: z.enum(columnKinds),
  /** Required for the kind `METRIC`. */
  binding: z.strictObject({ subject: Key, metric: Key, filters: z.array(Filter).max(questionLimits.filters) }).nullable(),
  period: z.enum(columnPeriods).nullish(),
  figure: z.enum(columnFigures).nullish(),
  scale: z.enum(columnScales).nullish(),
  /** Only its empty cells are filled. */
  keepsEntries: z.boolean().optional(),
  /** The user has checked a doubtful reading. */
  isConfirmed: z.boolean().optional(),
})
export type FormColumn = z.output<typeof FormColumn>

/** The user's choice for a row of the sheet: a key from the preview's `units`, or null to leave the row alone. */
const RowUnit = z.strictObject({ line: z.int().min(1).max(formLimits.rows), unit: line(40).nullable() })
export type RowUnit = z.output<typeof RowUnit>

export const ReportForm = z.object({
  id: Id,
  title: z.string(),
  fileName: z.string(),
  /** The units that get a row. */
  level: z.enum(unitDimensions),
  /** In the order of the sheet, from column A. */
  columns: z.array(FormColumn),
  savedAt: Moment,
  version: Version,
})
export type ReportForm = z.output<typeof ReportForm>

const formPath = '/reporting/forms/:formId'
const formParams = idParams('formId')

export const listForms = operation({
  id: 'reporting.listForms',
  method: 'GET',
  path: '/reporting/forms',
  summary: { zh: '查询本单位的报表模板', en: 'List the unit’s report forms' },
  access,
  returns: z.object({ items: z.array(ReportForm) }),
})

export const uploadForm = operation({
  id: 'reporting.uploadForm',
  method: 'PUT',
  path: `${formPath}/file`,
  slow: true,
  summary: {
    zh: '上传报表模板（.xlsx、.xls 或 CSV），自动匹配指标',
    en: 'Upload a form (.xlsx, .xls or CSV) and match its headings to metrics',
  },
  access,
  params: formParams,
  query: z.strictObject({ name: line(200) }),
  bodyType: 'bytes',
  bodyLimit: formLimits.bytes,
  returns: ReportForm,
  fails: ['TOO_LARGE', 'ID_TAKEN', 'QUOTA_FULL'],
})

export const putForm = operation({
  id: 'reporting.putForm',
  method: 'PUT',
  path: formPath,
  summary: { zh: '设置报表各列对应的指标', en: 'Bind the columns of a form' },
  access,
  params: formParams,
  body: z.strictObject({
    title: line(60),
    level: z.enum(unitDimensions),
    columns: z.array(FormColumn).max(formLimits.columns),
    rowUnits: z.array(RowUnit).max(formLimits.rows).optional(),
    version: Version,
  }),
  returns: ReportForm,
  fails: ['NOT_FOUND', 'STALE_VERSION', 'KIND_NOT_APPLICABLE'],
})

export const deleteForm = operation({
  id: 'reporting.deleteForm',
  method: 'DELETE',
  path: formPath,
  summary: { zh: '删除报表模板', en: 'Delete a report form' },
  access,
  params: formParams,
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const fillForm = operation({
  id: 'reporting.fillForm',
  method: 'POST',
  path: `${formPath}/workbooks`,
  summary: { zh: '生成已填好的报表（Excel）', en: 'Fill a form for every unit' },
  access,
  params: formParams,
  /** With a request, its period, columns and replies are used. */
  body: z.union([z.strictObject({ period: MonthRange }), z.strictObject({ requestId: Id })]),
  returns: z.unknown(),
  fails: ['NOT_FOUND', ...questionErrors],
})

/** Something that is doubtful or stays empty. `column` counts from 0, and `sheet` names a sheet that can become a form of its own. */
const FormNotice = z.object({ message: Sentence, column: z.int().optional(), line: z.int().optional(), sheet: z.string().optional() })
export type FormNotice = z.output<typeof FormNotice>

const FormPreview = z.object({
  notices: z.array(FormNotice),
  /** For each column, the metric, period and unit that fill it. */
  readings: z.array(Sentence.nullable()),
  /** `isNamed`: the form lists this row itself, so its unit can be chosen. */
  rows: z.array(z.object({ line: z.int(), isNamed: z.boolean(), unit: z.string().nullable(), cells: z.array(z.string()) })),
  /** The added rows that only the file has. */
  omittedRows: z.int(),
  units: z.array(z.object({ key: z.string(), name: z.string() })),
  rowUnits: z.array(RowUnit),
})
export type FormPreview = z.output<typeof FormPreview>

export const previewForm = operation({
  id: 'reporting.previewForm',
  method: 'POST',
  onlyReads: true,
  path: `${formPath}/previews`,
  summary: { zh: '预览填表结果和待核对事项', en: 'Preview a filled form, with everything that is doubtful or empty' },
  access,
  params: formParams,
  body: z.strictObject({ period: MonthRange }),
  returns: FormPreview,
  fails: ['NOT_FOUND', ...questionErrors],
})

export const copyFormSheet = operation({
  id: 'reporting.copyFormSheet',
  method: 'PUT',
  path: `${formPath}/source`,
  summary: { zh: '把表样的其他工作表另存为报表模板', en: 'Create a form from another sheet of an uploaded form' },
  access,
  params: formParams,
  body: z.strictObject({ sourceId: Id, sheet: line(100) }),
  returns: ReportForm,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'QUOTA_FULL'],
})

/** A number with at most two decimals. */
const Amount = z.number().min(0).max(1e12).multipleOf(0.01, '最多两位小数 / at most two decimals')

export const FigureRequest = z.object({
  /** Also the id of its `info-request` case, which is approved and stopped like any other. */
  id: Id,
  formId: Id,
  title: z.string(),
  requesterName: z.string(),
  period: MonthRange,
  dueOn: Day,
  state: Sentence,
  /** It was approved and has not ended. */
  acceptsReplies: z.boolean(),
  /** The headings that the units fill in, and those that the platform fills. */
  asked: z.array(z.string()),
  computed: z.array(z.string()),
})
export type FigureRequest = z.output<typeof FigureRequest>

const requestPath = '/reporting/requests/:requestId'
const requestParams = idParams('requestId')

export const listRequests = operation({
  id: 'reporting.listRequests',
  method: 'GET',
  path: '/reporting/requests',
  summary: { zh: '查询本单位下发的填报任务', en: 'List the unit’s requests for figures' },
  access,
  returns: z.object({ items: z.array(FigureRequest) }),
})

export const putRequest = operation({
  id: 'reporting.putRequest',
  method: 'PUT',
  path: requestPath,
  summary: { zh: '就平台没有的数据向下级发起填报', en: 'Ask the units for the columns that the platform cannot compute' },
  access,
  params: requestParams,
  body: z.strictObject({ formId: Id, period: MonthRange, dueOn: Day, purpose: line(500), minutes: z.int().min(1).max(10_000) }),
  returns: FigureRequest,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'WRONG_STATE'],
})

export const getReplies = operation({
  id: 'reporting.getReplies',
  method: 'GET',
  path: `${requestPath}/replies`,
  summary: { zh: '查询填报进度和汇总结果', en: 'Get the replies to a request, with their totals' },
  access,
  params: requestParams,
  /** `values` follow `asked`, and are null for a unit that has not replied. `totals` is null without any reply, and a rate has none. */
  returns: z.object({
    request: FigureRequest,
    items: z.array(z.object({ id: Id, name: z.string(), values: z.array(z.number()).nullable() })),
    totals: z.array(z.number().nullable()).nullable(),
  }),
  fails: ['NOT_FOUND'],
})

const replyPath = '/organisations/:organisationId/figure-requests/:requestId'
const replyParams = idParams('organisationId', 'requestId')

export const getOwnReply = operation({
  id: 'reporting.getOwnReply',
  method: 'GET',
  path: replyPath,
  summary: { zh: '查询本单位的填报任务', en: 'Get a request to a unit, with its reply' },
  access: acting,
  params: replyParams,
  returns: z.object({ request: FigureRequest, values: z.array(z.number()).nullable(), version: Version }),
  fails: ['NOT_FOUND'],
})

export const putOwnReply = operation({
  id: 'reporting.putOwnReply',
  method: 'PUT',
  path: replyPath,
  summary: { zh: '填报或更正数据', en: 'Submit or correct the unit’s figures' },
  access: acting,
  params: replyParams,
  body: z.strictObject({ values: z.array(Amount).min(1).max(formLimits.columns), ...optionalVersion }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const apiTag = { name: 'reporting', description: '月度简报、智能报表 / Briefings and forms that fill themselves' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'reporting.getBriefing': { zh: '下载月度简报', en: 'Download briefing' },
  'reporting.getWorkSummary': { zh: '下载工作总结草稿', en: 'Download draft work summary' },
  'reporting.fillForm': { zh: '生成报表', en: 'Fill report form' },
  'reporting.form.saved': { zh: '保存报表模板', en: 'Save report form' },
  'reporting.form.deleted': { zh: '删除报表模板', en: 'Delete report form' },
}
