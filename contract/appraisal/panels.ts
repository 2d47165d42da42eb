/** 专家组和日程: who may assess, who is drawn for which unit, when and in which room; and what each of them is told. */
import { z } from 'zod'
import { assessing, assessmentStates, sessionStates } from './assessments.ts'
import { operation } from '../operation.ts'
import { ringStates } from '../core/rooms.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence, text } from '../schemas.ts'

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
  INVITED: { zh: '还没答复', en: 'No answer yet' },
  ACCEPTED: { zh: '参加', en: 'Takes part' },
  LEFT: { zh: '不参加', en: 'Does not take part' },
})

/** Why somebody must not assess a unit 回避事由. The first two are found in the records; what the records lack can be declared. */
export const conflictGrounds = vocabulary({
  SAME_UNIT: { zh: '本单位', en: 'Own unit' },
  FORMER_POST: { zh: '曾在那里任职', en: 'Former post' },
  KIN: { zh: '有亲属', en: 'Kin' },
  OTHER: { zh: '其他利害关系', en: 'Another interest' },
})

const between = (least: number, most: number) => {
  const error = `请填 ${least} 到 ${most} 之间的整数 / a whole number from ${least} to ${most}`
  return z.int(error).min(least, error).max(most, error)
}
const Clock = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, '请写成 08:30 这样的时刻 / write a time like 08:30')
const endsLater = { path: ['until'], error: '结束要晚于开始 / it must end after it begins' }
const Field = z.enum(expertFields)

/** When somebody cannot be there. */
export const Away = z
  .array(z.strictObject({ from: Moment, until: Moment }).refine(({ from, until }) => Date.parse(from) < Date.parse(until), endsLater))
  .max(20, '最多 20 段时间 / 20 at most')

/** As `Frame` in rules/appraisal/sittings.ts. */
export const Frame = z.strictObject({
  days: z
    .array(Day)
    .min(1, '至少选一天 / choose a day')
    .max(15, '最多 15 天 / 15 days at most')
    .refine((days) => new Set(days).size === days.length, '同一天只选一次 / choose each day once'),
  hours: z
    .array(z.strictObject({ from: Clock, until: Clock }).refine(({ from, until }) => from < until, endsLater))
    .min(1)
    .max(3)
    .refine(
      (all) => all.every(({ from }, n) => from >= (all[n - 1]?.until ?? '')),
      '下午要在上午之后 / the parts of a day must not overlap',
    ),
  reading: between(0, 120),
  talk: between(15, 240),
  pause: between(0, 60),
  rooms: between(1, 20),
})

/** How it was done before, such as 11 days on the road with 30 experts. */
export const Former = z.strictObject({ how: line(30), days: between(1, 90), experts: between(1, 500) })

const Conflict = z.object({ unitId: Id, ground: z.enum(conflictGrounds), byName: z.string().nullable() })

export const PoolExpert = z.object({
  accountId: Id,
  name: z.string(),
  about: z.string(),
  fields: z.array(Field),
  state: z.enum(expertStates),
  away: Away,
  /** `byName`: who declared it; null where it was found in the records. */
  conflicts: z.array(Conflict),
})

const Seat = z.object({ accountId: Id, name: z.string(), chairs: z.boolean(), recused: z.boolean() })
const Place = z.object({ room: z.int(), start: Moment })

export const PanelUnit = z.object({
  unitId: Id,
  sessionId: Id,
  name: z.string(),
  state: z.enum(sessionStates),
  panel: z.int().nullable(),
  seats: z.array(Seat),
  away: Away,
  /** Where the schedule has it, and what its people were told. */
  planned: Place.nullable(),
  announced: Place.nullable(),
  confirmed: z.boolean(),
})

/** What `drawPanels` in rules/appraisal/panels.ts was asked; experts by their ids alone. */
const DrawAsked = z.object({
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
  /** Why it was drawn again. */
  reason: z.string(),
  /** SHA-256 of the seed, in hex. */
  seedHash: z.string(),
  /** Null until the schedule is announced. */
  published: z
    .object({ asked: DrawAsked, panels: z.array(z.object({ experts: z.array(z.string()), units: z.array(z.string()) })) })
    .nullable(),
})

/** A seat that was left, and the lot for it: `drawReplacement` in rules/appraisal/panels.ts repeats it. */
const Replacement = z.object({
  unitId: Id,
  leftId: Id,
  at: Moment,
  /** Empty until somebody is drawn. */
  seed: z.string(),
  among: DrawAsked.shape.experts,
  field: z.string().nullable(),
  drawnId: Id.nullable(),
})

export const ExpertHours = z.object({
  scheduled: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  held: z.object({ hours: z.number(), days: z.int(), sentence: Sentence }),
  former: z.array(Former.extend({ hours: z.number(), sentence: Sentence })),
})

