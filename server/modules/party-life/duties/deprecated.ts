/** The names that these exports had in earlier releases, for code outside this repository. */
import { type RawBuilder, sql } from '#platform'

/** @deprecated Use `sumDutiesForYear`. */
export { sumDutiesForYear as sumYear } from './read.ts'
/** @deprecated Use `YearlyDutyTotal`. */
export type { YearlyDutyTotal as YearBelow } from './read.ts'

/** SQL: duties met, due and missed, by organisation and month. @deprecated Use the overview's measures. */
export const dutiesByMonth = (among?: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  select d.county, d.organisation_id, to_char(d.period_end, 'YYYY-MM') as period,
    (count(*) filter (where d.state in ('MET', 'MET_LATE_ENTRY')))::int as duties_met,
    (count(*) filter (where d.state in ('UPCOMING', 'DUE_SOON')))::int as duties_due,
    (count(*) filter (where d.state = 'MISSED'))::int as duties_missed
  from duties.duty d where d.period <> '-' and ${among === undefined ? sql`true` : sql`(d.county, d.organisation_id) in (${among})`}
  group by 1, 2, 3`
