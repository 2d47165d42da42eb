/** Divides the demo's province into the places of the guided tours, and parts that are added in the background (ADR 0009). */
import { type Division, readDivisions, shortName } from '#modules/directory/areas'
import type { DemoPart } from '#platform'
import type { NewOrganisation } from '../add.ts'
import { countiesInFull, type DemoArea, demoOrganisations } from './data.ts'

/** 金水河镇, 盘河镇 and 东瓜镇. */
const tourTownships = ['532530102', '530602104', '532301102']
const toursName = 'tours'

let organisations: Promise<NewOrganisation[]> | undefined

/** All organisations of the demo, parents first. */
export const listDemoOrganisations = (): Promise<NewOrganisation[]> =>
  (organisations ??= readDivisions('53').then((divisions) => {
    const areasOf = (level: Division['level']): DemoArea[] =>
      divisions.filter((area) => area.level === level).map((area) => ({ ...area, shortName: shortName(area.name) }))
    return demoOrganisations({
      province: areasOf('PROVINCE'),
      prefectures: areasOf('PREFECTURE'),
      counties: areasOf('COUNTY'),
      townships: areasOf('TOWNSHIP'),
      villages: areasOf('VILLAGE'),
    })
  }))

/** A later part is one township of a fully seeded county, or the other counties of one prefecture. */
function partNameOf({ areaCode, county }: NewOrganisation): string {
  const township = areaCode.slice(0, 9)
  if (areaCode.endsWith('000000')) return toursName
  if (!countiesInFull.includes(county)) return areaCode.slice(0, 4)
  return areaCode.endsWith('000') || tourTownships.includes(township) ? toursName : township
}

/** The tours' part, then the others in the order of seeding. Prefectures come first, so that the province's map fills early. */
export async function listDemoParts(): Promise<[tours: DemoPart, ...later: DemoPart[]]> {
  const groups = Map.groupBy(await listDemoOrganisations(), partNameOf)
  const toPart = (name: string): DemoPart => {
    const rows = groups.get(name) ?? []
    const counties = [...new Set(rows.map(({ county }) => county))]
    return {
      name,
      counties: name === toursName ? countiesInFull : counties.filter((county) => !countiesInFull.includes(county)),
      nodeIds: rows.map(({ id }) => id),
    }
  }
  const later = [...groups.keys()].filter((name) => name !== toursName).toSorted((a, b) => a.length - b.length)
  return [toPart(toursName), ...later.map(toPart)]
}