export const Panels = z.object({
  experts: z.array(PoolExpert),
  units: z.array(PanelUnit),
  /** The newest first. */
  draws: z.array(Draw),
  /** What the last draw asked of each panel. */
  seats: z.array(z.string().nullable()),
  replacements: z.array(Replacement),
  frame: Frame.nullable(),
  county: z.string(),
  clashes: z.array(z.object({ what: z.string(), unitIds: z.array(Id), sentence: Sentence })),
  hours: ExpertHours.nullable(),
})

const { path, access, params } = assessing
const of = <Name extends string>(...more: Name[]) =>
  idParams<Name | 'organisationId' | 'assessmentId'>('organisationId', 'assessmentId', ...more)

export const getPanels = operation({
  id: 'assessments.getPanels',
  method: 'GET',
  path: `${path}/panels`,
  summary: { zh: '专家库、抽签、各单位的专家组和日程', en: 'The pool, the draws, and each unit’s panel and time' },
  access,
  params,
  returns: Panels,
})

export const listExpertEntries = operation({
  id: 'assessments.listExpertEntries',
  method: 'GET',
  path: `${path}/candidates`,
  summary: { zh: '本级、上级和下级专家名册里可以邀请的人', en: 'Who can be invited from the registers of experts here, above and below' },
  access,
  params,
  returns: z.object({ items: z.array(z.object({ memberId: Id, name: z.string(), about: z.string(), fields: z.array(Field) })) }),
})

export const inviteExperts = operation({
  id: 'assessments.inviteExperts',
  method: 'POST',
  path: `${path}/experts`,
  summary: { zh: '邀请专家：名册里的人，或本级和下级的党员', en: 'Invite experts: people of a register, or members here and below' },
  access,
  params,
  body: z.strictObject({
    experts: z
      .array(z.strictObject({ memberId: Id, fields: z.array(Field).max(expertFields.length) }))
      .min(1, '请先选人 / choose somebody')
      .max(100),
  }),
  returns: Done,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'POSTS_SEPARATE'],
})

/** Whoever leaves gives up the sessions that have not been held, and others are drawn for them. */
const Answer = z.strictObject({ takesPart: z.boolean().optional(), away: Away.optional() })
/** What has followed from it. */
const Followed = z.object({ sentences: z.array(Sentence) })
const Declared = z.strictObject({ ground: z.enum(conflictGrounds) })

export const putExpert = operation({
  id: 'assessments.putExpert',
  method: 'PUT',
  path: `${path}/experts/:accountId`,
  summary: { zh: '登记专家的专长、是否参加、哪些时间不行', en: 'Note what an expert knows, whether they take part, and when they cannot' },
  access,
  params: of('accountId'),
  body: Answer.extend({ fields: z.array(Field).max(expertFields.length).optional() }),
  returns: Followed,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'POSTS_SEPARATE'],
})

