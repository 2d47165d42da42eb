/** Routes of the secretaries' appraisal (述职评议), for the assessing office, the secretaries and the voters. */
import type { z } from 'zod'
import * as contract from '#contract/appraisal/appraisals'
import {
  type Context,
  DomainError,
  handle,
  type RouteHandler,
  handleInSteps,
  type Node,
  type Services,
  sql,
  assertUnchanged,
  versionOf,
} from '#platform'
import { Boxes } from '#modules/party-life/reviews'
import {
  ballotBoxOf,
  saveAppraisalComment,
  advanceAppraisal,
  assertAppraisalState,
  matchesAppraisal,
  prepareAppraisal,
  listSecretaryReports,
  loadAppraisalView,
  type AppraisalRow,
  hideAppraisalResult,
} from './appraisal.ts'
import { type Assessment, getAssessment } from '../read.ts'

interface AppraisalParams {
  organisationId: string
  year: string
}

export function appraisalRoutes(services: Services): RouteHandler[] {
  const boxes = new Boxes(services)
  /** Runs a step with the assessment locked and returns the updated appraisal. */
  async function runStep(ctx: Context, office: Node, id: string, step: (assessment: Assessment) => Promise<void>) {
    const assessment = await getAssessment(ctx, office, id, { lock: true })
    await step(assessment)
    const view = await loadAppraisalView(ctx, boxes, assessment)
    if (view === null) throw new DomainError('NOT_FOUND')
    return view
  }

  /**
   * Loads the appraisal for a caller who reports or votes in it.
   * @throws DomainError NOT_FOUND
   */
  async function loadForParticipant(ctx: Context, { organisationId, year }: AppraisalParams) {
    const office = await services.hierarchy.find(ctx, organisationId)
    const assessment = await ctx.get(sql<Assessment>`
      select * from assessments.assessment where county = ${office?.county ?? ''} and organisation_id = ${organisationId} and year = ${Number(year)}`)
    const stored = await ctx.get(sql<AppraisalRow>`select * from assessments.appraisal where ${matchesAppraisal(assessment)}`)
    const isMine = sql`${matchesAppraisal(assessment)} and member_id = ${ctx.account.subjectId}`
    const voter = await ctx.find(sql<{ boxId: string | null }>`select box_id from assessments.voter where ${isMine}`)
    const reports = await listSecretaryReports(ctx, assessment)
    const report = reports.find(({ memberId }) => memberId === ctx.account.subjectId)
    if (office === undefined || (voter ?? report) === undefined) throw new DomainError('NOT_FOUND')
    return { office, assessment, stored, isMine, voter, reports, report }
  }

  async function loadMyAppraisal(ctx: Context, params: AppraisalParams): Promise<z.output<typeof contract.MyAppraisal>> {
    const { assessment, stored, voter, reports, report } = await loadForParticipant(ctx, params)
    const { state, focus, meetsOn } = stored
    const canVote = voter !== undefined && state === 'DURING'
    return {
      state,
      focus,
      meetsOn,
      organisationName: assessment.organisationName,
      report: report === undefined ? null : state === 'TOLD' ? report : hideAppraisalResult(report),
      wordsVersion: versionOf(report?.words),
      heard: canVote ? reports.map(({ memberId, name, unitName, facts, words }) => ({ memberId, name, unitName, facts, words })) : [],
      ballot: voter?.boxId ? 'CAST' : canVote ? 'OPEN' : 'NONE',
    }
  }

  return [
    handle(contract.getAppraisal, async (ctx, { node, params }) => ({
      appraisal: await loadAppraisalView(ctx, boxes, await getAssessment(ctx, node, params.assessmentId)),
    })),
    handle(contract.putAppraisal, (ctx, { node, params, body }) =>
      runStep(ctx, node, params.assessmentId, (it) => prepareAppraisal(ctx, node, it, body)),
    ),
    handle(contract.putComment, (ctx, { node, params, body }) =>
      runStep(ctx, node, params.assessmentId, (it) => saveAppraisalComment(ctx, node, it, params.secretaryId, body)),
    ),
    handle(contract.moveAppraisal, (ctx, { node, params, body }) =>
      runStep(ctx, node, params.assessmentId, (it) => advanceAppraisal(ctx, boxes, node, it, body)),
    ),
    handle(contract.getMyAppraisal, (ctx, { params }) => loadMyAppraisal(ctx, params)),
    handle(contract.putMyWords, async (ctx, { params, body: { words, version } }) => {
      const { office, assessment, stored, isMine, report } = await loadForParticipant(ctx, params)
      if (report === undefined) throw new DomainError('NOT_FOUND')
      if (words !== report.words) {
        assertAppraisalState(stored.state, ['BEFORE'], '修改述职报告', 'edit a report')
        const read = async () => (await ctx.get(sql<{ words: string }>`select words from assessments.secretary where ${isMine}`)).words
        await assertUnchanged(ctx, { key: `report ${assessment.id} ${report.memberId}`, version, read, next: words })
        await ctx.query(sql`update assessments.secretary set words = ${words} where ${isMine}`)
        ctx.happened('assessments.appraisal.written', office, assessment.id, { person: null })
      }
      return loadMyAppraisal(ctx, params)
    }),
    handleInSteps(
      contract.putMyAppraisalToken,
      ({ params, body }, within) =>
        boxes.giveToken(within, Buffer.from(body.blinded, 'base64url'), async (ctx, boxId) => {
          const { assessment, stored, isMine, voter } = await loadForParticipant(ctx, params)
          if (voter === undefined) throw new DomainError('NOT_FOUND')
          assertAppraisalState(stored.state, ['DURING'], '投票', 'vote')
          if (boxId !== undefined) await ctx.query(sql`update assessments.voter set box_id = ${boxId} where ${isMine}`)
          return ballotBoxOf(assessment)
        }),
      { atOnce: 4, mostWaiting: 2000 },
    ),
  ]
}
