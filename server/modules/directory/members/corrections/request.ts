/** Handles a user's request to void or amend a change: access, preview, approval and repeats. */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import { type MemberCorrectionPreview, correctMemberChange } from '#contract/directory/memberChanges'
import type { BodyOf } from '#contract/operation'
import { holds } from '#contract/roles'
import { findNode } from '#modules/directory/organisations'
import {
  advisoryLock,
  type Context,
  joinSentences,
  DomainError,
  domainError,
  hashOfMatter,
  listPendingMatters,
  type Node,
  requireApproval,
  Scope,
  type Services,
  sql,
  validationError,
} from '#platform'
import { dayOf, listRecordWarnings, maskIdentity, maskPhone } from '#rules'
import { assertNoPendingDecision, withTreeScope } from '../branchScope.ts'
import { memberCountDelta } from '../change.ts'
import { checkDates } from '../dates.ts'
import { hasActiveMerge } from '../duplicates/rows.ts'
import { recordImpossibleDay } from '../ledger.ts'
import { assertNoProtectedPost, getApproverPermission, loadMemberAccounts } from '../membership.ts'
import { parseIdentityNumber } from '../personalNumbers.ts'
import { assertIdentityNumberFree } from '../uniqueIdentity.ts'
import { applyCorrection, type Correction } from './apply.ts'
import { type Change, entriesOf, isMove, matterOf } from './changes.ts'
import { describeOtherEffects, describeRecordEffects, summarize } from './effects.ts'
import { type Plan, planCorrection, registrationObstacleHook } from './plan.ts'

type Input = BodyOf<typeof correctMemberChange>

/** Returns the member of an entry, voided or not, that is in this node's ledgers or about one of its members. @throws DomainError NOT_FOUND */
async function getMemberIdOfEntry(ctx: Context, { county, path }: Node, changeId: string): Promise<string> {
  const scope = new Scope(path)
  const { memberId } = await ctx.get(sql<{ memberId: string }>`
    select c.member_id from (
      select member_id, organisation_id from members.change where county = ${county} and id = ${changeId}
      union all select member_id, organisation_id from members.voided_change where county = ${county} and id = ${changeId}) c
    where exists (select from organisations.organisation o where o.id = c.organisation_id and ${scope.covers(sql`o.path`)})
      or exists (select from members.member m where m.id = c.member_id and ${scope.covers(sql`m.path`)})`)
  return memberId
}

const withEntry = (changeId: string) => (changes: readonly Change[]) =>
  changes.find((change) => entriesOf(change).some(({ id }) => id === changeId))

const alreadyCorrected = {
  zh: '该记录已撤销或更正，请刷新后查看。',
  en: 'This entry has already been voided or corrected. Refresh the page.',
}

/** Finds the nearest organisation above both. */
export async function findCommonSuperior(ctx: Context, one: Node, other: Node): Promise<Node> {
  const parent = other.path.startsWith(one.path) || one.parentId === null ? undefined : await findNode(ctx, one.parentId)
  return parent === undefined ? one : findCommonSuperior(ctx, parent, other)
}

/** The branch records these facts by itself. */
const unapprovedKinds: readonly string[] = ['LOST_CONTACT', 'FOUND', 'ABROAD', 'BACK']

/**
 * Finds where the correction is approved, which is where the change was: a direct transfer by the common superior, and one by letter by
 * the side that the caller is not on. Returns undefined if the caller could have made the change alone.
 */
async function findApprovalNode(ctx: Context, { change: { entry }, branch, otherBranch, home }: Plan): Promise<Node | undefined> {
  if (unapprovedKinds.includes(entry.kind)) return undefined
  if (otherBranch === undefined) return ctx.scope.contains(home.path) ? home : branch
  if (entry.paper !== '') return ctx.scope.contains(otherBranch.path) ? branch : otherBranch
  const superior = await findCommonSuperior(ctx, branch, otherBranch)
  return holds(ctx.post.role, 'change:organisation') && ctx.scope.contains(superior.path) ? undefined : superior
}

const needsIdentityNumber = ({ member, change, counterChange, on }: Plan): boolean =>
  member.hasLeftProvince && isMove(change) && counterChange === undefined && on === undefined

/** The former branch must not learn that the new one has a case. @throws DomainError WRONG_STATE */
const assertNoOpenCase = (ctx: Context, home: Node, memberId: string): Promise<void> =>
  assertNoPendingDecision(ctx, home, memberId).catch((error: unknown) => {
    if (!(error instanceof DomainError)) throw error
    throw ctx.scope.contains(home.path)
      ? domainError(
          'WRONG_STATE',
          '该党员有未办结的党籍变动或组织处置，请先办结或撤回。',
          'This member has an open status change or disposition. Close or withdraw it first.',
        )
      : domainError('WRONG_STATE', `该记录须由${home.name}办理撤销，请与其联系。`, `${home.name} must void this entry. Contact them.`)
  })

