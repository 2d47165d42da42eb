/** The big-data centre (大数据中心): the metric library, questions, saved analyses and the data catalogue. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Done, Id, idParams, line, Moment, Sentence, Version } from '../schemas.ts'
import { vocabulary } from '../vocabulary.ts'
import { Answer, DimensionValue, Key, MetricInfo, Question, unitDimensions } from './question.ts'

const own = ['own'] as const
/** The access rule of every post that reads figures. */
export const analystAccess = {
  may: 'read:governance',
  within: 'post',
  expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, RECORDER: own, AGENCY_HEAD: own },
} as const

/** The facts of a subject are being built. This happens on its first use and after a restore; ask again in a few seconds. */
export const notReadyCode = 'ANALYTICS_NOT_READY'
export const questionErrors = [notReadyCode, 'TOO_MANY_CELLS', 'QUERY_TOO_SLOW', 'KIND_NOT_APPLICABLE'] as const

export const SubjectInfo = z.object({
  key: z.string(),
  label: Sentence,
  isStock: z.boolean(),
  /** It can be grouped by `branch`. */
  hasBranches: z.boolean().optional(),
  /** It has no tile in the overview. */
  isSecondary: z.boolean().optional(),
  /** The source tables, as the data catalogue names them. */
  sources: z.array(z.object({ table: z.string(), label: Sentence })),
  /** The caller may list the records, and so sees small figures too. */
  mayReadRecords: z.boolean(),
  /** Null until the subject is first used. */
  asOf: Moment.nullable(),
  dimensions: z.array(z.object({ key: z.string(), label: Sentence, values: z.array(DimensionValue) })),
  metrics: z.array(MetricInfo).min(1),
  dashboard: z.object({
    metrics: z.array(z.string()),
    charts: z.array(z.object({ title: Sentence, dimensions: z.array(z.string()), metrics: z.array(z.string()) })),
  }),
})
export type SubjectInfo = z.output<typeof SubjectInfo>

export const Model = z.object({ subjects: z.array(SubjectInfo), levels: z.array(z.enum(unitDimensions)) })
export type Model = z.output<typeof Model>

export const getModel = operation({
  id: 'analytics.getModel',
  method: 'GET',
  path: '/analytics/model',
  summary: { zh: '查询指标库：主题、指标和维度', en: 'List the subjects, metrics and dimensions' },
  access: analystAccess,
  returns: Model,
})

export const answerQuestion = operation({
  id: 'analytics.answerQuestion',
  method: 'POST',
  onlyReads: true,
  path: '/analytics/answers',
  slow: true,
  summary: { zh: '按指标、维度和条件查询数据', en: 'Answer a question in the caller’s scope' },
  access: analystAccess,
  /** `isPublic` hides small figures whatever the caller may read, for a screen that others see. */
  body: z.strictObject({ question: Question, isPublic: z.boolean().default(false) }),
  returns: Answer,
  fails: questionErrors,
})

export const exportAnswer = operation({
  id: 'analytics.exportAnswer',
  method: 'POST',
  path: '/analytics/workbooks',
  summary: { zh: '导出分析结果（Excel）', en: 'Export an answer to Excel' },
  access: analystAccess,
  body: z.strictObject({ question: Question, title: line(60).optional() }),
  returns: z.unknown(),
  fails: questionErrors,
})

export const Interpretation = z.object({
  /** Null if no metric was recognised, or if any word is unknown or does not fit the others. */
  question: Question.nullable(),
  /** The other figures that the text asks for, where one table cannot hold them all. */
  moreQuestions: z.array(Question).optional(),
  /** Without a question: similar texts that can be answered. */
  choices: z.array(z.object({ label: z.string(), q: z.string() })).optional(),
  understood: z.array(z.object({ text: z.string(), meaning: Sentence })),
  /** The parts of the text that are unknown or do not fit the others. */
  ignored: z.array(z.string()),
})
export type Interpretation = z.output<typeof Interpretation>

export const interpretText = operation({
  id: 'analytics.interpretText',
  method: 'POST',
  onlyReads: true,
  path: '/analytics/interpretations',
  summary: { zh: '把一句话识别为查询条件', en: 'Turn a sentence into a question, by matching known names' },
  access: analystAccess,
  body: z.strictObject({ text: line(200) }),
  returns: Interpretation,
})

