/**
 * Positions of Yunnan's sixteen prefectures on the tile map. Other provinces get a generated grid. Rows run north to south, and every
 * second row is shifted by half a tile so that adjacent tiles are real neighbours (Pu'er touches Xishuangbanna, Qujing is below Zhaotong).
 */

/** A position on the tile grid. `row` and `column` start at 1, and a tile is two columns wide. */
export interface TilePosition {
  /** The first four digits of the area code. */
  code: string
  row: number
  column: number
}

/** Half-tile columns and rows of the whole map. */
export const mapColumns = 12
export const mapRows = 5

/** Tile positions by prefecture code (first four digits, GB/T 2260). */
const prefectures: Record<string, Omit<TilePosition, 'code'>> = {
  '5334': { row: 1, column: 3 },
  '5306': { row: 1, column: 9 },
  '5333': { row: 2, column: 2 },
  '5307': { row: 2, column: 4 },
  '5323': { row: 2, column: 6 },
  '5301': { row: 2, column: 8 },
  '5303': { row: 2, column: 10 },
  '5331': { row: 3, column: 1 },
  '5305': { row: 3, column: 3 },
  '5329': { row: 3, column: 5 },
  '5304': { row: 3, column: 7 },
  '5325': { row: 3, column: 9 },
  '5326': { row: 3, column: 11 },
  '5309': { row: 4, column: 4 },
  '5308': { row: 4, column: 6 },
  '5328': { row: 5, column: 7 },
}

/** Codes of the sixteen prefectures, north to south and west to east. */
export const prefectureCodes = Object.entries(prefectures)
  .toSorted(([, a], [, b]) => a.row - b.row || a.column - b.column)
  .map(([code]) => code)

/** Returns a Yunnan prefecture's tile position by its area code (four or more digits), or undefined for any other area. */
export function findTilePosition(areaCode: string): TilePosition | undefined {
  const code = areaCode.slice(0, 4)
  const position = /^\d{4}0*$/.test(areaCode) ? prefectures[code] : undefined
  return position && { code, ...position }
}

/**
 * Lays out Yunnan's prefectures geographically, and other areas in staggered rows in the given order.
 * @param codes area codes without trailing zeros
 */
export function layOutTiles(codes: readonly string[]): TilePosition[] {
  if (codes.every((code) => findTilePosition(code) !== undefined)) return prefectureCodes.flatMap((code) => findTilePosition(code) ?? [])
  // Every second row is shifted by half a tile and holds one tile less.
  const perRow = mapColumns / 2
  return codes.map((code, index) => {
    const [pair, offset] = [Math.floor(index / (2 * perRow - 1)), index % (2 * perRow - 1)]
    return offset < perRow
      ? { code, row: 2 * pair + 1, column: 2 * offset + 1 }
      : { code, row: 2 * pair + 2, column: 2 * (offset - perRow) + 2 }
  })
}
