import * as contract from '#contract/directory/agencies'
import * as directory from '#contract/directory/directory'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { type Context, DomainError, done, handle, type RouteHandler, type Node, type Services, sql, validationError } from '#platform'
import { previewAreaChange, putAreaChange } from './areaChanges/change.ts'
import { putBounds, readBounds } from './bounds.ts'
import { closeAgency, listClosingEffects } from './close.ts'
import { putArea } from './editAreas.ts'
import { getAgencySummary, getAgencyDetail, listResponsibleAgencies } from './read.ts'
import { assignMatter, putAgency } from './save.ts'
import { findCatalogueOffice, findServedArea } from './servedArea.ts'

/**
 * Sets the agency responsible for a matter in this agency's area.
 * @throws DomainError KIND_NOT_APPLICABLE, INVALID
 */
async function setResponsibleAgency(ctx: Context, node: Node, matter: string, answeredBy: string) {
  const agency = await getAgencySummary(ctx, node.id)
  if (agency.kind === 'DEPARTMENT') {
    throw new DomainError('KIND_NOT_APPLICABLE', {
      sentence: { zh: '部门分工须由本级政府设置。', en: 'Only the local government can assign department responsibilities.' },
    })
  }
  const target = await ctx.find(
    sql`select id from agencies.agency where id = ${answeredBy} and area_code = ${agency.areaCode} and closed_on is null`,
  )
  if (target === undefined) throw validationError('INVALID', 'body.answeredBy', '请选择本地部门。', 'Select a local department.')
  await assignMatter(ctx, agency.areaCode, matter, answeredBy)
  ctx.happened('agencies.agency.charged', node, node.id)
  return getAgencyDetail(ctx, node.id)
}

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listAnswering, async (ctx, { query }) => ({ items: await listResponsibleAgencies(ctx, query.area, query.matter) })),
  handle(contract.getAgency, (ctx, { params }) => getAgencyDetail(ctx, params.agencyId)),
  handle(contract.putCharge, (ctx, { node, params, body }) => setResponsibleAgency(ctx, node, params.matter, body.answeredBy)),
  handle(contract.previewClosing, async (ctx, { node }) => ({ effects: await listClosingEffects(ctx, node.id) })),
  handle(contract.closeAgency, (ctx, { node, body }) => done(closeAgency(ctx, services, node, body))),
  handle(directory.getServedArea, async (ctx) => {
    const area = await findServedArea(ctx)
    return {
      area: area === undefined ? null : { ...area, ...(await readBounds(ctx, area.code)) },
      catalogueKeeperId: (await findCatalogueOffice(ctx))?.id ?? null,
    }
  }),
  handle(directory.putServedBounds, (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return done(putBounds(ctx, node, body))
  }),
  handle(directory.putArea, (ctx, { node, body }) => {
    assertTopOrganisation(node)
    return done(putArea(ctx, services, node, body))
  }),
  handle(directory.previewAreaChange, (ctx, { node, body }) => previewAreaChange(ctx, services, node, body.change)),
  handle(directory.putAreaChange, (ctx, { node, body }) => done(putAreaChange(ctx, services, node, body))),
  handle(directory.putAgency, (ctx, { node, params, body }) => {
    assertTopOrganisation(node)
    return done(putAgency(ctx, services, params.agencyId, body))
  }),
]
