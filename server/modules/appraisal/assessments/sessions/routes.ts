import * as contract from '#contract/appraisal/sessions'
import { domainError, type Context, DomainError, done, handle, type RouteHandler, type Node, type Services, sql } from '#platform'
import { reviseMark, loadCalibration, continueWithoutExpert, listPanellists, settleSessionMarks, canSettleMarks } from './calibration.ts'
import { drawSample, listEvidenceAccesses, viewEvidencePicture, viewEvidenceRecord, viewEvidenceRows } from './evidence.ts'
import {
  lockExpertSession,
  getOpenExpertSession,
  elapsedSessionSeconds,
  isSessionLeader,
  type ExpertSession,
  type SessionWithAssessment,
  applySessionStep,
  setAgendaItem,
} from './lifecycle.ts'
import { submitMarks, saveDraftMarks, listNotes, listOwnScoreRevisions, readDraftMarks, addSessionNote } from './marks.ts'
import { calculateUnitScore } from '../measure.ts'
import { listPoolExperts } from '../panels/pool.ts'
import { callerHasInterest } from './conflictsOfInterest.ts'
import { getUnitSession, getAssessment, getSession, listAssessmentSessions } from '../read.ts'
import { listExpertSessions } from './tasks.ts'

function serializeSummary(ctx: Context, { session, assessment }: SessionWithAssessment) {
  const { id, unitName, state, room, startsAt, minutes } = session
  return { id, title: assessment.title, unitName, state, room, startsAt, minutes, heldSeconds: elapsedSessionSeconds(session, ctx.now) }
}

const serializeLiveSession = (ctx: Context, sitting: SessionWithAssessment) => ({
  ...serializeSummary(ctx, sitting),
  readingMinutes: sitting.session.readingMinutes,
  item: sitting.session.item,
  sample: sitting.session.sample,
  indicators: sitting.assessment.scheme.indicators,
})

async function loadProgress(ctx: Context, sitting: SessionWithAssessment) {
  const { county, id } = sitting.session
  const steps = await ctx.query(
    sql<{
      kind: (typeof contract.sessionSteps)[number]
      at: string
      byName: string
      aboutName: string | null
      reason: string | null
    }>`select kind, at, by_name, about_name, reason from assessments.step where county = ${county} and session_id = ${id} order by turn`,
  )
  const seats = await listPanellists(ctx, sitting)
  const panel = seats.map(({ accountId, name, chairs, standing, owes, missed }) => ({ accountId, name, chairs, standing, owes, missed }))
  return { seats, shown: { panel, steps, calibration: await loadCalibration(ctx, sitting) } }
}

async function loadExpertView(ctx: Context, seated: ExpertSession) {
  const { session, seat } = seated
  const { seats, shown } = await loadProgress(ctx, seated)
  const submitted = (await listOwnScoreRevisions(ctx, seated)).at(-1)
  // An expert who submitted no marks sees none, even if the panel continued without them.
  const calibration = submitted === undefined ? null : shown.calibration
  const { marks, reasons } = submitted ?? (await readDraftMarks(ctx, seated))
  return {
    ...serializeLiveSession(ctx, seated),
    ...shown,
    calibration,
    version: session.version,
    leads: isSessionLeader(seated),
    settles: canSettleMarks(seat, seats),
    own: { marks, reasons },
    notes: await listNotes(ctx, seated, calibration !== null),
  }
}

/** Builds the office's view. Marks are hidden from a caller with a conflict of interest. */
async function loadOfficeView(ctx: Context, sitting: SessionWithAssessment) {
  const { shown } = await loadProgress(ctx, sitting)
  const calibration = shown.calibration === null || (await callerHasInterest(ctx, sitting.session)) ? null : shown.calibration
  return { ...serializeSummary(ctx, sitting), ...shown, calibration }
}

/**
 * Locks a session for an expert who is about to score. Checks for conflicts again, because the records may have changed since the draw.
 * @throws DomainError SAME_PERSON
 */
async function lockForScoring(ctx: Context, office: Node, id: string): Promise<ExpertSession> {
  const seated = await lockExpertSession(ctx, office, id)
  const { unitId, unitName } = seated.session
  const expert = (await listPoolExperts(ctx, seated.assessment)).find(({ accountId }) => accountId === seated.seat.accountId)
  if (expert?.conflicts.some((each) => each.unitId === unitId) !== true) return seated
  throw domainError(
    'SAME_PERSON',
    `您在${unitName}有任职或组织关系记录，不能参与评分。请联系考核办公室登记回避。`,
    `You have held a role or membership at ${unitName} and cannot score it. Ask the assessment office to record your recusal.`,
  )
}

