/** The yearly training plan (年度培训计划). */
import type * as contract from '#contract/education/planning'
import type { BodyOf, ParamsOf } from '#contract/operation'
import { namesOf } from '#modules/directory/organisations'
import { checkIdempotency, type Context, domainError, type Node, save, sql, type TableRow } from '#platform'
import { assertValidQuotas, getSettings, putSettings, type Quota } from '../classes/quotas.ts'
import { getOwnClass, type Keys } from '../classes/read.ts'

const maxItems = 200

export async function listPlanItems(ctx: Context, node: Node, year: string): Promise<contract.PlanItem[]> {
  // An item whose class was cancelled can be opened again.
  const rows = await ctx.query(sql<Omit<contract.PlanItem, 'quotas'> & { quotas: Quota[] }>`
    select id, title, need, month, hours, places, quotas, version, (select k.id from cases.case k where k.id = class_id and k.state <> 'CALLED_OFF') as class_id
    from training.plan_item where organisation_id = ${node.id} and year = ${year} order by month, title`)
  const names = await namesOf(ctx, [...new Set(rows.flatMap(({ quotas }) => quotas.map(({ organisationId }) => organisationId)))])
  return rows.map((row) => ({
    ...row,
    quotas: row.quotas.map((quota) => ({ ...quota, organisationName: names.get(quota.organisationId) ?? '' })),
  }))
}

/** @throws DomainError INVALID, ID_TAKEN, STALE_VERSION, NOT_FOUND, WRONG_STATE */
export async function putPlanItem(
  ctx: Context,
  keys: Keys,
  node: Node,
  { year, planItemId: id }: ParamsOf<typeof contract.putPlanItem>,
  { version, ...content }: BodyOf<typeof contract.putPlanItem>,
): Promise<void> {
  const owner = { organisationId: node.id, year }
  const before = await ctx.find(sql<TableRow<'training.plan_item'>>`select * from training.plan_item where id = ${id} for update`)
  if (checkIdempotency(before, owner, content, version) !== undefined) return
  if (before === undefined && (await listPlanItems(ctx, node, year)).length >= maxItems)
    throw domainError('WRONG_STATE', `年度计划最多${maxItems}个班次。`, `A yearly plan has at most ${maxItems} classes.`)
  const { classId, quotas, places } = content
  await assertValidQuotas(ctx, node, quotas, places)
  if (classId !== null && classId !== before?.classId)
    await putSettings(ctx, await getOwnClass(ctx, keys, node, classId, true), { ...(await getSettings(ctx, classId)), quotas })
  await ctx.query(save('training.plan_item', before, { id }, content, owner))
  ctx.happened('training.plan.changed', node, id)
}

export async function deletePlanItem(ctx: Context, node: Node, id: string): Promise<void> {
  const deleted = await ctx.find(sql`delete from training.plan_item where id = ${id} and organisation_id = ${node.id} returning id`)
  if (deleted !== undefined) ctx.happened('training.plan.changed', node, id)
}
