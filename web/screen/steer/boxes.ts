/** Geometry for arrow-key navigation: focus moves to the nearest element in the arrow's direction. */

export interface Box {
  left: number
  top: number
  width: number
  height: number
}

const arrows = {
  ArrowLeft: { axis: 'x', sign: -1 },
  ArrowRight: { axis: 'x', sign: 1 },
  ArrowUp: { axis: 'y', sign: -1 },
  ArrowDown: { axis: 'y', sign: 1 },
} as const
export type ArrowKey = keyof typeof arrows

export function isArrowKey(key: string): key is ArrowKey {
  return Object.hasOwn(arrows, key)
}

/**
 * Returns the index of the nearest box from `boxes[from]` in the key's direction, or -1 if there is none. A sideways gap counts three
 * times, which favours boxes in the same row or column.
 */
export function nextBox(boxes: readonly Box[], from: number, key: ArrowKey): number {
  const { axis, sign } = arrows[key]
  const start = boxes[from]
  if (start === undefined) return -1
  const origin = { x: xInterval(start), y: yInterval(start) }
  const crossAxis = axis === 'x' ? 'y' : 'x'
  let best = -1
  let minDistance = Infinity
  for (const [index, box] of boxes.entries()) {
    const candidate = { x: xInterval(box), y: yInterval(box) }
    const along = (candidate[axis].middle - origin[axis].middle) * sign
    const beyond = sign > 0 ? candidate[axis].from >= origin[axis].middle : candidate[axis].to <= origin[axis].middle
    if (index === from || along < 1 || !beyond) continue
    const crossCost =
      gap(origin[crossAxis], candidate[crossAxis]) * 3 + Math.abs(origin[crossAxis].middle - candidate[crossAxis].middle) / 4
    const distance = gap(origin[axis], candidate[axis]) + crossCost + along / 100
    if (distance < minDistance) [best, minDistance] = [index, distance]
  }
  return best
}

interface Interval {
  from: number
  to: number
  middle: number
}

const toInterval = (from: number, length: number): Interval => ({ from, to: from + length, middle: from + length / 2 })
const xInterval = (box: Box) => toInterval(box.left, box.width)
const yInterval = (box: Box) => toInterval(box.top, box.height)
const gap = (a: Interval, b: Interval) => Math.max(0, a.from - b.to, b.from - a.to)
