/** Reading post batches and their proposals. */
import type { z } from 'zod'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/portal/postBatches'
import { holds } from '#contract/roles'
import { type Context, isContributorSql, listPage, type ListPage, newestFirst, type Services, sql } from '#platform'
import { maskPhone } from '#rules'
import { roleNameAt } from '../posts.ts'
import { getBatchNode, isInScope, listApprovers } from './approvers.ts'

type Batch = z.output<typeof contract.PostBatch>
type Proposal = z.output<typeof contract.PostProposal>

/** SQL: the name of the organisation or agency `node_id` of this table. */
const nodeName = (table: 'b' | 'p') => sql<string>`coalesce(
  (select short_name from organisations.organisation where id = ${sql.raw(table)}.node_id),
  (select name from agencies.agency where id = ${sql.raw(table)}.node_id))`

/** SQL: the caller proposed the batch `b`, from this account or another of theirs. */
export const isProposer = (ctx: Context) =>
  sql<boolean>`exists (select from platform.account a where a.id = ${ctx.account.id} and ${isContributorSql({ accounts: sql`array[b.proposer_id]` })})`

/** Checks whether a row refers to the caller. As in `isContributorSql`, the same name counts unless the two have different member records. */
export function refersToCaller(
  { account }: Context,
  person: { isCallersAccount: boolean; name: string; memberId: string | null },
): boolean {
  if (person.isCallersAccount) return true
  return person.memberId !== null && account.subjectId !== null ? person.memberId === account.subjectId : person.name === account.name
}

const batchColumns = (ctx: Context) => sql`
  b.id, b.title, ${nodeName('b')} as organisation_name, b.state, b.proposer_name, b.created_at, b.decider_name, b.decided_at, b.reason,
  (select coalesce(jsonb_agg(c order by c.count desc, c.state), '[]')
    from (select state, count(*) from identity.post_proposal where batch_id = b.id group by state) c) as counts,
  (b.state = 'PENDING' and ${holds(ctx.post.role, 'agree:post')} and not ${isProposer(ctx)}) as may_decide`

/** @throws DomainError NOT_FOUND */
export const getBatch = (ctx: Context, id: string): Promise<Batch> =>
  ctx.get(sql<Batch>`select ${batchColumns(ctx)} from identity.post_batch b where b.id = ${id} and ${isInScope(ctx)}`)

export const listBatches = (ctx: Context, query: QueryOf<typeof contract.listPostBatches>): Promise<ListPage<Batch>> =>
  listPage(ctx, query, {
    columns: sql`${batchColumns(ctx)}`,
    from: sql`identity.post_batch b`,
    where: isInScope(ctx),
    filters: { state: sql`b.state` },
    search: { names: [sql`b.proposer_name`, nodeName('b')], texts: [sql`b.title`] },
    order: newestFirst(sql`b.created_at`, sql`b.id`),
    sorts: { title: ['text', sql`b.title`], proposerName: ['text', sql`b.proposer_name`], createdAt: ['moment', sql`b.created_at`] },
  })

/** @throws DomainError NOT_FOUND */
export async function listProposals(
  ctx: Context,
  { secrets, hierarchy, identity }: Services,
  query: QueryOf<typeof contract.listPostProposals>,
): Promise<ReturnsOf<typeof contract.listPostProposals>> {
  const { batchId } = query
  const batch = await getBatch(ctx, batchId)
  const stored = await ctx.get(sql<{ nodeId: string; proposerId: string }>`
    select node_id, proposer_id from identity.post_batch where id = ${batchId}`)
  const batchNode = await getBatchNode(ctx, stored)
  type Row = Pick<Proposal, 'id' | 'name' | 'role' | 'state' | 'problem' | 'isVerified'>
  const { items, ...page } = await listPage(ctx, query, {
    columns: sql<Row & { nodeId: string; memberId: string | null; phoneSealed: Buffer }>`
      p.id, p.name, p.role, p.state, p.problem, p.node_id, p.member_id, p.is_verified, p.phone_sealed`,
    from: sql`identity.post_proposal p`,
    where: sql`p.batch_id = ${batchId}`,
    filters: { state: sql`p.state` },
    search: { names: [sql`p.name`, nodeName('p')] },
    order: [['integer', sql`p.position`]],
    sorts: { name: ['text', sql`p.name`], organisationName: ['text', nodeName('p')] },
  })
  const nodes = await hierarchy.findAll(ctx, new Set(items.map(({ nodeId }) => nodeId)))
  const ownPhone = await identity.phoneOf(ctx, ctx.account.id)
  const approvers = batch.state === 'PENDING' ? await listApprovers(ctx, batchNode, stored.proposerId) : []
  ctx.audit({ operation: 'identity.listPostProposals', county: batchNode.county, subjectId: batchId, rows: items.length })
  return {
    batch,
    approverNames: approvers.map(({ name }) => name),
    ...page,
    items: items.map(({ nodeId, memberId, phoneSealed, ...row }) => {
      const node = nodes.get(nodeId)
      const phone = secrets.open(phoneSealed)
      return {
        ...row,
        phoneMasked: maskPhone(phone),
        organisationName: node?.name ?? '',
        roleName: roleNameAt(row.role, node ?? batchNode),
        isOwn: refersToCaller(ctx, { isCallersAccount: phone === ownPhone, name: row.name, memberId }),
      }
    }),
  }
}
