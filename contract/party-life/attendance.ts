/** Attendance: the roll, sign-ins, leave, replies to the notice, and messages from members on patrol. */
import { z } from 'zod'
import { attendanceStates, Contribution, Gathering, gatheringAttenders, gatheringPath, gatheringWriters, leaveReasons } from './meetings.ts'
import { operation } from '../operation.ts'
import { Done, Id, idParams, Moment, text } from '../schemas.ts'

const gatheringParams = idParams('organisationId', 'gatheringId')

export const AttendanceInput = z.strictObject({
  memberId: Id,
  state: z.enum(attendanceStates),
  leaveReason: z.enum(leaveReasons).nullable().default(null),
  deviceAt: Moment,
})

export const putAttendance = operation({
  id: 'meetings.putAttendance',
  method: 'PUT',
  path: `${gatheringPath}/attendance`,
  summary: { zh: '提交点名结果', en: 'Record the roll-call' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: gatheringParams,
  body: z.strictObject({ rows: z.array(AttendanceInput).min(1).max(500) }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_ON_ROSTER', 'VOTES_DO_NOT_ADD_UP'],
})

/**
 * A member signs in with the displayed rotating code, or with one tap during the meeting's time window. This is a hot path, so sign-ins are
 * committed in batches.
 */
export const signInToGathering = operation({
  id: 'meetings.signInToGathering',
  method: 'PUT',
  path: `${gatheringPath}/sign-ins/:memberId`,
  summary: { zh: '签到（扫动态码，或线上参会自行确认）', en: 'Sign in to a gathering by rotating code or online confirmation' },
  offline: true,
  access: { may: 'attend:gathering', within: 'organisationId', expect: gatheringAttenders },
  params: idParams('organisationId', 'gatheringId', 'memberId'),
  body: z.strictObject({
    how: z.enum(['CODE', 'ONLINE']),
    /** The token of the rotating code, or the six digits below it; needed when `how` is CODE. */
    token: z.string().max(80).optional(),
    deviceAt: Moment,
  }),
  returns: z.object({ memberId: Id, state: z.enum(attendanceStates), confirmedAt: Moment, repeated: z.boolean() }),
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_ON_ROSTER', 'CODE_EXPIRED', 'NOT_YOURS', 'OUTSIDE_WINDOW', 'BUSY'],
})

export const getSignInCode = operation({
  id: 'meetings.getSignInCode',
  method: 'GET',
  path: `${gatheringPath}/sign-in-code`,
  summary: {
    zh: '获取动态签到码（≤60 秒有效）和六位数字码（≤2 分钟有效）',
    en: 'Get the rotating sign-in code (valid up to 60 s) and six-digit code (up to 2 min)',
  },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: gatheringParams,
  returns: z.object({ token: z.string(), validUntil: Moment, url: z.string(), digits: z.string() }),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

export const askLeave = operation({
  id: 'meetings.askLeave',
  method: 'PUT',
  path: `${gatheringPath}/leave/:memberId`,
  summary: { zh: '请假', en: 'Ask for leave' },
  offline: true,
  access: { may: 'attend:gathering', within: 'organisationId', expect: gatheringAttenders },
  params: idParams('organisationId', 'gatheringId', 'memberId'),
  body: z.strictObject({ reason: z.enum(leaveReasons), note: text(200).default('') }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_YOURS'],
})

/** Confirms attendance before the gathering and withdraws any leave request. */
export const answerNotice = operation({
  id: 'meetings.answerNotice',
  method: 'PUT',
  path: `${gatheringPath}/answers/:memberId`,
  summary: { zh: '回复会议通知，确认参加', en: 'Confirm that I will attend a gathering' },
  offline: true,
  access: { may: 'attend:gathering', within: 'organisationId', expect: gatheringAttenders },
  params: idParams('organisationId', 'gatheringId', 'memberId'),
  body: z.strictObject({ coming: z.literal(true) }),
  returns: Done,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_YOURS', 'NOT_ON_ROSTER'],
})

/** Patrol mode: a member who is travelling contributes a text, or a voice note uploaded earlier as a file. */
export const putContribution = operation({
  id: 'meetings.putContribution',
  method: 'PUT',
  path: `${gatheringPath}/contributions/:contributionId`,
  summary: { zh: '提交途中的文字或语音发言', en: 'Submit a remote text or voice contribution' },
  offline: true,
  access: { may: 'attend:gathering', within: 'organisationId', expect: gatheringAttenders },
  params: idParams('organisationId', 'gatheringId', 'contributionId'),
  body: z.strictObject({ text: text(2000).default(''), fileId: Id.nullable().default(null), deviceAt: Moment }),
  returns: Contribution,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'NOT_ON_ROSTER', 'ID_TAKEN'],
})

export const decideContribution = operation({
  id: 'meetings.decideContribution',
  method: 'PUT',
  path: `${gatheringPath}/contributions/:contributionId/decision`,
  summary: { zh: '认定途中发言是否计为线上到会', en: 'Decide whether a remote contribution counts as online attendance' },
  offline: true,
  access: { may: 'write:gathering', within: 'organisationId', afterEnd: true, expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId', 'contributionId'),
  body: z.strictObject({ counts: z.boolean() }),
  returns: Gathering,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'VOTES_DO_NOT_ADD_UP'],
})
