/**
 * Assessment results (考核结果): findings, result versions, rectification and closing. An appeal is a case: see
 * procedures/membership/assessmentAppeal.ts.
 */
import { z } from 'zod'
import { assessed, assessing, bands, IndicatorCode, indicatorKinds, Points, scoring } from './assessments.ts'
import { FactQuery, FactRows } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Sentence, text, Version, optionalVersion } from '../schemas.ts'

export const resultStates = vocabulary({
  UNSETTLED: { zh: '评分待确认', en: 'Scores not confirmed' },
  READY: { zh: '待反馈', en: 'Awaiting release' },
  TOLD: { zh: '已反馈（申诉期内）', en: 'Released (open to appeal)' },
  APPEALED: { zh: '申诉复核中', en: 'Appeal under review' },
  REOPENED: { zh: '重新评分中', en: 'Being rescored' },
  CHANGED: { zh: '待重新反馈', en: 'Awaiting re-release' },
  FINAL: { zh: '已确定', en: 'Final' },
})

export const appealStates = vocabulary({
  ASKED: { zh: '待复核', en: 'Awaiting review' },
  UPHELD: { zh: '申诉成立', en: 'Upheld' },
  REJECTED: { zh: '维持原结果', en: 'Result unchanged' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const mendingStates = vocabulary({
  OPEN: { zh: '整改中', en: 'In progress' },
  DONE: { zh: '待核实', en: 'Awaiting verification' },
  VERIFIED: { zh: '已完成整改', en: 'Rectified' },
  DROPPED: { zh: '无需整改', en: 'No longer required' },
})

/** One line of feedback, from `explain` in rules/appraisal/feedback.ts. Contains no individual expert's mark. */
const FeedbackLine = z.object({
  code: z.string(),
  heading: z.string().nullable(),
  name: z.string(),
  kind: z.enum(indicatorKinds),
  weight: z.int(),
  points: z.int().nullable(),
  sentence: Sentence,
  reached: z.string().nullable(),
  next: z.string().nullable(),
  reason: z.string().nullable(),
  byAppeal: z.boolean(),
  fromRecords: z.boolean(),
  isShort: z.boolean(),
  toMend: z.boolean(),
})

export const Feedback = z.object({
  /** Version number, starting at 1. */
  number: z.int(),
  lines: z.array(FeedbackLine),
  total: z.int(),
  band: z.enum(bands),
  sentence: Sentence,
  strengths: z.string(),
  help: z.string(),
  /** Why there is a new version, and what differs from the one before. */
  causes: z.array(Sentence),
  changes: z.array(Sentence),
})

/** A rectification item (整改事项). */
export const Mending = z.object({
  code: z.string(),
  name: z.string(),
  /** The problem that the assessment found. */
  problem: Sentence,
  state: z.enum(mendingStates),
  /** Current status, from today's records or from the unit's report. */
  stands: Sentence.nullable(),
  /** Null if progress is read from the records, so that the unit need not report. */
  caseId: Id.nullable(),
})

export const Result = z.object({
  state: z.enum(resultStates),
  /** Newest first. */
  versions: z.array(Feedback.extend({ toldOn: Day, byName: z.string() })),
  /** The values from the records when the session began. */
  measured: z.record(z.string(), z.number().nullable()),
  /** The last day for an appeal; null when none can be made. */
  appealUntil: Day.nullable(),
  appeals: z.array(
    z.object({
      caseId: Id,
      /** The result version under appeal. */
      number: z.int(),
      code: z.string(),
      grounds: z.string(),
      state: z.enum(appealStates),
      dueOn: Day.nullable(),
      reason: z.string().nullable(),
    }),
  ),
  mending: z.array(Mending),
  /** The rectification items that the same office gave this unit the year before. */
  lastYear: z.array(Mending),
})

/** The subject of an appeal: the `about` field of the appeal form. */
export const Appealed = z.strictObject({ sessionId: Id, number: z.int(), code: IndicatorCode })

const unitResultRoute = {
  path: '/organisations/:organisationId/results/:sessionId',
  params: idParams('organisationId', 'sessionId'),
  access: assessing.access,
} as const
const versionQuery = z.strictObject({ number: z.coerce.number().int().min(1).max(1000).optional() })

export const listResults = operation({
  id: 'assessments.listResults',
  method: 'GET',
  ...assessing,
  path: `${assessing.path}/results`,
  summary: { zh: '查询各单位的总分、等次和反馈情况', en: "List each unit's total, band and result status, sorted by area" },
  returns: z.object({
    items: z.array(
      z.object({
        sessionId: Id,
        unitName: z.string(),
        state: z.enum(resultStates),
        /** The band last sent to the unit; before that, the draft band. */
        band: z.enum(bands).nullable(),
        /** The total behind that band, in hundredths. */
        total: z.int().nullable(),
        appealUntil: Day.nullable(),
        seen: Version,
      }),
    ),
    /** The reason why the assessment cannot be closed yet. */
    obstacle: Sentence.nullable(),
  }),
})

export const getResult = operation({
  id: 'assessments.getResult',
  method: 'GET',
  ...unitResultRoute,
  summary: { zh: '查询单位的考核结果和待反馈内容', en: "Get a unit's result and draft feedback" },
  returns: Result.extend({
    /** Null when there is no feedback to send. */
    draft: Feedback.nullable(),
    /** A version that increases whenever an input of the result changes. */
    seen: Version,
    /** `version` numbers the findings of one indicator, from 1. */
    findings: z.array(
      z.object({ code: z.string(), value: z.int(), reason: z.string(), byName: z.string(), byAppeal: z.boolean(), version: Version }),
    ),
  }),
})

export const listResultRows = operation({
  id: 'assessments.listResultRows',
  method: 'GET',
  ...unitResultRoute,
  path: `${unitResultRoute.path}/rows`,
  summary: { zh: '查询考核结果的明细记录', en: 'List the records behind a figure in a result' },
  query: FactQuery,
  returns: FactRows,
})

export const putFinding = operation({
  id: 'assessments.putFinding',
  method: 'PUT',
  path: `${unitResultRoute.path}/findings/:findingId`,
  summary: { zh: '认定没有公式的扣分、加分或一票否决', en: 'Record a deduction, bonus or veto that has no formula' },
  access: unitResultRoute.access,
  params: idParams('organisationId', 'sessionId', 'findingId'),
  /** `value` is the points, or 1 for a veto. Zero withdraws an earlier finding. `version` is that of the last finding, or 0. */
  body: z.strictObject({ code: IndicatorCode, value: Points, reason: line(500), ...optionalVersion }),
  returns: Done,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'ID_TAKEN', 'STALE_VERSION'],
})

export const tellResult = operation({
  id: 'assessments.tellResult',
  method: 'POST',
  ...unitResultRoute,
  path: `${unitResultRoute.path}/telling`,
  summary: { zh: '向单位反馈考核结果', en: 'Send a unit its result' },
  body: z.strictObject({ seen: Version, strengths: text(6000), help: text(20_000), toMend: z.array(IndicatorCode).max(80) }),
  returns: Done,
  fails: ['WRONG_STATE', 'STALE_VERSION', 'SAME_PERSON'],
})

export const tellResults = operation({
  id: 'assessments.tellResults',
  method: 'POST',
  ...assessing,
  path: `${assessing.path}/results`,
  summary: { zh: '按拟定意见批量反馈考核结果', en: 'Send several units their results with the draft feedback' },
  body: z.strictObject({
    units: z
      .array(z.strictObject({ sessionId: Id, seen: Version }))
      .min(1)
      .max(200),
  }),
  returns: Done,
  fails: ['WRONG_STATE', 'STALE_VERSION'],
})

export const getResultPaper = operation({
  id: 'assessments.getResultPaper',
  method: 'GET',
  ...unitResultRoute,
  path: `${unitResultRoute.path}/paper`,
  summary: { zh: '下载考核反馈意见书（PDF）', en: "Download a unit's feedback letter (PDF)" },
  query: versionQuery,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

export const closeAssessment = operation({
  id: 'assessments.closeAssessment',
  method: 'POST',
  ...assessing,
  path: `${assessing.path}/closing`,
  summary: {
    zh: '结束考核（锁定结果，终止专家岗位）',
    en: "Close an assessment, locking its results and ending the experts' posts",
  },
  body: z.strictObject({}),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const getAssessmentArchive = operation({
  id: 'assessments.getArchive',
  method: 'GET',
  ...assessing,
  path: `${assessing.path}/archive`,
  summary: { zh: '下载已结束考核的档案（带签名的压缩包）', en: 'Download the archive of a closed assessment (signed ZIP)' },
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'SAME_PERSON', 'BUSY'],
})

export const getOwnResult = operation({
  id: 'assessments.getOwnResult',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/result`,
  summary: { zh: '查询本组织的考核结果', en: "Get my organisation's result by indicator" },
  returns: Result,
})

export const getOwnResultPaper = operation({
  id: 'assessments.getOwnResultPaper',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/result/paper`,
  summary: { zh: '下载本组织的反馈意见书（PDF）', en: "Download my organisation's feedback letter (PDF)" },
  query: versionQuery,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

const own = ['own'] as const

export const acceptResult = operation({
  id: 'assessments.acceptResult',
  method: 'POST',
  path: `${assessed.path}/result/acceptance`,
  summary: { zh: '负责人确认考核结果并放弃申诉', en: 'Accept the result as head of the unit and waive the appeal' },
  access: {
    may: 'decide:case',
    within: 'organisationId',
    afterEnd: true,
    expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, AGENCY_HEAD: own, PERSONNEL_HEAD: own },
  },
  params: assessed.params,
  body: z.strictObject({ number: z.int().min(1).max(1000) }),
  returns: Done,
  fails: ['WRONG_STATE', 'STALE_VERSION'],
})

export const listLastYear = operation({
  id: 'assessments.listLastYear',
  method: 'GET',
  ...scoring,
  path: `${scoring.path}/last-year`,
  summary: { zh: '查询单位上年度整改事项及进展', en: "List a unit's rectification items from last year with their status" },
  returns: z.object({ items: z.array(Mending) }),
})
