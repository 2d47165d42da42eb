/** A unit's assessment session (考核会): its steps, the experts' notes and marks, and the calibration (合议) afterwards. */
import { z } from 'zod'
import { assessed, assessing, Indicator, IndicatorCode, Points, Reckoning, scoring, sessionStates } from './assessments.ts'
import { FactQuery, FactRow, FactRows, facts, UnitStanding } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence, text, Version } from '../schemas.ts'

export const sessionSteps = vocabulary({
  BEGIN: { zh: '开始', en: 'Started' },
  INTERRUPT: { zh: '暂停', en: 'Paused' },
  RESUME: { zh: '继续', en: 'Resumed' },
  END: { zh: '结束', en: 'Ended' },
  LEAD: { zh: '代为主持', en: 'Took over as chair' },
  GO_ON: { zh: '登记缺评', en: 'Marked as not responding' },
  OPEN: { zh: '评分已全部提交', en: 'All scores submitted' },
  SETTLE: { zh: '确认评分', en: 'Scores confirmed' },
  REOPEN: { zh: '专家组变更，重新合议', en: 'Reopened after a panel change' },
})

/** An expert's scoring status. `MISSED`: the office continued before the expert submitted marks. */
export const standings = vocabulary({
  AWAITED: { zh: '待提交', en: 'Not submitted' },
  GIVEN: { zh: '已提交', en: 'Submitted' },
  MISSED: { zh: '缺评', en: 'No response' },
  RECUSED: { zh: '已回避', en: 'Recused' },
})

const byIndicator = <T extends z.ZodType>(value: T) =>
  z.record(IndicatorCode, value).refine((all) => Object.keys(all).length <= 80, '最多 80 项 / 80 indicators at most')
const MarksWithReasons = z.object({ marks: z.record(z.string(), z.int()), reasons: z.record(z.string(), z.string()) })

/** The session fields that the office, the experts and the unit can all read. */
const SessionSummary = z.object({
  id: Id,
  title: z.string(),
  unitName: z.string(),
  state: z.enum(sessionStates),
  room: z.int().nullable(),
  startsAt: Moment.nullable(),
  /** Planned length. */
  minutes: z.int().nullable(),
  /** Actual duration so far by the server's clock, excluding interruptions. */
  heldSeconds: z.int(),
})

/** A random sample. All `among` gatherings are sorted by id and shuffled by `SeededRandom` with `seed`; `rows` are the first ones. */
export const Sample = z.object({ seed: z.string(), among: z.int(), rows: z.array(FactRow.required()) })

/** A session in progress. The first `readingMinutes` are for reading; `item` is the indicator under discussion. */
const LiveSession = SessionSummary.extend({
  readingMinutes: z.int(),
  item: z.string().nullable(),
  indicators: z.array(Indicator),
  sample: Sample.nullable(),
})

const Panellist = z.object({
  accountId: Id,
  name: z.string(),
  chairs: z.boolean(),
  standing: z.enum(standings),
  /** True if the expert still has to submit marks, or a reason during calibration. */
  owes: z.boolean(),
  /** True if the office has stopped waiting for this expert, with or without marks. */
  missed: z.boolean(),
})

const Step = z.object({
  kind: z.enum(sessionSteps),
  at: Moment,
  byName: z.string(),
  aboutName: z.string().nullable(),
  reason: z.string().nullable(),
})

export const Calibration = z.object({
  /** One for each indicator that the panel marks. */
  lines: z.array(
    z.object({
      code: z.string(),
      mean: z.int(),
      sentence: Sentence,
      marks: z.array(z.object({ accountId: Id, mark: z.int(), reason: z.string(), standsOut: z.boolean() })),
    }),
  ),
  /** Oldest first; `from` equals `to` where only a reason was given. */
  changes: z.array(z.object({ name: z.string(), code: z.string(), from: z.int(), to: z.int(), reason: z.string(), at: Moment })),
  reckoning: Reckoning,
})

/** `calibration` is null until all experts have submitted their marks. */
const Progress = { panel: z.array(Panellist), steps: z.array(Step), calibration: Calibration.nullable() }

export const SeatedSession = LiveSession.extend({
  ...Progress,
  version: Version,
  /** True if the caller controls the session, as chair or after taking the lead. */
  leads: z.boolean(),
  settles: z.boolean(),
  /** The caller's submitted or draft marks. */
  own: MarksWithReasons,
  notes: z.array(z.object({ id: Id, name: z.string(), isOwn: z.boolean(), code: z.string().nullable(), text: z.string(), at: Moment })),
})

