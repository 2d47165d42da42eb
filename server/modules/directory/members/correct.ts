/**
 * Corrects (更正) a wrongly entered status. It needs a reason, which is stored in the ledger, and approval by the superior, who sees the
 * old values.
 */
import { contacts, memberships, mobilities, putStanding, stages, standingItems } from '#contract/directory/members'
import type { BodyOf } from '#contract/operation'
import { assertUnchanged, type Context, DomainError, type LocalizedText, type Node, type Services, validationError } from '#platform'
import { dayOf } from '#rules'
import { applyStatusChange, memberCountDelta } from './change.ts'
import { lockMemberStatus, type MemberStatus, standingOf } from './currentStatus.ts'
import { requireSuperiorApproval } from './membership.ts'

type StatusField = (typeof standingItems)[number]
type CorrectionInput = Pick<BodyOf<typeof putStanding>, StatusField> & { reason?: string | undefined; version?: number | undefined }

const fieldLabels: Record<StatusField, [zh: string, en: string, values?: Readonly<Record<string, LocalizedText>>]> = {
  stage: ['人员类别', 'stage', stages.words],
  membership: ['党籍', 'membership', memberships.words],
  joinedOn: ['入党日期', 'joined on'],
  fullMemberOn: ['转正日期', 'full member since'],
  contact: ['联系情况', 'contact', contacts.words],
  lostContactSince: ['失去联系日期', 'out of contact since'],
  mobility: ['流动情况', 'mobility', mobilities.words],
}

function describeCorrection(item: StatusField, before: MemberStatus, after: MemberStatus): LocalizedText {
  const [zh, en, values] = fieldLabels[item]
  const labelOf = ({ [item]: value }: MemberStatus): LocalizedText => values?.[value ?? ''] ?? { zh: value ?? '空', en: value ?? 'empty' }
  const [was, is] = [labelOf(before), labelOf(after)]
  return { zh: `${zh}由“${was.zh}”改为“${is.zh}”`, en: `${en} from “${was.en}” to “${is.en}”` }
}

/**
 * Corrects status fields. Does nothing if the values are unchanged.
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
  const descriptions = differing.map((item) => describeCorrection(item, before, after))
  const [zh, en] = [descriptions.map((one) => one.zh).join('，'), descriptions.map((one) => one.en).join(', ')]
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
  const kind = gain === 0 ? 'CORRECTED' : gain > 0 ? 'CORRECTED_IN' : 'CORRECTED_OUT'
  await applyStatusChange(ctx, services, [before, after], { kind, on: dayOf(ctx.now), paper: reason }, ({ accounts }) =>
    requireSuperiorApproval(ctx, services, branch, before, {
      operation: putStanding,
      memberId,
      body: { ...corrections, reason, ...(version !== undefined && { version }) },
      what,
      accounts,
    }),
  )
}
