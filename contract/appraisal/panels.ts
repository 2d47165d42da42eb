/** Panels and schedule (专家组和日程): the expert pool, the random draw of panels, session times and rooms, and invitations. */
import { z } from 'zod'
import { assessing, assessmentStates, sessionStates } from './assessments.ts'
import { operation } from '../operation.ts'
import { ringStates } from '../core/rooms.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence, text, optionalVersion, Version } from '../schemas.ts'

export const expertFields = vocabulary({
  PARTY: { zh: '基层党建', en: 'Party organisations' },
  GOVERNANCE: { zh: '基层治理', en: 'Governance' },
  AGRICULTURE: { zh: '农业', en: 'Agriculture' },
  MEDICINE: { zh: '医疗卫生', en: 'Medicine' },
  EDUCATION: { zh: '教育', en: 'Education' },
  ENGINEERING: { zh: '工程技术', en: 'Engineering' },
  CULTURE: { zh: '文化', en: 'Culture' },
})

export const expertStates = vocabulary({
  INVITED: { zh: '待回复', en: 'Awaiting reply' },
  ACCEPTED: { zh: '已确认参加', en: 'Accepted' },
  LEFT: { zh: '不参加', en: 'Declined' },
})

/**
 * Conflicts of interest (回避事由) that bar an expert from a unit. The first two are detected in the records; any that the records miss can
 * be declared.
 */
export const conflictGrounds = vocabulary({
  SAME_UNIT: { zh: '本单位', en: 'Own unit' },
  FORMER_POST: { zh: '曾任职单位', en: 'Former employer' },
  KIN: { zh: '亲属关系', en: 'Family tie' },
  OTHER: { zh: '其他利害关系', en: 'Other conflict of interest' },
})

const intBetween = (min: number, max: number) => {
  const error = `请输入 ${min} 到 ${max} 之间的整数 / enter a whole number from ${min} to ${max}`
  return z.int(error).min(min, error).max(max, error)
}
const TimeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, '请输入时间，如 08:30 / enter a time such as 08:30')
const endsLater = { path: ['until'], error: '结束时间须晚于开始时间 / the end must be after the start' }
const Field = z.enum(expertFields)

/** Periods in which an expert or unit is unavailable. */
export const Away = z
  .array(z.strictObject({ from: Moment, until: Moment }).refine(({ from, until }) => Date.parse(from) < Date.parse(until), endsLater))
  .max(20, '最多 20 个时段 / up to 20 periods')

/** Scheduling constraints. Matches `Frame` in rules/appraisal/sessionTimes.ts. */
export const Frame = z.strictObject({
  days: z
    .array(Day)
    .min(1, '请至少选择一天 / select at least one day')
    .max(15, '最多 15 天 / 15 days at most')
    .refine((days) => new Set(days).size === days.length, '日期不能重复 / dates must not repeat'),
  hours: z
    .array(z.strictObject({ from: TimeOfDay, until: TimeOfDay }).refine(({ from, until }) => from < until, endsLater))
    .min(1)
    .max(3)
    .refine(
      (all) => all.every(({ from }, n) => from >= (all[n - 1]?.until ?? '')),
      '下午时段须晚于上午时段 / morning and afternoon must not overlap',
    ),
  reading: intBetween(0, 120),
  talk: intBetween(15, 240),
  pause: intBetween(0, 60),
  rooms: intBetween(1, 20),
})

/** An earlier assessment method, for comparison: for example 11 days of travel with 30 experts. */
export const Former = z.strictObject({ how: line(30), days: intBetween(1, 90), experts: intBetween(1, 500) })

const Conflict = z.object({ unitId: Id, ground: z.enum(conflictGrounds), byName: z.string().nullable() })

export const PoolExpert = z.object({
  accountId: Id,
  name: z.string(),
  about: z.string(),
  fields: z.array(Field),
  state: z.enum(expertStates),
  away: Away,
  /** `byName` is the person who declared the conflict; null if it was detected in the records. */
  conflicts: z.array(Conflict),
})

const Seat = z.object({ accountId: Id, name: z.string(), chairs: z.boolean(), recused: z.boolean() })
const RoomSlot = z.object({ room: z.int(), start: Moment })

export const PanelUnit = z.object({
  unitId: Id,
  sessionId: Id,
  name: z.string(),
  state: z.enum(sessionStates),
  panel: z.int().nullable(),
  seats: z.array(Seat),
  away: Away,
  awayVersion: Version,
  /** `planned`: room and time in the current schedule. `announced`: room and time last sent to the participants. */
  planned: RoomSlot.nullable(),
  announced: RoomSlot.nullable(),
  confirmed: z.boolean(),
})

