import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/schemes'
import { DomainError, done, handle, type RouteHandler, sql, validationError } from '#platform'
import { measureBurden } from './burden.ts'
import { answerComment, addSchemeComment, listUnitComments } from './comments.ts'
import { findSchemeFaults } from './validate.ts'
import { listFactRows, calculateUnitScore } from '../measure.ts'
import { getUnitSession, getAssessment, getSession } from '../read.ts'
import { startConsultation, createDraftAssessment, publishEdition, saveScheme, simulateEdition } from './scheme.ts'
import { loadSchemeProgress } from './progress.ts'

export const schemeRoutes = (): RouteHandler[] => [
  handle(contract.draftAssessment, (ctx, { node, params, body }) => createDraftAssessment(ctx, node, params.assessmentId, body)),
  handle(contract.getScheme, async (ctx, { node, params }) => loadSchemeProgress(ctx, await getAssessment(ctx, node, params.assessmentId))),
  handle(contract.putScheme, (ctx, { node, params, body }) => saveScheme(ctx, node, params.assessmentId, body)),
  handle(contract.checkScheme, async (ctx, { node, params, body }) => {
    await getAssessment(ctx, node, params.assessmentId)
    return { faults: findSchemeFaults(body.scheme) }
  }),
  handle(contract.getSchemeEdition, async (ctx, { node, params, query }) => {
    const { county, id } = await getAssessment(ctx, node, params.assessmentId)
    const edition = await ctx.find(sql<ReturnsOf<typeof contract.getSchemeEdition>>`
      select title, scheme from assessments.edition where county = ${county} and assessment_id = ${id} and number = ${query.number}`)
    if (edition === undefined)
      throw validationError('INVALID', 'query.number', `方案第${query.number}版不存在。`, `The scheme has no version ${query.number}.`)
    return edition
  }),
  handle(contract.simulateScheme, (ctx, { node, params, body }) => simulateEdition(ctx, node, params.assessmentId, body.edition)),
  handle(contract.consultOnScheme, (ctx, { node, params, body }) => startConsultation(ctx, node, params.assessmentId, body.edition)),
  handle(contract.publishScheme, (ctx, { node, params, body }) => publishEdition(ctx, node, params.assessmentId, body.edition)),
  handle(contract.listSimulatedRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getSession(ctx, node, params.sessionId)
    if (assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
    return listFactRows(ctx, { ...assessment, year: assessment.year - 1 }, session, query)
  }),
  handle(contract.answerSchemeComment, (ctx, { node, params, body }) => done(answerComment(ctx, node, params.assessmentId, body))),

  handle(contract.getUnitStanding, async (ctx, { node, params }) => {
    const { assessment, session } = await getUnitSession(ctx, node, params.sessionId)
    return { ...(await calculateUnitScore(ctx, assessment, session)), meter: measureBurden(assessment.scheme) }
  }),
  handle(contract.listUnitRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getUnitSession(ctx, node, params.sessionId)
    return listFactRows(ctx, assessment, session, query)
  }),
  handle(contract.listOwnSchemeComments, (ctx, { node, params }) => listUnitComments(ctx, node, params.sessionId)),
  handle(contract.commentOnScheme, (ctx, { node, params, body }) => done(addSchemeComment(ctx, node, params.sessionId, body))),
]
