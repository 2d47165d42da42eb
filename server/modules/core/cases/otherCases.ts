/** A person's other cases, wherever they run. Their rows hold no names and no answers, so whoever has one case may learn that much of the others. */
import { type Context, type RawBuilder, sql } from '#platform'
import type { Stored } from './caseDetail.ts'

export type Other = Pick<Stored, 'county' | 'id' | 'number'>

/**
 * @param hashes SQL: their identity number as `secrets.lookups` gives it
 * @param which SQL: a condition on the case `k`, and on the question `c.field` under which they stand in it
 * @returns the first five, the oldest first
 */
export const casesOfPerson = (ctx: Context, hashes: RawBuilder<unknown>, which: RawBuilder<unknown>): Promise<Other[]> =>
  ctx.query(sql<Other>`
    select k.county, k.id, k.number from cases.concerning(${hashes}) c join cases.case k on k.county = c.county and k.id = c.case_id
    where ${which} group by k.county, k.id order by k.opened_on, k.number limit 5`)
