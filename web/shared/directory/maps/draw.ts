/** Draws a scene in layers, bottom first: boundaries, grids, labels, sites, marks and the current selection. */
import type { Colours } from '../../tokens.ts'
import type { Scene } from './scene.ts'
import { type Point2D, isInViewport, worldToPixel, type View } from './view.ts'

type CanvasContext = CanvasRenderingContext2D

/** SVG paths around (0, 0). */
const shapes = {
  ok: new Path2D('M-7-7H7V7H-7Z'),
  wait: new Path2D('M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0Z'),
  late: new Path2D('M0-11L10 7H-10Z'),
  accent: new Path2D('M0-10L10 0L0 10L-10 0Z'),
  site: new Path2D('M0-9L8-2V7H-8V-2Z'),
  pin: new Path2D('M0 0L-9-16a10.5 10.5 0 1 1 18 0ZM-3-21a3 3 0 1 0 6 0a3 3 0 1 0-6 0Z'),
}
/** Up to `maxLabelledMarks` visible marks get labels. More than `crowdThreshold` are drawn small. */
const [maxLabelledMarks, crowdThreshold] = [12, 300]
const maxLabels = 150

/** @param edge the stroke colour. Omit it on a crowded map, where strokes take most of the drawing time. */
function drawShape(context: CanvasContext, shape: Path2D, [x, y]: Point2D, size: number, colour: string, edge?: string): void {
  context.save()
  context.transform(size, 0, 0, size, x, y)
  if (edge !== undefined) Object.assign(context, { strokeStyle: edge, lineWidth: 3 }).stroke(shape)
  context.fillStyle = colour
  context.fill(shape)
  context.restore()
}

/** Keeps only the first of each group of overlapping marks. */
function dropOverlapping(view: View, marks: Scene['marks']): Scene['marks'] {
  const taken = new Set<number>()
  const cells = view.scale / 8
  return marks.filter(({ at }) => {
    const cell = Math.round(at[0] * cells) * 2 ** 26 + Math.round(at[1] * cells)
    return !taken.has(cell) && taken.add(cell)
  })
}

function drawOutline(
  context: CanvasContext,
  view: View,
  rings: readonly Point2D[][],
  colour: string,
  lineWidth: number,
  shade: number,
): void {
  for (const ring of rings) {
    context.beginPath()
    for (const point of ring) context.lineTo(...worldToPixel(view, point))
    context.closePath()
    if (shade > 0) Object.assign(context, { fillStyle: colour, globalAlpha: shade }).fill()
    Object.assign(context, { strokeStyle: colour, globalAlpha: 1, lineWidth }).stroke()
  }
}

/** Draws labels in order, skipping any that would overlap an earlier label or a mark. */
function drawLabels(
  context: CanvasContext,
  names: readonly { name: string; pixel: Point2D }[],
  fontPixels: number,
  marks: readonly Point2D[],
): void {
  const taken = marks.map(([x, y]) => ({ x, y, half: fontPixels / 2 }))
  for (const { name, pixel } of names.slice(0, maxLabels)) {
    const [x, y, half] = [...pixel, context.measureText(name).width / 2 + 2]
    if (taken.some((other) => Math.abs(other.x - x) < other.half + half && Math.abs(other.y - y) < fontPixels + 2)) continue
    taken.push({ x, y, half })
    context.strokeText(name, x, y)
    context.fillText(name, x, y)
  }
}

/** @param chosen one spot, or the corners of an outline */
export function drawScene(context: CanvasContext, view: View, scene: Scene, chosen: Point2D[], colours: Colours): void {
  const { fontSize, fontFamily } = getComputedStyle(context.canvas)
  const fontPixels = Number.parseFloat(fontSize)
  Object.assign(context, { font: `${fontSize} ${fontFamily}`, textAlign: 'center', textBaseline: 'middle', lineJoin: 'round' })
  const below = (name: string, at: Point2D) => ({ name, pixel: worldToPixel(view, [at[0], at[1] + (12 + fontPixels / 2) / view.scale]) })
  const marks = scene.marks.filter(({ at }) => isInViewport(view, worldToPixel(view, at)))
  const isCrowd = marks.length > crowdThreshold

  for (const { rings } of scene.boundaries) drawOutline(context, view, rings, colours.ink3, 2, 0)
  for (const { rings } of scene.grids) drawOutline(context, view, rings, colours.accent, 1, 0.08)
  if (isCrowd)
    for (const { tone, at } of dropOverlapping(view, marks)) drawShape(context, shapes[tone], worldToPixel(view, at), 0.4, colours[tone])

  const names = [
    ...marks.flatMap(({ name, count = 1, at }) => {
      const label = `${marks.length > maxLabelledMarks ? '' : name.replace(/^(.{14}).+/su, '$1…')} ${count > 1 ? `×${count}` : ''}`.trim()
      return label === '' || isCrowd ? [] : below(label, at)
    }),
    ...[...scene.grids, ...scene.boundaries].flatMap(({ name, centre, width }) =>
      width * view.scale < 3 * fontPixels ? [] : { name, pixel: worldToPixel(view, centre) },
    ),
    ...scene.sites.map(({ name, at }) => below(name, at)),
  ].filter(({ pixel }) => isInViewport(view, pixel))
  drawLabels(
    Object.assign(context, { fillStyle: colours.ink, strokeStyle: colours.surface, lineWidth: 3 }),
    names,
    fontPixels,
    marks.length > maxLabelledMarks ? [] : marks.map(({ at }) => worldToPixel(view, at)),
  )

  for (const { at } of scene.sites) drawShape(context, shapes.site, worldToPixel(view, at), 1, colours.surface, colours.ink2)
  if (!isCrowd)
    for (const { tone, at } of marks)
      drawShape(context, shapes[tone], worldToPixel(view, at), fontPixels / 14, colours[tone], colours.surface)
  const corners = chosen.map((point) => worldToPixel(view, point))
  if (chosen.length > 1) drawOutline(context, view, [chosen], colours.ink, 2, 0.1)
  for (const pixel of corners.slice(0, -1)) drawShape(context, shapes.wait, pixel, 0.5, colours.ink, colours.surface)
  for (const pixel of corners.slice(-1)) drawShape(context, shapes.pin, pixel, 1, colours.ink, colours.surface)
}
