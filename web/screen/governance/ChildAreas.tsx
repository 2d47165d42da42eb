import type { CSSProperties } from 'react'
import { figureLabels } from '#contract/data/figures'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { dynamicKey, useT } from '../../shared/i18n.ts'
import type { TilePosition } from '../../shared/directory/maps/tileLayout.ts'
import { listChildAreas } from '../../shared/portal/overview/figures.ts'
import { Empty } from '../../shared/states.tsx'
import { maxTiles, TileMap } from '../overview/TileMap.tsx'
import { ScrollRegion } from '../ScrollRegion.tsx'
import { ScreenLink } from '../steer/ScreenLink.tsx'
import {
  type AreaFigures,
  type Figure,
  getLineFigures,
  type Governance,
  formatFigure,
  measureOf,
  incidentsLine,
  reportsLine,
  countAtThisLevel,
  digitCountStyle,
  toneOf,
  getFigureValue,
  getShownValue,
} from './lines.ts'
import { useLineName } from './useLineName.ts'

const keyOf = ({ organisationId, shortName }: AreaFigures): string => organisationId ?? shortName

/** Shows the selected line's figures for each child area, in area order. Uses tiles if they fit, otherwise a table. */
export function ChildAreas({ governance, line }: { governance: Governance; line: string }) {
  const t = useT()
  const nameOf = useLineName(governance)
  const { area } = governance
  const below = listChildAreas(governance)
  if (below.length === 0) return <Empty text={t('screen.governance.lowest')} />
  const isHiding =
    line === reportsLine && below.some((child) => getLineFigures(line).some((figure) => getFigureValue(child, figure) === null))
  const rest = below.length <= maxTiles ? countAtThisLevel(governance, { line, measure: 'open' }) : 0
  const about = (
    <div className="shades">
      <h2>
        <b>{nameOf(line)}</b> {below.length <= maxTiles && t(measureOf({ line, measure: 'open' }).words)}
        {rest > 0 && ` · ${t(figureLabels.remainder)} ${formatFigure(rest)}`}
      </h2>
      <p>
        {isHiding
          ? t('screen.governance.small')
          : area === null || line === reportsLine || line === incidentsLine
            ? t('screen.opening.order')
            : t('screen.governance.both', { name: placeName(area.name) })}
      </p>
    </div>
  )
  if (below.length > maxTiles)
    return (
      <div className="tiles">
        {about}
        <ChildAreaTable below={below} figures={getLineFigures(line)} />
      </div>
    )
  const size = digitCountStyle(below.map((child) => getFigureValue(child, { line, measure: 'open' })))
  return (
    <TileMap
      below={below}
      areaOf={(child) => child.area?.code}
      renderTile={(child, place) => <Tile key={keyOf(child)} child={child} place={place} line={line} size={size} />}
    >
      {about}
    </TileMap>
  )
}

/** Tile with the open, overdue and this month's counts. The shade shows only whether there is any activity. */
function Tile({ child, place, line, size }: { child: AreaFigures; place: TilePosition | undefined; line: string; size: CSSProperties }) {
  const t = useT()
  const open = getFigureValue(child, { line, measure: 'open' })
  const late = getFigureValue(child, { line, measure: 'late' }) ?? 0
  const secondaryFigure: Figure = line === reportsLine ? { line: reportsLine, measure: 'received' } : { line, measure: 'opened' }
  const secondaryValue = getFigureValue(child, secondaryFigure) ?? 0
  const attributes = {
    className: `tile shade-${open || secondaryValue > 0 ? 2 : 0}`,
    style: place && { gridRow: place.row, gridColumn: `${place.column} / span 2` },
    'data-area': child.area?.code,
  }
  const content = (
    <>
      <span className="tile-name">
        {place === undefined ? placeName(child.area?.name ?? child.shortName, 'short') : t(dynamicKey(`screen.place.${place.code}`))}
      </span>
      <span className="tile-figure">
        <b style={size}>{formatFigure(open)}</b>
      </span>
      <span className="tile-note" data-tone="late">
        {late > 0 && `${t(measureOf({ line, measure: 'late' }).words)} ${formatFigure(late)}`}
      </span>
      <span className="tile-note">{secondaryValue > 0 && `${t('screen.governance.month')} ${formatFigure(secondaryValue)}`}</span>
    </>
  )
  if (child.organisationId === null) return <div {...attributes}>{content}</div>
  return (
    <ScreenLink to={`/o/${child.organisationId}`} way={child.organisationId} {...attributes}>
      {content}
    </ScreenLink>
  )
}

interface ChildAreaTableProps {
  below: readonly AreaFigures[]
  figures: readonly Figure[]
  /** The part of the figure that was received at this level and not in a child area. */
  rest?: number
}

/** Table of child areas. By design it is not sorted by value, so that it is not a ranking. */
export function ChildAreaTable({ below, figures, rest = 0 }: ChildAreaTableProps) {
  const t = useT()
  return (
    <ScrollRegion className="rows" label={t('screen.opening.rows')}>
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
              <th scope="row">{t(figureLabels.remainder)}</th>
              <td>{formatFigure(rest)}</td>
            </tr>
          )}
          {below.map((child) => (
            <tr key={keyOf(child)}>
              <th scope="row">
                {child.organisationId === null ? (
                  placeName(child.shortName)
                ) : (
                  <ScreenLink to={`/o/${child.organisationId}`} way={child.organisationId}>
                    {placeName(child.area?.name ?? child.shortName)}
                  </ScreenLink>
                )}
              </th>
              {figures.map((figure) => (
                <td key={figure.measure} data-tone={toneOf(figure, getFigureValue(child, figure))}>
                  {formatFigure(getShownValue(child, figure))}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  )
}
