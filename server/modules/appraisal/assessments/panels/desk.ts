/** The experts' desk (专家席): a live view of the day's sessions. Lateness is computed for each request and never stored. */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { domainError, type Context, type Services, validationError } from '#platform'
import { ring, type RoomNow, roomsNow } from '#modules/core/rooms'
import { dayOf } from '#rules'
import { isLive, openVideo } from '../sessions/lifecycle.ts'
import { type Assessment, officeOf } from '../read.ts'
import { hoursOf } from './hours.ts'
import { findPlan } from './plan.ts'
import { mustBeOpen } from './pool.ts'
import { type Appointed, appointmentOf, inTime, isAhead, peopleOfUnit, sitting, type Unit, unitsOf } from './units.ts'

type Desk = ReturnsOf<typeof contract.getDesk>

const dayAt = ({ start }: Appointed) => dayOf(new Date(start))

/** Participants cannot be called before the day of their session. */
const canCall = (ctx: Context, unit: Unit) => isAhead(unit) && appointmentOf(unit).some((each) => dayAt(each) <= dayOf(ctx.now))

/**
 * Lists the participants with their presence and minutes late. The chair is due when the reading starts. Everyone is due in the video room
 * when the talk starts.
 */
function awaited(ctx: Context, unit: Unit, { start, talkStart }: Appointed, room: RoomNow | undefined, ofUnit: readonly string[]) {
  const one = (id: string, name: string, part: 'CHAIR' | 'EXPERT' | 'UNIT', accounts: readonly string[]) => {
    const here = room?.people.some((person) => person.part !== 'WATCHER' && accounts.includes(person.accountId ?? '')) === true
    const late = Math.floor((ctx.now.getTime() - Date.parse(part === 'CHAIR' && unit.state === 'WAITING' ? start : talkStart)) / 60_000)
    const rung = room?.rung.find(({ whom }) => whom === name)?.state ?? null
    return { id, name, part, here, late: here || late < 1 || !isAhead(unit) ? null : late, ring: here ? null : rung }
  }
  const experts = sitting(unit).map(({ accountId, name, chairs }) => one(accountId, name, chairs ? 'CHAIR' : 'EXPERT', [accountId]))
  return [one(unit.unitId, unit.unitName, 'UNIT', ofUnit), ...experts]
}

export async function deskOf(ctx: Context, assessment: Assessment): Promise<Desk> {
  const [units, plan] = await Promise.all([unitsOf(ctx, assessment), findPlan(ctx, assessment)])
  const all = inTime(units)
  const day = all.map(dayAt).find((each) => each >= dayOf(ctx.now)) ?? all.map(dayAt).at(-1) ?? null
  const shown = all.filter((each) => dayAt(each) === day || isLive(each))
  const rooms = await roomsNow(
    ctx,
    units.filter(isAhead).map(({ id }) => id),
  )
  const sessions: Desk['sessions'] = []
  for (const appointment of shown)
    for (const unit of units.filter(({ id }) => id === appointment.sessionId)) {
      const { experts: _experts, ...session } = appointment
      const room = rooms.get(unit.id)
      const people = awaited(ctx, unit, appointment, room, room === undefined ? [] : await peopleOfUnit(ctx, unit.unitId))
      sessions.push({ ...session, people, canCall: canCall(ctx, unit), hasVideo: isLive(unit) && room?.ended === false })
    }
  return { day, sessions, hours: hoursOf({ units, plan }, ctx.now) }
}

/**
 * Calls one expert, or all representatives of the unit until one of them joins.
 * @throws DomainError INVALID, WRONG_STATE
 */
export async function callTo(
  ctx: Context,
  services: Services,
  assessment: Assessment,
  { sessionId, whom }: BodyOf<typeof contract.callToSession>,
) {
  mustBeOpen(assessment)
  const unit = (await unitsOf(ctx, assessment)).find(({ id }) => id === sessionId)
  const expert = unit === undefined ? undefined : sitting(unit).find(({ accountId }) => accountId === whom)
  if (unit === undefined || (expert === undefined && whom !== unit.unitId))
    throw validationError('INVALID', 'body.whom', '只能呼叫这一场的专家或单位。', 'Only the experts and the unit of this session are rung.')
  if (!canCall(ctx, unit))
    throw domainError('WRONG_STATE', '考核当天、连线结束之前才能呼叫。', 'People are rung on the day of their session, until it has ended.')
  const people = expert === undefined ? await peopleOfUnit(ctx, unit.unitId) : [whom]
  if (people.length === 0)
    throw domainError(
      'WRONG_STATE',
      `${unit.unitName}没有能登录的书记或记录人，请打电话联系。`,
      `Nobody at ${unit.unitName} can sign in for it: telephone them.`,
    )
  await openVideo(ctx, { session: unit, assessment })
  await ring(ctx, services, sessionId, people, expert?.name ?? unit.unitName)
  ctx.happened('assessments.session.called', officeOf(assessment), sessionId, { person: null })
}
