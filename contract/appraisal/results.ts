/** 考核结果: findings, the result and its versions, what is put right, closing. An appeal is a case: procedures/membership/assessmentAppeal.ts. */
import { z } from 'zod'
import { assessed, assessing, bands, IndicatorCode, indicatorKinds, Points, scoring } from './assessments.ts'
import { FactQuery, FactRows } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Sentence, text, Version } from '../schemas.ts'

export const resultStates = vocabulary({
  UNSETTLED: { zh: '评分未定', en: 'Scores are not settled' },
  READY: { zh: '待反馈', en: 'To be told' },
  TOLD: { zh: '已反馈，申诉期内', en: 'Told; open to appeal' },
  APPEALED: { zh: '申诉复核中', en: 'An appeal is being decided' },
  REOPENED: { zh: '正在重新评分', en: 'Being scored again' },
  CHANGED: { zh: '有变化，待重新反馈', en: 'Changed; to be told again' },
  FINAL: { zh: '已确定', en: 'Final' },
})

export const appealStates = vocabulary({
  ASKED: { zh: '待复核', en: 'To be decided' },
  UPHELD: { zh: '申诉成立', en: 'Upheld' },
  REJECTED: { zh: '维持原结果', en: 'The result stands' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const mendingStates = vocabulary({
  OPEN: { zh: '整改中', en: 'Being put right' },
  DONE: { zh: '待核实', en: 'To be verified' },
  VERIFIED: { zh: '已改到位', en: 'Put right' },
  DROPPED: { zh: '不再需要整改', en: 'No longer to be put right' },
})

/** As `explain` in rules/appraisal/feedback.ts gives it. No single mark stands in it. */
const ToldLine = z.object({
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
  /** Of the version, from 1. */
  number: z.int(),
  lines: z.array(ToldLine),
  total: z.int(),
  band: z.enum(bands),
  sentence: Sentence,
  strengths: z.string(),
  help: z.string(),
  /** Why there is a new version, and what differs from the one before. */
  causes: z.array(Sentence),
  changes: z.array(Sentence),
})

/** 整改事项. */
export const Mending = z.object({
  code: z.string(),
  name: z.string(),
  /** What was found. */
  problem: Sentence,
  state: z.enum(mendingStates),
  /** What the records show today, or what the unit has reported. */
  stands: Sentence.nullable(),
  /** Null where the records show it and nobody reports. */
  caseId: Id.nullable(),
})

export const Result = z.object({
  state: z.enum(resultStates),
  /** The newest first. */
  versions: z.array(Feedback.extend({ toldOn: Day, byName: z.string() })),
  /** What the records showed when its session began. */
  measured: z.record(z.string(), z.number().nullable()),
  /** The last day for an appeal; null when none can be made. */
  appealUntil: Day.nullable(),
  appeals: z.array(
    z.object({
      caseId: Id,
      /** The version it is against. */
      number: z.int(),
      code: z.string(),
      grounds: z.string(),
      state: z.enum(appealStates),
      dueOn: Day.nullable(),
      reason: z.string().nullable(),
    }),
  ),
  mending: z.array(Mending),
  /** What the same office asked this unit to put right a year before. */
  lastYear: z.array(Mending),
})

/** What an appeal is about: the answer `about` of its form. */
export const Appealed = z.strictObject({ sessionId: Id, number: z.int(), code: IndicatorCode })

const ofUnit = {
  path: '/organisations/:organisationId/results/:sessionId',
  params: idParams('organisationId', 'sessionId'),
  access: assessing.access,
} as const
const whichVersion = z.strictObject({ number: z.coerce.number().int().min(1).max(1000).optional() })

export const listResults = operation({
  id: 'assessments.listResults',
  method: 'GET',
  ...assessing,
  path: `${assessing.path}/results`,
  summary: { zh: '各单位的等次和反馈情况，按区划排列', en: 'The band of each unit and how it stands, in the order of areas' },
  returns: z.object({
    items: z.array(
      z.object({
        sessionId: Id,
        unitName: z.string(),
        state: z.enum(resultStates),
        /** As it was last told; before that, as it would be. */
        band: z.enum(bands).nullable(),
        appealUntil: Day.nullable(),
        seen: Version,
      }),
    ),
    /** What keeps the assessment from being closed. */
    obstacle: Sentence.nullable(),
  }),
})

export const getResult = operation({
  id: 'assessments.getResult',
  method: 'GET',
  ...ofUnit,
  summary: { zh: '一个单位的考核结果，和将要反馈的内容', en: 'The result of a unit, and what it would be told now' },
  returns: Result.extend({
    /** Null when there is nothing to tell. */
    draft: Feedback.nullable(),
    /** Goes on with whatever the result rests on. */
    seen: Version,
    findings: z.array(z.object({ code: z.string(), value: z.int(), reason: z.string(), byName: z.string(), byAppeal: z.boolean() })),
  }),
})

export const listResultRows = operation({
  id: 'assessments.listResultRows',
  method: 'GET',
  ...ofUnit,
  path: `${ofUnit.path}/rows`,
  summary: { zh: '结果里一个数字背后的记录', en: 'The rows behind a figure of a result' },
  query: FactQuery,
  returns: FactRows,
})

export const putFinding = operation({
  id: 'assessments.putFinding',
  method: 'PUT',
  path: `${ofUnit.path}/findings/:findingId`,
  summary: { zh: '认定没有公式的扣分、加分或一票否决', en: 'Find a deduction, a bonus or a veto that has no formula' },
  access: ofUnit.access,
  params: idParams('organisationId', 'sessionId', 'findingId'),
  /** `value`: points; for a veto 1. Nought takes an earlier finding back. */
  body: z.strictObject({ code: IndicatorCode, value: Points, reason: line(500) }),
  returns: Done,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'ID_TAKEN'],
})

export const tellResult = operation({
  id: 'assessments.tellResult',
  method: 'POST',
  ...ofUnit,
  path: `${ofUnit.path}/telling`,
  summary: { zh: '向一个单位反馈结果', en: 'Tell a unit its result' },
  body: z.strictObject({ seen: Version, strengths: text(6000), help: text(20_000), toMend: z.array(IndicatorCode).max(80) }),
  returns: Done,
  fails: ['WRONG_STATE', 'STALE_VERSION', 'SAME_PERSON'],
})

export const tellResults = operation({
  id: 'assessments.tellResults',
  method: 'POST',
  ...assessing,
  path: `${assessing.path}/results`,
  summary: { zh: '按拟好的意见向多个单位反馈结果', en: 'Tell several units their results, in the words that are proposed' },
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
  ...ofUnit,
  path: `${ofUnit.path}/paper`,
  summary: { zh: '反馈意见书（PDF）', en: 'The letter that tells a unit its result, as PDF' },
  query: whichVersion,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

export const closeAssessment = operation({
  id: 'assessments.closeAssessment',
  method: 'POST',
  ...assessing,
  path: `${assessing.path}/closing`,
  summary: {
    zh: '结束考核：结果不再改变，专家的岗位终止',
    en: 'Close the assessment: no result changes any more, and the posts of experts end',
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
  summary: { zh: '已结束的考核的全部档案，一个带签名的压缩包', en: 'Everything of a closed assessment as one signed zip' },
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'SAME_PERSON', 'BUSY'],
})

export const getOwnResult = operation({
  id: 'assessments.getOwnResult',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/result`,
  summary: { zh: '本组织的考核结果，逐项说明', en: 'The result of this organisation, point by point' },
  returns: Result,
})

export const getOwnResultPaper = operation({
  id: 'assessments.getOwnResultPaper',
  method: 'GET',
  ...assessed,
  path: `${assessed.path}/result/paper`,
  summary: { zh: '本组织的反馈意见书（PDF）', en: 'The letter that tells this organisation its result, as PDF' },
  query: whichVersion,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

const own = ['own'] as const

export const acceptResult = operation({
  id: 'assessments.acceptResult',
  method: 'POST',
  path: `${assessed.path}/result/acceptance`,
  summary: { zh: '负责人表示对结果没有异议，不再申诉', en: 'Whoever heads the unit has no objection, and will not appeal' },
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
  summary: { zh: '这个单位上一年的整改事项，和现在的情况', en: 'What this unit was to put right a year before, and how it stands' },
  returns: z.object({ items: z.array(Mending) }),
})
