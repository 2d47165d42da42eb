/** Finds the area that a post oversees, and the offices that are on call for an area. */
import type { NamedArea } from '#contract/command/jurisdictions'
import { areaCodePrefix, areaKeySql } from '#modules/directory/areas'
import { type Context, domainError, DomainError, type Node, type RawBuilder, sql } from '#platform'

/**
 * Finds the area that a node oversees. A government, its emergency office and its government service bureau oversee their area. So do a
 * township's centre, a village's station, and a party organisation that leads an area.
 */
export const findJurisdiction = (ctx: Context, node: Pick<Node, 'path'> = ctx.post.node): Promise<NamedArea | undefined> =>
  ctx.find(sql<NamedArea>`select code, short_name as name, level from areas.area where code = (select jurisdictions.area_of(${node.path}))`)

/**
 * Returns the area that the caller's post oversees.
 * @throws DomainError KIND_NOT_APPLICABLE if it oversees none
 */
export async function getJurisdiction(ctx: Context): Promise<NamedArea> {
  const area = await findJurisdiction(ctx)
  if (area !== undefined) return area
  throw domainError(
    'KIND_NOT_APPLICABLE',
    '当前岗位没有辖区。请切换到政府、应急管理部门、政务服务部门或属地党组织的岗位。',
    'Your post oversees no area. Switch to a post at a government, an emergency office, a service bureau or a local party committee.',
  )
}

/** Checks whether an area is `outer` or lies in it. Both are twelve-digit codes. */
export const isWithinArea = (code: string, outer: string): boolean => code.startsWith(areaCodePrefix(outer))

/** SQL: the area code in this column is `outer` or lies in it. It can use an index on a column with `collate "C"`. */
export const withinArea = (column: RawBuilder<unknown>, outer: string): RawBuilder<boolean> =>
  sql<boolean>`(${column} >= ${outer} and ${column} <= ${areaCodePrefix(outer).padEnd(12, '9')})`

/**
 * Returns the areas from `top` down to `code`.
 * @param code by default `top` itself
 * @throws DomainError NOT_FOUND if the area does not lie in `top`
 */
export async function getAreaTrail(ctx: Context, top: string, code: string = top): Promise<NamedArea[]> {
  const trail = await ctx.query(sql<NamedArea>`
    select a.code, a.short_name as name, a.level from areas.area own join areas.area a on a.code = any(own.above || own.code)
    where own.code = ${areaKeySql(code)} and ${top} = any(own.above || own.code) and a.code >= ${top} order by a.code`)
  if (trail.length === 0) throw new DomainError('NOT_FOUND')
  return trail
}

/** SQL: the id of an area's duty office (值班室): its emergency office, or else its township centre or village station. */
export const dutyOfficeOf = (areaCode: RawBuilder<unknown>): RawBuilder<string> => sql<string>`
  (select c.agency_id from agencies.charge c where c.area_code = ${areaCode} and c.matter in ('EMERGENCY', 'ANY') order by c.matter = 'ANY' limit 1)`