export const locateRecords = operation({
  id: 'analytics.locateRecords',
  method: 'POST',
  onlyReads: true,
  path: '/analytics/record-links',
  summary: { zh: '查询某项数据对应的明细列表', en: 'Get the list page with the records behind a figure' },
  access: analystAccess,
  /** The question's first metric is used. */
  body: z.strictObject({ question: Question }),
  /** `href` is a console path, or null if the caller may not read the records. `ignored` names the conditions that the list cannot apply. */
  returns: z.object({
    href: z.string().nullable(),
    ignored: z.array(Sentence),
    /** The conditions exclude each other, so there are no records and no `href`. */
    isEmpty: z.literal(true).optional(),
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

/** Each includes the audiences before it. */
export const analysisAudiences = vocabulary({
  PRIVATE: { zh: '仅自己', en: 'Only me' },
  SUBORDINATES: { zh: '本单位及下级单位', en: 'This unit and those below' },
  API: { zh: '本单位、下级单位及持密钥的系统', en: 'Also systems with an API key' },
  PUBLIC: { zh: '向社会开放', en: 'The public (open data)' },
})
export const pinTargets = vocabulary({
  DASHBOARD: { zh: '我的看板', en: 'My dashboard' },
  SCREEN: { zh: '本单位大屏', en: 'Big screen' },
})

export const Analysis = z.object({
  id: Id,
  title: z.string(),
  question: Question,
  audience: z.enum(analysisAudiences),
  unitName: z.string(),
  authorName: z.string(),
  /** Where the caller has pinned it. */
  pins: z.array(z.enum(pinTargets)),
  canEdit: z.boolean(),
  savedAt: Moment,
  version: Version,
})
export type Analysis = z.output<typeof Analysis>

export const listAnalyses = operation({
  id: 'analytics.listAnalyses',
  method: 'GET',
  path: '/analytics/analyses',
  summary: { zh: '查询本人保存的和共享给本单位的分析', en: 'List the caller’s saved analyses and those shared with their unit' },
  access: analystAccess,
  query: z.strictObject({ pinnedTo: z.enum(pinTargets).optional() }),
  returns: z.object({ items: z.array(Analysis) }),
})

const analysisPath = '/analytics/analyses/:analysisId'

export const putAnalysis = operation({
  id: 'analytics.putAnalysis',
  method: 'PUT',
  path: analysisPath,
  summary: { zh: '保存分析', en: 'Save an analysis' },
  access: analystAccess,
  params: idParams('analysisId'),
  /** The audiences `API` and `PUBLIC` need the permission `share:data`. */
  body: z.strictObject({
    title: line(60),
    question: Question,
    audience: z.enum(analysisAudiences).default('PRIVATE'),
    version: Version.optional(),
  }),
  returns: Analysis,
  fails: ['NOT_FOUND', 'ID_TAKEN', 'STALE_VERSION', 'QUOTA_FULL', 'KIND_NOT_APPLICABLE'],
})

export const deleteAnalysis = operation({
  id: 'analytics.deleteAnalysis',
  method: 'DELETE',
  path: analysisPath,
  summary: { zh: '删除分析', en: 'Delete an analysis' },
  access: analystAccess,
  params: idParams('analysisId'),
  returns: Done,
})

export const pinAnalysis = operation({
  id: 'analytics.pinAnalysis',
  method: 'PUT',
  path: `${analysisPath}/pins`,
  summary: { zh: '把分析固定到看板或大屏，或取消固定', en: 'Pin an analysis to the dashboard or the big screen, or unpin it' },
  access: analystAccess,
  params: idParams('analysisId'),
  body: z.strictObject({ target: z.enum(pinTargets), isPinned: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND', 'QUOTA_FULL', 'WRONG_STATE'],
})

export const sensitivities = vocabulary({
  SENSITIVE: { zh: '敏感（含加密字段）', en: 'Sensitive (has encrypted fields)' },
  PERSONAL: { zh: '涉及个人信息', en: 'Personal data' },
  INTERNAL: { zh: '一般工作数据', en: 'Working data' },
})

export const CatalogueTable = z.object({
  table: z.string(),
  label: Sentence,
  /** The kind of office that is responsible for the content. */
  owner: Sentence,
  sensitivity: z.enum(sensitivities),
  /** The comment in the database schema, in English. */
  description: z.string(),
  subjects: z.array(z.object({ key: Key, label: Sentence })),
  columns: z.array(
    z.object({ name: z.string(), type: z.string(), isRequired: z.boolean(), isEncrypted: z.boolean(), description: z.string() }),
  ),
})
export type CatalogueTable = z.output<typeof CatalogueTable>

export const listCatalogue = operation({
  id: 'analytics.listCatalogue',
  method: 'GET',
  path: '/analytics/catalogue',
  summary: { zh: '查询数据目录', en: 'List the tables of the database, with owner and sensitivity' },
  access: analystAccess,
  returns: z.object({ items: z.array(CatalogueTable) }),
})

export const apiTag = { name: 'analytics', description: '大数据中心：指标、自助分析、数据共享 / Metrics, free analysis and data sharing' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'analytics.analysis.saved': { zh: '保存分析', en: 'Save analysis' },
  'analytics.analysis.published': { zh: '对外共享或开放数据', en: 'Publish data' },
  'analytics.analysis.deleted': { zh: '删除分析', en: 'Delete analysis' },
  'analytics.answerQuestion': { zh: '查询金额汇总', en: 'Query totals of money' },
  'analytics.exportAnswer': { zh: '导出分析结果', en: 'Export analysis' },
}
