/**
 * Two-person approval. A request is stored encrypted until a second person responsible for the same node approves it. It then runs on
 * behalf of the requester, automatically where possible. Contributors and beneficiaries cannot approve.
 */
import { randomUUID } from 'node:crypto'
import type { Operation } from '#contract/operation'
import { holds, isOffice, type Permission, permissionsOf, roleNames, roles } from '#contract/roles'
import { auditWithAddress } from './auth/staff/audit.ts'
import { requireRecentAuth } from './operations/authorize.ts'
import { type Caller, onBehalfOf, type Node, type Post } from './db/caller.ts'
import type { Context } from './db/context.ts'
import { type RawBuilder, sql } from './db/database.ts'
import { domainError, DomainError, type LocalizedText } from './runtime/errors.ts'
import { isContributorSql } from './operations/guards.ts'
import { defineSingleHook } from './hooks/hook.ts'
import { hashOf } from './runtime/hash.ts'
import type { Services } from './module.ts'
import type { OperationInput } from './operations/perform.ts'
import { advisoryLock } from './db/advisoryLock.ts'
import { ErrorWithWrite } from './db/errorWithWrite.ts'
import { holdFiles, releaseFiles } from './files/holds.ts'

/** Pending requests and unused approvals expire after this many days. */
const expiryDays = 7

/** Maximum pending requests per person; more would hide other people's requests from the approver. */
const maxPending = 20

const tooManyPendingError = () =>
  new DomainError('TOO_MANY_ATTEMPTS', {
    retryAfter: 3600,
    sentence: {
      zh: `您已有${maxPending}项申请待复核，请待处理后再提交。`,
      en: `You already have ${maxPending} requests pending approval. Submit more once some are processed.`,
    },
  })

export interface ApprovalRequest {
  operation: Operation
  /** The permission that the approver needs at this node, or at an ancestor if it applies to the subtree. */
  needs: Permission
  node: Pick<Node, 'id' | 'path' | 'county'>
  /** Describes the request to the approver. */
  about: LocalizedText
  /** Background for the approver. It may change before the decision and is not part of the approval. */
  beside?: LocalizedText | undefined
  /** The original input, replayed after approval. */
  asked: OperationInput
  /** Accounts that benefit from the request and so cannot approve it. */
  concerns?: readonly string[]
  /** The result is a file, so the requester calls again after approval to download it. */
  fetched?: true
  /** A later request with the same values replaces this one. Default: the path parameters. */
  matter?: readonly unknown[]
  /** Replaces the usual message to the requester, which repeats `about`. */
  message?: LocalizedText
  /** Stores what the approved operation needs besides `asked`. All other writes of the request are rolled back. */
  storeWith?: (ctx: Context) => Promise<unknown>
}

/** What is sealed with a request. The requester's network address is for the audit row of the approved operation. */
type StoredInput = OperationInput & {
  address?: string | undefined
  /** The node was in the requester's scope. Some requests are decided at a superior instead. */
  wasInScope?: boolean
}

/** Adds a missing full stop, so that another sentence can follow. */
const withFullStop = (sentence: string, stop: string): string => (/[。！？.!?]$/.test(sentence) ? sentence : `${sentence}${stop}`)

/** Returns a notice that names the missing post, if no person can decide this stored request. */
export const missingApproverHook =
  defineSingleHook<(ctx: Context, key: { county: string; id: string }) => Promise<LocalizedText | undefined>>('platform.missingApprover')

async function describePending(ctx: Context, id: string, { about, needs, node, message }: ApprovalRequest): Promise<LocalizedText> {
  if (message !== undefined) return message
  const notice = await ctx.hooks.find(missingApproverHook)?.(ctx, { county: node.county, id })
  const approverRoles = roleNames.filter((role) => isOffice(role) && holds(role, needs, true)).map((role) => roles[role])
  const zh = new Intl.ListFormat('zh', { type: 'disjunction' }).format(approverRoles.map((role) => role.zh))
  const en = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(approverRoles.map((role) => role.en.toLowerCase()))
  return {
    zh: `已提交，待复核人（${zh}）同意后办理：${withFullStop(about.zh, '。')}${notice?.zh ?? '复核结果将另行通知。'}`,
    en: `Submitted for approval (${en}): ${withFullStop(about.en, '.')} ${notice?.en ?? 'You will be notified of the result.'}`,
  }
}

