/** Check-in, roll call and leave. Each mark carries the time at which it was made, and the latest holds, so offline marks may arrive in any order. */
import { activeStates } from '#contract/education/classes'
import {
  checkInLeadMinutes,
  type checkIn as checkInOperation,
  type Lesson,
  type LessonAttendance,
  type putRollCall as rollCallOperation,
} from '#contract/education/timetable'
import type { BodyOf, ParamsOf } from '#contract/operation'
import { findCompleted } from '#modules/party-life/study'
import { assertWithinRateLimit, type Context, domainError, insert, type Node, rateLimit, sql, validationError } from '#platform'
import { assertNotCancelled, getOwnEnrolment, type Keys, listLearners, type OwnClass } from '../classes/read.ts'
import { formatLessonTime, getLesson } from './read.ts'

type LessonParams = ParamsOf<typeof checkInOperation>

export interface Mark {
  lessonId: string
  memberId: string
  state: LessonAttendance
  reason: string
}

/** Lists these members' marks. A learner who has completed the course of an online lesson has attended it. */
export async function listAttendance(ctx: Context, lessons: readonly Lesson[], memberIds: readonly string[]): Promise<Mark[]> {
  const online = lessons.filter(({ packId }) => packId !== null)
  const [stored, completed] = await Promise.all([
    ctx.query(sql<Mark>`
      select lesson_id, member_id, state, reason from training.attendance
      where lesson_id = any(${lessons.map(({ id }) => id)}::uuid[]) and member_id = any(${memberIds}::uuid[])`),
    findCompleted(
      ctx,
      memberIds,
      online.flatMap(({ packId }) => packId ?? []),
    ),
  ])
  const studied = online.flatMap(({ id: lessonId, packId }) =>
    memberIds.flatMap((memberId): Mark[] =>
      completed.has(`${memberId} ${packId}`) ? [{ lessonId, memberId, state: 'ATTENDED', reason: '' }] : [],
    ),
  )
  return [...new Map([...stored, ...studied].map((mark) => [`${mark.lessonId} ${mark.memberId}`, mark])).values()]
}

export async function saveMarks(
  ctx: Context,
  organiser: Pick<Node, 'id' | 'county' | 'path'>,
  lessonId: string,
  marks: readonly Omit<Mark, 'lessonId'>[],
  markedAt: Date,
): Promise<void> {
  const rows = marks.map((mark) => ({ ...mark, lessonId, path: organiser.path, markedAt }))
  await ctx.query(sql`${insert('training.attendance', rows)} on conflict (lesson_id, member_id) do update
    set state = excluded.state, reason = coalesce(nullif(excluded.reason, ''), attendance.reason), marked_at = excluded.marked_at
    where attendance.marked_at <= excluded.marked_at`)
  ctx.happened('training.attendance.marked', organiser, lessonId, { rows: rows.length })
}

const notAfterNow = (ctx: Context, moment: string | undefined): Date =>
  moment === undefined || new Date(moment) > ctx.now ? ctx.now : new Date(moment)
const opensAt = ({ startsAt }: Lesson): number => Date.parse(startsAt) - checkInLeadMinutes * 60_000

/** @throws DomainError WRONG_STATE outside the lesson and the hour before it */
export function assertLessonIsOn(lesson: Lesson, at: Date): void {
  if (at.getTime() >= opensAt(lesson) && at <= new Date(lesson.endsAt)) return
  const { zh, en } = formatLessonTime(lesson)
  throw domainError(
    'WRONG_STATE',
    `上课时间为${zh}，请在课前${checkInLeadMinutes}分钟至下课期间操作。`,
    `The lesson is on ${en}. It opens ${checkInLeadMinutes} minutes before.`,
  )
}

/** Skips learners who have left or graduated since an offline roll call. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function putRollCall(
  ctx: Context,
  own: OwnClass,
  lessonId: string,
  { rows, deviceAt }: BodyOf<typeof rollCallOperation>,
): Promise<void> {
  assertNotCancelled(own)
  const lesson = await getLesson(ctx, { classId: own.id, lessonId })
  if (ctx.now.getTime() < opensAt(lesson) && rows.some(({ state }) => state === 'ATTENDED'))
    throw domainError('WRONG_STATE', '该课尚未开始，不能登记到课。', 'The lesson has not started, so no learner can be present.')
  const states = new Map(rows.map(({ memberId, state }) => [memberId, state]))
  const marks = (await listLearners(ctx, own.id, [...states.keys()])).flatMap(({ memberId, state: enrolment }) => {
    const state = states.get(memberId)
    return state !== undefined && activeStates.includes(enrolment) ? { memberId, state, reason: '' } : []
  })
  if (marks.length === 0)
    throw domainError('WRONG_STATE', '所选人员未被录取或已结业，考勤不能修改。', 'These learners are not admitted, or have graduated.')
  await saveMarks(ctx, own.node, lessonId, marks, notAfterNow(ctx, deviceAt))
}

/** @throws DomainError NOT_FOUND, WRONG_STATE, INVALID for a wrong code, TOO_MANY_ATTEMPTS after ten in an hour */
export async function checkIn(
  ctx: Context,
  { secrets }: Keys,
  params: LessonParams,
  { code, deviceAt }: BodyOf<typeof checkInOperation>,
): Promise<void> {
  const { memberId, organiser } = await getOwnEnrolment(ctx, params.classId)
  const lesson = await getLesson(ctx, params)
  const at = notAfterNow(ctx, deviceAt)
  assertLessonIsOn(lesson, at)
  const limit = ['lesson code', secrets.passing('member', memberId), 10, 3600] as const
  await assertWithinRateLimit(ctx, ...limit)
  if (code !== lesson.code || lesson.mode !== 'IN_ROOM') {
    await rateLimit(ctx, ...limit)
    throw validationError('INVALID', 'body.code', '签到码不正确，请重新扫码或核对后输入。', 'The code is wrong. Scan or type it again.')
  }
  await saveMarks(ctx, organiser, lesson.id, [{ memberId, state: 'ATTENDED', reason: '' }], at)
}

/** @throws DomainError NOT_FOUND; WRONG_STATE once the lesson is over or the learner has a mark */
export async function requestLeave(ctx: Context, params: LessonParams, reason: string): Promise<void> {
  const { memberId, organiser } = await getOwnEnrolment(ctx, params.classId)
  const lesson = await getLesson(ctx, params)
  const [mark] = await listAttendance(ctx, [lesson], [memberId])
  if (new Date(lesson.endsAt) < ctx.now || (mark !== undefined && mark.state !== 'LEAVE_REQUESTED'))
    throw domainError(
      'WRONG_STATE',
      '该课已结束或已登记考勤，请联系主办单位。',
      'The lesson is over or your attendance is recorded. Contact the organiser.',
    )
  await saveMarks(ctx, organiser, lesson.id, [{ memberId, state: 'LEAVE_REQUESTED', reason }], ctx.now)
}
