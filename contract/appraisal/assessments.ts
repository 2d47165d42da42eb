/** Year-end assessment (年终考核): shared schemas and access rules. Points, weights and marks are integer hundredths: 87.5 is 8750. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Id, idParams, line, Sentence, text, Version } from '../schemas.ts'

export const assessmentStates = vocabulary({
  DRAFT: { zh: '起草中', en: 'Draft' },
  CONSULTING: { zh: '征求意见中', en: 'Open for comments' },
  PUBLISHED: { zh: '已发布', en: 'Published' },
  BEGUN: { zh: '考核中', en: 'In progress' },
  CLOSED: { zh: '已结束', en: 'Closed' },
})

export const sessionStates = vocabulary({
  WAITING: { zh: '未开始', en: 'Not started' },
  HOLDING: { zh: '进行中', en: 'In progress' },
  INTERRUPTED: { zh: '已暂停', en: 'Paused' },
  SCORING: { zh: '待评分', en: 'Awaiting scores' },
  CALIBRATING: { zh: '合议中', en: 'In panel review' },
  SETTLED: { zh: '评分已确认', en: 'Scores confirmed' },
})

export const indicatorKinds = vocabulary({
  GROUP: { zh: '类别', en: 'Category' },
  RECORDS: { zh: '按记录计分', en: 'From records' },
  RUBRIC: { zh: '专家评分', en: 'Expert scoring' },
  DEDUCTION: { zh: '扣分项', en: 'Deduction' },
  BONUS: { zh: '加分项', en: 'Bonus' },
  VETO: { zh: '一票否决', en: 'Veto' },
})

export const bands = vocabulary({
  GOOD: { zh: '好', en: 'Good' },
  FAIRLY_GOOD: { zh: '较好', en: 'Fairly good' },
  AVERAGE: { zh: '一般', en: 'Average' },
  POOR: { zh: '差', en: 'Poor' },
})

const pointsRangeMessage = '分值须在 0 到 100 之间，最多两位小数 / between 0 and 100, with up to two decimals'
export const Points = z.int(pointsRangeMessage).min(0, pointsRangeMessage).max(10_000, pointsRangeMessage)
export const IndicatorCode = z
  .string()
  .regex(/^[A-Z\d][A-Z\d.-]{0,11}$/, '编号限用大写字母、数字、点和短横线，如 1.2 / capitals, digits, dots and hyphens, such as 1.2')

export const Indicator = z.strictObject({
  code: IndicatorCode,
  /** Code of the parent `GROUP` indicator. */
  parent: IndicatorCode.nullable(),
  name: line(60),
  kind: z.enum(indicatorKinds),
  /** For a deduction or bonus, this is its cap. A heading or veto has no weight. */
  weight: Points,
  /**
   * A CEL expression over the unit's records. If a deduction, bonus or veto has none, the assessing organisation decides it and gives a
   * reason.
   */
  formula: z.string().max(500, '公式最多 500 个字符 / a formula has 500 characters at most').optional(),
  /** For a `RUBRIC`: the criteria for a mark of `from` or higher. */
  rubric: z
    .array(z.strictObject({ from: Points, words: line(200) }))
    .max(8)
    .optional(),
  /** For a `VETO`: the best band that the unit can still get. */
  atMost: z.enum(bands).optional(),
  /** Describes what the indicator assesses. */
  about: text(300).optional(),
})

export const Scheme = z.strictObject({
  /** In display order, each heading before its children. */
  indicators: z.array(Indicator).max(80),
  /** The minimum total for each band. */
  bands: z.strictObject({ GOOD: Points, FAIRLY_GOOD: Points, AVERAGE: Points }),
  caps: z.strictObject({ deductions: Points, bonus: Points }),
})

/** A calculated score: the result of `reckon` in rules/appraisal/scoring.ts. */
export const Reckoning = z.object({
  lines: z.array(z.object({ code: z.string(), points: z.int().nullable(), sentence: Sentence })),
  counted: z.object({ weight: z.int(), points: z.int() }),
  base: z.int().nullable(),
  deductions: z.int(),
  bonus: z.int(),
  total: z.int().nullable(),
  vetoes: z.array(z.string()),
  band: z.enum(bands).nullable(),
  isWhole: z.boolean(),
  sentence: Sentence,
})

export const Assessment = z.object({
  id: Id,
  /** The assessing organisation. */
  organisationId: Id,
  organisationName: z.string(),
  /** The year whose records are assessed. */
  year: z.int(),
  title: z.string(),
  state: z.enum(assessmentStates),
  scheme: Scheme,
  version: Version,
})

const own = ['own'] as const

/** Route and access rule for the assessing office, at its own organisation. */
export const assessing = {
  path: '/organisations/:organisationId/assessments/:assessmentId',
  params: idParams('organisationId', 'assessmentId'),
  access: { may: 'run:assessment', within: 'organisationId', expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own } },
} as const

/** Route and access rule for an expert, at the assessing organisation. Only experts on a session's panel can access the session. */
export const scoring = {
  path: '/organisations/:organisationId/sessions/:sessionId',
  params: idParams('organisationId', 'sessionId'),
  access: { may: 'score:assessment', within: 'organisationId', expect: { EXPERT: own } },
} as const

