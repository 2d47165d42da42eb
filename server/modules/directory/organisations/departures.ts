/** Reads which branches a member has left. */
import { type Event, type RawBuilder, sql } from '#platform'

/**
 * SQL: a row for each branch that a member of these events has left, for any reason: `county`, `organisation_id`, `member_id` and `left_on`,
 * which is null if they have returned.
 */
export function selectDepartures(events: readonly Event[]): RawBuilder<unknown> {
  const counties = events.map(({ county, data }) => data.fromCounty ?? county)
  const ids = events.map(({ subjectId }) => subjectId)
  return sql`(
    select county, organisation_id, member_id, case when every(valid_to is not null) then max(valid_to) end as left_on
    from members.affiliation where (county, member_id) in (select * from unnest(${counties}::text[], ${ids}::uuid[]))
    group by county, organisation_id, member_id having count(valid_to) > 0)`
}
