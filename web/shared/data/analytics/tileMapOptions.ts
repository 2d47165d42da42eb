/** A schematic map of hexagons for ECharts. No boundaries are shipped, because a public map needs approval (审图号). */
import type { ChartData } from '#contract/data/chartData'
import { findTilePosition } from '../../directory/maps/tileLayout.ts'
import type { Language } from '../../i18n.ts'
import type { Colours } from '../../tokens.ts'

export interface Box {
  top: number
  width: number
  height: number
}

/** `x` is in tile widths, and `row` counts from 0. */
interface Position {
  x: number
  row: number
}

/** The distance between two rows, in tile widths. */
const rowHeight = Math.sqrt(3) / 2

/** Places known prefectures by geography with the other units beside them, and any other set of units in reading order. */
function layOut({ categories }: ChartData, { width, height }: Box): Position[] {
  const known = categories.map(({ areaCode = '' }) => findTilePosition(areaCode))
  const isProvince = known.filter((each) => each !== undefined).length > 1
  const others = categories.flatMap((_, index) => (isProvince && known[index] !== undefined ? [] : [index]))
  const columns = isProvince
    ? Math.ceil(others.length / 5)
    : Math.max(1, Math.round(Math.sqrt((others.length * width * rowHeight) / height)))
  return categories.map((_, index) => {
    const place = isProvince ? known[index] : undefined
    if (place !== undefined) return { x: (place.column - 1) / 2, row: place.row - 1 }
    const row = Math.floor(others.indexOf(index) / columns)
    return { x: (isProvince ? 6.6 : 0) + (others.indexOf(index) % columns) + (row % 2) / 2, row }
  })
}

/** The number of digits and separators that fit a tile. */
const maxFigureLength = 6

/** Writes a long figure as 4.7万, because a number that is cut off reads as a smaller one. */
function shortenFigure(text: string, value: number | null, language: Language): string {
  if (value === null || text.length <= maxFigureLength) return text
  return text.replace(/\d[\d,.]*$/, Math.abs(value).toLocaleString(language, { notation: 'compact', maximumFractionDigits: 1 }))
}

/** Returns the graphic elements of the map. A darker tile has a larger value, which is also written on it. */
export function tileMapElements(
  data: ChartData,
  box: Box,
  style: { colours: Colours; language: Language; fontSize: number; fontFamily: string },
  onOpen?: (unitId: string) => void,
): object[] {
  const { colours, language, fontSize, fontFamily } = style
  const positions = layOut(data, box)
  const [columns, rows] = [
    Math.max(...positions.map(({ x }) => x)) + 1,
    Math.max(...positions.map(({ row }) => row)) * rowHeight + 1 / rowHeight,
  ]
  const size = Math.min(box.width / columns, box.height / rows, 11 * fontSize)
  const [left, top] = [(box.width - columns * size) / 2, box.top + (box.height - rows * size) / 2]
  const { values = [], texts = [] } = data.series[0] ?? {}
  const known = values.filter((value) => value !== null)
  const [least, most] = [Math.min(...known), Math.max(...known)]
  const corners = Array.from({ length: 6 }, (_, n) =>
    [Math.sin((n * Math.PI) / 3), Math.cos((n * Math.PI) / 3)].map((each) => (each * size * 0.48) / rowHeight),
  )
  return data.categories.map(({ name, unitId }, index) => {
    const { x = 0, row = 0 } = positions[index] ?? {}
    const value = values[index] ?? null
    const figure = shortenFigure(texts[index] ?? '', value, language)
    const opacity = value === null ? 0.03 : 0.1 + (0.38 * (value - least)) / (most - least || 1)
    const textSize = Math.min(fontSize * 1.1, size / 5.6)
    const text = { x: 0, fill: colours.ink, fontFamily, align: 'center', width: size * 0.9, overflow: 'truncate', ellipsis: '…' }
    const cursor = unitId !== undefined && onOpen !== undefined ? 'pointer' : 'default'
    const fill = `${colours.accent}${Math.round(opacity * 255)
      .toString(16)
      .padStart(2, '0')}`
    return {
      type: 'group',
      x: left + (x + 0.5) * size,
      y: top + (row * rowHeight + 0.5 / rowHeight) * size,
      onclick: () => unitId !== undefined && onOpen?.(unitId),
      children: [
        {
          type: 'polygon',
          cursor,
          shape: { points: corners },
          style: { fill, stroke: colours.line },
          tooltip: { formatter: () => `${name}  ${texts[index]}` },
        },
        ...(textSize < 7
          ? []
          : [
              { type: 'text', silent: true, style: { ...text, text: name, y: -textSize * 1.2, fontSize: textSize } },
              {
                type: 'text',
                silent: true,
                style: { ...text, text: figure, y: textSize * 0.2, fontSize: textSize * 1.1, fontWeight: 600 },
              },
            ]),
      ],
    }
  })
}
