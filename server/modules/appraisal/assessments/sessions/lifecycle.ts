/**
 * The lifecycle of a session.
 *
 * - WAITING: until an expert begins it, which freezes the measurements and opens the video room.
 * - HOLDING, INTERRUPTED: these alternate. Only HOLDING counts towards the session's length.
 * - SCORING: ended, but some experts have not submitted their marks.
 * - CALIBRATING: the marks are revealed to the panel.
 * - SETTLED: the chair has confirmed the marks.
 *
 * A change to the panel moves the session back to SCORING or CALIBRATING as needed.
 */
import { randomUUID } from 'node:crypto'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf } from '#contract/operation'
import type { putSessionItem, putSessionStep, sessionSteps } from '#contract/appraisal/sessions'
import { domainError, type Context, insert, type Node, checkIdempotency, type Services, sql, update, validationError } from '#platform'
import { closeRoom, findRoom, openRoom, listRoomParticipants, ringAccounts, postRoomAnnouncement } from '#modules/core/rooms'
import { formatDayWithYear, dayOf, minPanelScores } from '#rules'
import { measureUnit } from '../measure.ts'
import { listUnitAccounts } from '../panels/units.ts'
import {
  type Assessment,
  assessmentOf,
  getAssessment,
  getExpertSession,
  isVoid,
  officeOf,
  listValidScores,
  type Seat,
  listSessionSeats,
  type Session,
  assessmentRuleContext,
} from '../read.ts'

export interface SessionWithAssessment {
  session: Session
  assessment: Assessment
}
export type ExpertSession = SessionWithAssessment & { seat: Seat }

/**
 * Loads a session for one of its experts, unless the assessment is closed.
 * @throws DomainError NOT_FOUND, ASSESSMENT_CLOSED
 */
export async function getOpenExpertSession(
  ctx: Context,
  office: Node,
  id: string,
  options: { lock?: boolean } = {},
): Promise<ExpertSession> {
  const seated = await getExpertSession(ctx, office, id, options)
  if (seated.assessment.state === 'CLOSED')
    throw domainError('ASSESSMENT_CLOSED', '考核已结束，材料不再对专家开放。', 'The assessment is closed. Experts no longer have access.')
  return seated
}

/**
 * Like `getOpenExpertSession`, but locks the session and rejects an expert whom the office has stopped waiting for.
 * @throws DomainError NOT_FOUND, ASSESSMENT_CLOSED, WENT_ON_WITHOUT
 */
export async function lockExpertSession(ctx: Context, office: Node, id: string): Promise<ExpertSession> {
  const seated = await getOpenExpertSession(ctx, office, id, { lock: true })
  if (seated.seat.missed)
    throw domainError(
      'WENT_ON_WITHOUT',
      '您在本场已被登记为缺评，本次提交不计入。如有疑问，请联系考核办公室。',
      'You were marked as not responding, so this submission does not count. Contact the assessment office with any questions.',
    )
  return seated
}

export const isLive = ({ state }: Pick<Session, 'state'>): boolean => state === 'HOLDING' || state === 'INTERRUPTED'
export const areMarksRevealed = ({ state }: Pick<Session, 'state'>): boolean => state === 'CALIBRATING' || state === 'SETTLED'
export const isSessionLeader = ({ session, seat }: ExpertSession): boolean =>
  !seat.missed && (seat.chairs || session.leaderId === seat.accountId)

/** Returns the seconds that the session has run, excluding interruptions. */
export const elapsedSessionSeconds = ({ heldSeconds, runningSince }: Session, now: Date): number =>
  heldSeconds + (runningSince === null ? 0 : Math.max(0, Math.round((now.getTime() - Date.parse(runningSince)) / 1000)))

export const updateSession = (ctx: Context, { county, id }: Session, to: Partial<Session>) =>
  ctx.query(update('assessments.session', { county, id }, to))

/** Records an event and an audit row at the assessing organisation, so that they do not appear on the unit's screens. */
export const recordSessionEvent = (ctx: Context, type: string, { session, assessment }: SessionWithAssessment): void =>
  ctx.happened(type, officeOf(assessment), session.id, {
    data: { assessmentId: assessment.id, unitId: session.unitId },
  })

interface Step {
  kind: (typeof sessionSteps)[number]
  id?: string
  aboutName?: string
  reason?: string | undefined
}

/** Appends a step to the session's history. The caller must have locked the session. */
export async function recordStep(
  ctx: Context,
  { session, assessment }: SessionWithAssessment,
  { id = randomUUID(), ...step }: Step,
): Promise<void> {
  const { county, id: sessionId } = session
  const { turn } = await ctx.get(
    sql<{ turn: number }>`select count(*)::int + 1 as turn from assessments.step where county = ${county} and session_id = ${sessionId}`,
  )
  const byName = ctx.caller.account?.name ?? ''
  await ctx.query(insert('assessments.step', { county, sessionId, id, path: assessment.path, turn, at: ctx.now, byName, ...step }))
}

