/** The handler's side of a privacy request: tasks, the list and the answer. */
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import {
  type answerPrivacyRequest,
  listPrivacyRequests,
  type PrivacyRequest,
  privacyRequestKinds,
  privacyRequestStates,
} from '#contract/portal/privacy'
import { holds, rolesWith } from '#contract/roles'
import { withdrawCasesOnClosure } from '#modules/core/cases'
import { type Context, isUsablePostSql, listPage, notifyAll, type RawBuilder, type Services, sql, type Task } from '#platform'
import { dayOf } from '#rules'
import { correctName, findNewRosterName } from './correctName.ts'
import { eraseSubjectData, eraseUnlessKept } from './erase.ts'
import { describeErasure, type Keys, listCasesInScope } from './erasurePlan.ts'
import { queueKeptCases } from './keptCases.ts'
import {
  alreadyClosedError,
  findErasureScope,
  isOverdueSql,
  requestRows,
  selectRequests,
  serializeRequest,
  type StoredRequest,
} from './requests.ts'
import { getSubject, withSubjectAccess } from './subject.ts'

type Answer = BodyOf<typeof answerPrivacyRequest>

/** SQL: the caller handles the request `r`. Superiors also get those that are overdue or have lost their handler. No user gets their own. */
function isHandledSql({ post: { node }, account }: Context): RawBuilder<boolean> {
  const hasHandler = sql`exists (select from platform.post p where p.node_id = r.node_id and p.account_id <> r.account_id
    and p.role = any(${rolesWith('handle:privacy')}::text[]) and ${isUsablePostSql})`
  const isBelow = sql`exists (select from organisations.organisation o where o.id = r.node_id and starts_with(o.path, ${node.path}))`
  const isEscalated = sql`(${isOverdueSql} or (r.state = 'OPEN' and not ${hasHandler})) and ${node.parentId === null ? sql`true` : isBelow}`
  return sql`r.account_id <> ${account.id} and (r.node_id = ${node.id} or ${isEscalated})`
}

/** Lists the requests of the caller's office, and audits the read. */
export async function listHandledRequests(
  ctx: Context,
  keys: Keys,
  query: QueryOf<typeof listPrivacyRequests>,
): Promise<ReturnsOf<typeof listPrivacyRequests>> {
  const page = await listPage(ctx, query, {
    ...requestRows,
    where: isHandledSql(ctx),
    order: sql`r.closed_at desc nulls first, r.due_on, r.id`,
    sorts: { applicantName: ['text', sql`a.name`], dueOn: ['day', sql`r.due_on`] },
  })
  const items = page.items.map((row) => ({
    ...serializeRequest(keys, row),
    phone: row.phoneSealed && keys.secrets.open(row.phoneSealed),
    takesName: row.takesName,
  }))
  ctx.audit({ operation: listPrivacyRequests.id, county: ctx.post.node.county, subjectId: null, rows: items.length })
  return { ...page, items }
}

async function carryOut(ctx: Context, services: Services, request: StoredRequest): Promise<void> {
  const scope = findErasureScope(request)
  if (scope === undefined) return
  const { id, accountId } = request
  await ctx.query(sql`select from platform.account where id = ${accountId} for update`)
  const subject = await getSubject(ctx, accountId)
  await withSubjectAccess(ctx, subject, async (subjectCtx) => {
    if (scope.kind === 'CLOSE_ACCOUNT') await withdrawCasesOnClosure(subjectCtx, services, accountId, subject.personId)
    const cases = await eraseUnlessKept(subjectCtx, services, await listCasesInScope(subjectCtx, services, subject, scope))
    const outcome = await describeErasure(subjectCtx, subject, scope, cases, new Date(request.createdAt))
    await subjectCtx.query(sql`update privacy.request set outcome = ${JSON.stringify(outcome)} where id = ${id}`)
    const kept = cases.filter(({ keptBecause }) => keptBecause !== undefined)
    await queueKeptCases(subjectCtx, request, kept)
    await eraseSubjectData(subjectCtx, services, subject, { id, ...scope })
  })
  ctx.after(() => services.forget(accountId))
}

/** Notifies the applicant. A closed account has no reader, so the texts of its request are removed instead. */
async function deliverAnswer(ctx: Context, { id, kind, accountId }: StoredRequest, state: Answer['state']): Promise<void> {
  const cleared = await ctx.query(sql`
    update privacy.request r set details_sealed = null, reply_sealed = null from platform.account a
    where r.id = ${id} and a.id = r.account_id and a.closed_at is not null returning r.id`)
  if (cleared.length > 0) return
  const [what, result] = [privacyRequestKinds.words[kind], privacyRequestStates.words[state]]
  await notifyAll(ctx, [accountId], {
    kind: 'privacy.answer',
    title: { zh: `您的${what.zh}申请${result.zh}`, en: `${what.en}: ${result.en.toLowerCase()}` },
    body: { zh: '请查看答复。', en: 'Open the request to read the answer.' },
    because: { zh: '您是申请人。', en: 'You made this request.' },
    href: '/my-data',
    once: `privacy.answer:${id}`,
  })
}

/** Stores the answer. A granted erasure or closure happens in the same transaction. @throws DomainError NOT_FOUND, WRONG_STATE */
export async function answerRequest(
  ctx: Context,
  services: Services,
  id: string,
  { state, reply, correctedName }: Answer,
): Promise<PrivacyRequest> {
  const request = await ctx.get(selectRequests(sql`r.id = ${id} and ${isHandledSql(ctx)} for update of r`))
  const before = serializeRequest(services, request)
  if (before.state === state && (before.reply ?? reply) === reply) return before
  if (before.state !== 'OPEN') throw alreadyClosedError()
  const name = correctedName ?? (await findNewRosterName(ctx, { ...request, state }))
  if (name !== undefined) await correctName(ctx, services, { ...request, state }, name)
  await ctx.query(sql`
    update privacy.request set state = ${state}, reply_sealed = ${services.secrets.seal(reply)}, handler_name = ${ctx.account.name},
      node_id = ${ctx.post.node.id}, closed_at = ${ctx.now}, outcome = null where id = ${id}`)
  if (state === 'DONE') await carryOut(ctx, services, request)
  await deliverAnswer(ctx, request, state)
  ctx.happened('privacy.request.answered', ctx.post.node, id)
  return serializeRequest(services, await ctx.get(selectRequests(sql`r.id = ${id}`)))
}

/** Lists the 20 open requests with the nearest deadlines. */
export async function listRequestTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'handle:privacy')) return []
  const open = await ctx.query(selectRequests(sql`r.state = 'OPEN' and ${isHandledSql(ctx)} order by r.due_on, r.id limit 20`))
  return open.map(({ id, kind, applicantName, createdAt, dueOn }) => ({
    key: `privacy.request:${id}`,
    kind: 'privacy.request',
    title: { zh: `${applicantName}的个人信息申请待处理`, en: `Privacy request from ${applicantName}` },
    note: privacyRequestKinds.words[kind],
    act: { zh: '处理申请', en: 'Answer' },
    href: `/console/privacy-requests?request=${id}`,
    postId: post.id,
    since: dayOf(new Date(createdAt)),
    due: dueOn,
  }))
}

/** Counts the requests of the whole installation. `open` includes the overdue ones. */
export const countPrivacyRequests = (ctx: Context): Promise<{ open: number; overdue: number }> =>
  ctx.get(sql<{ open: number; overdue: number }>`
    select count(*)::int as open, count(*) filter (where ${isOverdueSql})::int as overdue from privacy.request r where r.state = 'OPEN'`)
