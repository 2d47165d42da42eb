/** Reads questions and their versions. */
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/party-life/questionbank'
import type { QuestionContent } from '#contract/party-life/quiz'
import { nameOf, selectOwnAndSuperiorIds } from '#modules/directory/organisations'
import { type Context, listPage, type Node, type RawBuilder, sql } from '#platform'

type QuestionList = ReturnsOf<typeof contract.listBankQuestions>
type Row = Omit<contract.BankQuestion, keyof QuestionContent> & { content: QuestionContent; position: number }

/** One version of a question. */
export interface QuestionRef {
  questionId: string
  version: number
}

/** SQL: question `q` with its latest revision `r`. */
export const latestRevisions = sql`questionbank.question q join questionbank.revision r on r.question_id = q.id and r.version = q.version`

/** SQL: is `q` a practice question of the organisation at this path, or of a superior? */
export const isPracticeFor = (path: string): RawBuilder<boolean> =>
  sql<boolean>`(q.usage = 'PRACTICE' and q.organisation_id in (${selectOwnAndSuperiorIds(path)}))`

const columns = sql<Row>`q.id, q.organisation_id, ${nameOf(sql`q.organisation_id`)} as organisation_name, q.usage, q.topic, q.is_retired,
  q.version, q.position, r.content`
const serialize = ({ content, position: _position, ...row }: Row): contract.BankQuestion => ({ ...row, ...content })

export const getQuestion = async (ctx: Context, id: string): Promise<contract.BankQuestion> =>
  serialize(await ctx.get(sql<Row>`select ${columns} from ${latestRevisions} where q.id = ${id}`))

/** Lists the newest first. A superior's exam questions are left out, because this organiser may have to take that exam. */
export async function listQuestions(ctx: Context, node: Node, query: QueryOf<typeof contract.listBankQuestions>): Promise<QuestionList> {
  const isVisible = sql`q.organisation_id in (${selectOwnAndSuperiorIds(node.path)}) and (q.organisation_id = ${node.id} or q.usage = 'PRACTICE')`
  const [page, counts] = await Promise.all([
    listPage(ctx, query, {
      columns,
      from: latestRevisions,
      where: sql`${isVisible} and q.is_retired = ${query.retired !== undefined}`,
      filters: { type: sql`q.type`, usage: sql`q.usage`, topic: sql`q.topic` },
      search: { texts: [sql`q.stem`] },
      order: [['integer', sql`q.position`, 'desc']],
      sorts: { stem: ['text', sql`q.stem`], topic: ['text', sql`q.topic`] },
    }),
    ctx.query(sql<QuestionList['counts'][number]>`
      select topic, type, usage, count(*)::int as count from questionbank.question q where ${isVisible} and not is_retired
      group by topic, type, usage order by min(position)`),
  ])
  return { ...page, items: page.items.map(serialize), counts }
}

export async function listVersions(ctx: Context, node: Node, id: string): Promise<ReturnsOf<typeof contract.listQuestionVersions>> {
  const rows = await ctx.query(sql<{ content: QuestionContent; version: number; authorName: string; savedAt: string }>`
    select r.content, r.version, r.author_name, r.saved_at from questionbank.question q join questionbank.revision r on r.question_id = q.id
    where q.id = ${id} and q.organisation_id = ${node.id} order by r.version desc limit 100`)
  return { items: rows.map(({ content, ...row }) => ({ ...row, ...content })) }
}

/** Returns a function that gives the content of each of these versions, keys included. The caller checks access. */
export async function getRevisions(ctx: Context, refs: readonly QuestionRef[]): Promise<(ref: QuestionRef) => QuestionContent> {
  const keyOf = ({ questionId, version }: QuestionRef) => `${questionId} ${version}`
  const wanted = [...new Map(refs.map((ref) => [keyOf(ref), ref])).values()]
  const rows = await ctx.query(sql<QuestionRef & { content: QuestionContent }>`
    select question_id, version, content from questionbank.revision
    join unnest(${wanted.map(({ questionId }) => questionId)}::uuid[], ${wanted.map(({ version }) => version)}::int[]) w(question_id, version)
      using (question_id, version)`)
  const contents = new Map(rows.map((row) => [keyOf(row), row.content]))
  return (ref) => {
    const content = contents.get(keyOf(ref))
    if (content === undefined) throw new Error(`question ${keyOf(ref)} was not loaded`)
    return content
  }
}
