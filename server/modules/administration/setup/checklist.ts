/** The go-live checklist, computed from the records each time it is read. */
import { areaNames } from '#modules/directory/areas'
import type { ReturnsOf } from '#contract/operation'
import { administratorRoles, type getChecklist as operation } from '#contract/administration/setup'
import { isTopAdministrator } from '#modules/directory/organisations'
import { type Context, isCurrentPostSql, type Node, type Services, sql, type Task } from '#platform'
import { listChecks } from './checks.ts'

type Checklist = ReturnsOf<typeof operation>

export async function getChecklist(ctx: Context, services: Services, top: Node): Promise<Checklist> {
  const { areaCode, inProgress, ...names } = await ctx.get(sql<{
    nameFull: string
    shortName: string
    areaCode: string
    inProgress: boolean
  }>`
    select o.name_full, o.short_name, o.area_code, i.in_progress from organisations.organisation o, setup.installation i where o.id = ${top.id}`)
  const administrators = await ctx.query(sql<Checklist['administrators'][number]>`
    select a.name, p.role from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${top.id} and p.role = any(${administratorRoles}::text[]) and ${isCurrentPostSql}
    order by array_position(${administratorRoles}::text[], p.role), p.granted_at`)
  const items = await listChecks(
    ctx,
    services,
    top,
    administrators.map(({ role }) => role),
  )
  const areaName = (await areaNames(ctx, [areaCode])).get(areaCode) ?? areaCode
  return { organisation: { ...names, areaName }, administrators, items, finished: !inProgress }
}

/** Ends the top administrators' task. The checklist stays available. */
export async function finishSetup(ctx: Context, top: Node): Promise<void> {
  const changed = await ctx.find(sql`update setup.installation set in_progress = false where in_progress returning singleton`)
  if (changed !== undefined) ctx.happened('setup.installation.finished', top, top.id)
}

/** Lists the task of finishing the wizard, for top administrators. */
export async function listTasks(ctx: Context): Promise<Task[]> {
  const { post } = ctx.caller
  if (post === null || !isTopAdministrator(post)) return []
  if ((await ctx.find(sql`select from setup.installation where in_progress`)) === undefined) return []
  return [
    {
      key: 'setup.finish',
      kind: 'setup.finish',
      title: { zh: '完成平台初始化', en: 'Finish the set-up' },
      note: { zh: '导入党组织、党员和岗位，并查看上线检查。', en: 'Import organisations, members and roles, then review the checklist.' },
      act: { zh: '继续办理', en: 'Continue' },
      href: '/console/setup',
      postId: post.id,
      since: null,
      due: null,
    },
  ]
}