export const sessionNotBegunError = () => domainError('WRONG_STATE', '考核会尚未开始。', 'The session has not started.')

function assertLive({ session }: SessionWithAssessment): void {
  if (session.state === 'WAITING') throw sessionNotBegunError()
  if (!isLive(session)) throw domainError('WRONG_STATE', '考核会已结束。', 'This session has ended.')
}

export function assertSessionLeader(seated: ExpertSession): void {
  assertLive(seated)
  if (!isSessionLeader(seated))
    throw domainError(
      'NOT_LEADING',
      '仅组长可操作。组长缺席时，请先点击“代为主持”。',
      'Only the chair can do this. If the chair is absent, select “Act as chair” first.',
    )
}

/** The chair may begin at any time from the scheduled day. Other experts may begin only from the start time. */
function assertCanBegin({ session: { startsAt }, assessment, seat }: ExpertSession, now: Date): void {
  if (assessment.state !== 'PUBLISHED' && assessment.state !== 'BEGUN')
    throw domainError('WRONG_STATE', '考核方案发布后方可开始。', 'The scheme must be published first.')
  if (startsAt === null)
    throw domainError('TOO_EARLY', '本场尚未安排时间，请联系考核办公室。', 'This session is not scheduled. Contact the assessment office.')
  const day = dayOf(new Date(startsAt))
  if (dayOf(now) < day)
    throw domainError('TOO_EARLY', `本场安排在${formatDayWithYear(day).zh}，当日方可开始。`, `This session cannot start before ${day}.`)
  if (!seat.chairs && now < new Date(startsAt))
    throw domainError(
      'TOO_EARLY',
      '未到开始时间。届时如组长缺席，您可代为开始。',
      'It is too early. You can start at the scheduled time if the chair is absent.',
    )
}

/** Opens the video room, which has the session's ID. A room that a host has ended reopens when the session resumes. */
export const openSessionRoom = (
  ctx: Context,
  { session: { id, unitName }, assessment: { organisationId, county, title } }: SessionWithAssessment,
) => openRoom(ctx, { id, at: { id: organisationId, county }, kind: 'session', subjectId: id, title: `${title} · ${unitName}` })

async function beginSession(ctx: Context, seated: ExpertSession): Promise<void> {
  const { session, seat } = seated
  // Reload with a lock: the scheme can change until the first session begins.
  const assessment = await getAssessment(ctx, { county: session.county, id: seated.assessment.organisationId }, session.assessmentId, {
    lock: true,
  })
  assertCanBegin({ ...seated, assessment }, ctx.now)
  if (
    (await ctx.find(sql`select from assessments.session s where county = ${session.county} and id = ${session.id} and ${isVoid}`)) !==
    undefined
  )
    throw domainError(
      'WRONG_STATE',
      `${session.unitName}已撤销、合并或改隶，本场不再举行。`,
      `${session.unitName} was dissolved, merged or moved. The session will not be held.`,
    )
  await ctx.query(sql`
    update assessments.assessment set state = 'BEGUN', version = version + 1
    where county = ${assessment.county} and id = ${assessment.id} and state = 'PUBLISHED'`)
  const measured = await measureUnit(ctx, assessment, session)
  await updateSession(ctx, session, { state: 'HOLDING', measured, runningSince: ctx.now.toISOString(), leaderId: seat.accountId })
  await openSessionRoom(ctx, seated)
  recordSessionEvent(ctx, 'assessments.session.begun', seated)
}

/**
 * Applies a session step, unless the session is already in the target state. Any expert may interrupt and resume, because the chair's
 * connection may be the one that failed.
 */
export async function applySessionStep(
  ctx: Context,
  services: Services,
  seated: ExpertSession,
  id: string,
  { kind, reason }: BodyOf<typeof putSessionStep>,
): Promise<void> {
  const { session, seat } = seated
  const before = await ctx.find(
    sql<{ kind: string }>`select kind from assessments.step where county = ${session.county} and session_id = ${session.id} and id = ${id}`,
  )
  const alreadyApplied = {
    BEGIN: isLive(session),
    INTERRUPT: session.state === 'INTERRUPTED',
    RESUME: session.state === 'HOLDING',
    END: !isLive(session) && session.state !== 'WAITING',
    LEAD: isSessionLeader(seated),
  }
  if (checkIdempotency(before, { kind }, {}) !== undefined || alreadyApplied[kind]) return
  if (kind !== 'BEGIN' || session.state !== 'WAITING') assertLive(seated)
  if (kind === 'END') assertSessionLeader(seated)
  await recordStep(ctx, seated, { id, kind, reason })
  const stopped = { heldSeconds: elapsedSessionSeconds(session, ctx.now), runningSince: null }
  switch (kind) {
    case 'BEGIN':
      return beginSession(ctx, seated)
    case 'INTERRUPT':
      await updateSession(ctx, session, { state: 'INTERRUPTED', ...stopped })
      return recordSessionEvent(ctx, 'assessments.session.interrupted', seated)
    case 'RESUME':
      await updateSession(ctx, session, { state: 'HOLDING', runningSince: ctx.now.toISOString() })
      await openSessionRoom(ctx, seated)
      return recordSessionEvent(ctx, 'assessments.session.resumed', seated)
    case 'LEAD':
      await updateSession(ctx, session, { leaderId: seat.accountId })
      return recordSessionEvent(ctx, 'assessments.session.led', seated)
    case 'END':
      await updateSession(ctx, session, { state: 'SCORING', item: null, ...stopped })
      await closeRoom(ctx, services, session.id)
      recordSessionEvent(ctx, 'assessments.session.ended', seated)
      return revealMarksIfComplete(ctx, { ...seated, session: { ...session, state: 'SCORING' } })
  }
}

