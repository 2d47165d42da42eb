/** The office's draft schedule (考核日程), solved automatically and adjusted by hand. Only the office sees it until it is announced. */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { domainError, type Context, DomainError, put, sql, update, validationError, assertUnchanged } from '#platform'
import { findScheduleClashes, formatDay, dayOf, type ScheduledSession, buildScheduleContext, solveSchedule, isWorkingDay } from '#rules'
import { type Assessment, officeOf } from '../read.ts'
import { type Expert, assertAssessmentOpen, matchesAssessment, listPoolExperts } from './pool.ts'
import { lockUnitSessions, type UnitSession, listUnitSessions } from './units.ts'

type ScheduleConstraints = z.output<typeof contract.Frame>

export interface SchedulePlan {
  frame: ScheduleConstraints
  former: z.output<typeof contract.Former>[]
  placed: ScheduledSession[]
}

export const findPlan = (ctx: Context, assessment: Assessment) =>
  ctx.find(sql<SchedulePlan>`select frame, former, placed from assessments.plan where ${matchesAssessment(assessment)}`)

/** All data needed to schedule an assessment. */
export interface ScheduleState {
  assessment: Assessment
  units: UnitSession[]
  pool: Expert[]
  plan: SchedulePlan | undefined
}

export async function loadScheduleState(ctx: Context, assessment: Assessment, read = listUnitSessions): Promise<ScheduleState> {
  const [units, pool, plan] = await Promise.all([read(ctx, assessment), listPoolExperts(ctx, assessment), findPlan(ctx, assessment)])
  return { assessment, units, pool, plan }
}

/** Returns the values that the schedule's version covers. */
export const scheduleSettingsOf = ({ plan }: ScheduleState) => plan && { frame: plan.frame, former: plan.former }

const hasBegun = ({ state }: UnitSession) => state !== 'WAITING'

const announcedSlot = ({ unitId, room, startsAt }: UnitSession): ScheduledSession[] =>
  room === null || startsAt === null ? [] : [{ unitId, room, start: new Date(startsAt).getTime() }]

/** Returns the room and start of each session. A session that has begun keeps its announced slot, even if the plan has changed. */
export const sessionSlots = ({ units, plan }: Pick<ScheduleState, 'units' | 'plan'>): ScheduledSession[] =>
  units.flatMap((unit) => (hasBegun(unit) ? announcedSlot(unit) : (plan?.placed ?? []).filter(({ unitId }) => unitId === unit.unitId)))

/** Returns the planned slots that have not been announced yet. */
export const unannouncedSlots = (schedule: ScheduleState): ScheduledSession[] =>
  sessionSlots(schedule).filter((placed) => !schedule.units.flatMap(announcedSlot).some((each) => isDeepStrictEqual(each, placed)))

const solverInput = ({ assessment, units, pool }: ScheduleState, frame: ScheduleConstraints) =>
  buildScheduleContext(
    frame,
    assessment.county,
    units.map((unit) => ({ ...unit, name: unit.unitName })),
    pool,
  )

/** Lists the clashes that can still be fixed: at least one of their sessions has not begun. */
export const findOpenClashes = (schedule: ScheduleState, placed = sessionSlots(schedule)) =>
  schedule.plan === undefined
    ? []
    : findScheduleClashes(solverInput(schedule, schedule.plan.frame), placed).filter(({ unitIds }) =>
        schedule.units.some((unit) => unitIds.includes(unit.unitId) && !hasBegun(unit)),
      )

const savePlan = (ctx: Context, { county, id }: Assessment, plan: SchedulePlan) =>
  ctx.query(put('assessments.plan', ['county', 'assessmentId'], { county, assessmentId: id, ...plan }))

function assertValidConstraints(ctx: Context, { assessment, units, plan }: ScheduleState, frame: ScheduleConstraints): void {
  for (const day of frame.days.filter((each) => plan?.frame.days.includes(each) !== true)) {
    const { zh, en } = formatDay(day, dayOf(ctx.now))
    if (day < dayOf(ctx.now))
      throw validationError('INVALID', 'body.frame.days', `${zh}已过，请重新选择日期。`, `${en} has passed. Select another date.`)
    if (!isWorkingDay(day, assessment.county))
      throw validationError(
        'INVALID',
        'body.frame.days',
        `${zh}不是工作日，请重新选择日期。`,
        `${en} is not a working day. Select another date.`,
      )
  }
  if (plan !== undefined && units.some(hasBegun) && (plan.frame.reading !== frame.reading || plan.frame.talk !== frame.talk))
    throw validationError(
      'INVALID',
      'body.frame.talk',
      '已有单位参加考核，时长不可修改。',
      'The duration cannot be changed after a session has been held.',
    )
}

/**
 * Solves and saves the schedule. If the constraints (`frame`) are unchanged, it first tries to move only clashing or missed sessions.
 * @throws DomainError WRONG_STATE, INVALID
 */