/** Error: the request would now do something other than what was approved. */
const staleApprovalError = () =>
  domainError(
    'STALE_VERSION',
    '申请提交后相关数据已变更，请驳回并通知申请人重新提交。',
    'The data has changed since this request was made. Reject it and ask for a new request.',
  )

const formerRequesterError = () =>
  new DomainError('NOT_ALLOWED', {
    sentence: {
      zh: '申请人已不在原岗位，请驳回，由现任人员重新提交。',
      en: 'The requester no longer holds their role. Reject the request, and ask the current holder for a new one.',
    },
  })

/** Approval covers the description, so a changed effect needs a new approval. Downloads are exempt: they always contain current data. */
const hashOfRequest = ({ operation, asked, fetched, about }: ApprovalRequest): Buffer =>
  hashOf([operation.id, asked, fetched === true ? null : about])

/** Returns the column `matter` of the requests for an operation with this `ApprovalRequest.matter`. */
export const hashOfMatter = ({ id }: Operation, matter: readonly unknown[]): Buffer => hashOf([id, matter])

/** Maps those of these `hashOfMatter` values that have a pending request, in hex, to the requester's account. */
export async function listPendingMatters(ctx: Context, hashes: readonly Buffer[]): Promise<Map<string, string>> {
  const rows = await ctx.query(sql<{ matter: string; accountId: string }>`
    select encode(matter, 'hex') as matter, account_id from platform.agreement
    where state = 'ASKED' and good_until > ${ctx.now} and matter = any(${hashes}::bytea[])`)
  return new Map(rows.map(({ matter, accountId }) => [matter, accountId]))
}

/** Finds and locks the caller's equal request, if it is pending or approved. */
const findOpenRequest = (ctx: Context, request: ApprovalRequest) =>
  ctx.find(sql<{ id: string; state: string; decidedBy: string | null }>`
    select id, state, decided_by from platform.agreement
    where county = ${request.node.county} and account_id = ${ctx.account.id} and hash = ${hashOfRequest(request)}
      and state in ('ASKED', 'AGREED') and good_until > ${ctx.now} order by made_at desc limit 1 for update`)

/**
 * Returns only if a second person has approved exactly this request. Otherwise its error rolls back the transaction, and the request alone
 * is stored. The caller's earlier request with the same `matter` is withdrawn, because the approver could not tell which of the two is meant.
 * @throws DomainError PROOF_NEEDED, SAME_PERSON, TOO_MANY_ATTEMPTS, AGREEMENT_NEEDED
 */
export async function requireApproval(ctx: Context, keys: Pick<Services, 'secrets'>, request: ApprovalRequest): Promise<void> {
  const { node, concerns = [], fetched = false } = request
  requireRecentAuth(ctx.account)
  const existing = await findOpenRequest(ctx, request)
  if (existing?.state === 'AGREED') {
    // The person concerned may have got their account after the request.
    const isConcerned = sql`select from platform.account a where a.id = ${existing.decidedBy} and ${isContributorSql({ accounts: concerns })}`
    if (!fetched && concerns.length > 0 && (await ctx.find(isConcerned)) !== undefined)
      throw domainError('SAME_PERSON', '该申请涉及您本人，请由其他人员复核。', 'This request concerns you. Another person must approve it.')
    await ctx.query(sql`update platform.agreement set state = 'DONE' where county = ${node.county} and id = ${existing.id}`)
    return
  }
  const id = existing?.id ?? randomUUID()
  // The message is worked out from the stored request, so it is also stored before the rollback.
  if (existing === undefined) await insertRequest(ctx, keys, id, request)
  async function store(next: Context): Promise<void> {
    // The rollback has released the locks that kept a second copy of this request waiting.
    await advisoryLock(next, `approvals of ${next.account.id}`)
    await request.storeWith?.(next)
    if (existing === undefined && (await findOpenRequest(next, request)) === undefined) await insertRequest(next, keys, id, request)
    // The hook also records the missing post.
    await next.hooks.find(missingApproverHook)?.(next, { county: node.county, id })
  }
  const sentence = await describePending(ctx, id, request)
  throw new ErrorWithWrite('AGREEMENT_NEEDED', { status: 409, sentence }, (next) => next.as(ctx.caller, store, ctx.now))
}

