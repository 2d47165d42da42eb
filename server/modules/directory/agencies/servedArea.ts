/** The served area: the top organisation's area and all areas below it. */
import { areaCodePrefix } from '#modules/directory/areas'
import type { areaLevels } from '#contract/directory/areas'
import { type Context, DomainError, sql, validationError } from '#platform'
import { type Office, officesFor } from './read.ts'

export interface ServedArea {
  code: string
  name: string
  level: (typeof areaLevels)[number]
}

/** Undefined until the installation has been set up. */
export const findServedArea = (ctx: Context): Promise<ServedArea | undefined> =>
  ctx.find(sql<ServedArea>`
    select a.code, a.short_name as name, a.level from organisations.organisation o join areas.area a on a.code = o.area_code
    where o.parent_id is null order by a.code limit 1`)

/** @throws DomainError NOT_FOUND until the installation has been set up */
export async function getServedArea(ctx: Context): Promise<ServedArea> {
  const served = await findServedArea(ctx)
  if (served === undefined) throw new DomainError('NOT_FOUND')
  return served
}

/**
 * Checks that an area is inside the served area.
 * @param code the error code that the calling operation uses for an area without an office
 * @throws DomainError at `body.areaCode`
 */
export function assertServed(served: ServedArea | undefined, areaCode: string, code: 'INVALID' | 'NO_OFFICE'): void {
  if (served === undefined || areaCode.startsWith(areaCodePrefix(served.code))) return
  throw validationError(
    code,
    'body.areaCode',
    `所选地区不在本平台的服务范围（${served.name}）内。请重新选择；其他地区的事项请拨打当地12345。`,
    `This place is outside the area that the platform serves (${served.name}). Choose another, or call 12345 there.`,
  )
}

/** The highest area that has agencies. It lies above the served area in an installation that was given the agencies of its whole province. */
export const findTopArea = (ctx: Context): Promise<ServedArea | undefined> =>
  ctx.find(sql<ServedArea>`
    select a.code, a.short_name as name, a.level from agencies.agency g join areas.area a on a.code = g.area_code
    where g.parent_id is null order by a.code limit 1`)

/** Finds the office whose head amends the service catalogue: the office for general matters at the highest level that has agencies. */
export async function findCatalogueOffice(ctx: Context): Promise<Office | undefined> {
  const top = await findTopArea(ctx)
  return top && (await officesFor(ctx, top.code, [{ matter: 'ANY', level: top.level }]))[0]
}
