/** Distinguishes members of a branch who have the same name: 王伟（第一党小组） and 王伟（第二党小组）. */
import { namesOf } from '#modules/directory/organisations'
import { type Context, type LocalizedText, sql } from '#platform'

interface Person {
  id: string
  name: string
  groupId: string | null
  born: number
}

/**
 * Returns a distinguishing label for each namesake: their group, or else their birth year.
 * @param tellsYears whether the reader may see birth years; ordinary members may not
 */
export async function disambiguateNames(
  ctx: Context,
  county: string,
  people: readonly { memberId: string; name: string }[],
  tellsYears: boolean,
): Promise<Map<string, LocalizedText>> {
  const namesakes = [...Map.groupBy(people, ({ name }) => name).values()].filter(({ length }) => length > 1).flat()
  if (namesakes.length === 0) return new Map()
  const rows = await ctx.query(sql<Person>`
    select id, name, group_id, extract(year from born_on)::int as born from members.member
    where county = ${county} and id = any(${namesakes.map(({ memberId }) => memberId)}::uuid[])`)
  const groups = await namesOf(
    ctx,
    rows.flatMap(({ groupId }) => groupId ?? []),
  )
  return new Map(
    rows.flatMap((row): [string, LocalizedText][] => {
      const group = groups.get(row.groupId ?? '')
      const isAlone = rows.filter(({ name, groupId }) => name === row.name && groupId === row.groupId).length === 1
      if (group !== undefined && isAlone) return [[row.id, { zh: group, en: group }]]
      return tellsYears ? [[row.id, { zh: `${row.born}年生`, en: `born ${row.born}` }]] : []
    }),
  )
}