/** @throws DomainError TOO_MANY_ATTEMPTS */
async function insertRequest(ctx: Context, { secrets }: Pick<Services, 'secrets'>, id: string, request: ApprovalRequest): Promise<void> {
  const { operation, needs, node, about, beside = { zh: '', en: '' }, asked, concerns = [], fetched = false } = request
  const hash = hashOfRequest(request)
  // Download requests do not replace each other: a user may want both last year's and this year's file.
  const matterHash = fetched ? hash : hashOfMatter(operation, request.matter ?? Object.values(asked.params ?? {}))
  await withdrawMatching(ctx, sql`matter = ${matterHash}`)
  const { open } = await ctx.get(sql<{ open: number }>`
    select count(*)::int as open from platform.agreement where account_id = ${ctx.account.id} and state = 'ASKED' and good_until > ${ctx.now}`)
  if (open >= maxPending) throw tooManyPendingError()
  const stored: StoredInput = fetched ? asked : { ...asked, address: ctx.caller.address, wasInScope: ctx.scope.contains(node.path) }
  const description =
    beside.zh === '' ? about : { zh: withFullStop(about.zh, '。') + beside.zh, en: `${withFullStop(about.en, '.')} ${beside.en}` }
  await ctx.query(sql`
    insert into platform.agreement (county, id, operation, needs, node_id, path, about, asked_sealed, hash, matter, account_id, post_id, by_name, concerns, fetched,
      good_until)
    values (${node.county}, ${id}, ${operation.id}, ${needs}, ${node.id}, ${node.path}, ${JSON.stringify(description)}::jsonb,
      ${secrets.seal(JSON.stringify(stored))}, ${hash}, ${matterHash}, ${ctx.account.id}, ${ctx.post.id}, ${ctx.account.name}, ${concerns}::uuid[], ${fetched},
      ${new Date(ctx.now.getTime() + expiryDays * 86_400_000)})`)
  await holdFiles(ctx, 'platform.agreement', id, asked)
  emitApprovalEvent(ctx, { ...request, id }, 'asked')
}

/** Releases the files of the requests that are decided or have expired. */
export const releaseApprovalFiles = (ctx: Context): Promise<unknown> =>
  releaseFiles(
    ctx,
    sql`holder = 'platform.agreement' and record_id in (select id from platform.agreement where state <> 'ASKED' or good_until <= ${ctx.now})`,
  )

export interface Approval {
  id: string
  county: string
  operation: string
  needs: Permission
  nodeId: string
  path: string
  about: LocalizedText
  accountId: string
  byName: string
  concerns: string[]
  fetched: boolean
  state: 'ASKED' | 'AGREED' | 'DONE' | 'REFUSED' | 'WITHDRAWN'
  madeAt: string
  goodUntil: string
  decidedByName: string
  reason: string
}

const columns = sql`id, county, operation, needs, node_id, path, about, account_id, by_name, concerns, fetched, state,
  made_at, good_until, decided_by_name, reason`

function emitApprovalEvent(
  ctx: Context,
  { id, node, operation }: { id: string; node: ApprovalRequest['node']; operation: { id: string } },
  action: 'asked' | 'agreed' | 'refused' | 'withdrawn',
): void {
  ctx.emit({ type: `platform.agreement.${action}`, county: node.county, nodeId: node.id, path: node.path, subjectId: id })
  if (action !== 'asked') return
  const detail = [ctx.caller.purpose, '待复核'].filter(Boolean).join(' ')
  auditWithAddress(ctx, operation.id, node.id, { county: node.county, rows: 0, detail })
}

/** Ends the pending requests `t` that match. @param set SQL: the new state and its reason @returns their count */
async function endRequests(
  ctx: Context,
  action: 'withdrawn' | 'refused',
  set: RawBuilder<unknown>,
  condition: RawBuilder<unknown>,
): Promise<number> {
  const rows = await ctx.query(sql<Pick<Approval, 'id' | 'county' | 'nodeId' | 'path' | 'operation'>>`
    update platform.agreement t set ${set}, decided_at = ${ctx.now}
    where state = 'ASKED' and ${condition} returning id, county, node_id, path, operation`)
  for (const { id, county, nodeId, path, operation } of rows)
    emitApprovalEvent(ctx, { id, node: { id: nodeId, path, county }, operation: { id: operation } }, action)
  return rows.length
}

