/** Approving or rejecting a post batch. */
import type { BodyOf } from '#contract/operation'
import type { decidePostBatch } from '#contract/portal/postBatches'
import { requestStaffingCheck } from '#modules/core/staffing'
import { addJob, domainError, type Context, type Services, sql, retractNotifications, notifyAll, validationError } from '#platform'
import { approvalNoticeKey, batchHref, getBatchNode, isInScope, syncBatchVacancy } from './approvers.ts'
import { grantProposals, type StoredProposal } from './grant.ts'
import { isProposer } from './read.ts'
import { smsJobName } from './sms.ts'

/** Proposals granted per round of queries; it bounds memory and the size of a statement. */
const chunkSize = 1000

async function approve(ctx: Context, services: Services, batchId: string, excludedIds: readonly string[]): Promise<number> {
  const excluded = await ctx.query(sql`
    update identity.post_proposal set state = case state when 'PENDING' then 'EXCLUDED' else state end
    where batch_id = ${batchId} and id = any(${excludedIds}::uuid[]) returning id`)
  if (excluded.length < new Set(excludedIds).size)
    throw validationError(
      'INVALID',
      'body.excludedIds',
      '排除的记录不属于本批次，请刷新后重试。',
      'An excluded row is not in this batch. Reload the page.',
    )
  let granted = 0
  for (let position = 0; ;) {
    const rows = await ctx.query(sql<StoredProposal & { position: number }>`
      select id, position, node_id, role, name, phone_sealed, member_id from identity.post_proposal
      where batch_id = ${batchId} and position > ${position} and state = 'PENDING' order by position limit ${chunkSize}`)
    const last = rows.at(-1)
    if (last === undefined) break
    granted += await grantProposals(ctx, services, rows)
    position = last.position
  }
  await addJob(ctx, smsJobName, {}, { key: smsJobName })
  ctx.after(() => services.forget())
  return granted
}

/**
 * Decides a pending batch, in one transaction. The same decision by the same person again changes nothing.
 * @throws DomainError NOT_FOUND, SAME_PERSON, WRONG_STATE, INVALID
 */
export async function decideBatch(
  ctx: Context,
  services: Services,
  batchId: string,
  { approved, excludedIds, reason }: BodyOf<typeof decidePostBatch>,
): Promise<void> {
  const batch = await ctx.get(sql<{ nodeId: string; state: string; proposerId: string; deciderId: string | null; isProposer: boolean }>`
    select node_id, state, proposer_id, decider_id, ${isProposer(ctx)} as is_proposer from identity.post_batch b
    where id = ${batchId} and ${isInScope(ctx)} for update of b`)
  const state = approved ? 'APPROVED' : 'REJECTED'
  if (batch.isProposer)
    throw domainError(
      'SAME_PERSON',
      '不能审批本人提交的批次，请由另一名管理员审批。',
      'You proposed this batch. Another administrator must decide on it.',
    )
  if (batch.state === state && batch.deciderId === ctx.account.id) return
  if (batch.state !== 'PENDING')
    throw domainError('WRONG_STATE', '该批次不是待审批状态，请刷新后查看。', 'This batch is not awaiting approval. Reload the page.')
  const node = await getBatchNode(ctx, batch)
  const granted = approved ? await approve(ctx, services, batchId, excludedIds) : 0
  if (!approved)
    await ctx.query(sql`update identity.post_proposal set state = 'REJECTED' where batch_id = ${batchId} and state = 'PENDING'`)
  await ctx.query(sql`
    update identity.post_batch set state = ${state}, decider_id = ${ctx.account.id}, decider_name = ${ctx.account.name},
      decided_at = ${ctx.now}, reason = ${reason} where id = ${batchId}`)
  await syncBatchVacancy(ctx, batchId)
  if (approved) await requestStaffingCheck(ctx, node)
  ctx.happened(approved ? 'identity.postBatch.approved' : 'identity.postBatch.rejected', node, batchId, { rows: granted })
  await retractNotifications(ctx, [approvalNoticeKey(batchId)])
  const { name } = ctx.account
  await notifyAll(ctx, [batch.proposerId], {
    kind: 'identity.postBatch',
    title: approved
      ? { zh: '批量授岗已通过', en: 'Your role batch was approved' }
      : { zh: '批量授岗已驳回', en: 'Your role batch was rejected' },
    body: approved
      ? { zh: `${name}已审批，共授予${granted}个岗位。`, en: `Approved by ${name}. Roles granted: ${granted}.` }
      : { zh: `${name}：${reason}`, en: `${name}: ${reason}` },
    because: { zh: '该批次由您提交。', en: 'You proposed this batch.' },
    href: batchHref(batchId),
    once: `identity.postBatch:${batchId}`,
  })
}
