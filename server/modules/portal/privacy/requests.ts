/** The applicant's side of a privacy request: submitting, listing and cancelling. */
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import type { listMyPrivacyRequests, PrivacyRequest, putPrivacyRequest } from '#contract/portal/privacy'
import { placeName } from '#modules/directory/agencies'
import { getTopOrganisation } from '#modules/directory/organisations'
import {
  advisoryLock,
  checkIdempotency,
  type Context,
  type DomainError,
  domainError,
  insert,
  listPage,
  type RawBuilder,
  type RowSource,
  selectFrom,
  sql,
  validationError,
} from '#platform'
import { addWorkingDays, dayOf } from '#rules'
import { assertClosable } from './erase.ts'
import { describeErasure, type ErasureScope, type Keys, listCasesInScope } from './erasurePlan.ts'
import { toApplicantOutcome, toHandlerOutcome } from './outcomeViews.ts'
import { getSubject } from './subject.ts'
import { chooseOffice } from './offices.ts'

/** The product's own limit, which the privacy policy promises. 个人信息保护法 Art.15 and 44-50 name no number of days. */
const replyWorkingDays = 15

type RequestInput = BodyOf<typeof putPrivacyRequest>

export interface StoredRequest extends Omit<PrivacyRequest, 'details' | 'reply'> {
  accountId: string
  detailsSealed: Buffer | null
  replySealed: Buffer | null
  /** Null unless both the request and the account are open. */
  phoneSealed: Buffer | null
  takesName: boolean
}

/** SQL: the request `r` is open after its deadline. */
export const isOverdueSql = sql<boolean>`(r.state = 'OPEN' and r.due_on < platform.today())`

export const requestRows: RowSource<StoredRequest> = {
  columns: sql`r.id, r.account_id, r.kind, r.category, r.state, r.details_sealed, r.reply_sealed, r.created_at, r.due_on, r.closed_at, r.handler_name,
    r.outcome, ${isOverdueSql} as is_overdue, a.name as applicant_name, ${placeName(sql`r.node_id`)} as office_name,
    case when r.state = 'OPEN' and a.closed_at is null then a.phone_sealed end as phone_sealed,
    r.kind = 'CORRECT' and a.closed_at is null and a.subject_id is null as takes_name`,
  from: sql`privacy.request r join platform.account a on a.id = r.account_id`,
}

/** @param condition on the request `r`, with any clauses that follow it */
export const selectRequests = (condition: RawBuilder<unknown>): RawBuilder<StoredRequest> => selectFrom(requestRows, condition)

/** Returns the handler's view, which identifies no case. */
export function serializeRequest({ secrets }: Keys, stored: StoredRequest): PrivacyRequest {
  const { accountId: _accountId, phoneSealed: _phoneSealed, takesName: _takesName, detailsSealed, replySealed, ...request } = stored
  return {
    ...request,
    outcome: request.outcome && toHandlerOutcome(request.outcome),
    details: detailsSealed === null ? '' : secrets.open(detailsSealed),
    reply: replySealed && secrets.open(replySealed),
  }
}

async function serializeOwnRequest(ctx: Context, keys: Keys, stored: StoredRequest): Promise<PrivacyRequest> {
  return { ...serializeRequest(keys, stored), outcome: stored.outcome && (await toApplicantOutcome(ctx, stored.outcome)) }
}

const getOwnRequest = async (ctx: Context, keys: Keys, id: string): Promise<PrivacyRequest> =>
  serializeOwnRequest(ctx, keys, await ctx.get(selectRequests(sql`r.id = ${id}`)))

/** Returns undefined for the kinds that a handler carries out by hand. */
export const findErasureScope = ({ kind, category }: Pick<PrivacyRequest, 'kind' | 'category'>): ErasureScope | undefined =>
  kind === 'ERASE' || kind === 'CLOSE_ACCOUNT' ? { kind, category } : undefined

export const alreadyClosedError = (): DomainError =>
  domainError('WRONG_STATE', '该申请已答复或已撤销，请刷新后查看。', 'This request was already answered or cancelled. Reload to see it.')

