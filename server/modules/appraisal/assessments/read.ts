/** Loads assessments and sessions, with the access checks for each participant: the office, an expert or the unit. */
import type { z } from 'zod'
import type { Assessment as Shown, sessionStates } from '#contract/appraisal/assessments'
import { holds, roleNames } from '#contract/roles'
import type { Sample } from '#contract/appraisal/sessions'
import { type Context, DomainError, type Node, sql } from '#platform'
import { type Marks, type MeasuredValues, type RuleContext, yearEnd } from '#rules'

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
  measured: MeasuredValues | null
  item: string | null
  sample: z.output<typeof Sample> | null
  leaderId: string | null
  /** Excludes the interval that is currently running; see `elapsedSessionSeconds`. */
  heldSeconds: number
  runningSince: string | null
  version: number
}

export interface Seat {
  accountId: string
  name: string
  chairs: boolean
  recusedAt: string | null
  /** The office continued without this expert's score. */
  missed: boolean
}

/** Set `lock` before changing a record, so that concurrent changes run in sequence. */
interface LockOptions {
  lock?: boolean
}
const lockClause = ({ lock }: LockOptions) => (lock === true ? sql`for no key update` : sql``)

/** Rules are read as of the last day of the assessed year, for the assessing organisation's county. */
export const assessmentRuleContext = ({ year, county }: Assessment): RuleContext => ({ on: yearEnd(year), at: county })

/**
 * @param office the assessing organisation
 * @throws DomainError NOT_FOUND
 */
export const getAssessment = (
  ctx: Context,
  office: Pick<Node, 'county' | 'id'>,
  id: string,
  options: LockOptions = {},
): Promise<Assessment> =>
  ctx.get(sql<Assessment>`
    select * from assessments.assessment where county = ${office.county} and id = ${id} and organisation_id = ${office.id} ${lockClause(options)}`)

/** The assessment that a session belongs to. */
export const assessmentOf = (ctx: Context, { county, assessmentId }: Session): Promise<Assessment> =>
  ctx.get(sql<Assessment>`select * from assessments.assessment where county = ${county} and id = ${assessmentId}`)

/** SQL: the unit of the session `s` was merged, dissolved or moved away from the assessing office before it began. Such a session is never held. */
export const isVoid = sql`(s.state = 'WAITING' and exists (select from organisations.organisation o where o.id = s.unit_id and (o.dissolved_on is not null
  or not starts_with(s.path, (select a.path from assessments.assessment a where a.county = s.county and a.id = s.assessment_id)))))`

/** Lists the sessions that are not void, ordered by area. */
export const listAssessmentSessions = (ctx: Context, { county, id }: Assessment): Promise<Session[]> =>
  ctx.query(
    sql<Session>`select * from assessments.session s where county = ${county} and assessment_id = ${id} and not ${isVoid} order by area_code, unit_name`,
  )

/**
 * Loads a session for the assessing office.
 * @throws DomainError NOT_FOUND
 */
export async function getSession(ctx: Context, office: Pick<Node, 'county' | 'id'>, id: string, options: LockOptions = {}) {
  const session = await ctx.get(
    sql<Session>`select * from assessments.session where county = ${office.county} and id = ${id} ${lockClause(options)}`,
  )
  return { session, assessment: await getAssessment(ctx, office, session.assessmentId) }
}

/**
 * Loads a session for an expert who has a seat in it and is not recused.
 * @throws DomainError NOT_FOUND
 */
export async function getExpertSession(ctx: Context, office: Node, id: string, options: LockOptions = {}) {
  const found = await getSession(ctx, office, id, options)
  const seat = (await listSessionSeats(ctx, found.session)).find(
    ({ accountId, recusedAt }) => accountId === ctx.account.id && recusedAt === null,
  )
  if (seat === undefined) throw new DomainError('NOT_FOUND')
  return { ...found, seat }
}

/**
 * Loads a session for the assessed unit. Draft assessments are hidden.
 * @throws DomainError NOT_FOUND
 */
export async function getUnitSession(ctx: Context, unit: Node, id: string, options: LockOptions = {}) {
  const session = await ctx.get(
    sql<Session>`select * from assessments.session where unit_id = ${unit.id} and id = ${id} ${lockClause(options)}`,
  )
  const assessment = await assessmentOf(ctx, session)
  if (assessment.state === 'DRAFT') throw new DomainError('NOT_FOUND')
  return { session, assessment }
}

/** Lists a session's seats, chair first, including recused experts. */
export const listSessionSeats = (ctx: Context, { county, id }: Session): Promise<Seat[]> =>
  ctx.query(sql<Seat>`
    select account_id, name, chairs, recused_at, missed from assessments.seat where county = ${county} and session_id = ${id} order by chairs desc, name, account_id`)

/** Lists the latest score of each expert who is not recused. Returns no rows in a unit's scope. */
export const listValidScores = (ctx: Context, { county, id }: Session) =>
  ctx.query(sql<{ accountId: string; turn: number; marks: Marks; reasons: Record<string, string> }>`
    select distinct on (s.account_id) s.account_id, s.turn, s.marks, s.reasons
    from assessments.score s join assessments.seat e using (county, session_id, account_id)
    where s.county = ${county} and s.session_id = ${id} and e.recused_at is null order by s.account_id, s.turn desc`)

export const listOfficeAssessments = (ctx: Context, office: Node): Promise<Assessment[]> =>
  ctx.query(
    sql<Assessment>`select * from assessments.assessment where county = ${office.county} and organisation_id = ${office.id} order by year desc`,
  )

export const listUnitAssessments = (ctx: Context, unit: Node) =>
  ctx.query(sql<Assessment & { sessionId: string; sessionState: Session['state'] }>`
    select a.*, s.id as session_id, s.state as session_state
    from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    where s.unit_id = ${unit.id} and a.state <> 'DRAFT' order by a.year desc, a.path desc`)

export const serializeAssessment = ({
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

/** The node at which an assessment's events are recorded. It is the office, so the events stay off other organisations' screens. */
export const officeOf = ({ organisationId, county, path }: Assessment) => ({ id: organisationId, county, path })

/** The roles that represent a unit in an assessment. */
export const unitRepresentativeRoles = roleNames.filter((role) => holds(role, 'answer:assessment', true))
