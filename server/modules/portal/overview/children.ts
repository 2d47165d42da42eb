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

/** Lists an organisation's children in a month, including those dissolved in it. `stays` is true if the child has not moved away since. */
export const listChildrenInMonth = (
  ctx: Context,
  superiorId: string,
  month: string,
): Promise<(Child & { stays: boolean; ended: boolean })[]> =>
  ctx.query(selectOrdered(selectChildrenInMonth(superiorId, month), sql`, stays, ended`))
