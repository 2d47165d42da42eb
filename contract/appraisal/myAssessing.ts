/** The invitations and appointments of an expert or an assessed unit, and their replies. */
import { z } from 'zod'
import { assessmentStates } from './assessments.ts'
import { operation } from '../operation.ts'
import { Day, Done, Id, idParams, Moment, Version } from '../schemas.ts'
import { Appointment, ConflictDeclaration, Draw, ExpertReply, PoolExpert } from './panelSchemas.ts'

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
