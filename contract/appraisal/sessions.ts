/** The session 考核会 of one unit: how it is held, what each expert notes and gives, and the calibration 合议 that follows. */
import { z } from 'zod'
import { assessed, assessing, Indicator, IndicatorCode, Points, Reckoning, scoring, sessionStates } from './assessments.ts'
import { FactQuery, FactRow, FactRows, facts, UnitStanding } from './facts.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence, text, Version } from '../schemas.ts'

export const sessionSteps = vocabulary({
  BEGIN: { zh: '开始', en: 'Begun' },
  INTERRUPT: { zh: '中断', en: 'Interrupted' },
  RESUME: { zh: '继续', en: 'Resumed' },
  END: { zh: '结束', en: 'Ended' },
  LEAD: { zh: '代为主持', en: 'Took the lead' },
  GO_ON: { zh: '不再等待', en: 'Went on without' },
  OPEN: { zh: '评分交齐', en: 'All have given their marks' },
  SETTLE: { zh: '评分确定', en: 'Settled' },
  REOPEN: { zh: '专家组有变，重新评议', en: 'Reopened, since the panel changed' },
})

/** Where an expert stands. `MISSED`: the office went on without them before they gave. */
export const standings = vocabulary({
  AWAITED: { zh: '未交', en: 'Not given yet' },
  GIVEN: { zh: '已交', en: 'Given' },
  MISSED: { zh: '不再等待', en: 'No longer awaited' },
  RECUSED: { zh: '已回避', en: 'Stood aside' },
})

const byIndicator = <T extends z.ZodType>(value: T) =>
  z.record(IndicatorCode, value).refine((all) => Object.keys(all).length <= 80, '最多 80 项 / 80 indicators at most')
const Written = z.object({ marks: z.record(z.string(), z.int()), reasons: z.record(z.string(), z.string()) })

/** What all three are told of a session. */
const Held = z.object({
  id: Id,
  title: z.string(),
  unitName: z.string(),
  state: z.enum(sessionStates),
  room: z.int().nullable(),
  startsAt: Moment.nullable(),
  /** Its stated length. */
  minutes: z.int().nullable(),
  /** Really held so far, by the platform's clock; interruptions do not count. */
  heldSeconds: z.int(),
})

/** `rows` are the first of `among` gatherings, ordered by id and shuffled by `SeededRandom` with this seed. */
export const Sample = z.object({ seed: z.string(), among: z.int(), rows: z.array(FactRow.required()) })

