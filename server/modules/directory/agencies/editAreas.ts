/** Keeps the agencies in step with townships and villages that are added, renamed or withdrawn. */
import { findByCode, listCountyAreas, retireArea, saveArea, type StoredArea } from '#modules/directory/areas'
import { assertUnchanged, type Context, type Node, type Services, sql, validationError } from '#platform'
import { handOverAgency } from './close.ts'
import { findPlaces, successorOf } from './nodes.ts'
import { lockAgencies } from './save.ts'
import { agencyId, createAgencies } from './seed.ts'
import { assertServed, getServedArea } from './servedArea.ts'
import { syncRegister } from './syncRegister.ts'

/** Replaces an area's name inside another name, unless that already has the new one. */
export const replaceAreaName = (name: string, before: string, after: string): string =>
  after.includes(before) && name.includes(after) ? name : name.replace(before, () => after)

/** Lists the open agencies in an area that are named after it, with their new names. A 街道 has an office instead of a government. */
export async function listAgencyRenames(
  ctx: Context,
  key: string,
  before: string,
  after: string,
): Promise<{ id: string; name: string; newName: string }[]> {
  const named = await ctx.query(sql<{ id: string; name: string }>`
    select g.id, g.name from agencies.agency g join areas.area a on a.code = g.area_code
    where ${key} in (a.code, a.parent_code) and g.closed_on is null and position(${before} in g.name) > 0 order by g.path`)
  return named.flatMap(({ id, name }) => {
    const replaced = replaceAreaName(name, before, after)
    const newName = replaced
      .replace(/街道(人民)?政府/, '街道办事处')
      .replace(/(?<=[镇乡])办事处/, '人民政府')
      .slice(0, 60)
    return replaced === name ? [] : [{ id, name, newName }]
  })
}

/** Applies `listAgencyRenames`. */
export async function renameAgencies(ctx: Context, key: string, before: string, after: string): Promise<void> {
  const renames = await listAgencyRenames(ctx, key, before, after)
  for (const { id, newName } of renames)
    await ctx.query(sql`update agencies.agency set name = ${newName}, version = version + 1 where id = ${id}`)
  if (renames.length > 0)
    await syncRegister(
      ctx,
      renames.map(({ id }) => id),
    )
}

/** Creates the centres and stations of new areas. The office of an area that was withdrawn and added again is reopened. */
export async function openAreaOffices(ctx: Context, keys: string[]): Promise<void> {
  await createAgencies(ctx, keys)
  const reopened = await ctx.query(sql<Pick<Node, 'id' | 'county' | 'path'> & { code: string }>`
    update agencies.agency g set closed_on = null, successor_id = null, version = version + 1,
      name = a.short_name || case g.kind when 'STATION' then '便民服务站' else '便民服务中心' end
    from areas.area a where a.code = g.area_code and g.id = any(${keys.map((key) => agencyId(key))}::uuid[]) and g.closed_on is not null
    returning g.id, g.county, g.path, a.code`)
  for (const office of reopened) {
    await ctx.query(sql`update agencies.charge set agency_id = ${office.id} where area_code = ${office.code}`)
    ctx.happened('agencies.agency.reopened', office, office.id, { person: null })
  }
  if (reopened.length > 0)
    await syncRegister(
      ctx,
      reopened.map(({ id }) => id),
    )
}

/** Withdraws an area that was added by mistake; its parent takes any cases. @returns false if it is in use and therefore stays */
export async function withdrawArea(ctx: Context, services: Services, area: StoredArea): Promise<boolean> {
  const id = agencyId(area.code)
  const uses = await ctx.query(sql`
    select from organisations.organisation where area_code = ${area.code}
    union all select from platform.post where node_id = ${id} and coalesce(until_day >= platform.today(), true)
    union all select from agencies.agency where parent_id = ${id} and closed_on is null
    union all select from areas.area where ${area.code} in (parent_code, successor_code) and not is_withdrawn`)
  const [office] = await findPlaces(ctx, [id])
  const [parent] = await findPlaces(ctx, [agencyId(area.parentCode ?? '')])
  if (uses.length > 0 || office === undefined || parent === undefined || area.parentCode === null) return false
  await retireArea(ctx, area, area.parentCode, true)
  if (!office.ended) await handOverAgency(ctx, services, office, await successorOf(ctx, parent), {})
  return true
}

/**
 * Adds a township or village with its service centre or station, or renames one. An office named after the area is renamed too. Idempotent.
 * @throws DomainError INVALID
 */
export async function putArea(
  ctx: Context,
  services: Services,
  top: Node,
  { version, ...input }: Parameters<typeof saveArea>[1] & { version?: number | undefined },
): Promise<void> {
  if (input.areaCode.endsWith('000000'))
    throw validationError(
      'INVALID',
      'body.areaCode',
      '请填写乡镇（街道）或村（社区）的12位区划代码。',
      'Enter the 12-digit code of a township or village.',
    )
  assertServed(await getServedArea(ctx), input.areaCode, 'INVALID')
  await lockAgencies(ctx)
  const read = async () => findByCode(await listCountyAreas(ctx, input.areaCode), input.areaCode)?.name
  await assertUnchanged(ctx, { key: `area ${input.areaCode}`, version, read, next: input.name })
  const { code, before, after } = await saveArea(ctx, input)
  const id = agencyId(code)
  if (before === undefined) await openAreaOffices(ctx, [code])
  else await renameAgencies(ctx, code, before, after)
  const office = await services.hierarchy.find(ctx, id)
  ctx.happened('agencies.agency.saved', office ?? top, id, { person: null })
  ctx.after(() => services.forget())
}