/** Route and access rule for the assessed unit, at its own organisation. */
export const assessed = {
  path: '/organisations/:organisationId/assessed/:sessionId',
  params: idParams('organisationId', 'sessionId'),
  access: {
    may: 'answer:assessment',
    within: 'organisationId',
    afterEnd: true,
    expect: { ORG_DEPARTMENT: own, COMMITTEE_ADMIN: own, BRANCH_SECRETARY: own, RECORDER: own },
  },
} as const

export const listAssessments = operation({
  id: 'assessments.listAssessments',
  method: 'GET',
  path: '/organisations/:organisationId/assessments',
  summary: { zh: '查询本级组织开展的考核', en: 'List the assessments that an organisation runs, newest first' },
  access: assessing.access,
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(Assessment) }),
})

export const listAssessed = operation({
  id: 'assessments.listAssessed',
  method: 'GET',
  path: '/organisations/:organisationId/assessed',
  summary: { zh: '查询上级对本组织的考核', en: 'List the assessments of an organisation by its superiors, newest first' },
  access: assessed.access,
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(Assessment.extend({ sessionId: Id, sessionState: z.enum(sessionStates) })) }),
})

export const apiTag = { name: 'assessments', description: '年终考核和述职评议 / Year-end assessment, and the appraisal of secretaries' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'assessments.scheme.saved': { zh: '起草或修改考核方案', en: 'Draft or edit an assessment scheme' },
  'assessments.scheme.simulated': { zh: '试算考核方案', en: 'Simulate a scheme' },
  'assessments.scheme.opened': { zh: '就考核方案征求意见', en: 'Open a scheme for comments' },
  'assessments.scheme.published': { zh: '发布考核方案', en: 'Publish a scheme' },
  'assessments.comment.made': { zh: '提交考核方案意见', en: 'Comment on a scheme' },
  'assessments.comment.answered': { zh: '答复考核方案意见', en: 'Reply to a scheme comment' },
  'assessments.session.begun': { zh: '开始考核会', en: 'Start a session' },
  'assessments.session.interrupted': { zh: '暂停考核会', en: 'Pause a session' },
  'assessments.session.resumed': { zh: '继续考核会', en: 'Resume a session' },
  'assessments.session.led': { zh: '代为主持考核会', en: 'Take over as session chair' },
  'assessments.session.ended': { zh: '结束考核会', en: 'End a session' },
  'assessments.session.opened': { zh: '开始评分合议', en: 'Start panel review' },
  'assessments.session.settled': { zh: '确认专家组评分', en: 'Confirm panel scores' },
  'assessments.session.reopened': { zh: '专家组变更后重新合议', en: 'Reopen review after a panel change' },
  'assessments.sample.drawn': { zh: '随机抽取会议记录', en: 'Draw a sample of records' },
  'assessments.evidence.opened': { zh: '查阅被考核单位记录', en: 'View records of an assessed unit' },
  'assessments.marks.given': { zh: '提交评分', en: 'Submit scores' },
  'assessments.marks.calibrated': { zh: '合议时调整评分或说明理由', en: 'Adjust or explain a score in panel review' },
  'assessments.expert.missed': { zh: '登记专家缺评', en: 'Mark an expert as not responding' },
  'assessments.finding.made': { zh: '认定扣分、加分或一票否决', en: 'Record a deduction, bonus or veto' },
  'assessments.result.told': { zh: '反馈考核结果', en: 'Release a result' },
  'assessments.result.accepted': { zh: '确认考核结果', en: 'Accept a result' },
  'assessments.assessment.closed': { zh: '结束考核', en: 'Close an assessment' },
  'assessments.getArchive': { zh: '下载考核档案', en: 'Download an assessment archive' },
  'assessments.expert.invited': { zh: '邀请考核专家', en: 'Invite an expert' },
  'assessments.expert.answered': { zh: '登记专家参评意向和时间', en: 'Record an expert’s reply and availability' },
  'assessments.conflict.declared': { zh: '申报回避', en: 'Declare a conflict' },
  'assessments.panels.drawn': { zh: '专家抽签分组', en: 'Draw panels' },
  'assessments.seat.recused': { zh: '专家退出考核场次', en: 'Withdraw an expert from a session' },
  'assessments.seat.filled': { zh: '补抽专家', en: 'Draw a replacement' },
  'assessments.schedule.planned': { zh: '编排考核日程', en: 'Edit an assessment schedule' },
  'assessments.schedule.announced': { zh: '发布考核日程', en: 'Publish an assessment schedule' },
  'assessments.session.called': { zh: '呼叫参会人员', en: 'Call a participant' },
  'assessments.appointment.answered': { zh: '回复考核时间', en: 'Reply to a session invitation' },
  'assessments.appraisal.prepared': { zh: '安排述职评议', en: 'Plan an appraisal of secretaries' },
  'assessments.appraisal.written': { zh: '填写述职报告', en: 'Write a secretary’s report' },
  'assessments.appraisal.commented': { zh: '审阅、点评述职或评定等次', en: 'Comment on or grade a report' },
  'assessments.appraisal.moved': { zh: '开始测评、计票或反馈', en: 'Open, count or release an appraisal' },
}