/** Withdraws the caller's matching pending requests. @returns their count */
const withdrawMatching = (ctx: Context, condition: RawBuilder<unknown>): Promise<number> =>
  endRequests(ctx, 'withdrawn', sql`state = 'WITHDRAWN'`, sql`account_id = ${ctx.account.id} and ${condition}`)

/**
 * Rejects pending requests that can no longer succeed. Their requesters are told.
 * @param condition SQL condition on the request `t`
 * @returns their count
 */
export const rejectApprovals = (ctx: Context, condition: RawBuilder<unknown>, reason: string): Promise<number> =>
  endRequests(ctx, 'refused', sql`state = 'REFUSED', reason = ${reason}`, sql`good_until > ${ctx.now} and ${condition}`)

const alreadyDecidedError = () =>
  domainError('NOT_FOUND', '该申请已处理，无法撤回。', 'This request has been processed and cannot be withdrawn.')

/** Withdraws one of the caller's requests; idempotent. @throws DomainError NOT_FOUND when it is already decided */
export async function withdrawApproval(ctx: Context, id: string): Promise<void> {
  if ((await withdrawMatching(ctx, sql`id = ${id}`)) > 0) return
  const before = await ctx.find(
    sql`select from platform.agreement where account_id = ${ctx.account.id} and id = ${id} and state = 'WITHDRAWN'`,
  )
  if (before === undefined) throw alreadyDecidedError()
}

const findDecidingPost = ({ account }: Context, needs: Permission, path: string): Post | undefined =>
  account.posts.find(({ role, node }) => isOffice(role) && path.startsWith(node.path) && holds(role, needs, path === node.path))

/** SQL: is this request pending, and may the caller decide it in any of their officer posts? */
function awaitsCallerSql(ctx: Context): RawBuilder<boolean> {
  const { id, posts } = ctx.account
  const grants = posts
    .filter(({ role }) => isOffice(role))
    .flatMap(({ role, node }) => permissionsOf(role, true).map((needs) => ({ needs, within: node.path, below: holds(role, needs) })))
  return sql<boolean>`state = 'ASKED' and good_until > ${ctx.now}
    and not exists (select from platform.account a where a.id = ${id} and ${isContributorSql({ accounts: sql`(account_id || concerns)` })})
    and exists (
      select from unnest(${grants.map(({ needs }) => needs)}::text[], ${grants.map(({ within }) => within)}::text[],
        ${grants.map(({ below }) => below)}::boolean[]) may(needs, within, below)
      where may.needs = agreement.needs and (path = may.within or (may.below and starts_with(path, may.within))))`
}

