/** Hands an office's posts to its new holder, for a caller who already has the approval of a holder of `agree:post`. */
import { randomUUID } from 'node:crypto'
import { requestStaffingCheck } from '#modules/core/staffing'
import { type Context, domainError, type Node, notifyAll, type Services, sql } from '#platform'
import { checkProposals, findProposerProblem, type PostProposal } from './batches/check.ts'
import { endAndNotify, queryCurrentPosts } from './currentPosts.ts'
import { ensureMemberPosts } from './phoneNumbers.ts'
import { roleNameAt } from './posts.ts'
import { updateVacancyNotice } from './successors.ts'

const ownPostMessage = {
  zh: '不能为本人授予岗位，请由其他管理员办理。',
  en: 'You cannot grant yourself a role. Ask another administrator.',
}

const notifyHolders = (ctx: Context, accountIds: readonly string[], zh: string, en: string) =>
  notifyAll(ctx, accountIds, {
    kind: 'identity.post',
    title: { zh, en },
    body: { zh: `即日起生效，经办人：${ctx.account.name}。`, en: `Effective today. Recorded by ${ctx.account.name}.` },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/me',
    once: `identity.putOffice:${randomUUID()}`,
  })

/**
 * Grants a member's posts under the rules of a post batch, and ends the predecessor's. The caller must invalidate cached sessions.
 * @throws DomainError WRONG_STATE if a post cannot be granted
 */
export async function replaceOfficeHolder(
  ctx: Context,
  services: Services,
  node: Node,
  proposals: readonly PostProposal[],
  outgoingPostIds: readonly string[],
): Promise<void> {
  const { identity } = services
  for (const proposal of proposals) {
    const [checked] = await checkProposals(ctx, services, [proposal], (each, { id }) =>
      id === ctx.account.id ? ownPostMessage : findProposerProblem(ctx.post, each),
    )
    if (checked?.message) throw domainError('WRONG_STATE', checked.message.zh, checked.message.en)
    if (checked?.outcome !== 'added' || checked.member === undefined) continue
    const { holder, member } = checked
    if (holder.isNew) await identity.ensureAccount(ctx, { id: holder.id, name: holder.name, phone: proposal.phone, subjectId: member.id })
    await identity.putPost(ctx, { accountId: holder.id, role: proposal.role, nodeId: node.id })
    if (holder.isNew) await ensureMemberPosts(ctx, services, holder.id, member.id, member.organisationId)
    ctx.audit({ operation: 'identity.grantPost', county: node.county, subjectId: holder.id, rows: 1 })
    const { zh, en } = roleNameAt(proposal.role, node)
    await notifyHolders(ctx, [holder.id], `您已担任${node.name}的${zh}`, `You are now ${en.toLowerCase()} at ${node.name}`)
  }
  const outgoing = await queryCurrentPosts(
    ctx,
    sql`p.id = any(${outgoingPostIds}::uuid[]) and p.node_id = ${node.id}`,
    outgoingPostIds.length,
  )
  for (const post of outgoing) await endAndNotify(ctx, services, node, post)
  await requestStaffingCheck(ctx, node)
  await updateVacancyNotice(ctx, node)
}
