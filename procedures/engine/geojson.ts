/** Reads the polygons of a GeoJSON file (RFC 7946). Points and lines are left out. */
import type { LocalizedText } from '#rules'
import { isSpot, type Outline, roundSpot } from './geometry.ts'

export interface Boundary {
  name: string
  /** The 12-digit area code, if the file has one. */
  code: string | null
  /** The outer rings and holes of all its polygons. */
  rings: Outline[]
}

const asArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
const asRecord = (value: unknown) => (value ?? {}) as Record<string, unknown>

/** Returns the first of these properties that is a string or number. Also tries the upper-case names. */
function readProperty(properties: unknown, names: string[]): string {
  const values = names.flatMap((name) => [asRecord(properties)[name], asRecord(properties)[name.toUpperCase()]])
  return String(values.find((value) => typeof value === 'string' || typeof value === 'number') ?? '')
}

/** Parses a ring, dropping altitudes and a last point that repeats the first. Returns an empty list if a point is invalid. */
function parseRing(ring: unknown): Outline {
  const corners = asArray(ring).map((corner): unknown => asArray(corner).slice(0, 2))
  if (!corners.every(isSpot)) return []
  return (String(corners[0]) === String(corners.at(-1)) ? corners.slice(0, -1) : corners).map(roundSpot)
}

function parseFeature(feature: unknown): Boundary {
  const { geometry = feature, properties } = asRecord(feature)
  const { type, coordinates } = asRecord(geometry)
  const rings = type === 'Polygon' ? asArray(coordinates) : type === 'MultiPolygon' ? asArray(coordinates).flat() : []
  const code = readProperty(properties, ['code', 'adcode', 'xzqdm', 'pac'])
  return {
    name: readProperty(properties, ['name', 'xzqmc']).slice(0, 60).replaceAll(/\p{C}/gu, ''),
    code: /^\d{6,12}$/.test(code) ? code.padEnd(12, '0') : null,
    rings: rings.map(parseRing),
  }
}

/** @returns at least one boundary, or an error message */
export function parseGeoJsonBoundaries(text: string): Boundary[] | LocalizedText {
  let file: unknown
  try {
    file = JSON.parse(text)
  } catch {
    return { zh: '文件不是 GeoJSON 格式，请重新选择。', en: 'This is not a GeoJSON file; choose another.' }
  }
  const boundaries = asArray(asRecord(file)['features'] ?? [file])
    .map(parseFeature)
    .filter(({ rings }) => rings.length > 0)
  if (boundaries.length === 0)
    return { zh: '文件不含面要素（Polygon），请按面要素导出。', en: 'No polygons found. Export the file as polygons.' }
  if (boundaries.every(({ rings }) => rings.every((ring) => ring.length >= 3))) return boundaries
  return {
    zh: '每个面至少包含3个点，坐标须为经纬度（CGCS2000），经度在前。请转换后重新选择。',
    en: 'Each polygon needs at least 3 points in degrees (CGCS2000), longitude first. Convert the file and retry.',
  }
}
