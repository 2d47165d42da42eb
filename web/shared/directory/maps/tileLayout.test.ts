import { expect, test } from 'vitest'
import { layOutTiles, mapColumns, mapRows, findTilePosition, prefectureCodes } from './tileLayout.ts'

test('all sixteen prefectures have tiles that do not overlap', () => {
  expect(prefectureCodes).toHaveLength(16)
  const taken = new Set<string>()
  for (const code of prefectureCodes) {
    const place = findTilePosition(`${code}00000000`)
    if (!place) throw new Error(`${code} has no place`)
    expect(place.row).toBeLessThanOrEqual(mapRows)
    expect(place.column + 1).toBeLessThanOrEqual(mapColumns)
    for (const column of [place.column, place.column + 1]) {
      expect(taken.has(`${place.row}/${column}`), `${code} overlaps`).toBe(false)
      taken.add(`${place.row}/${column}`)
    }
  }
})

test('neighbouring prefectures have adjacent tiles', () => {
  const at = (code: string) => findTilePosition(`${code}00`) ?? { row: 0, column: 0 }
  const touch = (a: string, b: string) => Math.abs(at(a).row - at(b).row) <= 1 && Math.abs(at(a).column - at(b).column) <= 2
  for (const [a, b] of [
    ['5308', '5328'],
    ['5308', '5309'],
    ['5301', '5303'],
    ['5303', '5306'],
    ['5334', '5307'],
    ['5331', '5305'],
    ['5325', '5326'],
    ['5329', '5323'],
  ] as const) {
    expect(touch(a, b), `${a} and ${b}`).toBe(true)
  }
})

test('a county or a prefecture of another province has no tile', () => {
  expect(findTilePosition('532530000000')).toBeUndefined()
  expect(findTilePosition('510100000000')).toBeUndefined()
})

test('Yunnan keeps its drawn layout, and the 38 districts of Chongqing get a grid without overlaps', () => {
  expect(layOutTiles(prefectureCodes).find(({ code }) => code === '5328')).toEqual({ code: '5328', row: 5, column: 7 })
  const places = layOutTiles(Array.from({ length: 38 }, (_, index) => String(500_101 + index)))
  const cells = places.flatMap(({ row, column }) => [`${row}/${column}`, `${row}/${column + 1}`])
  expect(new Set(cells).size).toBe(76)
  expect(Math.max(...places.map(({ column }) => column + 1))).toBe(mapColumns)
})
