/** The proposer's side of a post batch: check, add and submit. `ctx` acts as the proposer. */
import { randomUUID } from 'node:crypto'
import type { Words } from '#contract/vocabulary'
import { type Context, insert, type Node, type Services, sql, notifyAll } from '#platform'
import { approvalNoticeKey, batchHref, getBatchNode, listApprovers, syncBatchVacancy } from './approvers.ts'
import {
  type CheckedProposal,
  checkProposals,
  type EarlierProposal,
  findProposerProblem,
  type Holder,
  type PostProposal,
  type ProposalResult,
} from './check.ts'

const selfProposalMessage = {
  zh: '不能为本人提交岗位，请由其他管理员办理。',
  en: 'You cannot propose a role for yourself. Ask another administrator.',
}

async function check(ctx: Context, services: Services, proposals: readonly PostProposal[], batchId: string | null) {
  if (proposals.length === 0) return []
  const { secrets } = services
  // Drafts of other imports do not count: an import that was interrupted never submits its batch.
  const rows = await ctx.query(sql<Omit<EarlierProposal, 'phone'> & { phoneSealed: Buffer }>`
    select p.phone_sealed, p.name, p.role, p.node_id, p.state = 'EXCLUDED' as is_excluded
    from identity.post_proposal p join identity.post_batch b on b.id = p.batch_id
    where p.phone_hash = any(${proposals.flatMap(({ phone }) => secrets.lookups('phone', phone))}::bytea[])
      and p.state in ('PENDING', 'EXCLUDED') and (b.state <> 'DRAFT' or b.id = ${batchId})`)
  const earlier = rows.map(({ phoneSealed, ...row }) => ({ ...row, phone: secrets.open(phoneSealed) }))
  const findProblem = (proposal: PostProposal, holder: Holder) =>
    findProposerProblem(ctx.post, proposal) ?? (holder.id === ctx.account.id ? selfProposalMessage : undefined)
  return checkProposals(ctx, services, proposals, findProblem, earlier)
}

const toResult = ({ outcome, message }: CheckedProposal): ProposalResult => ({ outcome, message })

/** Dry run of `addPostProposals`: returns one result per proposal and writes nothing. */
export async function checkPostProposals(ctx: Context, services: Services, proposals: readonly PostProposal[]): Promise<ProposalResult[]> {
  return (await check(ctx, services, proposals, null)).map(toResult)
}

/**
 * Adds the acceptable proposals to a batch, which is created with the first of them. May be called many times before `submitPostBatch`.
 * @returns one result per proposal; an added one has the `id` that `withdrawPostProposals` takes
 */
export async function addPostProposals(
  ctx: Context,
  services: Services,
  batch: { id: string; title: string; node: Node },
  proposals: readonly PostProposal[],
): Promise<(ProposalResult & { id: string | null })[]> {
  const { secrets } = services
  const checked = await check(ctx, services, proposals, batch.id)
  const results = checked.map((row) => ({ ...toResult(row), id: row.outcome === 'added' ? randomUUID() : null }))
  if (results.every(({ id }) => id === null)) return results
  await ctx.query(sql`
    insert into identity.post_batch (id, node_id, title, proposer_id, proposer_name)
    values (${batch.id}, ${batch.node.id}, ${batch.title}, ${ctx.account.id}, ${ctx.account.name}) on conflict do nothing`)
  let { position } = await ctx.get(sql<{ position: number }>`
    select coalesce((select max(position) from identity.post_proposal where batch_id = b.id), 0) as position
    from identity.post_batch b where b.id = ${batch.id} and b.state = 'DRAFT' for update`)
  const rows = proposals.flatMap(({ node, role, name, phone }, index) => {
    const id = results[index]?.id ?? null
    if (id === null) return []
    position += 1
    const sealed = { phoneSealed: secrets.seal(phone), phoneHash: secrets.lookup('phone', phone) }
    const member = checked[index]?.member
    const link = { memberId: member?.id ?? null, isVerified: member?.name === name && member.phone === phone }
    return { id, batchId: batch.id, position, nodeId: node.id, role, name, ...sealed, ...link }
  })
  await ctx.query(insert('identity.post_proposal', rows))
  return results
}

/**
 * Hands a batch to its approvers. A second call changes nothing.
 * @returns what the proposer must know, in the shape of `ImportDefinition.finish`; undefined when nothing awaits approval
 */
export async function submitPostBatch(ctx: Context, batchId: string): Promise<{ message: Words; href: string } | undefined> {
  const batch = await ctx.find(sql<{ nodeId: string; proposerId: string; state: string; count: number }>`
    select node_id, proposer_id, state, (select count(*)::int from identity.post_proposal where batch_id = b.id and state = 'PENDING') as count
    from identity.post_batch b where id = ${batchId} and state in ('DRAFT', 'PENDING') for update`)
  if (batch === undefined) return undefined
  const { count } = batch
  const node = await getBatchNode(ctx, batch)
  const approvers = await listApprovers(ctx, node, batch.proposerId)
  const href = batchHref(batchId)
  if (batch.state === 'DRAFT') {
    await ctx.query(sql`update identity.post_batch set state = 'PENDING' where id = ${batchId}`)
    ctx.happened('identity.postBatch.submitted', node, batchId, { rows: count })
    await notifyAll(ctx, approvers, {
      kind: 'identity.toApprovePosts',
      title: { zh: `${count}个岗位待您审批`, en: `${count} roles await your approval` },
      body: { zh: `${ctx.account.name}提交了${node.name}的批量授岗。`, en: `${ctx.account.name} submitted a role batch for ${node.name}.` },
      because: { zh: '批量授岗须由另一名管理员审批。', en: 'Role batches require a second administrator’s approval.' },
      href,
      once: approvalNoticeKey(batchId),
    })
  }
  const names = approvers.slice(0, 3).map(({ name }) => name)
  const notice = await syncBatchVacancy(ctx, batchId)
  const message =
    notice !== undefined
      ? {
          zh: `已提交${count}个岗位，暂无审批人。${notice.zh}`,
          en: `${count} roles submitted, but no approver is available. ${notice.en}`,
        }
      : {
          zh: `已提交${count}个岗位，经${new Intl.ListFormat('zh', { type: 'disjunction' }).format(names)}审批后生效。`,
          en: `${count} roles submitted. They take effect once ${names.join(' or ')} approves them.`,
        }
  return { message, href }
}
