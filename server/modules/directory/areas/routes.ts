import { resolveAreaCode } from './codes.ts'
import * as contract from '#contract/directory/areas'
import { DomainError, handle, type RouteHandler } from '#platform'
import { findArea, listChildren, searchAreas } from './read.ts'

export const routes = (): RouteHandler[] => [
  handle(contract.getArea, async (ctx, { params }) => {
    const area = await findArea(ctx, params.code)
    if (area === undefined) throw new DomainError('NOT_FOUND')
    return area
  }),
  handle(contract.listChildAreas, async (ctx, { params }) => ({ items: await listChildren(ctx, params.code) })),
  handle(contract.searchAreas, async (ctx, { query }) => ({
    items: await searchAreas(ctx, query.q, query.within && (await resolveAreaCode(ctx, query.within)), query.limit),
  })),
]
