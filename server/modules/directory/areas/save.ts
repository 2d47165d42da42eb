/** Adds, renames, recodes and retires townships and villages. Callers serialise these changes with `lockAgencies`. */
import { type Context, type LocalizedText, put, sql, type TableRow, validationError } from '#platform'
import { parentCodeOf } from './codes.ts'
import { shortName, toPinyin } from './names.ts'

export type StoredArea = Pick<
  TableRow<'areas.area'>,
  'code' | 'name' | 'shortName' | 'level' | 'parentCode' | 'above' | 'formerNames' | 'successorCode'
> & { officialCode: string }

/** Lists the county that a code lies in, with its townships and villages, parents first. Includes retired areas. */
export const listCountyAreas = (ctx: Context, code: string): Promise<StoredArea[]> =>
  ctx.query(sql<StoredArea>`
    select code, coalesce(new_code, code) as official_code, name, short_name, level, parent_code, above, former_names, successor_code
    from areas.area where code between ${code.slice(0, 6).padEnd(12, '0')} and ${code.slice(0, 6).padEnd(12, '9')} and not is_withdrawn order by code`)

/** Finds an area by its key or its official code. */
export const findByCode = (areas: readonly StoredArea[], code: string): StoredArea | undefined =>
  areas.find((area) => area.officialCode === code || area.code === code)

/** Returns the reason why an area cannot have this name, or undefined. */
export function findNameProblem(
  areas: readonly StoredArea[],
  { code, parentCode }: Pick<StoredArea, 'code' | 'parentCode'>,
  name: string,
): LocalizedText | undefined {
  const short = shortName(name)
  const parent = findByCode(areas, parentCode ?? '')?.shortName
  return areas.some(
    (area) => area.parentCode === parentCode && area.code !== code && area.successorCode === null && area.shortName === short,
  )
    ? { zh: `${parent}已有${short}，请核对名称。`, en: `${parent} has an area called ${short}. Check the name.` }
    : undefined
}

/** Returns the reason why an area cannot get this official code, or undefined. A code is never reused, so that old links stay right. */
export function findCodeProblem(areas: readonly StoredArea[], area: StoredArea, code: string): LocalizedText | undefined {
  const parent = findByCode(areas, area.parentCode ?? '')
  if (code.endsWith('000000') || parentCodeOf(code) !== parent?.officialCode) {
    const pattern = area.level === 'TOWNSHIP' ? `${area.code.slice(0, 6)}×××000` : `${parent?.officialCode.slice(0, 9)}×××`
    return {
      zh: `${area.shortName}的代码应为 ${pattern}。改变隶属的，请先在新的上级下新增，再办理撤并。`,
      en: `The code of ${area.shortName} must be ${pattern}. To move it, add it under its new parent and merge it into that area.`,
    }
  }
  const holder = findByCode(areas, code)
  return holder === undefined || holder.code === area.code
    ? undefined
    : { zh: `该代码属于${holder.shortName}，请核对。`, en: `This is the code of ${holder.shortName}. Check it.` }
}

/** Sets an official code that `findCodeProblem` accepts. A township's villages get its first nine digits. */
export async function recodeArea(ctx: Context, key: string, code: string): Promise<void> {
  await ctx.query(sql`
    update areas.area set new_code = nullif(case when code = ${key} then ${code} else ${code.slice(0, 9)} || right(coalesce(new_code, code), 3) end, code)
    where ${key} in (code, parent_code) and not is_withdrawn`)
}

/** Sets a name that has been checked. The earlier name stays searchable. */
export async function renameArea(ctx: Context, key: string, name: string): Promise<void> {
  const short = shortName(name)
  const { pinyin, initials } = toPinyin(short)
  await ctx.query(sql`
    update areas.area set name = ${name}, short_name = ${short}, pinyin = ${pinyin}, initials = ${initials},
      former_names = array_remove(former_names || short_name, ${short}) where code = ${key}`)
}

const recountChildren = (ctx: Context, key: string | null) =>
  ctx.query(sql`
    update areas.area a set children = (select count(*) from areas.area c where c.parent_code = a.code and c.retired_on is null) where code = ${key}`)