/** The input of `drawPanels` in rules/appraisal/panels.ts. Experts appear by id only. */
const DrawInput = z.object({
  seed: z.string(),
  experts: z.array(z.object({ id: z.string(), fields: z.array(z.string()), conflicts: z.array(z.string()) })),
  units: z.array(z.object({ id: z.string(), name: z.string() })),
  panels: z.int(),
  seats: z.array(z.string().nullable()),
})

export const Draw = z.object({
  id: Id,
  turn: z.int(),
  at: Moment,
  byName: z.string(),
  /** The reason for repeating the draw. */
  reason: z.string(),
  /** SHA-256 of the seed, in hex. */
  seedHash: z.string(),
  /** Null until the schedule is announced. */
  published: z
    .object({ asked: DrawInput, panels: z.array(z.object({ experts: z.array(z.string()), units: z.array(z.string()) })) })
    .nullable(),
})

/** A vacated seat and the draw that fills it. `drawReplacement` in rules/appraisal/panels.ts reproduces the draw. */
const Replacement = z.object({
  unitId: Id,
  leftId: Id,
  at: Moment,
  /** Empty until a replacement is drawn. */
  seed: z.string(),
  among: DrawInput.shape.experts,
  field: z.string().nullable(),
  drawnId: Id.nullable(),
})

export const ExpertHours = z.object({
  scheduled: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  held: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  former: z.array(Former.extend({ hours: z.number(), sentence: Sentence })),
})

export const Panels = z.object({
  /** `version` covers `fields` and `away`. */
  experts: z.array(PoolExpert.extend({ version: Version })),
  units: z.array(PanelUnit),
  /** Newest first. */
  draws: z.array(Draw),
  /** The field of expertise that the last draw required for each seat of a panel. */
  seats: z.array(z.string().nullable()),
  replacements: z.array(Replacement),
  frame: Frame.nullable(),
  /** Covers `frame` and the earlier methods in `hours`. */
  scheduleVersion: Version,
  county: z.string(),
  clashes: z.array(z.object({ what: z.string(), unitIds: z.array(Id), sentence: Sentence })),
  hours: ExpertHours.nullable(),
})

const { path, access, params } = assessing
const assessmentParams = <Name extends string>(...more: Name[]) =>
  idParams<Name | 'organisationId' | 'assessmentId'>('organisationId', 'assessmentId', ...more)

export const getPanels = operation({
  id: 'assessments.getPanels',
  method: 'GET',
  path: `${path}/panels`,
  summary: { zh: '查询专家库、抽签结果、专家组和日程', en: 'Get the expert pool, draws, panels and schedule' },
  access,
  params,
  returns: Panels,
})

export const listExpertEntries = operation({
  id: 'assessments.listExpertEntries',
  method: 'GET',
  path: `${path}/candidates`,
  summary: {
    zh: '查询本级及上下级名册中可邀请的专家',
    en: 'List the experts who can be invited from own, superior and subordinate registers',
  },
  access,
  params,
  returns: z.object({ items: z.array(z.object({ memberId: Id, name: z.string(), about: z.string(), fields: z.array(Field) })) }),
})

export const inviteExperts = operation({
  id: 'assessments.inviteExperts',
  method: 'POST',
  path: `${path}/experts`,
  summary: { zh: '邀请名册内专家或本级及下级党员担任专家', en: 'Invite experts from a register or from own and subordinate members' },
  access,
  params,
  body: z.strictObject({
    experts: z
      .array(z.strictObject({ memberId: Id, fields: z.array(Field).max(expertFields.length) }))
      .min(1, '请选择专家 / select an expert')
      .max(100),
  }),
  returns: Done,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'POSTS_SEPARATE'],
})

/** An expert who withdraws loses the sessions not yet held, and replacements are drawn. */
const ExpertReply = z.strictObject({ takesPart: z.boolean().optional(), away: Away.optional(), ...optionalVersion })
/** Messages that describe the effects of a change. */
const ChangeEffects = z.object({ sentences: z.array(Sentence) })
const ConflictDeclaration = z.strictObject({ ground: z.enum(conflictGrounds) })

