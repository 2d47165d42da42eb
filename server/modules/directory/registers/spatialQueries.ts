/** Spatial queries on register entries: the grid that contains a point, and the entries shown on a map. */
import { areaCodePrefix } from '#modules/directory/areas'
import { type Context, type Node, type LocalizedText, sql } from '#platform'
import { isOutline, type Outline, type Spot } from '#procedures'
import { isCurrentEntry, isActiveIn } from './read.ts'

/** In millionths of a degree. PostgreSQL treats products below 0.000001 as zero, so in degrees a border would be tens of metres wide. */
const asPoint = (spot: Spot): string => `(${spot.map((degrees) => Math.round(degrees * 1e6)).join()})`

/** Converts a form value to the format of the `outline` column. */
export const asPolygon = (answer: unknown): string | null => (isOutline(answer) ? `(${answer.map(asPoint).join()})` : null)

/** Returns the reason why this node cannot own an entry of the register, or undefined. */
export const findEntryOwnerProblem = (register: string, { kind }: Node): LocalizedText | undefined =>
  register === 'grids' && kind !== 'STATION'
    ? {
        zh: '网格须登记在村（社区）服务站。请在“基层治理 › 网格地图”中选择村（社区），或在表格“所属单位”中填写服务站。',
        en: 'Grids belong to village service stations. Select the village under Governance › Grid map, or enter its station in the sheet.',
      }
    : undefined

export interface Grid {
  id: string
  name: string
  /** The area code of the grid's station. */
  areaCode: string
  worker: string
  phone: string
}

/**
 * Finds the active grid (网格) that contains a point, including its border. If grids overlap, the smallest wins, then the lowest ID. If
 * grids of two counties contain it, none is returned, so that a county cannot capture another's reports.
 * @param within limits the search to this area, of any level
 */
export function findGrid(ctx: Context, spot: Spot, within?: string): Promise<Grid | undefined> {
  const at = sql`${asPoint(spot)}::point`
  return ctx.find(sql<Grid>`
    with around as (
      select e.id, e.name, e.county, g.area_code, e.answers, e.outline
      from registers.entry e join agencies.agency g on g.id = e.organisation_id and g.kind = 'STATION'
      where ${isActiveIn('grids')} and box(e.outline) @> box(${at}) and e.outline @> ${at} and starts_with(g.area_code, ${areaCodePrefix(within ?? '')}))
    select id, name, area_code, answers ->> 'worker' as worker, answers ->> 'phone' as phone from around
    where (select count(distinct county) from around) = 1 order by area(path(outline)), id limit 1`)
}

/** More than the largest county has. */
const maxMapEntries = 5000

/**
 * Lists the entries with an outline or point that belong to organisations and agencies in a village, township or county. For a higher area,
 * lists only that level's own entries.
 */
export const listMapEntries = (ctx: Context, area: string) =>
  ctx.query(sql<{ id: string; name: string; outline: Outline | null; spot: Spot | null }>`
    select e.id, e.name, e.answers -> 'outline' as outline, e.answers -> 'spot' as spot from registers.entry e
    where e.county = ${area.slice(0, 6)} and ${isCurrentEntry} and (e.outline is not null or e.answers ? 'spot')
      and starts_with(coalesce((select area_code from agencies.agency where id = e.organisation_id),
        (select area_code from organisations.organisation where id = e.organisation_id)), ${areaCodePrefix(area)})
    order by e.path, e.name limit ${maxMapEntries}`)
