/** Two-person approval (双人办理): routes, and notifications for approvers and requesters. */
import { clearVacancies, formatStaffingNotice, putVacancies, type StaffedWorkflow } from '#modules/core/staffing'
import type { z } from 'zod'
import { phoneChangeHook } from '#modules/directory/members'
import { putMember } from '#contract/directory/members'
import * as contract from '#contract/portal/agreements'
import { holds, isOffice, roleNames } from '#contract/roles'
import { namesOf, listAlternateApprovers } from '#modules/directory/organisations'
import {
  type Approval,
  auditWithAddress,
  type Context,
  decideApproval,
  defineHook,
  DomainError,
  done,
  handle,
  type RouteHandler,
  listApprovals,
  type LocalizedText,
  type Projection,
  type Services,
  sql,
  retractNotifications,
  notifyAll,
  withdrawApproval,
  isPendingApprovalSql,
} from '#platform'
import { auditActionLabel } from './auditActions.ts'
import { listSuperiors, withRescueHint } from './batches/approvers.ts'
import { recheckApprovalsNaming } from './lapsedApprovals.ts'

type OperationInput = Parameters<Services['perform']>[3]

/** Hooks for an approval request that describes a record whose reads are audited. Notifications to approvers omit the description. */
export interface AuditedApprovalHooks {
  /** Audits the caller's read. @returns false if the caller must not see the request */
  read(ctx: Context, services: Services, request: Approval, input: OperationInput): Promise<boolean>
  /** Returns the page where the requester continues after approval. */
  hrefOf(request: Approval, input: OperationInput): string
}

/** Approval requests whose reads are audited by another module, keyed by operation id. */
export const auditedApprovalsHook = defineHook<AuditedApprovalHooks>('identity.auditedApprovals')

async function loadOperationInput(ctx: Context, { secrets }: Services, { county, id }: Approval): Promise<OperationInput> {
  const { sealed } = await ctx.get(
    sql<{ sealed: Buffer }>`select asked_sealed as sealed from platform.agreement where county = ${county} and id = ${id}`,
  )
  return JSON.parse(secrets.open(sealed)) as OperationInput
}

const checkAndAuditRead = async (ctx: Context, services: Services, request: Approval): Promise<boolean> =>
  (await ctx.hooks
    .find(auditedApprovalsHook, request.operation)
    ?.read(ctx, services, request, await loadOperationInput(ctx, services, request))) ?? true

/** Notifies the requester of the decision. Both the route and the projection may call this; only the first call notifies. */
function notifyRequester(ctx: Context, { id, accountId, about, fetched, reason }: Approval, agreed: boolean, href = '/agreements') {
  return notifyAll(ctx, [accountId], {
    kind: 'identity.agreement',
    href,
    body: about,
    once: `platform.agreement.${agreed ? 'agreed' : 'refused'}:${id}`,
    title: agreed
      ? {
          zh: fetched ? '复核已通过，请返回原页面重新操作' : '复核已通过，事项已办结',
          en: fetched ? 'Agreed: fetch it now' : 'Agreed and done',
        }
      : { zh: `复核未通过：${reason}`, en: `Rejected: ${reason}` },
    because: { zh: '该申请由您提交。', en: 'You submitted this request.' },
  })
}

async function serializeApprovals(ctx: Context, rows: readonly Approval[]): Promise<z.output<typeof contract.Agreement>[]> {
  const names = await namesOf(ctx, [...new Set(rows.map(({ nodeId }) => nodeId))])
  return rows.map(({ id, operation, about, nodeId: organisationId, byName, state, fetched, madeAt, goodUntil, decidedByName, reason }) => {
    const organisationName = names.get(organisationId) ?? ''
    return { id, operation, about, organisationId, organisationName, byName, state, fetched, madeAt, goodUntil, decidedByName, reason }
  })
}

export const approvalRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listAgreements, async (ctx) => {
    const { others, mine, decided } = await listApprovals(ctx)
    const visible = []
    for (const request of others) if (await checkAndAuditRead(ctx, services, request)) visible.push(request)
    return {
      others: await serializeApprovals(ctx, visible),
      mine: await serializeApprovals(ctx, mine),
      decided: await serializeApprovals(ctx, decided),
    }
  }),
  handle(contract.decideAgreement, async (ctx, { params, body }) => {
    const request = (await listApprovals(ctx)).others.find(({ id }) => id === params.agreementId)
    if (request !== undefined && !(await checkAndAuditRead(ctx, services, request))) throw new DomainError('NOT_FOUND')
    const decided = await decideApproval(ctx, services, services.operations, params.agreementId, body)
    const hooks = ctx.hooks.find(auditedApprovalsHook, decided.operation)
    if (hooks !== undefined && body.agreed)
      await notifyRequester(ctx, decided, true, hooks.hrefOf(decided, await loadOperationInput(ctx, services, decided)))
    const detail = `${body.agreed ? '同意' : '驳回'}：${auditActionLabel(decided.operation).zh}`
    auditWithAddress(ctx, contract.decideAgreement.id, decided.nodeId, { county: decided.county, detail })
    const [serialized] = await serializeApprovals(ctx, [decided])
    if (serialized === undefined) throw new Error('failed to serialize the approval')
    if (!body.agreed || decided.operation !== putMember.id) return serialized
    const { memberId = '' } = (await loadOperationInput(ctx, services, decided)).params ?? {}
    return { ...serialized, ...(await ctx.hooks.find(phoneChangeHook)?.issueCode(ctx, services, memberId)) }
  }),
  handle(contract.withdrawAgreement, (ctx, { params }) =>
    done(withdrawApproval(ctx, params.agreementId).then(() => clearVacancies(ctx, source, params.agreementId))),
  ),
]

