/** The office's draft schedule (考核日程), solved automatically and adjusted by hand. Only the office sees it until it is announced. */
import { isDeepStrictEqual } from 'node:util'
import type { z } from 'zod'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { domainError, type Context, DomainError, put, sql, update, validationError } from '#platform'
import { clashes, formatDay, dayOf, type Placed, scheduleAround, solveSchedule, worksOn } from '#rules'
import { type Assessment, officeOf } from '../read.ts'
import { type Expert, mustBeOpen, of, poolOf } from './pool.ts'
import { holdUnits, type Unit, unitsOf } from './units.ts'

type Frame = z.output<typeof contract.Frame>

export interface Plan {
  frame: Frame
  former: z.output<typeof contract.Former>[]
  placed: Placed[]
}

export const findPlan = (ctx: Context, assessment: Assessment) =>
  ctx.find(sql<Plan>`select frame, former, placed from assessments.plan where ${of(assessment)}`)

/** All data needed to schedule an assessment. */
export interface Standing {
  assessment: Assessment
  units: Unit[]
  pool: Expert[]
  plan: Plan | undefined
}

export async function standingOf(ctx: Context, assessment: Assessment, read = unitsOf): Promise<Standing> {
  const [units, pool, plan] = await Promise.all([read(ctx, assessment), poolOf(ctx, assessment), findPlan(ctx, assessment)])
  return { assessment, units, pool, plan }
}

const hasBegun = ({ state }: Unit) => state !== 'WAITING'

const announced = ({ unitId, room, startsAt }: Unit): Placed[] =>
  room === null || startsAt === null ? [] : [{ unitId, room, start: new Date(startsAt).getTime() }]

/** Returns the room and start of each session. A session that has begun keeps its announced slot, even if the plan has changed. */
export const placedOf = ({ units, plan }: Pick<Standing, 'units' | 'plan'>): Placed[] =>
  units.flatMap((unit) => (hasBegun(unit) ? announced(unit) : (plan?.placed ?? []).filter(({ unitId }) => unitId === unit.unitId)))

/** Returns the planned slots that have not been announced yet. */
export const untold = (standing: Standing): Placed[] =>
  placedOf(standing).filter((placed) => !standing.units.flatMap(announced).some((each) => isDeepStrictEqual(each, placed)))

const aroundOf = ({ assessment, units, pool }: Standing, frame: Frame) =>
  scheduleAround(
    frame,
    assessment.county,
    units.map((unit) => ({ ...unit, name: unit.unitName })),
    pool,
  )

/** Lists the clashes that can still be fixed: at least one of their sessions has not begun. */
export const clashesOf = (standing: Standing, placed = placedOf(standing)) =>
  standing.plan === undefined
    ? []
    : clashes(aroundOf(standing, standing.plan.frame), placed).filter(({ unitIds }) =>
        standing.units.some((unit) => unitIds.includes(unit.unitId) && !hasBegun(unit)),
      )

const save = (ctx: Context, { county, id }: Assessment, plan: Plan) =>
  ctx.query(put('assessments.plan', ['county', 'assessmentId'], { county, assessmentId: id, ...plan }))

function mustFit(ctx: Context, { assessment, units, plan }: Standing, frame: Frame): void {
  for (const day of frame.days.filter((each) => plan?.frame.days.includes(each) !== true)) {
    const { zh, en } = formatDay(day, dayOf(ctx.now))
    if (day < dayOf(ctx.now))
      throw validationError('INVALID', 'body.frame.days', `${zh}已经过去，请换一天。`, `${en} is past: choose another day.`)
    if (!worksOn(day, assessment.county))
      throw validationError('INVALID', 'body.frame.days', `${zh}不是工作日，请换一天。`, `${en} is no working day: choose another.`)
  }
  if (plan !== undefined && units.some(hasBegun) && (plan.frame.reading !== frame.reading || plan.frame.talk !== frame.talk))
    throw validationError(
      'INVALID',
      'body.frame.talk',
      '已经有单位考核过了，每个单位的时长要一样。',
      'Sessions have been held, and every unit gets the same time.',
    )
}

/**
 * Solves and saves the schedule. If the constraints (`frame`) are unchanged, it first tries to move only clashing or missed sessions.
 * @throws DomainError WRONG_STATE, INVALID
 */
