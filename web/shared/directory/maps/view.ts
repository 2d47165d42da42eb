/**
 * Map viewport maths. Coordinates are projected once onto a 1 × 1 world (Web Mercator, like the tiles), so panning and zooming only
 * multiply and add.
 */
import { geoMercator } from 'd3-geo'
import { degreeMetres, rounded, type Spot } from '#procedures'

/** A point in world units or in pixels. x grows to the right and y downwards. */
export type Flat = [x: number, y: number]

export interface Size {
  width: number
  height: number
}

export interface View extends Size {
  centre: Flat
  /** The width of the world in pixels. */
  scale: number
}

const mercator = geoMercator()
  .scale(0.5 / Math.PI)
  .translate([0.5, 0.5])
/** `least` fits a province on a phone, `fitted` shows a few streets, and `most` shows a few houses. */
const scales = { least: 2 ** 13, fitted: 2 ** 25, most: 2 ** 28 }
const between = (least: number, value: number, most: number) => Math.min(most, Math.max(least, value))

export const flatOf = (spot: Spot): Flat => mercator([...spot]) ?? [0, 0]
export const middleOf = ({ width, height }: Size): Flat => [width / 2, height / 2]

export const pixelOf = ({ centre, scale, width, height }: View, flat: Flat): Flat => [
  (flat[0] - centre[0]) * scale + width / 2,
  (flat[1] - centre[1]) * scale + height / 2,
]

export const flatAt = ({ centre, scale, width, height }: View, [x, y]: Flat): Flat => [
  (x - width / 2) / scale + centre[0],
  (y - height / 2) / scale + centre[1],
]

export const spotAt = (view: View, pixel: Flat): Spot => rounded(mercator.invert?.(flatAt(view, pixel)) ?? [0, 0])
export const isInSight = ({ width, height }: Size, [x, y]: Flat): boolean => x >= 0 && x <= width && y >= 0 && y <= height
export const distance = (a: Flat, b: Flat): number => Math.hypot(a[0] - b[0], a[1] - b[1])

/** Returns the bounding box of the points. */
export function boxOf(flats: readonly Flat[]): Size & { centre: Flat } {
  let [left, top, right, bottom] = [1, 1, 0, 0]
  for (const [x, y] of flats) [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x), Math.max(bottom, y)]
  return { centre: [(left + right) / 2, (top + bottom) / 2], width: right - left, height: bottom - top }
}

/** Returns a view that contains all points, with a margin. */
export function fitted(size: Size, flats: readonly Flat[]): View {
  const { centre, width, height } = boxOf(flats)
  return { ...size, centre, scale: between(scales.least, 0.84 * Math.min(size.width / width, size.height / height), scales.fitted) }
}

/** Pans the view so that pixel `from` moves to pixel `to`, and zooms by `factor`. */
export function moved(view: View, from: Flat, to: Flat, factor = 1): View {
  const scale = between(scales.least, view.scale * factor, scales.most)
  return { ...view, scale, centre: flatAt({ ...view, scale, centre: flatAt(view, from) }, [view.width - to[0], view.height - to[1]]) }
}

/** Returns a round distance for the scale bar that is at most 100 pixels long. */
export function scaleBar(view: View): { metres: number; pixels: number } {
  const ofPixel = (360 * degreeMetres * Math.cos((spotAt(view, middleOf(view))[1] * Math.PI) / 180)) / view.scale
  const power = 10 ** Math.floor(Math.log10(100 * ofPixel))
  const metres = power * ([5, 2].find((times) => times * power <= 100 * ofPixel) ?? 1)
  return { metres, pixels: metres / ofPixel }
}