const redactedBody = { zh: '请打开详情查看，查阅操作将被记录。', en: 'Open to view the details. Access is logged.' }

const noApproverMessage = {
  title: { zh: '暂无可复核人员', en: 'No approver available' },
  because: {
    zh: '该事项须双人复核。请联系上级党组织增设复核人员；第二名安全管理员由运维人员设置。',
    en: 'Two-person approval is required. Ask the parent organisation to add an approver. A second security administrator is added by the system operator.',
  },
}

const source = 'approval'
const requestKey = (id: string): string => `platform.agreement.asked:${id}`

type ApprovalKey = Pick<Approval, 'county' | 'id'>

/** Finds the nearest approvers of a pending request. If there are none, stores the missing post and describes it in `notice`. */
async function checkApprovers(ctx: Context, key: ApprovalKey) {
  const request = await ctx.find(sql<Approval>`
    select id, operation, needs, node_id, path, about, account_id, by_name, concerns
    from platform.agreement t where county = ${key.county} and id = ${key.id} and ${isPendingApprovalSql}`)
  if (request === undefined) {
    await clearVacancies(ctx, source, key.id)
    return undefined
  }
  const { nodeId, path, needs: permission } = request
  const place = { id: nodeId, path }
  const barredIds = [request.accountId, ...request.concerns]
  const appliesBelow = roleNames.some((role) => holds(role, permission))
  const above = appliesBelow ? await listSuperiors(ctx, path) : []
  const approvers = await listAlternateApprovers(ctx, { ...place, name: '', above }, permission, { accounts: barredIds }, isOffice)
  const step = { name: 'approve', place, permission, barredIds, alternatives: above.map(({ id }) => ({ id, permission })) }
  const notice = formatStaffingNotice(await putVacancies(ctx, source, key, approvers.length === 0 ? [step] : []))
  return { request, approvers, notice: notice && permission.endsWith(':post') ? withRescueHint(notice) : notice }
}

/** Names the missing post if no person can decide a request. */
export const findMissingApprover = async (ctx: Context, key: ApprovalKey): Promise<LocalizedText | undefined> =>
  (await checkApprovers(ctx, key))?.notice

/** Asks each current approver once, or tells the requester that there is none. Retracts the requests sent to others. */
async function requestDecision(ctx: Context, key: ApprovalKey): Promise<void> {
  const { request, approvers = [] } = (await checkApprovers(ctx, key)) ?? {}
  if (request === undefined) return
  const common = { kind: 'identity.toAgree', href: '/agreements', body: request.about, once: requestKey(key.id) }
  const recipients = (approvers.length === 0 ? [request] : approvers).map(({ accountId }) => accountId)
  await retractNotifications(ctx, [common.once], recipients)
  if (approvers.length === 0) await notifyAll(ctx, recipients, { ...common, ...noApproverMessage })
  await notifyAll(ctx, approvers, {
    ...common,
    ...(ctx.hooks.find(auditedApprovalsHook, request.operation) !== undefined && { body: redactedBody }),
    title: { zh: `待复核：${request.byName}提交的申请`, en: `Approval needed: request from ${request.byName}` },
    because: { zh: '该事项须双人复核，且属于您的管理范围。', en: 'This request is in your scope and requires two-person approval.' },
  })
}

export const approvalStaffing: StaffedWorkflow = {
  source,
  selectAffected: (changed) =>
    sql`select county, id from platform.agreement t where ${isPendingApprovalSql} and starts_with(path, ${changed?.path ?? ''})`,
  recheck: (ctx, _services, key) => requestDecision(ctx, key),
}

/** Notifies approvers of new requests and requesters of decisions, and retracts notifications that no longer apply. */
export const approvalNotificationsProjection: Projection = {
  name: 'identity.tellAgreements',
  listens: ['platform.agreement.', 'organisations.organisation.renamed', 'agencies.agency.saved'],
  async apply(ctx, events) {
    // The description of a request can have the name of its node.
    const renamedIds = events.flatMap(({ type, nodeId }) => (type.startsWith('platform.') ? [] : nodeId))
    await recheckApprovalsNaming(ctx, renamedIds)
    for (const { type, county, subjectId } of events) {
      if (!type.startsWith('platform.')) continue
      const request = await ctx.find(sql<Approval>`
        select id, operation, needs, node_id, path, about, account_id, by_name, concerns, fetched, reason
        from platform.agreement where county = ${county} and id = ${subjectId}`)
      if (request === undefined) continue
      if (type.endsWith('.asked')) {
        await requestDecision(ctx, { county, id: subjectId })
        continue
      }
      await retractNotifications(ctx, [requestKey(subjectId)])
      await clearVacancies(ctx, source, subjectId)
      if (type.endsWith('.withdrawn')) continue
      await notifyRequester(ctx, request, type.endsWith('.agreed'))
    }
  },
  async reset() {},
}
