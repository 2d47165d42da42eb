/** An assessment and its sessions, as each of the three who take part may reach them: the office, an expert, the unit. */
import type { z } from 'zod'
import type { Assessment as Shown, sessionStates } from '#contract/appraisal/assessments'
import { holds, roleNames } from '#contract/roles'
import type { Sample } from '#contract/appraisal/sessions'
import { type Context, DomainError, type Node, sql } from '#platform'
import { type Marks, type Measured, type RuleContext, yearEnd } from '#rules'

export type Assessment = z.output<typeof Shown> & { county: string; path: string }

export interface Session {
  county: string
  id: string
  assessmentId: string
  unitId: string
  unitName: string
  areaCode: string
  path: string
  state: (typeof sessionStates)[number]
  panel: number | null
  room: number | null
  startsAt: string | null
  minutes: number | null
  readingMinutes: number
  measured: Measured | null
  item: string | null
  sample: z.output<typeof Sample> | null
  leaderId: string | null
  /** Without the stretch that is running: see `heldSecondsOf`. */
  heldSeconds: number
  runningSince: string | null
  version: number
}

export interface Seat {
  accountId: string
  name: string
  chairs: boolean
  recusedAt: string | null
  /** The office went on without them. */
  missed: boolean
}

/** Whoever changes a record holds it, so that two changes come one after the other. */
interface Holding {
  lock?: boolean
}
const held = ({ lock }: Holding) => (lock === true ? sql`for no key update` : sql``)

/** The rules are read as on the last day of the year that is assessed, where the assessing organisation is. */
export const whenOf = ({ year, county }: Assessment): RuleContext => ({ on: yearEnd(year), at: county })

/** @param office the organisation that assesses @throws DomainError NOT_FOUND */
export const getAssessment = (ctx: Context, office: Pick<Node, 'county' | 'id'>, id: string, holding: Holding = {}): Promise<Assessment> =>
  ctx.get(sql<Assessment>`
    select * from assessments.assessment where county = ${office.county} and id = ${id} and organisation_id = ${office.id} ${held(holding)}`)

/** The assessment that a session belongs to. */
export const assessmentOf = (ctx: Context, { county, assessmentId }: Session): Promise<Assessment> =>
  ctx.get(sql<Assessment>`select * from assessments.assessment where county = ${county} and id = ${assessmentId}`)

/** SQL: the unit of the session `s` was merged or dissolved before it began. Such a session is never held. */
export const isVoid = sql`(s.state = 'WAITING' and exists (select from organisations.organisation o where o.id = s.unit_id and o.dissolved_on is not null))`

/** In the order of areas; none that is void. */
export const sessionsOf = (ctx: Context, { county, id }: Assessment): Promise<Session[]> =>
  ctx.query(
    sql<Session>`select * from assessments.session s where county = ${county} and assessment_id = ${id} and not ${isVoid} order by area_code, unit_name`,
  )

/** A session for the office that assesses. @throws DomainError NOT_FOUND */
export async function getSession(ctx: Context, office: Pick<Node, 'county' | 'id'>, id: string, holding: Holding = {}) {
  const session = await ctx.get(
    sql<Session>`select * from assessments.session where county = ${office.county} and id = ${id} ${held(holding)}`,
  )
  return { session, assessment: await getAssessment(ctx, office, session.assessmentId) }
}

/** A session for an expert who has a seat in it and has not stood aside. @throws DomainError NOT_FOUND */
export async function getSeated(ctx: Context, office: Node, id: string, holding: Holding = {}) {
  const found = await getSession(ctx, office, id, holding)
  const seat = (await seatsOf(ctx, found.session)).find(({ accountId, recusedAt }) => accountId === ctx.account.id && recusedAt === null)
  if (seat === undefined) throw new DomainError('NOT_FOUND')
  return { ...found, seat }
}

/** A session for its unit, which sees no draft. @throws DomainError NOT_FOUND */
export async function getAssessed(ctx: Context, unit: Node, id: string, holding: Holding = {}) {
  const session = await ctx.get(sql<Session>`select * from assessments.session where unit_id = ${unit.id} and id = ${id} ${held(holding)}`)
  const assessment = await assessmentOf(ctx, session)
  if (assessment.state === 'DRAFT') throw new DomainError('NOT_FOUND')
  return { session, assessment }
}

/** The chair first; also who stood aside. */
export const seatsOf = (ctx: Context, { county, id }: Session): Promise<Seat[]> =>
  ctx.query(sql<Seat>`
    select account_id, name, chairs, recused_at, missed from assessments.seat where county = ${county} and session_id = ${id} order by chairs desc, name, account_id`)

/** The last score of each expert who has not stood aside. In the scope of a unit there are none. */
export const scoresThatCount = (ctx: Context, { county, id }: Session) =>
  ctx.query(sql<{ accountId: string; turn: number; marks: Marks; reasons: Record<string, string> }>`
    select distinct on (s.account_id) s.account_id, s.turn, s.marks, s.reasons
    from assessments.score s join assessments.seat e using (county, session_id, account_id)
    where s.county = ${county} and s.session_id = ${id} and e.recused_at is null order by s.account_id, s.turn desc`)

export const listHeld = (ctx: Context, office: Node): Promise<Assessment[]> =>
  ctx.query(
    sql<Assessment>`select * from assessments.assessment where county = ${office.county} and organisation_id = ${office.id} order by year desc`,
  )

export const listAssessed = (ctx: Context, unit: Node) =>
  ctx.query(sql<Assessment & { sessionId: string; sessionState: Session['state'] }>`
    select a.*, s.id as session_id, s.state as session_state
    from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    where s.unit_id = ${unit.id} and a.state <> 'DRAFT' order by a.year desc, a.path desc`)

/** What of it is shown. */
export const present = ({
  id,
  organisationId,
  organisationName,
  year,
  title,
  state,
  scheme,
  version,
}: Assessment): z.output<typeof Shown> => ({
  id,
  organisationId,
  organisationName,
  year,
  title,
  state,
  scheme,
  version,
})

/** Where its events are written: at the office, so that nothing of them shows on the screens of others. */
export const officeOf = ({ organisationId, county, path }: Assessment) => ({ id: organisationId, county, path })

/** The roles that answer for a unit. */
export const answering = roleNames.filter((role) => holds(role, 'answer:assessment', true))
