/** Queries for an organisation's direct children. */
import { organisationDisplayOrder, directlyBelow, type Kind, selectChildrenInMonth } from '#modules/directory/organisations'
import { type Context, type RawBuilder, sql } from '#platform'

export interface Child {
  id: string
  county: string
  parentId: string
  name: string
  shortName: string
  kind: Kind
  areaCode: string
  children: number
}

const columns = sql`id, county, parent_id, name, short_name, kind, area_code, children`
const selectOrdered = <Row extends Child>(below: RawBuilder<unknown>, extraColumns = sql``) =>
  sql<Row>`select ${columns}${extraColumns} from (${below}) o order by ${organisationDisplayOrder}`

/** Lists the current, active children of these organisations, in display order. */
export const listCurrentChildren = (ctx: Context, superiorIds: readonly string[]): Promise<Child[]> =>
  ctx.query(selectOrdered(directlyBelow(superiorIds)))

interface ChildInMonths extends Child {
  /** It has not moved away since. */
  stays: boolean
  ended: boolean
  /** Those of the months in which it was a child. */
  months: string[]
}

/** Lists the organisations that were this one's children in any of these months, including those dissolved in them. */
export function listChildrenInMonths(ctx: Context, superiorId: string, months: readonly string[]): Promise<ChildInMonths[]> {
  const monthly = months.map((month) => sql`select *, ${month}::text as month from (${selectChildrenInMonth(superiorId, month)}) c`)
  const below = sql`
    select ${columns}, path, stays, ended, array_agg(month order by month) as months from (${sql.join(monthly, sql` union all `)}) m
    group by ${columns}, path, stays, ended`
  return ctx.query(selectOrdered(below, sql`, stays, ended, months`))
}
