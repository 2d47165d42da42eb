/** Shows the visible map tiles as images under the canvas. This platform serves them. A tile that fails to load is hidden. */
import { getTile, tileZooms } from '#contract/directory/maps'
import { buildApiUrl } from '../../client.ts'
import { pixelToWorld, worldToPixel, type View } from './view.ts'

const tilePixels = 256

/** @param code the area for which the tiles are configured */
export function TileLayer({ code, view }: { code: string; view: View }) {
  const z = Math.min(tileZooms.most, Math.round(Math.log2(view.scale / tilePixels)))
  const tilesPerSide = 2 ** z
  const [first, last] = [pixelToWorld(view, [0, 0]), pixelToWorld(view, [view.width, view.height])]
  function visibleIndexes(axis: 0 | 1): number[] {
    const from = Math.floor(first[axis] * tilesPerSide)
    return Array.from({ length: Math.ceil(last[axis] * tilesPerSide) - from }, (_, n) => from + n)
  }
  const tiles = ['ground', 'names'].flatMap((layer) => visibleIndexes(0).flatMap((x) => visibleIndexes(1).map((y) => ({ layer, z, x, y }))))
  return tiles.map((query) => {
    const address = buildApiUrl(getTile, { params: { code }, query })
    const [left, top] = worldToPixel(view, [query.x / tilesPerSide, query.y / tilesPerSide])
    const style = { left, top, width: Math.ceil(view.scale / tilesPerSide) }
    return (
      <img
        key={address}
        src={address}
        alt=""
        style={style}
        onError={({ currentTarget }) => currentTarget.toggleAttribute('hidden', true)}
      />
    )
  })
}
