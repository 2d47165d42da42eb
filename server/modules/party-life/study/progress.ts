/** A member's progress in courses. Finishing a chapter again changes nothing, so a command that arrives twice counts once. */
import type { z } from 'zod'
import type { BodyOf, ParamsOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/party-life/courses'
import { passesQuiz, quizPassPercent } from '#contract/party-life/quiz'
import { type Context, domainError, insert, type RawBuilder, sql } from '#platform'
import { dayOf } from '#rules'
import { homeOf } from './ledger.ts'
import { listOwnAssignments } from './assignments.ts'
import { getPackOfferedOn } from './packs.ts'

type Progress = z.output<typeof contract.CourseProgress>

const selectProgress = (ctx: Context): RawBuilder<Progress> => sql<Progress>`
  select pack_id, p.part_ids as finished_part_ids, c.completed_on from study.progress p left join study.completion c using (member_id, pack_id)
  where member_id = ${ctx.account.subjectId}`

export async function getMyStudy(ctx: Context): Promise<ReturnsOf<typeof contract.getMyStudy>> {
  const [assignments, progress] = await Promise.all([listOwnAssignments(ctx), ctx.query(selectProgress(ctx))])
  return { assignments: assignments.filter(({ courses }) => courses.length > 0), progress }
}

/**
 * Records a finished chapter, and completes the course with its last one. It writes no event or audit row, because those have readers
 * other than the learner.
 * @throws DomainError NOT_FOUND; WRONG_STATE if the caller is no member, the chapter is gone or the quiz is not passed
 */
export async function finishChapter(
  ctx: Context,
  { packId, partId }: ParamsOf<typeof contract.finishChapter>,
  { deviceAt, responses }: BodyOf<typeof contract.finishChapter>,
): Promise<Progress> {
  const memberId = ctx.account.subjectId
  if (memberId === null) throw domainError('WRONG_STATE', '学习进度仅为党员登记。', 'Progress is recorded for members only.')
  const finishedAt = Math.min(Date.parse(deviceAt), ctx.now.getTime())
  const { title, minutes, parts, publishedAt } = await getPackOfferedOn(ctx, packId, dayOf(new Date(finishedAt)))
  const part = parts.find(({ id }) => id === partId)
  if (part === undefined)
    throw domainError('WRONG_STATE', '课程已更新，该章节已删除，请重新打开课程。', 'This chapter was removed. Open the course again.')
  if (part.kind === 'QUIZ' && !passesQuiz(part.questions, responses))
    throw domainError(
      'WRONG_STATE',
      `测验须答对${quizPassPercent}%，请重新作答。`,
      `The quiz needs ${quizPassPercent}% right. Take it again.`,
    )
  const { partIds } = await ctx.get(sql<{ partIds: string[] }>`
    insert into study.progress values (${memberId}, ${packId}, array[${partId}::uuid])
    on conflict (member_id, pack_id) do update set part_ids = array_remove(progress.part_ids, ${partId}::uuid) || ${partId}::uuid returning part_ids`)
  if (parts.every(({ id }) => partIds.includes(id))) {
    const isRequired = (await listOwnAssignments(ctx)).some(({ courses }) => courses.some((course) => course.packId === packId))
    const completedOn = dayOf(new Date(Math.max(finishedAt, Date.parse(publishedAt))))
    await ctx.query(
      sql`${insert('study.completion', { memberId, packId, title, minutes, completedOn, isRequired })} on conflict do nothing`,
    )
    // An optional course is private, so it leaves no event.
    const home = homeOf(ctx)
    if (isRequired && home !== undefined)
      ctx.emit({ type: 'study.credits.earned', county: home.county, nodeId: home.id, path: home.path, subjectId: packId })
  }
  return ctx.get(sql<Progress>`${selectProgress(ctx)} and pack_id = ${packId}`)
}

/** Lists which of these members have completed which of these courses, as `memberId packId`. */
export async function findCompleted(ctx: Context, memberIds: readonly string[], packIds: readonly string[]): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ key: string }>`
    select member_id || ' ' || pack_id as key from study.completion where member_id = any(${memberIds}::uuid[]) and pack_id = any(${packIds}::uuid[])`)
  return new Set(rows.map(({ key }) => key))
}
