/** Year-end assessment (年终考核): shared schemas and access rules. Points, weights and marks are integer hundredths: 87.5 is 8750. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Id, idParams, line, Sentence, text, Version } from '../schemas.ts'

export const assessmentStates = vocabulary({
  DRAFT: { zh: '起草中', en: 'A draft' },
  CONSULTING: { zh: '征求意见', en: 'Open for comments' },
  PUBLISHED: { zh: '已发布', en: 'Published' },
  BEGUN: { zh: '考核中', en: 'Under way' },
  CLOSED: { zh: '已结束', en: 'Closed' },
})

export const sessionStates = vocabulary({
  WAITING: { zh: '未开始', en: 'Not begun' },
  HOLDING: { zh: '进行中', en: 'Being held' },
  INTERRUPTED: { zh: '已中断', en: 'Interrupted' },
  SCORING: { zh: '等待评分', en: 'Waiting for scores' },
  CALIBRATING: { zh: '合议中', en: 'In calibration' },
  SETTLED: { zh: '评分已定', en: 'Scores are settled' },
})

export const indicatorKinds = vocabulary({
  GROUP: { zh: '类别', en: 'Heading' },
  RECORDS: { zh: '按记录计分', en: 'From records' },
  RUBRIC: { zh: '专家评分', en: 'Marked by the panel' },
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

const pointsRangeMessage = '分值在 0 到 100 之间，最多两位小数 / between 0 and 100, with two decimals at most'
export const Points = z.int(pointsRangeMessage).min(0, pointsRangeMessage).max(10_000, pointsRangeMessage)
export const IndicatorCode = z
  .string()
  .regex(/^[A-Z\d][A-Z\d.-]{0,11}$/, '编号用大写字母、数字、点和短横，如 1.2 / capitals, digits, dots and hyphens, such as 1.2')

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
  'assessments.scheme.saved': { zh: '起草或修改考核方案', en: 'Draft or change the scheme of an assessment' },
  'assessments.scheme.simulated': { zh: '试算考核方案', en: 'Simulate a scheme' },
  'assessments.scheme.opened': { zh: '就考核方案征求意见', en: 'Open a scheme for comments' },
  'assessments.scheme.published': { zh: '发布考核方案', en: 'Publish a scheme' },
  'assessments.comment.made': { zh: '对考核方案提意见', en: 'Comment on a scheme' },
  'assessments.comment.answered': { zh: '答复对考核方案的意见', en: 'Answer a comment on a scheme' },
  'assessments.session.begun': { zh: '开始考核会', en: 'Begin a session of an assessment' },
  'assessments.session.interrupted': { zh: '中断考核会', en: 'Interrupt a session' },
  'assessments.session.resumed': { zh: '继续考核会', en: 'Resume a session' },
  'assessments.session.led': { zh: '代为主持考核会', en: 'Take the lead of a session' },
  'assessments.session.ended': { zh: '结束考核会', en: 'End a session' },
  'assessments.session.opened': { zh: '评分交齐，开始合议', en: 'Open the marks of a panel for calibration' },
  'assessments.session.settled': { zh: '确定专家组的评分', en: 'Settle the marks of a panel' },
  'assessments.session.reopened': { zh: '专家组有变，重新评议', en: 'Reopen the marks of a panel that has changed' },
  'assessments.sample.drawn': { zh: '随机抽取会议记录', en: 'Draw a sample of records' },
  'assessments.evidence.opened': { zh: '专家查阅被考核单位的记录', en: 'An expert opens records of a unit' },
  'assessments.marks.given': { zh: '提交评分', en: 'Give marks' },
  'assessments.marks.calibrated': { zh: '合议时调整评分或说明理由', en: 'Change or explain a mark in calibration' },
  'assessments.expert.missed': { zh: '不再等一位专家', en: 'Go on without an expert' },
  'assessments.finding.made': { zh: '认定扣分、加分或一票否决', en: 'Find a deduction, a bonus or a veto' },
  'assessments.result.told': { zh: '反馈考核结果', en: 'Tell a unit its result' },
  'assessments.result.accepted': { zh: '对考核结果表示没有异议', en: 'Have no objection to a result' },
  'assessments.assessment.closed': { zh: '结束考核', en: 'Close an assessment' },
  'assessments.getArchive': { zh: '下载考核档案', en: 'Fetch the archive of an assessment' },
  'assessments.expert.invited': { zh: '邀请考核专家', en: 'Invite an expert' },
  'assessments.expert.answered': { zh: '登记专家是否参加、何时有空', en: 'Note whether and when an expert takes part' },
  'assessments.conflict.declared': { zh: '申报回避', en: 'Declare a conflict' },
  'assessments.panels.drawn': { zh: '抽签分专家组', en: 'Draw the panels' },
  'assessments.seat.recused': { zh: '专家退出一场考核', en: 'An expert leaves a session' },
  'assessments.seat.filled': { zh: '补抽专家', en: 'Draw a replacement' },
  'assessments.schedule.planned': { zh: '排考核日程', en: 'Work on the schedule of an assessment' },
  'assessments.schedule.announced': { zh: '发出考核日程', en: 'Announce the schedule of an assessment' },
  'assessments.session.called': { zh: '呼叫参加考核的人', en: 'Ring somebody into a session' },
  'assessments.appointment.answered': { zh: '答复考核时间', en: 'Answer the time of a session' },
  'assessments.appraisal.prepared': { zh: '安排述职评议', en: 'Plan an appraisal of secretaries' },
  'assessments.appraisal.written': { zh: '写述职', en: 'Write a secretary’s report' },
  'assessments.appraisal.commented': { zh: '审阅、点评述职或定等次', en: 'Comment on a report, or give its band' },
  'assessments.appraisal.moved': { zh: '开始测评、计票或反馈', en: 'Open, count or tell an appraisal' },
}
