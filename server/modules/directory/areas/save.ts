/** Adds or renames a township or village. */
import { type Context, insert, sql, validationError } from '#platform'
import { shortName, toPinyin } from './names.ts'

/**
 * The parent follows from the code: 6 digits of the county, 3 of the township, 3 of the village.
 * @param input.isNew guards against a mistyped code, which would otherwise rename another place or add one
 * @returns the everyday name before and after; `before` is undefined for a new area
 * @throws DomainError INVALID
 */
export async function saveArea(
  ctx: Context,
  { areaCode: code, name, isNew }: { areaCode: string; name: string; isNew: boolean },
): Promise<{ before: string | undefined; after: string }> {
  const isTownship = code.endsWith('000')
  const parentCode = code.slice(0, isTownship ? 6 : 9).padEnd(12, '0')
  const near = await ctx.query(sql<{ code: string; shortName: string; above: string[]; parentCode: string }>`
    select code, short_name, above, parent_code from areas.area where ${parentCode} in (code, parent_code)`)
  const [parent, stored] = [parentCode, code].map((wanted) => near.find((area) => area.code === wanted))
  const short = shortName(name)
  const invalidCode = (zh: string, en: string) => validationError('INVALID', 'body.areaCode', zh, en)
  if (parent === undefined)
    throw invalidCode(
      `上级区划 ${parentCode} 不存在。请核对代码，或先新增所在乡镇。`,
      `There is no area ${parentCode}. Check the code, or add the township first.`,
    )
  if (!isNew && stored === undefined)
    throw invalidCode('该区划代码不存在，请核对或改为新增。', 'No area has this code. Check it, or add the area.')
  if (isNew && stored !== undefined && stored.shortName !== short)
    throw invalidCode(
      `该代码属于${stored.shortName}，请核对，或改为更名。`,
      `This is the code of ${stored.shortName}. Check it, or rename that area.`,
    )
  if (near.some((area) => area.parentCode === parentCode && area.code !== code && area.shortName === short))
    throw validationError(
      'INVALID',
      'body.name',
      `${parent.shortName}已有${short}，请核对名称。`,
      `${parent.shortName} has an area called ${short}. Check the name.`,
    )

  const place = { level: isTownship ? 'TOWNSHIP' : 'VILLAGE', parentCode, above: [...parent.above, parentCode] }
  await ctx.query(sql`
    ${insert('areas.area', { code, name, shortName: short, ...toPinyin(short), ...place })}
    on conflict (code) do update set name = excluded.name, short_name = excluded.short_name, pinyin = excluded.pinyin, initials = excluded.initials`)
  if (stored === undefined) await ctx.query(sql`update areas.area set children = children + 1 where code = ${parentCode}`)
  return { before: stored?.shortName, after: short }
}
