import { guide } from '#modules/core/cases'
import * as catalogue from '#contract/public-services/catalogue'
import * as directory from '#contract/directory/directory'
import * as past from '#contract/public-services/pastCases'
import * as contract from '#contract/public-services/services'
import { assertTopOrganisation } from '#modules/directory/organisations'
import { done, handle, type RouteHandler, handleReading, type Services } from '#platform'
import { dayOf } from '#rules'
import { putAmendment, tryAmendment } from './amend.ts'
import { getServiceReadiness, listDirectory } from './directory.ts'
import { confirmCatalogue, putItem } from './editItems.ts'
import { pageIn, rowsAhead, rowsOn, search } from './find.ts'
import { guideOf } from './guide.ts'
import { listPastSheets, putPastCases, undoPastSheet } from './pastCases.ts'
import { recordOf } from './record.ts'
import { listRound } from './homeVisits.ts'
import { holdAgain } from './versions.ts'

export const routes = (services: Services): RouteHandler[] => [
  handle(contract.listItems, (ctx, { query }) => {
    const today = dayOf(ctx.now)
    const found = search([...(query.view === 'all' ? rowsAhead(today) : []), ...rowsOn(today, services.demo)], query)
    return Promise.resolve({ ...pageIn(found, query), total: found.length })
  }),
  handle(contract.getItem, (ctx, { params, query }) => guideOf(ctx, params.code, query, services.demo)),
  handle(contract.listItemForms, (ctx, { query }) => {
    const { items, next } = pageIn(search(rowsOn(dayOf(ctx.now), false), { view: 'offered' }), query)
    return Promise.resolve({ items: items.map(({ code, version, spelt }) => ({ ...guide(code, version), spelt })), next })
  }),
  handleReading(contract.listRound, services, async (ctx, { node }) => ({ items: await listRound(ctx, services, node) })),
  handle(catalogue.getItemRecord, (ctx, { params }) => recordOf(ctx, params.code, services.demo)),
  handle(catalogue.tryAmendment, async (ctx, { node, body }) => ({ verdicts: await tryAmendment(ctx, node, body.rows) })),
  handle(catalogue.putAmendment, (ctx, { node, params, body }) => {
    holdAgain(ctx, services)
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
