/** The video room of a lesson. It has the lesson's id. Organisers host it, and admitted learners take part. */
import { activeStates } from '#contract/education/classes'
import { holds } from '#contract/roles'
import { openRoom, type RoomKind } from '#modules/core/rooms'
import { findNode } from '#modules/directory/organisations'
import { type Context, DomainError, sql } from '#platform'
import { getOwnEnrolment, ownEnrolments } from '../classes/read.ts'
import { assertLessonIsOn, saveMarks } from './attendance.ts'
import { getLesson } from './read.ts'

async function isOrganiser(ctx: Context, organisationId: string): Promise<boolean> {
  const path = (await findNode(ctx, organisationId))?.path ?? ''
  return ctx.account.posts.some(({ role, node }) => holds(role, 'publish:study') && path.startsWith(node.path))
}

export const lessonRoomKind: RoomKind = {
  async partOf(ctx, { organisationId, subjectId }) {
    if (await isOrganiser(ctx, organisationId)) return 'HOST'
    const enrolled = await ctx.find(sql`
      select from ${ownEnrolments(ctx)} join training.lesson l on l.class_id = e.about_id
      where l.id = ${subjectId} and e.state = any(${activeStates}::text[])`)
    return enrolled === undefined ? undefined : 'MEMBER'
  },
  mayReview: (ctx, { organisationId }) => isOrganiser(ctx, organisationId),
}

/** Opens the room, and marks a learner as present. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function enterLessonRoom(ctx: Context, params: { classId: string; lessonId: string }): Promise<{ roomId: string }> {
  const lesson = await getLesson(ctx, params)
  const { id, organisationId, title, mode } = lesson
  const learner = (await isOrganiser(ctx, organisationId)) ? undefined : await getOwnEnrolment(ctx, params.classId)
  const at = await findNode(ctx, organisationId)
  if (mode !== 'BY_VIDEO' || at === undefined) throw new DomainError('NOT_FOUND')
  assertLessonIsOn(lesson, ctx.now)
  await openRoom(ctx, { id, at, kind: 'lesson', subjectId: id, title })
  if (learner !== undefined) await saveMarks(ctx, at, id, [{ memberId: learner.memberId, state: 'ATTENDED', reason: '' }], ctx.now)
  return { roomId: id }
}
