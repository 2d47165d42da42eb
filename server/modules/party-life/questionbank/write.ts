/** Adds and changes questions. Every change is a new version. */
import type { BodyOf } from '#contract/operation'
import type { BankQuestion, putBankQuestion } from '#contract/party-life/questionbank'
import { findQuestionProblem, type QuestionContent } from '#contract/party-life/quiz'
import { checkIdempotency, type Context, hashOf, insert, type Node, save, sql, type TableRow, validationError } from '#platform'
import { getQuestion } from './read.ts'

export type NewQuestion = QuestionContent & Pick<BankQuestion, 'usage' | 'topic'>

/** Equal for two questions that ask the same thing, whatever their spacing. */
export const fingerprintOf = ({ usage, type, stem, options }: NewQuestion): Buffer =>
  hashOf([usage, type, ...[stem, ...options].map((text) => text.normalize('NFKC').replaceAll(/\s/g, ''))])

const contentOf = ({ type, stem, options, key, explanation }: QuestionContent): QuestionContent => ({
  type,
  stem,
  options,
  key,
  explanation,
})

function toRow(question: NewQuestion, isRetired: boolean) {
  const { usage, type, topic, stem } = question
  const contentHash = hashOf([contentOf(question), usage, topic, isRetired])
  return { usage, type, topic, stem, isRetired, fingerprint: fingerprintOf(question), contentHash }
}

/** @throws DomainError INVALID, ID_TAKEN, STALE_VERSION, NOT_FOUND */
export async function putQuestion(ctx: Context, node: Node, id: string, input: BodyOf<typeof putBankQuestion>): Promise<BankQuestion> {
  const problem = findQuestionProblem(input)
  if (problem !== undefined) throw validationError('INVALID', `body.${problem.field}`, problem.zh, problem.en)
  const row = toRow(input, input.isRetired)
  const before = await ctx.find(sql<TableRow<'questionbank.question'>>`select * from questionbank.question where id = ${id} for update`)
  if (checkIdempotency(before, { organisationId: node.id }, { contentHash: row.contentHash }, input.version)) return getQuestion(ctx, id)
  for (const field of ['type', 'usage'] as const)
    if (before !== undefined && before[field] !== input[field])
      throw validationError(
        'INVALID',
        `body.${field}`,
        '题型和用途不能修改，请复制为新试题。',
        'Type and usage are fixed. Copy the question instead.',
      )
  await ctx.query(save('questionbank.question', before, { id }, row, { organisationId: node.id }))
  const author = { authorName: ctx.account.name, savedAt: ctx.now }
  await ctx.query(
    insert('questionbank.revision', { questionId: id, version: (before?.version ?? 0) + 1, content: contentOf(input), ...author }),
  )
  ctx.happened('questionbank.question.saved', node, id)
  return getQuestion(ctx, id)
}

/** Adds valid questions in bulk. */
export async function addQuestions(ctx: Context, node: Node, questions: readonly (NewQuestion & { id: string })[]): Promise<void> {
  const author = { authorName: ctx.caller.account?.name ?? '', savedAt: ctx.now }
  const rows = questions.map((each) => ({ id: each.id, organisationId: node.id, ...toRow(each, false) }))
  const revisions = questions.map((each) => ({ questionId: each.id, version: 1, content: contentOf(each), ...author }))
  await ctx.query(insert('questionbank.question', rows))
  await ctx.query(insert('questionbank.revision', revisions))
}

/** Returns, for each question, the content of the same question in the organisation's bank. Retired questions do not count. */
export async function findDuplicates(
  ctx: Context,
  node: Node,
  questions: readonly NewQuestion[],
): Promise<(QuestionContent | undefined)[]> {
  const fingerprints = questions.map(fingerprintOf)
  const rows = await ctx.query(sql<{ fingerprint: Buffer; content: QuestionContent }>`
    select q.fingerprint, r.content from questionbank.question q join questionbank.revision r on r.question_id = q.id and r.version = q.version
    where q.organisation_id = ${node.id} and not q.is_retired and q.fingerprint = any(${fingerprints}::bytea[])`)
  const found = new Map(rows.map(({ fingerprint, content }) => [fingerprint.toString('hex'), content]))
  return fingerprints.map((fingerprint) => found.get(fingerprint.toString('hex')))
}

/** Retires those of the questions that are still at their first version, and returns their ids. */
export async function retireUnchanged(ctx: Context, node: Node, ids: readonly string[]): Promise<Set<string>> {
  const rows = await ctx.query(sql<{ id: string }>`
    update questionbank.question set is_retired = true, content_hash = ''
    where id = any(${ids}::uuid[]) and organisation_id = ${node.id} and version = 1 returning id`)
  return new Set(rows.map(({ id }) => id))
}
