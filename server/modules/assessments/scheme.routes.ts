import * as contract from '#contract/schemes'
import { handle, type Handled } from '#platform'
import { listFactRows, standingOf } from './measure.ts'
import { getAssessed } from './read.ts'

export const schemeRoutes = (): Handled[] => [
  handle(contract.getUnitStanding, async (ctx, { node, params }) => {
    const { assessment, session } = await getAssessed(ctx, node, params.sessionId)
    return standingOf(ctx, assessment, session)
  }),
  handle(contract.listUnitRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getAssessed(ctx, node, params.sessionId)
    return listFactRows(ctx, assessment, session, query)
  }),
]
