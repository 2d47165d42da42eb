import type { ReactNode } from 'react'
import { useT } from '../../shared/i18n.ts'
import { mapColumns, mapRows, type TilePosition, findTilePosition } from '../../shared/directory/maps/tileLayout.ts'

/** With more children than this, use a table instead of tiles. */
export const maxTiles = 24

interface TileMapProps<Child> {
  below: readonly Child[]
  /** Returns the code of the area that the organisation leads. */
  areaOf: (child: Child) => string | undefined
  /** @param place position on the map; without one, tiles are laid out in reading order */
  renderTile: (child: Child, place: TilePosition | undefined) => ReactNode
  /** The legend above the tiles. */
  children: ReactNode
}

/** Lays out child organisations as tiles: the sixteen prefectures by geographic position, and others in area order. */
export function TileMap<Child>({ below, areaOf, renderTile, children }: TileMapProps<Child>) {
  const t = useT()
  const placed = below.map((child) => ({ child, place: findTilePosition(areaOf(child) ?? '') }))
  const onMap = placed.filter(({ place }) => place)
  const province = onMap.length > 1
  const offMap = province ? placed.filter(({ place }) => !place) : placed
  const tile = ({ child, place }: (typeof placed)[number]) => renderTile(child, province ? place : undefined)
  return (
    <section className="tiles" aria-label={province ? t('screen.map.title') : t('screen.map.children')}>
      {children}
      {province ? (
        <div className="tiles-map" style={{ gridTemplate: `repeat(${mapRows}, minmax(0, 1fr)) / repeat(${mapColumns}, minmax(0, 1fr))` }}>
          {onMap.map(tile)}
          {offMap.length > 0 && (
            <section className="tiles-beside" aria-label={t('screen.map.elsewhere')}>
              <h2>{t('screen.map.elsewhere')}</h2>
              <div>{offMap.map(tile)}</div>
            </section>
          )}
        </div>
      ) : (
        <div className="tiles-grid" style={{ gridTemplateColumns: `repeat(${chooseColumnCount(offMap.length)}, minmax(0, 1fr))` }}>
          {offMap.map(tile)}
        </div>
      )}
    </section>
  )
}

/** Chooses a column count that makes tiles wider than tall and avoids a nearly empty last row. */
function chooseColumnCount(tileCount: number): number {
  const cost = (columns: number) => {
    const rows = Math.ceil(tileCount / columns)
    const height = Math.min(layout.height / rows, layout.highest)
    return Math.abs(Math.log(layout.width / columns / height / layout.shape)) + (rows * columns - tileCount) / columns / 2
  }
  return [2, 3, 4, 5, 6].toSorted((a, b) => cost(a) - cost(b))[0] ?? 4
}

/** The available space and maximum tile height in rem, and the ideal aspect ratio of a tile (`shape`). */
const layout = { width: 79, height: 49, highest: 13, shape: 1.5 }