/** While it is held: the first `readingMinutes` are for reading, and `item` is the indicator that is being discussed. */
const Live = Held.extend({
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
  /** Is anything awaited from them: their marks, or a reason in calibration? */
  owes: z.boolean(),
  /** The office waits for them no longer, whether they had given or not. */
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

/** `calibration` is null until all have given their marks. */
const Progress = { panel: z.array(Panellist), steps: z.array(Step), calibration: Calibration.nullable() }

export const SeatedSession = Live.extend({
  ...Progress,
  version: Version,
  /** May the caller steer it: the chair, or who took the lead? */
  leads: z.boolean(),
  settles: z.boolean(),
  /** The caller's own: what they gave, or what stands on their pad. */
  own: Written,
  notes: z.array(z.object({ id: Id, name: z.string(), isOwn: z.boolean(), code: z.string().nullable(), text: z.string(), at: Moment })),
})

const ofExpert = { access: scoring.access, params: scoring.params }
const whileOpen = ['NOT_FOUND', 'ASSESSMENT_CLOSED'] as const
const ofEvidence = [...whileOpen, 'NOT_EVIDENCE'] as const

export const listMySessions = operation({
  id: 'assessments.listMySessions',
  method: 'GET',
  path: '/organisations/:organisationId/sessions',
  summary: { zh: '我参加的考核会，按时间排列', en: 'The sessions in which I have a seat, in the order of time' },
  access: scoring.access,
  params: idParams('organisationId'),
  returns: z.object({ items: z.array(Held.extend({ chairs: z.boolean(), standing: z.enum(standings) })) }),
})

export const getSeatedSession = operation({
  id: 'assessments.getSeatedSession',
  method: 'GET',
  path: scoring.path,
  summary: { zh: '专家看到的考核会', en: 'A session as one of its experts sees it' },
  ...ofExpert,
  returns: SeatedSession,
  fails: whileOpen,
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
  fails: [...whileOpen, 'WRONG_STATE', 'TOO_EARLY', 'NOT_LEADING', 'WENT_ON_WITHOUT', 'ID_TAKEN'],
})

export const putSessionItem = operation({
  id: 'assessments.putSessionItem',
  method: 'PUT',
  path: `${scoring.path}/item`,
  summary: { zh: '转到议程的一项，大家跟着走', en: 'Turn to an item of the agenda; all follow' },
  ...ofExpert,
  body: z.strictObject({ code: IndicatorCode }),
  returns: Done,
  fails: [...whileOpen, 'WRONG_STATE', 'NOT_LEADING', 'WENT_ON_WITHOUT'],
})

export const drawSessionSample = operation({
  id: 'assessments.drawSessionSample',
  method: 'PUT',
  path: `${scoring.path}/sample`,
  summary: { zh: '随机抽几份会议记录当场看，只抽一次', en: 'Draw a few records to be looked at live, once' },
  ...ofExpert,
  body: z.strictObject({}),
  returns: Done,
  fails: [...whileOpen, 'WRONG_STATE', 'NOT_LEADING', 'NOTHING_TO_DRAW', 'WENT_ON_WITHOUT'],
})

export const getEvidence = operation({
  id: 'assessments.getEvidence',
  method: 'GET',
  path: `${scoring.path}/evidence`,
  summary: { zh: '被考核单位各项指标的数字', en: 'The figures of the unit, by indicator' },
  ...ofExpert,
  returns: UnitStanding,
  fails: whileOpen,
})

export const listEvidenceRows = operation({
  id: 'assessments.listEvidenceRows',
  method: 'GET',
  path: `${scoring.path}/evidence/rows`,
  summary: { zh: '查阅一个数字背后的记录，被考核单位看得到谁查阅过', en: 'Open the rows behind a figure; the unit sees who did' },
  ...ofExpert,
  query: FactQuery,
  returns: FactRows,
  fails: ofEvidence,
})

/** `fact`: behind one of whose rows the gathering stands; without it, it is of the sample. */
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
  /** Files that cannot be shown without handing them out. */
  otherFiles: z.int(),
})

export const getEvidenceRecord = operation({
  id: 'assessments.getEvidenceRecord',
  method: 'GET',
  path: `${scoring.path}/evidence/record`,
  summary: { zh: '查阅一份会议记录，被考核单位看得到谁查阅过', en: 'Open the record of a gathering; the unit sees who did' },
  ...ofExpert,
  query: EvidenceQuery,
  returns: EvidenceRecord,
  fails: ofEvidence,
})

export const getEvidencePicture = operation({
  id: 'assessments.getEvidencePicture',
  method: 'GET',
  path: `${scoring.path}/evidence/picture`,
  summary: { zh: '看会议记录里的一张照片，被考核单位看得到谁看过', en: 'Look at a picture of a record; the unit sees who did' },
  ...ofExpert,
  query: EvidenceQuery.extend({ fileId: Id }),
  returns: z.unknown(),
  fails: ofEvidence,
})

export const putPad = operation({
  id: 'assessments.putPad',
  method: 'PUT',
  path: `${scoring.path}/pad`,
  summary: { zh: '暂存我的评分草稿', en: 'Keep the draft of my marks' },
  ...ofExpert,
  /** Only what has changed, so that two devices never undo each other; null takes a mark away. */
  body: z.strictObject({ marks: byIndicator(Points.nullable()), reasons: byIndicator(text(300)) }),
  returns: Written,
  fails: [...whileOpen, 'WRONG_STATE', 'ALREADY_GIVEN', 'WENT_ON_WITHOUT'],
})

