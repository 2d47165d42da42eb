/** Reads which branches a member has left. */
import { type Event, type RawBuilder, sql } from '#platform'

/**
 * SQL: a row for each branch that a member of these events has left, for any reason: `county`, `organisation_id`, `member_id` and `left_on`,
 * which is null if they have returned. A record whose registration is voided has left on the day of that registration.
 */
export function selectDepartures(events: readonly Event[]): RawBuilder<unknown> {
  const counties = events.map(({ county, data }) => data.fromCounty ?? county)
  const ids = events.map(({ subjectId }) => subjectId)
  const isSubject = sql`(county, member_id) in (select * from unnest(${counties}::text[], ${ids}::uuid[]))`
  return sql`(
    select county, organisation_id, member_id, case when every(valid_to is not null) then max(valid_to) end as left_on
    from members.affiliation where ${isSubject} group by county, organisation_id, member_id having count(valid_to) > 0
    union all
    select county, organisation_id, member_id, min(on_day) from members.voided_change v
    where ${isSubject} and gain > 0 and not exists (select from members.affiliation a where (a.county, a.member_id) = (v.county, v.member_id))
    group by county, organisation_id, member_id)`
}
