import { expect, test } from 'vitest'
import { project } from './projection.ts'

/** Each pixel holds its position in degrees: 1000 × column + row. */
const source = { width: 360, height: 180, data: Uint32Array.from({ length: 360 * 180 }, (_, n) => (n % 360) * 1000 + Math.floor(n / 360)) }

test.each([
  [0.5, 0.5, 180_089],
  [90.5, 45.5, 270_044],
  [-200.5, -79.5, 339_169],
])('a view at yaw %d° and pitch %d° has that point in its centre', (yaw, pitch, expected) => {
  const target = { width: 3, height: 3, data: new Uint32Array(9) }
  project(source, target, { yaw: (yaw * Math.PI) / 180, pitch: (pitch * Math.PI) / 180, fieldOfView: 1 })
  expect(target.data[4]).toBe(expected)
})