export async function solve(
  ctx: Context,
  assessment: Assessment,
  { frame, former }: BodyOf<typeof contract.putSchedule>,
): Promise<ReturnsOf<typeof contract.putSchedule>> {
  mustBeOpen(assessment)
  const standing = await standingOf(ctx, assessment, holdUnits)
  const { units, plan } = standing
  if (units.length === 0 || units.some(({ panel }) => panel === null))
    throw domainError('WRONG_STATE', '还有单位没有专家组，请先抽签。', 'Some units have no panel: draw first.')
  mustFit(ctx, standing, frame)
  const now = ctx.now.getTime()
  const begun = units.filter(hasBegun).flatMap(announced)
  const clashing = clashesOf(standing).flatMap(({ unitIds }) => unitIds)
  const isSound = ({ unitId, start }: Placed) => !clashing.includes(unitId) && start + (frame.reading + frame.talk) * 60_000 > now
  const sound = placedOf(standing).filter((each) => isSound(each) && !begun.some(({ unitId }) => unitId === each.unitId))
  const keeping = (kept: Placed[]) => solveSchedule({ ...aroundOf(standing, frame), kept, now })
  const mended = isDeepStrictEqual(plan?.frame, frame) ? keeping([...begun, ...sound]) : undefined
  const found = mended !== undefined && 'sessions' in mended ? mended : keeping(begun)
  if ('obstacle' in found) {
    const helps = found.helps.map(({ sentence, change, freed }) => ({
      sentence,
      frame: freed === undefined ? ({ ...frame, ...change } as Frame) : null,
    }))
    return { obstacle: { sentence: found.sentence, helps } }
  }
  await save(ctx, assessment, { frame, former, placed: found.sessions })
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
  return { obstacle: null }
}

/** @throws DomainError WRONG_STATE unless every unit has a slot */
export function mustHavePlan(standing: Standing): Plan {
  if (standing.plan === undefined || placedOf(standing).length < standing.units.length)
    throw domainError('WRONG_STATE', '还有单位没有排进日程，请先排日程。', 'Some units have no time yet: solve the schedule first.')
  return standing.plan
}

/**
 * Moves several sessions at once, so that two can swap slots. Clashes are allowed, because rearranging a schedule may need temporary
 * clashes.
 * @throws DomainError WRONG_STATE, INVALID
 */
export async function move(ctx: Context, assessment: Assessment, { moves }: BodyOf<typeof contract.moveSessions>) {
  mustBeOpen(assessment)
  const standing = await standingOf(ctx, assessment, holdUnits)
  const plan = mustHavePlan(standing)
  const placed = new Map(placedOf(standing).map((each) => [each.unitId, each]))
  for (const [n, { unitId, room, start }] of moves.entries()) {
    const unit = standing.units.find((each) => each.unitId === unitId)
    if (unit === undefined)
      throw validationError('INVALID', `body.moves.${n}.unitId`, '这个单位不在这次考核里。', 'This unit is not assessed here.')
    if (hasBegun(unit))
      throw domainError('WRONG_STATE', `${unit.unitName}的考核已经开始，不能再挪。`, `The session of ${unit.unitName} has begun and stays.`)
    if (Date.parse(start) < ctx.now.getTime())
      throw validationError('INVALID', `body.moves.${n}.start`, '这个时间已经过去了。', 'That time is past.')
    placed.set(unitId, { unitId, room, start: Date.parse(start) })
  }
  await save(ctx, assessment, { ...plan, placed: [...placed.values()] })
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
  return { clashes: clashesOf(standing, [...placed.values()]) }
}

/**
 * Records the times when a unit is unavailable.
 * @throws DomainError NOT_FOUND, WRONG_STATE
 */
export async function noteAway(ctx: Context, assessment: Assessment, unitId: string, away: Unit['away']): Promise<void> {
  const unit = (await holdUnits(ctx, assessment)).find((each) => each.unitId === unitId)
  if (unit === undefined) throw new DomainError('NOT_FOUND')
  mustBeOpen(assessment)
  await ctx.query(update('assessments.session', { county: unit.county, id: unit.id }, { away }))
  ctx.happened('assessments.schedule.planned', officeOf(assessment), assessment.id, { person: null })
}
