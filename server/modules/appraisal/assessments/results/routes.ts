import type { z } from 'zod'
import * as contract from '#contract/appraisal/results'
import { handlePaper } from '#modules/portal/papers'
import { domainError, type Context, DomainError, done, handle, type RouteHandler, type Services } from '#platform'
import { dayOf } from '#rules'
import { readArchive } from './archive.ts'
import { closeAssessment, findClosingBlocker } from './closing.ts'
import { recordFinding, listSessionFindings } from '../findings.ts'
import { feedbackLetterName, renderFeedbackLetter } from './letter.ts'
import type { SessionWithAssessment } from '../sessions/lifecycle.ts'
import { listFactRows } from '../measure.ts'
import { listLastYearRectifications, listRectificationItems } from './rectification.ts'
import { getUnitSession, getAssessment, getExpertSession, getSession, listAssessmentSessions } from '../read.ts'
import { listSessionAppeals, getResultStatus, type ResultStatus, listResultStatuses, listResultVersions } from './result.ts'
import { acceptReleasedResult, buildFeedbackDraft, releaseResult } from './feedback.ts'

const lock = { lock: true }

async function serializeResult(
  ctx: Context,
  sitting: SessionWithAssessment,
  { state, appealUntil }: ResultStatus,
): Promise<z.output<typeof contract.Result>> {
  const versions = await listResultVersions(ctx, sitting.session)
  return {
    state,
    versions: versions.map(({ feedback, toldAt, byName }) => ({ ...feedback, toldOn: dayOf(new Date(toldAt)), byName })),
    measured: sitting.session.measured ?? {},
    appealUntil,
    appeals: await listSessionAppeals(ctx, sitting.session),
    mending: await listRectificationItems(ctx, sitting),
    lastYear: await listLastYearRectifications(ctx, sitting),
  }
}

/** @param number the version number; defaults to the latest */
async function prepareLetter(ctx: Context, sitting: SessionWithAssessment, number?: number) {
  const version = (await listResultVersions(ctx, sitting.session)).find(({ feedback }) => feedback.number === (number ?? feedback.number))
  if (version === undefined)
    throw domainError('WRONG_STATE', '该版结果尚未反馈，暂无意见书。', 'The feedback letter is available once this version is released.')
  const status = await getResultStatus(ctx, sitting)
  return async () => ({ content: await renderFeedbackLetter(sitting, version, status), name: feedbackLetterName(sitting, version) })
}

export const resultRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listResults, async (ctx, { node, params }) => {
    const assessment = await getAssessment(ctx, node, params.assessmentId)
    const statuses = await listResultStatuses(ctx, assessment, await listAssessmentSessions(ctx, assessment))
    const items = statuses.map(async (status) => {
      const { session, state, appealUntil, seen } = status
      const { band, total } = (await buildFeedbackDraft(ctx, { session, assessment }, status)) ?? status
      return { sessionId: session.id, unitName: session.unitName, state, band, total, appealUntil, seen }
    })
    return { items: await Promise.all(items), obstacle: await findClosingBlocker(ctx, assessment, statuses) }
  }),
  handle(contract.getResult, async (ctx, { node, params }) => {
    const sitting = await getSession(ctx, node, params.sessionId)
    const status = await getResultStatus(ctx, sitting)
    const findings = (await listSessionFindings(ctx, sitting.session)).map(({ accountId: _accountId, ...finding }, index, all) => ({
      ...finding,
      version: all.slice(0, index + 1).filter(({ code }) => code === finding.code).length,
    }))
    return {
      ...(await serializeResult(ctx, sitting, status)),
      draft: await buildFeedbackDraft(ctx, sitting, status),
      seen: status.seen,
      findings,
    }
  }),
  handle(contract.listResultRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getSession(ctx, node, params.sessionId)
    return listFactRows(ctx, assessment, session, query)
  }),
  handle(contract.putFinding, async (ctx, { node, params, body }) =>
    done(recordFinding(ctx, await getSession(ctx, node, params.sessionId, lock), params.findingId, body)),
  ),
  handle(contract.tellResult, async (ctx, { node, params, body: { seen, ...written } }) =>
    done(releaseResult(ctx, services, await getSession(ctx, node, params.sessionId, lock), seen, written)),
  ),
  handle(contract.tellResults, async (ctx, { node, params, body }) => {
    // Lock the sessions in ID order, so that two concurrent releases cannot deadlock.
    for (const { sessionId, seen } of body.units.toSorted((a, b) => (a.sessionId < b.sessionId ? -1 : 1))) {
      const sitting = await getSession(ctx, node, sessionId, lock)
      if (sitting.assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
      await releaseResult(ctx, services, sitting, seen)
    }
    return { done: true as const }
  }),
  handlePaper(contract.getResultPaper, async (ctx, { node, params, query }) =>
    prepareLetter(ctx, await getSession(ctx, node, params.sessionId), query.number),
  ),
  handle(contract.closeAssessment, async (ctx, { node, params }) =>
    done(closeAssessment(ctx, services, await getAssessment(ctx, node, params.assessmentId, lock))),
  ),
  handlePaper(
    contract.getAssessmentArchive,
    async (ctx, { node, params }) => readArchive(ctx, services, await getAssessment(ctx, node, params.assessmentId)),
    { atOnce: 1, mostWaiting: 4 },
  ),
  handle(contract.getOwnResult, async (ctx, { node, params }) => {
    const sitting = await getUnitSession(ctx, node, params.sessionId)
    return serializeResult(ctx, sitting, await getResultStatus(ctx, sitting))
  }),
  handlePaper(contract.getOwnResultPaper, async (ctx, { node, params, query }) =>
    prepareLetter(ctx, await getUnitSession(ctx, node, params.sessionId), query.number),
  ),
  handle(contract.acceptResult, async (ctx, { node, params, body }) =>
    done(acceptReleasedResult(ctx, await getUnitSession(ctx, node, params.sessionId, lock), body.number)),
  ),
  handle(contract.listLastYear, async (ctx, { node, params }) => {
    const seated = await getExpertSession(ctx, node, params.sessionId)
    return { items: seated.assessment.state === 'CLOSED' ? [] : await listLastYearRectifications(ctx, seated) }
  }),
]
