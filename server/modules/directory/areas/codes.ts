/** An area's `code` is a permanent key. These functions map a newer official code, or the code of a retired area, to a key. */
import { type Context, type RawBuilder, sql } from '#platform'

/** SQL: the key of the area with this key or official code. An unknown code is returned unchanged. */
export const areaKeySql = (code: string): RawBuilder<string> =>
  sql<string>`coalesce((select code from areas.area where new_code = ${code}), ${code})`

/** SQL: like `areaKeySql`, but a retired area gives its successor. */
export const currentAreaSql = (code: string): RawBuilder<string> =>
  sql<string>`coalesce((select coalesce(successor_code, code) from areas.area where code = ${areaKeySql(code)}), ${code})`

/** Returns the key under which a new record for this code is stored. */
export const resolveAreaCode = async (ctx: Context, code: string): Promise<string> =>
  code.endsWith('000000') ? code : (await ctx.get(sql<{ code: string }>`select ${currentAreaSql(code)} as code`)).code

/** SQL: the other codes and names of a current area: its official code, its former names, and those of the areas that it took over. */
export const areaAliasesSql = (alias: string): RawBuilder<string[]> => {
  const column = (name: string) => sql.ref(`${alias}.${name}`)
  return sql<string[]>`array_remove(${column('former_names')} || ${column('new_code')} || array(
    select unnest(array[retired.code, retired.new_code, retired.short_name] || retired.former_names) from areas.area retired
    where retired.successor_code = ${column('code')} and not retired.is_withdrawn), null)`
}

/** Returns the code of a township's county, or of a village's township. */
export const parentCodeOf = (code: string): string => code.slice(0, code.endsWith('000') ? 6 : 9).padEnd(12, '0')

/** Lists the keys of the retired areas that this one took over. */
export const listPredecessorCodes = async (ctx: Context, key: string): Promise<string[]> =>
  (await ctx.query(sql<{ code: string }>`select code from areas.area where successor_code = ${key}`)).map(({ code }) => code)
