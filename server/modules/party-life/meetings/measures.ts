/** Dashboard measures for gatherings, by month and by day. */
import { type MeasureSource, type RawBuilder, sql } from '#platform'
import { startedStates, confirmedStates, presentCount } from './read.ts'

/**
 * SQL condition: gathering `g` is in one of these states and belongs to one of these organisations.
 * @param among a relation of (county, organisation id), or undefined for all
 */
const matchesGatherings = (among: RawBuilder<unknown> | undefined, states: readonly string[]) => sql`
  g.state = any(${states}::text[]) and ${among === undefined ? sql`true` : sql`(g.county, g.organisation_id) in (${among})`}`

export const measures: readonly MeasureSource[] = [
  {
    span: 'month',
    rows: (among, since) => sql`
      select g.county, g.organisation_id, g.period, m.measure, m.value
      from (
        select g.county, g.organisation_id, to_char(g.held_on, 'YYYY-MM') as period, count(*) as gatherings, sum(g.expected) as expected, sum(g.present) as present
        from meetings.gathering g where g.held_on >= ${since || '0001-01-01'} and ${matchesGatherings(among, confirmedStates)} group by 1, 2, 3) g
      cross join lateral (values ('gatherings', g.gatherings), ('expected', g.expected), ('present', g.present)) m(measure, value)
      union all
      select g.county, g.organisation_id, to_char(g.held_on, 'YYYY-MM'), 'held.' || s.kind, count(*)
      from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id
      where g.held_on >= ${since || '0001-01-01'} and ${matchesGatherings(among, confirmedStates)} and s.valid group by 1, 2, 3, 4`,
  },
  {
    span: 'day',
    rows: (among, since) => sql`
      select g.county, g.organisation_id, to_char(g.held_on, 'YYYY-MM-DD') as period, m.measure, m.value
      from meetings.gathering g cross join lateral (values ('begun', 1), ('signIns', ${presentCount})) m(measure, value)
      where g.held_on >= ${since} and ${matchesGatherings(among, startedStates)}
      union all
      select g.county, g.organisation_id, to_char(g.held_on, 'YYYY-MM-DD'), m.measure, m.value
      from meetings.gathering g cross join lateral (values ('day.gatherings', 1), ('day.expected', g.expected), ('day.present', g.present)) m(measure, value)
      where g.held_on >= ${since} and ${matchesGatherings(among, confirmedStates)}`,
  },
]
