/** Draws member flows as arcs on a tile map. The table next to it has the same data as text. */
import { useId } from 'react'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { type Amount, type Arc, hasFlow, pairKey, pictureWidth, type Tile } from './flowMap.ts'
import { useDivisionName } from './labels.ts'

/** Truncates a name to the five Chinese characters that fit on a tile. */
const truncateName = (name: string) => name.replace(/^(\p{Script=Han}{4})\p{Script=Han}.+$/u, '$1…')

interface FlowMapProps {
  tiles: readonly Tile[]
  arcs: readonly Arc[]
  height: number
  label: string
  /** The highlighted origin and destination pair. The other arcs are dimmed. */
  marked: string | undefined
}

export function FlowMap({ tiles, arcs, height, label, marked }: FlowMapProps) {
  const t = useT()
  const id = useId()
  const divisionName = useDivisionName()
  const nameOf = (spot: string) =>
    spot === 'rest'
      ? t('console.floating.flows.rest')
      : spot.length === 2
        ? t(dynamicKey(`console.floating.province.${spot}`))
        : truncateName(divisionName(spot))
  const number = ({ shown, hidden }: Amount) => (shown === 0 ? t('console.floating.flows.few') : hidden ? `${shown}+` : String(shown))
  const isShown = (tile: Tile) => [tile.out, tile.in, tile.within].some(({ shown }) => shown > 0)
  const lines = (tile: Tile) =>
    [
      hasFlow(tile.out) && t('console.floating.flows.out', { number: number(tile.out) }),
      hasFlow(tile.in) && t('console.floating.flows.in', { number: number(tile.in) }),
      hasFlow(tile.within) && t('console.floating.flows.within', { number: number(tile.within) }),
    ].filter((line) => line !== false)
  return (
    <svg
      className="flow-map"
      role="img"
      aria-label={label}
      viewBox={`0 0 ${pictureWidth} ${height}`}
      data-marked={marked === undefined ? undefined : ''}
    >
      <defs>
        <marker id={id} viewBox="0 0 10 10" refX="7" refY="5" markerWidth="15" markerHeight="15" markerUnits="userSpaceOnUse" orient="auto">
          <path d="M0 0 10 5 0 10 2.5 5Z" />
        </marker>
      </defs>
      {tiles.map((tile) => (
        <rect
          key={tile.spot}
          className="flow-tile"
          data-some={isShown(tile) ? '' : undefined}
          x={tile.x}
          y={tile.y}
          width={tile.width}
          height={tile.height}
          rx="4"
        />
      ))}
      {arcs.map((arc) => (
        <path
          key={pairKey(arc.from, arc.to)}
          className="flow-arc"
          d={arc.path}
          strokeWidth={arc.width}
          markerEnd={`url(#${id})`}
          data-few={arc.amount.shown === 0 ? '' : undefined}
          data-marked={pairKey(arc.from, arc.to) === marked ? '' : undefined}
        />
      ))}
      {tiles.map((tile) => {
        const beside = tile.spot.length === 2 || tile.spot === 'rest'
        const labels = lines(tile)
        return (
          <g key={tile.spot} className="flow-words" data-some={isShown(tile) ? '' : undefined}>
            <text x={tile.x + 8} y={beside ? tile.y + tile.height / 2 + 5 : tile.y + 19}>
              {nameOf(tile.spot)}
            </text>
            {beside ? (
              <text className="flow-number" x={tile.x + tile.width - 8} y={tile.y + tile.height / 2 + 5} textAnchor="end">
                {labels.join(' ')}
              </text>
            ) : (
              labels.map((line, n) => (
                <text key={line} className="flow-number" x={tile.x + 8} y={tile.y + 37 + n * 15}>
                  {line}
                </text>
              ))
            )}
          </g>
        )
      })}
    </svg>
  )
}
