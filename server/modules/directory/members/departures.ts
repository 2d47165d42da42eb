/** Applies the declared references when a member leaves a branch: by death, removal, resignation, suspension, transfer, merger or split. */
import { departuresHook } from '#modules/directory/organisations'
import { applyDepartures, type Context, type Event, type Projection, type RawBuilder, Scope, sql } from '#platform'

/**
 * SQL: a row for each branch that a member of these events has left, for any reason: `county`, `organisation_id`, `member_id` and `left_on`,
 * which is null if they have returned. A record whose registration is voided has left on the day of that registration.
 */
function selectDepartures(events: readonly Event[]): RawBuilder<unknown> {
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

const listDeparturesBelow = (ctx: Context, memberIds: readonly string[], path: string) =>
  ctx.query(sql<{ memberId: string; leftOn: string }>`
    select a.member_id, max(a.valid_to) as left_on from members.affiliation a join organisations.organisation o on (o.county, o.id) = (a.county, a.organisation_id)
    where a.member_id = any(${memberIds}::uuid[]) and ${new Scope(path).covers(sql`o.path`)} group by 1 having every(a.valid_to is not null)`)

export const departures = departuresHook.implement({ listBelow: listDeparturesBelow, select: selectDepartures })

export const departuresProjection: Projection = {
  name: 'members.followDepartures',
  formerNames: ['cases.followMembers', ...['assessments', 'floating', 'meetings', 'reviews'].map((module) => `${module}.followDepartures`)],
  listens: ['members.member.changed', 'members.member.transferred', 'members.member.removed'],
  // The rules lock rows that requests write.
  batchSize: 500,
  apply: (ctx, events) => applyDepartures(ctx, { subjectIds: events.map(({ subjectId }) => subjectId), rows: selectDepartures(events) }),
  // Nothing to reset: departures are read from the current affiliations.
  async reset() {},
}