export const putConflict = operation({
  id: 'assessments.putConflict',
  method: 'PUT',
  path: `${path}/experts/:accountId/conflicts/:unitId`,
  summary: {
    zh: '登记回避；已在组里的退出，评分不再计入，另抽一人',
    en: 'Declare a conflict; whoever sits stands aside, and another is drawn',
  },
  access,
  params: of('accountId', 'unitId'),
  body: Declared,
  returns: Followed,
  fails: ['WRONG_STATE', 'SAME_PERSON', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})

export const fillSeats = operation({
  id: 'assessments.fillSeats',
  method: 'POST',
  path: `${path}/replacements`,
  summary: { zh: '为还空着的席位补抽专家', en: 'Draw experts for the seats that are still empty' },
  access,
  params,
  body: z.strictObject({}),
  returns: Followed,
  fails: ['WRONG_STATE'],
})

export const putDraw = operation({
  id: 'assessments.putDraw',
  method: 'PUT',
  path: `${path}/draws/:drawId`,
  summary: { zh: '抽签分组；重抽要写明原因', en: 'Draw the panels; drawing again needs a reason' },
  access,
  params: of('drawId'),
  body: z.strictObject({
    panels: between(1, 40),
    size: between(1, 9),
    /** Each panel has a seat for each of these. */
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
  summary: { zh: '登记一个单位哪些时间不行', en: 'Note when a unit cannot be there' },
  access,
  params: of('unitId'),
  body: z.strictObject({ away: Away }),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const putSchedule = operation({
  id: 'assessments.putSchedule',
  method: 'PUT',
  path: `${path}/schedule`,
  summary: { zh: '排日程；排不出时说明原因和办法，原日程不变', en: 'Solve the schedule, or say why not and what would help' },
  access,
  params,
  body: z.strictObject({ frame: Frame, former: z.array(Former).max(4).default([]) }),
  returns: z.object({
    /** Null when it was solved. Otherwise nothing has changed. */
    obstacle: z.object({ sentence: Sentence, helps: z.array(z.object({ sentence: Sentence, frame: Frame.nullable() })) }).nullable(),
  }),
  fails: ['WRONG_STATE'],
})

export const moveSessions = operation({
  id: 'assessments.moveSessions',
  method: 'POST',
  path: `${path}/schedule/moves`,
  summary: { zh: '手工调整场次；有冲突的日程不能发出', en: 'Move sessions by hand; a schedule with a clash cannot be announced' },
  access,
  params,
  body: z.strictObject({
    moves: z
      .array(z.strictObject({ unitId: Id, room: between(1, 20), start: Moment }))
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
    zh: '发出日程并公布抽签；再发时只通知有变动的',
    en: 'Announce the schedule and publish the draw; later only changes are told',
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
  summary: { zh: '考核日程和专家用时（PDF）', en: 'The schedule with the experts’ hours, as PDF' },
  access,
  params,
  returns: z.unknown(),
  fails: ['WRONG_STATE', 'BUSY'],
})

/** A session as its people were told of it. The panel reads from `start`; the unit joins at `talkStart`. */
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

const Mine = z.object({
  assessmentId: Id,
  title: z.string(),
  organisationId: Id,
  organisationName: z.string(),
  state: z.enum(assessmentStates),
  /** In which one acts in it. */
  postId: Id,
  /** The days that are planned, once there are any. */
  days: z.array(Day),
  draws: z.array(Draw),
})

export const Invitation = Mine.extend({
  expert: PoolExpert,
  units: z.array(z.object({ unitId: Id, name: z.string() })),
  appointments: z.array(Appointment),
})

export const UnitAppointment = Mine.extend({ appointment: Appointment, confirmed: z.boolean(), cannot: z.boolean() })

/** Whoever follows a notice need not first choose a post: each of these finds the one it is done in. */
const mine = { self: true } as const

export const listMyAssessing = operation({
  id: 'assessments.listMyAssessing',
  method: 'GET',
  path: '/me/assessing',
  summary: { zh: '我的考核安排：作为专家，或作为被考核单位', en: 'My part in assessments: as an expert, or for a unit' },
  access: mine,
  returns: z.object({ invitations: z.array(Invitation), appointments: z.array(UnitAppointment) }),
})

export const answerAsExpert = operation({
  id: 'assessments.answerAsExpert',
  method: 'PUT',
  path: '/me/assessing/:assessmentId',
  summary: { zh: '答复是否担任专家、哪些时间不行', en: 'Say whether I take part as an expert, and when I cannot' },
  access: mine,
  params: idParams('assessmentId'),
  body: Answer,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const declareMyConflict = operation({
  id: 'assessments.declareMyConflict',
  method: 'PUT',
  path: '/me/assessing/:assessmentId/conflicts/:unitId',
  summary: { zh: '申报我应当回避的单位，不能撤回', en: 'Declare a unit that I must not assess; it cannot be taken back' },
  access: mine,
  params: idParams('assessmentId', 'unitId'),
  body: Declared,
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const answerAppointment = operation({
  id: 'assessments.answerAppointment',
  method: 'PUT',
  path: '/me/appointments/:sessionId',
  summary: { zh: '被考核单位答复：准时参加，或这个时间不行', en: 'A unit answers: we will be there, or we cannot then' },
  access: mine,
  params: idParams('sessionId'),
  /** `start`: the time that was seen. */
  body: z.strictObject({ start: Moment, comes: z.boolean() }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'STALE_VERSION'],
})

export const deskParts = vocabulary({
  CHAIR: { zh: '组长', en: 'Chair' },
  EXPERT: { zh: '专家', en: 'Expert' },
  UNIT: { zh: '单位', en: 'Unit' },
})

/** An expert, or the unit as one. */
const Awaited = z.object({
  id: Id,
  name: z.string(),
  part: z.enum(deskParts),
  /** In the video room now. */
  here: z.boolean(),
  /** Minutes since they were due, while they are not here; never kept. */
  late: z.int().nullable(),
  ring: z.enum(ringStates).nullable(),
})

export const Desk = z.object({
  /** Today if it has sessions; else the next day that has, or the last. Null until a schedule is announced. */
  day: Day.nullable(),
  /** Those of that day, and whichever is being held, by their time. */
  sessions: z.array(Appointment.omit({ experts: true }).extend({ people: z.array(Awaited), canCall: z.boolean(), hasVideo: z.boolean() })),
  hours: ExpertHours.nullable(),
})

export const getDesk = operation({
  id: 'assessments.getDesk',
  method: 'GET',
  path: `${path}/desk`,
  summary: { zh: '专家席：各考核室、当天的日程、谁还没到', en: 'The experts’ desk: the rooms, the schedule of the day, who is late' },
  access,
  params,
  returns: Desk,
})

export const callToSession = operation({
  id: 'assessments.callToSession',
  method: 'POST',
  path: `${path}/desk/calls`,
  summary: { zh: '呼叫一场考核的专家或单位', en: 'Ring an expert of a session, or its unit' },
  access,
  params,
  body: z.strictObject({ sessionId: Id, whom: Id }),
  returns: Done,
  fails: ['WRONG_STATE'],
})
