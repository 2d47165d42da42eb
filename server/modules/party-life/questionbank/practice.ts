/** Practice questions, which are sent with their keys. No answer to them is stored. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/party-life/questionbank'
import type { QuestionContent, QuizQuestion } from '#contract/party-life/quiz'
import { holds } from '#contract/roles'
import { type Context, type Node, type RawBuilder, sql, validationError } from '#platform'
import { isPracticeFor, latestRevisions } from './read.ts'

const isOfferedTo = ({ caller: { post } }: Context): RawBuilder<unknown> =>
  post !== null && holds(post.role, 'read:gathering') ? sql`${isPracticeFor(post.node.path)} and not q.is_retired` : sql`false`

async function queryQuestions(ctx: Context, condition: RawBuilder<unknown>): Promise<QuizQuestion[]> {
  const rows = await ctx.query(
    sql<{ id: string; content: QuestionContent }>`select q.id, r.content from ${latestRevisions} where ${condition}`,
  )
  return rows.map(({ id, content }) => ({ id, ...content }))
}

export const listPracticeTopics = async (ctx: Context): Promise<ReturnsOf<typeof contract.listPracticeTopics>> => ({
  items: await ctx.query(sql<{ topic: string; count: number }>`
    select topic, count(*)::int as count from questionbank.question q where ${isOfferedTo(ctx)} and topic <> ''
    group by topic order by min(position) limit 200`),
})

export async function drawPractice(
  ctx: Context,
  { topic, count }: QueryOf<typeof contract.drawPractice>,
): Promise<ReturnsOf<typeof contract.drawPractice>> {
  const drawn = sql`select q.id from questionbank.question q
    where ${isOfferedTo(ctx)} and q.topic = coalesce(${topic ?? null}, q.topic) order by random() limit ${count}`
  return { items: await queryQuestions(ctx, sql`q.id in (${drawn}) order by random()`) }
}

/**
 * Loads the latest versions of practice questions for a quiz, in the given order.
 * @param field the request field to name in an error
 * @throws DomainError INVALID if there is none, or one is an essay, an exam question or not in this organisation's bank
 */
export async function getQuizQuestions(ctx: Context, node: Node, ids: readonly string[], field: string): Promise<QuizQuestion[]> {
  if (ids.length === 0) throw validationError('INVALID', field, '请至少选择一道练习题。', 'Choose at least one practice question.')
  const found = await queryQuestions(ctx, sql`q.id = any(${ids}::uuid[]) and q.type <> 'ESSAY' and ${isPracticeFor(node.path)}`)
  return [...new Set(ids)].map((id, index) => {
    const question = found.find((each) => each.id === id)
    if (question !== undefined) return question
    throw validationError(
      'INVALID',
      field,
      `第${index + 1}题不可用：测验只能选用题库中的练习题，且不能是简答题。`,
      `Question ${index + 1} cannot be used: a quiz takes practice questions from the bank, and no essays.`,
    )
  })
}
