/** Turns approved proposals into accounts and posts, set-based. `ctx` acts as the approver. */
import { randomUUID } from 'node:crypto'
import type { Role } from '#contract/roles'
import { grantGuestPosts } from '#modules/party-life/floating'
import { type Context, insert, advisoryLock, type Node, notify, relation, type Services, sql, retractNotifications } from '#platform'
import { dayOf } from '#rules'
import { roleNameAt } from '../posts.ts'
import { vacancyNoticeKey } from '../successors.ts'
import { type CheckedProposal, checkProposals, type Holder, type PostProposal } from './check.ts'
import { refersToCaller } from './read.ts'

export interface StoredProposal {
  id: string
  nodeId: string
  role: Role
  name: string
  phoneSealed: Buffer
  memberId: string | null
}

type Row = StoredProposal & PostProposal & CheckedProposal

const selfApprovalMessage = {
  zh: '审批人不能审批本人（或同名人员）的岗位。请重新导入该行并由其他管理员审批，或由安全管理员单独授予。',
  en: 'Approvers cannot approve a role for themselves or a namesake. Import the row again for another approver, or have it granted individually.',
}
const outsideScope = { zh: '该组织已不在审批人的管理范围内。', en: 'This organisation is no longer in the approver’s scope.' }
const states = { added: 'GRANTED', unchanged: 'ALREADY_HELD', failed: 'FAILED' } as const

/** A member's account is linked to their record and gets the post of a member, as at their first sign-in. */
async function saveAccounts(ctx: Context, services: Services, granted: readonly Row[]): Promise<void> {
  const { secrets } = services
  const people = [...new Map(granted.toReversed().map((row) => [row.holder.id, row])).values()]
  const accounts = people
    .filter(({ holder }) => holder.isNew)
    .map(({ holder: { id, name, subjectId }, phone, phoneSealed }) => ({
      id,
      name,
      subjectId,
      phoneSealed,
      phoneHash: secrets.lookup('phone', phone),
    }))
  await ctx.query(insert('platform.account', accounts))
  const members = people.flatMap(({ holder, member }) => (member === undefined ? [] : { holder, member }))
  const links = members.map(({ holder, member }) => ({ id: holder.id, subjectId: member.id }))
  await ctx.query(sql`
    update platform.account a set subject_id = n.subject_id from ${relation('platform.account', links)} n
    where a.id = n.id and a.id = any(${links.map(({ id }) => id)}::uuid[]) and a.subject_id is null`)
  // Posts are listed in the order of granting, and the office must come first.
  const later = { fromDay: dayOf(ctx.now), grantedAt: new Date(ctx.now.getTime() + 1) }
  const memberships = members
    .filter(({ holder }) => !holder.posts.some(({ role }) => role === 'MEMBER'))
    .map(({ holder, member }) => ({ id: randomUUID(), accountId: holder.id, role: 'MEMBER', nodeId: member.organisationId, ...later }))
  await ctx.query(insert('platform.post', memberships))
  await grantGuestPosts(
    ctx,
    services,
    links.map(({ subjectId }) => subjectId),
  )
}

function grantNotification(ctx: Context, { id, holder, role, node }: Row) {
  const { zh, en } = roleNameAt(role, node)
  return {
    accountId: holder.id,
    kind: 'identity.post',
    title: { zh: `您已担任${node.name}的${zh}`, en: `You are now ${en.toLowerCase()} at ${node.name}` },
    body: { zh: `即日起生效，审批人：${ctx.account.name}。`, en: `Effective today. Approved by ${ctx.account.name}.` },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/me',
    once: `identity.grantPost:${id}`,
  }
}

/** Checks the proposals against today's data, grants those that pass and stores each result. @returns how many were granted */
export async function grantProposals(ctx: Context, services: Services, stored: readonly StoredProposal[]): Promise<number> {
  // Two batches approved at once could otherwise give one person two posts that exclude each other.
  await advisoryLock(ctx, 'identity.grantPortion')
  const nodes = await services.hierarchy.findAll(ctx, new Set(stored.map(({ nodeId }) => nodeId)))
  // Undoing an import of organisations or agencies may have removed the node.
  const removed: Node = { ...ctx.post.node, ended: true }
  const proposals = stored.map((row) => ({ ...row, node: nodes.get(row.nodeId) ?? removed, phone: services.secrets.open(row.phoneSealed) }))
  function findProblem({ node, name, memberId }: PostProposal, holder: Holder) {
    if (!ctx.scope.contains(node.path)) return outsideScope
    const person = { isCallersAccount: holder.id === ctx.account.id, name, memberId: memberId ?? holder.subjectId }
    return refersToCaller(ctx, person) ? selfApprovalMessage : undefined
  }
  const checked = await checkProposals(ctx, services, proposals, findProblem)
  const rows = proposals.flatMap((proposal, index): Row[] => (checked[index] === undefined ? [] : [{ ...proposal, ...checked[index] }]))
  const granted = rows.filter(({ outcome }) => outcome === 'added')

  await saveAccounts(ctx, services, granted)
  const grant = { fromDay: dayOf(ctx.now), grantedBy: ctx.account.id, grantedAt: ctx.now }
  await ctx.query(
    insert(
      'platform.post',
      granted.map(({ id, holder, role, nodeId }) => ({ id, accountId: holder.id, role, nodeId, ...grant })),
    ),
  )
  const results = rows.map(({ id, outcome, message, holder }) => {
    const isGranted = outcome === 'added'
    return {
      id,
      state: states[outcome],
      problem: message,
      accountId: isGranted ? holder.id : null,
      createdAccount: isGranted && holder.isNew,
    }
  })
  await ctx.query(sql`
    update identity.post_proposal p set state = n.state, problem = n.problem, account_id = n.account_id, created_account = n.created_account,
      sms_due = n.state = 'GRANTED'
    from ${relation('identity.post_proposal', results)} n where p.id = n.id and p.id = any(${results.map(({ id }) => id)}::uuid[])`)
  for (const { node, holder } of granted) ctx.audit({ operation: 'identity.grantPost', county: node.county, subjectId: holder.id, rows: 1 })
  await notify(
    ctx,
    granted.map((row) => grantNotification(ctx, row)),
  )
  await retractNotifications(
    ctx,
    granted.filter(({ role }) => role === 'BRANCH_SECRETARY').map(({ nodeId }) => vacancyNoticeKey(nodeId)),
  )
  return granted.length
}
