/** The death of an administrator whose post cannot end without a successor. */
import { roles } from '#contract/roles'
import { listAlternateApprovers } from '#modules/directory/organisations'
import { type Context, isLastApprover, notifyAll, type Post, type Services, sql, successorNoticeKey } from '#platform'

/** Lists the posts that cannot end without a successor. */
export async function listLastApproverPosts(ctx: Context, services: Services, posts: readonly Post[]): Promise<Post[]> {
  const isLast = await Promise.all(posts.map((post) => isLastApprover(ctx, services, post)))
  return posts.filter((_post, i) => isLast[i])
}

/** Restores a post that has just ended with the membership, and asks the remaining administrators to replace its holder. */
export async function keepUntilSuccessor(ctx: Context, { identity }: Services, { id, role, node, from, until }: Post): Promise<void> {
  const { accountId } = await ctx.get(sql<{ accountId: string }>`select account_id from platform.post where id = ${id}`)
  await identity.putPost(ctx, { id, accountId, role, nodeId: node.id, from, until })
  await notifyAll(ctx, await listAlternateApprovers(ctx, node, 'agree:post', { accounts: [accountId] }), {
    kind: 'identity.toSucceed',
    title: {
      zh: `${node.name}的${roles[role].zh}已登记去世`,
      en: `The ${roles[role].en.toLowerCase()} at ${node.name} is recorded as deceased`,
    },
    body: {
      zh: '请核实后办理岗位交接。复核人员不足两人的，请运维人员用 npm run first 补设管理员，再由安全管理员终止原岗位。',
      en: 'Verify this, and hand the role over. If only one administrator is left, ask the operator to add a successor with npm run first. A security administrator then ends the old role.',
    },
    because: { zh: '双人复核需要该岗位。', en: 'Two-person approval needs this role.' },
    href: role === 'SECURITY_ADMIN' ? '/me' : `/console/posts?post=${id}`,
    once: successorNoticeKey(id),
  })
}
