import * as contract from '#contract/directory/organisations'
import { putParticulars } from '#contract/directory/particulars'
import { handle, type RouteHandler, type Services } from '#platform'
import * as change from './change.ts'
import { correctBasics } from './correct.ts'
import { findGoLiveDay, setGoLiveDay } from './goLive.ts'
import { correct } from './particulars.ts'
import { get, listChildren } from './read.ts'
import { search } from './search.ts'
import { assignPostsHook, seatGuests } from './seated.ts'
import { assertTopOrganisation } from './top.ts'

export function routes(services: Services): RouteHandler[] {
  return [
    handle(contract.getOrganisation, (ctx, { node, query }) => get(ctx, node, query.asOf)),
    handle(contract.listChildOrganisations, async (ctx, { node, query }) => ({ items: await listChildren(ctx, node.id, query.asOf) })),
    handle(contract.searchOrganisations, (ctx, { query }) => search(ctx, ctx.scope, query)),
    handle(putParticulars, (ctx, { node, body }) => correct(ctx, node, body)),
    handle(contract.putBasics, (ctx, { node, body }) => {
      ctx.after(() => services.forget())
      return correctBasics(ctx, node, body)
    }),
    handle(contract.previewChange, (ctx, { node, body }) => change.preview(ctx, node, body)),
    handle(contract.putChange, async (ctx, { node, params, body }) => {
      const record = await change.put(ctx, services, node, params.changeId, body)
      if (body.change.kind === 'TERM') {
        await ctx.hooks.find(assignPostsHook)?.(ctx, services, node)
        await seatGuests(ctx, services, node)
      }
      ctx.after(() => services.forget())
      return record
    }),
    handle(contract.listChanges, (ctx, { node, query }) => change.list(ctx, node, query.cursor, query.limit)),
    handle(contract.getGoLiveDay, async (ctx, { node }) => {
      assertTopOrganisation(node)
      return { day: await findGoLiveDay(ctx) }
    }),
    handle(contract.putGoLiveDay, async (ctx, { node, body }) => {
      await setGoLiveDay(ctx, node, body.day)
      return body
    }),
  ]
}
