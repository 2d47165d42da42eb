/** Finds a person's other cases at any office. The rows contain no names or answers, so a reader of one case may see them. */
import { type Context, type RawBuilder, sql } from '#platform'
import type { Stored } from './caseDetail.ts'

export type Other = Pick<Stored, 'county' | 'id' | 'number'>

/**
 * Finds up to five cases that concern a person, oldest first.
 * @param hashes SQL: the hashes of the identity number, from `secrets.lookups`
 * @param which SQL condition on case `k` and on `c.field`, the form field that names the person
 */
export const casesOfPerson = (ctx: Context, hashes: RawBuilder<unknown>, which: RawBuilder<unknown>): Promise<Other[]> =>
  ctx.query(sql<Other>`
    select k.county, k.id, k.number from cases.concerning(${hashes}) c join cases.case k on k.county = c.county and k.id = c.case_id
    where ${which} group by k.county, k.id order by k.opened_on, k.number limit 5`)
