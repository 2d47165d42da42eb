/** Tasks to fill a missing post. They name the place and the role, and nothing about the waiting record. */
import { apart, holds, isAgency, type Role } from '#contract/roles'
import { isTopAdministrator } from '#modules/directory/organisations'
import { type Context, type Post, sql, type Task, type TaskSource, isUsablePostSql } from '#platform'
import { formatShortage, listShortages, type RequiredStep, type Shortage } from './shortages.ts'

/** The vacancies nearest to the administrator come first. The others follow as these are filled. */
const maxTasks = 8

function toTask(post: Post, shortage: Shortage, since: string | null): Task {
  const { place, role } = shortage
  const grants = holds(post.role, 'grant:post')
  const proposalPage = isAgency(place) ? '/console/directory' : '/console/post-batches'
  return {
    key: `staffing ${place.id} ${role}`,
    kind: 'staffing.appoint',
    title: formatShortage(shortage),
    note: {
      zh: `有事项无人办理，请${grants ? '授予岗位' : '提交人选，或请安全管理员授予岗位'}。现有人员已参与或须回避的，请另选他人。`,
      en: `Work is waiting. ${grants ? 'Grant the role to' : 'Propose'} a person who is not yet involved in it.`,
    },
    act: { zh: '配备人员', en: 'Appoint staff' },
    href: grants ? `/console/posts?at=${place.id}&new=yes&role=${role}` : proposalPage,
    postId: post.id,
    since,
    due: null,
  }
}

/** The top organisation needs its administrator even while no record waits, because no other post can start that work. */
async function listAdministratorTasks(ctx: Context, post: Post): Promise<Task[]> {
  if (post.node.parentId !== null || !holds(post.role, 'grant:post')) return []
  const role = 'ORG_DEPARTMENT'
  const held = await ctx.find(
    sql`select from platform.post p where p.node_id = ${post.node.id} and p.role = ${role} and ${isUsablePostSql} limit 1`,
  )
  if (held !== undefined) return []
  const note = { zh: '导入数据、调整党组织和设置规则需要该岗位。', en: 'Imports, organisation changes and local rules need this role.' }
  return [{ ...toTask(post, { place: post.node, role, missing: 1 }, null), note }]
}

/** Lists one task for each place and role that the caller can grant or propose. Each is rechecked, so it ends as soon as the post is filled. */
export const listAppointmentTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'propose:post')) return []
  const reserved: Role[] = [...apart]
  if (post.role !== 'ORG_DEPARTMENT') reserved.push('ORG_DEPARTMENT', 'APPROVER')
  if (!isTopAdministrator(post)) reserved.push('AGENCY_HEAD', 'CASE_OFFICER')
  const rows = await ctx.query(sql<{ placeId: string; role: Role; since: string; steps: RequiredStep[] }>`
    select distinct on (length(place_path), place_id, role) place_id, role, since, steps from staffing.vacancy
    where ${ctx.scope.covers(sql`place_path`)} and role <> all(${holds(post.role, 'grant:post') ? [] : reserved}::text[])
    order by length(place_path), place_id, role, missing desc, since limit ${maxTasks}`)
  const tasks = await Promise.all(
    rows.map(async ({ placeId, role, since, steps }) =>
      (await listShortages(ctx, steps))
        .filter((one) => one.place.id === placeId && one.role === role)
        .map((one) => toTask(post, one, since)),
    ),
  )
  return [...tasks.flat(), ...(await listAdministratorTasks(ctx, post))]
}
