/** The demo's pending batch: 金水河镇 proposes a second recorder for some of its branches, and the county is to approve. */
import { listPhones } from '#modules/directory/members'
import { demoId } from '#modules/directory/organisations'
import { type Context, onBehalfOf, Scope, type Services, sql } from '#platform'
import { addPostProposals, submitPostBatch } from './propose.ts'

export async function seedBatch(ctx: Context, services: Services): Promise<void> {
  const { identity, hierarchy, secrets } = services
  const proposer = await identity.findAccount(ctx, '19900000031')
  const [post] = proposer === undefined ? [] : await identity.posts(ctx, proposer.id)
  if (proposer === undefined || post === undefined) throw new Error('the demo has no administrator of 金水河镇')
  const officers = await ctx.query(sql<{ subjectId: string | null }>`
    select a.subject_id from platform.post p join platform.account a on a.id = p.account_id where p.role <> 'MEMBER'`)
  const members = (await listPhones(ctx, secrets, new Scope(post.node.path))).filter(
    ({ memberId, phone }) => !phone.startsWith('199') && officers.every(({ subjectId }) => subjectId !== memberId),
  )
  const onePerBranch = [...new Map(members.map((member) => [member.organisationId, member])).values()].slice(0, 8)
  const nodes = await hierarchy.findAll(
    ctx,
    onePerBranch.map(({ organisationId }) => organisationId),
  )
  const proposals = onePerBranch.flatMap(({ organisationId, ...member }) => {
    const node = nodes.get(organisationId)
    return node === undefined ? [] : { ...member, node, role: 'RECORDER' as const }
  })
  const batch = { id: demoId('post batch'), title: '金水河镇支部记录人增补名单.xlsx', node: post.node }
  await ctx.as(onBehalfOf({ id: proposer.id, name: '周丽萍', posts: [post] }, post), async (own) => {
    await addPostProposals(own, services, batch, proposals)
    await submitPostBatch(own, batch.id)
  })
}
