import type { CSSProperties } from 'react'
import { dynamicKey, useT } from '../../shared/i18n.ts'
import type { Place } from '../../shared/directory/maps/places.ts'
import { Empty } from '../../shared/states.tsx'
import { mostTiles, TileMap } from '../overview/TileMap.tsx'
import { Region } from '../Region.tsx'
import { Way } from '../steer/Way.tsx'
import {
  type Child,
  type Figure,
  figuresIn,
  type Governance,
  inDigits,
  measureOf,
  ofAll,
  ofReports,
  restOf,
  sizedFor,
  toneOf,
  valueOf,
} from './lines.ts'
import { useLineName } from './useLineName.ts'

/** Shows the selected line's figures for each child area, in area order. Uses tiles if they fit, otherwise a table. */
export function Places({ governance, line }: { governance: Governance; line: string }) {
  const t = useT()
  const nameOf = useLineName(governance)
  const { area, below } = governance
  if (below.length === 0) return <Empty text={t('screen.governance.lowest')} />
  const isHiding = line === ofReports && below.some((child) => figuresIn(line).some((figure) => valueOf(child, figure) === null))
  const rest = below.length <= mostTiles ? restOf(governance, { line, measure: 'open' }) : 0
  const about = (
    <div className="shades">
      <h2>
        <b>{nameOf(line)}</b> {below.length <= mostTiles && t(measureOf({ line, measure: 'open' }).words)}
        {rest > 0 && ` · ${t('screen.governance.rest')} ${inDigits(rest)}`}
      </h2>
      <p>
        {isHiding
          ? t('screen.governance.small')
          : area === null || line === ofReports
            ? t('screen.opening.order')
            : t('screen.governance.both', { name: area.name })}
      </p>
    </div>
  )
  if (below.length > mostTiles)
    return (
      <div className="tiles">
        {about}
        <PlaceRows below={below} figures={figuresIn(line)} />
      </div>
    )
  const size = sizedFor(below.map((child) => valueOf(child, { line, measure: 'open' })))
  return (
    <TileMap
      below={below}
      areaOf={(child) => child.area?.code}
      renderTile={(child, place) => <Tile key={child.organisationId} child={child} place={place} line={line} size={size} />}
    >
      {about}
    </TileMap>
  )
}

/** Tile with the open and overdue counts. The all-cases view adds reports. The shade shows only whether there is any activity. */
function Tile({ child, place, line, size }: { child: Child; place: Place | undefined; line: string; size: CSSProperties }) {
  const t = useT()
  const open = valueOf(child, { line, measure: 'open' })
  const late = valueOf(child, { line, measure: 'late' }) ?? 0
  const beside: Figure =
    line === ofAll || line === ofReports ? { line: ofReports, measure: line === ofAll ? 'open' : 'received' } : { line, measure: 'opened' }
  const more = valueOf(child, beside) ?? 0
  return (
    <Way
      to={`/o/${child.organisationId}`}
      way={child.organisationId}
      className={`tile shade-${open || more > 0 ? 2 : 0}`}
      style={place && { gridRow: place.row, gridColumn: `${place.column} / span 2` }}
      data-area={child.area?.code}
    >
      <span className="tile-name">
        {place === undefined ? (child.area?.name ?? child.shortName) : t(dynamicKey(`screen.place.${place.code}`))}
      </span>
      <span className="tile-figure">
        <b style={size}>{inDigits(open)}</b>
      </span>
      <span className="tile-note" data-tone="late">
        {late > 0 && `${t(measureOf({ line, measure: 'late' }).words)} ${inDigits(late)}`}
      </span>
      <span className="tile-note">
        {more > 0 && `${t(line === ofAll ? 'screen.governance.reports' : 'screen.governance.month')} ${inDigits(more)}`}
      </span>
    </Way>
  )
}

interface PlaceRowsProps {
  below: readonly Child[]
  figures: readonly Figure[]
  /** The part of the figure that was received at this level and not in a child area. */
  rest?: number
}

/** Table of child areas. By design it is not sorted by value, so that it is not a ranking. */
export function PlaceRows({ below, figures, rest = 0 }: PlaceRowsProps) {
  const t = useT()
  return (
    <Region className="rows" label={t('screen.opening.rows')}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('screen.opening.order')}</th>
            {figures.map((figure) => (
              <th key={figure.measure} scope="col">
                {t(measureOf(figure).words)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rest > 0 && (
            <tr>
              <th scope="row">{t('screen.governance.rest')}</th>
              <td>{inDigits(rest)}</td>
            </tr>
          )}
          {below.map((child) => (
            <tr key={child.organisationId}>
              <th scope="row">
                <Way to={`/o/${child.organisationId}`} way={child.organisationId}>
                  {child.area?.name ?? child.shortName}
                </Way>
              </th>
              {figures.map((figure) => (
                <td key={figure.measure} data-tone={toneOf(figure, valueOf(child, figure))}>
                  {inDigits(valueOf(child, figure))}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Region>
  )
}