export const giveMarks = operation({
  id: 'assessments.giveMarks',
  method: 'PUT',
  path: `${scoring.path}/marks`,
  summary: { zh: '提交我的评分', en: 'Give my marks' },
  ...ofExpert,
  offline: true,
  body: z.strictObject({ marks: byIndicator(Points), reasons: byIndicator(text(300)).default({}) }),
  returns: Done,
  fails: [...whileOpen, 'WRONG_STATE', 'ALREADY_GIVEN', 'REASON_NEEDED', 'WENT_ON_WITHOUT', 'SAME_PERSON'],
})

export const putSessionNote = operation({
  id: 'assessments.putSessionNote',
  method: 'PUT',
  path: `${scoring.path}/notes/:noteId`,
  summary: { zh: '记一条笔记', en: 'Take a note' },
  access: scoring.access,
  params: idParams('organisationId', 'sessionId', 'noteId'),
  offline: true,
  /** `at`: by the device's clock, which an act corrects; without it, now. */
  body: z.strictObject({ code: IndicatorCode.nullable(), text: line(1000), at: Moment.optional() }),
  returns: Done,
  fails: [...whileOpen, 'ID_TAKEN', 'TOO_MANY_NOTES'],
})

export const calibrateMark = operation({
  id: 'assessments.calibrateMark',
  method: 'PUT',
  path: `${scoring.path}/changes/:changeId`,
  summary: { zh: '合议时调整我的一项评分，或说明理由', en: 'In calibration: change one of my marks, or give its reason' },
  access: scoring.access,
  params: idParams('organisationId', 'sessionId', 'changeId'),
  body: z.strictObject({ code: IndicatorCode, mark: Points, reason: line(300) }),
  returns: Done,
  fails: [...whileOpen, 'WRONG_STATE', 'WENT_ON_WITHOUT', 'ID_TAKEN', 'TOO_MANY_CHANGES', 'SAME_PERSON'],
})

export const settleSession = operation({
  id: 'assessments.settleSession',
  method: 'PUT',
  path: `${scoring.path}/settlement`,
  summary: { zh: '组长确定专家组的评分', en: 'The chair settles the marks of the panel' },
  ...ofExpert,
  /** As the chair saw it. */
  body: z.strictObject({ version: Version }),
  returns: Done,
  fails: [...whileOpen, 'WRONG_STATE', 'NOT_LEADING', 'REASON_NEEDED', 'STALE_VERSION', 'WENT_ON_WITHOUT', 'SAME_PERSON'],
})

export const listProgress = operation({
  id: 'assessments.listProgress',
  method: 'GET',
  path: `${assessing.path}/progress`,
  summary: { zh: '各场考核会到了哪一步，谁交了评分', en: 'How far each session is, and who has given their marks' },
  access: assessing.access,
  params: assessing.params,
  /** In the order of areas. */
  returns: z.object({ items: z.array(Held.extend(Progress)) }),
  fails: ['NOT_FOUND'],
})

export const goOnWithout = operation({
  id: 'assessments.goOnWithout',
  method: 'PUT',
  path: `${assessing.path}/progress/:sessionId/missed`,
  summary: { zh: '写明原因，不再等一位专家', en: 'Go on without an expert, with a reason' },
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
    zh: '本组织的考核会：进行到哪一项，专家查阅了什么',
    en: 'The session of this organisation: which item it is at, and what the experts opened',
  },
  access: assessed.access,
  params: assessed.params,
  returns: Live.extend({ openings: z.array(z.object({ id: Id, name: z.string(), what: Sentence, at: Moment })) }),
  fails: ['NOT_FOUND'],
})
