/** Routes of the secretaries' appraisal (述职评议), for the assessing office, the secretaries and the voters. */
import type { z } from 'zod'
import * as contract from '#contract/appraisal/appraisals'
import { type Context, DomainError, handle, type RouteHandler, handleInSteps, type Node, type Services, sql } from '#platform'
import { Boxes } from '#modules/party-life/reviews'
import { boxOf, comment, move, mustBe, ofAppraisal, prepare, reportsOf, show, type Stored, untold } from './appraisal.ts'
import { type Assessment, getAssessment } from '../read.ts'

interface Address {
  organisationId: string
  year: string
}

export function appraisalRoutes(services: Services): RouteHandler[] {
  const boxes = new Boxes(services)
  /** Runs a step with the assessment locked and returns the updated appraisal. */
  async function then(ctx: Context, office: Node, id: string, step: (assessment: Assessment) => Promise<void>) {
    const assessment = await getAssessment(ctx, office, id, { lock: true })
    await step(assessment)
    const shown = await show(ctx, boxes, assessment)
    if (shown === null) throw new DomainError('NOT_FOUND')
    return shown
  }

  /**
   * Loads the appraisal for a caller who reports or votes in it.
   * @throws DomainError NOT_FOUND
   */
  async function reach(ctx: Context, { organisationId, year }: Address) {
    const office = await services.hierarchy.find(ctx, organisationId)
    const assessment = await ctx.get(sql<Assessment>`
      select * from assessments.assessment where county = ${office?.county ?? ''} and organisation_id = ${organisationId} and year = ${Number(year)}`)
    const stored = await ctx.get(sql<Stored>`select * from assessments.appraisal where ${ofAppraisal(assessment)}`)
    const isMine = sql`${ofAppraisal(assessment)} and member_id = ${ctx.account.subjectId}`
    const voter = await ctx.find(sql<{ boxId: string | null }>`select box_id from assessments.voter where ${isMine}`)
    const reports = await reportsOf(ctx, assessment)
    const report = reports.find(({ memberId }) => memberId === ctx.account.subjectId)
    if (office === undefined || (voter ?? report) === undefined) throw new DomainError('NOT_FOUND')
    return { office, assessment, stored, isMine, voter, reports, report }
  }

  async function mine(ctx: Context, address: Address): Promise<z.output<typeof contract.MyAppraisal>> {
    const { assessment, stored, voter, reports, report } = await reach(ctx, address)
    const { state, focus, meetsOn } = stored
    const votes = voter !== undefined && state === 'DURING'
    return {
      state,
      focus,
      meetsOn,
      organisationName: assessment.organisationName,
      report: report === undefined ? null : state === 'TOLD' ? report : untold(report),
      heard: votes ? reports.map(({ memberId, name, unitName, facts, words }) => ({ memberId, name, unitName, facts, words })) : [],
      ballot: voter?.boxId ? 'CAST' : votes ? 'OPEN' : 'NONE',
    }
  }

  return [
    handle(contract.getAppraisal, async (ctx, { node, params }) => ({
      appraisal: await show(ctx, boxes, await getAssessment(ctx, node, params.assessmentId)),
    })),
    handle(contract.putAppraisal, (ctx, { node, params, body }) =>
      then(ctx, node, params.assessmentId, (it) => prepare(ctx, node, it, body)),
    ),
    handle(contract.putComment, (ctx, { node, params, body }) =>
      then(ctx, node, params.assessmentId, (it) => comment(ctx, node, it, params.secretaryId, body)),
    ),
    handle(contract.moveAppraisal, (ctx, { node, params, body }) =>
      then(ctx, node, params.assessmentId, (it) => move(ctx, boxes, node, it, body)),
    ),
    handle(contract.getMyAppraisal, (ctx, { params }) => mine(ctx, params)),
    handle(contract.putMyWords, async (ctx, { params, body: { words } }) => {
      const { office, assessment, stored, isMine, report } = await reach(ctx, params)
      if (report === undefined) throw new DomainError('NOT_FOUND')
      if (words !== report.words) {
        mustBe(stored.state, ['BEFORE'], '改述职', 'change a report')
        await ctx.query(sql`update assessments.secretary set words = ${words} where ${isMine}`)
        ctx.happened('assessments.appraisal.written', office, assessment.id, { person: null })
      }
      return mine(ctx, params)
    }),
    handleInSteps(
      contract.putMyAppraisalToken,
      ({ params, body }, within) =>
        boxes.giveToken(within, Buffer.from(body.blinded, 'base64url'), async (ctx, boxId) => {
          const { assessment, stored, isMine, voter } = await reach(ctx, params)
          if (voter === undefined) throw new DomainError('NOT_FOUND')
          mustBe(stored.state, ['DURING'], '投票', 'vote')
          if (boxId !== undefined) await ctx.query(sql`update assessments.voter set box_id = ${boxId} where ${isMine}`)
          return boxOf(assessment)
        }),
      { atOnce: 4, mostWaiting: 2000 },
    ),
  ]
}
