import * as contract from '#contract/directory/maps'
import { done, handle, type RouteHandler, handleInSteps, type Services } from '#platform'
import { getAddress, getMap } from './read.ts'
import { Tiles } from './tiles.ts'
import { putBase, removeBase } from './write.ts'

export function routes({ secrets }: Services): RouteHandler[] {
  const tiles = new Tiles()
  return [
    handle(contract.getMap, (ctx, { params }) => getMap(ctx, params.code)),
    handle(contract.putBase, (ctx, { node, body }) => done(putBase(ctx, secrets, node, body))),
    handle(contract.removeBase, (ctx, { node, query }) => done(removeBase(ctx, node, query.kind))),
    handleInSteps(
      contract.getTile,
      async ({ params, query, answer }, within) => {
        const sealed = await within((ctx) => getAddress(ctx, params.code))
        const { bytes, mediaType } = await tiles.get(secrets.open(sealed), query)
        answer.bytes(bytes, mediaType)
      },
      { atOnce: 16, mostWaiting: 400 },
    ),
  ]
}
