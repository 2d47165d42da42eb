/** Questions to the superior. Only the asker and the office that holds a question can read it. */
import { randomUUID } from 'node:crypto'
import type { askSuperior, KnowledgeQuestion, listAskedQuestions, replyToQuestion } from '#contract/administration/knowledge'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { findPlaces, placeName, successorOf } from '#modules/directory/agencies'
import { findMergerSuccessor } from '#modules/directory/organisations'
import {
  addJob,
  checkIdempotency,
  type Context,
  type DomainError,
  domainError,
  insert,
  isUsablePostSql,
  listPage,
  type Node,
  nodeReference,
  notifyAll,
  type RawBuilder,
  type Reference,
  type RowSource,
  selectFrom,
  sql,
  type TableRow,
  type Task,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { ownOfficeIds } from './access.ts'
import { putDocument } from './documents.ts'
import { findAnsweringOffice, hasAnswererSql, listOfficesAbove, listOfficesForCaller } from './routing.ts'

type StoredQuestion = TableRow<'knowledge.question'>

const maxQuestionsPerDay = 10

const questionRows: RowSource<KnowledgeQuestion> = {
  columns: sql`q.id, q.text, q.asker_name, q.asker_organisation, q.asked_at, q.reply, q.replied_at, ${placeName(sql`q.organisation_id`)} as office_name`,
  from: sql`knowledge.question q`,
}

const isReceivedSql = (ctx: Context): RawBuilder<boolean> =>
  sql`q.organisation_id = any(${ownOfficeIds(ctx.post.node)}) and q.account_id <> ${ctx.account.id}`

const getQuestion = (ctx: Context, id: string): Promise<KnowledgeQuestion> => ctx.get(selectFrom(questionRows, sql`q.id = ${id}`))

const lockReceived = (ctx: Context, id: string): Promise<StoredQuestion> =>
  ctx.get(sql<StoredQuestion>`select * from knowledge.question q where id = ${id} and ${isReceivedSql(ctx)} for update`)

const noOfficeError = (): DomainError =>
  domainError(
    'WRONG_STATE',
    '本平台内没有可答复的上级单位，请通过电话或公文请示。',
    'No higher office on this platform can reply. Ask by phone or letter.',
  )

const alreadyAnsweredError = (): DomainError =>
  domainError('WRONG_STATE', '该提问已答复，请刷新后查看。', 'This question already has a reply. Reload to see it.')

/** Sends the caller's question to the nearest office that can answer. @throws DomainError ID_TAKEN, INVALID, WRONG_STATE */
export async function putQuestion(
  ctx: Context,
  id: string,
  { text, areaCode }: BodyOf<typeof askSuperior>,
  canSendSms: boolean,
): Promise<KnowledgeQuestion> {
  const { id: accountId, name: askerName } = ctx.account
  const before = await ctx.find(sql<StoredQuestion>`select * from knowledge.question where id = ${id}`)
  if (checkIdempotency(before, { accountId }, { text }) !== undefined) return getQuestion(ctx, id)
  const recent = await ctx.query(
    sql`select from knowledge.question where account_id = ${accountId} and asked_at > platform.now() - interval '1 day'`,
  )
  if (recent.length >= maxQuestionsPerDay)
    throw domainError(
      'WRONG_STATE',
      `24小时内最多提问${maxQuestionsPerDay}次，请明天再试。`,
      `You can ask ${maxQuestionsPerDay} questions in 24 hours. Try again tomorrow.`,
    )
  const office = await findAnsweringOffice(ctx, await listOfficesForCaller(ctx, areaCode), accountId, canSendSms)
  if (office === undefined) throw noOfficeError()
  const askerOrganisation = ctx.caller.post?.node.name
  await ctx.query(insert('knowledge.question', { id, organisationId: office.id, accountId, askerName, askerOrganisation, text }))
  ctx.happened('knowledge.question.asked', office, id)
  return getQuestion(ctx, id)
}

/** Lists the caller's own questions, newest first, or those to the caller's office, longest waiting first. */
export const listQuestions = (
  ctx: Context,
  box: 'asked' | 'received',
  query: QueryOf<typeof listAskedQuestions>,
): Promise<ReturnsOf<typeof listAskedQuestions>> =>
  listPage(ctx, query, {
    ...questionRows,
    where: box === 'asked' ? sql`q.account_id = ${ctx.account.id}` : isReceivedSql(ctx),
    order: box === 'asked' ? sql`q.asked_at desc, q.id` : sql`q.replied_at desc nulls first, q.asked_at, q.id`,
    sorts: { askerName: ['text', sql`q.asker_name`], askedAt: ['moment', sql`q.asked_at`] },
  })

/** The local answer keeps no reference to the question or its asker. */
async function publishAnswer(
  ctx: Context,
  answer: NonNullable<BodyOf<typeof replyToQuestion>['answer']>,
  askerName: string,
): Promise<void> {
  for (const field of ['title', 'text'] as const)
    if (askerName.length > 1 && answer[field].includes(askerName))
      throw validationError(
        'INVALID',
        `body.answer.${field}`,
        `请删去提问人姓名“${askerName}”后再发布。`,
        `Remove the asker’s name, ${askerName}, before publishing.`,
      )
  const { text, ...details } = answer
  const period = { effectiveFrom: dayOf(ctx.now), effectiveUntil: null }
  await putDocument(ctx, randomUUID(), { ...details, ...period, kind: 'ANSWER', documentNo: '', articles: [{ label: '', text }] })
}

/** Stores the reply and notifies the asker. @throws DomainError INVALID, NOT_FOUND, WRONG_STATE */
export async function putReply(ctx: Context, id: string, { reply, answer }: BodyOf<typeof replyToQuestion>): Promise<void> {
  const { node } = ctx.post
  const question = await lockReceived(ctx, id)
  if (question.reply === reply) return
  if (question.reply !== null) throw alreadyAnsweredError()
  if (answer !== undefined) await publishAnswer(ctx, answer, question.askerName)
  await ctx.query(
    sql`update knowledge.question set reply = ${reply}, replied_at = platform.now(), organisation_id = ${node.id} where id = ${id}`,
  )
  ctx.happened('knowledge.question.answered', node, id)
  await notifyAll(ctx, [question.accountId], {
    kind: 'knowledge.reply',
    title: { zh: `${node.name}已答复您的提问`, en: `${node.name} has replied to your question` },
    body: { zh: reply, en: reply },
    because: { zh: '您是提问人。', en: 'You asked this question.' },
    href: '/ask',
    once: `knowledge.reply:${id}`,
  })
}

async function moveQuestion(ctx: Context, id: string, office: Node): Promise<void> {
  await ctx.query(sql`update knowledge.question set organisation_id = ${office.id} where id = ${id}`)
  ctx.happened('knowledge.question.escalated', office, id)
}

/** Passes a waiting question to the next office that can answer. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function escalate(ctx: Context, id: string, canSendSms: boolean): Promise<KnowledgeQuestion> {
  const { accountId, reply } = await lockReceived(ctx, id)
  if (reply !== null) throw alreadyAnsweredError()
  const office = await findAnsweringOffice(ctx, await listOfficesAbove(ctx, ctx.post.node), accountId, canSendSms)
  if (office === undefined) throw noOfficeError()
  await moveQuestion(ctx, id, office)
  return getQuestion(ctx, id)
}

/** Moves the waiting questions of askers whose organisation is no longer below the office, to the new superior. */
async function followAskers(ctx: Context, canSendSms: boolean): Promise<void> {
  const moved = await ctx.query(sql<{ id: string; accountId: string; homeId: string }>`
    select q.id, q.account_id, (array_agg(p.node_id order by p.role = 'MEMBER', p.granted_at))[1] as home_id from knowledge.question q
    join organisations.organisation office on office.id = q.organisation_id and office.dissolved_on is null
    join platform.post p on p.account_id = q.account_id and ${isUsablePostSql}
    left join organisations.organisation home on home.id = p.node_id
    where q.replied_at is null and q.asker_organisation is not null
    group by q.id having every(home.id is not null and not starts_with(home.path, office.path))`)
  for (const { id, accountId, homeId } of moved) {
    const [home] = await findPlaces(ctx, [homeId])
    const office = home && (await findAnsweringOffice(ctx, await listOfficesAbove(ctx, home), accountId, canSendSms))
    if (office !== undefined) await moveQuestion(ctx, id, office)
  }
}

/** Moves the waiting questions of offices that have ended or lost their staff to the successor, or else upwards. */
export async function rerouteQuestions(ctx: Context, canSendSms: boolean): Promise<undefined> {
  await followAskers(ctx, canSendSms)
  const stranded = await ctx.query(sql<StoredQuestion>`
    select * from knowledge.question q where replied_at is null and not ${hasAnswererSql(sql`q.organisation_id`, sql`q.account_id`)} for update`)
  for (const { id, organisationId, accountId } of stranded) {
    const [from] = await findPlaces(ctx, [organisationId])
    const successor = from && ((await findMergerSuccessor(ctx, from.id)) ?? (await successorOf(ctx, from)))
    if (from === undefined || successor === undefined) continue
    const office = await findAnsweringOffice(ctx, [successor.id, ...(await listOfficesAbove(ctx, from))], accountId, canSendSms)
    if (office !== undefined) await moveQuestion(ctx, id, office)
  }
}

/** The job chooses the next office, because that depends on who can sign in. */
const queueRerouting = (ctx: Context) => addJob(ctx, 'knowledge.rerouteQuestions', {}, { key: 'knowledge.rerouteQuestions' })

export const answeringOfficeReference: Reference = nodeReference({
  on: ['moved', 'merged', 'dissolved', 'closed'],
  policy: 'follow',
  isLive: () => sql`t.replied_at is null`,
  what: { zh: '个待答复的政策提问', en: 'unanswered policy questions' },
  run: queueRerouting,
  undo: { policy: 'custom', run: queueRerouting },
})

/** Lists the 20 questions that have waited longest for the caller's office. */
export async function listQuestionTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || post.node.ended || !holds(post.role, 'keep:register')) return []
  const waiting = await ctx.query(sql<StoredQuestion>`
    select id, asker_name, left(text, 60) as text, asked_at from knowledge.question q
    where ${isReceivedSql(ctx)} and replied_at is null order by asked_at limit 20`)
  return waiting.map(({ id, askerName, text, askedAt }) => ({
    key: `knowledge.question:${id}`,
    kind: 'knowledge.question',
    title: { zh: `${askerName}的提问待答复`, en: `Question from ${askerName}` },
    note: { zh: text, en: text },
    act: { zh: '答复提问', en: 'Reply' },
    href: `/ask/received/${id}`,
    postId: post.id,
    since: dayOf(new Date(askedAt)),
    due: null,
  }))
}