/**
 * Retires an area from today. Its row stays, so that history keeps its name and seeding cannot add it again.
 * @param isWithdrawn it was added by mistake, and may be added again
 */
export async function retireArea(ctx: Context, area: StoredArea, successorCode: string, isWithdrawn = false): Promise<void> {
  await ctx.query(sql`
    update areas.area set successor_code = ${successorCode}, retired_on = coalesce(retired_on, platform.today())
    where ${area.code} in (code, successor_code)`)
  if (isWithdrawn) await ctx.query(sql`update areas.area set is_withdrawn = true, new_code = null where code = ${area.code}`)
  await recountChildren(ctx, area.parentCode)
}

/** Adds an area whose name and code have been checked. @returns its key, which always starts with the digits of its parent's key */
export async function addArea(ctx: Context, areas: readonly StoredArea[], parent: StoredArea, code: string, name: string): Promise<string> {
  const isTownship = code.endsWith('000')
  let key = isTownship ? code : parent.code.slice(0, 9) + code.slice(9)
  // A recoded sibling may hold this key. Count down from the end of the same hundred, which tells a community from a village.
  for (let last = 99; findByCode(areas, key) !== undefined; last -= 1) key = `${key.slice(0, 10)}${String(last).padStart(2, '0')}`
  const short = shortName(name)
  const place = { level: isTownship ? 'TOWNSHIP' : 'VILLAGE', parentCode: parent.code, above: [...parent.above, parent.code] }
  const state = { newCode: key === code ? null : code, successorCode: null, retiredOn: null, isWithdrawn: false }
  await ctx.query(put('areas.area', ['code'], { code: key, name, shortName: short, ...toPinyin(short), ...place, ...state }))
  await recountChildren(ctx, parent.code)
  return key
}

/**
 * Adds or renames an area. The parent follows from the code: 6 digits of the county, 3 of the township, 3 of the village.
 * @param input.isNew guards against a mistyped code, which would otherwise rename another place or add one
 * @returns its key, and the everyday name before and after; `before` is undefined for a new area
 * @throws DomainError INVALID
 */
export async function saveArea(
  ctx: Context,
  { areaCode: code, name, isNew }: { areaCode: string; name: string; isNew: boolean },
): Promise<{ code: string; before: string | undefined; after: string }> {
  const areas = await listCountyAreas(ctx, code)
  const parentCode = parentCodeOf(code)
  const [parent, stored] = [findByCode(areas, parentCode), findByCode(areas, code)]
  const short = shortName(name)
  const invalidCode = (zh: string, en: string) => validationError('INVALID', 'body.areaCode', zh, en)
  if (parent?.successorCode !== null)
    throw invalidCode(
      `上级区划 ${parentCode} 不存在。请核对代码，或先新增所在乡镇。`,
      `There is no area ${parentCode}. Check the code, or add the township first.`,
    )
  if (!isNew && stored === undefined)
    throw invalidCode('该区划代码不存在，请核对或改为新增。', 'No area has this code. Check it, or add the area.')
  if (stored === undefined && parent.officialCode !== parentCode)
    throw invalidCode(
      `${parent.shortName}的代码已改为 ${parent.officialCode}，请使用新代码。`,
      `${parent.shortName} now has the code ${parent.officialCode}. Use the new code.`,
    )
  if (stored !== undefined && stored.successorCode !== null)
    throw invalidCode(
      `${stored.shortName}已撤并，其代码不再使用，请核对。`,
      `${stored.shortName} is retired and its code is not reused. Check it.`,
    )
  if (isNew && stored !== undefined && stored.shortName !== short)
    throw invalidCode(
      `该代码属于${stored.shortName}，请核对，或改为更名。`,
      `This is the code of ${stored.shortName}. Check it, or rename that area.`,
    )
  const problem = findNameProblem(areas, stored ?? { code, parentCode: parent.code }, name)
  if (problem !== undefined) throw validationError('INVALID', 'body.name', problem.zh, problem.en)
  if (stored !== undefined) await renameArea(ctx, stored.code, name)
  return { code: stored?.code ?? (await addArea(ctx, areas, parent, code, name)), before: stored?.shortName, after: short }
}
