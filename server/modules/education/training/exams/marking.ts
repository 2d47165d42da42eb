/** The organiser's work on attempts: marking by hand, late answers, and regrading. */
import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/education/exams'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { getRevisions, listLatestVersions } from '#modules/party-life/questionbank'
import { type Context, domainError, DomainError, sql, validationError, assertUnchanged, versionOf } from '#platform'
import type { OwnClass } from '../classes/read.ts'
import { mergeResponses, saveAttempt, selectAttempts, toAttempt, toAttemptRow } from './grading.ts'

export async function listAttempts(ctx: Context, own: OwnClass, memberId: string | null): Promise<ReturnsOf<typeof contract.listAttempts>> {
  const attempts = await ctx.query(
    selectAttempts(sql`class_id = ${own.id} and a.member_id = ${memberId} and a.submitted_at is not null order by a.number desc`),
  )
  ctx.audit({ operation: 'training.listAttempts', county: own.node.county, subjectId: memberId, rows: attempts.length })
  const items = attempts.map(async (attempt) => ({ ...(await toAttempt(ctx, attempt, true)), version: versionOf(attempt.manualMarks) }))
  return { items: await Promise.all(items) }
}

/** @throws DomainError NOT_FOUND, WRONG_STATE before it is handed in, SAME_PERSON for the caller's own, INVALID, STALE_VERSION */
export async function markAttempt(
  ctx: Context,
  own: OwnClass,
  id: string,
  { marks, acceptsLateAnswers, version }: BodyOf<typeof contract.markAttempt>,
): Promise<contract.AttemptRow> {
  const attempt = await ctx.get(selectAttempts(sql`a.id = ${id} and class_id = ${own.id} for update of a`))
  if (attempt.submittedAt === null) throw domainError('WRONG_STATE', '该学员尚未交卷。', 'This attempt is not handed in yet.')
  if (attempt.memberId === ctx.account.subjectId)
    throw domainError('SAME_PERSON', '本人的答卷须由其他人员评阅。', 'Another person must mark your paper.')
  const contentOf = await getRevisions(ctx, attempt.questions)
  const accepted = acceptsLateAnswers === true ? attempt.lateResponses : []
  // A mark for an answer that is now replaced no longer applies.
  const manualMarks = Object.fromEntries(
    Object.entries(attempt.manualMarks).filter(([key]) => !accepted.some(({ index }) => index === Number(key))),
  )
  for (const [n, { index, earned }] of marks.entries()) {
    const question = attempt.questions[index]
    const refuse = (zh: string, en: string) =>
      validationError('INVALID', `body.marks.${n}`, `第${index + 1}题${zh}`, `Question ${index + 1} ${en}`)
    if (question === undefined || !['ESSAY', 'FILL_IN'].includes(contentOf(question).type))
      throw refuse(
        '不是填空题或简答题。答案有误的，请更正试题后重新评分。',
        'is neither a fill-in nor an essay. Correct its key and regrade it.',
      )
    if (earned > question.marks) throw refuse(`满分${question.marks}分，请重新给分。`, `has at most ${question.marks} marks.`)
    manualMarks[index] = earned
  }
  await assertUnchanged(ctx, { key: `marks ${id}`, version, read: async () => attempt.manualMarks, next: manualMarks })
  const lateResponses = acceptsLateAnswers === undefined ? attempt.lateResponses : []
  const saved = await saveAttempt(
    ctx,
    { ...attempt, manualMarks, lateResponses, responses: mergeResponses(attempt.responses, accepted) },
    contentOf,
  )
  ctx.happened('training.attempt.marked', own.node, id, { person: attempt.memberId })
  return toAttemptRow(saved)
}

/**
 * Gives every attempt the latest version of a question, and grades it again.
 * @throws DomainError NOT_FOUND; WRONG_STATE if the options or the number of blanks have changed, because old answers would then mean
 * something else
 */
export async function regradeQuestion(
  ctx: Context,
  own: OwnClass,
  questionId: string,
): Promise<ReturnsOf<typeof contract.regradeQuestion>> {
  const [latest] = await listLatestVersions(ctx, [questionId])
  const hasQuestion = sql`a.questions @> ${JSON.stringify([{ questionId }])}::jsonb`
  const attempts = await ctx.query(selectAttempts(sql`class_id = ${own.id} and ${hasQuestion} order by a.id for update of a`))
  if (latest === undefined || attempts.length === 0) throw new DomainError('NOT_FOUND')
  const contentOf = await getRevisions(ctx, [latest, ...attempts.flatMap(({ questions }) => questions)])
  const shapeOf = (ref: typeof latest) => [contentOf(ref).options, contentOf(ref).type === 'FILL_IN' && contentOf(ref).key.length]
  const counts = { changedCount: 0, newlyPassedCount: 0, newlyFailedCount: 0 }
  for (const before of attempts) {
    const given = before.questions.find((question) => question.questionId === questionId)
    if (given === undefined || given.version === latest.version) continue
    if (!isDeepStrictEqual(shapeOf(given), shapeOf(latest)))
      throw domainError(
        'WRONG_STATE',
        '该题的选项或空数已修改，原作答无法对应。请恢复选项，仅更正答案后再重新评分。',
        'The options or blanks have changed, so earlier answers no longer fit. Restore them and correct only the key.',
      )
    const questions = before.questions.map((question) => (question === given ? { ...given, ...latest } : question))
    const after = await saveAttempt(ctx, { ...before, questions }, contentOf)
    const change = Number(toAttemptRow(after).isPassed) - Number(toAttemptRow(before).isPassed)
    counts.changedCount += Number(after.mark !== before.mark)
    counts.newlyPassedCount += Number(change > 0)
    counts.newlyFailedCount += Number(change < 0)
  }
  ctx.happened('training.exam.regraded', own.node, own.id, { rows: counts.changedCount, data: { questionId } })
  return counts
}
