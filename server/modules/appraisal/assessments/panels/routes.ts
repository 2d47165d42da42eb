import type { ReturnsOf } from '#contract/operation'
import * as contract from '#contract/appraisal/panels'
import { fileName, handlePaper } from '#modules/portal/papers'
import { type Context, done, handle, type RouteHandler, type Node, type Services } from '#platform'
import { type Assessment, getAssessment } from '../read.ts'
import { announce } from './announce.ts'
import { callTo, deskOf } from './desk.ts'
import { draw, drawsOf, presentDraw } from './draw.ts'
import { hoursOf } from './hours.ts'
import { answerAppointment, asExpert, listMine } from './mine.ts'
import { writeSchedule } from './paper.ts'
import { clashesOf, move, mustHavePlan, noteAway, placedOf, solve, standingOf } from './plan.ts'
import { invite, listEntries } from './pool.ts'
import { answer, declare, fillSeats, vacanciesOf } from './recusal.ts'
import { appointmentOf } from './units.ts'

type Called = { node: Node; params: { assessmentId: string } }
const read = (ctx: Context, { node, params }: Called) => getAssessment(ctx, node, params.assessmentId)
const held = (ctx: Context, { node, params }: Called) => getAssessment(ctx, node, params.assessmentId, { lock: true })

async function panelsOf(ctx: Context, assessment: Assessment): Promise<ReturnsOf<typeof contract.getPanels>> {
  const [standing, draws, vacancies] = await Promise.all([
    standingOf(ctx, assessment),
    drawsOf(ctx, assessment),
    vacanciesOf(ctx, assessment),
  ])
  const placed = new Map(placedOf(standing).map(({ unitId, room, start }) => [unitId, { room, start: new Date(start).toISOString() }]))
  return {
    experts: standing.pool.map(({ postId: _post, ...expert }) => expert),
    units: standing.units.map((unit) => {
      const { id: sessionId, unitId, unitName: name, state, panel, seats, away, isConfirmed: confirmed } = unit
      const [announced = null] = appointmentOf(unit).map(({ room, start }) => ({ room, start }))
      return { unitId, sessionId, name, state, panel, seats, away, planned: placed.get(unitId) ?? null, announced, confirmed }
    }),
    draws: draws.map(presentDraw),
    seats: draws[0]?.asked.seats ?? [],
    replacements: vacancies.map(({ sessionId: _session, ...vacancy }) => vacancy),
    frame: standing.plan?.frame ?? null,
    county: assessment.county,
    clashes: clashesOf(standing),
    hours: hoursOf(standing, ctx.now),
  }
}

/** Concurrency limit: an unsolvable draw or schedule can occupy a CPU core for a moment. */
const solving = { atOnce: 2, mostWaiting: 20 }

export const panelRoutes = (services: Services): RouteHandler[] => [
  handle(contract.getPanels, async (ctx, call) => panelsOf(ctx, await read(ctx, call))),
  handle(contract.listExpertEntries, async (ctx, call) => ({ items: await listEntries(ctx, await read(ctx, call)) })),
  handle(contract.inviteExperts, async (ctx, call) => done(invite(ctx, services, await held(ctx, call), call.body))),
  handle(contract.putExpert, async (ctx, call) => ({
    sentences: await answer(ctx, services, await held(ctx, call), call.params.accountId, call.body),
  })),
  handle(contract.putConflict, async (ctx, call) => ({
    sentences: await declare(ctx, services, await held(ctx, call), call.params.accountId, call.params.unitId, call.body),
  })),
  handle(contract.fillSeats, async (ctx, call) => ({ sentences: await fillSeats(ctx, await held(ctx, call)) })),
  handle(contract.putDraw, async (ctx, call) => done(draw(ctx, await held(ctx, call), call.params.drawId, call.body)), solving),
  handle(contract.putUnitAway, async (ctx, call) => done(noteAway(ctx, await held(ctx, call), call.params.unitId, call.body.away))),
  handle(contract.putSchedule, async (ctx, call) => solve(ctx, await held(ctx, call), call.body), solving),
  handle(contract.moveSessions, async (ctx, call) => move(ctx, await held(ctx, call), call.body)),
  handle(contract.announceSchedule, async (ctx, call) => ({ sessions: await announce(ctx, await held(ctx, call)) })),
  handlePaper(contract.getSchedulePaper, async (ctx, call) => {
    const assessment = await read(ctx, call)
    const [standing, draws] = await Promise.all([standingOf(ctx, assessment), drawsOf(ctx, assessment)])
    const plan = mustHavePlan(standing)
    const name = fileName([assessment.title, '日程'], 'pdf')
    return async () => ({ content: await writeSchedule(standing, plan, draws.map(presentDraw), ctx.now), name })
  }),
  handle(contract.getDesk, async (ctx, call) => deskOf(ctx, await read(ctx, call))),
  handle(contract.callToSession, async (ctx, call) => done(callTo(ctx, services, await read(ctx, call), call.body))),
  handle(contract.listMyAssessing, listMine),
  handle(contract.answerAsExpert, (ctx, { params, body }) =>
    done(asExpert(ctx, params.assessmentId, (part, assessment) => answer(part, services, assessment, ctx.account.id, body))),
  ),
  handle(contract.declareMyConflict, (ctx, { params, body }) =>
    done(
      asExpert(ctx, params.assessmentId, (part, assessment) => declare(part, services, assessment, ctx.account.id, params.unitId, body)),
    ),
  ),
  handle(contract.answerAppointment, (ctx, { params, body }) => done(answerAppointment(ctx, params.sessionId, body))),
]
