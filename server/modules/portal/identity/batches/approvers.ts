/** Who approves a post batch, and their task. */
import { clearVacancies, formatStaffingNotice, putVacancies, type StaffedWorkflow } from '#modules/core/staffing'
import { agenciesAbove, findPlaces } from '#modules/directory/agencies'
import { holds } from '#contract/roles'
import { type AlternateApprover, superiorsOf, ancestorsOf, listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, DomainError, type LocalizedText, type Node, retractNotifications, sql, type Task, type TaskSource } from '#platform'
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
  return listAlternateApprovers(ctx, { ...node, above: await listSuperiors(ctx, node.path) }, 'agree:post', { accounts: [proposerId] })
}

/** Lists the agencies and then the party organisations above a path, nearest first. */
export async function listSuperiors(ctx: Context, path: string): Promise<Pick<Node, 'id' | 'name'>[]> {
  return [...((await agenciesAbove(ctx, path)) ?? []), ...ancestorsOf(path, await superiorsOf(ctx, [path])).toReversed()]
}

/** Adds the way out when the approver of posts is missing, because granting that post needs an approver too. */
export const withRescueHint = ({ zh, en }: LocalizedText): LocalizedText => ({
  zh: `${zh}只剩一名管理员的，请运维人员用 npm run first 补设。`,
  en: `${en} If only one administrator is left, the operator adds another with npm run first.`,
})

const source = 'postBatch'

/** Stores or clears a batch's missing approver. @returns the notice that names the post, if one is missing */
export async function syncBatchVacancy(ctx: Context, id: string): Promise<LocalizedText | undefined> {
  const batch = await ctx.find(sql<{ nodeId: string; proposerId: string }>`
    select node_id, proposer_id from identity.post_batch where id = ${id} and state = 'PENDING'`)
  if (batch === undefined) {
    await clearVacancies(ctx, source, id)
    return undefined
  }
  const node = await getBatchNode(ctx, batch)
  const approvers = await listApprovers(ctx, node, batch.proposerId)
  await retractNotifications(
    ctx,
    [approvalNoticeKey(id)],
    approvers.map(({ accountId }) => accountId),
  )
  const step = { name: 'approve', place: node, permission: 'agree:post', barredIds: [batch.proposerId], escalates: true } as const
  const notice = formatStaffingNotice(await putVacancies(ctx, source, { county: node.county, id }, approvers.length === 0 ? [step] : []))
  return notice && withRescueHint(notice)
}

export const batchStaffing: StaffedWorkflow = {
  source,
  selectAffected: (changed) => sql`
    select '', id from identity.post_batch where state = 'PENDING' and starts_with(identity.path_of(node_id), ${changed?.path ?? ''})`,
  recheck: (ctx, _services, { id }) => syncBatchVacancy(ctx, id),
}

/** Names a batch by its first person and its size, so that two batches of one place can be told apart. */
async function describeBatch(ctx: Context, batchId: string): Promise<LocalizedText> {
  const { name, count } = await ctx.get(sql<{ name: string | null; count: number }>`
    select (array_agg(name order by position))[1] as name, count(*)::int as count
    from identity.post_proposal where batch_id = ${batchId} and state = 'PENDING'`)
  return count === 1
    ? { zh: `${name}的岗位`, en: `A role for ${name}` }
    : { zh: `${name ?? ''}等${count}个岗位`, en: `${count} roles, for ${name ?? ''} and others` }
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
    const { zh, en } = await describeBatch(ctx, batch.id)
    tasks.push({
      key: approvalNoticeKey(batch.id),
      kind: 'identity.approvePosts',
      title: { zh: `审批${node.name}的批量授岗`, en: `Review the role batch for ${node.name}` },
      note: { zh: `${zh}，提交人：${batch.proposerName}`, en: `${en}. Proposed by ${batch.proposerName}` },
      act: { zh: '去审批', en: 'Review' },
      href: batchHref(batch.id),
      postId: post.id,
      since: dayOf(new Date(batch.createdAt)),
      due: null,
    })
  }
  return tasks
}
