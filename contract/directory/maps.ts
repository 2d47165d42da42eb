/** Maps (地图): an area's grids, sites and official base maps. A spot is [longitude, latitude] in degrees, as in GeoJSON. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams } from '../schemas.ts'

/** @deprecated Yunnan's bounding box. Use `bounds` of `getMap`. */
export const province = { west: 97, east: 107, south: 20.5, north: 30 }
export const tileZooms = { least: 5, most: 18 }
export const baseKinds = vocabulary({ BOUNDARIES: { zh: '官方边界', en: 'Official boundaries' }, TILES: { zh: '天地图', en: 'Tianditu' } })
export const mostFileBytes = 4_000_000

/** The systems in which coordinates may be entered. They are stored and returned in CGCS2000, which is also the default. */
export const coordinateSystems = vocabulary({
  CGCS2000: { zh: 'CGCS2000 / WGS-84（天地图、北斗、GPS）', en: 'CGCS2000 / WGS-84 (Tianditu, BeiDou, GPS)' },
  GCJ02: { zh: 'GCJ-02（高德、腾讯）', en: 'GCJ-02 (Amap, Tencent)' },
  BD09: { zh: 'BD-09（百度）', en: 'BD-09 (Baidu)' },
})
export type CoordinateSystem = (typeof coordinateSystems)[number]

const Spot = z.tuple([z.number(), z.number()]).readonly()
const Outline = z.array(Spot).readonly()
const areaParams = z.strictObject({ code: z.string().regex(/^\d{12}$/, '区划代码须为 12 位数字 / an area code has twelve digits') })
const Index = z.coerce.number().int().min(0)

export const getMap = operation({
  id: 'maps.getMap',
  method: 'GET',
  path: '/maps/:code',
  summary: { zh: '查询区划内的网格、场所和官方边界', en: "Get an area's grids, sites and official boundaries" },
  access: { public: true },
  params: areaParams,
  returns: z.object({
    grids: z.array(z.object({ id: Id, name: z.string(), outline: Outline })),
    /** Register entries that have coordinates. */
    sites: z.array(z.object({ id: Id, name: z.string(), spot: Spot })),
    /** `code` is the area code that the file gives. `own` is true if the boundary is known to lie inside this area. */
    boundaries: z.array(z.object({ name: z.string(), code: z.string().nullable(), rings: z.array(Outline), own: z.boolean() })),
    /** The base maps that apply here, each with the area it was loaded for and its approval number (审图号). */
    bases: z.array(z.object({ kind: z.enum(baseKinds), areaCode: z.string(), approval: z.string() })),
    /** The rectangle around the area's province, in degrees. Base maps are limited to it. */
    bounds: z.object({ west: z.number(), east: z.number(), south: z.number(), north: z.number() }),
  }),
  fails: ['NOT_FOUND'],
})

export const getTile = operation({
  id: 'maps.getTile',
  method: 'GET',
  path: '/maps/:code/tile',
  summary: { zh: '获取天地图瓦片（服务器代理）', en: 'Get a Tianditu tile through the server' },
  access: { public: true },
  params: areaParams,
  query: z.strictObject({ layer: z.enum(['ground', 'names']), z: Index.min(tileZooms.least).max(tileZooms.most), x: Index, y: Index }),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

const agencyHeadAccess = { may: 'change:agency', within: 'agencyId', expect: { AGENCY_HEAD: ['own', 'child'] } } as const

export const putBase = operation({
  id: 'maps.putBase',
  method: 'PUT',
  path: '/agencies/:agencyId/base-map',
  slow: true,
  summary: {
    zh: '载入本地官方边界或天地图并登记审图号',
    en: 'Load official boundaries or Tianditu for this area, with the approval number',
  },
  access: agencyHeadAccess,
  bodyLimit: 2 * mostFileBytes,
  params: idParams('agencyId'),
  body: z.strictObject({
    kind: z.enum(baseKinds),
    /** The content of a GeoJSON file, or the tile URL with its API key. */
    source: z.string().max(mostFileBytes),
    /** The system of a GeoJSON file. Default: CGCS2000. */
    coordinateSystem: z.enum(coordinateSystems).optional(),
    /** Fetches one tile first, and refuses a key that does not work. Off by default, because a server may have no outbound access yet. */
    verify: z.boolean().optional(),
    approval: z
      .string()
      .trim()
      .regex(
        /^[\u4e00-\u9fff]{0,6}G?S[\u4e00-\u9fff]? ?[(（〔]\d{4}[)）〕] ?\d{1,6} ?号$/,
        '请输入完整的审图号，如 云S(2026)001号 / enter the map approval number as printed, such as 云S(2026)001号',
      ),
  }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const removeBase = operation({
  id: 'maps.removeBase',
  method: 'DELETE',
  path: '/agencies/:agencyId/base-map',
  summary: { zh: '移除本地底图', en: 'Remove a base map of this area' },
  access: agencyHeadAccess,
  params: idParams('agencyId'),
  query: z.strictObject({ kind: z.enum(baseKinds) }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const apiTag = { name: 'maps', description: '地图 / Maps' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'maps.base.loaded': { zh: '导入底图', en: 'Import a base map' },
  'maps.base.removed': { zh: '移除底图', en: 'Remove a base map' },
}