export async function planSchedule(
  ctx: Context,
  assessment: Assessment,
  { frame, former, version }: BodyOf<typeof contract.putSchedule>,
): Promise<ReturnsOf<typeof contract.putSchedule>> {
  assertAssessmentOpen(assessment)
  const schedule = await loadScheduleState(ctx, assessment, lockUnitSessions)
  const { units, plan } = schedule
  if (units.length === 0 || units.some(({ panel }) => panel === null))
    throw domainError('WRONG_STATE', '部分单位未分配专家组，请先抽签。', 'Some units have no panel. Draw panels first.')
  assertValidConstraints(ctx, schedule, frame)
  await assertUnchanged(ctx, {
    key: `schedule ${assessment.id}`,
    version,
    read: async () => scheduleSettingsOf(schedule),
    next: { frame, former },
  })
  const now = ctx.now.getTime()
  const begun = units.filter(hasBegun).flatMap(announcedSlot)
  const clashing = findOpenClashes(schedule).flatMap(({ unitIds }) => unitIds)
  const isUsable = ({ unitId, start }: ScheduledSession) =>
    !clashing.includes(unitId) && start + (frame.reading + frame.talk) * 60_000 > now
  const usable = sessionSlots(schedule).filter((each) => isUsable(each) && !begun.some(({ unitId }) => unitId === each.unitId))
  const solveKeeping = (kept: ScheduledSession[]) => solveSchedule({ ...solverInput(schedule, frame), kept, now })
  const repaired = isDeepStrictEqual(plan?.frame, frame) ? solveKeeping([...begun, ...usable]) : undefined
  const solution = repaired !== undefined && 'sessions' in repaired ? repaired : solveKeeping(begun)
  if ('obstacle' in solution) {
    const helps = solution.helps.map(({ sentence, change, freed }) => ({
      sentence,
      frame: freed === undefined ? ({ ...frame, ...change } as ScheduleConstraints) : null,
    }))
    return { obstacle: { sentence: solution.sentence, helps } }
  }
  await savePlan(ctx, assessment, { frame, former, placed: solution.sessions })
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
  return { obstacle: null }
}

/** @throws DomainError WRONG_STATE unless every unit has a slot */
export function requireCompletePlan(schedule: ScheduleState): SchedulePlan {
  if (schedule.plan === undefined || sessionSlots(schedule).length < schedule.units.length)
    throw domainError('WRONG_STATE', '部分单位未安排时间，请先编排日程。', 'Some units are not scheduled. Generate the schedule first.')
  return schedule.plan
}

/**
 * Moves several sessions at once, so that two can swap slots. Clashes are allowed, because rearranging a schedule may need temporary
 * clashes.
 * @throws DomainError WRONG_STATE, INVALID
 */
export async function rescheduleSessions(ctx: Context, assessment: Assessment, { moves }: BodyOf<typeof contract.moveSessions>) {
  assertAssessmentOpen(assessment)
  const schedule = await loadScheduleState(ctx, assessment, lockUnitSessions)
  const plan = requireCompletePlan(schedule)
  const placed = new Map(sessionSlots(schedule).map((each) => [each.unitId, each]))
  for (const [n, { unitId, room, start }] of moves.entries()) {
    const unit = schedule.units.find((each) => each.unitId === unitId)
    if (unit === undefined)
      throw validationError('INVALID', `body.moves.${n}.unitId`, '该单位不在本次考核范围内。', 'This unit is not part of the assessment.')
    if (hasBegun(unit))
      throw domainError(
        'WRONG_STATE',
        `${unit.unitName}的考核已开始，不可调整。`,
        `The session of ${unit.unitName} has started and cannot be moved.`,
      )
    if (Date.parse(start) < ctx.now.getTime())
      throw validationError('INVALID', `body.moves.${n}.start`, '所选时间已过。', 'The selected time has passed.')
    placed.set(unitId, { unitId, room, start: Date.parse(start) })
  }
  await savePlan(ctx, assessment, { ...plan, placed: [...placed.values()] })
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
  return { clashes: findOpenClashes(schedule, [...placed.values()]) }
}

/**
 * Records the times when a unit is unavailable.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function setUnitUnavailability(
  ctx: Context,
  assessment: Assessment,
  unitId: string,
  { away, version }: BodyOf<typeof contract.putUnitAway>,
): Promise<void> {
  const unit = (await lockUnitSessions(ctx, assessment)).find((each) => each.unitId === unitId)
  if (unit === undefined) throw new DomainError('NOT_FOUND')
  assertAssessmentOpen(assessment)
  await assertUnchanged(ctx, { key: `unit away ${unit.id}`, version, read: async () => unit.away, next: away })
  await ctx.query(update('assessments.session', { county: unit.county, id: unit.id }, { away }))
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
}