/** @throws DomainError INVALID */
export function getIndicator({ assessment }: SessionWithAssessment, code: string, path = 'body.code') {
  const found = assessment.scheme.indicators.find((each) => each.code === code && each.kind !== 'GROUP')
  if (found === undefined) throw validationError('INVALID', path, `方案中无指标 ${code}。`, `The scheme has no indicator ${code}.`)
  return found
}

/**
 * Sets the current agenda item. The first item ends the reading and calls the unit, unless a representative has already joined. The item is
 * also posted in the room, for participants who joined through the call.
 */
export async function setAgendaItem(
  ctx: Context,
  services: Services,
  seated: ExpertSession,
  { code }: BodyOf<typeof putSessionItem>,
): Promise<void> {
  assertSessionLeader(seated)
  const { id, item, unitId, unitName } = seated.session
  const { name } = getIndicator(seated, code)
  if (item === code) return
  await updateSession(ctx, seated.session, { item: code })
  if ((await findRoom(ctx, id))?.endedAt !== null) return
  await postRoomAnnouncement(ctx, services, id, { zh: `当前议题：${name}`, en: `Current topic: ${schemeText(name).en}` })
  if (item !== null) return
  const unitAccountIds = await listUnitAccounts(ctx, unitId)
  const hasJoined = (await listRoomParticipants(ctx, id)).some(({ accountId, here }) => here && unitAccountIds.includes(accountId ?? ''))
  if (!hasJoined) await ringAccounts(ctx, services, id, unitAccountIds, unitName)
}

/** Returns true if all awaited experts have submitted and there are enough scores. */
async function allSubmitted(ctx: Context, { session, assessment }: SessionWithAssessment): Promise<boolean> {
  const given = new Set((await listValidScores(ctx, session)).map(({ accountId }) => accountId))
  const awaited = (await listSessionSeats(ctx, session)).filter(
    (seat) => seat.recusedAt === null && !seat.missed && !given.has(seat.accountId),
  )
  return awaited.length === 0 && given.size >= minPanelScores(assessmentRuleContext(assessment))
}

export async function revealMarksIfComplete(ctx: Context, sitting: SessionWithAssessment): Promise<void> {
  if (sitting.session.state !== 'SCORING' || !(await allSubmitted(ctx, sitting))) return
  await updateSession(ctx, sitting.session, { state: 'CALIBRATING' })
  await recordStep(ctx, sitting, { kind: 'OPEN' })
  recordSessionEvent(ctx, 'assessments.session.opened', sitting)
}

/**
 * Updates the session after a recusal or a new seat; call it in the same transaction. Revealed or settled marks return to calibration. If
 * an expert has yet to submit or too few scores remain, the marks are hidden again, so that a replacement cannot see them. Emits
 * `assessments.session.reopened` if the session was SETTLED.
 * @throws DomainError ASSESSMENT_CLOSED
 */
export async function handlePanelChange(ctx: Context, { county, id }: Pick<Session, 'county' | 'id'>): Promise<void> {
  const session = await ctx.get(sql<Session>`select * from assessments.session where county = ${county} and id = ${id} for no key update`)
  const sitting = { session, assessment: await assessmentOf(ctx, session) }
  if (sitting.assessment.state === 'CLOSED')
    throw domainError('ASSESSMENT_CLOSED', '考核已结束，专家组不可变更。', 'The assessment is closed. Panels cannot be changed.')
  if (!areMarksRevealed(session)) return revealMarksIfComplete(ctx, sitting)
  await updateSession(ctx, session, { state: (await allSubmitted(ctx, sitting)) ? 'CALIBRATING' : 'SCORING' })
  await recordStep(ctx, sitting, { kind: 'REOPEN' })
  if (session.state === 'SETTLED') recordSessionEvent(ctx, 'assessments.session.reopened', sitting)
}
