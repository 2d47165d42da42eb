/** Protects the posts without which no further post could be granted, or no change approved. */
import { holds, roles, rolesWith } from '#contract/roles'
import {
  type Context,
  DomainError,
  isAccountInUseSql,
  isLastApprover,
  type Post,
  type Services,
  sql,
  type Task,
  type TaskSource,
} from '#platform'

const describeLoss = (role: Post['role']) =>
  role === 'APPROVER'
    ? { zh: '将无人复核党组织调整、地方规定和导出', en: 'organisation changes, local rules and exports can no longer be approved' }
    : { zh: '将无人授予或复核岗位', en: 'roles can no longer be granted or approved' }

/**
 * @param lastDay the post's new last day; default: it ends now
 * @throws DomainError SUCCESSOR_NEEDED
 */
export async function assertHasSuccessor(ctx: Context, services: Services, post: Post, lastDay: string | null = null): Promise<void> {
  if (!(await isLastApprover(ctx, services, post, lastDay))) return
  const { zh, en } = roles[post.role]
  throw new DomainError('SUCCESSOR_NEEDED', {
    status: 409,
    sentence: {
      zh: `${post.node.name}的这一${zh}岗位终止后，${describeLoss(post.role).zh}。“岗位交接”的接任人须是目前不承担本级复核的人员，请勿选择现任组织部管理员、安全管理员或审批人。已有接任人但尚不能登录的，请先发放激活码，待本人激活后再办理。`,
      en: `Without this ${en.toLowerCase()} at ${post.node.name}, ${describeLoss(post.role).en}. Hand the role over to a person who does not already approve at this level. If a successor cannot sign in yet, issue an activation code and wait until it is used.`,
    },
  })
}

const warningDays = 60

/** Asks the top security administrators for a successor before a fixed term ends that would leave too few approvers. */
export const listExpiryTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || post.node.parentId !== null || !holds(post.role, 'grant:post')) return []
  const isApprover = sql`node_id = ${post.node.id} and role = any(${rolesWith('agree:post')}::text[])`
  const expiring = await ctx.query(sql<Pick<Post, 'id' | 'role' | 'until'> & { name: string }>`
    select p.id, p.role, p.until_day as until, a.name from platform.post p join platform.account a on a.id = p.account_id
    where ${isApprover} and p.until_day between platform.today() and platform.today() + ${warningDays}::int and (
      select count(distinct account_id) filter (where p.role <> 'APPROVER' or role = any(${rolesWith('agree:change')}::text[])) < 2
        or not bool_or(role = 'SECURITY_ADMIN') from platform.post successor
      where ${isApprover} and from_day <= p.until_day + 1 and (until_day is null or until_day > p.until_day)
        and (select ${isAccountInUseSql(sql`successor.role`)} from platform.account a where a.id = successor.account_id))`)
  return expiring.map(({ id, role, until, name }): Task => ({
    key: `identity.handOver ${id}`,
    kind: 'identity.handOver',
    title: { zh: `${name}的${roles[role].zh}岗位即将到期`, en: `${name}’s role as ${roles[role].en.toLowerCase()} ends soon` },
    note: { zh: `到期后${describeLoss(role).zh}。`, en: `After that, ${describeLoss(role).en}.` },
    act: { zh: '岗位交接', en: 'Hand over' },
    href: `/console/posts?post=${id}`,
    postId: post.id,
    since: null,
    due: until,
  }))
}
