/** Assessments are append-only. A relief is voided by a copy of its row, with `anew` set and an id that is derived from the relief's. */
import { type Context, type RawBuilder, sql } from '#platform'
import { dayOf } from '#rules'

const voidingIdOf = (relief: string): RawBuilder<string> => sql`md5(${sql.ref(`${relief}.id`)}::text || ' voided')::uuid`

/** SQL: this row of `dues.assessment` is a relief that has not been voided. */
export const isValidRelief = (row: string): RawBuilder<boolean> => sql`(
  ${sql.ref(`${row}.until_month`)} is not null and not ${sql.ref(`${row}.anew`)} and not exists (
    select from dues.assessment voiding where voiding.county = ${sql.ref(`${row}.county`)} and voiding.id = ${voidingIdOf(row)}))`

/** Voids a relief. The member's account must be locked. @param place the next place among the member's assessments */
export const voidRelief = (ctx: Context, { county, id }: { county: string; id: string }, place: number): Promise<unknown> =>
  ctx.query(sql`
    insert into dues.assessment (county, id, member_id, place, from_month, until_month, anew, monthly, branch_id, by_name, on_day)
    select county, ${voidingIdOf('r')}, member_id, ${place}, from_month, until_month, true, monthly, branch_id, ${ctx.account.name}, ${dayOf(ctx.now)}
    from dues.assessment r where county = ${county} and id = ${id} and ${isValidRelief('r')}`)