const expertRoute = { access: scoring.access, params: scoring.params }
const sessionErrors = ['NOT_FOUND', 'ASSESSMENT_CLOSED'] as const
const evidenceErrors = [...sessionErrors, 'NOT_EVIDENCE'] as const

export const listMySessions = operation({
  id: 'assessments.listMySessions',
  method: 'GET',
  path: '/organisations/:organisationId/sessions',
  summary: { zh: '查询本人参加的考核会', en: 'List my sessions as an expert, sorted by time' },
  access: scoring.access,
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(SessionSummary.extend({ chairs: z.boolean(), standing: z.enum(standings) })) }),
})

export const getSeatedSession = operation({
  id: 'assessments.getSeatedSession',
  method: 'GET',
  path: scoring.path,
  summary: { zh: '查询考核会详情（专家）', en: 'Get a session as one of its experts' },
  ...expertRoute,
  returns: SeatedSession,
  fails: sessionErrors,
})

export const putSessionStep = operation({
  id: 'assessments.putSessionStep',
  method: 'PUT',
  path: `${scoring.path}/steps/:stepId`,
  summary: { zh: '开始、中断、继续、结束考核会，或代为主持', en: 'Begin, interrupt, resume or end a session, or take the lead' },
  access: scoring.access,
  params: idParams('organisationId', 'sessionId', 'stepId'),
  body: z.strictObject({ kind: z.enum(['BEGIN', 'INTERRUPT', 'RESUME', 'END', 'LEAD']), reason: line(200).optional() }),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'TOO_EARLY', 'NOT_LEADING', 'WENT_ON_WITHOUT', 'ID_TAKEN'],
})

export const putSessionItem = operation({
  id: 'assessments.putSessionItem',
  method: 'PUT',
  path: `${scoring.path}/item`,
  summary: { zh: '切换考核会的当前议题', en: 'Set the current agenda item for all participants' },
  ...expertRoute,
  body: z.strictObject({ code: IndicatorCode }),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'NOT_LEADING', 'WENT_ON_WITHOUT'],
})

export const drawSessionSample = operation({
  id: 'assessments.drawSessionSample',
  method: 'PUT',
  path: `${scoring.path}/sample`,
  summary: { zh: '随机抽查会议记录（限一次）', en: 'Draw a random sample of records for live review (once only)' },
  ...expertRoute,
  body: z.strictObject({}),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'NOT_LEADING', 'NOTHING_TO_DRAW', 'WENT_ON_WITHOUT'],
})

export const getEvidence = operation({
  id: 'assessments.getEvidence',
  method: 'GET',
  path: `${scoring.path}/evidence`,
  summary: { zh: '查询被考核单位的指标数据', en: "Get the assessed unit's figures by indicator" },
  ...expertRoute,
  returns: UnitStanding,
  fails: sessionErrors,
})

export const listEvidenceRows = operation({
  id: 'assessments.listEvidenceRows',
  method: 'GET',
  path: `${scoring.path}/evidence/rows`,
  summary: { zh: '查阅指标明细（被考核单位可见查阅人）', en: 'List the records behind a figure; the unit sees who read them' },
  ...expertRoute,
  query: FactQuery,
  returns: FactRows,
  fails: evidenceErrors,
})

/** `fact` is the fact whose rows include the gathering. Without it, the gathering must be in the sample. */
export const EvidenceQuery = z.strictObject({ gatheringId: Id, fact: z.enum(facts).optional() })

export const EvidenceRecord = z.object({
  organisationName: z.string(),
  title: z.string(),
  heldOn: Day,
  expected: z.int(),
  present: z.int(),
  agenda: z.array(z.string()),
  minutes: z.string(),
  resolutions: z.array(z.string()),
  pictureIds: z.array(Id),
  /** Number of files that cannot be shown without a download. */
  otherFiles: z.int(),
})

export const getEvidenceRecord = operation({
  id: 'assessments.getEvidenceRecord',
  method: 'GET',
  path: `${scoring.path}/evidence/record`,
  summary: { zh: '查阅会议记录（被考核单位可见查阅人）', en: "Get a gathering's record as evidence; the unit sees who read it" },
  ...expertRoute,
  query: EvidenceQuery,
  returns: EvidenceRecord,
  fails: evidenceErrors,
})

export const getEvidencePicture = operation({
  id: 'assessments.getEvidencePicture',
  method: 'GET',
  path: `${scoring.path}/evidence/picture`,
  summary: { zh: '查阅会议照片（被考核单位可见查阅人）', en: 'Get a picture as evidence; the unit sees who viewed it' },
  ...expertRoute,
  query: EvidenceQuery.extend({ fileId: Id }),
  returns: z.unknown(),
  fails: evidenceErrors,
})

