/** Shows the visible map tiles as images under the canvas. This platform serves them. A tile that fails to load is hidden. */
import { getTile, tileZooms } from '#contract/directory/maps'
import { addressOf } from '../../client.ts'
import { flatAt, pixelOf, type View } from './view.ts'

const tilePixels = 256

/** @param code the area for which the tiles are configured */
export function TileLayer({ code, view }: { code: string; view: View }) {
  const z = Math.min(tileZooms.most, Math.round(Math.log2(view.scale / tilePixels)))
  const across = 2 ** z
  const [first, last] = [flatAt(view, [0, 0]), flatAt(view, [view.width, view.height])]
  function along(axis: 0 | 1): number[] {
    const from = Math.floor(first[axis] * across)
    return Array.from({ length: Math.ceil(last[axis] * across) - from }, (_, n) => from + n)
  }
  const tiles = ['ground', 'names'].flatMap((layer) => along(0).flatMap((x) => along(1).map((y) => ({ layer, z, x, y }))))
  return tiles.map((query) => {
    const address = addressOf(getTile, { params: { code }, query })
    const [left, top] = pixelOf(view, [query.x / across, query.y / across])
    const style = { left, top, width: Math.ceil(view.scale / across) }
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