/** Counts the requests that await a decision at a node's path or below it. */
export async function countPendingApprovals(ctx: Context, path: string): Promise<number> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int from platform.agreement where state = 'ASKED' and good_until > ${ctx.now} and starts_with(path, ${path})`)
  return count
}

/** Requests that await the caller's decision, and those of the last 30 days that the caller made or decided. */
export async function listApprovals(ctx: Context): Promise<{ mine: Approval[]; others: Approval[]; decided: Approval[] }> {
  const isRecent = sql`made_at > ${ctx.now}::timestamptz - interval '30 days'`
  const mine = await ctx.query(sql<Approval>`
    select ${columns} from platform.agreement where account_id = ${ctx.account.id} and ${isRecent} order by made_at desc limit 50`)
  const decided = await ctx.query(sql<Approval>`
    select ${columns} from platform.agreement where decided_by = ${ctx.account.id} and ${isRecent} order by decided_at desc limit 50`)
  const others = await ctx.query(sql<Approval>`
    select ${columns} from platform.agreement where ${awaitsCallerSql(ctx)} order by made_at limit 500`)
  return { mine, others, decided }
}

/**
 * Approves or rejects a request. An approved one runs immediately on behalf of the requester, unless it is a download.
 * @throws DomainError NOT_FOUND when it does not await the caller's decision, and any error of the operation itself
 */
export async function decideApproval(
  ctx: Context,
  services: Services,
  operations: readonly Operation[],
  id: string,
  { agreed, reason }: { agreed: boolean; reason: string },
): Promise<Approval> {
  const approval = await ctx.find(sql<Approval>`select ${columns} from platform.agreement where id = ${id} and ${awaitsCallerSql(ctx)}`)
  if (approval === undefined) throw new DomainError('NOT_FOUND')
  // The stored path follows a move a moment later, and the former superior must not decide meanwhile.
  const { path } = (await services.hierarchy.find(ctx, approval.nodeId)) ?? approval
  const decidingPost = findDecidingPost(ctx, approval.needs, path)
  if (decidingPost === undefined) throw new DomainError('NOT_FOUND')
  const row = await ctx.get(sql<{ sealed: Buffer; postId: string }>`
    update platform.agreement set state = ${agreed ? 'AGREED' : 'REFUSED'}, decided_by = ${ctx.account.id}, decided_by_name = ${ctx.account.name},
      decided_at = ${ctx.now}, reason = ${reason}
    where county = ${approval.county} and id = ${id} and state = 'ASKED' returning asked_sealed as sealed, post_id`)
  const node = { id: approval.nodeId, path: approval.path, county: approval.county }
  emitApprovalEvent(ctx, { id, node, operation: { id: approval.operation } }, agreed ? 'agreed' : 'refused')
  const operation = operations.find((one) => one.id === approval.operation)
  if (agreed && !approval.fetched && operation !== undefined) {
    const { requester, input, hasLeftScope } = await loadRequest(ctx, services, { ...approval, ...row, path })
    if (requester.post === null) throw formerRequesterError()
    // If the node has moved out of the requester's scope since, the operation runs in the approver's, with the requester's role.
    const post = hasLeftScope ? { ...decidingPost, role: requester.post.role } : requester.post
    await services.perform(ctx, operation, { ...requester, post }, input).catch((error: unknown) => {
      throw error instanceof DomainError && error.code === 'AGREEMENT_NEEDED' ? staleApprovalError() : error
    })
    // An approval is single-use, even if the operation had nothing left to do.
    await ctx.query(sql`update platform.agreement set state = 'DONE' where county = ${approval.county} and id = ${id}`)
  }
  return ctx.get(sql<Approval>`select ${columns} from platform.agreement where county = ${approval.county} and id = ${id}`)
}

export type SealedRequest = Pick<Approval, 'accountId' | 'byName' | 'nodeId' | 'path'> & { postId: string; sealed: Buffer }

/** Opens a request. Its requester has no post if they no longer hold the original one. They re-authenticated when they made the request. */
export async function loadRequest(
  ctx: Context,
  { identity, secrets }: Services,
  { accountId, byName, nodeId, path, postId, sealed }: SealedRequest,
): Promise<{ requester: Caller; input: OperationInput; hasLeftScope: boolean }> {
  const { address, wasInScope: stored, ...input } = JSON.parse(secrets.open(sealed)) as StoredInput
  // Earlier releases did not store it, but they authorized the node in the URL.
  const wasInScope = stored ?? Object.values(input.params ?? {}).includes(nodeId)
  const posts = await identity.usablePosts(ctx, accountId)
  const post = posts.find(({ id }) => id === postId) ?? null
  const requester = onBehalfOf({ id: accountId, name: byName, provenAt: ctx.now.toISOString(), posts }, post)
  const hasLeftScope = wasInScope && post !== null && !path.startsWith(post.node.path)
  return { requester: { ...requester, ...(address !== undefined && { address }) }, input, hasLeftScope }
}

/** The caller's requests in this post that are approved but not yet downloaded. @param operation the operation id */
export const listApproved = (ctx: Context, operation: string) =>
  ctx.query(sql<Pick<Approval, 'id' | 'about'> & { askedSealed: Buffer }>`
    select id, about, asked_sealed from platform.agreement where county = ${ctx.post.node.county} and account_id = ${ctx.account.id} and post_id = ${ctx.post.id}
      and operation = ${operation} and state = 'AGREED' and good_until > ${ctx.now}`)
