/** Anonymous evaluation (评价). Ratings are only added to the class's totals, and no event or audit row names their author. */
import {
  admittedStates,
  feedbackAspects,
  type getFeedback as getOperation,
  type giveFeedback as giveOperation,
  minFeedbackCount,
} from '#contract/education/classes'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { readCaseUnrestricted } from '#modules/core/cases'
import { advisoryLock, type Context, domainError, put, sql } from '#platform'
import { dayOf } from '#rules'
import { getOwnEnrolment, type Keys, type OwnClass, toSchedule } from './read.ts'

interface Totals {
  count: number
  totals: Record<string, number>
  comments: string[]
}

const readTotals = async (ctx: Context, classId: string): Promise<Totals> =>
  (await ctx.find(sql<Totals>`select count, totals, comments from training.feedback where class_id = ${classId}`)) ?? {
    count: 0,
    totals: {},
    comments: [],
  }

/** A second evaluation is ignored. @throws DomainError NOT_FOUND, WRONG_STATE before the class has started */
export async function giveFeedback(
  ctx: Context,
  keys: Keys,
  classId: string,
  { ratings, comment }: BodyOf<typeof giveOperation>,
): Promise<void> {
  const { memberId } = await getOwnEnrolment(ctx, classId, admittedStates)
  const { life } = await readCaseUnrestricted(
    ctx,
    keys,
    await ctx.get(sql<{ county: string; id: string }>`select county, id from cases.case where id = ${classId}`),
  )
  if (dayOf(ctx.now) < toSchedule(life.answers).firstDay)
    throw domainError('WRONG_STATE', '开班后才能评价。', 'Evaluate the class once it has started.')
  await advisoryLock(ctx, `feedback ${classId}`)
  const isFirst = await ctx.find(sql`insert into training.respondent values (${classId}, ${memberId}) on conflict do nothing returning 1`)
  if (isFirst === undefined) return
  const before = await readTotals(ctx, classId)
  const totals = Object.fromEntries(feedbackAspects.map((aspect) => [aspect, (before.totals[aspect] ?? 0) + ratings[aspect]]))
  const comments = [...before.comments, ...(comment === '' ? [] : [comment])].toSorted()
  await ctx.query(put('training.feedback', ['classId'], { classId, count: before.count + 1, totals, comments }))
}

export async function getFeedback(ctx: Context, { id }: OwnClass): Promise<ReturnsOf<typeof getOperation>> {
  const { count, totals, comments } = await readTotals(ctx, id)
  if (count < minFeedbackCount) return { count, averages: [], comments: [] }
  return {
    count,
    comments,
    averages: feedbackAspects.map((aspect) => ({ aspect, average: Math.round(((totals[aspect] ?? 0) * 10) / count) / 10 })),
  }
}
