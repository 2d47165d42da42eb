/** Finds the members who hold a committee seat today. */
import { type RawBuilder, sql } from '#platform'

/**
 * SQL: a relation (member_id, role, since, is_new_secretary). A secretary is new for a year, unless an earlier term had them in that seat.
 * @param organisationIds a query for the organisations whose seats are wanted
 */
export const selectSeats = (organisationIds: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  select s."memberId" as member_id, s.role, s."from" as since,
    s.role = '书记' and s."from" > platform.today() - interval '1 year' and not exists (
      select from organisations.term earlier where earlier.organisation_id = t.organisation_id and earlier.seq < t.seq
        and earlier.seats @> jsonb_build_array(jsonb_build_object('role', s.role, 'memberId', s."memberId"))) as is_new_secretary
  from (select distinct on (organisation_id) organisation_id, seq, seats from organisations.term
    where organisation_id in (${organisationIds}) and start_on <= platform.today() order by organisation_id, seq desc) t
  cross join jsonb_to_recordset(t.seats) s("memberId" uuid, role text, "from" date, until date)
  where platform.today() between s."from" and coalesce(s.until, 'infinity')`
