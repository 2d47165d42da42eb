/** Who approves a post batch, and their task. */
import { agenciesAbove, findPlaces } from '#modules/directory/agencies'
import { holds } from '#contract/roles'
import { type AlternateApprover, superiorsOf, ancestorsOf, listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, DomainError, type Node, sql, type Task, type TaskSource } from '#platform'
import { dayOf } from '#rules'

export const batchHref = (batchId: string): string => `/console/post-batches?batch=${batchId}`
export const approvalNoticeKey = (batchId: string): string => `identity.toApprovePosts:${batchId}`

/** SQL: the batch `b` lies in the caller's scope. */
export const isInScope = (ctx: Context) => sql<boolean>`starts_with(identity.path_of(b.node_id), ${ctx.scope.path})`

export async function getBatchNode(ctx: Context, { nodeId }: { nodeId: string }): Promise<Node> {
  const [node] = await findPlaces(ctx, [nodeId])
  if (node === undefined) throw new DomainError('NOT_FOUND')
  return node
}

/** The holders of `agree:post` other than the proposer at the nearest level that has any. Those further up may approve too, but are not asked. */
export async function listApprovers(ctx: Context, node: Node, proposerId: string): Promise<AlternateApprover[]> {
  const agencies = await agenciesAbove(ctx, node.path)
  const organisations = ancestorsOf(node.path, await superiorsOf(ctx, [node.path])).toReversed()
  return listAlternateApprovers(ctx, { ...node, above: [...(agencies ?? []), ...organisations] }, 'agree:post', { accounts: [proposerId] })
}

export const approvalTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'agree:post')) return []
  const batches = await ctx.query(sql<{ id: string; nodeId: string; proposerId: string; proposerName: string; createdAt: string }>`
    select id, node_id, proposer_id, proposer_name, created_at from identity.post_batch b
    where state = 'PENDING' and proposer_id <> ${ctx.account.id} and ${isInScope(ctx)}
    order by length(identity.path_of(node_id)), created_at limit 50`)
  const tasks: Task[] = []
  for (const batch of batches) {
    const node = await getBatchNode(ctx, batch)
    if (!(await listApprovers(ctx, node, batch.proposerId)).some(({ accountId }) => accountId === ctx.account.id)) continue
    tasks.push({
      key: approvalNoticeKey(batch.id),
      kind: 'identity.approvePosts',
      title: { zh: `审批${node.name}的批量授岗`, en: `Review the role batch for ${node.name}` },
      note: { zh: `提交人：${batch.proposerName}`, en: `Proposed by ${batch.proposerName}` },
      act: { zh: '去审批', en: 'Review' },
      href: batchHref(batch.id),
      postId: post.id,
      since: dayOf(new Date(batch.createdAt)),
      due: null,
    })
  }
  return tasks
}
