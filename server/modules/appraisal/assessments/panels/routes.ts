import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/panels'
import { fileName, handlePaper } from '#modules/portal/papers'
import { type Context, done, handle, type RouteHandler, type Node, type Services, versionOf } from '#platform'
import { type Assessment, getAssessment } from '../read.ts'
import { announceSessions } from './announce.ts'
import { callParticipant, loadDesk } from './desk.ts'
import { runPanelDraw, listDraws, serializeDraw } from './draw.ts'
import { calculateExpertHours } from './hours.ts'
import { answerAppointment, asExpert, listMyAssessments } from './myAssessments.ts'
import { renderSchedulePdf } from './schedulePdf.ts'
import {
  findOpenClashes,
  rescheduleSessions,
  requireCompletePlan,
  setUnitUnavailability,
  sessionSlots,
  planSchedule,
  loadScheduleState,
  scheduleSettingsOf,
} from './plan.ts'
import { inviteToPool, listRegisteredExperts } from './pool.ts'
import { recordExpertReply, declareConflict, fillSeats, listVacancies } from './recusal.ts'
import { appointmentOf } from './units.ts'

type AssessmentRequest = { node: Node; params: { assessmentId: string } }
const loadAssessment = (ctx: Context, { node, params }: AssessmentRequest) => getAssessment(ctx, node, params.assessmentId)
const lockAssessment = (ctx: Context, { node, params }: AssessmentRequest) => getAssessment(ctx, node, params.assessmentId, { lock: true })

async function loadPanelsView(ctx: Context, assessment: Assessment): Promise<ReturnsOf<typeof contract.getPanels>> {
  const [schedule, draws, vacancies] = await Promise.all([
    loadScheduleState(ctx, assessment),
    listDraws(ctx, assessment),
    listVacancies(ctx, assessment),
  ])
  const placed = new Map(sessionSlots(schedule).map(({ unitId, room, start }) => [unitId, { room, start: new Date(start).toISOString() }]))
  return {
    experts: schedule.pool.map(({ postId: _post, ...expert }) => ({
      ...expert,
      version: versionOf({ away: expert.away, fields: expert.fields }),
    })),
    units: schedule.units.map((unit) => {
      const { id: sessionId, unitId, unitName: name, state, panel, seats, away, isConfirmed: confirmed } = unit
      const [announced = null] = appointmentOf(unit).map(({ room, start }) => ({ room, start }))
      const planned = placed.get(unitId) ?? null
      return { unitId, sessionId, name, state, panel, seats, away, awayVersion: versionOf(away), planned, announced, confirmed }
    }),
    draws: draws.map(serializeDraw),
    seats: draws[0]?.asked.seats ?? [],
    replacements: vacancies.map(({ sessionId: _session, ...vacancy }) => vacancy),
    frame: schedule.plan?.frame ?? null,
    scheduleVersion: versionOf(scheduleSettingsOf(schedule)),
    county: assessment.county,
    clashes: findOpenClashes(schedule),
    hours: calculateExpertHours(schedule, ctx.now),
  }
}

/** Concurrency limit: an unsolvable draw or schedule can occupy a CPU core for a moment. */
const solverLimits = { atOnce: 2, mostWaiting: 20 }

export const panelRoutes = (services: Services): RouteHandler[] => [
  handle(contract.getPanels, async (ctx, call) => loadPanelsView(ctx, await loadAssessment(ctx, call))),
  handle(contract.listExpertEntries, async (ctx, call) => ({ items: await listRegisteredExperts(ctx, await loadAssessment(ctx, call)) })),
  handle(contract.inviteExperts, async (ctx, call) => done(inviteToPool(ctx, services, await lockAssessment(ctx, call), call.body))),
  handle(contract.putExpert, async (ctx, call) => ({
    sentences: await recordExpertReply(ctx, services, await lockAssessment(ctx, call), call.params.accountId, call.body, 'office'),
  })),
  handle(contract.putConflict, async (ctx, call) => ({
    sentences: await declareConflict(ctx, services, await lockAssessment(ctx, call), call.params.accountId, call.params.unitId, call.body),
  })),
  handle(contract.fillSeats, async (ctx, call) => ({ sentences: await fillSeats(ctx, await lockAssessment(ctx, call)) })),
  handle(
    contract.putDraw,
    async (ctx, call) => done(runPanelDraw(ctx, await lockAssessment(ctx, call), call.params.drawId, call.body)),
    solverLimits,
  ),
  handle(contract.putUnitAway, async (ctx, call) =>
    done(setUnitUnavailability(ctx, await lockAssessment(ctx, call), call.params.unitId, call.body)),
  ),
  handle(contract.putSchedule, async (ctx, call) => planSchedule(ctx, await lockAssessment(ctx, call), call.body), solverLimits),
  handle(contract.moveSessions, async (ctx, call) => rescheduleSessions(ctx, await lockAssessment(ctx, call), call.body)),
  handle(contract.announceSchedule, async (ctx, call) => ({ sessions: await announceSessions(ctx, await lockAssessment(ctx, call)) })),
  handlePaper(contract.getSchedulePaper, async (ctx, call) => {
    const assessment = await loadAssessment(ctx, call)
    const [schedule, draws] = await Promise.all([loadScheduleState(ctx, assessment), listDraws(ctx, assessment)])
    const plan = requireCompletePlan(schedule)
    const name = fileName([assessment.title, '日程'], 'pdf')
    return async () => ({ content: await renderSchedulePdf(schedule, plan, draws.map(serializeDraw), ctx.now), name })
  }),
  handle(contract.getDesk, async (ctx, call) => loadDesk(ctx, await loadAssessment(ctx, call))),
  handle(contract.callToSession, async (ctx, call) => done(callParticipant(ctx, services, await loadAssessment(ctx, call), call.body))),
  handle(contract.listMyAssessing, listMyAssessments),
  handle(contract.answerAsExpert, (ctx, { params, body }) =>
    done(
      asExpert(ctx, params.assessmentId, (postCtx, assessment) =>
        recordExpertReply(postCtx, services, assessment, ctx.account.id, body, 'expert'),
      ),
    ),
  ),
  handle(contract.declareMyConflict, (ctx, { params, body }) =>
    done(
      asExpert(ctx, params.assessmentId, (postCtx, assessment) =>
        declareConflict(postCtx, services, assessment, ctx.account.id, params.unitId, body),
      ),
    ),
  ),
  handle(contract.answerAppointment, (ctx, { params, body }) => done(answerAppointment(ctx, params.sessionId, body))),
]
