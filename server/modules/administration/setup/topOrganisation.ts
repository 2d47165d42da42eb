/** Creates what every installation starts with: the areas of its province, the top organisation and the agencies of the served area. */
import { hash } from 'node:crypto'
import { agencies } from '#modules/directory/agencies'
import { putAreas } from '#modules/directory/areas'
import { addOrganisations, fullName, type NewOrganisation, pathUnder, toFounding } from '#modules/directory/organisations'
import { type Context, uuidFromHash, type Services, sql, validationError } from '#platform'

export type TopOrganisation = Pick<NewOrganisation, 'nameFull' | 'shortName' | 'kind' | 'sector' | 'areaCode'>

/**
 * Creates the top organisation. The organisation's id is derived from its full name as entered, so that the extranet and the intranet get the
 * same id.
 * @throws DomainError INVALID when the area does not exist
 */
export async function createTopOrganisation(ctx: Context, services: Services, top: TopOrganisation): Promise<NewOrganisation> {
  // A large province has 55,000 areas and as many agencies.
  await ctx.query(sql`set local statement_timeout = '120s'`)
  await putAreas(ctx, undefined, top.areaCode.slice(0, 2))
  if ((await ctx.find(sql`select from areas.area where code = ${top.areaCode}`)) === undefined)
    throw validationError(
      'INVALID',
      'body.organisation.areaCode',
      `区划代码 ${top.areaCode} 不存在，请核对。`,
      `No area has the code ${top.areaCode}.`,
    )
  const id = uuidFromHash(hash('sha256', top.nameFull, 'buffer'))
  const organisation: NewOrganisation = {
    ...top,
    id,
    nameFull: fullName(top.nameFull),
    name: top.shortName,
    unitSituation: 'SAME_AS_SUPERIOR',
    units: [],
    parentId: null,
    path: pathUnder('', id),
    county: top.areaCode.slice(0, 6),
    ...toFounding(null),
  }
  await addOrganisations(ctx, [organisation])
  ctx.happened('organisations.organisation.created', organisation, id)
  await agencies.seed?.(ctx, services)
  return organisation
}
