/** Queries for an organisation's direct children. */
import { asListed, directlyBelow, type Kind, stoodBelow } from '#modules/directory/organisations'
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

const shown = sql`id, county, parent_id, name, short_name, kind, area_code, children`
const inOrder = <Row extends Child>(below: RawBuilder<unknown>, more = sql``) =>
  sql<Row>`select ${shown}${more} from (${below}) o order by ${asListed}`

/** Lists the current, active children of these organisations, in display order. */
export const listBelow = (ctx: Context, superiorIds: readonly string[]): Promise<Child[]> => ctx.query(inOrder(directlyBelow(superiorIds)))

/** Lists an organisation's children in a month, including those dissolved in it. `stays` is true if the child has not moved away since. */
export const listInMonth = (ctx: Context, superiorId: string, month: string): Promise<(Child & { stays: boolean; ended: boolean })[]> =>
  ctx.query(inOrder(stoodBelow(superiorId, month), sql`, stays, ended`))
