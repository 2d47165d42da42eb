/** An assessment's sessions with their seats, and the accounts that represent a unit or the office. */
import type { z } from 'zod'
import type { Appointment, Away } from '#contract/appraisal/panels'
import { holds, type Permission, roleNames } from '#contract/roles'
import { type Context, holdersOf, type RawBuilder, sql } from '#platform'
import { clockOf, formatDay, dayOf, type LocalizedText } from '#rules'
import { type Assessment, isVoid, type Session } from '../read.ts'
import { of } from './pool.ts'

export interface Unit extends Session {
  readingMinutes: number
  away: z.output<typeof Away>
  announcedAt: string | null
  isConfirmed: boolean
  /** Chair first. Includes recused experts. */
  seats: { accountId: string; name: string; chairs: boolean; recused: boolean }[]
}

export const listUnits = (ctx: Context, where: RawBuilder<unknown>): Promise<Unit[]> =>
  ctx.query(sql<Unit>`
    select s.*, coalesce((
      select jsonb_agg(jsonb_build_object('accountId', account_id, 'name', name, 'chairs', chairs, 'recused', recused_at is not null) order by chairs desc, name, account_id)
      from assessments.seat e where e.county = s.county and e.session_id = s.id), '[]') as seats
    from assessments.session s where ${where} order by area_code, unit_name`)

/** Lists the sessions, ordered by area. Skips units merged or dissolved before their session, which need no panel or time. */
export const unitsOf = (ctx: Context, assessment: Assessment) => listUnits(ctx, sql`${of(assessment)} and not ${isVoid}`)

/** Like `unitsOf`, but locks the sessions so that none can begin during the transaction. */
export async function holdUnits(ctx: Context, assessment: Assessment): Promise<Unit[]> {
  await ctx.query(sql`select from assessments.session where ${of(assessment)} order by id for no key update`)
  return unitsOf(ctx, assessment)
}

export const sitting = ({ seats }: Unit) => seats.filter(({ recused }) => !recused)
export const sits = (unit: Unit, accountId: string): boolean => sitting(unit).some((seat) => seat.accountId === accountId)

/** Returns true if the session is waiting, running or interrupted, so it still needs its participants' time. */
export const isAhead = ({ state }: Unit): boolean => state === 'WAITING' || state === 'HOLDING' || state === 'INTERRUPTED'

export type Appointed = z.output<typeof Appointment>

/** Returns the announced appointment as a one-element array, or an empty array before the announcement. */
export function appointmentOf(unit: Unit): Appointed[] {
  const { id: sessionId, unitId, unitName, state, panel, room, startsAt, minutes, readingMinutes } = unit
  if (panel === null || room === null || startsAt === null || minutes === null) return []
  const after = (length: number) => new Date(new Date(startsAt).getTime() + length * 60_000).toISOString()
  const experts = sitting(unit).map(({ name, chairs }) => ({ name, chairs }))
  return [
    { sessionId, unitId, unitName, state, panel, room, start: after(0), talkStart: after(readingMinutes), end: after(minutes), experts },
  ]
}

/** Returns the announced appointments, sorted by start time and room. */
export const inTime = (units: readonly Unit[]): Appointed[] =>
  units.flatMap(appointmentOf).toSorted((a, b) => a.start.localeCompare(b.start) || a.room - b.room)

/** Formats a timestamp like 12月28日 10:45, in Asia/Shanghai. */
export function momentInWords(moment: string): LocalizedText {
  const { zh, en } = formatDay(dayOf(new Date(moment)))
  return { zh: `${zh} ${clockOf(moment)}`, en: `${en}, ${clockOf(moment)}` }
}

const whoMay = (ctx: Context, organisationId: string, permission: Permission) =>
  holdersOf(
    ctx,
    organisationId,
    roleNames.filter((role) => holds(role, permission, true)),
  )

export const peopleOfUnit = (ctx: Context, unitId: string) => whoMay(ctx, unitId, 'answer:assessment')
export const peopleOfOffice = (ctx: Context, { organisationId }: Assessment) => whoMay(ctx, organisationId, 'run:assessment')