/**
 * Applies the checks of an ordinary change to the result of a void.
 * @throws DomainError WRONG_STATE if a case about the member is open, DATES_DISAGREE, ASK_SUPERIOR if they have a post that the caller cannot end
 */
export async function assertVoidAllowed(
  ctx: Context,
  services: Services,
  { member, change, counterChange, on, status, home }: Plan,
): Promise<void> {
  if (on !== undefined) return
  if ('joinedOn' in status || 'fullMemberOn' in status || 'contact' in status) checkDates({ ...member, ...status }, dayOf(ctx.now))
  if (change.isRegistration || (isMove(change) && counterChange === undefined)) await assertNoOpenCase(ctx, home, member.memberId)
  if (memberCountDelta(member, { ...member, ...status }) < 0)
    assertNoProtectedPost(ctx, home, await loadMemberAccounts(ctx, services, member.memberId))
}

/** @throws DomainError WRONG_STATE if voiding a registration would lose what the record holds, and those of `assertVoidAllowed` */
async function assertCorrectionAllowed(ctx: Context, services: Services, plan: Plan): Promise<void> {
  if (plan.change.isRegistration && (await hasActiveMerge(ctx, plan.member.memberId)))
    throw domainError(
      'WRONG_STATE',
      '另有记录已并入本条，请先撤销合并。',
      'Another record was merged into this one. Undo that merge first.',
    )
  const findObstacle = plan.change.isRegistration ? ctx.hooks.find(registrationObstacleHook) : undefined
  const obstacle = findObstacle && (await withTreeScope(ctx, (treeCtx) => findObstacle(treeCtx, plan.member.memberId)))
  if (obstacle !== undefined) throw domainError('WRONG_STATE', obstacle.zh, obstacle.en)
  await assertVoidAllowed(ctx, services, plan)
}

/** @param on the corrected day; undefined to void the entry @throws DomainError NOT_FOUND */
export async function previewCorrection(
  ctx: Context,
  services: Services,
  node: Node,
  changeId: string,
  on: string | undefined,
): Promise<z.output<typeof MemberCorrectionPreview>> {
  const memberId = await getMemberIdOfEntry(ctx, node, changeId)
  ctx.audit({ operation: 'members.getMember', county: node.county, subjectId: memberId, rows: 1 })
  const plan = await planCorrection(ctx, services, memberId, withEntry(changeId), on)
  const refuse = (obstacle: Plan['obstacle'] = alreadyCorrected) => ({
    effects: [],
    obstacle,
    needsApproval: false,
    needsIdentityNumber: false,
  })
  if (plan === undefined || plan.obstacle !== undefined) return refuse(plan?.obstacle)
  try {
    await assertCorrectionAllowed(ctx, services, plan)
  } catch (error) {
    if (!(error instanceof DomainError)) throw error
    return refuse(error.sentence)
  }
  return {
    effects: [summarize(plan), ...describeRecordEffects(plan), ...describeOtherEffects(ctx, plan)],
    obstacle: null,
    needsApproval: (await findApprovalNode(ctx, plan)) !== undefined,
    needsIdentityNumber: needsIdentityNumber(plan),
  }
}

/** @throws DomainError INVALID, IDENTITY_NUMBER_INVALID, IDENTITY_NUMBER_TAKEN if the person has a newer record */
async function getErasedData(ctx: Context, services: Services, { branch }: Plan, input: Input): Promise<Correction['erased']> {
  const { identityNumber: typed = '', phone = null, address = '' } = input
  if (typed === '')
    throw validationError(
      'INVALID',
      'body.identityNumber',
      '转出时已清除身份证号，请重新填写。',
      'The ID number was erased with the transfer. Enter it again.',
    )
  const identityNumber = parseIdentityNumber(typed)
  await assertIdentityNumberFree(ctx, services, branch, identityNumber, randomUUID())
  return { identityNumber, phone, address }
}

