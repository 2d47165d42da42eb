import * as contract from '#contract/appraisal/sessions'
import { domainError, type Context, DomainError, done, handle, type RouteHandler, type Node, type Services, sql } from '#platform'
import { calibrate, calibrationOf, goOn, panelOf, settle, settles } from './calibration.ts'
import { drawSample, listOpenings, openPicture, openRecord, openRows } from './evidence.ts'
import { getActing, getOpenSeat, heldSecondsOf, leads, type Seated, type Sitting, takeStep, turnTo } from './lifecycle.ts'
import { give, keepPad, listNotes, listOwnTurns, readPad, takeNote } from './marks.ts'
import { standingOf } from '../measure.ts'
import { poolOf } from '../panels/pool.ts'
import { isParty } from './conflictsOfInterest.ts'
import { getAssessed, getAssessment, getSession, sessionsOf } from '../read.ts'
import { listSeated } from './tasks.ts'

function held(ctx: Context, { session, assessment }: Sitting) {
  const { id, unitName, state, room, startsAt, minutes } = session
  return { id, title: assessment.title, unitName, state, room, startsAt, minutes, heldSeconds: heldSecondsOf(session, ctx.now) }
}

const live = (ctx: Context, sitting: Sitting) => ({
  ...held(ctx, sitting),
  readingMinutes: sitting.session.readingMinutes,
  item: sitting.session.item,
  sample: sitting.session.sample,
  indicators: sitting.assessment.scheme.indicators,
})

async function progress(ctx: Context, sitting: Sitting) {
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
  const seats = await panelOf(ctx, sitting)
  const panel = seats.map(({ accountId, name, chairs, standing, owes, missed }) => ({ accountId, name, chairs, standing, owes, missed }))
  return { seats, shown: { panel, steps, calibration: await calibrationOf(ctx, sitting) } }
}

async function forExpert(ctx: Context, seated: Seated) {
  const { session, seat } = seated
  const { seats, shown } = await progress(ctx, seated)
  const given = (await listOwnTurns(ctx, seated)).at(-1)
  // An expert who submitted no marks sees none, even if the panel continued without them.
  const calibration = given === undefined ? null : shown.calibration
  const { marks, reasons } = given ?? (await readPad(ctx, seated))
  return {
    ...live(ctx, seated),
    ...shown,
    calibration,
    version: session.version,
    leads: leads(seated),
    settles: settles(seat, seats),
    own: { marks, reasons },
    notes: await listNotes(ctx, seated, calibration !== null),
  }
}

/** Builds the office's view. Marks are hidden from a caller with a conflict of interest. */
async function forOffice(ctx: Context, sitting: Sitting) {
  const { shown } = await progress(ctx, sitting)
  const calibration = shown.calibration === null || (await isParty(ctx, sitting.session)) ? null : shown.calibration
  return { ...held(ctx, sitting), ...shown, calibration }
}

/**
 * Locks a session for an expert who is about to score. Checks for conflicts again, because the records may have changed since the draw.
 * @throws DomainError SAME_PERSON
 */
async function getJudging(ctx: Context, office: Node, id: string): Promise<Seated> {
  const seated = await getActing(ctx, office, id)
  const { unitId, unitName } = seated.session
  const expert = (await poolOf(ctx, seated.assessment)).find(({ accountId }) => accountId === seated.seat.accountId)
  if (expert?.conflicts.some((each) => each.unitId === unitId) !== true) return seated
  throw domainError(
    'SAME_PERSON',
    `记录显示您在${unitName}有过任职或组织关系，不能给它评分。请联系考核办公室登记回避。`,
    `The records show a post or a membership of yours at ${unitName}, so you do not mark it. Ask the office to note that you stand aside.`,
  )
}

export const sessionRoutes = (services: Services): RouteHandler[] => [
  handle(contract.listMySessions, async (ctx, { node }) => ({
    items: (await listSeated(ctx, node)).map(({ seat, gave, ...sitting }) => ({
      ...held(ctx, sitting),
      chairs: seat.chairs,
      standing: gave ? ('GIVEN' as const) : seat.missed ? ('MISSED' as const) : ('AWAITED' as const),
    })),
  })),
  handle(contract.getSeatedSession, async (ctx, { node, params }) => forExpert(ctx, await getOpenSeat(ctx, node, params.sessionId))),
  handle(contract.putSessionStep, async (ctx, { node, params, body }) =>
    done(takeStep(ctx, services, await getActing(ctx, node, params.sessionId), params.stepId, body)),
  ),
  handle(contract.putSessionItem, async (ctx, { node, params, body }) =>
    done(turnTo(ctx, services, await getActing(ctx, node, params.sessionId), body)),
  ),
  handle(contract.drawSessionSample, async (ctx, { node, params }) => done(drawSample(ctx, await getActing(ctx, node, params.sessionId)))),
  handle(contract.getEvidence, async (ctx, { node, params }) => {
    const { assessment, session } = await getOpenSeat(ctx, node, params.sessionId)
    return standingOf(ctx, assessment, session)
  }),
  handle(contract.listEvidenceRows, async (ctx, { node, params, query }) =>
    openRows(ctx, await getOpenSeat(ctx, node, params.sessionId), query),
  ),
  handle(contract.getEvidenceRecord, async (ctx, { node, params, query }) =>
    openRecord(ctx, await getOpenSeat(ctx, node, params.sessionId), query),
  ),
  handle(contract.getEvidencePicture, async (ctx, { node, params, query, answer }) => {
    await openPicture(ctx, await getOpenSeat(ctx, node, params.sessionId), query, query.fileId)
    answer.kept(await services.files.openHeld(ctx, query.fileId))
    return undefined
  }),
  handle(contract.putPad, async (ctx, { node, params, body }) => keepPad(ctx, await getActing(ctx, node, params.sessionId), body)),
  handle(contract.giveMarks, async (ctx, { node, params, body }) => done(give(ctx, await getJudging(ctx, node, params.sessionId), body))),
  handle(contract.putSessionNote, async (ctx, { node, params, body }) =>
    done(takeNote(ctx, await getOpenSeat(ctx, node, params.sessionId), params.noteId, body)),
  ),
  handle(contract.calibrateMark, async (ctx, { node, params, body }) =>
    done(calibrate(ctx, await getJudging(ctx, node, params.sessionId), params.changeId, body)),
  ),
  handle(contract.settleSession, async (ctx, { node, params, body }) =>
    done(settle(ctx, await getJudging(ctx, node, params.sessionId), body.version)),
  ),
  handle(contract.listProgress, async (ctx, { node, params }) => {
    const assessment = await getAssessment(ctx, node, params.assessmentId)
    return { items: await Promise.all((await sessionsOf(ctx, assessment)).map((session) => forOffice(ctx, { session, assessment }))) }
  }),
  handle(contract.goOnWithout, async (ctx, { node, params, body }) => {
    const sitting = await getSession(ctx, node, params.sessionId, { lock: true })
    if (sitting.assessment.id !== params.assessmentId) throw new DomainError('NOT_FOUND')
    return done(goOn(ctx, sitting, body))
  }),
  handle(contract.getOwnSession, async (ctx, { node, params }) => {
    const sitting = await getAssessed(ctx, node, params.sessionId)
    return { ...live(ctx, sitting), openings: await listOpenings(ctx, sitting) }
  }),
]
