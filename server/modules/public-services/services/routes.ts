import { getProcedureGuide } from '#modules/core/cases'
import * as catalogue from '#contract/public-services/catalogue'
import * as directory from '#contract/directory/directory'
import * as past from '#contract/public-services/pastCases'
import * as contract from '#contract/public-services/services'
import * as standards from '#contract/public-services/standards'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { done, handle, handleAuditedRead, type RouteHandler, type Services, slicePage } from '#platform'
import { findItem } from '#procedures/definitions'
import { dayOf } from '#rules'
import { putAmendment, tryAmendment } from './amend.ts'
import { getServiceReadiness, listDirectory } from './directory.ts'
import { confirmCatalogue, putItem } from './editItems.ts'
import { listUpcomingRows, listCatalogueRows, searchCatalogue } from './find.ts'
import { getGuide } from './guide.ts'
import { listPastSheets, putPastCases, undoPastSheet } from './pastCases.ts'
import { loadItemRecord } from './record.ts'
import { listHomeVisits } from './homeVisits.ts'
import { listStandards } from './standards/list.ts'
import { findServices, getTerms, isGuideConfirmed, wasCatalogueConfirmed } from './standards/terms.ts'
import { deleteStandard, putStandard } from './standards/write.ts'
import { refreshCacheOnCommit } from './versions.ts'

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listItems, async (ctx, { query }) => {
    const today = dayOf(ctx.now)
    const found = searchCatalogue([...(query.view === 'all' ? listUpcomingRows(today) : []), ...listCatalogueRows(today, false)], query)
    const { items, next } = slicePage(found, query)
    const isCatalogueConfirmed = await wasCatalogueConfirmed(ctx, today)
    return {
      items: items.map((row) => ({ ...row, isConfirmed: isGuideConfirmed(findServices(row.code) ?? [], isCatalogueConfirmed) })),
      next,
      total: found.length,
    }
  }),
  handle(contract.getItem, (ctx, { params, query }) => getGuide(ctx, params.code, query, services.demo)),
  handle(contract.listItemForms, async (ctx, { query }) => {
    const isCatalogueConfirmed = await wasCatalogueConfirmed(ctx, dayOf(ctx.now))
    const { items, next } = slicePage(searchCatalogue(listCatalogueRows(dayOf(ctx.now), false), { view: 'offered' }), query)
    return {
      items: items.map(({ code, version, spelt }) => ({
        ...getProcedureGuide(code, version),
        spelt,
        conditions: [...(findItem(code, version)?.conditions ?? [])],
        isConfirmed: isGuideConfirmed(findServices(code, version) ?? [], isCatalogueConfirmed),
      })),
      next,
    }
  }),
  handle(standards.getTerms, (ctx, { params, query }) => getTerms(ctx, params.code, query)),
  handle(standards.listStandards, (ctx, { node, query }) => listStandards(ctx, node, query)),
  handle(standards.putStandard, (ctx, { node, params, body }) => done(putStandard(ctx, node, params.standardId, body))),
  handle(standards.deleteStandard, (ctx, { node, params }) => done(deleteStandard(ctx, node, params.standardId))),
  handleAuditedRead(contract.listRound, services, async (ctx, { node }) => ({ items: await listHomeVisits(ctx, services, node) })),
  handle(catalogue.getItemRecord, (ctx, { params }) => loadItemRecord(ctx, params.code, services.demo)),
  handle(catalogue.tryAmendment, async (ctx, { node, body }) => ({ verdicts: await tryAmendment(ctx, node, body.rows) })),
  handle(catalogue.putAmendment, (ctx, { node, params, body }) => {
    refreshCacheOnCommit(ctx, services)
    return putAmendment(ctx, services, node, params.amendmentId, body)
  }),
  handle(directory.listDirectory, (ctx, { node, query }) => {
    assertTopOrganisation(node)
    return listDirectory(ctx, query)
  }),
  handle(directory.getServiceReadiness, (ctx, { node }) => {
    assertTopOrganisation(node)
    return getServiceReadiness(ctx)
  }),
  handle(directory.putItem, (ctx, { node, params, body }) => {
    assertTopOrganisation(node)
    return putItem(ctx, services, node, params.code.replace(/^service\./, ''), body)
  }),
  handle(directory.confirmCatalogue, (ctx, { node }) => {
    assertTopOrganisation(node)
    return done(confirmCatalogue(ctx, node))
  }),
  handle(past.putPastCases, async (ctx, { node, params, body }) => ({
    verdicts: await putPastCases(ctx, services, node, params.batchId, body),
  })),
  handle(past.listPastSheets, async (ctx, { node }) => ({ items: await listPastSheets(ctx, node) })),
  handle(past.undoPastSheet, async (ctx, { node, params }) => ({ left: await undoPastSheet(ctx, node, params.batchId) })),
]
