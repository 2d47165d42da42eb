/** Panels and schedule (专家组和日程): the expert pool, the random draw of panels, session times and rooms, and invitations. */
import { z } from 'zod'
import { assessing } from './assessments.ts'
import { operation } from '../operation.ts'
import { ringStates } from '../core/rooms.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, Moment, Sentence, text, optionalVersion } from '../schemas.ts'
import {
  Appointment,
  Away,
  ConflictDeclaration,
  expertFields,
  ExpertHours,
  ExpertReply,
  Field,
  Former,
  Frame,
  intBetween,
  Panels,
} from './panelSchemas.ts'

export * from './myAssessing.ts'
// By name, because the OpenAPI file gets a component for each exported schema.
export {
  Appointment,
  Away,
  conflictGrounds,
  Draw,
  expertFields,
  ExpertHours,
  expertStates,
  Former,
  Frame,
  Panels,
  PanelUnit,
  PoolExpert,
} from './panelSchemas.ts'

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

/** Messages that describe the effects of a change. */
const ChangeEffects = z.object({ sentences: z.array(Sentence) })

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
