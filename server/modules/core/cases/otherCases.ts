/** Finds a person's other cases at any office. The rows contain no names or answers, so a reader of one case may see them. */
import { type Context, type RawBuilder, sql } from '#platform'
import type { StoredCase } from './caseDetail.ts'

export type OtherCase = Pick<StoredCase, 'county' | 'id' | 'number'>

/**
 * Finds up to five cases that concern a person, oldest first.
 * @param hashes SQL: the hashes of the identity number, from `secrets.lookups`
 * @param condition SQL condition on case `k` and on `c.field`, the form field that names the person
 */
export const findCasesOfPerson = (ctx: Context, hashes: RawBuilder<unknown>, condition: RawBuilder<unknown>): Promise<OtherCase[]> =>
  ctx.query(sql<OtherCase>`
    select k.county, k.id, k.number from cases.concerning(${hashes}) c join cases.case k on k.county = c.county and k.id = c.case_id
    where ${condition} group by k.county, k.id order by k.opened_on, k.number limit 5`)
