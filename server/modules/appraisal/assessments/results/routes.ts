import type { z } from 'zod'
import * as contract from '#contract/appraisal/results'
import { handlePaper } from '#modules/portal/papers'
import { domainError, type Context, DomainError, done, handle, type RouteHandler, type Services } from '#platform'
import { dayOf } from '#rules'
import { readArchive } from './archive.ts'
import { close, obstacleTo } from './closing.ts'
import { find, findingsOf } from '../findings.ts'
import { letterName, writeLetter } from './letter.ts'
import type { Sitting } from '../sessions/lifecycle.ts'
import { listFactRows } from '../measure.ts'
import { lastYearOf, mendingOf } from './rectification.ts'
import { getAssessed, getAssessment, getSeated, getSession, sessionsOf } from '../read.ts'
import { appealsOf, resultStanding, type Standing, standingsOf, versionsOf } from './result.ts'
import { accept, draftOf, tellUnit } from './feedback.ts'

const lock = { lock: true }

async function present(ctx: Context, sitting: Sitting, { state, appealUntil }: Standing): Promise<z.output<typeof contract.Result>> {
  const versions = await versionsOf(ctx, sitting.session)
  return {
    state,
    versions: versions.map(({ feedback, toldAt, byName }) => ({ ...feedback, toldOn: dayOf(new Date(toldAt)), byName })),
    measured: sitting.session.measured ?? {},
    appealUntil,
    appeals: await appealsOf(ctx, sitting.session),
    mending: await mendingOf(ctx, sitting),
    lastYear: await lastYearOf(ctx, sitting),
  }
}

/** @param number the version number; defaults to the latest */
async function letterOf(ctx: Context, sitting: Sitting, number?: number) {
  const told = (await versionsOf(ctx, sitting.session)).find(({ feedback }) => feedback.number === (number ?? feedback.number))
  if (told === undefined)
    throw domainError(
      'WRONG_STATE',
      '这一版结果还没有反馈，反馈后才有意见书。',
      'This version has not been told; the letter is there once it is.',
    )
  return async () => ({ content: await writeLetter(sitting, told), name: letterName(sitting, told) })
}

export const resultRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listResults, async (ctx, { node, params }) => {
    const assessment = await getAssessment(ctx, node, params.assessmentId)
    const standings = await standingsOf(ctx, assessment, await sessionsOf(ctx, assessment))
    const items = standings.map(async (standing) => {
      const { session, state, band, appealUntil, seen } = standing
      const draft = await draftOf(ctx, { session, assessment }, standing)
      return { sessionId: session.id, unitName: session.unitName, state, band: draft?.band ?? band, appealUntil, seen }
    })
    return { items: await Promise.all(items), obstacle: await obstacleTo(ctx, assessment, standings) }
  }),
  handle(contract.getResult, async (ctx, { node, params }) => {
    const sitting = await getSession(ctx, node, params.sessionId)
    const standing = await resultStanding(ctx, sitting)
    const findings = (await findingsOf(ctx, sitting.session)).map(({ accountId: _accountId, ...shown }) => shown)
    return { ...(await present(ctx, sitting, standing)), draft: await draftOf(ctx, sitting, standing), seen: standing.seen, findings }
  }),
  handle(contract.listResultRows, async (ctx, { node, params, query }) => {
    const { assessment, session } = await getSession(ctx, node, params.sessionId)
    return listFactRows(ctx, assessment, session, query)
  }),
  handle(contract.putFinding, async (ctx, { node, params, body }) =>
    done(find(ctx, await getSession(ctx, node, params.sessionId, lock), params.findingId, body)),
  ),
  handle(contract.tellResult, async (ctx, { node, params, body: { seen, ...written } }) =>
    done(tellUnit(ctx, services, await getSession(ctx, node, params.sessionId, lock), seen, written)),
  ),
  handle(contract.tellResults, async (ctx, { node, params, body }) => {
    // Lock the sessions in ID order, so that two concurrent releases cannot deadlock.
    for (const { sessionId, seen } of body.units.toSorted((a, b) => (a.sessionId < b.sessionId ? -1 : 1))) {
      const sitting = await getSession(ctx, node, sessionId, lock)
      if (sitting.assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
      await tellUnit(ctx, services, sitting, seen)
    }
    return { done: true as const }
  }),
  handlePaper(contract.getResultPaper, async (ctx, { node, params, query }) =>
    letterOf(ctx, await getSession(ctx, node, params.sessionId), query.number),
  ),
  handle(contract.closeAssessment, async (ctx, { node, params }) =>
    done(close(ctx, services, await getAssessment(ctx, node, params.assessmentId, lock))),
  ),
  handlePaper(
    contract.getAssessmentArchive,
    async (ctx, { node, params }) => readArchive(ctx, services, await getAssessment(ctx, node, params.assessmentId)),
    { atOnce: 1, mostWaiting: 4 },
  ),
  handle(contract.getOwnResult, async (ctx, { node, params }) => {
    const sitting = await getAssessed(ctx, node, params.sessionId)
    return present(ctx, sitting, await resultStanding(ctx, sitting))
  }),
  handlePaper(contract.getOwnResultPaper, async (ctx, { node, params, query }) =>
    letterOf(ctx, await getAssessed(ctx, node, params.sessionId), query.number),
  ),
  handle(contract.acceptResult, async (ctx, { node, params, body }) =>
    done(accept(ctx, await getAssessed(ctx, node, params.sessionId, lock), body.number)),
  ),
  handle(contract.listLastYear, async (ctx, { node, params }) => {
    const seated = await getSeated(ctx, node, params.sessionId)
    return { items: seated.assessment.state === 'CLOSED' ? [] : await lastYearOf(ctx, seated) }
  }),
]
