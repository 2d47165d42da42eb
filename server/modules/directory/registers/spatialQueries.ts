/** Entries on the ground: the grid in which a spot lies, and what a map shows of the registers. */
import { prefixOf } from '#modules/directory/areas'
import { type Context, type Node, type LocalizedText, sql } from '#platform'
import { isOutline, type Outline, type Spot } from '#procedures'
import { current, inUse } from './read.ts'

/** In millionths of a degree. PostgreSQL takes products below 0.000001 for nought: in degrees a border would be tens of metres wide. */
const asPoint = (spot: Spot): string => `(${spot.map((degrees) => Math.round(degrees * 1e6)).join()})`

/** An answer as the column `outline` holds it. */
export const asPolygon = (answer: unknown): string | null => (isOutline(answer) ? `(${answer.map(asPoint).join()})` : null)

/** Why an entry of this register cannot be kept at this place; undefined when it can. */
export const misplaced = (register: string, { kind }: Node): LocalizedText | undefined =>
  register === 'grids' && kind !== 'STATION'
    ? {
        zh: '网格登记在村（社区）的服务站：请在“治理 › 地图”里选到村再登记，或在表格的“所属单位”里写服务站。',
        en: 'A grid is kept at the station of a village: choose the village under Governance › Map, or name its station in the sheet.',
      }
    : undefined

export interface Grid {
  id: string
  name: string
  /** Of its station. */
  areaCode: string
  worker: string
  phone: string
}

/**
 * The grid 网格 in use in which a spot lies; its border belongs to it. Of several the smallest wins, then the lowest id; where two
 * counties claim it, none: nobody draws what happens elsewhere to themselves.
 * @param within only grids of this area, of any level
 */
export function findGrid(ctx: Context, spot: Spot, within?: string): Promise<Grid | undefined> {
  const at = sql`${asPoint(spot)}::point`
  return ctx.find(sql<Grid>`
    with around as (
      select e.id, e.name, e.county, g.area_code, e.answers, e.outline
      from registers.entry e join agencies.agency g on g.id = e.organisation_id and g.kind = 'STATION'
      where ${inUse('grids')} and box(e.outline) @> box(${at}) and e.outline @> ${at} and starts_with(g.area_code, ${prefixOf(within ?? '')}))
    select id, name, area_code, answers ->> 'worker' as worker, answers ->> 'phone' as phone from around
    where (select count(distinct county) from around) = 1 order by area(path(outline)), id limit 1`)
}

/** More than the largest county has. */
const mostDrawn = 5000

/** Entries with an outline or a spot, of organisations and agencies in a village, township or county. Above counties: their own only. */
export const listDrawn = (ctx: Context, area: string) =>
  ctx.query(sql<{ id: string; name: string; outline: Outline | null; spot: Spot | null }>`
    select e.id, e.name, e.answers -> 'outline' as outline, e.answers -> 'spot' as spot from registers.entry e
    where e.county = ${area.slice(0, 6)} and ${current} and (e.outline is not null or e.answers ? 'spot')
      and starts_with(coalesce((select area_code from agencies.agency where id = e.organisation_id),
        (select area_code from organisations.organisation where id = e.organisation_id)), ${prefixOf(area)})
    order by e.path, e.name limit ${mostDrawn}`)
