/**
 * Layout of the flow map: a tile for each prefecture (or district of a municipality), a column of tiles for other provinces, and an arc for
 * each pair. Sums include only visible counts, so they never reveal a suppressed count.
 */
import type { z } from 'zod'
import type { Flow as FlowShape } from '#contract/party-life/floating'
import type { Region } from '../../../shared/installation.ts'
import { layOut, mapColumns, mapRows } from '../../../shared/directory/maps/places.ts'

export type Flow = z.output<typeof FlowShape>

/** A table row. Flows from one origin to different cities of another province are merged into one row. */
export interface Line {
  key: string
  fromName: string
  toCode: string
  toName: string
  amount: Amount
}

export function linesOf(flows: readonly Flow[], { province }: Region): Line[] {
  const lines = new Map<string, Line & { fromCode: string }>()
  for (const { fromCode, fromName, toCode, toName, members } of flows) {
    const here = toCode.startsWith(province.code)
    const to = here ? toCode : `${toCode.slice(0, 2)}0000`
    const key = `${fromCode}-${to}`
    const line = lines.get(key) ?? { key, fromCode, fromName, toCode: to, toName: here ? toName : '', amount: nothing() }
    add(line.amount, members)
    lines.set(key, line)
  }
  return [...lines.values()].toSorted((one, other) => other.amount.shown - one.amount.shown || (one.key < other.key ? -1 : 1))
}

/** Dimensions in SVG units. */
const half = 46
const rowHeight = 78
const gap = 6
const outsideWidth = 112
const outsideHeight = 34
/** Maximum vertical distance from one province tile to the next. */
const mostStep = 84
const outsideLeft = mapColumns * half + 90
export const pictureWidth = outsideLeft + outsideWidth
/** Maximum number of province tiles. If there are more provinces, the last tile combines the rest. */
const mostOutside = 9

/**
 * A tile id: four digits for a local prefecture, six for a district, two for another province, or `rest` for provinces without their own
 * tile.
 */
export type Spot = string

/** The digits that all codes inside a prefecture or district begin with. */
export const divisionPrefix = (code: string): Spot => code.slice(0, 6).replace(/00$/, '')

export interface Tile {
  spot: Spot
  x: number
  y: number
  width: number
  height: number
  out: Amount
  in: Amount
  within: Amount
}

/** The sum of the visible counts, and whether any count was suppressed. */
export interface Amount {
  shown: number
  hidden: boolean
}

export interface Arc {
  from: Spot
  to: Spot
  amount: Amount
  path: string
  /** Width of the stroke. */
  width: number
}

const nothing = (): Amount => ({ shown: 0, hidden: false })
const add = (amount: Amount, members: number | null): void => {
  if (members === null) amount.hidden = true
  else amount.shown += members
}
export const isSome = ({ shown, hidden }: Amount): boolean => shown > 0 || hidden

/** Returns the key for an origin and a destination. */
export const pairOf = (from: Spot, to: Spot): string => `${from}>${to}`

