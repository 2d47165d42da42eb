/**
 * Corrects (更正) a wrongly entered status. It needs a reason, which is stored in the ledger, and approval by the superior, who sees the
 * old values.
 */
import { randomUUID } from 'node:crypto'
import { putStanding, standingItems } from '#contract/directory/members'
import type { BodyOf } from '#contract/operation'
import { assertUnchanged, type Context, DomainError, type Node, type Services, validationError } from '#platform'
import { dayOf } from '#rules'
import { applyStatusChange, memberCountDelta } from './change.ts'
import { applyCorrection } from './corrections/apply.ts'
import { planWrongDeath } from './corrections/plan.ts'
import { lockMemberStatus, type MemberStatus, standingOf } from './currentStatus.ts'
import { checkDates } from './dates.ts'
import { loadMemberAccounts, requireSuperiorApproval, type MemberAccounts } from './membership.ts'
import { describeStatusChange } from './statusText.ts'

type StatusField = (typeof standingItems)[number]
type CorrectionInput = Pick<BodyOf<typeof putStanding>, StatusField> & { reason?: string | undefined; version?: number | undefined }

/**
 * Corrects status fields. Does nothing if the values are unchanged. A person who is alive never died, so that entry is voided.
 * @throws DomainError NOT_FOUND, INVALID without a reason, DATES_DISAGREE, ASK_SUPERIOR, AGREEMENT_NEEDED
 */
export async function correctMemberStatus(
  ctx: Context,
  services: Services,
  branch: Node,
  memberId: string,
  input: CorrectionInput,
): Promise<void> {
  const before = await lockMemberStatus(ctx, branch.county, memberId)
  if (before?.organisationId !== branch.id) throw new DomainError('NOT_FOUND')
  const differing = standingItems.filter((item) => input[item] !== undefined && input[item] !== before[item])
  if (differing.length === 0) return
  const { version } = input
  await assertUnchanged(ctx, { key: `standing ${memberId}`, version, read: async () => standingOf(before) })
  const corrections = Object.fromEntries(differing.map((item) => [item, input[item]]))
  const after = { ...before, ...corrections }
  const { zh, en } = describeStatusChange(before, after)
  const { reason = '' } = input
  if (reason === '')
    throw validationError(
      'INVALID',
      'body.reason',
      `${zh}：情况发生变化的，请通过“登记变动”办理；录入有误的，请填写更正原因。`,
      `You are changing ${en}. For a status change, use “Record change”. For an entry error, enter a reason.`,
    )
  const gain = memberCountDelta(before, after)
  const ends = gain < 0 ? { zh: '，岗位同时终止', en: ', which also ends their roles' } : { zh: '', en: '' }
  const what = {
    zh: `更正录入错误，${zh}${ends.zh}。原因：${reason}`,
    en: `entry error corrected, ${en}${ends.en}. Reason: ${reason}`,
  }
  const approve = ({ accounts }: MemberAccounts) =>
    requireSuperiorApproval(ctx, services, branch, before, {
      operation: putStanding,
      memberId,
      body: { ...corrections, reason, ...(version !== undefined && { version }) },
      what,
      accounts,
    })
  const wrongDeath = before.stage === 'FORMER' && after.stage !== 'FORMER' ? await planWrongDeath(ctx, services, memberId) : undefined
  if (wrongDeath === undefined) return applyCorrectedStatus(ctx, services, [before, after], reason, approve)
  checkDates(after, dayOf(ctx.now))
  await approve(await loadMemberAccounts(ctx, services, memberId))
  await applyCorrection(ctx, services, wrongDeath, { correctionId: randomUUID(), reason })
  const restored = { ...before, ...wrongDeath.status }
  if (differing.some((item) => restored[item] !== after[item]))
    await applyCorrectedStatus(ctx, services, [restored, { ...restored, ...corrections }], reason)
}

function applyCorrectedStatus(
  ctx: Context,
  services: Services,
  statuses: [MemberStatus, MemberStatus],
  reason: string,
  approve?: (person: MemberAccounts) => Promise<void>,
): Promise<void> {
  const gain = memberCountDelta(...statuses)
  const kind = gain === 0 ? 'CORRECTED' : gain > 0 ? 'CORRECTED_IN' : 'CORRECTED_OUT'
  return applyStatusChange(ctx, services, statuses, { kind, on: dayOf(ctx.now), paper: reason }, approve)
}
