import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/schemes'
import { DomainError, done, handle, type RouteHandler, sql, validationError } from '#platform'
import { meterOf } from './burden.ts'
import { answerComment, comment, ownComments } from './comments.ts'
import { faultsOf } from './validate.ts'
import { listFactRows, standingOf } from '../measure.ts'
import { getAssessed, getAssessment, getSession } from '../read.ts'
import { consult, draft, publish, saveScheme, simulate } from './scheme.ts'
import { workOn } from './progress.ts'

export const schemeRoutes = (): RouteHandler[] => [
  handle(contract.draftAssessment, (ctx, { node, params, body }) => draft(ctx, node, params.assessmentId, body)),
  handle(contract.getScheme, async (ctx, { node, params }) => workOn(ctx, await getAssessment(ctx, node, params.assessmentId))),
  handle(contract.putScheme, (ctx, { node, params, body }) => saveScheme(ctx, node, params.assessmentId, body)),
  handle(contract.checkScheme, async (ctx, { node, params, body }) => {
    await getAssessment(ctx, node, params.assessmentId)
    return { faults: faultsOf(body.scheme) }
  }),
  handle(contract.getSchemeEdition, async (ctx, { node, params, query }) => {
    const { county, id } = await getAssessment(ctx, node, params.assessmentId)
    const edition = await ctx.find(sql<ReturnsOf<typeof contract.getSchemeEdition>>`
      select title, scheme from assessments.edition where county = ${county} and assessment_id = ${id} and number = ${query.number}`)
    if (edition === undefined)
      throw validationError('INVALID', 'query.number', `方案没有第${query.number}版。`, `The scheme has no version ${query.number}.`)
    return edition
  }),
  handle(contract.simulateScheme, (ctx, { node, params, body }) => simulate(ctx, node, params.assessmentId, body.edition)),
  handle(contract.consultOnScheme, (ctx, { node, params, body }) => consult(ctx, node, params.assessmentId, body.edition)),
  handle(contract.publishScheme, (ctx, { node, params, body }) => publish(ctx, node, params.assessmentId, body.edition)),
  handle(contract.listSimulatedRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getSession(ctx, node, params.sessionId)
    if (assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
    return listFactRows(ctx, { ...assessment, year: assessment.year - 1 }, session, query)
  }),
  handle(contract.answerSchemeComment, (ctx, { node, params, body }) => done(answerComment(ctx, node, params.assessmentId, body))),

  handle(contract.getUnitStanding, async (ctx, { node, params }) => {
    const { assessment, session } = await getAssessed(ctx, node, params.sessionId)
    return { ...(await standingOf(ctx, assessment, session)), meter: meterOf(assessment.scheme) }
  }),
  handle(contract.listUnitRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getAssessed(ctx, node, params.sessionId)
    return listFactRows(ctx, assessment, session, query)
  }),
  handle(contract.listOwnSchemeComments, (ctx, { node, params }) => ownComments(ctx, node, params.sessionId)),
  handle(contract.commentOnScheme, (ctx, { node, params, body }) => done(comment(ctx, node, params.sessionId, body))),
]
