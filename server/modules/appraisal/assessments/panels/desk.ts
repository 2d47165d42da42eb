/** The experts' desk (专家席): a live view of the day's sessions. Lateness is computed for each request and never stored. */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/appraisal/panels'
import { domainError, type Context, type Services, validationError } from '#platform'
import { ringAccounts, type RoomStatus, getRoomStatuses } from '#modules/core/rooms'
import { dayOf } from '#rules'
import { isLive, openSessionRoom } from '../sessions/lifecycle.ts'
import { type Assessment, officeOf } from '../read.ts'
import { calculateExpertHours } from './hours.ts'
import { findPlan } from './plan.ts'
import { assertAssessmentOpen } from './pool.ts'
import {
  type SessionAppointment,
  appointmentOf,
  sortedAppointments,
  isUnfinished,
  listUnitAccounts,
  activeSeats,
  type UnitSession,
  listUnitSessions,
} from './units.ts'

type Desk = ReturnsOf<typeof contract.getDesk>

const appointmentDay = ({ start }: SessionAppointment) => dayOf(new Date(start))

/** Participants cannot be called before the day of their session. */
const canCall = (ctx: Context, unit: UnitSession) =>
  isUnfinished(unit) && appointmentOf(unit).some((each) => appointmentDay(each) <= dayOf(ctx.now))

/**
 * Lists the participants with their presence and minutes late. The chair is due when the reading starts. Everyone is due in the video room
 * when the talk starts.
 */
function expectedParticipants(
  ctx: Context,
  unit: UnitSession,
  { start, talkStart }: SessionAppointment,
  room: RoomStatus | undefined,
  unitAccountIds: readonly string[],
) {
  const participant = (id: string, name: string, part: 'CHAIR' | 'EXPERT' | 'UNIT', accounts: readonly string[]) => {
    const here = room?.people.some((person) => person.part !== 'WATCHER' && accounts.includes(person.accountId ?? '')) === true
    const late = Math.floor((ctx.now.getTime() - Date.parse(part === 'CHAIR' && unit.state === 'WAITING' ? start : talkStart)) / 60_000)
    const callState = room?.rung.find(({ whom }) => whom === name)?.state ?? null
    return { id, name, part, here, late: here || late < 1 || !isUnfinished(unit) ? null : late, ring: here ? null : callState }
  }
  const experts = activeSeats(unit).map(({ accountId, name, chairs }) =>
    participant(accountId, name, chairs ? 'CHAIR' : 'EXPERT', [accountId]),
  )
  return [participant(unit.unitId, unit.unitName, 'UNIT', unitAccountIds), ...experts]
}

export async function loadDesk(ctx: Context, assessment: Assessment): Promise<Desk> {
  const [units, plan] = await Promise.all([listUnitSessions(ctx, assessment), findPlan(ctx, assessment)])
  const all = sortedAppointments(units)
  const day = all.map(appointmentDay).find((each) => each >= dayOf(ctx.now)) ?? all.map(appointmentDay).at(-1) ?? null
  const visible = all.filter((each) => appointmentDay(each) === day || isLive(each))
  const rooms = await getRoomStatuses(
    ctx,
    units.filter(isUnfinished).map(({ id }) => id),
  )
  const sessions: Desk['sessions'] = []
  for (const appointment of visible)
    for (const unit of units.filter(({ id }) => id === appointment.sessionId)) {
      const { experts: _experts, ...session } = appointment
      const room = rooms.get(unit.id)
      const people = expectedParticipants(ctx, unit, appointment, room, room === undefined ? [] : await listUnitAccounts(ctx, unit.unitId))
      sessions.push({ ...session, people, canCall: canCall(ctx, unit), hasVideo: isLive(unit) && room?.ended === false })
    }
  return { day, sessions, hours: calculateExpertHours({ units, plan }, ctx.now) }
}

/**
 * Calls one expert, or all representatives of the unit until one of them joins.
 * @throws DomainError INVALID, WRONG_STATE
 */
export async function callParticipant(
  ctx: Context,
  services: Services,
  assessment: Assessment,
  { sessionId, whom }: BodyOf<typeof contract.callToSession>,
) {
  assertAssessmentOpen(assessment)
  const unit = (await listUnitSessions(ctx, assessment)).find(({ id }) => id === sessionId)
  const expert = unit === undefined ? undefined : activeSeats(unit).find(({ accountId }) => accountId === whom)
  if (unit === undefined || (expert === undefined && whom !== unit.unitId))
    throw validationError('INVALID', 'body.whom', '仅可呼叫本场专家或被考核单位。', 'You can only call this session’s experts or unit.')
  if (!canCall(ctx, unit))
    throw domainError('WRONG_STATE', '仅可在考核当日、连线结束前呼叫。', 'Calls are available on the day of the session until it ends.')
  const people = expert === undefined ? await listUnitAccounts(ctx, unit.unitId) : [whom]
  if (people.length === 0)
    throw domainError(
      'WRONG_STATE',
      `${unit.unitName}暂无可登录的书记或记录人，请电话联系。`,
      `${unit.unitName} has no secretary or recorder who can sign in. Contact them by phone.`,
    )
  await openSessionRoom(ctx, { session: unit, assessment })
  await ringAccounts(ctx, services, sessionId, people, expert?.name ?? unit.unitName)
  ctx.happened('assessments.session.called', officeOf(assessment), sessionId, { person: null })
}
