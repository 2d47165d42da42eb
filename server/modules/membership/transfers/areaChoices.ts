/** The country's provinces, prefectures and counties as choices of a form, to locate an organisation that is not on the platform. */
import type { ChoiceProvider } from '#modules/core/cases'
import { type Division, isGrouping, readDivisions, shortName } from '#modules/directory/areas'
import { type Context, normalizeTypedPinyin, sql } from '#platform'
import { type Answers, type Chosen, isChosen } from '#procedures'
import { areaDistance } from '#rules'

type Area = Pick<Division, 'code' | 'name' | 'above'> & { shortName: string; pinyin?: string; initials?: string }

/** A choice needs a UUID. An area's is this prefix and its twelve-digit code. */
const idPrefix = '00000000-0000-8000-8000-'
const maxChoices = 30
let bundled: Area[] | undefined

/** Loads the areas by code. Stored areas replace bundled ones, because an office may have updated them. */
async function loadAreas(ctx: Context): Promise<Map<string, Area>> {
  bundled ??= (await readDivisions('', 'COUNTY')).map((area) => ({ ...area, shortName: shortName(area.name) }))
  const stored = await ctx.query(sql<Area>`
    select code, name, above, short_name, pinyin, initials from areas.area where level in ('PROVINCE', 'PREFECTURE', 'COUNTY')`)
  return new Map([...bundled, ...stored].filter(({ code }) => !isGrouping(code)).map((area) => [area.code, area]))
}

const withAncestors = (areas: Map<string, Area>, { above, code }: Area): Area[] => [...above, code].flatMap((each) => areas.get(each) ?? [])

function toChoice(areas: Map<string, Area>, area: Area): Chosen {
  const id = idPrefix + area.code
  return {
    entryId: id,
    organisationId: id,
    name: withAncestors(areas, area)
      .map((each) => each.shortName)
      .join(''),
  }
}

/** Finds the choice for the county, or else the prefecture or province, in which an area lies. */
export async function findAreaChoice(ctx: Context, code: string): Promise<Chosen | undefined> {
  const areas = await loadAreas(ctx)
  const [area] = [6, 4, 2].flatMap((digits) => areas.get(code.slice(0, digits).padEnd(12, '0')) ?? [])
  return area && toChoice(areas, area)
}

/** Searches by name (蒙自, 红河蒙自, 红河州蒙自市), and in the own province also by pinyin. The nearest areas come first. */
export const listAreaChoices: ChoiceProvider = async (ctx, { from, q = '', id }) => {
  const areas = await loadAreas(ctx)
  const text = normalizeTypedPinyin(q.replaceAll(/\s/g, '')).toLowerCase()
  const matches = (area: Area) => {
    const line = withAncestors(areas, area)
    const spellings = [line.map(({ name }) => name), line.map((each) => each.shortName), line.map((each) => each.shortName.slice(0, -1))]
    return spellings.some((parts) => parts.join('').includes(text)) || [area.pinyin, area.initials].some((each) => each?.startsWith(text))
  }
  const rank = ({ code }: Area) => ['LOCAL', 'PREFECTURE', 'PROVINCE'].indexOf(areaDistance(from?.county ?? '', code))
  return [...areas.values()]
    .filter((area) => (id === undefined ? matches(area) : idPrefix + area.code === id))
    .toSorted((one, other) => rank(one) - rank(other))
    .slice(0, maxChoices)
    .map((area) => ({ ...toChoice(areas, area), organisationName: '' }))
}

/** Returns the code of the area or province that a form names, or null if it names none. */
export function outsideAreaOf({ area, province }: Answers): string | null {
  if (isChosen(area)) return area.entryId.slice(idPrefix.length)
  return typeof province === 'string' ? province : null
}

/** Returns the answer `distance`, or no answer if the other area is unknown. */
export const distanceAnswer = (county: string, other: string | null): Answers =>
  other === null ? {} : { distance: areaDistance(county, other) }

/** Checks whether a transfer goes to a civilian organisation outside the platform. Its letter can also be sent as a signed file. */
export const goesToOutsideArea = ({ where }: Answers): boolean => where === 'OUTSIDE' || where === 'ELSEWHERE'
