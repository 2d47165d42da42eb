/** Undoes a merge: registers the duplicate again as it was, and gives back the rows that the merge moved. */
import { randomUUID } from 'node:crypto'
import { undoMemberMerge, undoMergeEffect } from '#contract/directory/memberMerges'
import { findNode } from '#modules/directory/organisations'
import {
  addJob,
  type Context,
  DomainError,
  domainError,
  listConsequences,
  type Node,
  type Services,
  sql,
  undoMerge,
  update,
} from '#platform'
import { withTreeScope } from '../branchScope.ts'
import { saveStatus } from '../change.ts'
import { queueConsequenceUndo } from '../corrections/apply.ts'
import { restoreGroup, stayAt } from '../corrections/stays.ts'
import { findMemberStatus } from '../currentStatus.ts'
import { encryptPersonalNumbers } from '../personalNumbers.ts'
import { assertIdentityNumberFree } from '../uniqueIdentity.ts'
import { notifyKeptMember, requireMergeApproval } from './approval.ts'
import { followMergeJob, lockRecords } from './merge.ts'
import { findMerge, lockMerge, type MergedRecord, nameRecord, type StoredMerge } from './rows.ts'

/** The entries get new ids, because a locked year may have counted the old ones as voided. */
async function restoreRecord(
  ctx: Context,
  services: Services,
  merge: StoredMerge,
  { county, id, home }: MergedRecord,
  identityNumber: string,
) {
  const { entries, affiliations, stage, membership } = merge.replaced
  await ctx.query(sql`
    insert into members.change (county, member_id, organisation_id, on_day, kind, gain, other_id, paper, recorded_at, case_id, replaced, entered_on)
    select county, member_id, organisation_id, on_day, kind, gain, other_id, paper, recorded_at, case_id, replaced, entered_on
    from jsonb_populate_recordset(null::members.change, ${JSON.stringify(entries)}::jsonb) order by place`)
  await ctx.query(sql`
    insert into members.affiliation select * from jsonb_populate_recordset(null::members.affiliation, ${JSON.stringify(affiliations)}::jsonb)`)
  const numbers = encryptPersonalNumbers(services.secrets, identityNumber, null)
  await ctx.query(update('members.member', { county, id }, { ...numbers, formerSealed: null }))
  const status = await findMemberStatus(ctx, county, id)
  if (status === undefined) throw new DomainError('NOT_FOUND')
  if (stage !== 'FORMER') await restoreGroup(ctx, stayAt(home, id))
  await saveStatus(ctx, home, id, { ...status, stage, membership })
  await queueConsequenceUndo(ctx, id, await listConsequences(ctx, id, merge.mergedAt, null))
  const { since } = await ctx.get(sql<{ since: string }>`
    select min(on_day) as since from members.change where county = ${county} and member_id = ${id}`)
  // The record that stays may have to return to a roster on which it had taken the duplicate's place.
  for (const memberId of [id, merge.keptId]) ctx.happened('members.member.corrected', home, memberId, { data: { since } })
}

/**
 * Undoes a merge once a superior approves. Idempotent.
 * @throws DomainError NOT_FOUND, WRONG_STATE, IDENTITY_NUMBER_TAKEN, AGREEMENT_NEEDED
 */
export async function undoDuplicateMerge(
  ctx: Context,
  services: Services,
  node: Node,
  { memberId, mergeId }: Record<'memberId' | 'mergeId', string>,
  reason: string,
): Promise<void> {
  const pair = await findMerge(ctx, sql`id = ${mergeId} and ${memberId} in (kept_id, duplicate_id)`)
  if (pair === undefined) throw new DomainError('NOT_FOUND')
  const [kept, duplicate] = await lockRecords(ctx, node, pair)
  const merge = await lockMerge(ctx, mergeId)
  if (merge === undefined) throw new DomainError('NOT_FOUND')
  if (merge.undoneAt !== null) return
  if ((await findMerge(ctx, sql`kept_id = ${kept.id} and undone_at is null and merged_at > ${merge.mergedAt}`)) !== undefined)
    throw domainError(
      'WRONG_STATE',
      '此后还合并过其他记录，请先撤销最近一次合并。',
      'Another record was merged since. Undo the latest merge first.',
    )
  const branch = await findNode(ctx, merge.replaced.organisationId)
  if (duplicate.formerSealed !== null && branch?.ended === false && branch.id !== duplicate.home.id)
    throw domainError(
      'WRONG_STATE',
      `被合并的记录已转至${duplicate.home.name}。请上级党组织先将其转回${branch.name}，再撤销合并。`,
      `The merged record was moved to ${duplicate.home.name}. The superior organisation must move it back to ${branch.name} first.`,
    )
  if (duplicate.formerSealed === null || duplicate.home.ended || duplicate.home.id !== merge.replaced.organisationId)
    throw domainError(
      'WRONG_STATE',
      '被合并的记录此后已有改动，或其支部已合并、撤销，不能恢复。请重新登记该党员，党费请冲销后补记。',
      'The merged record or its branch has changed since, so it cannot be restored. Register the member again, and rebook their dues.',
    )
  const identityNumber = services.secrets.open(duplicate.formerSealed)
  await assertIdentityNumberFree(ctx, services, duplicate.home, identityNumber, randomUUID())
  const [from, into] = [nameRecord(duplicate), nameRecord(kept)]
  await requireMergeApproval(ctx, services, {
    operation: undoMemberMerge,
    asked: { params: { organisationId: node.id, memberId, mergeId }, body: { reason } },
    records: [kept, duplicate],
    about: {
      zh: `撤销${from.zh}与${into.zh}的合并。理由：${reason}`,
      en: `Undo the merge of ${from.en} into ${into.en}. Reason: ${reason}`,
    },
    effects: [undoMergeEffect],
  })
  await ctx.query(sql`
    update members.merge set undone_at = ${ctx.now}, undone_by_name = ${ctx.account.name} where county = ${merge.county} and id = ${mergeId}`)
  await withTreeScope(ctx, async (treeCtx) => {
    await restoreRecord(treeCtx, services, merge, duplicate, identityNumber)
    await undoMerge(treeCtx, merge, 'request')
  })
  await addJob(ctx, followMergeJob.name, { id: mergeId })
  const title = { zh: '您的党员信息合并已撤销', en: 'The merge of your member records was undone' }
  await notifyKeptMember(ctx, services, kept.id, `members.mergeUndone:${mergeId}`, title)
  ctx.happened('members.member.mergeUndone', kept.home, kept.id, { by: { ...ctx.caller, purpose: reason } })
}
