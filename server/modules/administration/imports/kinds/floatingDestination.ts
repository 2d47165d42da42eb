/** Finds the area in a written destination, anywhere in the country: 广东深圳, 浙江省义乌市福田街道, 昆明. */
import { type Division, readDivisions, shortName } from '#modules/directory/areas'
import { compact } from '../spreadsheet/cells.ts'

interface Match {
  area: Division
  /** The text after the names of areas. */
  rest: string
}

type AreaIndex = ReadonlyMap<string, Division[]>

const regionStemOf = (name: string): string => shortName(name).replace(/(?<=..)((壮族|回族|维吾尔)?自治区|地区|新区|[省市州县区盟旗])$/, '')

/** Lists every way to read the start of a text as areas, each inside the one before. */
function listMatches(index: AreaIndex, text: string, parent?: Division): Match[] {
  return (index.get(text.slice(0, 2)) ?? []).flatMap((area) => {
    if (parent !== undefined && !area.above.includes(parent.code)) return []
    const fullName = [area.name, shortName(area.name)].find((each) => text.startsWith(each))
    const name = fullName ?? regionStemOf(area.name)
    if (!text.startsWith(name)) return []
    const rest = text.slice(name.length).replace(/^[-/,、]/, '')
    // 中山路 and 东方红公司 only begin like the name of an area.
    const isOtherName = /^([东西南北中]?路|街|大道|[镇乡村])/.test(rest) || (parent === undefined && area.level === 'COUNTY' && rest !== '')
    return fullName === undefined && isOtherName ? [] : [{ area, rest }, ...listMatches(index, rest, area)]
  })
}

/** Loads the provinces, prefectures and counties, by the first two characters of their names. */
export const loadAreaIndex = async (): Promise<AreaIndex> => Map.groupBy(await readDivisions('', 'COUNTY'), ({ name }) => name.slice(0, 2))

/**
 * Prefers the reading that uses most of the text, then the higher area, then the home province.
 * @returns undefined if the text starts with no area, or with a name that several have
 */
export function findDestination(index: AreaIndex, text: string, homeCounty: string): Match | undefined {
  const isAway = ({ area }: Match) => Number(!area.code.startsWith(homeCounty.slice(0, 2)))
  const compare = (a: Match, b: Match) =>
    a.rest.length - b.rest.length || a.area.above.length - b.area.above.length || isAway(a) - isAway(b)
  const [best, ...others] = listMatches(index, compact(text)).toSorted(compare)
  return best === undefined || others.some((other) => other.area !== best.area && compare(best, other) === 0) ? undefined : best
}
