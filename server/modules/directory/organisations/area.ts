/** The area 所在行政区划 of an organisation, and who may choose it. */
import { isGrouping } from '#modules/directory/areas'
import { type Context, type Node, type LocalizedText, sql } from '#platform'

/**
 * Returns the reason why the caller may not assign this area, or undefined. The organisation that leads an area can read its reports, so
 * callers can choose only within their own organisation's area.
 * @param anywhere skips that limit, for the top organisation's own area
 */
export async function findAreaProblem(ctx: Context, code: string, anywhere = false): Promise<LocalizedText | undefined> {
  const area = await ctx.find(sql<{ name: string; isInside: boolean }>`
    select a.short_name as name, exists (
      select from organisations.organisation o where o.id = ${ctx.post.node.id} and o.area_code = any(a.above || a.code)) as is_inside
    from areas.area a where a.code = ${code}`)
  if (area === undefined)
    return { zh: `行政区划代码${code}不存在，请从列表中选择。`, en: `There is no area ${code}; choose one from the list.` }
  if (area.isInside || anywhere) return undefined
  return {
    zh: `${area.name}不在${ctx.post.node.name}所在的行政区划内，请重新选择，或请上级党组织办理。`,
    en: `${area.name} is outside the area of ${ctx.post.node.name}. Choose another, or ask a superior organisation.`,
  }
}

/**
 * Returns the node with its geographic county, for lookups by location such as reports and government offices. `node.county` is a storage
 * key, which differs if an organisation with records was corrected to another county. Agencies are returned unchanged.
 */
export async function withGeographicCounty<Place extends Pick<Node, 'id' | 'county'>>(ctx: Context, node: Place): Promise<Place> {
  const found = await ctx.find(
    sql<{ county: string }>`select left(area_code, 6) as county from organisations.organisation where id = ${node.id}`,
  )
  return { ...node, ...found }
}

/** Returns the postal address and telephone for an organisation's letters. The area's full name stands in for a missing address. */
export async function getReturnAddress(ctx: Context, id: string): Promise<string> {
  const { particulars, areaCode } = await ctx.get(sql<{ particulars: { postalAddress?: string; contactPhone?: string }; areaCode: string }>`
    select particulars, area_code from organisations.organisation where id = ${id}`)
  const areas = await ctx.query(sql<{ code: string; name: string }>`
    select line.code, line.name from areas.area a join areas.area line on line.code = any(a.above || a.code)
    where a.code = ${areaCode} order by cardinality(line.above)`)
  const areaName = [...new Set(areas.filter(({ code }) => !isGrouping(code)).map(({ name }) => name))].join('')
  return [particulars.postalAddress || areaName, particulars.contactPhone].filter(Boolean).join('，')
}