/** @throws DomainError AGREEMENT_NEEDED, WRONG_STATE if another user's request awaits approval */
async function requireCorrectionApproval(
  ctx: Context,
  services: Services,
  plan: Plan,
  { reason, erased }: Correction,
  asked: { params: Record<string, string>; body: Input },
): Promise<void> {
  const node = await findApprovalNode(ctx, plan)
  if (node === undefined) return
  const matter = matterOf(plan.change.entry)
  const pending = await listPendingMatters(ctx, [hashOfMatter(correctMemberChange, matter)])
  if ([...pending.values()].some((accountId) => accountId !== ctx.account.id))
    throw domainError(
      'WRONG_STATE',
      '他人已就该记录提交申请，正在复核。请等待结果，或请其撤回。',
      'Another user’s request for this entry awaits approval. Wait for the decision, or ask them to withdraw it.',
    )
  const { memberId, gender, bornOn } = plan.member
  const { accounts, posts } = await loadMemberAccounts(ctx, services, memberId)
  const numbers = erased && [maskIdentity(erased.identityNumber), maskPhone(erased.phone)].filter(Boolean).join('，')
  const { zh, en } = joinSentences([
    summarize(plan),
    ...describeRecordEffects(plan),
    ...(numbers === undefined ? [] : [{ zh: `重新填写的号码：${numbers}。`, en: `Numbers entered again: ${numbers}.` }]),
    ...(erased === undefined ? [] : listRecordWarnings({ gender, bornOn, identityNumber: erased.identityNumber })),
  ])
  await requireApproval(ctx, services, {
    operation: correctMemberChange,
    needs: getApproverPermission(posts),
    node,
    about: { zh: `${plan.branch.name}录入有误（${reason}）。${zh}`, en: `Entry error at ${plan.branch.name} (${reason}). ${en}` },
    beside: joinSentences(describeOtherEffects(ctx, plan)),
    asked,
    matter,
    concerns: accounts,
  })
}

/** Locks a member who may be anywhere, or have left the province. */
export async function lockMember(ctx: Context, memberId: string): Promise<void> {
  await advisoryLock(ctx, `corrections of ${memberId}`)
  await withTreeScope(ctx, (treeCtx) => treeCtx.query(sql`select from members.member where id = ${memberId} for update`))
}

/**
 * Voids an entry, or corrects its day. Idempotent, and voiding a voided entry has no effect.
 * @throws DomainError NOT_FOUND, WRONG_STATE, DATES_DISAGREE, ASK_SUPERIOR, ID_TAKEN, AGREEMENT_NEEDED, and those of the identity number
 */
export async function correctChange(
  ctx: Context,
  services: Services,
  node: Node,
  { changeId, correctionId }: Record<'changeId' | 'correctionId', string>,
  body: Input,
): Promise<{ memberId: string }> {
  const memberId = await getMemberIdOfEntry(ctx, node, changeId)
  await lockMember(ctx, memberId)
  const { on, reason } = body
  const done = await ctx.find(sql<{ isSame: boolean; isRepeat: boolean }>`
    select amended_to is not distinct from ${on ?? null}::date as is_same, correction_id = ${correctionId} as is_repeat from members.voided_change
    where county = ${node.county} and member_id = ${memberId} and (correction_id = ${correctionId} or id = ${changeId}) order by 2 desc limit 1`)
  if (done?.isSame === true) return { memberId }
  if (done?.isRepeat === true) throw new DomainError('ID_TAKEN')
  const plan = await planCorrection(ctx, services, memberId, withEntry(changeId), on)
  if (plan === undefined || plan.obstacle !== undefined) {
    const { zh, en } = plan?.obstacle ?? alreadyCorrected
    throw plan?.isDayImpossible === true ? validationError('DATES_DISAGREE', 'body.on', zh, en) : domainError('WRONG_STATE', zh, en)
  }
  await assertCorrectionAllowed(ctx, services, plan)
  const erased = needsIdentityNumber(plan) ? await getErasedData(ctx, services, plan, body) : undefined
  const correction = { correctionId, reason, erased }
  await requireCorrectionApproval(ctx, services, plan, correction, { params: { organisationId: node.id, changeId, correctionId }, body })
  await applyCorrection(ctx, services, plan, correction)
  return { memberId }
}

/**
 * Corrects the day of the direct transfer that brought a member to this branch, if the caller could have made it. A day that is impossible
 * is stored for data quality. The member must be locked.
 */
export async function amendRepeatedTransfer(ctx: Context, services: Services, to: Node, memberId: string, on: string): Promise<void> {
  const choose = (changes: readonly Change[]) => {
    const last = changes.findLast(isMove)
    return last?.entry.otherId === to.id && last.entry.paper === '' && last.entry.on !== on ? last : undefined
  }
  const plan = await planCorrection(ctx, services, memberId, choose, on)
  if (plan === undefined || (await findApprovalNode(ctx, plan)) !== undefined) return
  if (plan.obstacle === undefined) return applyCorrection(ctx, services, plan, { correctionId: randomUUID(), reason: '重新提交转接日期' })
  await recordImpossibleDay(ctx, plan.change.arrival ?? plan.change.entry, on)
  ctx.emit({ type: 'members.member.changed', county: to.county, nodeId: to.id, path: to.path, subjectId: memberId })
}
