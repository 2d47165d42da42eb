import { expect, test } from 'vitest'
import { nextBox } from './boxes.ts'
import type { Box } from './boxes.ts'

const box = (left: number, top: number, width = 90, height = 50): Box => ({ left, top, width, height })

/** Two rows, 0 1 / 2 3. The lower row is shifted right by half a tile. */
const staggeredTiles: Box[] = [box(0, 0), box(100, 0), box(50, 60), box(150, 60)]

test('left and right stay in the same row', () => {
  expect(nextBox(staggeredTiles, 0, 'ArrowRight')).toBe(1)
  expect(nextBox(staggeredTiles, 3, 'ArrowLeft')).toBe(2)
})

test('up and down move to the nearest tile', () => {
  expect(nextBox(staggeredTiles, 1, 'ArrowDown')).toBe(2)
  expect(nextBox(staggeredTiles, 2, 'ArrowUp')).toBe(0)
})

test('returns -1 at the edge', () => {
  expect(nextBox(staggeredTiles, 0, 'ArrowLeft')).toBe(-1)
  expect(nextBox(staggeredTiles, 2, 'ArrowDown')).toBe(-1)
})

test('moves through table rows one at a time regardless of their width', () => {
  const rows = [box(0, 0, 400, 30), box(0, 40, 60, 30), box(0, 80, 300, 30), box(500, 42, 300, 30)]
  expect(nextBox(rows, 0, 'ArrowDown')).toBe(1)
  expect(nextBox(rows, 1, 'ArrowDown')).toBe(2)
  expect(nextBox(rows, 1, 'ArrowRight')).toBe(3)
})

test('moves down to a wide bar from any tile above it', () => {
  const tiles = [box(0, 0), box(100, 0), box(200, 0), box(0, 80, 290, 40)]
  expect([0, 1, 2].map((from) => nextBox(tiles, from, 'ArrowDown'))).toEqual([3, 3, 3])
})
