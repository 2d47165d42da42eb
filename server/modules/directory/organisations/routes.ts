import * as contract from '#contract/directory/organisations'
import { previewVoidChange, voidChange } from '#contract/directory/organisationVoiding'
import { putParticulars } from '#contract/directory/particulars'
import { assertUnchanged, handle, type RouteHandler, type Services, versionOf } from '#platform'
import * as change from './change.ts'
import { correctBasics } from './correct.ts'
import { findGoLiveDay, setGoLiveDay } from './goLive.ts'
import { updateParticulars } from './particulars.ts'
import { getOrganisationDetail, listChildren } from './read.ts'
import { search } from './search.ts'
import { assignPostsHook, syncCommitteeGuestPosts } from './committeePosts.ts'
import { assertTopOrganisation } from './top.ts'
import { previewVoiding, voidChangeDocument } from './voidChange.ts'

export function routes(services: Services): RouteHandler[] {
  return [
    handle(contract.getOrganisation, (ctx, { node, query }) => getOrganisationDetail(ctx, node, query.asOf)),
    handle(contract.listChildOrganisations, async (ctx, { node, query }) => ({ items: await listChildren(ctx, node.id, query.asOf) })),
    handle(contract.searchOrganisations, (ctx, { query }) => search(ctx, ctx.scope, query)),
    handle(putParticulars, (ctx, { node, body }) => updateParticulars(ctx, node, body)),
    handle(contract.putBasics, (ctx, { node, body }) => {
      ctx.after(() => services.forget())
      return correctBasics(ctx, node, body)
    }),
    handle(contract.previewChange, (ctx, { node, body }) => change.previewChangeDocument(ctx, node, body)),
    handle(contract.putChange, async (ctx, { node, params, body }) => {
      const record = await change.putChangeDocument(ctx, services, node, params.changeId, body)
      if (body.change.kind === 'TERM') {
        await ctx.hooks.find(assignPostsHook)?.(ctx, services, node)
        await syncCommitteeGuestPosts(ctx, services, node)
      }
      ctx.after(() => services.forget())
      return record
    }),
    handle(contract.listChanges, (ctx, { node, query }) => change.listChangeDocuments(ctx, node, query)),
    handle(previewVoidChange, (ctx, { node, params }) => previewVoiding(ctx, node, params.changeId)),
    handle(voidChange, (ctx, { node, params, body }) => voidChangeDocument(ctx, services, node, params.changeId, body.reason)),
    handle(contract.getGoLiveDay, async (ctx, { node }) => {
      assertTopOrganisation(node)
      const day = await findGoLiveDay(ctx)
      return { day, version: versionOf(day) }
    }),
    handle(contract.putGoLiveDay, async (ctx, { node, body: { day, version } }) => {
      assertTopOrganisation(node)
      await assertUnchanged(ctx, { key: 'go-live day', version, read: () => findGoLiveDay(ctx, node), next: day })
      await setGoLiveDay(ctx, node, day)
      return { day }
    }),
  ]
}
