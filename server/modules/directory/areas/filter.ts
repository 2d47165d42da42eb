/** The area filter of lists. Records keep the key of the area in which they were made. */
import { type Context, type RawBuilder, sql } from '#platform'
import { areaKeySql } from './codes.ts'
import { areaCodePrefix } from './read.ts'

/**
 * Builds the SQL condition that `column` lies in an area, or in a retired area that it or one of its villages took over.
 * @param code a key or an official code
 * @param isFigure leaves out what was taken over, because statistics stay with the retired area
 */
export async function buildAreaFilter(
  ctx: Context,
  column: RawBuilder<unknown>,
  code: string,
  { isFigure = false } = {},
): Promise<RawBuilder<boolean>> {
  const isWithin = (outer: string) => {
    const prefix = areaCodePrefix(outer)
    return prefix === outer ? sql<boolean>`${column} = ${outer}` : sql<boolean>`${column} between ${outer} and ${prefix.padEnd(12, '9')}`
  }
  if (code.endsWith('000000')) return isWithin(code)
  const { key } = await ctx.get(sql<{ key: string }>`select ${areaKeySql(code)} as key`)
  if (isFigure) return isWithin(key)
  const retired = await ctx.query(sql<{ code: string }>`
    select code from areas.area where starts_with(successor_code, ${areaCodePrefix(key)}) and not starts_with(code, ${areaCodePrefix(key)})`)
  return retired.length === 0
    ? isWithin(key)
    : sql<boolean>`(${isWithin(key)} or ${column} = any(${retired.map((area) => area.code)}::text[]))`
}
