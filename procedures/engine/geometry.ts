/**
 * A map point chosen by a user; movements are never tracked. Longitude and latitude in degrees, in GeoJSON order. The datum is CGCS2000,
 * which matches WGS 84 to within a metre.
 */

export type Spot = readonly [east: number, north: number]

/** The vertices of a polygon, in either direction. The last connects to the first. */
export type Outline = readonly Spot[]

export const maxOutlineCorners = 500

export const isSpot = (value: unknown): value is Spot =>
  Array.isArray(value) && value.length === 2 && value.every((n, i) => typeof n === 'number' && Math.abs(n) <= (i === 0 ? 180 : 85))

export const isOutline = (value: unknown): value is Outline =>
  Array.isArray(value) && value.length >= 3 && value.length <= maxOutlineCorners && value.every(isSpot)

/** Length of one degree of latitude. */
export const metresPerDegree = 111_195

/** Calculates the straight-line distance. Accurate to 0.1% within a county. */
export const metresBetween = ([e1, n1]: Spot, [e2, n2]: Spot): number =>
  Math.hypot((e1 - e2) * Math.cos(((n1 + n2) * Math.PI) / 360), n1 - n2) * metresPerDegree

/** Rounds to six decimals, about 10 cm. */
export const roundSpot = ([east, north]: Spot): Spot => [Number(east.toFixed(6)), Number(north.toFixed(6))]

/** Returns 1 if c is left of the line from a to b, -1 if it is right of it, and 0 if it is on it (within rounding error). */
const orientation = (a: Spot, b: Spot, c: Spot): number =>
  Math.sign(Math.round(((b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])) * 1e12))

/** Checks that a polygon has an area and that no edges cross. Takes O(n²) time. */
export function isSimplePolygon(outline: Outline): boolean {
  const edges = outline.map((from, n) => ({ from, to: outline[(n + 1) % outline.length] ?? from }))
  type Edge = (typeof edges)[number]
  const separates = ({ from, to }: Edge, other: Edge) => orientation(from, to, other.from) * orientation(from, to, other.to) < 0
  return (
    edges.some(({ from, to }) => orientation(from, to, outline[0] ?? from) !== 0) &&
    !edges.some((one, n) => edges.slice(n + 2).some((other) => separates(one, other) && separates(other, one)))
  )
}

/** Returns the points in an answer: one for a spot, the vertices for an outline, otherwise none. */
export const extractSpots = (value: unknown): Spot[] => (isSpot(value) ? [value] : Array.isArray(value) ? value.filter(isSpot) : [])

/** Formats a spot or outline for a text input or spreadsheet cell: `101.52, 25.05; 101.53, 25.05; …`. */
export const formatCoordinates = (value: unknown): string =>
  typeof value === 'string'
    ? value
    : extractSpots(value)
        .map((spot) => spot.join(', '))
        .join('; ')

/** Parses a spot or outline with any of the usual separators. Invalid text is returned unchanged for `findViolation` to report. */
export function parseCoordinates(type: 'spot' | 'outline', text: string): Spot | Outline | string {
  const numbers = text
    .normalize('NFKC')
    .split(/[\s,;、°()[\]]+/)
    .filter(Boolean)
    .map(Number)
  if (type === 'spot') return isSpot(numbers) ? numbers : text
  const corners = numbers.flatMap((east, n): unknown[] => (n % 2 === 0 ? [[east, numbers[n + 1]]] : []))
  return corners.every(isSpot) ? corners : text
}
