/** Draws a scene in layers, bottom first: boundaries, grids, labels, sites, marks and the current selection. */
import type { Colours } from '../../tokens.ts'
import type { Scene } from './scene.ts'
import { type Flat, isInSight, pixelOf, type View } from './view.ts'

type Pen = CanvasRenderingContext2D

/** SVG paths around (0, 0). */
const shapes = {
  ok: new Path2D('M-7-7H7V7H-7Z'),
  wait: new Path2D('M-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0Z'),
  late: new Path2D('M0-11L10 7H-10Z'),
  accent: new Path2D('M0-10L10 0L0 10L-10 0Z'),
  site: new Path2D('M0-9L8-2V7H-8V-2Z'),
  pin: new Path2D('M0 0L-9-16a10.5 10.5 0 1 1 18 0ZM-3-21a3 3 0 1 0 6 0a3 3 0 1 0-6 0Z'),
}
/** Up to `few` visible marks get labels. More than `crowd` are drawn small. */
const [few, crowd] = [12, 300]
const mostNames = 150

/** @param edge the stroke colour. Omit it on a crowded map, where strokes take most of the drawing time. */
function stamp(pen: Pen, shape: Path2D, [x, y]: Flat, size: number, colour: string, edge?: string): void {
  pen.save()
  pen.transform(size, 0, 0, size, x, y)
  if (edge !== undefined) Object.assign(pen, { strokeStyle: edge, lineWidth: 3 }).stroke(shape)
  pen.fillStyle = colour
  pen.fill(shape)
  pen.restore()
}

/** Keeps only the first of each group of overlapping marks. */
function thinned(view: View, marks: Scene['marks']): Scene['marks'] {
  const taken = new Set<number>()
  const cells = view.scale / 8
  return marks.filter(({ at }) => {
    const cell = Math.round(at[0] * cells) * 2 ** 26 + Math.round(at[1] * cells)
    return !taken.has(cell) && taken.add(cell)
  })
}

function outline(pen: Pen, view: View, rings: readonly Flat[][], colour: string, lineWidth: number, shade: number): void {
  for (const ring of rings) {
    pen.beginPath()
    for (const flat of ring) pen.lineTo(...pixelOf(view, flat))
    pen.closePath()
    if (shade > 0) Object.assign(pen, { fillStyle: colour, globalAlpha: shade }).fill()
    Object.assign(pen, { strokeStyle: colour, globalAlpha: 1, lineWidth }).stroke()
  }
}

/** Draws labels in order, skipping any that would overlap an earlier label or a mark. */
function write(pen: Pen, names: readonly { name: string; pixel: Flat }[], letter: number, marks: readonly Flat[]): void {
  const taken = marks.map(([x, y]) => ({ x, y, half: letter / 2 }))
  for (const { name, pixel } of names.slice(0, mostNames)) {
    const [x, y, half] = [...pixel, pen.measureText(name).width / 2 + 2]
    if (taken.some((other) => Math.abs(other.x - x) < other.half + half && Math.abs(other.y - y) < letter + 2)) continue
    taken.push({ x, y, half })
    pen.strokeText(name, x, y)
    pen.fillText(name, x, y)
  }
}

/** @param chosen one spot, or the corners of an outline */
export function draw(pen: Pen, view: View, scene: Scene, chosen: Flat[], colours: Colours): void {
  const { fontSize, fontFamily } = getComputedStyle(pen.canvas)
  const letter = Number.parseFloat(fontSize)
  Object.assign(pen, { font: `${fontSize} ${fontFamily}`, textAlign: 'center', textBaseline: 'middle', lineJoin: 'round' })
  const below = (name: string, at: Flat) => ({ name, pixel: pixelOf(view, [at[0], at[1] + (12 + letter / 2) / view.scale]) })
  const marks = scene.marks.filter(({ at }) => isInSight(view, pixelOf(view, at)))
  const isCrowd = marks.length > crowd

  for (const { rings } of scene.boundaries) outline(pen, view, rings, colours.ink3, 2, 0)
  for (const { rings } of scene.grids) outline(pen, view, rings, colours.accent, 1, 0.08)
  if (isCrowd) for (const { tone, at } of thinned(view, marks)) stamp(pen, shapes[tone], pixelOf(view, at), 0.4, colours[tone])

  const names = [
    ...marks.flatMap(({ name, count = 1, at }) => {
      const said = `${marks.length > few ? '' : name.replace(/^(.{14}).+/su, '$1…')} ${count > 1 ? `×${count}` : ''}`.trim()
      return said === '' || isCrowd ? [] : below(said, at)
    }),
    ...[...scene.grids, ...scene.boundaries].flatMap(({ name, centre, width }) =>
      width * view.scale < 3 * letter ? [] : { name, pixel: pixelOf(view, centre) },
    ),
    ...scene.sites.map(({ name, at }) => below(name, at)),
  ].filter(({ pixel }) => isInSight(view, pixel))
  write(
    Object.assign(pen, { fillStyle: colours.ink, strokeStyle: colours.surface, lineWidth: 3 }),
    names,
    letter,
    marks.length > few ? [] : marks.map(({ at }) => pixelOf(view, at)),
  )

  for (const { at } of scene.sites) stamp(pen, shapes.site, pixelOf(view, at), 1, colours.surface, colours.ink2)
  if (!isCrowd) for (const { tone, at } of marks) stamp(pen, shapes[tone], pixelOf(view, at), letter / 14, colours[tone], colours.surface)
  const corners = chosen.map((flat) => pixelOf(view, flat))
  if (chosen.length > 1) outline(pen, view, [chosen], colours.ink, 2, 0.1)
  for (const pixel of corners.slice(0, -1)) stamp(pen, shapes.wait, pixel, 0.5, colours.ink, colours.surface)
  for (const pixel of corners.slice(-1)) stamp(pen, shapes.pin, pixel, 1, colours.ink, colours.surface)
}