function assertValidInput({ kind, details, category }: RequestInput): void {
  if (category !== undefined && kind !== 'ERASE')
    throw validationError(
      'INVALID',
      'body.category',
      '仅删除信息时可选择范围，请去掉此项。',
      'Only an erasure has a category. Leave it out.',
    )
  if (details.trim() !== '') return
  if (kind === 'CORRECT')
    throw validationError('INVALID', 'body.details', '请写明有误的信息和正确内容。', 'Name the wrong data and its correct value.')
  if (kind === 'WITHDRAW_CONSENT')
    throw validationError('INVALID', 'body.details', '请写明要撤回哪一项同意。', 'Name the consent to withdraw.')
}

/** Submits the caller's request. A person has at most one open request of each kind. @throws DomainError ID_TAKEN, INVALID, WRONG_STATE */
export async function putRequest(ctx: Context, keys: Keys, id: string, input: RequestInput): Promise<PrivacyRequest> {
  assertValidInput(input)
  const { kind, details, category = null } = input
  const accountId = ctx.account.id
  await advisoryLock(ctx, `privacy ${accountId}`)
  const stored = await ctx.find(selectRequests(sql`r.id = ${id}`))
  const before = stored && { ...serializeRequest(keys, stored), accountId: stored.accountId }
  if (checkIdempotency(before, { accountId }, { kind, details, category }) !== undefined) return getOwnRequest(ctx, keys, id)
  if (
    (await ctx.find(sql`select from privacy.request where account_id = ${accountId} and kind = ${kind} and state = 'OPEN'`)) !== undefined
  )
    throw domainError(
      'WRONG_STATE',
      '您已有同类申请待处理，请等待答复，或撤销后重新提交。',
      'A request of this kind is pending. Wait for its answer, or cancel it.',
    )
  const subject = await getSubject(ctx, accountId)
  if (kind === 'CLOSE_ACCOUNT') assertClosable(subject)
  const office = await chooseOffice(
    ctx,
    accountId,
    kind === 'CORRECT' ? ctx.account.posts.find(({ role }) => role === 'MEMBER')?.node : undefined,
  )
  const scope = findErasureScope({ kind, category })
  await ctx.query(
    insert('privacy.request', {
      id,
      accountId,
      kind,
      category,
      nodeId: office.id,
      detailsSealed: details === '' ? null : keys.secrets.seal(details),
      createdAt: ctx.now,
      dueOn: addWorkingDays(dayOf(ctx.now), replyWorkingDays, office.county),
      outcome: scope && (await describeErasure(ctx, subject, scope, await listCasesInScope(ctx, keys, subject, scope))),
    }),
  )
  ctx.happened('privacy.request.submitted', office, id)
  return getOwnRequest(ctx, keys, id)
}

/** Lists the caller's requests, newest first. */
export async function listOwnRequests(
  ctx: Context,
  keys: Keys,
  query: QueryOf<typeof listMyPrivacyRequests>,
): Promise<ReturnsOf<typeof listMyPrivacyRequests>> {
  const page = await listPage(ctx, query, {
    ...requestRows,
    where: sql`r.account_id = ${ctx.account.id}`,
    order: sql`r.created_at desc, r.id`,
  })
  return { ...page, items: await Promise.all(page.items.map((row) => serializeOwnRequest(ctx, keys, row))) }
}

/** @throws DomainError NOT_FOUND, WRONG_STATE */
export async function cancelRequest(ctx: Context, keys: Keys, id: string): Promise<PrivacyRequest> {
  const request = await ctx.get(selectRequests(sql`r.id = ${id} and r.account_id = ${ctx.account.id} for update of r`))
  if (request.state === 'CANCELLED') return serializeRequest(keys, request)
  if (request.state !== 'OPEN') throw alreadyClosedError()
  await ctx.query(sql`update privacy.request set state = 'CANCELLED', closed_at = ${ctx.now}, outcome = null where id = ${id}`)
  ctx.happened('privacy.request.cancelled', await getTopOrganisation(ctx), id)
  return getOwnRequest(ctx, keys, id)
}