export const sessionRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listMySessions, async (ctx, { node }) => ({
    items: (await listExpertSessions(ctx, node)).map(({ seat, gave, ...sitting }) => ({
      ...serializeSummary(ctx, sitting),
      chairs: seat.chairs,
      standing: gave ? ('GIVEN' as const) : seat.missed ? ('MISSED' as const) : ('AWAITED' as const),
    })),
  })),
  handle(contract.getSeatedSession, async (ctx, { node, params }) => {
    const load = () => getOpenExpertSession(ctx, node, params.sessionId)
    const view = await loadExpertView(ctx, await load())
    if (view.state !== 'CALIBRATING') return view
    // A mark that changed meanwhile would come with the earlier version, and the chair could not settle what the page shows.
    const latest = await load()
    return latest.session.version === view.version ? view : loadExpertView(ctx, latest)
  }),
  handle(contract.putSessionStep, async (ctx, { node, params, body }) =>
    done(applySessionStep(ctx, services, await lockExpertSession(ctx, node, params.sessionId), params.stepId, body)),
  ),
  handle(contract.putSessionItem, async (ctx, { node, params, body }) =>
    done(setAgendaItem(ctx, services, await lockExpertSession(ctx, node, params.sessionId), body)),
  ),
  handle(contract.drawSessionSample, async (ctx, { node, params }) =>
    done(drawSample(ctx, await lockExpertSession(ctx, node, params.sessionId))),
  ),
  handle(contract.getEvidence, async (ctx, { node, params }) => {
    const { assessment, session } = await getOpenExpertSession(ctx, node, params.sessionId)
    return calculateUnitScore(ctx, assessment, session)
  }),
  handle(contract.listEvidenceRows, async (ctx, { node, params, query }) =>
    viewEvidenceRows(ctx, await getOpenExpertSession(ctx, node, params.sessionId), query),
  ),
  handle(contract.getEvidenceRecord, async (ctx, { node, params, query }) =>
    viewEvidenceRecord(ctx, await getOpenExpertSession(ctx, node, params.sessionId), query),
  ),
  handle(contract.getEvidencePicture, async (ctx, { node, params, query, answer }) => {
    await viewEvidencePicture(ctx, await getOpenExpertSession(ctx, node, params.sessionId), query, query.fileId)
    answer.kept(await services.files.openHeld(ctx, query.fileId))
    return undefined
  }),
  handle(contract.putPad, async (ctx, { node, params, body }) =>
    saveDraftMarks(ctx, await lockExpertSession(ctx, node, params.sessionId), body),
  ),
  handle(contract.giveMarks, async (ctx, { node, params, body }) =>
    done(submitMarks(ctx, await lockForScoring(ctx, node, params.sessionId), body)),
  ),
  handle(contract.putSessionNote, async (ctx, { node, params, body }) =>
    done(addSessionNote(ctx, await getOpenExpertSession(ctx, node, params.sessionId), params.noteId, body)),
  ),
  handle(contract.calibrateMark, async (ctx, { node, params, body }) =>
    done(reviseMark(ctx, await lockForScoring(ctx, node, params.sessionId), params.changeId, body)),
  ),
  handle(contract.settleSession, async (ctx, { node, params, body }) =>
    done(settleSessionMarks(ctx, await lockForScoring(ctx, node, params.sessionId), body.version)),
  ),
  handle(contract.listProgress, async (ctx, { node, params }) => {
    const assessment = await getAssessment(ctx, node, params.assessmentId)
    return {
      items: await Promise.all(
        (await listAssessmentSessions(ctx, assessment)).map((session) => loadOfficeView(ctx, { session, assessment })),
      ),
    }
  }),
  handle(contract.goOnWithout, async (ctx, { node, params, body }) => {
    const sitting = await getSession(ctx, node, params.sessionId, { lock: true })
    if (sitting.assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
    return done(continueWithoutExpert(ctx, sitting, body))
  }),
  handle(contract.getOwnSession, async (ctx, { node, params }) => {
    const sitting = await getUnitSession(ctx, node, params.sessionId)
    return { ...serializeLiveSession(ctx, sitting), openings: await listEvidenceAccesses(ctx, sitting) }
  }),
]
