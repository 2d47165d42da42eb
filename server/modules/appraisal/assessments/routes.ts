import * as contract from '#contract/appraisal/assessments'
import { handle, type RouteHandler } from '#platform'
import { listAssessed, listHeld, present } from './read.ts'

export const routes = (): RouteHandler[] => [
  handle(contract.listAssessments, async (ctx, { node }) => ({ items: (await listHeld(ctx, node)).map(present) })),
  handle(contract.listAssessed, async (ctx, { node }) => ({
    items: (await listAssessed(ctx, node)).map((each) => ({
      ...present(each),
      sessionId: each.sessionId,
      sessionState: each.sessionState,
    })),
  })),
]