export function drawFlows(
  flows: readonly Flow[],
  { province, divisions }: Region,
): { tiles: Tile[]; arcs: Arc[]; height: number; spotOn: (areaCode: string) => Spot } {
  const places = layOut(divisions.map(({ code }) => divisionPrefix(code)))
  const height = Math.max(mapRows, ...places.map(({ row }) => row)) * rowHeight
  const spotOf = (areaCode: string): Spot =>
    areaCode.startsWith(province.code)
      ? (places.find(({ code }) => areaCode.startsWith(code))?.code ?? areaCode.slice(0, 4))
      : areaCode.slice(0, 2)
  const outside = outsideOf(flows, spotOf)
  const kept = outside.length > mostOutside ? outside.slice(0, mostOutside - 1) : outside
  const spotOn = (areaCode: string): Spot => {
    const spot = spotOf(areaCode)
    return spot.length > 2 || kept.includes(spot) ? spot : 'rest'
  }
  const tiles = new Map<Spot, Tile>()
  for (const { code, ...place } of places) {
    const at = { x: (place.column - 1) * half, y: (place.row - 1) * rowHeight, width: 2 * half - gap, height: rowHeight - gap }
    tiles.set(code, { spot: code, ...at, out: nothing(), in: nothing(), within: nothing() })
  }
  const beside = kept.length < outside.length ? [...kept, 'rest'] : kept
  const step = Math.min(mostStep, height / Math.max(1, beside.length))
  const top = (height - gap - (beside.length - 1) * step - outsideHeight) / 2
  for (const [n, spot] of beside.entries()) {
    const at = { x: outsideLeft, y: top + n * step, width: outsideWidth, height: outsideHeight }
    tiles.set(spot, { spot, ...at, out: nothing(), in: nothing(), within: nothing() })
  }
  const pairs = new Map<string, { from: Spot; to: Spot; amount: Amount }>()
  for (const { fromCode, toCode, members } of flows) {
    const from = spotOn(fromCode)
    const to = spotOn(toCode)
    const source = tiles.get(from)
    const goal = tiles.get(to)
    if (source === undefined || goal === undefined) continue
    if (from === to) {
      add(source.within, members)
      continue
    }
    add(source.out, members)
    add(goal.in, members)
    const pair = pairs.get(pairOf(from, to)) ?? { from, to, amount: nothing() }
    add(pair.amount, members)
    pairs.set(pairOf(from, to), pair)
  }
  const most = Math.max(1, ...[...pairs.values()].map(({ amount }) => amount.shown))
  const arcs = [...pairs.values()]
    .map(({ from, to, amount }) => ({ from, to, amount, path: pathOf(tiles.get(from), tiles.get(to)), width: widthOf(amount, most) }))
    // Draw suppressed flows first, then the others from widest to narrowest, so that no arc covers a narrower one.
    .toSorted((one, other) => Number(one.amount.shown > 0) - Number(other.amount.shown > 0) || other.width - one.width)
  return { tiles: [...tiles.values()], arcs, height, spotOn }
}

/** Lists the other provinces, largest flow first. */
function outsideOf(flows: readonly Flow[], spotOf: (areaCode: string) => Spot): Spot[] {
  const sums = new Map<Spot, number>()
  for (const { fromCode, toCode, members } of flows) {
    for (const spot of new Set([spotOf(fromCode), spotOf(toCode)])) {
      if (spot.length === 2) sums.set(spot, (sums.get(spot) ?? 0) + (members ?? 1))
    }
  }
  return [...sums].toSorted(([one, a], [other, b]) => b - a || (one < other ? -1 : 1)).map(([spot]) => spot)
}

const thinnest = 1.5
const widest = 11
const widthOf = ({ shown }: Amount, most: number): number =>
  shown === 0 ? thinnest : thinnest + (widest - thinnest) * Math.sqrt(shown / most)

/** The arc's curvature, and the gap that it leaves before its destination. */
const bend = 0.18
const short = 9

/** Returns a tile's anchor point for arcs: the empty right side of a local tile, or the left edge of a province tile. */
const fastened = ({ x, y, width, height }: Tile): [x: number, y: number] =>
  x >= outsideLeft ? [x, y + height / 2] : [x + width - 13, y + height / 2]

function pathOf(from: Tile | undefined, to: Tile | undefined): string {
  if (from === undefined || to === undefined) return ''
  const [ax, ay] = fastened(from)
  const [gx, gy] = fastened(to)
  const [mx, my] = [(ax + gx) / 2 + (gy - ay) * bend, (ay + gy) / 2 - (gx - ax) * bend]
  const away = Math.hypot(gx - mx, gy - my)
  const [bx, by] = [gx - ((gx - mx) / away) * short, gy - ((gy - my) / away) * short]
  return `M${round(ax)} ${round(ay)}Q${round(mx)} ${round(my)} ${round(bx)} ${round(by)}`
}

const round = (value: number): number => Math.round(value * 10) / 10
