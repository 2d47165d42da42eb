/** Places on the ground: one that somebody chose, never a trail. Degrees east and north (CGCS2000, which is WGS 84 to within a metre), in the order of GeoJSON. */

export type Spot = readonly [east: number, north: number]

/** The corners of an area, either way round; the last is joined to the first. */
export type Outline = readonly Spot[]

export const mostCorners = 500

export const isSpot = (value: unknown): value is Spot =>
  Array.isArray(value) && value.length === 2 && value.every((n, i) => typeof n === 'number' && Math.abs(n) <= (i === 0 ? 180 : 85))

export const isOutline = (value: unknown): value is Outline =>
  Array.isArray(value) && value.length >= 3 && value.length <= mostCorners && value.every(isSpot)

/** Of one degree northwards. */
export const degreeMetres = 111_195

/** As the crow flies; right to one in a thousand within a county. */
export const metresBetween = ([e1, n1]: Spot, [e2, n2]: Spot): number =>
  Math.hypot((e1 - e2) * Math.cos(((n1 + n2) * Math.PI) / 360), n1 - n2) * degreeMetres

/** To six decimals, which is a hand's breadth. */
export const rounded = ([east, north]: Spot): Spot => [Number(east.toFixed(6)), Number(north.toFixed(6))]

/** On which side of the line from a to b does c lie? 0: on it, as far as numbers can tell. */
const sideOf = (a: Spot, b: Spot, c: Spot): number =>
  Math.sign(Math.round(((b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])) * 1e12))

/** Does it enclose ground, with no edge crossing another? Compares each edge with each. */
export function encloses(outline: Outline): boolean {
  const edges = outline.map((from, n) => ({ from, to: outline[(n + 1) % outline.length] ?? from }))
  type Edge = (typeof edges)[number]
  const parts = ({ from, to }: Edge, other: Edge) => sideOf(from, to, other.from) * sideOf(from, to, other.to) < 0
  return (
    edges.some(({ from, to }) => sideOf(from, to, outline[0] ?? from) !== 0) &&
    !edges.some((one, n) => edges.slice(n + 2).some((other) => parts(one, other) && parts(other, one)))
  )
}

/** The spots in an answer: one, the corners of an outline, or none. */
export const spotsIn = (value: unknown): Spot[] => (isSpot(value) ? [value] : Array.isArray(value) ? value.filter(isSpot) : [])

/** A spot or an outline as it is typed and stands in a cell: `101.52, 25.05; 101.53, 25.05; …`. */
export const groundAsText = (value: unknown): string =>
  typeof value === 'string'
    ? value
    : spotsIn(value)
        .map((spot) => spot.join(', '))
        .join('; ')

/** Parses a spot or outline with any of the usual separators. Invalid text is returned unchanged for `findViolation` to report. */
export function groundIn(type: 'spot' | 'outline', text: string): Spot | Outline | string {
  const numbers = text
    .normalize('NFKC')
    .split(/[\s,;、°()[\]]+/)
    .filter(Boolean)
    .map(Number)
  if (type === 'spot') return isSpot(numbers) ? numbers : text
  const corners = numbers.flatMap((east, n): unknown[] => (n % 2 === 0 ? [[east, numbers[n + 1]]] : []))
  return corners.every(isSpot) ? corners : text
}
