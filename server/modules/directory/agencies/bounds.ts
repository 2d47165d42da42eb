/** The rectangle around the served area. No boundary data is shipped, because a published map needs an approval number 审图号. */
import type { Bounds, putServedBounds } from '#contract/directory/directory'
import { type Context, type Node, sql, validationError, assertUnchanged, versionOf } from '#platform'
import type { BodyOf } from '#contract/operation'
import { getServedArea } from './servedArea.ts'

type BoundingBox = readonly [west: number, east: number, south: number, north: number]

const china: BoundingBox = [73, 135.5, 3, 54]

/**
 * Bounding boxes by the first two digits of an area code. Written from general knowledge and rounded outwards; they are not survey data.
 */
const provinces: Readonly<Record<string, BoundingBox>> = {
  11: [115.2, 117.7, 39.2, 41.3],
  12: [116.5, 118.3, 38.3, 40.5],
  13: [113.2, 120.1, 35.8, 42.9],
  14: [110, 114.8, 34.3, 41],
  15: [97, 126.3, 37.2, 53.6],
  21: [118.6, 126, 38.5, 43.7],
  22: [121.4, 131.6, 40.6, 46.5],
  23: [121, 135.3, 43.2, 53.8],
  31: [120.6, 122.5, 30.4, 32.1],
  32: [116.1, 122.2, 30.5, 35.4],
  33: [117.8, 123.4, 26.8, 31.4],
  34: [114.6, 119.9, 29.2, 34.9],
  35: [115.6, 121, 23.3, 28.6],
  36: [113.3, 118.7, 24.2, 30.3],
  37: [114.6, 123, 34.1, 38.6],
  41: [110.1, 116.9, 31.1, 36.6],
  42: [108.1, 116.4, 28.8, 33.5],
  43: [108.5, 114.5, 24.4, 30.4],
  44: [109.4, 117.6, 20, 25.8],
  45: [104.2, 112.3, 20.7, 26.6],
  46: [108, 118.5, 3, 20.4],
  50: [105, 110.4, 27.9, 32.4],
  51: [97.1, 108.8, 25.8, 34.6],
  52: [103.4, 109.8, 24.4, 29.5],
  53: [97.4, 106.3, 21, 29.4],
  54: [78.2, 99.4, 26.6, 36.8],
  61: [105.2, 111.5, 31.5, 39.8],
  62: [92, 109, 32.3, 43.1],
  63: [89.2, 103.3, 31.3, 39.5],
  64: [104, 107.9, 35, 39.6],
  65: [73.3, 96.6, 34.1, 49.4],
}

/** Returns the bounding box of an area's province with a margin of one degree, because a map also shows the land across the border. */
export function getMapBounds(areaCode: string): Bounds {
  const [west, east, south, north] = provinces[areaCode.slice(0, 2)] ?? china
  return { west: west - 1, east: east + 1, south: south - 1, north: north + 1 }
}

/** Returns the bounding box entered for the served area, or that of its province by default. */
export async function getBounds(ctx: Context, areaCode: string): Promise<Bounds> {
  const [west, east, south, north] = provinces[areaCode.slice(0, 2)] ?? china
  const entered = await ctx.find(sql<Bounds>`select west, east, south, north from agencies.served_bounds where area_code = ${areaCode}`)
  return entered ?? { west, east, south, north }
}

/** Returns the bounding box with the version that `putBounds` checks. */
export async function readBounds(ctx: Context, areaCode: string): Promise<{ bounds: Bounds; boundsVersion: number }> {
  const bounds = await getBounds(ctx, areaCode)
  return { bounds, boundsVersion: versionOf(bounds) }
}

/** @param top the top organisation @throws DomainError INVALID for an empty rectangle, STALE_VERSION */
export async function putBounds(ctx: Context, top: Node, { version, ...bounds }: BodyOf<typeof putServedBounds>): Promise<void> {
  const { west, east, south, north } = bounds
  if (east <= west)
    throw validationError('INVALID', 'body.east', '东界经度须大于西界经度。', 'The eastern longitude must be above the western.')
  if (north <= south)
    throw validationError('INVALID', 'body.north', '北界纬度须大于南界纬度。', 'The northern latitude must be above the southern.')
  const { code } = await getServedArea(ctx)
  const [minWest, maxEast, minSouth, maxNorth] = provinces[code.slice(0, 2)] ?? china
  const outside = east < minWest || west > maxEast ? 'west' : north < minSouth || south > maxNorth ? 'south' : undefined
  if (outside !== undefined)
    throw validationError(
      'INVALID',
      `body.${outside}`,
      '该范围不在本省境内，请核对经纬度。',
      'This rectangle is outside the province. Check the coordinates.',
    )
  await assertUnchanged(ctx, { key: `bounds ${code}`, version, read: () => getBounds(ctx, code), next: bounds })
  await ctx.query(sql`
    insert into agencies.served_bounds (area_code, west, east, south, north) values (${code}, ${west}, ${east}, ${south}, ${north})
    on conflict (area_code) do update set west = excluded.west, east = excluded.east, south = excluded.south, north = excluded.north`)
  ctx.happened('agencies.bounds.changed', top, top.id)
}
