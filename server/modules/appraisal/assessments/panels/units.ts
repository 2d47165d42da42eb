/** An assessment's sessions with their seats, and the accounts that represent a unit or the office. */
import type { z } from 'zod'
import type { Appointment, Away } from '#contract/appraisal/panels'
import { holds, type Permission, roleNames } from '#contract/roles'
import { type Context, listPostHolders, type RawBuilder, sql } from '#platform'
import { formatShanghaiTime, formatDay, dayOf, type LocalizedText } from '#rules'
import { type Assessment, isVoid, type Session } from '../read.ts'
import { matchesAssessment } from './pool.ts'

export interface UnitSession extends Session {
  readingMinutes: number
  away: z.output<typeof Away>
  announcedAt: string | null
  isConfirmed: boolean
  /** Chair first. Includes recused experts. */
  seats: { accountId: string; name: string; chairs: boolean; recused: boolean }[]
}

export const queryUnitSessions = (ctx: Context, where: RawBuilder<unknown>): Promise<UnitSession[]> =>
  ctx.query(sql<UnitSession>`
    select s.*, coalesce((
      select jsonb_agg(jsonb_build_object('accountId', account_id, 'name', name, 'chairs', chairs, 'recused', recused_at is not null) order by chairs desc, name, account_id)
      from assessments.seat e where e.county = s.county and e.session_id = s.id), '[]') as seats
    from assessments.session s where ${where} order by area_code, unit_name`)

/** Lists the sessions, ordered by area. Skips units merged or dissolved before their session, which need no panel or time. */
export const listUnitSessions = (ctx: Context, assessment: Assessment) =>
  queryUnitSessions(ctx, sql`${matchesAssessment(assessment)} and not ${isVoid}`)

/** Like `listUnitSessions`, but locks the sessions so that none can begin during the transaction. */
export async function lockUnitSessions(ctx: Context, assessment: Assessment): Promise<UnitSession[]> {
  await ctx.query(sql`select from assessments.session where ${matchesAssessment(assessment)} order by id for no key update`)
  return listUnitSessions(ctx, assessment)
}

export const activeSeats = ({ seats }: UnitSession) => seats.filter(({ recused }) => !recused)
export const hasActiveSeat = (unit: UnitSession, accountId: string): boolean =>
  activeSeats(unit).some((seat) => seat.accountId === accountId)

/** Returns true if the session is waiting, running or interrupted, so it still needs its participants' time. */
export const isUnfinished = ({ state }: UnitSession): boolean => state === 'WAITING' || state === 'HOLDING' || state === 'INTERRUPTED'

export type SessionAppointment = z.output<typeof Appointment>

/** Returns the announced appointment as a one-element array, or an empty array before the announcement. */
export function appointmentOf(unit: UnitSession): SessionAppointment[] {
  const { id: sessionId, unitId, unitName, state, panel, room, startsAt, minutes, readingMinutes } = unit
  if (panel === null || room === null || startsAt === null || minutes === null) return []
  const after = (length: number) => new Date(new Date(startsAt).getTime() + length * 60_000).toISOString()
  const experts = activeSeats(unit).map(({ name, chairs }) => ({ name, chairs }))
  return [
    { sessionId, unitId, unitName, state, panel, room, start: after(0), talkStart: after(readingMinutes), end: after(minutes), experts },
  ]
}

/** Returns the announced appointments, sorted by start time and room. */
export const sortedAppointments = (units: readonly UnitSession[]): SessionAppointment[] =>
  units.flatMap(appointmentOf).toSorted((a, b) => a.start.localeCompare(b.start) || a.room - b.room)

/** Formats a timestamp like 12月28日 10:45, in Asia/Shanghai. */
export function formatSessionTime(moment: string): LocalizedText {
  const { zh, en } = formatDay(dayOf(new Date(moment)))
  return { zh: `${zh} ${formatShanghaiTime(moment)}`, en: `${en}, ${formatShanghaiTime(moment)}` }
}

const accountsWithPermission = (ctx: Context, organisationId: string, permission: Permission) =>
  listPostHolders(
    ctx,
    organisationId,
    roleNames.filter((role) => holds(role, permission, true)),
    { includeSuspended: true },
  )

export const listUnitAccounts = (ctx: Context, unitId: string) => accountsWithPermission(ctx, unitId, 'answer:assessment')
export const listOfficeAccounts = (ctx: Context, { organisationId }: Assessment) =>
  accountsWithPermission(ctx, organisationId, 'run:assessment')