export const putPad = operation({
  id: 'assessments.putPad',
  method: 'PUT',
  path: `${scoring.path}/pad`,
  summary: { zh: '暂存本人评分草稿', en: 'Save my draft marks' },
  ...expertRoute,
  /** Send only the changes, so that two devices do not overwrite each other. Null removes a mark. */
  body: z.strictObject({
    marks: byIndicator(Points.nullable()),
    reasons: byIndicator(text(300)),
    /** When each indicator was edited, on the server's clock. Default: now. An edit older than the stored one is ignored. */
    editedAt: byIndicator(Moment).optional(),
  }),
  returns: MarksWithReasons,
  fails: [...sessionErrors, 'WRONG_STATE', 'ALREADY_GIVEN', 'WENT_ON_WITHOUT'],
})

export const giveMarks = operation({
  id: 'assessments.giveMarks',
  method: 'PUT',
  path: `${scoring.path}/marks`,
  summary: { zh: '提交本人评分', en: 'Submit my marks' },
  ...expertRoute,
  offline: true,
  body: z.strictObject({ marks: byIndicator(Points), reasons: byIndicator(text(300)).default({}) }),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'ALREADY_GIVEN', 'REASON_NEEDED', 'WENT_ON_WITHOUT', 'SAME_PERSON'],
})

export const putSessionNote = operation({
  id: 'assessments.putSessionNote',
  method: 'PUT',
  path: `${scoring.path}/notes/:noteId`,
  summary: { zh: '添加考核会笔记', en: 'Add a session note' },
  access: scoring.access,
  params: idParams('organisationId', 'sessionId', 'noteId'),
  offline: true,
  /** `at` is the device time, corrected for clock skew when sent as an offline command. Default: now. */
  body: z.strictObject({ code: IndicatorCode.nullable(), text: line(1000), at: Moment.optional() }),
  returns: Done,
  fails: [...sessionErrors, 'ID_TAKEN', 'TOO_MANY_NOTES'],
})

export const calibrateMark = operation({
  id: 'assessments.calibrateMark',
  method: 'PUT',
  path: `${scoring.path}/changes/:changeId`,
  summary: { zh: '合议时调整本人评分或说明理由', en: 'Change or explain one of my marks during calibration' },
  access: scoring.access,
  params: idParams('organisationId', 'sessionId', 'changeId'),
  body: z.strictObject({ code: IndicatorCode, mark: Points, reason: line(300) }),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'WENT_ON_WITHOUT', 'ID_TAKEN', 'TOO_MANY_CHANGES', 'SAME_PERSON'],
})

export const settleSession = operation({
  id: 'assessments.settleSession',
  method: 'PUT',
  path: `${scoring.path}/settlement`,
  summary: { zh: '组长确定专家组的评分', en: "Finalise the panel's marks as chair" },
  ...expertRoute,
  /** The session version that the chair saw. */
  body: z.strictObject({ version: Version }),
  returns: Done,
  fails: [...sessionErrors, 'WRONG_STATE', 'NOT_LEADING', 'REASON_NEEDED', 'STALE_VERSION', 'WENT_ON_WITHOUT', 'SAME_PERSON'],
})

export const listProgress = operation({
  id: 'assessments.listProgress',
  method: 'GET',
  path: `${assessing.path}/progress`,
  summary: { zh: '查询各场考核会及评分进度', en: 'List the progress of each session and its experts' },
  access: assessing.access,
  params: assessing.params,
  /** Sorted by area. */
  returns: z.object({ items: z.array(SessionSummary.extend(Progress)) }),
  fails: ['NOT_FOUND'],
})

export const goOnWithout = operation({
  id: 'assessments.goOnWithout',
  method: 'PUT',
  path: `${assessing.path}/progress/:sessionId/missed`,
  summary: { zh: '登记不再等待的专家及原因', en: 'Continue a session without an expert, giving a reason' },
  access: assessing.access,
  params: idParams('organisationId', 'assessmentId', 'sessionId'),
  body: z.strictObject({ accountId: Id, reason: line(200) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'TOO_FEW_LEFT', 'SAME_PERSON'],
})

export const getOwnSession = operation({
  id: 'assessments.getOwnSession',
  method: 'GET',
  path: `${assessed.path}/session`,
  summary: {
    zh: '查询本组织考核会的进度和专家查阅记录',
    en: "Get my organisation's session with the evidence that experts viewed",
  },
  access: assessed.access,
  params: assessed.params,
  returns: LiveSession.extend({ openings: z.array(z.object({ id: Id, name: z.string(), what: Sentence, at: Moment })) }),
  fails: ['NOT_FOUND'],
})
