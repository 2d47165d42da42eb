import * as contract from '#contract/appraisal/assessments'
import { handle, type RouteHandler } from '#platform'
import { listUnitAssessments, listOfficeAssessments, serializeAssessment } from './read.ts'

export const routes = (): RouteHandler[] => [
  handle(contract.listAssessments, async (ctx, { node }) => ({ items: (await listOfficeAssessments(ctx, node)).map(serializeAssessment) })),
  handle(contract.listAssessed, async (ctx, { node }) => ({
    items: (await listUnitAssessments(ctx, node)).map((each) => ({
      ...serializeAssessment(each),
      sessionId: each.sessionId,
      sessionState: each.sessionState,
    })),
  })),
]
