/** Gathering status and attendance queries for other modules. */
import { type Context, type Node, sql } from '#platform'
import type { State } from './states.ts'

export interface GatheringStatus {
  state: State
  /** Recorded duration in minutes, or null if there is no record yet. */
  lasted: number | null
}

/**
 * Returns the status of this organisation's own gathering. Pass `lock` to prevent a concurrent confirmation.
 * @throws DomainError NOT_FOUND
 */
export const getGatheringStatus = (ctx: Context, organisation: Node, id: string, lock = false): Promise<GatheringStatus> =>
  ctx.get(sql<GatheringStatus>`
    select state, (extract(epoch from actual_end - actual_start) / 60)::int as lasted from meetings.gathering
    where county = ${organisation.county} and id = ${id} and (organisation_id = ${organisation.id}) is true ${lock ? sql`for update` : sql``}`)

export interface ConfirmedAttendance {
  gatheringId: string
  organisationId: string
  path: string
  heldOn: string
  lasted: number | null
  memberIds: string[]
}

/** Lists the confirmed gatherings among `ids`, each with the members present on site or online. */
export const listConfirmedAttendance = (ctx: Context, county: string, ids: readonly string[]): Promise<ConfirmedAttendance[]> =>
  ctx.query(sql<ConfirmedAttendance>`
    select g.id as "gatheringId", g.organisation_id, g.path, g.held_on, (extract(epoch from g.actual_end - g.actual_start) / 60)::int as lasted,
      array(select a.member_id from meetings.attendance a where a.county = g.county and a.gathering_id = g.id
        and a.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE')) as "memberIds"
    from meetings.gathering g where g.county = ${county} and g.id = any(${ids}::uuid[]) and g.state in ('CONFIRMED', 'ARCHIVED')`)

/**
 * Finds a general meeting by id or day (the latest of that day) and the members currently present on site. Remote attendees are left out
 * because they cannot cast a paper ballot (ELEC-NO-PROXY).
 */
export const findOnsiteAttendance = (
  ctx: Context,
  organisation: Node,
  which: { day: string } | { id: string },
): Promise<{ id: string; title: string; present: string[] } | undefined> =>
  ctx.find(sql<{ id: string; title: string; present: string[] }>`
    select g.id, g.title, array(select a.member_id from meetings.attendance a where a.county = g.county and a.gathering_id = g.id and a.state = 'PRESENT_ONSITE') as present
    from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id and s.kind = 'GENERAL_MEETING'
    where g.county = ${organisation.county} and g.organisation_id = ${organisation.id} and g.state <> 'CANCELLED'
      and ${'id' in which ? sql`g.id = ${which.id}` : sql`coalesce(g.held_on, (coalesce(g.actual_start, g.planned_start) at time zone 'Asia/Shanghai')::date) = ${which.day}`}
    order by g.actual_start desc nulls last, g.planned_start desc, g.id limit 1`)
