/** Questions from a member to the branch. Only the author, the secretary and the recorder can read them. */
import type { z } from 'zod'
import type { BodyOf, QueryOf } from '#contract/operation'
import type { askQuestion, listQuestions, Question } from '#contract/party-life/study'
import {
  assertUnchanged,
  checkIdempotency,
  type Context,
  DomainError,
  findAccountsBySubject,
  listPage,
  listPostHolders,
  newestFirst,
  type Node,
  notifyAll,
  sql,
  versionOf,
} from '#platform'
import { getPackTitles } from './packs.ts'

type QuestionView = z.output<typeof Question>
type QuestionRow = Omit<QuestionView, 'version'>
type StoredQuestion = QuestionRow & { organisationId: string; memberId: string }

const columns = sql<QuestionRow>`q.id, q.pack_id, q.about, q.text, q.by_name, q.asked_at, q.answer, q.answered_by, q.answered_at`

const findQuestion = (ctx: Context, node: Node, id: string) =>
  ctx.find(sql<StoredQuestion>`
    select ${columns}, q.organisation_id, q.member_id from study.question q
    where q.county = ${node.county} and q.id = ${id}`)

const withVersion = (question: QuestionRow): QuestionView => ({ ...question, version: versionOf(question.answer) })

/** Removes the internal fields. */
function serializeQuestion({ organisationId: _organisation, memberId: _member, ...question }: StoredQuestion): QuestionView {
  return withVersion(question)
}

/**
 * Stores a question and notifies the branch's officers. Idempotent.
 * @throws DomainError ID_TAKEN, NOT_FOUND
 */
export async function createQuestion(ctx: Context, node: Node, id: string, input: BodyOf<typeof askQuestion>): Promise<QuestionView> {
  const memberId = ctx.account.subjectId
  if (memberId === null) throw new DomainError('NOT_FOUND')
  const before = await findQuestion(ctx, node, id)
  const existing = checkIdempotency(before, { memberId, organisationId: node.id }, { text: input.text, packId: input.packId })
  if (existing !== undefined) return serializeQuestion(existing)
  const about = input.packId === null ? '' : ((await getPackTitles(ctx, node, [input.packId])).get(input.packId) ?? '')
  const question = await ctx.get(sql<QuestionRow>`
    insert into study.question as q (county, id, organisation_id, path, member_id, by_name, pack_id, about, text)
    values (${node.county}, ${id}, ${node.id}, ${node.path}, ${memberId}, ${ctx.account.name}, ${input.packId}, ${about}, ${input.text}) returning ${columns}`)
  ctx.happened('study.question.asked', node, id)
  const officers = await listPostHolders(ctx, node.id, ['BRANCH_SECRETARY', 'RECORDER'])
  await notifyAll(ctx, officers, {
    kind: 'study.question',
    title: { zh: `${ctx.account.name}的学习提问待答复`, en: `New question from ${ctx.account.name}` },
    body: { zh: input.text, en: input.text },
    because: { zh: `您是${node.name}的书记或记录人。`, en: `You are secretary or recorder of ${node.name}.` },
    href: '/study/questions',
    once: `study.question:${id}`,
  })
  return withVersion(question)
}

/**
 * Answers a question, replacing any earlier answer.
 * @throws DomainError NOT_FOUND, STALE_VERSION
 */
export async function answerQuestion(ctx: Context, node: Node, id: string, text: string, version?: number): Promise<QuestionView> {
  const before = await findQuestion(ctx, node, id)
  if (before?.organisationId !== node.id) throw new DomainError('NOT_FOUND')
  if (before.answer === text) return serializeQuestion(before)
  const read = async () => (await findQuestion(ctx, node, id))?.answer
  await assertUnchanged(ctx, { key: `answer ${id}`, version, read, next: text })
  const answered = await ctx.get(sql<QuestionRow>`
    update study.question as q set answer = ${text}, answered_by = ${ctx.account.name}, answered_at = platform.now()
    where q.county = ${node.county} and q.id = ${id} returning ${columns}`)
  ctx.happened('study.question.answered', node, id)
  const accountId = (await findAccountsBySubject(ctx, [before.memberId])).get(before.memberId)
  if (accountId !== undefined) {
    await notifyAll(ctx, [accountId], {
      kind: 'study.answer',
      title: { zh: '支部已答复您的提问', en: 'The branch has answered your question' },
      body: { zh: text, en: text },
      because: { zh: '您是提问人。', en: 'You asked this question.' },
      href: '/study/questions',
      once: `study.answer:${id}:${answered.answeredAt ?? ''}`,
    })
  }
  return withVersion(answered)
}

/** Questions to this branch, the newest first. */
export async function listBranchQuestions(ctx: Context, node: Node, query: QueryOf<typeof listQuestions>) {
  const page = await listPage(ctx, query, {
    columns,
    from: sql`study.question q`,
    where: sql`q.county = ${node.county} and q.organisation_id = ${node.id}`,
    order: newestFirst(sql`q.asked_at`, sql`q.id`),
  })
  ctx.audit({ operation: 'study.listQuestions', county: node.county, subjectId: node.id, rows: page.items.length })
  return { ...page, items: page.items.map(withVersion) }
}

/** The caller's own questions, the newest first. */
export async function listOwnQuestions(ctx: Context): Promise<{ items: QuestionView[] }> {
  const memberId = ctx.account.subjectId
  if (memberId === null) return { items: [] }
  const rows = await ctx.query(
    sql<QuestionRow>`select ${columns} from study.question q where q.member_id = ${memberId} order by q.asked_at desc limit 200`,
  )
  return { items: rows.map(withVersion) }
}