export const putExpert = operation({
  id: 'assessments.putExpert',
  method: 'PUT',
  path: `${path}/experts/:accountId`,
  summary: { zh: '登记专家的专长、参加意向和无法参加的时段', en: "Record an expert's fields, participation and unavailable times" },
  access,
  params: assessmentParams('accountId'),
  body: ExpertReply.extend({ fields: z.array(Field).max(expertFields.length).optional() }),
  returns: ChangeEffects,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'POSTS_SEPARATE', 'STALE_VERSION'],
})

export const putConflict = operation({
  id: 'assessments.putConflict',
  method: 'PUT',
  path: `${path}/experts/:accountId/conflicts/:unitId`,
  summary: {
    zh: '登记专家回避并补抽（原评分不再计入）',
    en: "Declare an expert's conflict of interest and draw a replacement",
  },
  access,
  params: assessmentParams('accountId', 'unitId'),
  body: ConflictDeclaration,
  returns: ChangeEffects,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const fillSeats = operation({
  id: 'assessments.fillSeats',
  method: 'POST',
  path: `${path}/replacements`,
  slow: true,
  summary: { zh: '为空缺席位补抽专家', en: 'Draw experts for the seats that are still empty' },
  access,
  params,
  body: z.strictObject({}),
  returns: ChangeEffects,
  fails: ['WRONG_STATE'],
})

export const putDraw = operation({
  id: 'assessments.putDraw',
  method: 'PUT',
  path: `${path}/draws/:drawId`,
  summary: { zh: '抽签分组（重抽须说明原因）', en: 'Draw the panels; drawing again needs a reason' },
  access,
  params: assessmentParams('drawId'),
  body: z.strictObject({
    panels: intBetween(1, 40),
    size: intBetween(1, 9),
    /** Each panel has one seat for each of these fields. */
    fields: z.array(Field).max(9).default([]),
    reason: text(200).default(''),
  }),
  returns: Done,
  fails: ['WRONG_STATE', 'ID_TAKEN', 'NO_DRAW'],
})

export const putUnitAway = operation({
  id: 'assessments.putUnitAway',
  method: 'PUT',
  path: `${path}/units/:unitId/away`,
  summary: { zh: '登记单位无法参加的时段', en: "Record a unit's unavailable times" },
  access,
  params: assessmentParams('unitId'),
  body: z.strictObject({ away: Away, ...optionalVersion }),
  returns: Done,
  fails: ['WRONG_STATE', 'STALE_VERSION'],
})

export const putSchedule = operation({
  id: 'assessments.putSchedule',
  method: 'PUT',
  path: `${path}/schedule`,
  slow: true,
  summary: { zh: '自动编排日程（失败时返回原因和建议）', en: 'Generate the schedule, or return the obstacle and suggestions' },
  access,
  params,
  body: z.strictObject({ frame: Frame, former: z.array(Former).max(4).default([]), ...optionalVersion }),
  returns: z.object({
    /** Null on success. Otherwise the schedule is unchanged. */
    obstacle: z.object({ sentence: Sentence, helps: z.array(z.object({ sentence: Sentence, frame: Frame.nullable() })) }).nullable(),
  }),
  fails: ['WRONG_STATE', 'STALE_VERSION'],
})

export const moveSessions = operation({
  id: 'assessments.moveSessions',
  method: 'POST',
  path: `${path}/schedule/moves`,
  slow: true,
  summary: { zh: '手工调整考核场次（有冲突时不能发布）', en: 'Move sessions by hand; a schedule with a clash cannot be announced' },
  access,
  params,
  body: z.strictObject({
    moves: z
      .array(z.strictObject({ unitId: Id, room: intBetween(1, 20), start: Moment }))
      .min(1)
      .max(20),
  }),
  returns: z.object({ clashes: Panels.shape.clashes }),
  fails: ['WRONG_STATE'],
})

export const announceSchedule = operation({
  id: 'assessments.announceSchedule',
  method: 'POST',
  path: `${path}/schedule/announcement`,
  summary: {
    zh: '发布日程和抽签结果（再次发布仅通知变动）',
    en: 'Announce the schedule and draw; later announcements notify only of changes',
  },
  access,
  params,
  body: z.strictObject({}),
  returns: z.object({ sessions: z.int() }),
  fails: ['WRONG_STATE', 'SCHEDULE_CLASHES'],
})

export const getSchedulePaper = operation({
  id: 'assessments.getSchedulePaper',
  method: 'GET',
  path: `${path}/schedule/paper`,
  summary: { zh: '下载考核日程和专家用时（PDF）', en: "Download the schedule with the experts' hours (PDF)" },
  access,
  params,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

/** A session as announced to its participants. The panel reads the material from `start`; the unit joins at `talkStart`. */
export const Appointment = z.object({
  sessionId: Id,
  unitId: Id,
  unitName: z.string(),
  state: z.enum(sessionStates),
  panel: z.int(),
  room: z.int(),
  start: Moment,
  talkStart: Moment,
  end: Moment,
  experts: z.array(z.object({ name: z.string(), chairs: z.boolean() })),
})

const MyAssessment = z.object({
  assessmentId: Id,
  title: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  state: z.enum(assessmentStates),
  /** The post in which the caller acts in this assessment. */
  postId: Id,
  /** The scheduled days; empty until there is a schedule. */
  days: z.array(Day),
  draws: z.array(Draw),
})

export const Invitation = MyAssessment.extend({
  expert: PoolExpert,
  /** The version of `expert.away`. */
  awayVersion: Version,
  units: z.array(z.object({ unitId: Id, name: z.string() })),
  appointments: z.array(Appointment),
})

export const UnitAppointment = MyAssessment.extend({ appointment: Appointment, confirmed: z.boolean(), cannot: z.boolean() })

/** These operations find the caller's post themselves, so a user who opens a notification need not select a post first. */
const selfAccess = { self: true } as const

export const listMyAssessing = operation({
  id: 'assessments.listMyAssessing',
  method: 'GET',
  path: '/me/assessing',
  summary: { zh: '查询本人的考核安排', en: "List my assessment invitations and my unit's appointments" },
  access: selfAccess,
  returns: z.object({ invitations: z.array(Invitation), appointments: z.array(UnitAppointment) }),
})

export const answerAsExpert = operation({
  id: 'assessments.answerAsExpert',
  method: 'PUT',
  path: '/me/assessing/:assessmentId',
  summary: { zh: '答复专家邀请并填写无法参加的时段', en: 'Reply to an expert invitation and give my unavailable times' },
  access: selfAccess,
  params: idParams('assessmentId'),
  body: ExpertReply,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const declareMyConflict = operation({
  id: 'assessments.declareMyConflict',
  method: 'PUT',
  path: '/me/assessing/:assessmentId/conflicts/:unitId',
  summary: { zh: '申报本人回避的单位（不可撤回）', en: 'Declare my conflict of interest with a unit (irreversible)' },
  access: selfAccess,
  params: idParams('assessmentId', 'unitId'),
  body: ConflictDeclaration,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const answerAppointment = operation({
  id: 'assessments.answerAppointment',
  method: 'PUT',
  path: '/me/appointments/:sessionId',
  summary: { zh: '答复本单位能否按时参加考核', en: "Confirm or decline the time of my unit's session" },
  access: selfAccess,
  params: idParams('sessionId'),
  /** `start` is the start time that the caller saw. */
  body: z.strictObject({ start: Moment, comes: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const deskParts = vocabulary({
  CHAIR: { zh: '组长', en: 'Chair' },
  EXPERT: { zh: '专家', en: 'Expert' },
  UNIT: { zh: '单位', en: 'Unit' },
})

/** An expected participant: one expert, or the unit as a whole. */
const ExpectedParticipant = z.object({
  id: Id,
  name: z.string(),
  part: z.enum(deskParts),
  /** In the video room now. */
  here: z.boolean(),
  /** Minutes late, while still absent. Never stored. */
  late: z.int().nullable(),
  ring: z.enum(ringStates).nullable(),
})

export const Desk = z.object({
  /** Today if it has sessions, otherwise the next day with sessions, otherwise the last one. Null until a schedule is announced. */
  day: Day.nullable(),
  /** The sessions of `day` plus any session in progress, sorted by time. */
  sessions: z.array(
    Appointment.omit({ experts: true }).extend({ people: z.array(ExpectedParticipant), canCall: z.boolean(), hasVideo: z.boolean() }),
  ),
  hours: ExpertHours.nullable(),
})

export const getDesk = operation({
  id: 'assessments.getDesk',
  method: 'GET',
  path: `${path}/desk`,
  summary: { zh: '查询专家席的考核室、当日日程和到场情况', en: "Get the experts' desk: rooms, the day's schedule and late participants" },
  access,
  params,
  returns: Desk,
})

export const callToSession = operation({
  id: 'assessments.callToSession',
  method: 'POST',
  path: `${path}/desk/calls`,
  summary: { zh: '呼叫参加考核会的专家或单位', en: 'Call an expert or the unit into a session' },
  access,
  params,
  body: z.strictObject({ sessionId: Id, whom: Id }),
  returns: Done,
  fails: ['WRONG_STATE'],
})
