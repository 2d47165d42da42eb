/** Who stands under whom: party organisations through their history, and the offices of the government in a tree of their own. */
import { agenciesOf, agencyPlacesOf } from '#modules/directory/agencies'
import { countedAt } from '#modules/core/cases'
import { organisationsOf, placesOf as organisationPlacesOf } from '#modules/directory/organisations'
import { type Context, type Event, type RawBuilder, sql } from '#platform'
import { reportsCountedAt } from '#modules/public-services/reports'

/** SQL: rows of `overview.place` as they should be. @param among a relation of ids, undefined for all */
export const placesOf = (among: RawBuilder<unknown> | undefined, agencies = among): RawBuilder<unknown> => sql`
  select * from (${organisationPlacesOf(among)}) o union all select * from (${agencyPlacesOf(agencies)}) a`

/** SQL: the same for the reconciliation. There are offices by the ten thousand, made without an event: they are placed when something is first counted there. */
export const placesExpected = placesOf(undefined, sql`select organisation_id from overview.place`)

/** SQL: `county` and `organisation_id` of all of one county. */
export const countedIn = (county: string): RawBuilder<unknown> => sql`${organisationsOf(county)} union all ${agenciesOf(county)}`

/** Is the subject of this event a case? */
export const isOfCase = ({ type }: Pick<Event, 'type'>): boolean => type.startsWith('cases.') || type.startsWith('ratings.')

/** Where the cases and reports of these events are counted, and the day from which on. */
export async function placesOfCases(ctx: Context, events: readonly Pick<Event, 'type' | 'subjectId' | 'data'>[]) {
  const ofCases = events.filter(isOfCase)
  if (ofCases.length === 0) return []
  const ids = ofCases.map(({ subjectId }) => subjectId)
  return (await Promise.all([countedAt(ctx, ids), reportsCountedAt(ctx, ofCases)])).flat()
}
